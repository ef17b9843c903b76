package region

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"sync"
	"sync/atomic"

	"headwater/graph"
	"headwater/graph/plan"
	"headwater/graph/view"
	"headwater/internal/cluster/call"
	"headwater/internal/cluster/shared"
	"headwater/internal/cluster/touched"
	"headwater/internal/columntype"
	"headwater/region/internal/reconcile"
	"headwater/region/log"
)

// learning is the state of what a node learns from other regions; see package shared.
type learning struct {
	// turn is held while schemas are learned.
	turn sync.Mutex
	// any is set once the state of the log has a learned schema.
	any atomic.Bool
	// offset is that of the last entry with something that was learned.
	offset atomic.Uint64
}

// The state of the log has a learnedSchemas in JSON under learnedPrefix and the ID of a node.
const learnedPrefix, learnedEnd = "learned/", "learned0"

// learnedSchemas are the schemas that all regions together have had for a data store, while the region's own were others.
type learnedSchemas struct {
	// Name is the name on the border. They are stored under the one that it resolves to in the region.
	Name string `json:"name"`
	// History is oldest first.
	History []learnedSchema `json:"history"`
	// Same is the ID of another node of the region that is the same data store, if any.
	Same string `json:"same,omitempty"`
	// Aliases are the targets that the name has in other regions. They are stored under the name itself.
	Aliases []graph.Name `json:"aliases,omitempty"`
}

// A learnedSchema counts from a time on. Without columns, the region's own do.
type learnedSchema struct {
	From    int64    `json:"from"`
	Columns []string `json:"columns"`
}

// maxLearnedSchemas is how many schemas of a data store are kept, the newest ones.
const maxLearnedSchemas = 16

func (l *learnedSchemas) current() []string {
	if len(l.History) == 0 {
		return nil
	}
	return l.History[len(l.History)-1].Columns
}

func readLearned(state *log.Txn, id graph.ID) (l learnedSchemas, err error) {
	if b := state.Get(learnedPrefix + id.String()); b != nil {
		err = json.Unmarshal(b, &l)
	}
	return l, errors.Join(err, state.Err())
}

// openLearned finds out whether anything has been learned.
func (n *Node) openLearned() error {
	state := n.log.BeginReading()
	state.Scan(learnedPrefix, learnedEnd, func(string, []byte) bool {
		n.learning.any.Store(true)
		return false
	})
	return state.Err()
}

// Share makes a server answer the methods with which regions learn from each other.
func (n *Node) Share(s *call.Server) {
	shared.Learn.Handle(s, n.learn)
	shared.Learned.Handle(s, n.learnedNames)
	shared.OmittedFlows.Handle(s, func(ctx context.Context, _ bool) ([][2][]graph.ID, error) { return n.OmittedFlows(ctx) })
	shared.FindSeries.Handle(s, n.findSeries)
	shared.LearnSeries.Handle(s, n.learnSeries)
	shared.StoreDates.Handle(s, n.storeDates)
	shared.AliasesAround.Handle(s, n.aliasesAround)
	shared.LearnAliases.Handle(s, n.learnAliases)
	touched.Method.Handle(s, n.Touched)
	shared.Lives.Handle(s, n.lives)
	shared.Settle.Handle(s, n.settle)
	shared.Pending.Handle(s, n.reconciler.Find)
	if d := n.reconciler.Delegation; d != nil {
		shared.ChangedJobs.Handle(s, d.Changed)
		shared.ReadJobs.Handle(s, d.Read)
		shared.ConcludeJobs.Handle(s, n.concludeJobs)
	}
	shared.GetProgress.Handle(s, func(ctx context.Context, wait bool) (p shared.Progress, err error) {
		p.Learned = n.learning.offset.Load()
		if wait {
			err = n.Settle(ctx)
		}
		p.Revision = n.mark().Revision
		return p, err
	})
}

// NoteLearned records that the latest events follow from what other regions know, so that gateways wait for them too.
func (n *Node) NoteLearned() { n.learning.offset.Store(n.Receipt().Offset) }

// concludeJobs implements shared.ConcludeJobs.
func (n *Node) concludeJobs(ctx context.Context, c shared.JobConclusions) (bool, error) {
	if err := n.CanAppend(); err != nil {
		return false, err
	}
	offset, err := n.reconciler.Delegation.Conclude(ctx, c)
	if offset != 0 {
		n.learning.offset.Store(offset)
	}
	return true, err
}

// columnsAt returns the columns that a data store had at a time in all regions, as far as they are known, and until when. If none
// were known then, they are the first that became known. id is what its name resolves to.
func (n *Node) columnsAt(ctx context.Context, name graph.Name, id graph.ID, at int64) (columns []string, until int64, err error) {
	columns, until, err = n.ownColumnsAt(ctx, name, id, at)
	if err != nil || !n.learning.any.Load() {
		return columns, until, err
	}
	learned, err := readLearned(n.log.BeginReading(), id)
	if err != nil || len(learned.History) == 0 {
		return columns, until, err
	}
	history := learned.History
	i := max(0, len(history)-1)
	for i > 0 && history[i].From > at {
		i--
	}
	next := int64(plan.Forever)
	if i+1 < len(history) {
		next = history[i+1].From
	}
	switch {
	case history[i].From > at && len(columns) > 0:
		return columns, min(until, history[i].From), nil
	case history[i].Columns == nil:
		return columns, min(until, next), nil
	}
	return history[i].Columns, next, nil
}

// learn implements shared.Learn. It stores the schemas that SQL needs, and has that derived again.
func (n *Node) learn(ctx context.Context, schemas []shared.Schema) (dropped []graph.ID, err error) {
	n.learning.turn.Lock()
	defer n.learning.turn.Unlock()
	v, err := n.store.View(ctx, view.At{})
	if err != nil {
		return nil, err
	}
	defer func() { err = errors.Join(err, v.Close()) }()
	d := log.Delivery{State: n.log.BeginBeside()}
	var joined []graph.ID
	defer func() { n.reconciler.Joined(joined) }()
	for _, s := range schemas {
		node, err := v.Resolve(ctx, s.Name)
		if err != nil {
			return nil, err
		}
		changed, err := n.learnSchema(ctx, v, d.State, node, s)
		if err != nil {
			return nil, err
		}
		isJoined, err := learnSame(ctx, v, d.State, node, s)
		if err != nil {
			return nil, err
		}
		if isJoined {
			joined = append(joined, node)
		}
		if changed || isJoined {
			d.Events = append(d.Events, []graph.Delta{{Task: graph.RederiveUsers, Node: node, Time: s.Since}})
		}
		deletions, err := view.StoredDeletions(v, s.Name)
		if err != nil {
			return nil, err
		}
		if len(deletions) > 0 {
			dropped = append(dropped, s.Name)
		}
	}
	return dropped, n.appendLearned(ctx, d)
}

// appendLearned appends what has been learned, if anything.
func (n *Node) appendLearned(ctx context.Context, d log.Delivery) error {
	if len(d.Events) == 0 {
		return nil
	}
	if err := n.CanAppend(); err != nil {
		return err
	}
	n.learning.any.Store(true)
	write := func() (uint64, error) {
		offset, err := n.log.AppendDelivery(ctx, d)
		if err == nil {
			n.learning.offset.Store(offset)
		}
		return offset, err
	}
	return n.reconciler.Append(d.Events, func(int) uint64 { return reconcile.Now }, write)
}

// learnSchema adds a schema of a node to the state, unless derivations have it already or do not need it.
func (n *Node) learnSchema(ctx context.Context, v view.View, state *log.Txn, node graph.ID, s shared.Schema) (changed bool, _ error) {
	learned, err := readLearned(state, node)
	if err != nil {
		return false, err
	}
	if learned.current() == nil {
		if users, err := n.dependents(ctx, v, node, 1); err != nil || len(users) == 0 {
			return false, err
		}
	}
	var own []string
	if _, err := v.Nodes(ctx, []graph.ID{node}, view.WantDocumented, func(stored view.Node) error {
		own = columntype.Paths(stored.Facts.Columns)
		return nil
	}); err != nil {
		return false, err
	}
	if slices.Equal(own, s.Columns) {
		s.Columns = nil
	}
	if slices.Equal(learned.current(), s.Columns) {
		return false, nil
	}

	// A report that arrives late replaces what was learned about the time after it.
	learned.History = slices.DeleteFunc(learned.History, func(old learnedSchema) bool { return old.From >= s.Since })
	learned.History = append(learned.History[max(0, len(learned.History)-maxLearnedSchemas+1):], learnedSchema{s.Since, s.Columns})
	learned.Name = s.Name.String()
	b, err := json.Marshal(learned)
	state.Set(learnedPrefix+node.String(), b)
	return true, err
}

// learnSame adds to the state which other node of the region is the same data store as a node.
func learnSame(ctx context.Context, v view.View, state *log.Txn, node graph.ID, s shared.Schema) (changed bool, _ error) {
	same, err := v.Resolve(ctx, s.Same)
	if err != nil || same == node {
		return false, err
	}
	var text string
	if !same.IsZero() {
		text = same.String()
	}
	learned, err := readLearned(state, node)
	if err != nil || learned.Same == text {
		return false, err
	}
	learned.Name, learned.Same = s.Name.String(), text
	b, err := json.Marshal(learned)
	state.Set(learnedPrefix+node.String(), b)
	return true, err
}

// sameAs implements reconcile.Options.SameAs.
func (n *Node) sameAs(node graph.ID) (graph.ID, error) {
	if !n.learning.any.Load() {
		return node, nil
	}
	learned, err := readLearned(n.log.BeginReading(), node)
	if err != nil || learned.Same == "" {
		return node, err
	}
	return graph.ParseID(learned.Same)
}

// learnedNames implements shared.Learned.
func (n *Node) learnedNames(context.Context, bool) (names []graph.ID, err error) {
	state := n.log.BeginReading()
	state.Scan(learnedPrefix, learnedEnd, func(key string, value []byte) bool {
		var l learnedSchemas
		var name graph.ID
		if err = json.Unmarshal(value, &l); err == nil {
			name, err = graph.ParseID(l.Name)
		}
		if err != nil {
			err = fmt.Errorf("%s: %w", key, err)
		} else if l.current() != nil || l.Same != "" || l.Aliases != nil {
			names = append(names, name)
		}
		return err == nil
	})
	return names, errors.Join(err, state.Err())
}
