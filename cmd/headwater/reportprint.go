package main

import (
	"cmp"
	"encoding/csv"
	"encoding/json"
	"fmt"
	"io"
	"math"
	"slices"
	"strconv"
	"strings"
	"time"

	"headwater/internal/apiclient"
)

// A reportAnswer is the GraphQL type Report.
type reportAnswer struct {
	Ready      bool      `json:"ready"`
	Computing  bool      `json:"computing"`
	Time       time.Time `json:"time"`
	AgeSeconds float64   `json:"ageSeconds"`
	Summary    []struct {
		Label string      `json:"label"`
		Type  string      `json:"type"`
		Value reportValue `json:"value"`
	} `json:"summary"`
	Notes   []string        `json:"notes"`
	Kinds   json.RawMessage `json:"kinds"`
	Columns []struct {
		Key   string `json:"key"`
		Title string `json:"title"`
		Type  string `json:"type"`
	} `json:"columns"`
	Rows         []reportRow       `json:"rows"`
	Next         string            `json:"next,omitempty"`
	TotalCount   int               `json:"totalCount"`
	OmittedCount int               `json:"omittedCount"`
	FindingCount int               `json:"findingCount"`
	Complete     bool              `json:"complete"`
	Gaps         []reportGap       `json:"gaps"`
	Certain      bool              `json:"certain"`
	Doubts       []apiclient.Doubt `json:"doubts"`
}

type reportGap struct {
	Region string `json:"region"`
	Reason string `json:"reason"`
}

type reportRow struct {
	Kind string `json:"kind"`
	Node *struct {
		ID     string   `json:"id"`
		Region string   `json:"region"`
		Owners []string `json:"owners"`
	} `json:"node"`
	Namespace string `json:"namespace"`
	Name      string `json:"name"`
	Reason    string `json:"reason"`
	Path      []struct {
		ID        string `json:"id"`
		Namespace string `json:"namespace"`
		Name      string `json:"name"`
	} `json:"path"`
	Cells []reportValue `json:"cells"`
}

type reportValue struct {
	Text      string   `json:"text,omitempty"`
	Number    *float64 `json:"number,omitempty"`
	Estimated bool     `json:"estimated,omitempty"`
}

// addPage adds the next page.
func (r *reportAnswer) addPage(page *reportAnswer) {
	r.Rows, r.Complete = append(r.Rows, page.Rows...), r.Complete && page.Complete
	if r.Certain && !page.Certain {
		r.Certain, r.Doubts = false, page.Doubts
	}
	for _, gap := range page.Gaps {
		if !slices.Contains(r.Gaps, gap) {
			r.Gaps = append(r.Gaps, gap)
		}
	}
}

// exact returns a value for programs, or "" if it is not known.
func (v reportValue) exact(typ string) string {
	switch {
	case v.Number == nil:
		return v.Text
	case typ == "TIME":
		return time.Unix(int64(*v.Number), 0).UTC().Format(time.RFC3339)
	}
	return strconv.FormatFloat(*v.Number, 'f', -1, 64)
}

// rounded returns a value for people.
func (v reportValue) rounded(typ string) (text string) {
	switch n := v.Number; {
	case n == nil:
		text = cmp.Or(v.Text, "-")
	case typ == "PERCENT":
		text = fmt.Sprintf("%.1f%%", 100**n)
	case typ == "SECONDS" && *n < 60:
		text = fmt.Sprintf("%.3gs", *n)
	case typ == "SECONDS" && *n < 3600:
		text = fmt.Sprintf("%.1fm", *n/60)
	case typ == "SECONDS":
		text = fmt.Sprintf("%.1fh", *n/3600)
	case *n == math.Trunc(*n):
		text = v.exact(typ)
	case math.Abs(*n) < 0.01:
		text = fmt.Sprintf("%.2g", *n)
	default:
		text = fmt.Sprintf("%.2f", *n)
	}
	if v.Estimated {
		return "~" + text
	}
	return text
}

// print prints a report. With narrow, which is for terminals, the reason of each row is wrapped below it.
func (r *reportAnswer) print(out io.Writer, narrow bool) error {
	for _, f := range r.Summary {
		if title := figureTitles[f.Label]; narrow && title != "" {
			f.Label = title
		}
		fmt.Fprintf(out, "%s: %s\n", escapeControls(f.Label), escapeControls(f.Value.rounded(f.Type)))
	}
	// What is the same in all rows, or unknown, takes no room.
	header, rows := []string{}, make([][]any, len(r.Rows))
	add := func(title string, shown bool, cell func(*reportRow) string) {
		if !shown {
			return
		}
		header = append(header, escapeControls(strings.ToUpper(title)))
		for i := range r.Rows {
			rows[i] = append(rows[i], cell(&r.Rows[i]))
		}
	}
	some := func(f func(reportRow) bool) bool { return slices.ContainsFunc(r.Rows, f) }
	add("kind", r.FindingCount > 0 || some(func(row reportRow) bool { return row.Kind != r.Rows[0].Kind }),
		func(row *reportRow) string { return row.Kind })
	add("namespace", some(func(row reportRow) bool { return row.Namespace != r.Rows[0].Namespace }),
		func(row *reportRow) string { return cmp.Or(row.Namespace, "-") })
	add("name", true, func(row *reportRow) string { return row.Name })
	for i, c := range r.Columns {
		isLong := c.Key == "column_names" // the reason has the first of them
		add(c.Title, !isLong && some(func(row reportRow) bool { return row.Cells[i] != reportValue{} }),
			func(row *reportRow) string { return row.Cells[i].rounded(c.Type) })
	}
	add("reason", !narrow, func(row *reportRow) string { return row.Reason })
	if fmt.Fprintln(out); len(rows) == 0 {
		fmt.Fprintln(out, "no rows")
	}
	var table strings.Builder
	err := printTable(&table, strings.Join(header, "\t"), rows)
	for i, line := range slices.Collect(strings.Lines(table.String())) {
		fmt.Fprint(out, line)
		if narrow && i > 0 && r.Rows[i-1].Reason != "" {
			fmt.Fprintln(out, wrap(escapeControls(r.Rows[i-1].Reason), "    "))
		}
	}
	r.printCaveats(out)
	return err
}

// oldReport is the age from which that of a report is printed.
const oldReport = 10 * time.Second

// printCaveats says what the rows lack.
func (r *reportAnswer) printCaveats(out io.Writer) {
	if more := r.TotalCount - len(r.Rows); more > 0 {
		fmt.Fprintf(out, "%d more not shown; raise --max to see them\n", more)
	}
	for _, note := range r.Notes {
		fmt.Fprintln(out, "note:", escapeControls(note))
	}
	if age := time.Duration(r.AgeSeconds) * time.Second; age >= oldReport {
		fmt.Fprintf(out, "note: this result was computed %s ago; use --max-age to get a newer one\n", age)
	}
	if r.OmittedCount > 0 {
		fmt.Fprintf(out, "incomplete: %s too many to be listed\n", plural(r.OmittedCount, "row"))
	}
	for _, gap := range r.Gaps {
		fmt.Fprintf(out, "incomplete: region %s did not answer: %s\n", escapeControls(gap.Region), escapeControls(gap.Reason))
	}
	if !r.Complete && r.OmittedCount == 0 && len(r.Gaps) == 0 {
		fmt.Fprintln(out, "incomplete: the report could not check everything")
	}
	printDoubts(out, r.Complete, r.Doubts)
}

func (r *reportAnswer) printCSV(out io.Writer) error {
	w := csv.NewWriter(out)
	header := []string{"kind", "region", "namespace", "name", "owners"}
	for _, c := range r.Columns {
		header = append(header, c.Key)
	}
	_ = w.Write(append(header, "estimated", "reason", "path", "id")) // Error has the first error
	for _, row := range r.Rows {
		var id, region string
		var owners, estimated, path []string
		if row.Node != nil {
			id, region, owners = row.Node.ID, row.Node.Region, row.Node.Owners
		}
		line := []string{csvText(row.Kind), csvText(region), csvText(row.Namespace), csvText(row.Name), csvText(strings.Join(owners, ", "))}
		for i, c := range r.Columns {
			cell := row.Cells[i]
			if cell.Text = csvText(cell.Text); cell.Estimated {
				estimated = append(estimated, c.Key)
			}
			line = append(line, cell.exact(c.Type))
		}
		for _, n := range row.Path {
			path = append(path, n.Name)
		}
		_ = w.Write(append(line, strings.Join(estimated, " "), csvText(row.Reason), csvText(strings.Join(path, " > ")), id))
	}
	w.Flush()
	return w.Error()
}

// csvText returns a text that a spreadsheet does not take for a formula.
func csvText(text string) string {
	text = escapeControls(text)
	if start := strings.TrimSpace(text); start != "" && strings.ContainsRune("=+-@", rune(start[0])) {
		return "'" + text
	}
	return text
}
