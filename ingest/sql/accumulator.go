package sql

// An accumulator collects what an expression depends on.
type accumulator struct {
	deps []dep // not normalized
	// IDs of the columns that it refers to
	inputs     []int32
	subqueries []int32 // node IDs of its subqueries
	flags      columnFlags
	masked     string
	compactAt  int // length of deps at which compact normalizes them again
	// shape is that of the values with the role Identity, and unshaped is set if one of them has none.
	shape    *shape
	unshaped bool
	byName   bool // their fields are not matched by position
}

// merge adds everything in b to a.
func (a *accumulator) merge(b *accumulator) {
	a.deps = append(a.deps, b.deps...)
	a.inputs = append(a.inputs, b.inputs...)
	a.subqueries = append(a.subqueries, b.subqueries...)
	a.flags |= b.flags
	if a.masked == "" {
		a.masked = b.masked
	}
}

// compact removes duplicates from the dependencies of a long expression.
func (a *accumulator) compact() {
	if len(a.deps) > 2048 && len(a.deps) > a.compactAt {
		a.deps = normalize(a.deps)
		a.compactAt = 2 * len(a.deps)
	}
}

// nextValue empties the accumulator, except for its subqueries.
func (a *accumulator) nextValue() {
	a.deps, a.inputs = a.deps[:0], a.inputs[:0]
	a.flags, a.masked, a.compactAt = 0, "", 0
	a.shape, a.unshaped, a.byName = nil, false, false
}

// acquire returns an empty accumulator. The caller should release it, and must not use it or its
// slices afterwards.
func (r *resolver) acquire() *accumulator {
	if n := len(r.freeAccumulators); n > 0 {
		a := r.freeAccumulators[n-1]
		r.freeAccumulators = r.freeAccumulators[:n-1]
		return a
	}
	return &accumulator{}
}

// release makes an accumulator available for reuse.
func (r *resolver) release(a *accumulator) {
	a.nextValue()
	a.subqueries = a.subqueries[:0]
	r.freeAccumulators = append(r.freeAccumulators, a)
}
