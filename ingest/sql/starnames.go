package sql

// A star over a table with unknown columns is one output, whose source is the column "*" of that table. This file
// tracks whether the columns keep their names on the way (Source.KeepsFields), and which are left out (Source.Removed).

import (
	"slices"
	"strings"

	"headwater/ingest/sql/syntax"
)

// isTableStar reports whether a column stands for the unknown columns of tables.
func (r *resolver) isTableStar(c int32) bool {
	return c >= 0 && r.columns[c].flags&isStar != 0 && slices.ContainsFunc(r.columns[c].deps, r.isWholeRow)
}

func (r *resolver) isWholeRow(d dep) bool { return r.baseColumns[d.base].path == "*" }

// withoutNames returns a column like c. If that is a star, it is no longer known under which names its columns arrive.
func (r *resolver) withoutNames(c int32) int32 {
	if !r.isTableStar(c) {
		return c
	}
	col := r.columns[c]
	col.deps = renamedDeps(col.deps)
	return r.newColumn(col)
}

func renamedDeps(s depSet) depSet {
	s = slices.Clone(s)
	for i := range s {
		s[i].renamed = true
	}
	return s
}

// withoutColumns returns a column like c. If that is a star, it lacks some columns.
func (r *resolver) withoutColumns(c int32, names []string) int32 {
	if len(names) == 0 || !r.isTableStar(c) {
		return c
	}
	if len(r.removedPaths)+len(names) > maxRemovedPaths {
		return r.withoutNames(c)
	}
	col := r.columns[c]
	for _, name := range names {
		col.deps = r.depsWithout(col.deps, name)
	}
	return r.newColumn(col)
}

// remainingColumns returns the column for the unknown columns of a table that a star with modifiers copies unchanged.
func (r *resolver) remainingColumns(x *syntax.Star, c int32) int32 {
	if x.Pattern != "" {
		return r.withoutNames(c)
	}
	names := textsOf(x.Except)
	for i := range x.Rename {
		names = append(names, x.Rename[i][0].Text)
	}
	return r.withoutColumns(c, names)
}

// appendRenamed appends the columns that a star renames, unless the list has them because a schema does.
func (r *resolver) appendRenamed(list []outputColumn, start int, x *syntax.Star, s *scope) []outputColumn {
	isOpen := func(o outputColumn) bool { return r.isTableStar(o.col) }
	if len(x.Rename) == 0 || !slices.ContainsFunc(list[start:], isOpen) {
		return list
	}
	open := &relation{table: -1, node: -1}
	r.inheritOpenSources(open, s, []syntax.SelectItem{{Expr: x}})
	for _, pair := range x.Rename {
		r.steps += len(list)
		hasNewName := func(o outputColumn) bool { return strings.EqualFold(o.name, pair[1].Text) }
		if slices.ContainsFunc(list[start:], hasNewName) {
			continue
		}
		if c := r.openColumn(open, pair[0].Text, pair[0]); c >= 0 {
			list = append(list, outputColumn{name: pair[1].Text, col: c})
		}
	}
	return list
}

// keepsNames reports whether a write gives the columns of a star their own names, instead of matching them by position.
func (w *tableWrite) keepsNames() bool {
	switch x := w.tree.(type) {
	case *syntax.Insert:
		return x.ByName || x.Target == nil
	case *syntax.CreateTable:
		return len(x.Columns) == 0 && w.mode != "INSERT"
	case *syntax.CreateView:
		return len(x.Columns) == 0
	}
	return w.mode == "QUERY" || w.mode == "CREATE" || w.mode == "CLONE"
}

// isPartlySkipped reports whether the parser has skipped a part of the current statement, such as ClickHouse's APPLY,
// that may give the columns of a star other names.
func (r *resolver) isPartlySkipped() bool {
	return r.current != nil && len(r.current.Tree.Warnings) > 0
}

// assignedByPosition returns what an action of MERGE writes that takes the source's columns in their order.
func (r *resolver) assignedByPosition(a *syntax.MergeAction, rows *scope, target *relation) (all []assignedColumn) {
	var names []string
	for _, n := range a.Columns {
		names = append(names, lastPart(n))
	}
	if names == nil && len(target.openSources) == 0 {
		names = target.names
	}
	for i, o := range r.expandStar(&syntax.Star{Span: a.Span}, rows, r.acquireList()) {
		if o.name == "*" { // the positions after it are not known
			names = nil
		} else if i < len(names) {
			o.name = names[i]
		}
		all = append(all, assignedColumn{o.name, r.withoutNames(o.col), a})
	}
	return all
}

// starContents is contentsOf for the unknown columns of a temporary table, which a star of t copies. The columns that
// t names, or that the star leaves out, are not among these.
func (r *resolver) starContents(c *tableContents, t *Target, star dep) (out depSet) {
	if !r.allowContraction(len(c.names) * len(t.Outputs)) {
		return nil
	}
	removed := r.removedFrom(star)
	for i, name := range c.names {
		isNamed := slices.ContainsFunc(t.Outputs, func(o Output) bool { return strings.EqualFold(o.Name, name) })
		switch {
		case name == "*":
			out = append(out, c.sets[i]...)
		case star.renamed || !isNamed && !slices.Contains(removed, lower(name)):
			for _, d := range c.sets[i] {
				out = append(out, d.inRoles(d.kinds))
			}
		}
	}
	return normalize(out)
}

// isEditedAfter reports whether a column of an object is renamed or dropped after a position in the script.
func (o *object) isEditedAfter(at int32) bool {
	return slices.ContainsFunc(o.edits, func(e columnEdit) bool { return e.at >= at })
}

// hasEditedStar reports whether a write has a star, and the script changes columns of its table.
func (e event) hasEditedStar() bool {
	isEdited := len(e.object.edits)+len(e.object.additions) > 0
	return isEdited && slices.ContainsFunc(e.target.Outputs, func(o Output) bool { return o.Star })
}

// finalStar returns the dependencies of a star that has filled an object at a position, once its columns have changed.
func (r *resolver) finalStar(s depSet, o *object, at int32) depSet {
	if o.isEditedAfter(at) {
		return renamedDeps(s)
	}
	for _, added := range o.additions {
		if added.at > at {
			s = r.depsWithout(s, added.to)
		}
	}
	return s
}
