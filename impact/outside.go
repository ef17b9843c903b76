package impact

import (
	"cmp"
	"iter"
	"path"
	"slices"
	"strings"

	"headwater/impact/internal/ddl"
	"headwater/ingest/sql/syntax"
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
	return isRemoved || slices.ContainsFunc(r.tablesNamed(stored), func(t *table) bool {
		fills := func(w write) bool { return !w.file.isMigration || !t.declared }
		return t.unknown || slices.ContainsFunc(t.writes, fills)
	})
}

// HasColumn reports whether a table that the repository defines has a column, or may have it.
func (r *Report) HasColumn(stored, column string) bool {
	lacks := func(t *table) bool {
		_, ok := t.index[strings.ToLower(column)]
		return !ok && !t.open && !t.unknown
	}
	tables := r.tablesNamed(stored)
	return len(tables) > 0 && !slices.ContainsFunc(tables, lacks)
}

// changedStatements yields the words of each statement in the files of some changes.
func (r *Report) changedStatements(changes ...Change) iter.Seq[[]string] {
	isChanged := map[string]bool{}
	for i := range changes {
		isChanged[changes[i].Path] = true
	}
	return func(yield func([]string) bool) {
		for _, f := range r.files() {
			if !isChanged[f.Path] {
				continue
			}
			for _, words := range f.statementWords() {
				if !yield(words) {
					return
				}
			}
		}
	}
}

// statementWords returns the words of each statement, without comments and literals. The result is cached, and must not
// be modified.
func (f *analyzed) statementWords() [][]string {
	f.splitOnce.Do(func() { f.words = ddl.Words(syntax.Template(f.SQL, f.Script.Dialect)) })
	return f.words
}

// Redefines reports whether a file with a change drops, creates or alters an object of a database, such as a view, a
// routine or a constraint. name is the last part of its name.
func (r *Report) Redefines(name string) bool {
	const maxWords = 4 // as in IF EXISTS schema.name
	for words := range r.changedStatements(r.Changes...) {
		for o := range ddl.Objects(words) {
			if o.Kind == "table" || o.Kind == "schema" { // their names begin those of other objects
				continue
			}
			names := o.Rest
			if words[0] != "drop" { // which may have a list
				names = names[:min(len(names), maxWords)]
			}
			if slices.Contains(names, strings.ToLower(name)) {
				return true
			}
		}
	}
	return false
}

// Cascades reports whether the file of a change may drop the objects that depend on what it removes. Django always
// does.
func (r *Report) Cascades(c *Change) bool {
	for words := range r.changedStatements(*c) {
		if slices.Contains(words, "drop") && slices.Contains(words, "cascade") {
			return true
		}
	}
	return path.Ext(c.Path) == ".py" && path.Base(path.Dir(c.Path)) == "migrations"
}

// verb says what a change does to something outside of the repository.
func (o Outside) verb() string {
	if o.Breaks != "" {
		return "breaks"
	}
	return "affects"
}
