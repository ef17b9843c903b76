package main

import (
	"cmp"
	"context"
	"flag"
	"io"
	"strings"
)

const backfillQuery = `query ($of: [NodeRef!]!, $from: String, $to: String, $column: String, $first: [NodeRef!], $last: [NodeRef!],
    $filter: BackfillFilter, $dependencies: [DependencyKind!], $limit: Int!) {
  answer: backfill(of: $of, from: $from, to: $to, partitionColumn: $column, first: $first, last: $last, filter: $filter,
      dependencies: $dependencies, limit: $limit) {
    steps { wave task { ...named } runs { from to } sequential outputs { ...named } partitions { from to } path reason unknownWindow doubt }
    skipped { task { ...named } reason } ` + cutFields + `
  }
}` + namedFragment

func backfillCommand(out io.Writer) func(*flag.FlagSet) func(context.Context, []string) error {
	return func(f *flag.FlagSet) func(context.Context, []string) error {
		connect := clientFlags(f)
		v, filter, ends := map[string]any{}, map[string][]string{}, map[string][]string{}
		for _, o := range []struct{ flag, variable, usage string }{
			{"from", "from", "first `day` that has changed, such as 2026-03-01 (default: the earliest)"},
			{"to", "to", "last `day` that has changed (default: the latest)"},
			{"partition-column", "column", "`column` with the day, unless it has a usual name such as dt or ds"},
		} {
			f.Func(o.flag, o.usage, func(s string) error { v[o.variable] = s; return nil })
		}
		for _, o := range []struct {
			flag, key, usage string
			into             map[string][]string
		}{
			{"first", "first", "begin at this `table` of the same namespace, or at \"NAMESPACE NAME\" of a table or task", ends},
			{"last", "last", "end at this `table` of the same namespace, or at \"NAMESPACE NAME\" of a table or task", ends},
			{"owner", "owners", "only the tasks of this `owner`", filter},
			{"namespace", "namespaces", "only the tasks in this `namespace`", filter},
			{"kind", "kinds", "only the tasks of this `kind`, such as SPARK", filter},
			{"without-tag", "withoutTags", "no task with this `tag`", filter},
		} {
			f.Func(o.flag, o.usage+"; can be repeated", func(s string) error { o.into[o.key] = append(o.into[o.key], s); return nil })
		}
		direct := f.Bool("select-only", false, "follow changed data only into selected values, not through filters, joins and sorting")
		limit := f.Int("limit", 1000, "maximum number of `tables` to follow, nearest first")
		region := f.String("region", "", "`region` of the changed nodes, if several have one with this name")
		asJSON := f.Bool("json", false, "print JSON")
		return func(ctx context.Context, args []string) error {
			args, err := connect().expand(ctx, args, nodePlace{count: 2, region: *region})
			if err != nil {
				return err
			}
			if len(args) < 2 {
				return errUsage
			}
			var of []map[string]any
			for _, name := range args[1:] {
				of = append(of, columnArgument(args[0], name, *region))
			}
			for key, names := range ends {
				var refs []map[string]any
				for _, name := range names {
					if namespace, rest, ok := strings.Cut(name, " "); ok {
						refs = append(refs, columnArgument(namespace, rest, ""))
					} else {
						refs = append(refs, columnArgument(args[0], name, *region))
					}
				}
				v[key] = refs
			}
			if v["of"], v["filter"], v["limit"] = of, filter, *limit; *direct {
				v["dependencies"] = selectOnly
			}
			return printAnswer(ctx, connect(), out, *asJSON, backfillQuery, v, &backfillReport{})
		}
	}
}

type backfillReport struct {
	cutAnswer
	Steps, Skipped []struct {
		Wave                      int
		Task                      namedNode
		Runs                      *dayRange
		Partitions                dayRange
		Sequential, UnknownWindow bool
		Reason, Doubt             string
	}
}

// A dayRange is the GraphQL type DayRange.
type dayRange struct{ From, To string }

func (r dayRange) String() string {
	switch {
	case r == dayRange{}:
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
	case len(r.Gaps) > 0 || r.Truncated != nil:
		w.line("no task was found, but the answer is incomplete")
	case len(r.Skipped) > 0:
		w.line("all tasks that must run again are skipped")
	default:
		w.line("no task must run again")
	}
	for i, s := range r.Steps {
		if i == 0 || r.Steps[i-1].Wave != s.Wave {
			w.line("wave %d", s.Wave)
		}
		when := "once"
		if s.Runs != nil {
			when = s.Runs.String()
		}
		if s.Runs != nil && *s.Runs != s.Partitions {
			when += ", which changes " + s.Partitions.String()
		}
		if s.Sequential {
			when += ", one day after the other"
		}
		w.line("  %s: %s", s.Task, when)
		w.line("      %s", s.Reason)
		if s.UnknownWindow {
			w.line("      unknown window: %s", s.Doubt)
		} else if s.Doubt != "" {
			w.line("      in doubt: %s", s.Doubt)
		}
	}
	for _, s := range r.Skipped {
		w.line("skipped: %s %s", s.Task, s.Reason)
	}
	r.printMissing(w)
	return w.err
}
