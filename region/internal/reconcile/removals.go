package reconcile

import (
	"context"
	"slices"
	"sync"
	"time"

	"headwater/graph"
	"headwater/graph/plan"
	"headwater/graph/view"
	"headwater/ingest/declared"
	"headwater/region/internal/index"
)

// removalsKey is set in the log once a flow has been removed. Until then, a start need not look for removals.
const removalsKey = "removals"

// Removals is the stage that keeps the removals of contributions current (see graph.Removal).
//
// These invariants hold once nothing is pending:
//
//  1. Each contribution that writes a data store has a removal for each flow into it that a person has removed, under
//     every name of the flow's source, whether or not it reports that flow. So no later run can bring the flow back.
//  2. A removal begins when its declaration did, and ends when that is withdrawn. Ended ones stay, for views of the
//     past.
//
// After a start it examines all declarations and removals again.
type Removals struct {
	// Changing is held while declarations or removals are computed and applied.
	Changing sync.Mutex

	reconciler *Reconciler
	stage      *stage
	// records are the declarations about flows, and the records with removals.
	records *index.Table[struct{}]
	// active is set once removalsKey has been stored. Only the goroutine that plans uses it.
	active bool

	mu sync.Mutex // guards watched
	// watched has the nodes to update when the inputs or the aliases of a name change.
	watched map[graph.ID][]graph.ID
}

func newRemovals(r *Reconciler) *Removals {
	t := &Removals{reconciler: r, watched: map[graph.ID][]graph.ID{}}
	t.records = index.NewTable(r.options.Indexes, "removals", 1, func(r *plan.Record) (struct{}, bool) {
		return struct{}{}, declared.IsAboutFlow(r.Origin) || len(r.Removals) > 0
	})
	t.stage = r.addStage(&stage{doing: "hiding removed flows", dirty: t.dirty, examine: t.examine})
	return t
}

// resume schedules the search for all removals, if there are any. Only later events depend on it.
func (t *Removals) resume() error {
	set, err := t.reconciler.options.Log.Meta(removalsKey)
	t.active = set != nil
	if t.active {
		t.reconciler.mark(t.stage, item{id: everything}, t.reconciler.startCause())
	}
	return err
}

// Activate records durably that a flow has been removed. It is called before such a declaration is applied.
func (t *Removals) Activate() error {
	if t.active {
		return nil
	}
	err := t.reconciler.options.Log.SetMeta(removalsKey, []byte{1})
	t.active = err == nil
	return err
}

// watch makes changes of names mark a node. A name may have changed just before, so a new one does that too.
func (t *Removals) watch(b *batch, node graph.ID, names ...graph.ID) {
	isNew := false
	t.mu.Lock()
	for _, name := range names {
		name = name.Base()
		if !slices.Contains(t.watched[name], node) {
			t.watched[name], isNew = append(t.watched[name], node), true
		}
	}
	t.mu.Unlock()
	if isNew {
		b.again(item{id: node})
	}
}

// withWatchers returns names, and the nodes that watch them.
func (t *Removals) withWatchers(names []graph.ID) []graph.ID {
	t.mu.Lock()
	defer t.mu.Unlock()
	nodes := slices.Clone(names)
	for _, name := range names {
		nodes = append(nodes, t.watched[name]...)
	}
	return nodes
}

// dirty implements stage.dirty.
func (t *Removals) dirty(changes []plan.Change, _ []plan.Refresh, mark func(graph.ID, reason)) {
	t.mu.Lock()
	defer t.mu.Unlock()
	markWatchers := func(name graph.ID) {
		for _, node := range t.watched[name] {
			mark(node, 0)
		}
	}
	for i := range changes {
		c := &changes[i]
		if declared.IsAboutFlow(c.Key.Origin) {
			mark(c.Key.Subject, 0)
			markWatchers(c.Key.Subject)
		}
		if len(t.watched) == 0 {
			continue
		}
		for j := range c.Flows {
			if row := c.Flows[j].Row; row.Dir == graph.Upstream && !row.Node.IsColumn() {
				markWatchers(row.Node)
			}
		}
		for _, e := range c.Aliases {
			markWatchers(e.From)
			markWatchers(e.To)
		}
		for _, e := range c.Deletions {
			markWatchers(e.Node)
			if n := len(e.Deletions); n > 0 && !e.Deletions[n-1].RenamedTo.IsZero() {
				markWatchers(e.Deletions[n-1].RenamedTo.ID())
			}
		}
	}
}

// examine implements stage.examine. Declarations are dated by the server's clock, and so is the end of a removal.
func (t *Removals) examine(ctx context.Context, b *batch) error {
	var nodes []graph.ID
	for _, it := range b.items {
		if it.id != everything {
			nodes = append(nodes, it.id)
		} else if err := t.markAll(ctx, b); err != nil {
			return err
		}
	}
	t.Changing.Lock()
	defer t.Changing.Unlock()
	return t.update(ctx, b, nodes, time.Now().UnixNano())
}

// markAll marks all that has to do with removed flows.
func (t *Removals) markAll(ctx context.Context, b *batch) error {
	rows, err := t.records.Rows(ctx)
	for _, row := range rows {
		b.again(item{id: row.Subject})
	}
	return err
}

// Update updates the removals of the contributions of nodes, and of those that write them. Those that end do so at the
// time now. It returns once that is applied. The caller holds Changing.
func (t *Removals) Update(ctx context.Context, nodes []graph.ID, now int64) error {
	return t.update(ctx, &batch{reconciler: t.reconciler, stage: t.stage, cause: Now}, nodes, now)
}

func (t *Removals) update(ctx context.Context, b *batch, nodes []graph.ID, now int64) error {
	var deltas []graph.Delta
	err := t.reconciler.read(ctx, func(v view.View) (err error) {
		u := removalUpdate{Removals: t, batch: b, view: v, now: now, into: map[graph.ID][]graph.Removal{}}
		deltas, err = u.deltas(ctx, t.withWatchers(nodes))
		return err
	})
	if err != nil {
		return err
	}
	return b.conclude(ctx, deltas, nil)
}

// A removalUpdate computes the removals of contributions in one view.
type removalUpdate struct {
	*Removals
	batch *batch
	view  view.View
	now   int64
	// into caches the results of removalsInto.
	into map[graph.ID][]graph.Removal
}

func (u *removalUpdate) deltas(ctx context.Context, nodes []graph.ID) (deltas []graph.Delta, err error) {
	subjects := slices.Clone(nodes)
	stores := slices.DeleteFunc(nodes, func(id graph.ID) bool { return id.Kind() != graph.DataStoreKind })
	for _, id := range stores {
		if _, err := u.removalsInto(ctx, id); err != nil { // it is watched even if nothing writes it yet
			return nil, err
		}
	}
	for _, layer := range [...]graph.Layer{graph.UseLayer, graph.TableLayer} {
		query := view.FlowQuery{Layer: layer, Dir: graph.Upstream, FromDeleted: true}
		if _, err := u.view.Flows(ctx, stores, query, func(flows []view.Flow) error {
			for _, f := range flows {
				subjects = append(subjects, f.Contribution.Subject)
			}
			return nil
		}); err != nil {
			return nil, err
		}
	}
	versions, err := u.versions(ctx, subjects)
	if err != nil {
		return nil, err
	}
	for _, c := range versions {
		if c.Content.Declaration != nil {
			continue
		}
		var wanted []graph.Removal
		for _, w := range c.Content.Writes {
			removals, err := u.removalsInto(ctx, w.Name.ID())
			if err != nil {
				return nil, err
			}
			wanted = append(wanted, removals...)
		}
		for _, r := range wanted {
			u.watch(u.batch, c.Record.Subject.ID(), r.From, r.To)
		}
		if next := u.merge(c.Record.Removals, wanted); !slices.Equal(next, c.Record.Removals) {
			deltas = append(deltas, graph.Delta{
				Task: graph.SetRemovals, Subject: c.Record.Subject, Origin: c.Record.Origin, Removals: next,
			})
		}
	}
	return deltas, nil
}

// versions returns the contributions of subjects that report something.
func (u *removalUpdate) versions(ctx context.Context, subjects []graph.ID) (versions []plan.Version, err error) {
	_, err = u.view.Contributions(ctx, subjects, func(c plan.Version) error {
		if c.Content != nil {
			versions = append(versions, c)
		}
		return nil
	})
	return versions, err
}

// removalsInto returns the removals for a contribution that writes a data store under a name.
func (u *removalUpdate) removalsInto(ctx context.Context, name graph.ID) (removals []graph.Removal, err error) {
	if cached, ok := u.into[name]; ok {
		return cached, nil
	}
	node, err := u.view.Resolve(ctx, name)
	if err != nil {
		return nil, err
	}
	versions, err := u.versions(ctx, []graph.ID{node})
	if err != nil {
		return nil, err
	}
	for _, c := range versions {
		d := c.Content.Declaration
		if !d.RemovesFlow() {
			continue
		}
		sources, err := u.namesOf(ctx, d.From.ID().Base())
		if err != nil {
			return nil, err
		}
		targets, err := u.namesOf(ctx, name)
		if err != nil {
			return nil, err
		}
		u.watch(u.batch, name, slices.Concat(sources, targets)...)
		for _, source := range sources {
			from, to := d.From.ID().WithBase(source), d.Of.ID().WithBase(name)
			removals = append(removals, graph.Removal{From: from, To: to, Since: c.From})
		}
	}
	u.into[name] = removals
	return removals, nil
}

// namesOf returns all names of the data store with a name.
func (u *removalUpdate) namesOf(ctx context.Context, name graph.ID) ([]graph.ID, error) {
	names := []graph.ID{name}
	_, err := u.view.Nodes(ctx, []graph.ID{name}, 0, func(node view.Node) error {
		names = []graph.ID{node.ID}
		for _, alias := range node.Aliases {
			names = append(names, alias.ID())
		}
		return nil
	})
	return names, err
}

// merge returns the removals of a contribution that has some, if those that are wanted are to apply from now on.
func (u *removalUpdate) merge(have, wanted []graph.Removal) (next []graph.Removal) {
	retention := u.reconciler.options.Retention
	for _, r := range have {
		if i := slices.Index(wanted, graph.Removal{From: r.From, To: r.To, Since: r.Since}); i >= 0 {
			r.Until = 0
		} else if r.Until == 0 {
			r.Until = u.now
		}
		if r.Until == 0 || retention < 0 || u.now-r.Until < int64(retention) {
			next = append(next, r)
		}
	}
	for _, r := range wanted {
		if !slices.Contains(next, r) {
			next = append(next, r)
		}
	}
	return next
}
