package impact

import (
	"maps"
	"slices"
)

// merge adds the report about another database. What a shared file changes in both is listed once.
func (r *Report) merge(other *Report) {
	identity := func(c *Change) [8]any {
		if c.Column != "" { // its definition may read differently in each
			return [8]any{c.Kind, c.Table, c.Path, c.Line, c.Column, c.To}
		}
		return [8]any{c.Kind, c.Table, c.Path, c.Line, c.Column, c.To, c.Was, c.Now}
	}
	positions := map[[8]any]int{}
	for i := range r.Changes {
		positions[identity(&r.Changes[i])] = i
	}
	for _, c := range other.Changes {
		if at, ok := positions[identity(&c)]; ok {
			r.Changes[at].merge(&c)
		} else {
			r.Changes = append(r.Changes, c)
		}
	}

	for _, u := range other.Uses {
		if !slices.ContainsFunc(r.Uses, func(have Use) bool { return have.Name == u.Name }) {
			r.Uses = append(r.Uses, u)
		}
	}
	maps.Copy(r.Owners, other.Owners)
	r.Problems, r.Gaps = union(r.Problems, other.Problems), union(r.Gaps, other.Gaps)
	r.risks, r.revisions = union(r.risks, other.risks), append(r.revisions, other.revisions...)
	replaces := r.replaces
	r.replaces = func(statement string) bool { return replaces(statement) || other.replaces(statement) }
}

// merge adds the effects that the same change has in another database.
func (c *Change) merge(other *Change) {
	if other.Level.rank() < c.Level.rank() {
		c.Level = other.Level
	}
	c.Broken, c.Uses = union(c.Broken, other.Broken), union(c.Uses, other.Uses)
	for _, a := range other.Affected {
		at := slices.IndexFunc(c.Affected, func(have Affected) bool { return have.Table == a.Table })
		if at < 0 {
			c.Affected = append(c.Affected, a)
			continue
		}
		have := &c.Affected[at]
		have.Columns, have.Rows = union(have.Columns, a.Columns), have.Rows || a.Rows
	}
}

// union appends to a list the elements of another one that it lacks.
func union[T comparable](list, more []T) []T {
	isListed := make(map[T]bool, len(list))
	for _, x := range list {
		isListed[x] = true
	}
	for _, x := range more {
		if !isListed[x] {
			list = append(list, x)
		}
	}
	return list
}

// count sets Files and Tables. What several databases have counts once.
func (r *Report) count() {
	seenFiles, seenTables := map[string]bool{}, map[string]bool{}
	for _, rev := range r.revisions {
		for _, f := range rev.files {
			if !seenFiles[f.Path] {
				r.Files++
			}
		}
		for _, f := range rev.files {
			seenFiles[f.Path] = true
		}
		for _, t := range rev.order {
			seenTables[t.name] = true
		}
	}
	r.Tables = len(seenTables)
}

// files returns those of all databases at the new revision.
func (r *Report) files() (all []*analyzed) {
	for _, rev := range r.revisions {
		all = append(all, rev.files...)
	}
	return all
}

// tablesNamed returns the table that a name in the database resolves to, in each database that has it.
func (r *Report) tablesNamed(stored string) (tables []*table) {
	for _, rev := range r.revisions {
		if t := rev.tables[rev.resolve(stored)]; t != nil {
			tables = append(tables, t)
		}
	}
	return tables
}
