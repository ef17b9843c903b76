package main

import (
	"cmp"
	"context"
	"errors"
	"flag"
	"io"
	"strings"
	"time"

	"headwater/internal/apiclient"
	"headwater/internal/cluster/undo"
)

// undoOptions are the flags that retract and retire share.
type undoOptions struct {
	// firstStep is what a preview lacks for --apply, as the beginning of a sentence.
	firstStep              string
	connect                func() client
	namespace, region, why string
	apply, asJSON          bool
	most                   int
}

func undoFlags(f *flag.FlagSet) *undoOptions {
	o := &undoOptions{connect: authorFlags(f)}
	selectorFlag(f, &o.namespace, "namespace", "only jobs in this `namespace`")
	selectorFlag(f, &o.region, "region", "only this `region`")
	f.BoolVar(&o.apply, "apply", false, "make the change; without this flag, it is only previewed")
	f.StringVar(&o.why, "why", "", "`reason` for the audit trail")
	f.IntVar(&o.most, "max", 100, "list at most this many `nodes`; the change still applies to all of them")
	f.BoolVar(&o.asJSON, "json", false, "print JSON")
	return o
}

// selectorFlag defines a flag that must not be empty: a variable that is not set would widen the selection.
func selectorFlag(f *flag.FlagSet, value *string, name, usage string) {
	f.Func(name, usage, func(text string) error {
		*value = text
		if text == "" {
			return errors.New("it is empty")
		}
		return nil
	})
}

// timeSelector returns the value of a flag for a time, or nil if the flag is not set.
func timeSelector(f *flag.FlagSet, name string, value *time.Time) (*time.Time, error) {
	switch {
	case !isSet(f, name):
		return nil, nil
	case value.IsZero():
		return nil, wrongFlags("--" + name + " is empty")
	}
	return value, nil
}

func (o *undoOptions) asker(out io.Writer) asker {
	c := o.connect()
	c.timeout = time.Hour
	return c.asker(out, o.asJSON)
}

// show prints the result for some reports or jobs. A change that a region has not confirmed is an error.
func (o *undoOptions) show(a asker, count int, gaps []apiclient.Gap, print func(*lineWriter)) error {
	w := &lineWriter{w: a.out}
	err := a.show(nil, reportFunc(func() {
		print(w)
		printMissing(w, apiclient.Truncation{}, gaps, nil)
		if !o.apply && count > 0 {
			w.line("This is a preview. To make the change, %sadd --apply.", o.firstStep)
		}
	}))
	if o.apply && len(gaps) > 0 {
		return errors.New("not all regions have confirmed the change; run the command again")
	}
	return cmp.Or(err, w.err)
}

func (o *undoOptions) done(participle string) string {
	if o.apply {
		return participle
	}
	return "would be " + participle
}

func retractCommand(out io.Writer) func(*flag.FlagSet) func(context.Context, []string) error {
	return func(f *flag.FlagSet) func(context.Context, []string) error {
		o := undoFlags(f)
		var source, token string
		selectorFlag(f, &source, "source", "only lineage from the connected source with this `name`")
		selectorFlag(f, &token, "token-name", "only lineage sent using the token with this `name`")
		since := timeFlag(f, "since", "only lineage received since this `time`, regardless of its event time")
		end := endTimeFlag(f, "until", "only lineage received before this `time` (default: now)")
		return func(ctx context.Context, args []string) error {
			until, err := timeSelector(f, "until", end)
			switch {
			case len(args) > 0:
				return errUsage
			case err != nil:
				return err
			case since.IsZero():
				return wrongFlags("--since is required: how far back to undo reported lineage, such as 2h")
			}
			if source+token+o.namespace == "" {
				o.firstStep = "select a --source, --token-name or --namespace, and "
			}
			a := o.asker(out)
			r, err := apiclient.Retract(ctx, a, source, token, o.namespace, *since, until,
				o.region, o.apply, o.why, o.most)
			if err != nil {
				return err
			}
			return o.show(a, r.Answer.Reports, r.Answer.Gaps, func(w *lineWriter) { o.printRetraction(w, &r.Answer) })
		}
	}
}

func (o *undoOptions) printRetraction(w *lineWriter, r *apiclient.RetractAnswer) {
	w.line("%s %s.", plural(r.Reports, "report"), o.done("retracted"))
	for _, s := range r.Senders {
		// The end is rounded up, so that both times can be passed as they are printed.
		w.line("  %d from %s, source %s, region %s, %s to %s", s.Reports, cmp.Or(s.Client, "the server"), s.Source,
			s.Region, s.FirstArrival.Format(time.RFC3339), s.LastArrival.Add(time.Second).Format(time.RFC3339))
	}
	if r.Estimated > 0 {
		w.line("  %d selected by their event time", r.Estimated)
	}
	printDifference(w, undo.Difference{
		Added: r.Added, Changed: r.Changed, Deleted: r.Deleted, Changes: r.Changes, Caveats: r.Caveats,
	})
}

func retireCommand(out io.Writer) func(*flag.FlagSet) func(context.Context, []string) error {
	return func(f *flag.FlagSet) func(context.Context, []string) error {
		o := undoFlags(f)
		var environment, activity string
		selectorFlag(f, &environment, "environment",
			"only jobs whose environment matches this `pattern`; use production for production jobs")
		selectorFlag(f, &activity, "activity", "only the jobs in this `state`: dormant or one-off")
		last := timeFlag(f, "last-run-before", "only the jobs that have not run since this `time`")
		return func(ctx context.Context, args []string) error {
			before, err := timeSelector(f, "last-run-before", last)
			activity = strings.ReplaceAll(strings.ToUpper(activity), "-", "_")
			switch {
			case len(args) > 0:
				return errUsage
			case err != nil:
				return err
			case activity != "" && activity != "DORMANT" && activity != "ONE_OFF":
				return wrongFlags("--activity must be dormant or one-off")
			}
			a := o.asker(out)
			r, err := apiclient.RetireJobs(ctx, a, o.namespace, environment, activity, before,
				o.region, o.apply, o.why, o.most)
			if err != nil {
				return err
			}
			return o.show(a, r.Answer.Count, r.Answer.Gaps, func(w *lineWriter) { o.printRetirement(w, &r.Answer) })
		}
	}
}

func (o *undoOptions) printRetirement(w *lineWriter, r *apiclient.RetireJobsAnswer) {
	w.line("%s %s.", plural(r.Count, "job"), o.done("retired"))
	for _, j := range r.Jobs {
		activity := strings.ReplaceAll(strings.ToLower(string(j.Activity)), "_", "-")
		w.line("  %s  last run %s  %s %s (%s)", activity, j.LastRunAt.Format(time.DateOnly), j.Namespace, j.Name,
			cmp.Or(j.Environment, undo.Production))
	}
	if more := r.Count - len(r.Jobs); more > 0 {
		w.line("  … and %d more", more)
	}
	if r.Spared > 0 {
		w.line("Kept: %s whose views still exist.", plural(r.Spared, "job"))
	}
}
