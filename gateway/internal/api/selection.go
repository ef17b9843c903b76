package api

import (
	"context"
	"slices"

	"github.com/99designs/gqlgen/graphql"
	"github.com/vektah/gqlparser/v2/ast"

	"headwater/graph/view"
)

// A selection is the set of fields that a query selects of an object, under any alias and in any fragment. It tells
// resolvers what to load. It ignores the type conditions of fragments, so in a list of several types it can contain
// more fields than one object needs, but never fewer.
type selection struct {
	collector
	sets []ast.SelectionSet
}

// selected returns what is selected of the value of the current field.
func selected(ctx context.Context) selection {
	return selection{collectorOf(ctx), []ast.SelectionSet{graphql.GetFieldContext(ctx).Field.Selections}}
}

// contains reports whether f returns true for one of the selected fields.
func (s selection) contains(f func(graphql.CollectedField) bool) bool {
	for _, set := range s.sets {
		if slices.ContainsFunc(s.collect(set, nil), f) {
			return true
		}
	}
	return false
}

// has reports whether one of the named fields is selected.
func (s selection) has(names ...string) bool {
	return s.contains(func(f graphql.CollectedField) bool { return slices.Contains(names, f.Name) })
}

// hasAtAnyDepth reports whether a field is selected here, or anywhere below.
func (s selection) hasAtAnyDepth(name string) bool {
	return s.contains(func(f graphql.CollectedField) bool {
		return f.Name == name || len(f.Selections) > 0 && selection{s.collector, []ast.SelectionSet{f.Selections}}.hasAtAnyDepth(name)
	})
}

// hasOtherThan reports whether a field is selected that is not among names.
func (s selection) hasOtherThan(names ...string) bool {
	return s.contains(func(f graphql.CollectedField) bool { return !slices.Contains(names, f.Name) })
}

// at returns what is selected at the end of a path of fields.
func (s selection) at(path ...string) selection {
	for _, name := range path {
		next := selection{collector: s.collector}
		for _, set := range s.sets {
			for _, f := range s.collect(set, nil) {
				if f.Name == name && len(f.Selections) > 0 {
					next.sets = append(next.sets, f.Selections)
				}
			}
		}
		s = next
	}
	return s
}

// elements returns what is selected of the elements of a connection.
func (s selection) elements() selection { return s.at("nodes").union(s.at("edges", "node")) }

// union returns what s or o selects.
func (s selection) union(o selection) selection {
	return selection{s.collector, slices.Concat(s.sets, o.sets)}
}

// columnFields are the fields of a data store that need all its columns, also those that only flows refer to.
var columnFields = []string{"columns"}

// listsPlainColumns reports whether a field may be one of columnFields without nested.
func listsPlainColumns(f graphql.CollectedField) bool {
	nested := f.Arguments.ForName("nested")
	return slices.Contains(columnFields, f.Name) && (nested == nil || nested.Value.String() != "true")
}

// want returns the details of nodes that have to be read for the selection.
func (s selection) want() view.Want {
	var w view.Want
	if s.has(columnFields...) {
		w |= view.WantColumns
	}
	if s.has("partitions") {
		w |= view.WantPartitions
	}
	if s.has("facets", "tests", "source") {
		w |= view.WantObserved
	}
	if w == 0 && !s.hasOtherThan("__typename", "id", "dataStore", "region", "namespace", "name", "kind", "platform",
		"url", "path", "type") {
		w = view.WantBrief
	}
	return w
}
