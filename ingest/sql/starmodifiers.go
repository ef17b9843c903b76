package sql

import (
	"slices"
	"strings"

	"headwater/ingest/sql/syntax"
	"headwater/internal/problem"
)

// applyStarModifiers applies EXCEPT, REPLACE, RENAME and patterns to list[start:].
func (r *resolver) applyStarModifiers(x *syntax.Star, s *scope, list []outputColumn, start int) []outputColumn {
	x = r.exceptFields(x, s, list[start:])
	r.needModified(x, list[start:])
	kept := list[:start]
	replaced := make([]bool, len(x.Replace))
	unlisted := false // some columns are not known by name
	for _, o := range list[start:] {
		r.steps += len(x.Except) + len(x.Replace) + len(x.Rename)
		r.checkDeadline()
		if !r.starIncludes(x, o.name) {
			continue
		}
		if r.columns[o.col].flags&isStar != 0 {
			unlisted, o.col = true, r.remainingColumns(x, r.remainingFields(x, o.col))
		}
		for i := range x.Replace {
			if strings.EqualFold(x.Replace[i].Alias.Text, o.name) {
				o.col, replaced[i] = r.replacementColumn(&x.Replace[i], s), true
			}
		}
		for i := range x.Rename {
			if strings.EqualFold(x.Rename[i][0].Text, o.name) {
				o.name = x.Rename[i][1].Text
			}
		}
		kept = append(kept, o)
	}
	if len(kept) == start {
		r.addUnresolved(Unresolved{Span: x.Span, Name: "*"}.Because(problem.StarEmpty.New()))
	}
	if !unlisted {
		return kept
	}
	for i := range x.Replace {
		if !replaced[i] {
			kept = append(kept, outputColumn{x.Replace[i].Alias.Text, r.replacementColumn(&x.Replace[i], s), false})
		}
	}
	return r.appendRenamed(kept, start, x, s)
}

// exceptFields removes the fields that EXCEPT (s.a) names from the columns of a list. It returns the star without
// these entries.
func (r *resolver) exceptFields(x *syntax.Star, s *scope, list []outputColumn) *syntax.Star {
	if len(x.ExceptPaths) == 0 {
		return x
	}
	rest := *x
	rest.Except = slices.Clone(x.Except)
	for _, name := range x.ExceptPaths {
		r.steps += len(list) + len(x.Except)
		r.checkDeadline()
		path := r.assignedPath(name, s)
		if len(path) < 2 {
			continue
		}
		rest.Except = slices.DeleteFunc(rest.Except, func(id syntax.Ident) bool { return id == path[len(path)-1] })
		for i, o := range list {
			if strings.EqualFold(o.name, path[0].Text) {
				v := evaluator{resolver: r}.without(r.nestedIn(o.col), []string{strings.Join(textsOf(path[1:]), ".")})
				list[i].col = r.withValue(o.col, r.oneOf(Transformation, v))
			}
		}
	}
	return &rest
}

// remainingFields returns the column for the unknown fields of a struct, without those that a star excepts or replaces.
func (r *resolver) remainingFields(x *syntax.Star, c int32) int32 {
	col := r.columns[c]
	if !slices.ContainsFunc(col.deps, func(d dep) bool { return d.undivided }) {
		return c
	}
	for _, name := range x.Except {
		col.deps = r.depsWithout(col.deps, name.Text)
	}
	for i := range x.Replace {
		col.deps = r.depsWithout(col.deps, x.Replace[i].Alias.Text)
	}
	return r.newColumn(col)
}

// starIncludes reports whether EXCEPT and the pattern of a star leave a column in.
func (r *resolver) starIncludes(x *syntax.Star, name string) bool {
	for _, e := range x.Except {
		if strings.EqualFold(e.Text, name) {
			return false
		}
	}
	return x.Pattern == "" || name == "*" || r.matchesPattern(x.Pattern, name)
}

// replacementColumn returns the column for an item of REPLACE.
func (r *resolver) replacementColumn(it *syntax.SelectItem, s *scope) int32 {
	if s.sel != nil {
		return s.sel.exprColumn(r, it.Expr, it)
	}
	acc := r.acquire()
	defer r.release(acc)
	r.walkExpr(it.Expr, s, Identity, inItems, acc)
	return r.computedColumn(acc, column{node: -1, item: it})
}
