package affected

import (
	"headwater/graph"
	"headwater/graph/view"
)

// noteUnchecked records how a task without usable SQL uses retyped columns. Its flows do not show which operations it
// applies, or whether its outputs inherit the type.
func (s *search) noteUnchecked(root *view.Node, inputs []reader, stored []link) {
	if !changesFamily(root.Column, s.To) {
		return
	}
	r := s.result
	r.unchecked = append(r.unchecked, stored...)
	for _, in := range inputs {
		if len(in.outputs) == 0 { // it has no flows that could tell which columns it reads
			r.unchecked = append(r.unchecked, link{from: in.store, to: in.task, task: in.task})
		}
	}
}

// Unchecked returns the tasks that the change may break, or whose readers it may break, although the result does not
// say so. Their SQL is unknown, incomplete or withheld.
func (r *Result) Unchecked() (tasks []graph.ID) {
	if len(r.unchecked) == 0 {
		return nil
	}
	passesOn := map[graph.ID]bool{}
	for _, f := range r.Flows {
		passesOn[f.From] = true
	}
	for _, l := range r.unchecked {
		output := r.nodes[l.to.Base()]
		breaksAnyway := output != nil && output.Effect == Breaks
		isLastCopy := l.kinds == graph.Identity && !passesOn[l.to.Base()]
		if !breaksAnyway && !isLastCopy {
			tasks = append(tasks, l.task)
		}
	}
	return graph.SortedSet(tasks)
}
