package sql

import "strings"

// A Kind is a set of flags that describe how a value depends on a column. Identity, Transformation
// and Aggregation are direct: the value comes from the column. The others are indirect: the column
// influences the value or decides which rows exist. A source that reaches an output on several
// paths has one flag per path, that of the strongest step on the path.
type Kind uint16

// The kinds of dependencies, named as in the lineage graph.
const (
	Identity       Kind = 1 << iota // the value is copied
	Transformation                  // the value is computed
	Aggregation                     // the value is computed from many rows
	Conditional                     // the column decides between values
	Window                          // the column partitions or orders a window
	Join                            // the column is part of a join condition
	Filter                          // the column decides which rows are kept
	GroupBy                         // the column is a grouping key
	Sort                            // the column orders the rows
	Direct         = Identity | Transformation | Aggregation
	Indirect       = Conditional | Window | Join | Filter | GroupBy | Sort
)

var kindNames = [...]string{
	"IDENTITY", "TRANSFORMATION", "AGGREGATION", "CONDITIONAL", "WINDOW", "JOIN", "FILTER", "GROUP_BY", "SORT",
}

// Names returns the names of the flags that are set, as the lineage graph spells them.
func (k Kind) Names() []string {
	var names []string
	for i, name := range kindNames {
		if k&(1<<i) != 0 {
			names = append(names, name)
		}
	}
	return names
}

// String returns the names of the flags that are set, separated by "|".
func (k Kind) String() string { return strings.Join(k.Names(), "|") }

// Strongest returns the strongest direct kind in k, or 0 if k has no direct kind.
func (k Kind) Strongest() Kind {
	switch {
	case k&Aggregation != 0:
		return Aggregation
	case k&Transformation != 0:
		return Transformation
	}
	return k & Identity
}
