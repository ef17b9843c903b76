// Package namer decides under which names a region stores what producers report.
//
// It applies aliases and naming rules (rules.go), joins the namespaces of one server (sameserver.go), groups dated
// tables into series (series.go), and knows the environment of each name. It changes the graph only through deltas.
package namer

import (
	"context"
	"fmt"
	"log/slog"
	"slices"
	"sync"

	"headwater/graph"
	"headwater/graph/plan"
	"headwater/graph/view"
	"headwater/region/internal/index"
	"headwater/region/log"
)

// Options configure a Namer.
type Options struct {
	Region  string
	Store   view.Store
	Log     *log.Log
	Logger  *slog.Logger
	Indexes *index.Runner

	// These are the settings of the same names in region.Options.
	Rules        Rules
	FoldDates    bool
	KeepDates    []NamePattern
	Environments []EnvironmentRule

	// Tables returns what the SQL of a report reads and writes, or nil.
	Tables func(*graph.Delta) *graph.Content
	// AddPartitions adds to runs the partitions that their SQL names.
	AddPartitions func(events [][]graph.Delta)
	// RulesChanged asks for a call of ApplyRules. cause is defined in package reconcile.
	RulesChanged func(cause uint64)
}

// A Namer rewrites or aliases the names in events. For example, sales_20260103 becomes a partition of sales_{date}
// once enough dates have been reported, and a naming rule can make hive.sales an alias of sales.
// It is safe for concurrent use.
type Namer struct {
	Options
	ruledNames sync.Map // IDs of the names that naming rules have been applied to
	rules      currentRules
	series     seriesIndex
	// given has the names that rules have given an alias, each with whether it still has it.
	given *index.Table[bool]
}

// Open returns a namer that knows the stored names.
func Open(ctx context.Context, o Options) (*Namer, error) {
	n := &Namer{Options: o}
	n.given = index.NewTable(o.Indexes, "rule aliases", 1, func(r *plan.Record) (hasAlias, isRuled bool) {
		return r.DeletedAt() == 0, r.Origin == graph.RuleOrigin
	})
	if err := n.loadRules(); err != nil {
		return nil, err
	}
	if err := n.openSeries(ctx); err != nil {
		return nil, fmt.Errorf("read the names with dates: %w", err)
	}
	return n, nil
}

// IsDated reports whether a name contains a date, and the settings allow grouping it into a series.
func (n *Namer) IsDated(name graph.Name) bool {
	_, _, ok := n.splitDated(name)
	return ok
}

// IsRuled reports whether an alias or a naming rule says what a name resolves to.
func (n *Namer) IsRuled(name graph.Name) bool { return n.rules.all.Load().applyTo(n.Region, name) }

// HasConfiguredAlias reports whether the configuration has an alias from a name.
func (n *Namer) HasConfiguredAlias(name graph.Name) bool {
	isFrom := func(a AliasRule) bool { return a.from(name.Region).ID() == name.ID().Base() }
	return slices.ContainsFunc(n.Rules.Aliases, isFrom)
}

// Within runs build on behalf of a client whose token is bound to some data stores. Meanwhile, only dated names among
// these count toward forming a series, so that the client cannot group the tables of others. Calls must not overlap.
func (n *Namer) Within(writable graph.StoreSet, build func()) {
	n.series.writable.Store(&writable)
	defer n.series.writable.Store(nil)
	build()
}

// ForgetAlias makes the rules give a name its alias again when it is next reported.
func (n *Namer) ForgetAlias(name graph.ID) { n.ruledNames.Delete(name) }

// Forget removes a name that is no longer stored.
func (n *Namer) Forget(name graph.ID) {
	n.ForgetAlias(name)
	n.series.forget(name)
}

// Sizes returns how many entries Forget could remove.
func (n *Namer) Sizes() (dated, ruled int) {
	for range n.ruledNames.Range {
		ruled++
	}
	n.series.mu.Lock()
	defer n.series.mu.Unlock()
	return len(n.series.patterns) + len(n.series.patternOf), ruled
}
