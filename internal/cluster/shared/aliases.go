package shared

import (
	"headwater/graph"
	"headwater/internal/cluster/call"
)

// The methods with which regions learn of aliases that contradict their own.
const (
	// AliasesAround returns the aliases that are connected with some names, in either direction.
	AliasesAround call.Method[[]graph.ID, []Aliases] = "aliases-around"
	// LearnAliases replaces what a region has learned about some names. It ignores Own.
	LearnAliases call.Method[[]Aliases, bool] = "learn-aliases"
)

// Aliases are the names that one name is an alias of, by the region's own reports and by those of others.
type Aliases struct {
	From         graph.Name
	Own, Learned []graph.Name
}
