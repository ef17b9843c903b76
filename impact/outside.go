package impact

import (
	"slices"
	"strings"
)

// AddBroken adds something outside of the repository that fails, which makes the change a breaking one. Call it before
// AddDownstream.
func (c *Change) AddBroken(o Outside) {
	c.AddDownstream([]Outside{o})
	c.Level = Breaking
}

// AddDownstream is AddOutside for what is not known to fail. It leaves the level as it is.
func (c *Change) AddDownstream(list []Outside) {
	for _, o := range list {
		isKnown := func(have Outside) bool {
			isSameNode := have.Namespace == o.Namespace && have.Name == o.Name && have.Region == o.Region
			return isSameNode && (have.Breaks != "" && o.Breaks == "" || have.String() == o.String() && have.Breaks == o.Breaks)
		}
		if !slices.ContainsFunc(c.Outside, isKnown) {
			c.Outside = append(c.Outside, o)
		}
	}
}

// AddGap adds one to Gaps, unless the report has it already.
func (r *Report) AddGap(gap string) {
	if !slices.Contains(r.Gaps, gap) && !slices.Contains(r.KnownDoubts, gap) {
		r.Gaps = append(r.Gaps, gap)
	}
}

// Builds reports whether the repository has a query that fills a table of the database, or removes the table. It does
// not build one that its migrations only define.
func (r *Report) Builds(stored string) bool {
	t := r.revision.tables[r.revision.resolve(stored)]
	if t == nil {
		return slices.ContainsFunc(r.Changes, func(c Change) bool {
			return c.Kind == TableRemoved && strings.HasSuffix("."+strings.ToLower(stored), "."+strings.ToLower(c.Table))
		})
	}
	return t.unknown || slices.ContainsFunc(t.writes, func(w write) bool { return !w.file.isMigration || !t.declared })
}

// Mentions reports whether a file with a change has the first word of an object's name, as one does that drops it.
func (r *Report) Mentions(object string) bool {
	word, _, _ := strings.Cut(strings.ToLower(object), " ")
	return slices.ContainsFunc(r.revision.files, func(f *analyzed) bool {
		isChanged := slices.ContainsFunc(r.Changes, func(c Change) bool { return c.Path == f.Path })
		return isChanged && strings.Contains(strings.ToLower(f.SQL), word)
	})
}

// verb says what a change does to something outside of the repository.
func (o Outside) verb() string {
	if o.Breaks != "" {
		return "breaks"
	}
	return "affects"
}
