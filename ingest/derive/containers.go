package derive

import (
	"strings"

	"headwater/graph"
	"headwater/ingest/sql/syntax"
)

// FilledContainers returns the schemas and databases in which the SQL of a content may change any table, by statements
// that are not followed, such as RESTORE DATABASE. Each name is the prefix of those of its tables, with the last dot.
func (d *Deriver) FilledContainers(subject graph.Name, c *graph.Content) (prefixes []graph.Name) {
	if text := strings.ToLower(c.SQL); !strings.Contains(text, "schema") && !strings.Contains(text, "database") {
		return nil
	}
	a, _ := d.Analyze(subject, c, nil)

	// Each statement is replaced with a query, whose table gets its name like any other at that place.
	const standIn = "any_table_of_it"
	var text strings.Builder
	var copied int32
	for _, s := range a.Statements {
		x, ok := s.Tree.Body.(*syntax.Other)
		if !ok || x.Start < copied {
			continue
		}
		e := a.Script.EffectOf(x)
		if e == nil || e.Verb != syntax.ChangesTables || len(e.Name.Parts) == 0 {
			continue
		}
		table := e.Name.In(x.In(a.Text)) + "." + standIn
		if e.OfDatabase && hasSchemas(a.Dialect) {
			table += "." + standIn
		}
		text.WriteString(a.Text[copied:x.Start] + ";SELECT 1 FROM " + table + ";")
		copied = x.End
	}
	if copied == 0 {
		return nil
	}

	replaced := *c
	replaced.SQL, replaced.Dialect = text.String()+a.Text[copied:], a.Dialect
	a, names := d.Analyze(subject, &replaced, nil)
	for _, t := range a.Tables {
		n, ok := names.Table(t)
		if at := strings.Index(strings.ToLower(n.Name), standIn); ok && at > 0 {
			n.Name = n.Name[:at]
			prefixes = append(prefixes, n)
		}
	}
	return prefixes
}

// hasSchemas reports whether the databases of a dialect contain schemas, rather than tables.
func hasSchemas(dialect string) bool {
	switch dialect {
	case "postgres", "redshift", "snowflake", "tsql", "duckdb":
		return true
	}
	return false
}
