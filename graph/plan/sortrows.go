package plan

import (
	"cmp"
	"slices"

	"headwater/graph"
)

// rows sorts the rows and merges flows between the same two nodes.
func (d *deriver) rows() derivation {
	slices.SortFunc(d.ends, func(a, b flowEnd) int {
		if c := a.row.Compare(b.row); c != 0 {
			return c
		}
		return a.target.ID.Compare(b.target.ID)
	})
	targets := make([]graph.Target, 0, len(d.ends)) // of all rows
	rows := 0
	for i := range d.ends {
		if i == 0 || d.ends[i].row != d.ends[i-1].row {
			rows++
		}
	}
	r := derivation{flows: make([]flowRow, 0, rows), facts: d.facts}
	for i := 0; i < len(d.ends); {
		row, from := d.ends[i].row, len(targets)
		for i < len(d.ends) && d.ends[i].row == row {
			t, count := mergeFirst(d.ends[i:])
			targets, i = append(targets, t), i+count
		}
		r.flows = append(r.flows, flowRow{row, targets[from:len(targets):len(targets)]})
	}
	d.memory.ends = d.ends
	slices.SortStableFunc(r.facts, func(a, b FactsRow) int { return a.compare(&b) })
	slices.SortFunc(d.columns, ColumnRow.compare)
	r.columns = slices.Compact(d.columns)
	slices.SortFunc(d.aliases, compareAliases)
	r.aliases = slices.Compact(d.aliases)
	return r
}

// byName marks the flow of a fieldpath.Star until mergeFirst has seen it. It is never stored.
const byName graph.Kinds = 1 << 12

// mergeFirst merges the first of some sorted flows with those between the same two nodes, and returns their number.
//
// A column of unknown kind may carry values. So if the known kinds between two tables only select rows, the result is
// unknown too; otherwise a WHERE would hide the flow from a walk along values.
//
// A coarse flow yields to column-level flows, unless FieldsKept says that it carries further columns. The result
// has FieldsKept only if all of its coarse flows are stars that carry columns by name; see fieldpath.IsStarFlow.
func mergeFirst(ends []flowEnd) (merged graph.Target, count int) {
	merged, row, unknown := ends[0].target, &ends[0].row, false
	hasFurtherColumns, onlyStars := false, true
	for ; count < len(ends) && ends[count].target.ID == merged.ID && ends[count].row == *row; count++ {
		t := &ends[count].target
		merged.Kinds = mergeKinds(merged.Kinds, t.Kinds)
		merged.Coarse = merged.Coarse && t.Coarse
		unknown = unknown || t.Kinds == 0 && !t.Coarse
		hasFurtherColumns = hasFurtherColumns || t.Coarse && t.Kinds&graph.FieldsKept != 0
		onlyStars = onlyStars && (!t.Coarse || t.Kinds&byName != 0)
	}
	if hasFurtherColumns {
		merged.Coarse, merged.Kinds = true, merged.Kinds&^(graph.FieldsKept|byName)
		if onlyStars {
			merged.Kinds |= graph.FieldsKept
		}
	}
	if unknown && row.Layer == graph.TableLayer && merged.Kinds&^graph.RowKinds == 0 {
		merged.Kinds = 0
	}
	return merged, count
}

// compare orders facts by node and rank.
func (p *FactsRow) compare(o *FactsRow) int {
	return cmp.Or(p.Node.Compare(o.Node), cmp.Compare(p.Rank, o.Rank))
}

func (r ColumnRow) compare(o ColumnRow) int {
	return cmp.Or(r.Column.Compare(o.Column), cmp.Compare(r.Display, o.Display))
}

func compareAliases(a, b [2]graph.ID) int { return cmp.Or(a[0].Compare(b[0]), a[1].Compare(b[1])) }
