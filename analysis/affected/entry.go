package affected

import (
	"cmp"
	"slices"

	"headwater/graph"
	"headwater/internal/phrase"
)

// A Cause is why a node is affected.
type Cause uint8

// The causes. Those up to InputBreaks break a node.
const (
	NamesColumn Cause = iota // its task names a column that is gone
	ColumnCount              // a star gives its task other columns than it needs
	WrongType                // its task does with a column what the new type does not allow
	InputGone                // it reads a data store that is retired or renamed
	InputBreaks              // it reads something that breaks and has no rows of its own
	Schema                   // a star passes the change of a column on to it
	Stale                    // it, or something upstream, is no longer written
	Values                   // some of its columns are computed from changed data
	Rows                     // changed data decide which rows it has
)

// String returns the name of the cause in upper case, such as NAMES_COLUMN.
func (c Cause) String() string {
	return [...]string{"NAMES_COLUMN", "COLUMN_COUNT", "WRONG_TYPE", "INPUT_GONE", "INPUT_BREAKS", "SCHEMA", "STALE", "VALUES", "ROWS"}[c]
}

// A step is the last hop of a path by which the change reaches a node. Steps are immutable, so paths have no cycles.
type step struct {
	node  *state
	prev  *step // nil for a root
	task  graph.ID
	cause Cause
	depth int
	// reason, unless empty, replaces the general wording of the cause. It names the node before as input does.
	reason phrase.Phrase
	quote  *quote // nil unless the reason has a line
	// doubt is the first on the path, and doubted the node at which it arose.
	doubt   phrase.Phrase
	doubted *state
}

// before returns the previous step of a path. If that changes all of its node and has lost a tie, it returns the
// winner, so that a path begins with that of the node before.
func (s *step) before() *step {
	p := s.prev
	if p != nil && p.node.rank > 0 && slices.Contains(p.node.ties, p) {
		return p.node.step
	}
	return p
}

// Cause returns why the node is affected.
func (e *Entry) Cause() Cause { return e.step.cause }

// Task returns the process through which the change reaches the node, or the zero ID.
func (e *Entry) Task() graph.ID {
	if e.step.task.Kind() != graph.ProcessKind {
		return graph.ID{}
	}
	return e.step.task
}

// Distance returns the length of Path in hops.
func (e *Entry) Distance() (hops int) {
	for s := e.step; s.prev != nil; s = s.before() {
		if !s.node.deleted {
			hops++
		}
	}
	return hops
}

// Path returns the nodes from the root's data store or process to this one, without those that are deleted.
func (e *Entry) Path() []graph.ID {
	path := make([]graph.ID, 0, e.step.depth+1)
	for s := e.step; s != nil; s = s.before() {
		if !s.node.deleted || s.prev == nil {
			path = append(path, s.node.ID)
		}
	}
	slices.Reverse(path)
	return path
}

func (n *state) label() string {
	if n.Name.Name == "" { // its region has not responded
		return n.ID.String()
	}
	return n.Name.Name
}

// NoPriority is the priority of what feeds no core node.
const NoPriority = -1

// Prioritize sets the priority of each entry to the highest among the core nodes that it is, is written by, or feeds within the
// result. 0 is the highest.
func (r *Result) Prioritize(core map[graph.ID]int) {
	for _, n := range r.nodes {
		n.Priority = NoPriority
	}
	if len(core) == 0 {
		return
	}
	type seed struct {
		node     *state
		priority int
	}
	var seeds []seed
	add := func(node, id graph.ID) {
		if p, ok := core[id]; ok && p >= 0 {
			seeds = append(seeds, seed{r.nodes[node], p})
		}
	}
	for id := range r.nodes {
		add(id, id)
	}
	for _, f := range r.Flows {
		add(f.To, f.Task)
	}
	// The highest priorities go first, so each node is set once.
	slices.SortFunc(seeds, func(a, b seed) int { return cmp.Compare(a.priority, b.priority) })
	for _, s := range seeds {
		for queue := []*state{s.node}; len(queue) > 0; queue = queue[1:] {
			if n := queue[0]; n.Priority == NoPriority {
				n.Priority = s.priority
				for _, f := range n.Inputs {
					queue = append(queue, r.nodes[f.From])
				}
			}
		}
	}
}

// An OwnerGroup has the entries of one owner, in the order of the result. Owner is empty for those that have none.
type OwnerGroup struct {
	Owner           string
	Entries         []*Entry
	Breaks, Changes int
}

// ByOwner groups the entries. One with several owners is in the group of each. The owners for whom the most breaks come first,
// and the group without an owner last.
func (r *Result) ByOwner() []*OwnerGroup {
	groups, index := []*OwnerGroup{}, map[string]*OwnerGroup{}
	for _, e := range r.Entries {
		owners := e.Owners
		if len(owners) == 0 {
			owners = []string{""}
		}
		for _, owner := range owners {
			g := index[owner]
			if g == nil {
				g = &OwnerGroup{Owner: owner}
				groups, index[owner] = append(groups, g), g
			}
			g.Entries = append(g.Entries, e)
			switch {
			case e.Activity != graph.Active:
			case e.Effect == Breaks:
				g.Breaks++
			default:
				g.Changes++
			}
		}
	}
	slices.SortFunc(groups, func(a, b *OwnerGroup) int {
		return cmp.Or(graph.CompareBools(a.Owner == "", b.Owner == ""), cmp.Compare(b.Breaks, a.Breaks), cmp.Compare(a.Owner, b.Owner))
	})
	return groups
}

// InputsOf returns the nodes from which the change flows into an entry, sorted. Deleted data stores are replaced by their inputs.
func (r *Result) InputsOf(e *Entry) (inputs []graph.ID) {
	passed := map[graph.ID]bool{e.ID: true}
	for queue := slices.Clip(e.Inputs); len(queue) > 0; queue = queue[1:] {
		if n := r.nodes[queue[0].From]; !passed[n.ID] {
			if passed[n.ID] = true; n.deleted && !n.root {
				queue = append(queue, n.Inputs...)
			} else {
				inputs = append(inputs, n.ID)
			}
		}
	}
	return graph.SortedSet(inputs)
}
