package score

import (
	"slices"
	"strings"

	"headwater/ingest/sql"
)

// An edgeResult is one expected dependency, and whether the result contains it.
type edgeResult struct {
	name    string
	correct bool
}

// compareEdges compares the dependency kinds that a case expects. The tools report them
// differently: OpenLineage reports a subtype for each dependency, Doris reports the kinds of each
// output, and Impala distinguishes projections, which include conditions, from predicates.
func compareEdges(c *Case, a *sql.Analysis) []edgeResult {
	var out []edgeResult
	for _, t := range c.Transformations {
		k := kindOf(t.Subtype)
		out = append(out, edgeResult{t.Source + " -> " + t.Output + " " + t.Subtype, hasEdge(a, t.Source, t.Output, k)})
	}
	for _, t := range c.DatasetEdges {
		out = append(out, edgeResult{t.Source + " -> * " + t.Subtype, hasRowDependency(a, t.Source, kindOf(t.Subtype))})
	}
	for _, o := range sortedKeys(c.DirectTypes) {
		if direct := strongestKind(a, o); direct != 0 {
			types := c.DirectTypes[o]
			out = append(out, edgeResult{o + " " + types, slices.Contains(strings.Split(types, "|"), direct.String())})
		}
	}
	for _, o := range sortedKeys(c.IndirectTypes) {
		for _, t := range c.IndirectTypes[o] {
			out = append(out, edgeResult{o + " " + t, indirectKinds(a, o)&kindOf(t) != 0})
		}
	}
	if c.Suite == "impala-lineage" {
		for _, p := range c.ExpectedColumns {
			out = append(out, edgeResult{p[0] + " -> " + p[1] + " PROJECTION", hasEdge(a, p[0], p[1], conditions)})
		}
		for _, p := range c.IndirectColumns {
			found := hasEdge(a, p[0], p[1], sql.Indirect) || hasRowDependency(a, p[0], sql.Indirect)
			out = append(out, edgeResult{p[0] + " -> " + p[1] + " PREDICATE", found})
		}
	}
	return out
}

// sortedKeys returns the keys of a map in order.
func sortedKeys[V any](m map[string]V) []string {
	keys := make([]string, 0, len(m))
	for k := range m {
		keys = append(keys, k)
	}
	slices.Sort(keys)
	return keys
}

var kindByName = map[string]sql.Kind{
	"IDENTITY": sql.Identity, "TRANSFORMATION": sql.Transformation, "AGGREGATION": sql.Aggregation,
	"CONDITIONAL": sql.Conditional, "WINDOW": sql.Window, "JOIN": sql.Join, "FILTER": sql.Filter,
	"GROUP_BY": sql.GroupBy, "SORT": sql.Sort,
}

// kindOf returns the kind with a name, or 0.
func kindOf(name string) sql.Kind { return kindByName[name] }

// forOutputs calls f for the outputs with a name, until it returns true. If there are none, it
// tries outputs without a name of their own, and then all outputs of the table, because the column
// names of the target may not be known.
func forOutputs(a *sql.Analysis, name string, f func(*sql.Target, *sql.Output) bool) bool {
	name = fold(name)
	for pass := range 3 {
		found := false
		for _, t := range a.Flows {
			for i := range t.Outputs {
				full := fold(t.Table.String() + "." + t.Outputs[i].Name)
				if pass == 0 && sameName(full, name) ||
					pass == 1 && !hasOwnName(t, i) && sameTable(full, name) ||
					pass == 2 && sameTable(full, name) {
					found = true
					if f(t, &t.Outputs[i]) {
						return true
					}
				}
			}
		}
		if found && pass == 0 {
			return false
		}
	}
	return false
}

// hasEdge reports whether an output depends on a source in one of the kinds k.
func hasEdge(a *sql.Analysis, source, name string, k sql.Kind) bool {
	return forOutputs(a, name, func(_ *sql.Target, o *sql.Output) bool {
		for _, s := range o.Sources {
			if s.Kinds&k != 0 && sourceMatches(fold(source), fold(s.Table.String()+"."+s.Column)) {
				return true
			}
		}
		return false
	})
}

// hasRowDependency reports whether the rows of any flow depend on a source in one of the kinds k.
func hasRowDependency(a *sql.Analysis, source string, k sql.Kind) bool {
	for _, t := range a.Flows {
		for _, s := range t.Dependencies {
			if s.Kinds&k != 0 && fold(source) == fold(s.Table.String()+"."+s.Column) {
				return true
			}
		}
	}
	return false
}

// strongestKind returns the strongest direct kind of an output, or 0 if it has no direct sources.
func strongestKind(a *sql.Analysis, name string) sql.Kind {
	var all sql.Kind
	forOutputs(a, name, func(_ *sql.Target, o *sql.Output) bool {
		for _, s := range o.Sources {
			all |= s.Kinds
		}
		return true
	})
	return all.Strongest()
}

// indirectKinds returns the indirect kinds of an output and of its rows.
func indirectKinds(a *sql.Analysis, name string) sql.Kind {
	var all sql.Kind
	forOutputs(a, name, func(t *sql.Target, o *sql.Output) bool {
		for _, s := range o.Sources {
			all |= s.Kinds
		}
		for _, s := range t.Dependencies {
			all |= s.Kinds
		}
		return true
	})
	return all & sql.Indirect
}
