package region

import (
	"context"

	"headwater/graph"
	"headwater/region/internal/namer"
)

// The origins of contributions that headwater makes itself.
const (
	// OriginDeclared has what people declare, such as deletions.
	OriginDeclared = "declared"
	// OriginRule has the aliases that follow from the configuration.
	OriginRule = graph.RuleOrigin
)

// Rules are the aliases and naming rules of a configuration.
type Rules struct {
	// Aliases resolve one name to another.
	Aliases []AliasRule
	// Naming rules rename all data stores of a namespace whose names have a prefix. For instance, the catalog "hive."
	// in the namespace trino://host:8080 becomes the namespace hive://metastore:9083.
	Naming []NamingRule
}

type (
	// An AliasRule resolves one name to another.
	AliasRule = namer.AliasRule
	// A NamingRule replaces a namespace, and a prefix of the name.
	NamingRule = namer.NamingRule
	// A NamePattern selects names by wildcards.
	NamePattern = namer.NamePattern
)

// An EnvironmentRule states the environment of some data stores and jobs. An empty Environment is production.
type EnvironmentRule struct {
	Names       NamePattern
	Environment string
}

// Check returns an error if a rule is incomplete or applies to its own result.
func (r *Rules) Check() error { return (*namer.Rules)(r).Check() }

// Resolve returns the name that an alias or a naming rule gives a data store, or false if none applies.
func (r *Rules) Resolve(n graph.Name) (graph.Name, bool) { return (*namer.Rules)(r).Resolve(n) }

// ResolveName returns the name that the current rules give a data store, or that of its series, or false if it has
// neither.
func (n *Node) ResolveName(name graph.Name) (graph.Name, bool) { return n.names.ResolveName(name) }

// UseNaming replaces the naming rules that editors have set, which the caller stores. ApplyRules applies them to the
// stored names.
func (n *Node) UseNaming(rules []NamingRule) error { return n.names.UseNaming(rules) }

// ApplyRules updates the aliases of all known names to the current rules. It does nothing if the rules
// have not changed since the last call.
func (n *Node) ApplyRules(ctx context.Context) error { return n.names.ApplyRules(ctx, n.appendOwn) }

// ServerOf returns a text that is equal for namespaces which are one server by the naming rules, or will be once the
// region has heard of both.
func (n *Node) ServerOf(namespace string) string { return n.names.ServerOf(namespace) }

// NoteDated counts the name of a data store, which is about to be reported, as evidence that its dates are partitions
// of one data store. It reports whether they are. Within Update, only names count that the client may change.
func (n *Node) NoteDated(name graph.Name) bool { return n.names.NoteDated(name) }
