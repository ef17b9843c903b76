package plan

import (
	"slices"

	"headwater/graph"
)

// A Planned is the effect of one delta. Change is nil if readers would not see any difference.
type Planned struct {
	Change  *Change
	Refresh Refresh
}

// A Refresh is the part of a delta's effect that has no history: the contribution's record of runs, and facets that
// were observed in a run. Refreshes do not increment the revision.
type Refresh struct {
	Key graph.Key
	// Record replaces the stored record unless it is nil.
	Record *Record
	// Time is the delta's time. Of two observations of the same facet, the newest wins.
	Time     int64
	Observed []graph.Observation
	// SameVariants is set if the delta is known to have no bearing on which earlier runs of the job count.
	SameVariants bool `json:"-"`
	// KeepsRuns is set if the runs that counted are known to be unchanged, and any new ones follow them.
	KeepsRuns bool `json:"-"`
}

// A Change is the difference that a delta makes to the graph, independent of how engines store it. Applying it again
// has no effect.
type Change struct {
	Key       graph.Key
	PutParts  map[uint64][]byte
	DropParts []uint64
	Flows     []FlowEdit
	Facts     []FactsEdit
	Columns   []ColumnEdit
	Aliases   []AliasEdit
	Index     []IndexEdit
	Deletions []DeletionsEdit
	// History is set if the segments changed: which content was valid when, or whether it is provisional.
	History bool
	// SameFlows is set if the change only adds the newest run or removes the oldest ones, and leaves all flows, aliases,
	// deletions and mentions as they are. That is usual for a job whose SQL has another date in each run.
	SameFlows bool `json:"-"`
	// SamePast is set if the change leaves the earlier runs as they are, or only removes the oldest ones. It then
	// concerns no data stores but those that the subject uses now and those in its edits.
	SamePast bool `json:"-"`
	// Names are the names that the contribution mentions for the first time, folded, and NameIDs their IDs. Of two
	// names with the same ID (columns that differ in case) stores keep the one that sorts first.
	Names   []graph.Name
	NameIDs []graph.ID
	// ForeignJobs are the processes of other regions among Names.
	ForeignJobs []graph.Name
}

// The edits of a change. An edit without Targets, Facts or Put removes the row.
type (
	// A FlowEdit replaces the targets of a row. Both lists are sorted.
	FlowEdit struct {
		Row                 graph.Row
		Targets, OldTargets []graph.Target
	}
	// A FactsEdit replaces the facts that the contribution reports about a node. From is since when it has reported
	// them. OldFacts and OldFrom are the values replaced; OldFacts is nil if there were none.
	FactsEdit struct {
		Node            graph.ID
		Rank            uint8
		Facts, OldFacts *graph.Facts
		From, OldFrom   int64
		// OldTagged is the FactsRow.Tagged of OldFacts. It is not stored.
		OldTagged *graph.Name `json:"-"`
	}
	// A ColumnEdit adds or removes a column that a flow refers to.
	ColumnEdit struct {
		ColumnRow
		Put bool
	}
	// An AliasEdit adds or removes an alias that the contribution reports.
	AliasEdit struct {
		From, To graph.ID
		Put      bool
	}
	// An IndexEdit records that the contribution mentions a node, now or in its history; that is how views of the past
	// find the contributions of a node. With Writes it also records that the contribution wrote or dropped the node. An
	// entry that exists may be put again.
	IndexEdit struct {
		Node   graph.ID
		Writes bool
		Put    bool
	}
	// A DeletionsEdit replaces the deletions of a data store.
	DeletionsEdit struct {
		Node      graph.ID
		Deletions Deletions
	}
)

// Nodes returns the data stores and processes whose query results the change may affect, sorted.
func (c *Change) Nodes() []graph.ID {
	// The same few nodes recur in each list, and the rows of a data store's columns are adjacent.
	const recent = 8
	ids := append(make([]graph.ID, 0, recent), c.Key.Subject)
	add := func(id graph.ID) {
		for i := len(ids) - 1; i >= max(len(ids)-recent, 0); i-- {
			if ids[i].Prefix() == id.Prefix() && ids[i] == id {
				return
			}
		}
		ids = append(ids, id)
	}
	for i := range c.Flows {
		add(c.Flows[i].Row.Node.Base())
	}
	for i := range c.Facts {
		add(c.Facts[i].Node)
	}
	for i := range c.Columns {
		add(c.Columns[i].Column.Base()) // a column can change without a flow, if a person has removed that
	}
	for i := range c.Aliases {
		ids = append(ids, c.Aliases[i].From, c.Aliases[i].To)
	}
	for i := range c.Deletions {
		ids = append(ids, c.Deletions[i].Node)
	}
	slices.SortFunc(ids, graph.ID.Compare)
	return slices.Compact(ids)
}

// Visible reports whether readers can see the change. Parts of a run that is still open are stored, but not visible
// before the run ends. Only visible changes move the revision.
func (c *Change) Visible() bool {
	return c.History || len(c.Flows)+len(c.Facts)+len(c.Columns)+len(c.Aliases)+len(c.Index)+len(c.Deletions)+len(c.Names) > 0
}

// An Observed is a facet or a partition as a store has it.
type Observed struct {
	Node graph.ID
	Name string
	// Time is when a facet was last reported, or a partition first.
	Time int64
	// Facet is the JSON of a facet, and nil for a partition.
	Facet []byte
}
