package namer

import (
	"headwater/graph"
	"headwater/internal/identity/dated"
	"headwater/internal/identity/environment"
)

// An EnvironmentRule states the environment of some data stores and jobs. An empty Environment is production.
type EnvironmentRule struct {
	Names       NamePattern
	Environment string
}

// EnvironmentOf returns the environment of a data store, column or job, or "" for production. The first rule that
// matches takes precedence over what the name shows.
func (n *Namer) EnvironmentOf(name graph.Name) string {
	for _, rule := range n.Environments {
		if rule.Names.matches(name, dated.MatchWildcard) {
			return rule.Environment
		}
	}
	return environment.Of(name)
}
