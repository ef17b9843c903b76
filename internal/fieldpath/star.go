package fieldpath

// A SELECT * over unknown columns copies a row as a copy of a struct does: each column arrives under its own name.

import (
	"slices"

	"headwater/graph"
	"headwater/internal/startext"
)

// A Star carries the columns of one data store to those of the same names in another.
//
// It is stored as a source that is a whole data store, keeps fields, and has the expression * or * EXCEPT (a, b).
// Earlier releases take that for a table-level edge.
type Star struct {
	// Except has the columns that it does not carry, because the query removes them or computes them itself.
	Except []string
}

// Source returns the stored form of a star over a table.
func (s Star) Source(table graph.Name) graph.Source {
	return graph.Source{Name: table, Kinds: graph.Identity, KeepsFields: true, Expression: startext.Format(s.Except)}
}

// ParseStar returns the star that a source stands for, or false if it is none.
func ParseStar(source *graph.Source) (s Star, ok bool) {
	if source.IsStar() {
		s.Except, ok = startext.Parse(source.Expression)
	}
	return s, ok
}

// IsStarFlow reports whether a flow of graph.TableLayer is coarse only because of stars. A column then follows it by
// name, and does not depend on the whole data store at its other end.
func IsStarFlow(kinds graph.Kinds, coarse bool) bool { return coarse && kinds&graph.FieldsKept != 0 }

// Carries reports whether any of some stars carries a column or a field.
func Carries(stars []Star, path string) bool {
	return slices.ContainsFunc(stars, func(s Star) bool {
		return !slices.ContainsFunc(s.Except, func(name string) bool { return Within(path, name) })
	})
}

// MayHave reports whether a data store with some columns may have a path. It is false only if a schema lacks it. A star
// then affects the whole data store, whose columns may have other names.
func MayHave(columns []graph.Field, path string) bool {
	hasSchema := false
	for i := range columns {
		if Overlap(path, columns[i].Path) {
			return true
		}
		hasSchema = hasSchema || columns[i].Ordinal > 0
	}
	return !hasSchema
}
