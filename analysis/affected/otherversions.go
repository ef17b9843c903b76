package affected

import (
	"slices"
	"strings"

	"headwater/analysis/script"
	"headwater/graph"
	"headwater/ingest/sql"
	"headwater/internal/phrase"
)

// ofOtherVersions returns the stored flows from altered columns that the SQL of their job does not use. A job has one
// text but may have the lineage of several: its definition, the version that still runs, and its variants.
func ofOtherVersions(code *script.Script, own []alteration, stored []link) (others []link) {
	for _, a := range own {
		store := a.step.node.ID
		if mayUse(code, store, a.column) {
			continue
		}
		for _, l := range stored {
			if l.from == store.Column(a.column) {
				others = append(others, l)
			}
		}
	}
	return others
}

// mayUse reports whether a script may have a flow from any part of a column.
func mayUse(code *script.Script, store graph.ID, path string) bool {
	isColumn := func(x sql.Source) bool {
		return (x.Table == nil || code.Covers(code.Node(x.Table), store)) &&
			(x.Column == "*" || strings.EqualFold(graph.OutermostColumn(x.Column), graph.OutermostColumn(path)))
	}
	return slices.ContainsFunc(code.Flows, func(t *sql.Target) bool {
		return slices.ContainsFunc(t.Dependencies, isColumn) ||
			slices.ContainsFunc(t.Outputs, func(o sql.Output) bool { return slices.ContainsFunc(o.Sources, isColumn) })
	})
}

var otherVersion = phrase.New("OTHER_VERSION",
	"the job's current SQL does not use the column, but another version of the job does and may still run")
