package main

import (
	"context"
	"flag"
	"fmt"
	"io"
	"strings"
	"text/tabwriter"
	"time"

	"headwater/ingest/usage"
	"headwater/internal/apiclient"
)

func sinceDay(from time.Time) string { return "since " + from.Format(time.DateOnly) }

// printTable prints rows under a header, unless there are none.
func printTable(out io.Writer, header string, rows [][]any) error {
	w := tabwriter.NewWriter(out, 0, 0, 2, ' ', 0)
	if len(rows) > 0 {
		fmt.Fprintln(w, header)
	}
	for _, row := range rows {
		cells := make([]string, len(row))
		for i, value := range row {
			if t, ok := value.(time.Time); ok && t.IsZero() {
				value = "-"
			} else if ok {
				value = t.Format(time.RFC3339)
			}
			cells[i] = escapeControls(fmt.Sprint(value))
		}
		fmt.Fprintln(w, strings.Join(cells, "\t"))
	}
	return w.Flush()
}

func usageCommand(out io.Writer) func(*flag.FlagSet) func(context.Context, []string) error {
	return func(f *flag.FlagSet) func(context.Context, []string) error {
		connect := clientFlags(f)
		days := f.Int("days", 30, "`number` of days to cover, ending today")
		region := f.String("region", "", "`region` of the table, if the name exists in several regions")
		asJSON := f.Bool("json", false, "print JSON")
		return func(ctx context.Context, args []string) (err error) {
			a := connect().asker(out, *asJSON)
			if len(args) == 1 && args[0] != "views" && args[0] != "check" {
				if args, err = connect().expand(ctx, args, nodePlace{count: 2, region: *region, kind: "DATASTORE"}); err != nil {
					return err
				}
			}
			switch {
			case len(args) == 2:
				r, err := apiclient.Usage(ctx, a, apiclient.NodeRef{Namespace: args[0], Name: args[1], Region: *region, Kind: "DATASTORE"}, *days)
				return a.show(err, (*usageReport)(&r.Answer))
			case len(args) != 1:
			case *region != "":
				return wrongFlags("--region only applies to a table")
			case args[0] == "views":
				r, err := apiclient.ViewUsage(ctx, a, *days)
				return a.show(err, (*viewsReport)(&r.Answer))
			case args[0] == "check":
				r, err := apiclient.LineageCheck(ctx, a, *days)
				return a.show(err, (*checkReport)(&r.Answer))
			}
			return errUsage
		}
	}
}

type usageReport apiclient.UsageAnswer

func (r *usageReport) print(out io.Writer) error {
	defer printCoverage(out, r.Complete, r.Gaps, r.Doubts)
	if err := r.printLogged(out); err != nil {
		return err
	}
	var rows [][]any
	for _, n := range r.Traced {
		rows = append(rows, []any{n.Who(), n.How(), strings.TrimSuffix(n.Usage()+"; "+n.Doubt, "; ")})
	}
	return printTable(out, "\nTRACED ENDPOINT OR TASK\tUSE\tCALLS", rows)
}

func (r *usageReport) printLogged(out io.Writer) error {
	if !r.Logged {
		_, err := fmt.Fprintf(out, "not known: no query log has covered this table %s\n", sinceDay(r.From))
		return err
	}
	about := ""
	if r.Users >= usage.ExactUsers {
		about = "about "
	}
	fmt.Fprintf(out, "%d reads by %s%d users %s; logs cover %d days", r.Reads, about, r.Users, sinceDay(r.From), len(r.Days))
	if r.Reads > 0 {
		fmt.Fprintf(out, "; last at %s", r.LastRead.Format(time.RFC3339))
	}
	fmt.Fprintln(out)
	var days, columns [][]any
	for _, d := range r.Days {
		days = append(days, []any{d.Day, d.Reads})
	}
	for _, c := range r.Columns {
		columns = append(columns, []any{c.Path, c.Reads})
	}
	if r.ReadsOfUnknownColumns > 0 {
		columns = append(columns, []any{"(not known)", r.ReadsOfUnknownColumns})
	}
	if err := printTable(out, "\nDAY\tREADS", days); err != nil {
		return err
	}
	return printTable(out, "\nCOLUMN\tREADS", columns)
}

type viewsReport apiclient.ViewUsageAnswer

func (r *viewsReport) print(out io.Writer) error {
	defer printCoverage(out, r.Complete, r.Gaps, r.Doubts)
	if len(r.Views) == 0 {
		fmt.Fprintf(out, "no log %s shows a query served by a materialized view\n", sinceDay(r.From))
	}
	var rows [][]any
	for _, v := range r.Views {
		rows = append(rows, []any{v.View, v.Queries, v.LastChosen})
	}
	return printTable(out, "VIEW\tQUERIES\tLAST", rows)
}

type checkReport apiclient.LineageCheckAnswer

func (r *checkReport) print(out io.Writer) error {
	defer printCoverage(out, r.Complete, r.Gaps, r.Doubts)
	fmt.Fprintf(out, "%d jobs compared %s: %d disagreements; %d directories belong to no known table\n",
		r.Jobs, sinceDay(r.From), len(r.Disagreements), r.UnknownFolders)
	var rows [][]any
	for _, d := range r.Disagreements {
		rows = append(rows, []any{strings.ToLower(strings.ReplaceAll(d.Kind, "_", " ")), d.From, d.To, d.Jobs, d.Job})
	}
	return printTable(out, "FLOW\tFROM\tTO\tJOBS\tSUCH AS", rows)
}
