package probe

// The database is read after the tests, which have changed and deleted rows. A response from before that has values
// that are gone.

import (
	"maps"
	"slices"

	"headwater/internal/probe/match"
)

func (c *column) hasChanged() bool { return c.isUpdated || c.table.hasLostRows }

// addFormerValues gives the changed columns the values that they have had. If most texts of a field are values of one
// column, the others were too. It reports whether there are any.
func (r *run) addFormerValues(judgements []*judgement) bool {
	former := map[*match.Source][]match.Text{}
	for _, j := range judgements {
		if !slices.ContainsFunc(j.loaded, func(s *source) bool { return s.candidate.hasChanged() }) {
			continue
		}
		for _, t := range j.endpoint.fields {
			found := j.weigh(t, j.loaded)
			for s, e := range found {
				isOfField := e.isSeen && !e.isChanged && 2*len(e.bits) > len(t.samples)
				if isOfField && s.candidate.hasChanged() && !isMixed(found, s) {
					former[s.values] = append(former[s.values], r.samplesWithout(t, s.values)...)
				}
			}
		}
	}
	isAdded := false
	for _, s := range r.sources {
		for _, text := range slices.Compact(slices.Sorted(slices.Values(former[s]))) {
			s.Add(r.index.String(text), nil)
			isAdded = true
		}
	}
	return isAdded
}

// isMixed reports whether a field has several values of another source than one.
func isMixed(found map[*source]*evidence, one *source) bool {
	for s, e := range found {
		if s != one && len(e.bits) > 1 {
			return true
		}
	}
	return false
}

// samplesWithout returns the samples of a target that have no hit of a source, and do not repeat a request.
func (r *run) samplesWithout(t *target, values *match.Source) []match.Text {
	return slices.DeleteFunc(slices.Collect(maps.Keys(t.samples)), func(text match.Text) bool {
		return len(t.samples[text].folded) > 0 ||
			slices.ContainsFunc(r.hits[text], func(h hit) bool { return h.of == values && h.Quality == match.Equal })
	})
}

// mayHaveShown reports whether a field is named like a column, and has values that nothing explains. They may be former
// values of the column, or those of another database.
func (j *judgement) mayHaveShown(t *target, s *source) bool {
	w := weigher{endpoint: j.endpoint, target: t}
	if t.kind != responseField || w.likeness(s) < namedAlike {
		return false
	}
	return slices.ContainsFunc(slices.Collect(maps.Keys(t.samples)), func(text match.Text) bool {
		isExplained := slices.ContainsFunc(j.hits[text], func(h hit) bool { return h.of != s.values })
		return !isExplained && !j.isLabel(t, text)
	})
}

// isLabel reports whether a sample only repeats the name of its field, as the label of an input does.
func (r *run) isLabel(t *target, text match.Text) bool {
	name := match.Words(t.name)
	return !slices.ContainsFunc(match.Words(r.index.String(text)), func(word string) bool {
		return !slices.Contains(name, word)
	})
}
