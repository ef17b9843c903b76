// Package cost shares the cost of tasks among what they feed, and finds what is not worth its cost.
//
// Cost flows with the data: from a task to the data stores that it writes, and from a data store to the tasks and views that
// read it. A cycle counts as one node.
package cost

import (
	"slices"

	"headwater/analysis/dag"
	"headwater/graph/snapshot"
)

// The measures of cost. They are never added to each other.
const (
	// Reported is the cost that runs or the definitions of their tasks report, in the producers' unit.
	Reported = iota
	// RunTime is the duration of the runs that have no such cost, in seconds.
	RunTime
	measures
)

// An Amount has a value for each measure.
type Amount [measures]float64

func (a *Amount) add(o Amount) {
	a[Reported], a[RunTime] = a[Reported]+o[Reported], a[RunTime]+o[RunTime]
}

func (a Amount) split(parts int) Amount {
	return Amount{a[Reported] / float64(parts), a[RunTime] / float64(parts)}
}

// partOf returns the larger of the parts that an amount has of a total in either measure.
func (a Amount) partOf(total Amount) (part float64) {
	for m := range a {
		if total[m] > 0 {
			part = max(part, a[m]/total[m])
		}
	}
	return part
}

// A Model is a snapshot with the costs of its tasks.
type Model struct {
	// HasGaps is set if a region did not respond. The runs that seem to be missing may then be in that region.
	HasGaps bool

	graph *snapshot.Snapshot
	dag   *dag.DAG
	// spent has the cost of each process, by node.
	spent []Amount
	// byComponent has the cost of the tasks of each component of dag.
	byComponent []Amount
	total       Amount
	// tasks counts the processes that move data or have a cost, and costed the latter.
	tasks, costed int
	// ended counts the deleted processes with a cost, and endedCost sums that up. They feed nothing, so nothing shares it.
	ended     int
	endedCost Amount
}

// NewModel returns the model of a snapshot. It takes ownership of spent, which has an element for each node.
func NewModel(s *snapshot.Snapshot, spent []Amount) *Model {
	return (&Model{graph: s}).without(nil).WithCosts(spent)
}

// WithCosts is like NewModel for the same snapshot, but much faster. A model whose costs are nil serves only for this.
func (m *Model) WithCosts(spent []Amount) *Model {
	s := m.graph
	m = &Model{graph: s, dag: m.dag, spent: spent}
	if spent == nil {
		return m
	}
	for n := range snapshot.Node(len(spent)) {
		if spent[n] != (Amount{}) && s.Deleted(n) {
			m.ended++
			m.endedCost.add(spent[n])
			spent[n] = Amount{}
		}
	}
	for n := range s.Processes() {
		// Such a process is mostly the parent of others, such as a DAG, and takes its time by waiting for them.
		isolated := len(s.Reads(n))+len(s.Writes(n))+len(s.Before(n))+len(s.After(n)) == 0
		if isolated {
			spent[n][RunTime] = 0
		}
		if m.total.add(spent[n]); spent[n] != (Amount{}) {
			m.costed++
		} else if isolated {
			continue
		}
		m.tasks++
	}
	m.sumComponents()
	return m
}

// without returns the model in which some tasks need no data from some of their inputs. inactive may be nil.
func (m *Model) without(inactive func(store, task snapshot.Node) bool) *Model {
	s, next := m.graph, *m
	next.dag = dag.New(s.Len()+s.Hubs(), func(list []snapshot.Node, n snapshot.Node) []snapshot.Node {
		from := len(list)
		list = m.fed(list, n)
		switch {
		case s.IsProcess(n):
			list = m.waiting(list, n)
		case s.IsDataStore(n) && inactive != nil:
			active := slices.DeleteFunc(list[from:], func(to snapshot.Node) bool { return s.IsProcess(to) && inactive(n, to) })
			list = list[:from+len(active)]
		}
		return list
	})
	if m.spent != nil {
		next.sumComponents()
	}
	return &next
}

func (m *Model) sumComponents() {
	m.byComponent = make([]Amount, m.dag.Len())
	for n, spent := range m.spent {
		if spent != (Amount{}) && m.graph.IsProcess(snapshot.Node(n)) {
			m.byComponent[m.dag.Component[n]].add(spent)
		}
	}
}

// fed appends the nodes that get data from one.
func (m *Model) fed(list []snapshot.Node, n snapshot.Node) []snapshot.Node {
	s := m.graph
	if s.IsProcess(n) {
		for _, store := range s.Writes(n) {
			if !s.Deleted(store) || len(s.Readers(store)) > 0 {
				list = append(list, store)
			}
		}
		return list
	}
	if s.IsDataStore(n) {
		list = append(list, s.Readers(n)...)
	}
	// A flow that a process reports is among its reads and writes.
	withoutProcess := func(f snapshot.Flow) bool { return !s.IsProcess(f.By) }
	for _, f := range s.Targets(n) {
		if s.IsHub(f.Node) && slices.ContainsFunc(s.Targets(f.Node), withoutProcess) || !s.IsHub(f.Node) && withoutProcess(f) {
			list = append(list, f.Node)
		}
	}
	return list
}

// waiting appends the processes that run after one.
func (m *Model) waiting(list []snapshot.Node, process snapshot.Node) []snapshot.Node {
	for _, n := range m.graph.After(process) {
		if !m.graph.Deleted(n) {
			list = append(list, n)
		}
	}
	return list
}

// own returns the cost of a task, or the part that a data store has of the costs of its writers.
func (m *Model) own(n snapshot.Node) (a Amount) {
	if m.graph.IsProcess(n) {
		return m.spent[n]
	}
	for _, writer := range m.graph.Writers(n) {
		a.add(m.spent[writer].split(len(m.graph.Writes(writer))))
	}
	return a
}

// exists reports whether a node is a data store or process that is not deleted.
func (m *Model) exists(n snapshot.Node) bool { return !m.graph.IsHub(n) && !m.graph.Deleted(n) }

// storesIn appends the data stores of a component that exist.
func (m *Model) storesIn(list []snapshot.Node, c int32) []snapshot.Node {
	for _, n := range m.dag.Members(c) {
		if m.graph.IsDataStore(n) && m.exists(n) {
			list = append(list, n)
		}
	}
	return list
}
