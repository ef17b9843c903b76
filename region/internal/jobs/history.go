package jobs

import (
	"slices"

	"headwater/graph"
	"headwater/internal/sqlshape"
)

// A history says how the text of a report has changed.
type history struct {
	// scripts are the current ones, and earlier those that they have replaced.
	scripts, earlier []sqlshape.Script
	// changed is the start of the first run that has done what the last one has, or 0 if that is the first that is known.
	changed int64
}

// readHistory compares versions by their statements, and by the tables that they read.
func readHistory(versions []version) (h history) {
	scripts := map[string]sqlshape.Script{}
	var previous []string
	for i, v := range versions {
		var current []sqlshape.Script
		var meaning []string
		for _, c := range v.contents {
			if c.SQL != "" {
				if scripts[c.SQL] == nil {
					scripts[c.SQL] = sqlshape.Of(c.SQL, c.Dialect)
				}
				current, meaning = append(current, scripts[c.SQL]), append(meaning, scripts[c.SQL]...)
				continue
			}
			for _, d := range c.Reads {
				meaning = append(meaning, d.Name.Name)
			}
			for _, w := range c.Writes {
				w.Lineage.EachSource(func(s *graph.Source) { meaning = append(meaning, s.Name.Name+"#"+s.Name.Column) })
			}
		}
		slices.Sort(meaning)
		meaning = slices.Compact(meaning)
		if i > 0 && !slices.Equal(meaning, previous) {
			h.earlier, h.changed = append(h.earlier, h.scripts...), v.start
		}
		h.scripts, previous = current, meaning
	}
	return h
}
