package change

import (
	"cmp"
	"context"
	"maps"
	"regexp"
	"slices"
	"strings"
	"time"

	"headwater/graph"
	"headwater/graph/plan"
	"headwater/graph/view"
	"headwater/ingest/sql"
	"headwater/ingest/sql/syntax"
)

// compareScripts returns the changes of the SQL of processes between two views.
func compareScripts(ctx context.Context, then, now view.View, processes []graph.ID) (changes []Change, gaps []view.Gap, err error) {
	if len(processes) == 0 {
		return nil, nil, nil
	}
	before, after := map[graph.Key]plan.Version{}, map[graph.ID][]plan.Version{}
	gaps, err = then.Contributions(ctx, processes, func(v plan.Version) error {
		if v.Content != nil && v.Content.SQL != "" {
			before[v.Record.Key()] = v
		}
		return nil
	})
	if err != nil {
		return nil, nil, err
	}
	more, err := now.Contributions(ctx, processes, func(v plan.Version) error {
		if key := v.Record.Key(); v.Content != nil && v.Content.SQL != "" && before[key].Content != nil {
			after[key.Subject] = append(after[key.Subject], v)
		}
		return nil
	})

	// Several sources report one change, each in its own words and at its own time. Only the best one that knows both times counts.
	for job, versions := range after {
		slices.SortFunc(versions, func(a, b plan.Version) int { return plan.CompareTexts(&a, &b) })
		for _, v := range versions {
			if v.Authority() != versions[0].Authority() || ctx.Err() != nil {
				break
			}
			c, changed := compareSQL(ctx, before[v.Record.Key()].Content.SQL, v.Content.SQL, v.Content.Dialect)
			if changed && !slices.ContainsFunc(changes, func(o Change) bool { return o.Node == job && o.Evidence == c.Evidence }) {
				c.Node, c.Time = job, time.Unix(0, v.From).UTC()
				changes = append(changes, c)
			}
		}
	}
	return changes, append(gaps, more...), cmp.Or(err, ctx.Err())
}

// varying matches what a scheduler fills in for each run: UUIDs, dates with or without a time, and Unix times.
var varying = regexp.MustCompile(`(?i)[0-9a-f]{8}(?:[-_][0-9a-f]{4}){3}[-_][0-9a-f]{12}|\b1\d{9}(?:\d{3})?\b|` +
	`(?:19|20)\d\d[-/_]?[01]\d[-/_]?[0-3]\d(?:[T _]?[0-2]\d(?::?\d\d){0,2}(?:\.\d+)?)?|` +
	`\b(?:year|month|day|hour|hr|hh)\s*=\s*'?\d{1,4}`)

// withoutDates replaces what differs between runs of one script.
func withoutDates(text string) string {
	return varying.ReplaceAllStringFunc(text, func(s string) string {
		if strings.Contains(s, "=") {
			return strings.TrimRight(s, "0123456789") + "0"
		}
		return "0"
	})
}

// A meaning says what a script computes, in a normal form.
type meaning struct {
	text string
	// columns has the definitions by name, and rows the rules for rows. They are nil if the script was not understood.
	columns map[string][]string
	rows    []string
}

func meaningOf(ctx context.Context, text, dialect string) meaning {
	if syntax.Lookup(dialect) == nil {
		dialect = ""
	}
	a := sql.Analyze(withoutDates(text), sql.Options{Dialect: dialect, Definitions: true, Context: ctx})
	keep := func(int32) (string, int32) { return "", 0 }
	m := meaning{text: syntax.Normal(a.Text, a.Script.Dialect, syntax.Span{End: int32(len(a.Text))}, keep)}
	if a.TimedOut || len(a.Targets) == 0 {
		return m
	}
	m.columns = map[string][]string{}
	definer := a.Definer(func(table *sql.Table, column string) string {
		if table == nil {
			return strings.ToLower(column)
		}
		return strings.ToLower(table.String() + "." + column)
	})
	for _, t := range a.Targets {
		m.rows = append(m.rows, t.Mode+" "+t.Table.String())
		for _, r := range definer.Rows(t) {
			m.rows = append(m.rows, r.Text)
		}
		for i, o := range t.Outputs {
			definition := definer.Column(t, i).Text
			// Without a name in the table that is written, it cannot be told which column a definition is for.
			if o.Name == "" || o.Star || t.Table.Temporary {
				m.rows = append(m.rows, o.Name+" = "+definition)
			} else {
				m.columns[strings.ToLower(o.Name)] = append(m.columns[strings.ToLower(o.Name)], definition)
			}
		}
	}
	slices.Sort(m.rows)
	return m
}

// compareSQL compares two versions of a script. Formatting, comments and dates make no difference.
func compareSQL(ctx context.Context, before, after, dialect string) (c Change, changed bool) {
	if withoutDates(before) == withoutDates(after) {
		return c, false
	}
	was, now := meaningOf(ctx, before, dialect), meaningOf(ctx, after, dialect)
	if was.text == now.text {
		return c, false
	}
	c = Change{Kind: SQL, Fingerprint: fingerprint(SQL, now.text)}
	if was.columns == nil || now.columns == nil {
		c.Rows, c.Evidence = true, "has other SQL, which was not understood"
		return c, true
	}
	var added, removed, recomputed, parts []string
	for _, name := range slices.Sorted(maps.Keys(now.columns)) {
		if was.columns[name] == nil {
			added = append(added, name)
		} else if !slices.Equal(was.columns[name], now.columns[name]) {
			recomputed = append(recomputed, name)
		}
	}
	for _, name := range slices.Sorted(maps.Keys(was.columns)) {
		if now.columns[name] == nil {
			removed = append(removed, name)
		}
	}
	if c.Columns, c.Rows = slices.Concat(recomputed, removed), !slices.Equal(was.rows, now.rows); c.Rows {
		parts = append(parts, "selects other rows")
	}
	parts = append(parts, list("changes the column", recomputed), list("no longer writes the column", removed), list("adds the column", added))
	parts = slices.DeleteFunc(parts, func(s string) bool { return s == "" })
	c.Evidence = "has new SQL, which " + cmp.Or(strings.Join(parts, ", and "), "computes the same")
	return c, true
}
