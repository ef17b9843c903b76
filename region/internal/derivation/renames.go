package derivation

// The former names of a table are its aliases. This file tells which of them meant the table at a time.

import (
	"slices"

	"headwater/graph"
	"headwater/graph/plan"
	"headwater/graph/view"
)

// A rename has made a name an alias of another, which it still is.
type rename struct {
	to graph.ID
	at int64
}

// renames has those of some names.
type renames map[graph.ID]rename

// renamesOf returns the renames that lead from a name, and from those of some outputs, to the present name.
func (x *Engine) renamesOf(name graph.ID, outputs []*outputHistory) (renames, error) {
	if !slices.ContainsFunc(outputs, func(o *outputHistory) bool { return o.name != name }) {
		return nil, nil
	}
	found, names := renames{}, []graph.ID{name}
	for _, o := range outputs {
		names = append(names, o.name)
	}
	names = graph.SortedSet(names)
	for i := 0; i < len(names); i++ {
		deletions, err := view.StoredDeletions(x.view, names[i])
		if err != nil {
			return nil, err
		}
		d := deletions.At(plan.Forever)
		if d == nil || d.RenamedTo.IsZero() {
			continue
		}
		to := x.ids.ID(d.RenamedTo)
		found[names[i]] = rename{to, d.Dropped}
		if !slices.Contains(names, to) {
			names = append(names, to)
		}
	}
	return found, nil
}

// next returns the time of the first rename after another.
func (r renames) next(after int64) int64 {
	next := int64(plan.Forever)
	for _, rename := range r {
		if rename.at > after {
			next = min(next, rename.at)
		}
	}
	return next
}

// nameAt returns the name that a table had at a time, given an earlier one, and whether it was renamed afterwards.
func (r renames) nameAt(name graph.ID, at int64) (_ graph.ID, isRenamedLater bool) {
	for range len(r) {
		if rename, ok := r[name]; ok && rename.at <= at {
			name = rename.to
		}
	}
	_, isRenamedLater = r[name]
	return name, isRenamedLater
}

// sameTable returns the outputs that are about the table which a name meant at a time. The others are about tables
// that had another name then, or whose name a renamed table had taken.
func (r renames) sameTable(outputs []*outputHistory, name graph.ID, at int64) []*outputHistory {
	if len(r) == 0 {
		return outputs
	}
	table, isRenamedLater := r.nameAt(name, at)
	return slices.DeleteFunc(slices.Clone(outputs), func(o *outputHistory) bool {
		other, isOtherRenamed := r.nameAt(o.name, at)
		if other != table && (isRenamedLater || isOtherRenamed) {
			return true
		}
		for _, rename := range r {
			if rename.to == o.name && rename.at <= at && o.facts[len(o.facts)-1].written < rename.at-Instant {
				return true
			}
		}
		return false
	})
}
