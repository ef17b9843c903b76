package impact

// A change may repair a model that was not understood. Which columns the model has lost is then not known, but it does
// not matter if it has all that its readers ask for.

import (
	"slices"
	"strings"

	"headwater/ingest/sql"
)

// addRepairs adds a change for each such model, and returns their paths.
func (c *comparison) addRepairs() map[string]bool {
	repaired := map[string]bool{}
	if c.new.Existing != nil { // only the names of lost columns can be looked up on the server
		return repaired
	}
	for _, f := range c.old.files {
		t := c.new.tables[c.new.resolve(f.Table)]
		if f.Table == "" || t == nil || t.model() != f.Path {
			continue
		}
		hasChanged := slices.ContainsFunc(f.problemsSince(c.new), func(p Problem) bool { return p.Changed })
		if hasChanged && c.servesReaders(t, map[*table]bool{}) {
			repaired[f.Path] = true
			const how = "may differ, since the model was not understood before"
			c.add(Change{Kind: RowsChanged, Table: t.name, Now: how, Path: f.Path, Line: 1, MayLoseColumns: true})
		}
	}
	return repaired
}

// servesReaders reports whether all columns of a table are known, and include those that are read. The same must hold
// for the tables to which a star has passed on unknown columns.
func (c *comparison) servesReaders(t *table, isVisited map[*table]bool) bool {
	if isVisited[t] {
		return true
	}
	isVisited[t] = true
	isUsed := slices.ContainsFunc(c.new.Uses, func(u Use) bool { return c.reads(&u, t.name, "") })
	isUnclear := slices.ContainsFunc(t.writes, func(w write) bool { return !c.new.knowsColumns(w.file) })
	if t.open || isUsed || isUnclear {
		return false
	}
	for k := range c.readers {
		if column, ok := strings.CutPrefix(k, key(t.name, "")); ok && column != "" && t.column(column) == nil {
			return false
		}
	}

	// A name that the table lacks could be taken for a column of another input, unless these are all known.
	isOpen := func(name string) bool { return c.new.tables[name] == nil || c.new.tables[name].open }
	isMissing := func(u sql.Unresolved) bool { return u.IsMissing() }
	for _, by := range c.readers[key(t.name, "")] {
		reader, was := c.new.tables[c.new.resolve(by.Table)], c.old.tables[c.old.resolve(by.Table)]
		for _, w := range reader.writes {
			f := w.file
			if slices.ContainsFunc(f.inputs, isOpen) || slices.ContainsFunc(f.Unresolved, isMissing) {
				return false
			}
		}
		if was != nil && was.open && !c.servesReaders(reader, isVisited) {
			return false
		}
	}
	return true
}
