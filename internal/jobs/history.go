package jobs

import (
	"cmp"
	"slices"

	"headwater/graph"
	"headwater/graph/plan"
	"headwater/internal/sqlshape"
)

// A version is what a contribution has reported in one run, or in several that add up.
type version struct {
	start    int64
	contents []*graph.Content
}

// versions returns those of a contribution, the oldest first. Before any run has completed, it is what has been announced.
// A variant that returns is no new version, and the last version has all variants.
func (x *Examination) versions(c *plan.Contribution) (versions []version) {
	reports, err := c.Reports()
	x.Err = cmp.Or(x.Err, err)
	var parent uint64
	variants := c.Record.Variants()
	latest := make([]*graph.Content, len(variants))
	for _, r := range reports {
		returns := false
		if i := slices.IndexFunc(variants, func(v graph.Variant) bool { return v.Shape == r.Run.Shape }); i >= 0 {
			returns, latest[i] = latest[i] != nil, r.Content
		}
		switch {
		case r.Run.Deletes, returns:
		case r.Run.Parent != 0 && r.Run.Parent == parent:
			last := &versions[len(versions)-1]
			last.contents = append(last.contents, r.Content)
		default:
			versions, parent = append(versions, version{r.Run.Start, []*graph.Content{r.Content}}), r.Run.Parent
		}
	}
	latest = slices.DeleteFunc(latest, func(c *graph.Content) bool { return c == nil })
	if len(latest) > 0 {
		versions[len(versions)-1].contents = latest
	}
	if len(reports) == 0 {
		v, err := c.At(plan.Forever)
		if x.Err = cmp.Or(x.Err, err); v.Content != nil {
			versions = []version{{v.From, []*graph.Content{v.Content}}}
		}
	}
	return versions
}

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
