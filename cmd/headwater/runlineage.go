package main

import (
	"context"
	"flag"
	"io"

	"headwater/internal/apiclient"
)

func runLineageCommand(out io.Writer) func(*flag.FlagSet) func(context.Context, []string) error {
	return func(f *flag.FlagSet) func(context.Context, []string) error {
		connect := clientFlags(f)
		run := f.String("run", "", "run `ID`, as printed by runs --ids (default: the latest run)")
		limit := f.Int("limit", 1000, "maximum number of `runs` in each direction, upstream and downstream")
		region := f.String("region", "", "`region` of the job, if the name exists in several regions")
		asJSON := f.Bool("json", false, "print JSON")
		return func(ctx context.Context, args []string) error {
			args, err := connect().expand(ctx, args, nodePlace{count: 2, region: *region})
			if err != nil {
				return err
			}
			if len(args) != 2 {
				return errUsage
			}
			a := connect().asker(out, *asJSON)
			r, err := apiclient.RunLineage(ctx, a, nodeArgument(args[0], args[1], *region), *run, *limit)
			return a.show(err, runLineageReport{&r.Answer})
		}
	}
}

type runLineageReport struct{ *apiclient.RunLineageAnswer }

func (r runLineageReport) print(out io.Writer) error {
	w := &lineWriter{w: out}
	w.line("%s", r.Title())
	section := ""
	for _, e := range r.Entries() {
		if e.Section != section {
			section = e.Section
			w.line("%s:", section)
		}
		w.line("  %s", e.Text)
		for _, detail := range e.Details {
			w.line("      %s", detail)
		}
	}
	if len(r.Consumers) == 0 && len(r.Run.Outputs) > 0 {
		w.line("No run is known to have consumed its outputs.")
	}
	printMissing(w, r.Truncated, r.Gaps, r.Doubts)
	return w.err
}
