package lifetime

// One script can run the same statement twice, and change its tables in between. A log has both as runs of one job,
// which shows only the last. The rows of the first remain, so it counts as a statement of its own, and a report repeats
// its lineage (repeat.go).

import (
	"errors"
	"maps"
	"slices"

	"headwater/graph"
	"headwater/graph/view"
)

// repeatsInScript reports whether the runs of a user are those of a logged statement within one script.
func (u *user) repeatsInScript() bool { return u.isLogged() && !u.isCarried() && u.followsValues() }

// separateRuns finds the writes that a later run has superseded, and gives them statements of their own.
func (t *timeline) separateRuns(o Options) error {
	sources := map[graph.ID]*timeline{}
	for _, u := range t.users {
		if len(u.writes) < 2 || !u.repeatsInScript() {
			continue
		}
		statement := u.last.statement
		for i := len(u.writes) - 2; i >= 0; i-- {
			w, next := &u.writes[i], u.writes[i+1]
			if w.statement != statement || next.defines || t.at(w.end) != t.at(next.end) {
				break
			}
			differs, err := t.differs(*w, next, sources, o)
			if err != nil {
				return err
			}
			w.statement, w.supersededAt = next.statement, next.supersededAt
			if differs {
				w.statement, w.supersededAt = -1-i, next.end
			}
		}
	}
	return nil
}

// differs reports whether two runs of a statement have moved other values, because one of its tables has changed.
// sources caches the timelines of its inputs.
func (t *timeline) differs(w, next use, sources map[graph.ID]*timeline, o Options) (bool, error) {
	isAlike := maps.EqualFunc(sourcesOf(w), sourcesOf(next), maps.Equal)
	if t.isColumnRetakenBetween(w.end, next.end) || !isAlike && t.isAlteredBetween(w.end, next.end) {
		return true, nil
	}
	for _, input := range w.inputs {
		if o.HistoryOf == nil || isAlike && !o.IsContested(input) {
			continue
		}
		if sources[input] == nil {
			h, err := o.HistoryOf(input)
			if errors.Is(err, view.ErrNoHistory) {
				continue
			} else if err != nil {
				return false, err
			}
			if sources[input], err = joinedTimeline(h, Options{Replaces: o.Replaces}); err != nil {
				return false, err
			}
		}
		s := sources[input]
		if s.isReplacedBetween(w.end, next.end) || !isAlike && s.isAlteredBetween(w.end, next.end) {
			return true, nil
		}
	}
	return false, nil
}

// isColumnRetakenBetween reports whether a column has left its name to another in [from, to).
func (t *timeline) isColumnRetakenBetween(from, to int64) bool {
	return slices.ContainsFunc(t.retaken, func(c freedColumn) bool { return from <= c.at && c.at < to })
}

// isReplacedBetween reports whether the name, or that of a column, has meant other values at one time than at a later.
func (t *timeline) isReplacedBetween(from, to int64) bool {
	isOtherVersion := t.versions.find(t.at(from)) != t.versions.find(t.at(to))
	return isOtherVersion && t.versionAt(from) != nil || t.isColumnRetakenBetween(from, to)
}

// isAlteredBetween reports whether a statement has changed the table's columns in [from, to).
func (t *timeline) isAlteredBetween(from, to int64) bool {
	return slices.ContainsFunc(t.schemas, func(s schema) bool { return s.isAltered && from <= s.at && s.at < to })
}

// supersededOutputs returns the tables into which one script has copied the name both before and after its replacement.
func (t *timeline) supersededOutputs() (outputs []graph.ID) {
	for _, u := range t.users {
		if len(u.reads) < 2 || !u.repeatsInScript() || !t.isReplacedBetween(u.reads[0].end, u.last.end) {
			continue
		}
		for _, content := range u.contents {
			for i := range content.Writes {
				outputs = append(outputs, content.Writes[i].Name.ID())
			}
		}
	}
	return outputs
}

// supersededFills returns those whose rows are in the present table.
func (t *timeline) supersededFills() (superseded []fill) {
	for lifetime, fills := range t.fills {
		for _, f := range fills {
			if f.supersededAt != 0 && t.versions.find(lifetime) == t.versions.find(t.present) {
				superseded = append(superseded, f)
			}
		}
	}
	return superseded
}
