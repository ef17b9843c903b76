package task

import (
	"cmp"
	"regexp"
	"slices"
	"strings"

	"headwater/graph"
	"headwater/ingest/derive"
	"headwater/ingest/sql"
	"headwater/ingest/sql/syntax"
	"headwater/internal/mention"
)

// Lookups are the lists of columns and tables on which the steps of a task depend as a whole.
type Lookups []mention.Lookup

// AddColumns adds the columns of a data store.
func (list *Lookups) AddColumns(store Ref, columns []string, byPosition bool) {
	l := mention.Lookup{Namespace: store.Namespace, Name: store.Name, ByPosition: byPosition}
	for _, name := range columns {
		l.Found = append(l.Found, mention.Hash(name))
	}
	*list = append(*list, l)
}

// AddTables adds those of the tables of a namespace whose names match a pattern after a prefix.
func (list *Lookups) AddTables(prefix Ref, pattern *regexp.Regexp, tables []string) {
	l := mention.Lookup{Namespace: prefix.Namespace, Name: prefix.Name, Pattern: pattern.String()}
	for _, name := range tables {
		if l.Selects(pattern, name) {
			l.Found = append(l.Found, mention.Hash(name))
		}
	}
	*list = append(*list, l)
}

// dependsOnSchemas reports whether an analysis without schemas has columns that go by position, or have no table.
func dependsOnSchemas(a *sql.Analysis) bool {
	hasNoTable := func(s sql.Source) bool { return s.Table == nil }
	hasSuchSource := func(o sql.Output) bool { return slices.ContainsFunc(o.Sources, hasNoTable) }
	hasStar := func(o sql.Output) bool { return o.Star }
	return slices.ContainsFunc(a.Flows, func(t *sql.Target) bool {
		if insert, ok := t.Statement.Tree.Body.(*syntax.Insert); ok && !insert.ByName && !t.NoFlow {
			if len(insert.Columns) == 0 || slices.ContainsFunc(t.Outputs, hasStar) {
				return true
			}
		}
		return slices.ContainsFunc(t.Dependencies, hasNoTable) || slices.ContainsFunc(t.Outputs, hasSuchSource)
	})
}

// deriveWithSchemas returns the lineage of a script that the region will not derive, and records what it depends on.
func (b *contentBuilder) deriveWithSchemas(script *graph.Content) *graph.Content {
	var deriver derive.Deriver
	analysis, names := deriver.Analyze(b.subject, script, func(n graph.Name) ([]string, bool) {
		if b.schemas == nil {
			return nil, false
		}
		store := Ref{Namespace: n.Namespace, Name: n.Name}
		columns := b.schemas.Columns(store)
		b.lookups.AddColumns(store, columns, true)
		return columns, columns != nil
	})
	derived := cmp.Or(names.Content(analysis, script), &graph.Content{})
	derived.Writes = slices.DeleteFunc(derived.Writes, func(w graph.Dataset) bool { return w.Drops() })
	for _, t := range derived.Facts.Tags {
		if t.Name == mention.UnresolvedTag {
			b.unresolved = append(b.unresolved, strings.Split(t.Value, ", ")...)
		}
	}
	return derived
}
