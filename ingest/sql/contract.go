package sql

// This file replaces the transient tables among the sources of a write by their contents.

import (
	"slices"
	"strings"
)

// contractTarget returns a copy of a target whose sources have their last names. The contents of transient tables
// replace references to them.
func (r *resolver) contractTarget(t *Target, from viewpoint) *Target {
	f := *t
	f.sets = make([]depSet, len(t.columns))
	f.Outputs = slices.Clone(t.Outputs)
	for i, c := range t.columns {
		if r.expired(t.Statement) {
			break
		}
		at := from
		if t.Outputs[i].Star {
			at.starOf = t
		}
		f.sets[i] = r.contractDeps(r.columns[c].deps, at)
		if !r.allowFlows(t.Statement, &f.Outputs[i], f.sets[i]) {
			break
		}
		f.Outputs[i].Sources = r.sourcesOf(f.sets[i])
		if !f.Outputs[i].Star {
			f.Outputs[i].Fields = r.outputFields(nested{deps: f.sets[i], shape: r.columns[c].shape})
		}
	}
	f.deps = r.contractDeps(t.deps, from)

	// A transient input passes on its own inputs, its steps and what its rows depend on.
	f.Inputs = nil
	for _, in := range t.Inputs {
		r.steps += len(f.Inputs) + len(f.deps)
		if r.expired(t.Statement) {
			break
		}
		source := r.read(in.id, from)
		if source.isListed {
			f.Inputs = appendUnique(f.Inputs, r.tables[source.table])
		}
		if !source.isTransient {
			continue
		}
		contents := source.contents
		f.Via = appendUnique(f.Via, in)
		f.Steps = mergeUnique(r, f.Steps, contents.steps)
		f.Via = mergeUnique(r, f.Via, contents.via)
		f.Inputs = mergeUnique(r, f.Inputs, contents.inputs)
		f.deps = appendRowDeps(slices.Clone(f.deps), contents.deps, Identity)
	}
	f.Steps = append(f.Steps, t)
	f.deps = normalize(slices.Clone(f.deps))
	f.Dependencies = r.sourcesOf(f.deps)
	return &f
}

// appendUnique appends x to a list, unless it is there already.
func appendUnique[T comparable](to []T, x T) []T {
	if slices.Contains(to, x) {
		return to
	}
	return append(to, x)
}

// mergeUnique appends to a list what it does not have yet of another list without duplicates. It stops when the work
// limit for temporary tables is reached, which contractFlows reports.
func mergeUnique[T comparable](r *resolver, to, from []T) []T {
	if len(to) == 0 && r.allowContraction(len(from)) {
		return slices.Clip(from)
	}
	for _, x := range from {
		if !r.allowContraction(len(to)) {
			break
		}
		to = appendUnique(to, x)
	}
	return to
}

// contractDeps gives columns their last names, and replaces those that are gone by their contents.
func (r *resolver) contractDeps(s depSet, from viewpoint) depSet {
	isChanged := func(d dep) bool {
		info := &r.infos[r.baseColumns[d.base].table]
		return len(info.tenures) > 0 || info.contents != nil
	}
	if !slices.ContainsFunc(s, isChanged) {
		return s
	}
	var out []dep
	for _, d := range s {
		b := r.baseColumns[d.base]
		source := r.read(b.table, from)
		path, isDropped := r.finalPath(source.object, b.path, from.at)
		if path == "*" && source.object != nil && source.object.isEditedAfter(from.at) {
			d.renamed = true
		}
		if source.contents != nil && (source.isTransient || isDropped) {
			var deps depSet
			if path == "*" && from.starOf != nil {
				deps = r.starContents(source.contents, from.starOf, d)
			} else {
				deps = r.contentsOf(source.contents, path)
			}
			if r.allowContraction(len(deps)) {
				out = r.appendDepsInRoles(out, deps, d)
			}
		}
		if !source.isListed || isDropped {
			continue
		}
		if source.table != b.table || path != b.path {
			d.base = r.internColumn(source.table, path)
		}
		out = append(out, d)
	}
	return normalize(out)
}

// contentsOf returns the dependencies of a column of a temporary table. The path "*" means all
// columns.
func (r *resolver) contentsOf(c *tableContents, path string) depSet {
	if !r.allowContraction(len(c.names)) {
		return nil
	}
	var out []dep
	for i, n := range c.names {
		switch {
		case strings.EqualFold(n, path):
			out = append(out, c.sets[i]...)
		case path == "*":
			for _, d := range c.sets[i] {
				out = append(out, d.inRoles(d.kinds))
			}
		case n == "*":
			// A star of an unknown table or struct may have supplied the column, under the same name.
			out = append(out, r.fieldAt(nested{deps: c.sets[i]}, path).deps...)
		case isWithin(path, n):
			out = append(out, r.fieldAt(nested{deps: c.sets[i]}, path[len(n)+1:]).deps...)
		}
	}
	return normalize(out)
}

// isWithin reports whether a path leads to a field of a column.
func isWithin(path, column string) bool {
	return len(path) > len(column) && path[len(column)] == '.' && strings.EqualFold(path[:len(column)], column)
}

// addContents adds the rows that a flow writes to the contents of its table.
func (r *resolver) addContents(f *Target) {
	info := &r.infos[f.Table.id]
	if info.contents == nil || f.replacesRows() {
		info.contents = &tableContents{}
	}
	info.contents = r.unionOf(info.contents, contentsFrom(f))
}

// contentsFrom returns the rows that a flow writes.
func contentsFrom(f *Target) *tableContents {
	c := &tableContents{sets: f.sets, deps: f.deps, inputs: f.Inputs, via: f.Via, steps: f.Steps}
	for _, o := range f.Outputs {
		c.names = append(c.names, o.Name)
	}
	return c
}
