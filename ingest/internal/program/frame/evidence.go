package frame

import "slices"

// This file has what programs show about the columns of tables without a schema. It tells which side of a join
// has a column.

// Having returns a table that is known to have some columns, and may have more.
func (f *Frame) Having(columns []string) *Frame {
	table := *f
	table.names = columns
	return &table
}

// passes reports whether an operation has a column if, and only if, its first input has.
func (f *Frame) passes(name string) bool {
	switch f.op {
	case aliasOp, filterOp, fillOp, distinctOp, tailOp:
		return true
	case withOp, renameOp, dropOp:
		return !slices.ContainsFunc(f.items, func(c *Column) bool {
			return indexOf(c.names, name) >= 0 || f.op != withOp && indexOf(c.ref.path, name) >= 0
		})
	}
	return f.op == joinOp && isSemi(f.text)
}

// originOf returns the first frame from which operations have only passed on a column.
func (f *Frame) originOf(name string) *Frame {
	for f.passes(name) {
		f = f.in
	}
	return f
}

// Needs calls found for each column that a table must have for the last operation of the frame to work.
func (f *Frame) Needs(found func(table, column string)) {
	if f.op != selectOp && f.op != groupOp && f.op != withOp && f.op != filterOp {
		return
	}
	for i, c := range f.expressions() {
		c.each(func(r *reference) {
			if len(r.path) > 1 || r.isWord || r.path[0] == "*" || f.mayBeLateral(i, r) {
				return
			}
			if origin := f.in.originOf(r.path[0]); origin.op == tableOp {
				found(origin.text, r.path[0])
			}
		})
	}
}

// mayBeLateral reports whether a reference in the item at a position may mean the alias of an earlier item.
func (f *Frame) mayBeLateral(position int, r *reference) bool {
	defines := func(c *Column) bool { return indexOf(c.names, r.path[0]) >= 0 }
	return r.of == nil && position < len(f.items) && slices.ContainsFunc(f.items[:position], defines)
}

// Listed returns the columns that the last operation of the frame names for its result.
func (f *Frame) Listed() (names []string) {
	for f.op == filterOp || f.op == fillOp {
		f = f.in
	}
	switch f.op {
	case opaqueOp:
		return f.names
	case selectOp, groupOp:
		for _, c := range slices.Concat(f.keys, f.items) {
			names = append(names, c.Names()...)
		}
	}
	return names
}

// ownerByEvidence returns the only source of a join whose table is known to have a column, or nil. Schemas count more.
func (w *writer) ownerByEvidence(b *block, name string) (owner *source) {
	for _, s := range b.sources {
		if isSemi(s.join) || name == "*" {
			continue
		}
		w.budget.Step(1)
		origin, known := s.frame.originOf(name), s.frame.Columns(w.known)
		has := known == nil && origin.op == tableOp && indexOf(origin.names, name) >= 0
		if indexOf(known, name) >= 0 || origin.op == withOp || has && owner != nil {
			return nil
		} else if has {
			owner = s
		}
	}
	return owner
}
