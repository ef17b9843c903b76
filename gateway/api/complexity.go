package api

import (
	"math"

	"headwater/analysis/affected"
	"headwater/graph"
	"headwater/ingest/usage"
)

// defaultListLength is the assumed length of a list that has no limit in the query.
const defaultListLength = 10

// examinedPerField is how many nodes that an analysis only examines count as one that it returns.
const examinedPerField = 10

// callComplexity is what a search or a walk counts in addition, since it can visit more nodes than it returns.
const callComplexity = 1000

// setComplexity defines the complexity of fields: how many fields the response can have below them, given the limits in
// the query. gqlgen counts 1 for all other fields.
func setComplexity(c *ComplexityRoot) {
	paged := func(child int, first *int, _ *string) int { return multiply(child, valueOr(first, 100)) }
	list := func(child int) int { return multiply(child, defaultListLength) }

	c.Query.Lineage = func(child int, _ NodeRef, _ graph.Direction, _ graph.Granularity, _ int, _ []graph.Kinds,
		_ *LineageFilter, _, _ *string, limit int, _ *string) int {
		return call(multiply(child, limit))
	}
	c.Subscription.Changes = func(child int, _ NodeRef, _ graph.Direction, _ graph.Granularity, _ int, _ []graph.Kinds,
		_ *LineageFilter, limit int) int {
		return call(multiply(child, limit))
	}
	c.Query.SQLChain = func(child int, _ NodeRef, _ int, _ []graph.Kinds, limit int) int {
		return call(multiply(child, limit))
	}
	c.Query.Impact = func(child int, _ NodeRef, _ affected.Change, _ *string, _ []graph.Kinds, _ []*RowCondition, _ *string,
		limit int) int {
		return call(multiply(child, limit))
	}
	c.Query.Backfill = func(child int, _ []*NodeRef, _, _, _ *string, _, _ []*NodeRef, _ *BackfillFilter, _ []graph.Kinds,
		limit int) int {
		return call(multiply(child, limit))
	}
	c.Query.Paths = func(child int, _, _ NodeRef, _ graph.Granularity, _ []graph.Kinds, _ *string,
		maxDepth, first int) int {
		return call(multiply(multiply(child, min(maxDepth, 20)), first))
	}
	// Analysing a byte of SQL can take as long as writing some fields.
	c.Query.AnalyzeSQL = func(child int, sql, _ string, _, _, _ *string) int { return call(child + 8*len(sql)) }
	c.Query.ServiceMap = func(child int, _, _, _ *string) int { return call(multiply(child, 1000)) }
	c.Query.Search = func(child int, _ string, _ []NodeKind, _, _, _, _, _ *string, first *int, _ *string) int {
		return call(multiply(child, valueOr(first, 20)))
	}
	c.Query.Overview = func(child int, _ GroupBy, _ []string, limit int) int { return call(multiply(child, max(limit, 1000))) }
	c.Query.RecentChanges = func(child, first int) int { return call(multiply(child, first)) }
	c.Query.Runs = func(child int, _ NodeRef, first int, _ *string) int { return call(multiply(child, first)) }
	c.Query.Health = func(child int, of []string, _ *string) int { return call(multiply(child, len(of))) }
	c.Query.RootCause = func(child int, _ NodeRef, _ *Symptom, _, _ *string, first, limit int) int {
		return call(multiply(child, max(first, limit/examinedPerField)))
	}
	c.Query.Deadlines = func(child int, _ *string, _ *NodeRef, _ *string, first, limit int) int {
		return call(multiply(child, max(multiply(first, defaultListLength), limit/examinedPerField)))
	}
	c.Query.Tagged = func(child int, _ *string, _ *NodeRef, first int, _ *string) int { return call(multiply(child, first)) }
	c.Query.TagRuleDryRun = func(child int, _ []*TagRuleInput, first int) int {
		return call(multiply(child, max(first, usage.MaxList))) // it reads all data stores, which makes it a large query
	}
	c.TaggedNode.Path = list
	c.Query.FlowFlags = func(child int, _ *NodeRef, _ bool) int { return multiply(child, 1000) }
	c.Query.Usage = func(child int, _ NodeRef, days int) int { return call(multiply(child, min(days, 1000))) }
	c.Query.Reads = func(child int, _ *string, _ *NodeRef, _, _, _ *string, _ int, _ *string) int {
		return call(multiply(child, usage.MaxList))
	}
	c.Query.MaterializedViewUsage = func(child, _ int) int { return call(multiply(child, usage.MaxList)) }
	c.Query.LineageCheck = c.Query.MaterializedViewUsage
	c.Query.Report = func(child int, _ string, _ []*ReportOptionInput, _ []string, _, _, _ *string, _ bool, first int, _ *string) int {
		return call(multiply(child, first))
	}
	c.Query.AliasConflicts = paged
	c.Catalog.ProbableDuplicates = func(child int, _ string, first int) int {
		return call(multiply(child, max(first, comparedPage)))
	}
	c.Query.Regions, c.Region.Sources, c.Source.Problems = list, list, list
	c.DataStore.Declarations, c.Column.Declarations, c.Process.Declarations = list, list, list
	c.DataStore.Columns = paged
	c.DataStore.Partitions = func(child int, first *int, _ *string) int {
		return multiply(child, valueOr(first, defaultPartitions))
	}
	c.DataStore.Producers, c.DataStore.Consumers = list, list
	c.Column.Producers, c.Column.Consumers = list, list
	c.Process.Reads, c.Process.Writes = list, list
	c.Catalog.Aliases, c.Catalog.GlobalTables, c.Catalog.Audit = paged, paged, paged
	c.GlobalTable.Members = paged
	setNotificationComplexity(c)
}

// call adds callComplexity.
func call(complexity int) int { return min(complexity, math.MaxInt-callComplexity) + callComplexity }

func valueOr(v *int, defaultValue int) int {
	if v == nil {
		return defaultValue
	}
	return *v
}

// multiply returns the complexity of a list. It does not overflow, and counts a length that the resolver will refuse as
// 1.
func multiply(child, length int) int {
	child, length = max(child, 1), max(length, 1)
	if child > math.MaxInt/length {
		return math.MaxInt
	}
	return child * length
}
