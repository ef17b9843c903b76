package main

import (
	"cmp"
	"context"
	"errors"
	"flag"
	"fmt"
	"io"
	"strings"
	"time"

	"headwater/internal/apiclient"
)

func deadlinesCommand(out io.Writer) func(*flag.FlagSet) func(context.Context, []string) error {
	return func(f *flag.FlagSet) func(context.Context, []string) error {
		connect := clientFlags(f)
		at := timeFlag(f, "at", "predict as of this `time`")
		first := f.Int("first", 100, "maximum number of `deadlines`, worst first")
		limit := f.Int("limit", 20000, "maximum number of upstream `nodes` to examine")
		through := f.Bool("through", false, "only deadlines that depend on the node given as [NAMESPACE] NAME")
		by := f.String("by", "", "for set: the deadline, as a `time` of day like 06:00 or a cron expression")
		zone := f.String("time-zone", "UTC", "for set: the time `zone` of --by")
		priority := f.String("priority", "P2", "for set: `priority`, from P0 (highest) to P9")
		why := f.String("why", "", "for set: the `reason` why the node matters")
		region := f.String("region", "", "`region` of the node, if the name exists in several regions")
		asJSON := f.Bool("json", false, "print JSON")
		return func(ctx context.Context, args []string) (err error) {
			if *through {
				args, err = connect().expand(ctx, args, nodePlace{count: 2, region: *region})
			} else if len(args) > 0 && args[0] == "set" {
				args, err = connect().expand(ctx, args, nodePlace{at: 2, count: 4, region: *region})
			}
			if err != nil {
				return err
			}
			a, verb := connect().asker(out, *asJSON), append(args, "")[0]
			var name string
			var needed apiclient.NodeRef
			switch {
			case *through && len(args) == 2:
				needed = nodeArgument(args[0], args[1], *region)
			case *through:
				return wrongFlags("--through needs the name of a node")
			case verb == "set" && len(args) == 4:
				if isSet(f, "at") {
					return errors.New("use --by to set the deadline; --at sets the time of the prediction")
				}
				r, err := apiclient.SetDeadline(ctx, a, args[1], nodeArgument(args[2], args[3], *region), *by, *zone, *priority, *why)
				if err != nil && strings.HasPrefix(err.Error(), "at: ") {
					return errors.New("--by" + strings.TrimPrefix(err.Error(), "at"))
				}
				return a.show(err, changeReport(r.Answer))
			case verb == "remove" && len(args) == 2:
				r, err := apiclient.RemoveDeadline(ctx, a, args[1])
				if apiclient.HasCode(err, "BAD_INPUT") { // the catalog refuses only an unknown name
					return fmt.Errorf("%w in the catalog; to remove a task's deadline, edit the task definition", err)
				}
				return a.show(err, changeReport(r.Answer))
			case verb == "sign" && len(args) == 3:
				r, err := apiclient.SignDeadline(ctx, a, args[1], args[2])
				return a.show(err, changeReport(r.Answer))
			case len(args) > 1:
				return errUsage
			case verb != "list":
				name = verb
			}
			r, err := apiclient.Deadlines(ctx, a, name, needed, *at, *first, *limit, len(args) == 1)
			if err := a.show(err, &deadlinesReport{r.Answer, len(args) == 1}); err != nil || *asJSON {
				return err
			}
			list, err := handovers(ctx, a.Client, "", r.Answer.Deadlines, nil)
			printHandovers(out, list, err)
			return nil
		}
	}
}

type changeReport apiclient.Change

func (r changeReport) print(out io.Writer) error {
	text := "done"
	if !r.Changed {
		text = "unchanged"
	}
	_, err := fmt.Fprintf(out, "%s; the catalog has version %d\n", text, r.Version)
	return err
}

type deadlinesReport struct {
	apiclient.DeadlinesAnswer
	detailed bool
}

func (r *deadlinesReport) print(out io.Writer) error {
	if len(r.Deadlines) == 0 {
		fmt.Fprintln(out, "no deadlines are set; add one with `headwater deadlines set NAME NAMESPACE NODE --by 06:00`")
	}
	var rows [][]any
	for _, d := range r.Deadlines {
		if d.Node.Namespace == "" { // only its ID is known
			d.Node.Name = "it"
		}
		rows = append(rows, []any{d.State, d.Priority, d.Name, d.Due, d.Node.Name + " " + d.Reason})
	}
	err := printTable(out, "STATE\tPRIORITY\tNAME\tDUE\tREASON", rows)
	for i := 0; i < len(r.Deadlines) && r.detailed; i++ {
		err = cmp.Or(err, printChain(out, &r.Deadlines[i]))
	}
	if more := r.TotalCount - len(r.Deadlines); more > 0 {
		fmt.Fprintf(out, "%d more not shown; raise --max to see them\n", more)
	}
	printCoverage(out, r.Complete, r.Gaps, r.Doubts)
	return err
}

func printChain(out io.Writer, d *apiclient.Deadline) (err error) {
	clock := func(t time.Time) string { return t.UTC().Format("15:04") }
	var path, owners [][]any
	for _, t := range d.CriticalPath {
		path = append(path, []any{t.Process.Name, t.State, clock(t.Start), clock(t.Finish), clock(t.LatestFinish), strings.Join(t.Process.Owners, ", ")})
	}
	for _, o := range d.Owners {
		signed := "no"
		if o.Signed {
			signed = "by " + o.SignedBy
		} else if o.SignedBy != "" {
			signed = "no longer: the required time is stricter than what " + o.SignedBy + " signed"
		}
		for _, t := range o.Tasks {
			owners = append(owners, []any{cmp.Or(o.Name, "-"), t.Process.Name, clock(t.LatestFinish), signed})
		}
	}
	if len(path) > 0 {
		fmt.Fprintf(out, "\nTimes are in UTC. The deadline is set in %s.\n", escapeControls(d.TimeZone))
		err = printTable(out, "CRITICAL PATH\tSTATE\tSTART\tFINISH\tLATEST\tOWNERS", path)
		fmt.Fprintln(out)
		err = cmp.Or(err, printTable(out, "OWNER\tTASK\tASKED BY\tSIGNED", owners))
	}
	for _, f := range d.FailedTests {
		fmt.Fprintf(out, "on the chain, %s\n", findingText(f))
	}
	if len(d.Silent) > 0 {
		fmt.Fprintf(out, "tasks with no recorded runs are assumed to finish instantly: %s, such as %s\n", plural(len(d.Silent), "task"), shortName(d.Silent[0]))
	}
	return err
}
