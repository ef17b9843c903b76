package main

import (
	"context"
	"encoding/json"
	"flag"
	"fmt"
	"io"
	"strings"
	"text/tabwriter"
	"time"

	"headwater/ingest/usage"
)

// A coverage is what all answers about usage say about themselves.
type coverage struct {
	From     time.Time
	Complete bool
	Gaps     []struct{ Region, Reason string }
}

const coverageFields = "from complete gaps { region reason }"

// print says what an answer lacks.
func (c *coverage) print(out io.Writer) {
	for _, gap := range c.Gaps {
		fmt.Fprintf(out, "incomplete: region %s did not answer: %s\n", escapeControls(gap.Region), escapeControls(gap.Reason))
	}
	if !c.Complete && len(c.Gaps) == 0 {
		fmt.Fprintln(out, "incomplete: the list was cut")
	}
}

func (c *coverage) since() string { return "since " + c.From.Format(time.DateOnly) }

// A reportedName is the GraphQL type ReportedName.
type reportedName struct{ Namespace, Name string }

func (n reportedName) String() string { return n.Namespace + " " + n.Name }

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

// A report is an answer that can be printed.
type report interface{ print(out io.Writer) error }

// printAnswer sends a query whose only field has the alias answer, and prints that.
func printAnswer(ctx context.Context, c client, out io.Writer, asJSON bool, query string, variables map[string]any, into report) error {
	var data struct{ Answer json.RawMessage }
	if err := c.graphql(ctx, query, variables, &data); err != nil {
		return err
	}
	if asJSON {
		return printJSON(out, data.Answer)
	}
	if err := json.Unmarshal(data.Answer, into); err != nil {
		return err
	}
	return into.print(out)
}

func usageCommand(out io.Writer) func(*flag.FlagSet) func(context.Context, []string) error {
	return func(f *flag.FlagSet) func(context.Context, []string) error {
		connect := clientFlags(f)
		days := f.Int("days", 30, "`number` of days up to today")
		region := f.String("region", "", "`region` of the table, if several have one with this name")
		asJSON := f.Bool("json", false, "print JSON")
		return func(ctx context.Context, args []string) (err error) {
			v := map[string]any{"days": *days}
			if len(args) == 1 && args[0] != "views" && args[0] != "check" {
				if args, err = connect().expand(ctx, args, nodePlace{count: 2, region: *region, kind: "DATASTORE"}); err != nil {
					return err
				}
			}
			switch {
			case len(args) == 2:
				v["of"] = map[string]any{"namespace": args[0], "name": args[1], "region": *region, "kind": "DATASTORE"}
				return printAnswer(ctx, connect(), out, *asJSON, usageQuery, v, &usageReport{})
			case len(args) != 1 || *region != "":
			case args[0] == "views":
				return printAnswer(ctx, connect(), out, *asJSON, viewsQuery, v, &viewsReport{})
			case args[0] == "check":
				return printAnswer(ctx, connect(), out, *asJSON, checkQuery, v, &checkReport{})
			}
			return errUsage
		}
	}
}

const usageQuery = `query ($of: NodeRef!, $days: Int!) { answer: usage(of: $of, days: $days) {
  logged reads readsOfUnknownColumns users lastRead days { day reads } columns { path reads } ` + coverageFields + ` } }`

type usageReport struct {
	coverage
	Logged                              bool
	Reads, ReadsOfUnknownColumns, Users int
	LastRead                            time.Time
	Days                                []struct {
		Day   string
		Reads int
	}
	Columns []struct {
		Path  string
		Reads int
	}
}

func (r *usageReport) print(out io.Writer) error {
	defer r.coverage.print(out)
	if !r.Logged {
		_, err := fmt.Fprintf(out, "not known: no query log covers it %s\n", r.since())
		return err
	}
	about := ""
	if r.Users >= usage.ExactUsers {
		about = "about "
	}
	fmt.Fprintf(out, "%d reads by %s%d users %s; logs cover %d days", r.Reads, about, r.Users, r.since(), len(r.Days))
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

const viewsQuery = `query ($days: Int!) { answer: materializedViewUsage(days: $days) {
  views { view { namespace name } queries lastChosen } ` + coverageFields + ` } }`

type viewsReport struct {
	coverage
	Views []struct {
		View       reportedName
		Queries    int
		LastChosen time.Time
	}
}

func (r *viewsReport) print(out io.Writer) error {
	defer r.coverage.print(out)
	if len(r.Views) == 0 {
		fmt.Fprintf(out, "no log %s says that a materialized view was chosen\n", r.since())
	}
	var rows [][]any
	for _, v := range r.Views {
		rows = append(rows, []any{v.View, v.Queries, v.LastChosen})
	}
	return printTable(out, "VIEW\tQUERIES\tLAST", rows)
}

const checkQuery = `query ($days: Int!) { answer: lineageCheck(days: $days) {
  jobs unknownFolders disagreements { kind from { namespace name } to { namespace name } jobs job } ` + coverageFields + ` } }`

type checkReport struct {
	coverage
	Jobs, UnknownFolders int
	Disagreements        []struct {
		Kind, Job string
		From, To  reportedName
		Jobs      int
	}
}

func (r *checkReport) print(out io.Writer) error {
	defer r.coverage.print(out)
	fmt.Fprintf(out, "%d jobs compared %s: %d disagreements; %d folders belong to no known table\n",
		r.Jobs, r.since(), len(r.Disagreements), r.UnknownFolders)
	var rows [][]any
	for _, d := range r.Disagreements {
		rows = append(rows, []any{strings.ToLower(strings.ReplaceAll(d.Kind, "_", " ")), d.From, d.To, d.Jobs, d.Job})
	}
	return printTable(out, "FLOW\tFROM\tTO\tJOBS\tSUCH AS", rows)
}
