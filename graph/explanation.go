package graph

import (
	"slices"

	"headwater/graph/codec"
)

// An Explanation replaces the coarse flows into one output of a contribution, because another report of the same job
// knows them by column. IDs are those of the names that the contribution reports.
type Explanation struct {
	Output ID
	// Known are the inputs that the other report knows, sorted. Of these, only Sources flow into the output.
	Known   []ID
	Sources []Target
	// Since is when the other report began.
	Since int64
}

// Equal reports whether two explanations are the same.
func (e Explanation) Equal(o Explanation) bool {
	return e.Output == o.Output && e.Since == o.Since && slices.Equal(e.Known, o.Known) &&
		slices.Equal(e.Sources, o.Sources)
}

// CodeExplanations codes a list of explanations.
func CodeExplanations(c *codec.Coder, list *[]Explanation) {
	codec.List(c, list, len(ID{}), func(c *codec.Coder, e *Explanation) {
		CodeID(c, &e.Output)
		codec.List(c, &e.Known, len(ID{}), CodeID)
		codeTargets(c, &e.Sources)
		c.Int64(&e.Since)
	})
}
