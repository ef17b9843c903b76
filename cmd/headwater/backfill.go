package main

import (
	"cmp"
	"context"
	"flag"
	"io"
	"strings"

	"headwater/internal/apiclient"
)

func backfillCommand(out io.Writer) func(*flag.FlagSet) func(context.Context, []string) error {
	return func(f *flag.FlagSet) func(context.Context, []string) error {
		connect := clientFlags(f)
		from := f.String("from", "", "first `day` whose data changed, such as 2026-03-01 (default: the earliest)")
		to := f.String("to", "", "last `day` whose data changed (default: the latest)")
		column := f.String("partition-column", "", "date partition `column`; not needed for common names such as dt or ds")
		run := f.String("run", "", "start from the tables and days written by the job's run with this `ID`")
		var first, last []string
		var filter apiclient.BackfillFilter
		for _, o := range []struct {
			flag, usage string
			into        *[]string
		}{
			{"first", "start the plan at this `table` in the same namespace, or at a table or job given as \"NAMESPACE NAME\"", &first},
			{"last", "end the plan at this `table` in the same namespace, or at a table or job given as \"NAMESPACE NAME\"", &last},
			{"owner", "only jobs with this `owner`", &filter.Owners},
			{"namespace", "only jobs in this `namespace`", &filter.Namespaces},
			{"kind", "only jobs of this `kind`, such as SPARK", &filter.Kinds},
			{"without-tag", "exclude jobs with this `tag`", &filter.WithoutTags},
		} {
			f.Func(o.flag, o.usage+"; can be repeated", appendTo(o.into))
		}
		direct := f.Bool("select-only", false, "follow a data change only into values computed from it, ignoring filters, joins and sorting")
		limit := f.Int("limit", 1000, "maximum number of `tables` to follow, nearest first")
		region := f.String("region", "", "`region` of the changed nodes, if the name exists in several regions")
		asJSON := f.Bool("json", false, "print JSON")
		return func(ctx context.Context, args []string) error {
			args, err := connect().expand(ctx, args, nodePlace{count: 2, region: *region})
			if err != nil {
				return err
			}
			if len(args) < 2 {
				return errUsage
			}
			var of []apiclient.NodeRef
			for _, name := range args[1:] {
				of = append(of, columnArgument(args[0], name, *region))
			}
			ends := func(names []string) (refs []apiclient.NodeRef) {
				for _, name := range names {
					if namespace, rest, ok := strings.Cut(name, " "); ok {
						refs = append(refs, columnArgument(namespace, rest, ""))
					} else {
						refs = append(refs, columnArgument(args[0], name, *region))
					}
				}
				return refs
			}
			a := connect().asker(out, *asJSON)
			if *run != "" {
				r, err := apiclient.BackfillOfRun(ctx, a, of, *from, *to, *column, ends(first), ends(last), filter, followed(*direct), *limit, *run)
				return a.show(err, (*backfillReport)(&r.Answer))
			}
			r, err := apiclient.Backfill(ctx, a, of, *from, *to, *column, ends(first), ends(last), filter, followed(*direct), *limit)
			return a.show(err, (*backfillReport)(&r.Answer))
		}
	}
}

type backfillReport apiclient.BackfillAnswer

func daysText(r apiclient.DayRange) string {
	switch {
	case r == apiclient.DayRange{}:
		return "all days"
	case r.From == r.To:
		return r.From
	}
	return cmp.Or(r.From, "the first day") + " to " + cmp.Or(r.To, "the last day")
}

func (r *backfillReport) print(out io.Writer) error {
	w := &lineWriter{w: out}
	switch {
	case len(r.Steps) > 0:
		setHeadline(out, "Rerun %s in %s.", plural(len(r.Steps), "job"), plural(r.Steps[len(r.Steps)-1].Wave, "wave"))
	case len(r.Gaps) > 0 || r.Truncated.Reason != "":
		w.line("no job was found, but the answer is incomplete")
	case len(r.Skipped) == 0 && len(r.Doubts) > 0:
		w.line("no known job needs to be rerun")
	case len(r.Skipped) > 0:
		w.line("all jobs that need a rerun were skipped")
	default:
		w.line("no job needs to be rerun")
	}
	if len(r.Steps)+len(r.Skipped) == 0 {
		w.line(examinedLine, "readers")
	}
	for i, s := range r.Steps {
		if i == 0 || r.Steps[i-1].Wave != s.Wave {
			w.line("wave %d", s.Wave)
		}
		when := "once"
		if s.Runs != nil {
			when = daysText(*s.Runs)
		}
		if s.Runs != nil && *s.Runs != s.Partitions {
			when += ", which changes " + daysText(s.Partitions)
		}
		if s.Sequential {
			when += ", one day at a time"
		}
		w.line("  %s: %s", fullName(s.Task), when)
		w.line("      %s", s.Reason)
		if s.UnknownWindow {
			w.line("      unknown window: %s", s.Doubt)
		} else if s.Doubt != "" {
			w.line("      in doubt: %s", s.Doubt)
		}
	}
	for _, s := range r.Skipped {
		w.line("skipped: %s %s", fullName(s.Task), s.Reason)
	}
	printMissing(w, r.Truncated, r.Gaps, r.Doubts)
	return w.err
}
