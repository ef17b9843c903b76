package impact

import (
	"cmp"
	"path"
	"regexp"
	"slices"
	"strings"
)

// AddDownstream is AddOutside for what is not known to fail. It leaves the level as it is.
func (c *Change) AddDownstream(list []Outside) {
	for _, o := range list {
		if !slices.ContainsFunc(c.Outside, func(have Outside) bool { return have.String() == o.String() }) {
			c.Outside = append(c.Outside, o)
		}
	}
}

// AddBroken records that something outside of the repository fails, which makes the change a breaking one. Call it
// after AddDownstream, whose entries have the columns. What fails comes first.
func (c *Change) AddBroken(o Outside) {
	isListed := false
	for i := range c.Outside {
		have := &c.Outside[i]
		if have.Namespace == o.Namespace && have.Name == o.Name && have.Region == o.Region {
			have.Breaks, isListed = cmp.Or(have.Breaks, o.Breaks), true
		}
	}
	if !isListed {
		c.Outside = append(c.Outside, o)
	}
	slices.SortStableFunc(c.Outside, func(a, b Outside) int {
		return cmp.Compare(min(len(b.Breaks), 1), min(len(a.Breaks), 1))
	})
	c.Level = Breaking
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
	name := "." + strings.ToLower(stored)
	isRemoved := slices.ContainsFunc(r.Changes, func(c Change) bool {
		return c.Kind == TableRemoved && strings.HasSuffix(name, "."+strings.ToLower(c.Table))
	})
	t := r.revision.tables[r.revision.resolve(stored)]
	if isRemoved || t == nil {
		return isRemoved
	}
	return t.unknown || slices.ContainsFunc(t.writes, func(w write) bool { return !w.file.isMigration || !t.declared })
}

// Redefines reports whether a file with a change drops, creates or alters an object of a database, such as a view, a
// routine or a constraint. name is the last part of its name.
func (r *Report) Redefines(name string) bool {
	statement := regexp.MustCompile(`(?is)\b(drop|create|alter)\s+(or\s+replace\s+|materialized\s+)*` +
		`(view|function|procedure|trigger|policy|rule|constraint|foreign\s+key|column)\s+(if\s+exists\s+)?` +
		`([^\s;(]+\s*,\s*)*([^\s;(]*\W)?` + regexp.QuoteMeta(name) + `\b`)
	return slices.ContainsFunc(r.revision.files, func(f *analyzed) bool {
		isChanged := slices.ContainsFunc(r.Changes, func(c Change) bool { return c.Path == f.Path })
		return isChanged && statement.MatchString(f.SQL)
	})
}

// Cascades reports whether the file of a change may drop the objects that depend on what it removes. Django always
// does.
func (r *Report) Cascades(c *Change) bool {
	isDjango := path.Ext(c.Path) == ".py" && path.Base(path.Dir(c.Path)) == "migrations"
	return isDjango || slices.ContainsFunc(r.revision.files, func(f *analyzed) bool {
		return f.Path == c.Path && cascade.MatchString(f.SQL)
	})
}

// cascade matches a DROP with that keyword.
var cascade = regexp.MustCompile(`(?i)\bdrop\b[^;]*\bcascade\b`)

// verb says what a change does to something outside of the repository.
func (o Outside) verb() string {
	if o.Breaks != "" {
		return "breaks"
	}
	return "affects"
}
