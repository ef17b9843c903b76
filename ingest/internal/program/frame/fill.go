package frame

// noteFilled records a column that an operation takes from a frame as one of each fillOp that has passed it on.
func (w *writer) noteFilled(of *Frame, r *reference) {
	name := r.path[0]
	if r.isWord || name == "*" {
		return
	}
	for f := of; f != nil && f.isFilled && f.passes(name); f = f.in {
		w.budget.Step(1)
		if f.op == fillOp && indexOf(w.fills[f], name) < 0 {
			w.fills[f] = append(w.fills[f], name)
		}
	}
}

// filled returns the operations that a fillOp amounts to. If the columns of its input are not known, it changes those
// that later operations name, and a condition without columns shows the call for the others.
func (w *writer) filled(f *Frame) *Frame {
	rows, names := f.in, f.in.Columns(w.known)
	if names == nil {
		rows, names = rows.Filter(f.line, Call(f.text, f.cond)), w.fills[f]
	}
	for i, name := range names {
		w.budget.Step(1)
		isAmbiguous := indexOf(names, name) < i || indexOf(names[i+1:], name) >= 0 // both sides of a join have it
		if !isAmbiguous {
			rows = rows.With(f.line, name, Call(f.text, Named(name), f.cond))
		}
	}
	return rows
}
