package affected

// The schemas of copies mostly lack their fields, so analyzing SQL again cannot show what an altered field does. Its
// flows do.

import (
	"context"
	"slices"
	"strings"

	"headwater/graph"
	"headwater/graph/view"
	"headwater/ingest/sql"
	"headwater/internal/fieldpath"
)

// alteredField returns the altered field that a link leaves, or false if it leaves anything else.
func alteredField(l link, altered []alteration) (alteration, bool) {
	for _, a := range altered {
		if fieldpath.IsNested(a.column) && a.step.node.ID.Column(a.column) == l.from {
			return a, true
		}
	}
	return alteration{}, false
}

// splitOuterUses separates the flows that altered fields have only as parts of the columns that contain them.
func splitOuterUses(uses []link, altered map[graph.ID][]alteration) (own, ofOuter []link) {
	for _, l := range uses {
		a, _ := alteredField(l, altered[l.from.Base()])
		isStored := func(outer string) bool { return l.from.Column(outer).ColumnHash() == l.stored.From }
		if slices.ContainsFunc(slices.Collect(fieldpath.Outers(a.column)), isStored) {
			ofOuter = append(ofOuter, l)
		} else {
			own = append(own, l)
		}
	}
	return own, ofOuter
}

func samePath(a, b sql.OutputField) bool { return strings.EqualFold(a.Path, b.Path) }

func samePaths(a, b []sql.OutputField) bool { return slices.EqualFunc(a, b, samePath) }

// compareFields adds to a finding the constructed fields of an output that come from an altered column. One that the
// output no longer has, as after struct(t.*) or struct_insert, takes the alteration over if the write creates its
// table. In an existing table the other fields may move.
func (c *catalog) compareFields(f *finding, a alteration, written graph.ID, was, now *sql.Output, creates bool) {
	for _, field := range was.Fields {
		if !c.has(field.Sources, a.step.node.ID, a.column) {
			continue
		}
		path := strings.TrimSuffix(was.Name+"."+field.Path, ".")
		remains := func(other sql.OutputField) bool { return samePath(field, other) }
		switch {
		case field.Path == "" || slices.ContainsFunc(now.Fields, remains):
			f.changed = append(f.changed, written.Column(path))
		case creates:
			f.passed = append(f.passed, outputColumn{written, path})
		default:
			f.changed = append(f.changed, written.Column(was.Name))
		}
	}
}

// inspectFields returns what altered fields do to a task that does not fail. A copy of their column takes the
// alteration over, and anything else that is computed from them changes.
func (s *search) inspectFields(
	ctx context.Context, own, ofOuter []link, altered map[graph.ID][]alteration,
) (found []finding, _ error) {
	var copies []graph.ID
	for _, l := range ofOuter {
		if l.to.ColumnHash() != l.stored.To {
			copies = append(copies, l.to)
		}
	}
	paths := map[graph.ID]string{}
	if len(copies) > 0 {
		gaps, err := s.view.Nodes(ctx, graph.SortedSet(copies), view.WantBrief, func(n view.Node) error {
			paths[n.ID] = n.Name.Column
			return nil
		})
		if err != nil {
			return nil, err
		}
		s.result.Gaps = append(s.result.Gaps, gaps...)
	}

	for _, l := range slices.Concat(own, ofOuter) {
		a, ok := alteredField(l, altered[l.from.Base()])
		switch path := paths[l.to]; {
		case !ok:
		case path != "":
			found = append(found, finding{step: step{prev: a.step}, passed: []outputColumn{{l.to.Base(), path}}})
		case s.Change != Retype: // otherwise the search follows the flows
			found = append(found, finding{step: step{prev: a.step}, changed: []graph.ID{l.to}})
		}
	}
	return found, nil
}
