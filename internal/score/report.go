package score

import (
	"encoding/json"
	"fmt"
	"io"
	"slices"
	"sort"
	"strings"

	"headwater/ingest/sql"
)

// A Tally counts how many of a number of comparisons were correct.
type Tally struct {
	Correct int `json:"right"`
	Total   int `json:"of"`
}

// add counts one comparison.
func (t *Tally) add(right bool) {
	t.Total++
	if right {
		t.Correct++
	}
}

// Percent returns the percentage of correct comparisons, or 100 if there were none.
func (t Tally) Percent() float64 {
	if t.Total == 0 {
		return 100
	}
	return 100 * float64(t.Correct) / float64(t.Total)
}

// String returns the counts and the percentage.
func (t Tally) String() string {
	if t.Total == 0 {
		return "-"
	}
	return fmt.Sprintf("%d/%d %.1f%%", t.Correct, t.Total, t.Percent())
}

// Tallies count comparisons of table sets, column sets and single dependencies with their kinds.
type Tallies struct {
	Tables  Tally `json:"tables"`
	Columns Tally `json:"columns"`
	Kinds   Tally `json:"kinds"`
}

// A Miss is a case whose result differs from the expected one.
type Miss struct {
	ID      string   `json:"id"`
	Suite   string   `json:"suite"`
	Dialect string   `json:"dialect"`
	What    string   `json:"what"`
	Want    []string `json:"want"`
	Got     []string `json:"got"`
	SQL     string   `json:"sql"`
	Notes   []string `json:"notes,omitempty"`
}

// A Report is the accuracy on a number of cases.
type Report struct {
	All       Tallies             `json:"all"`
	ByDialect map[string]*Tallies `json:"byDialect"`
	BySuite   map[string]*Tallies `json:"bySuite"`
	ByKind    map[string]*Tally   `json:"byKind"`
	Sets      Tally               `json:"tableSets"`
	// Unanswerable are the IDs of cases that expect something that cannot be known from the case.
	// They are not scored.
	Unanswerable []string `json:"unanswerable"`
	Misses       []Miss   `json:"misses"`
}

// Run analyzes cases and compares the results.
func Run(cases []*Case) *Report {
	r := &Report{
		ByDialect: make(map[string]*Tallies), BySuite: make(map[string]*Tallies), ByKind: make(map[string]*Tally),
	}
	for _, c := range cases {
		r.addCase(c)
	}
	return r
}

// talliesOf returns the entry of m for key, and adds it if necessary.
func talliesOf(m map[string]*Tallies, key string) *Tallies {
	if m[key] == nil {
		m[key] = new(Tallies)
	}
	return m[key]
}

// addCase analyzes and compares one case.
func (r *Report) addCase(c *Case) {
	a := analyze(c)
	tables, columns := isAnswerable(c, true), isAnswerable(c, false)
	if c.rules().ExpandsViews && readsMissingView(c, a) {
		tables, columns = false, false
	}
	if !tables && c.isFor("tables") || !columns && c.isFor("columns") {
		r.Unanswerable = append(r.Unanswerable, c.ID)
	}
	got := resultOf(c, a)
	lists := []*Tallies{&r.All, talliesOf(r.ByDialect, c.Dialect), talliesOf(r.BySuite, c.Suite)}
	if c.AllTables != nil || c.TableCount != nil {
		right := tableSetMatches(c, a)
		r.Sets.add(right)
		lists[1].Tables.add(right)
		lists[2].Tables.add(right)
		if !right {
			want := c.AllTables
			if want == nil {
				want = []string{fmt.Sprint(*c.TableCount)}
			}
			r.addMiss(c, a, "table set", foldAll(want), foldAll(allTables(c, a)))
		}
		return
	}
	if tables && c.isFor("tables") {
		right := tablesMatch(c, got)
		for _, l := range lists {
			l.Tables.add(right)
		}
		if !right {
			want := tableLines(c.ExpectedTables.In, c.ExpectedTables.Out)
			r.addMiss(c, a, "tables", want, tableLines(got.inputTables, got.outputTables))
		}
	}
	if columns && c.isFor("columns") {
		right := columnsMatch(c, got)
		for _, l := range lists {
			l.Columns.add(right)
		}
		if !right {
			r.addMiss(c, a, "columns", outputLines(expectedOutputs(c)), outputLines(got.outputs))
		}
	}
	if columns {
		r.addKinds(c, a, lists)
	}
}

// addKinds compares the dependency kinds of a case, if it expects any.
func (r *Report) addKinds(c *Case, a *sql.Analysis, lists []*Tallies) {
	var wrong []string
	for _, e := range compareEdges(c, a) {
		for _, l := range lists {
			l.Kinds.add(e.correct)
		}
		kind := e.name[strings.LastIndexByte(e.name, ' ')+1:]
		if r.ByKind[kind] == nil {
			r.ByKind[kind] = new(Tally)
		}
		r.ByKind[kind].add(e.correct)
		if !e.correct {
			wrong = append(wrong, e.name)
		}
	}
	if len(wrong) > 0 {
		r.addMiss(c, a, "kinds", wrong, kindLines(a))
	}
}

// addMiss adds a Miss with everything that the analyzer reported about the script.
func (r *Report) addMiss(c *Case, a *sql.Analysis, what string, want, got []string) {
	m := Miss{ID: c.ID, Suite: c.Suite, Dialect: c.Dialect, What: what, Want: want, Got: got, SQL: c.SQL}
	for _, s := range a.Statements {
		for _, w := range s.Warnings {
			m.Notes = append(m.Notes, w.Reason+": "+w.In(a.Text))
		}
	}
	for _, u := range a.Unresolved {
		m.Notes = append(m.Notes, u.Name+": "+u.Reason)
	}
	r.Misses = append(r.Misses, m)
}

// tableLines returns the input and output tables of a case for a Miss.
func tableLines(in, out []string) []string {
	return []string{"in  " + strings.Join(foldAll(in), " "), "out " + strings.Join(foldAll(out), " ")}
}

// outputLines returns one line for each output with its sources.
func outputLines(outs []output) []string {
	var lines []string
	for _, o := range outs {
		if len(o.sources) > 0 {
			lines = append(lines, o.name+" <- "+strings.Join(foldAll(o.sources), " "))
		}
	}
	sort.Strings(lines)
	return lines
}

// kindLines returns one line for each dependency with its kinds.
func kindLines(a *sql.Analysis) []string {
	var lines []string
	for _, t := range a.Flows {
		for _, o := range t.Outputs {
			for _, s := range o.Sources {
				lines = append(lines, fmt.Sprintf("%s.%s -> %s.%s %s", s.Table, s.Column, t.Table, o.Name, s.Kinds))
			}
		}
		for _, s := range t.Dependencies {
			lines = append(lines, fmt.Sprintf("%s.%s -> * %s", s.Table, s.Column, s.Kinds))
		}
	}
	return lines
}

// allTables returns the names of all tables in a script that count according to the rules of the
// suite.
func allTables(c *Case, a *sql.Analysis) []string {
	var names []string
	made := make(map[*sql.Table]bool)
	if c.rules().IgnoreCreated {
		for _, v := range a.Views {
			made[v.Table] = true
		}
		for _, x := range a.Changes {
			if x.Verb == "RENAME" {
				made[x.To] = true
			}
		}
	}
	for _, t := range a.Tables {
		if made[t] || c.rules().IgnoreCreated && t.Kind == sql.PathTable {
			continue
		}
		if n := fold(t.String()); !slices.Contains(names, n) {
			names = append(names, n)
		}
	}
	return names
}

// tableSetMatches reports whether a script names the expected tables or, if only their number is
// known, that many.
func tableSetMatches(c *Case, a *sql.Analysis) bool {
	got := allTables(c, a)
	if c.AllTables != nil {
		return sameSet(c.AllTables, got)
	}
	return len(got) == *c.TableCount
}

// WriteText writes the report as text with at most the given number of misses, or all if misses is
// -1.
func (r *Report) WriteText(w io.Writer, misses int) error {
	var b strings.Builder
	row := func(name string, t *Tallies) {
		fmt.Fprintf(&b, "  %-36s %-18s %-18s %s\n", name, t.Tables, t.Columns, t.Kinds)
	}
	fmt.Fprintf(&b, "  %-36s %-18s %-18s %s\n", "", "tables", "columns", "kinds (edges)")
	row("all", &r.All)
	b.WriteString("by dialect\n")
	for _, k := range sortedKeys(r.ByDialect) {
		row(k, r.ByDialect[k])
	}
	b.WriteString("by suite\n")
	for _, k := range sortedKeys(r.BySuite) {
		row(k, r.BySuite[k])
	}
	if len(r.ByKind) > 0 {
		b.WriteString("by kind\n")
		for _, k := range sortedKeys(r.ByKind) {
			fmt.Fprintf(&b, "  %-36s %s\n", k, r.ByKind[k])
		}
	}
	if r.Sets.Total > 0 {
		fmt.Fprintf(&b, "table sets: %s\n", r.Sets)
	}
	if len(r.Unanswerable) > 0 {
		fmt.Fprintf(&b, "not scored, because the case lacks a view, schema or type that it expects: %d\n  %s\n",
			len(r.Unanswerable), strings.Join(r.Unanswerable, "\n  "))
	}
	for i, m := range r.Misses {
		if misses >= 0 && i >= misses {
			fmt.Fprintf(&b, "… %d more misses\n", len(r.Misses)-i)
			break
		}
		fmt.Fprintf(&b, "\nmiss: %s [%s] %s\n%s\n", m.ID, m.Dialect, m.What, strings.TrimSpace(m.SQL))
		for _, l := range m.Want {
			fmt.Fprintf(&b, "  want %s\n", l)
		}
		for _, l := range m.Got {
			fmt.Fprintf(&b, "  got  %s\n", l)
		}
		for _, n := range m.Notes {
			fmt.Fprintf(&b, "  note %s\n", n)
		}
	}
	_, err := io.WriteString(w, b.String())
	return err
}

// WriteJSON writes the report as JSON.
func (r *Report) WriteJSON(w io.Writer) error {
	e := json.NewEncoder(w)
	e.SetIndent("", "  ")
	return e.Encode(r)
}
