package main

import (
	"context"
	"flag"
	"fmt"
	"io"
	"strings"
	"time"

	"headwater/internal/apiclient"
)

func readsCommand(out io.Writer) func(*flag.FlagSet) func(context.Context, []string) error {
	return func(f *flag.FlagSet) func(context.Context, []string) error {
		connect := clientFlags(f)
		user := f.String("user", "", "only reads by this database `user`")
		tag := f.String("tag", "", "only reads of tables with this `tag`")
		from := timeFlag(f, "from", "start `time` of the range (default: seven days before its end)")
		to := endTimeFlag(f, "to", "end `time` or last day of the range (default: now)")
		each := f.Bool("each", false, "list individual reads instead of totals")
		limit := f.Int("limit", 100, "maximum `number` of individual reads")
		after := f.String("after", "", "continue listing individual reads after this `cursor`")
		region := f.String("region", "", "`region` of the table, if the name exists in several regions")
		asJSON := f.Bool("json", false, "print JSON")
		return func(ctx context.Context, args []string) error {
			args, err := connect().expand(ctx, args, nodePlace{count: 2, region: *region, kind: "DATASTORE"})
			if err != nil {
				return err
			}
			var of apiclient.NodeRef
			switch {
			case len(args) == 2:
				of = apiclient.NodeRef{Namespace: args[0], Name: args[1], Region: *region, Kind: "DATASTORE"}
			case len(args) == 0 && *user+*tag == "":
				return wrongFlags("specify a table name, --user or --tag")
			case len(args) != 0:
				return errUsage
			}
			a := connect().asker(out, *asJSON)
			r, err := apiclient.Reads(ctx, a, *user, of, *tag, timeArgument(*from), timeArgument(*to), *limit, *after, *each)
			return a.show(err, (*readsReport)(&r.Answer))
		}
	}
}

type readsReport apiclient.ReadsAnswer

func (r *readsReport) print(out io.Writer) error {
	defer printCoverage(out, r.Complete, r.Gaps, r.Doubts)
	if r.Audited != nil && !*r.Audited {
		fmt.Fprintln(out, "individual reads are not recorded because the table has no audited tag; run `headwater usage` for read counts")
	}
	if len(r.Readers)+len(r.Reads) == 0 {
		fmt.Fprintf(out, "no reads of tagged tables have been recorded since %s\n", r.From.Format(time.RFC3339))
		return nil
	}
	fmt.Fprintf(out, "reads of tagged tables since %s\n", r.From.Format(time.RFC3339))
	var readers, reads [][]any
	for _, x := range r.Readers {
		readers = append(readers, []any{x.User, x.DataStore, strings.Join(x.Tags, ","), x.Reads, x.LastRead})
	}
	for _, x := range r.Reads {
		table := x.DataStore.String()
		if x.Through != "" {
			table += " (through " + x.Through + ")"
		}
		if !x.AllColumnsKnown {
			x.Columns = append(x.Columns, "…")
		}
		reads = append(reads, []any{x.Time, x.User, table, strings.Join(x.Columns, ","), x.Statement})
	}
	if r.Next != "" {
		defer fmt.Fprintf(out, "more follow: --after %s\n", r.Next)
	}
	if err := printTable(out, "USER\tTABLE\tTAGS\tREADS\tLAST", readers); err != nil {
		return err
	}
	return printTable(out, "TIME\tUSER\tTABLE\tCOLUMNS\tSTATEMENT", reads)
}
