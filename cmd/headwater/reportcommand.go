package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"io"
	"strings"
	"time"
)

const reportQuery = `query ($name: String!, $options: [ReportOptionInput!], $kinds: [String!], $namespace: String, $owner: String,
    $sort: String, $descending: Boolean!, $first: Int!, $after: String) {
  answer: report(name: $name, options: $options, kinds: $kinds, namespace: $namespace, owner: $owner, sort: $sort,
      descending: $descending, first: $first, after: $after) {
    ready computing time ageSeconds summary { label type value { text number estimated } } notes
    kinds { name description finding } columns { key title type }
    rows { kind node { id region owners } name namespace reason path { id namespace name } cells { text number estimated } }
    next totalCount omittedCount findingCount complete gaps { region reason }
  }
}`

const reportsQuery = `{ answer: reports { name title description options { name description default choices } } }`

// What report --check returns.
var (
	errFindings   = errors.New("the report has findings")
	errIncomplete = errors.New("the report has no findings, but is incomplete")
)

const (
	// reportPage is how many rows are requested at a time, and textRows how many a terminal gets by default.
	reportPage, textRows = 2000, 20
	reportPoll           = time.Second
)

func reportCommand(out, log io.Writer) func(*flag.FlagSet) func(context.Context, []string) error {
	return func(f *flag.FlagSet) func(context.Context, []string) error {
		connect, v := clientFlags(f), map[string]any{}
		var options []any
		option := func(name, value string) error {
			options = append(options, map[string]string{"name": name, "value": value})
			return nil
		}
		f.Func("days", "`number` of days up to today that count (default: 30, and 7 for quality)", func(s string) error { return option("days", s) })
		f.Func("set", "set an option of the report, as `NAME=VALUE`; can be repeated", func(s string) error {
			name, value, ok := strings.Cut(s, "=")
			if !ok {
				return errors.New("must be NAME=VALUE")
			}
			return option(name, value)
		})
		kinds := f.String("kind", "", "only rows of these `kinds`, separated by commas")
		namespace := f.String("namespace", "", "only rows in this `namespace`")
		owner := f.String("owner", "", "only rows with this `owner`")
		sort := f.String("sort", "", "sort by this `column` of the CSV; a minus before it reverses the order")
		first := f.Int("first", 0, fmt.Sprintf("maximum number of `rows` (default: %d as text, otherwise all)", textRows))
		maxAge := f.Duration("max-age", 0, "wait for a result that is no older than this `duration` (default: take the last)")
		check := f.Bool("check", false, "exit with 4 if the selected rows have findings, otherwise with 5 if the report is incomplete")
		asJSON, asCSV := f.Bool("json", false, "print JSON"), f.Bool("csv", false, "print CSV")
		return func(ctx context.Context, args []string) error {
			switch {
			case len(args) > 1 || *asJSON && *asCSV || *first < 0 || *maxAge < 0 || len(args) == 0 && (*check || *asCSV):
				return errUsage
			case len(args) == 0:
				return printAnswer(ctx, connect(), out, *asJSON, reportsQuery, nil, &reportList{})
			case *first == 0 && !*asJSON && !*asCSV:
				*first = textRows
			}
			v["name"], v["options"], v["namespace"], v["owner"] = args[0], options, *namespace, *owner
			v["sort"], v["descending"] = strings.CutPrefix(*sort, "-")
			if *kinds != "" {
				v["kinds"] = strings.Split(*kinds, ",")
			}
			// A check must not pass on a result from before the change that it is run for.
			limitAge := *check
			f.Visit(func(given *flag.Flag) { limitAge = limitAge || given.Name == "max-age" })
			var since time.Time
			if limitAge {
				since = time.Now().Add(-*maxAge)
			}
			r, err := fetchReport(ctx, connect(), log, v, *first, since)
			switch {
			case err != nil:
			case *asJSON:
				err = printJSON(out, r)
			case *asCSV:
				err = r.printCSV(out)
				r.printCaveats(log)
			default:
				err = r.print(out)
			}
			switch {
			case err != nil || !*check:
				return err
			case r.FindingCount > 0:
				return errFindings
			case !r.Complete:
				return errIncomplete
			}
			return nil
		}
	}
}

// fetchReport waits for a result that describes the graph since a time, and returns up to limit rows of it, or all if that is 0.
func fetchReport(ctx context.Context, c client, log io.Writer, v map[string]any, limit int, since time.Time) (*reportAnswer, error) {
	var all *reportAnswer
	for left, waiting := limit, false; ; {
		if v["first"] = reportPage; limit > 0 {
			v["first"] = min(left, reportPage)
		}
		var data struct{ Answer reportAnswer }
		if err := c.graphql(ctx, reportQuery, v, &data); err != nil {
			return nil, err
		}
		page := &data.Answer
		// The age is compared, since the server's clock may differ from this one.
		if !page.Ready || all == nil && page.AgeSeconds > time.Since(since).Seconds() {
			if !waiting {
				fmt.Fprintln(log, "waiting for the server to compute the report")
			}
			waiting = true
			select {
			case <-time.After(reportPoll):
				continue
			case <-ctx.Done():
				return nil, ctx.Err()
			}
		}
		if all == nil {
			all = page
		} else {
			all.addPage(page)
		}
		if left -= len(page.Rows); page.Next == "" || limit > 0 && left <= 0 {
			all.Next = ""
			return all, nil
		}
		v["after"] = page.Next
	}
}

// A reportList is the answer of Query.reports.
type reportList []struct {
	Name, Description string
	Options           []struct{ Name, Description, Default string }
}

func (l *reportList) print(out io.Writer) error {
	var rows [][]any
	for _, r := range *l {
		rows = append(rows, []any{r.Name, r.Description})
		for _, o := range r.Options {
			rows = append(rows, []any{"", fmt.Sprintf("  --set %s=%s: %s", o.Name, o.Default, o.Description)})
		}
	}
	return printTable(out, "REPORT\tDESCRIPTION", rows)
}
