package dashboard

import (
	"slices"

	"headwater/graph"
	"headwater/ingest/metadata"
	"headwater/ingest/redact"
	"headwater/internal/fieldpath"
)

// A Field is a column of an item that is not computed by SQL.
type Field struct {
	Name string `json:"name"`
	// Expression computes it, in the language of the tool.
	Expression string   `json:"expression,omitempty"`
	From       []Source `json:"from,omitempty"`
}

// A Source is a column of a data store, or all of one. That may be another item's; see [Item.Store].
type Source struct {
	metadata.Ref
	Column string `json:"column,omitempty"`
	// Kinds are names of graph.Kinds. By default the source of a field is copied, and a condition is a filter.
	Kinds []string `json:"kinds,omitempty"`
	// Masking is set if the values are only counted, or hidden.
	Masking bool `json:"masking,omitzero"`
}

// hasValidFields reports whether all fields and sources of an item have names.
func (it *Item) hasValidFields() bool {
	isUnnamed := func(s Source) bool { return s.Namespace == "" || s.Name == "" }
	return !slices.ContainsFunc(it.Conditions, isUnnamed) &&
		!slices.ContainsFunc(it.Fields, func(f Field) bool { return f.Name == "" || slices.ContainsFunc(f.From, isUnnamed) })
}

// addFields adds the fields and the conditions of the item.
func (b *contentBuilder) addFields(region string) {
	seen := map[graph.Name]bool{}
	convert := func(s Source, usual graph.Kinds, expression string) graph.Source {
		store := s.In(region)
		if !seen[store] && s.Namespace != b.Namespace {
			seen[store], b.Summary.Tables = true, append(b.Summary.Tables, store)
		}
		source := graph.Source{Name: store.Of(s.Column), Expression: expression, Masking: s.Masking}
		source.ImpliesColumn = fieldpath.IsKeyIn(s.Column, expression)
		for _, name := range s.Kinds {
			source.Kinds |= graph.ParseKind(name)
		}
		if source.Kinds == 0 {
			source.Kinds = usual
		}
		return source
	}
	for _, f := range b.Fields {
		column, expression := graph.ColumnLineage{Column: f.Name}, redact.Text(f.Expression)
		for _, s := range f.From {
			column.Inputs = append(column.Inputs, convert(s, graph.Identity, expression))
		}
		b.lineage.Columns = append(b.lineage.Columns, column)
	}
	for _, s := range b.Conditions {
		b.lineage.Inputs = append(b.lineage.Inputs, convert(s, graph.Filter, ""))
	}
}
