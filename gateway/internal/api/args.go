package api

import (
	"slices"
	"strings"
	"time"

	"headwater/graph"
	"headwater/graph/view"
	"headwater/graph/walk"
)

// parseAt parses the arguments that select a state of the graph. If asOf is nil, the time in the IDs of nodes counts.
func parseAt(asOf, atLeast *string, nodes ...NodeRef) (at view.At, err error) {
	if asOf != nil {
		if at.AsOf, err = parseTime("asOf", *asOf); err != nil {
			return at, err
		}
	} else if at.AsOf, err = timeOf(nodes); err != nil {
		return at, err
	}
	if atLeast != nil {
		if at.AtLeast, err = parsePositions(*atLeast); err != nil {
			return at, err
		}
	}
	return at, nil
}

// timeOf returns the time in the IDs of nodes, or the zero time if they have none.
func timeOf(nodes []NodeRef) (asOf time.Time, err error) {
	first := true
	for _, ref := range nodes {
		if ref.ID == nil {
			continue
		}
		_, at, _ := parseNodeID("id", *ref.ID) // parseRef reports an invalid ID, with the name of its argument
		if !first && !at.Equal(asOf) {
			return asOf, badInput("asOf: must be set, because the node IDs refer to different times")
		}
		asOf, first = at, false
	}
	return asOf, nil
}

// parseTime parses the time in an argument. It must be representable as nanoseconds since 1970.
func parseTime(arg, s string) (time.Time, error) {
	t, err := time.Parse(time.RFC3339, s)
	if err != nil {
		return t, badInput("%s: %q is not a time like 2026-03-01T06:30:00Z", arg, truncate(s))
	}
	if y := t.UTC().Year(); y < 1970 || y > 2261 {
		return t, badInput("%s: the year must be between 1970 and 2261, not %d", arg, y)
	}
	return t, nil
}

// parsePositions parses log positions by region, such as eu@1042,us@77. If a region occurs twice, the higher position
// counts.
func parsePositions(s string) (map[string]graph.LogPosition, error) {
	at := map[string]graph.LogPosition{}
	for part := range strings.SplitSeq(s, ",") {
		part = strings.TrimSpace(part)
		i := strings.LastIndexByte(part, '@')
		if i < 1 {
			return nil, badInput("atLeast: %q is not a position like eu@1042", truncate(part))
		}
		position, err := graph.ParseLogPosition(part[i+1:])
		if err != nil {
			return nil, badInput("atLeast: %q is not a position like eu@1042", truncate(part))
		}
		if region := part[:i]; position.Offset >= at[region].Offset {
			at[region] = position
		}
	}
	return at, nil
}

// parseKinds returns the kinds of dependency that a query follows: those in the argument dependencies, and of these
// only the ones that involve one of the operators, if any are given. 0 means all kinds but CONTROL.
func parseKinds(dependencies []graph.Kinds, operators []string) (graph.Kinds, error) {
	if dependencies != nil && len(dependencies) == 0 {
		return 0, badInput("dependencies: the list is empty; omit it to include all kinds but CONTROL")
	}
	var kinds graph.Kinds
	for _, k := range dependencies {
		kinds |= k
	}
	if len(operators) == 0 {
		return kinds, nil
	}
	allowed := kinds
	if kinds == 0 {
		allowed = graph.AllKinds &^ graph.Control
	}
	var implied graph.Kinds
	for _, o := range operators {
		k := kindsOfOperator(o)
		if k == 0 {
			return 0, badInput("filter.operators: unknown operator %q; use %s", truncate(o),
				strings.Join(graph.AllKinds.Operators(), ", "))
		}
		implied |= k
	}
	if allowed&implied == 0 {
		return 0, badInput("filter.operators: no flow can match, because dependencies of the kinds %s never involve %s",
			strings.Join(kinds.Names(), ", "), strings.Join(operators, ", "))
	}
	return allowed & implied, nil
}

// kindsOfOperator returns the kinds of dependency that involve an SQL operator, such as AGGREGATION for AGGREGATE. All
// kinds involve SCAN. It returns 0 for an unknown operator.
func kindsOfOperator(operator string) graph.Kinds {
	if strings.EqualFold(operator, "SCAN") {
		return graph.AllKinds
	}
	var kinds graph.Kinds
	for k := graph.Identity; k <= graph.AllKinds && k != 0; k <<= 1 {
		if slices.Contains(k.Operators(), strings.ToUpper(operator)) {
			kinds |= k
		}
	}
	return kinds
}

// maxFilterValues is how many values a filter may have, since each node is compared with them.
const maxFilterValues = 1000

// checkFilter returns an error if a filter has too many values.
func checkFilter(f *LineageFilter) error {
	if f == nil {
		return nil
	}
	n := len(f.Namespaces) + len(f.Regions) + len(f.DataStoreKinds) + len(f.ProcessKinds) + len(f.Platforms) +
		len(f.Owners) + len(f.Tags) + len(f.Origins) + len(f.Operators) + len(f.Environments)
	if n > maxFilterValues {
		return badInput("filter: has %d values; the maximum is %d", n, maxFilterValues)
	}
	return nil
}

// newNodeFilter converts a filter from its GraphQL type. No filter selects all nodes.
func newNodeFilter(f *LineageFilter) walk.NodeFilter {
	if f == nil {
		return walk.NodeFilter{PassThrough: true}
	}
	return walk.NodeFilter{
		Namespaces: f.Namespaces, Regions: f.Regions, DataStoreKinds: f.DataStoreKinds, ProcessKinds: f.ProcessKinds,
		Platforms: f.Platforms, Owners: f.Owners, Tags: f.Tags, Origins: f.Origins,
		PassThrough: f.PassThrough == nil || *f.PassThrough, Deleted: deletedMode(f.ThroughDeleted),
		ActiveOnly: f.ActiveOnly != nil && *f.ActiveOnly, Environments: f.Environments,
		SkipUnseen: f.SkipUnseen != nil && *f.SkipUnseen,
	}
}

// deletedMode converts LineageFilter.throughDeleted.
func deletedMode(through *bool) walk.DeletedMode {
	switch {
	case through == nil:
		return walk.SkipDeleted
	case *through:
		return walk.FilterDeleted
	}
	return walk.StopAtDeleted
}
