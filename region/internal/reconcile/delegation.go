package reconcile

import (
	"cmp"
	"context"
	"maps"
	"slices"
	"strings"
	"sync"

	"headwater/graph"
	"headwater/graph/plan"
	"headwater/graph/view"
	"headwater/internal/cluster/shared"
	"headwater/internal/jobs"
	"headwater/region/log"
)

// The state of the log has a key for each delegated process: this prefix and its ID. The value is its standing.
const delegatedPrefix, delegatedEnd = "delegated/", "delegated0"

// maxChangedJobs is how many changes are kept for a gateway that has stopped asking.
const maxChangedJobs = 200_000

// A Delegation has the processes whose joins depend on reports in other regions. The stage of jobs concludes nothing
// about them; the gateway that leads does, through the methods in package shared.
type Delegation struct {
	reconciler *Reconciler

	mu        sync.Mutex // guards the fields below
	delegated map[graph.ID]shared.Standing
	// changed has the processes for the call that has cursor. It is nil while no gateway asks.
	changed map[graph.ID]bool
	cursor  string
}

func openDelegation(r *Reconciler) (_ *Delegation, err error) {
	d := &Delegation{reconciler: r, delegated: map[graph.ID]shared.Standing{}}
	state := r.options.Log.BeginReading()
	state.Scan(delegatedPrefix, delegatedEnd, func(key string, value []byte) bool {
		var id graph.ID
		id, err = graph.ParseID(strings.TrimPrefix(key, delegatedPrefix))
		d.delegated[id] = shared.Standing(value[0])
		return err == nil
	})
	return d, cmp.Or(err, state.Err())
}

func (d *Delegation) has(process graph.ID) bool { return d.standing(process) != shared.Local }

// IsActiveElsewhere reports whether the job of a process is active in another region. d may be nil.
func (d *Delegation) IsActiveElsewhere(process graph.ID) bool {
	return d != nil && d.standing(process) == shared.ActiveElsewhere
}

func (d *Delegation) standing(process graph.ID) shared.Standing {
	d.mu.Lock()
	defer d.mu.Unlock()
	return d.delegated[process]
}

// note keeps a process for the gateway, if it is delegated or may now have to be.
func (d *Delegation) note(id graph.ID, why reason) {
	d.mu.Lock()
	defer d.mu.Unlock()
	if d.changed != nil && id.Kind() == graph.ProcessKind && (why >= samePast || d.delegated[id] != shared.Local) {
		d.changed[id] = true
	}
	if len(d.changed) > maxChangedJobs {
		d.changed, d.cursor = nil, ""
	}
}

// dirty implements stage.dirty for the stage of jobs.
func (d *Delegation) dirty(changes []plan.Change, refreshes []plan.Refresh, mark func(graph.ID, reason)) {
	dirtyJobs(changes, refreshes, func(id graph.ID, why reason) {
		d.note(id, why)
		mark(id, why)
	})
	for i := range changes {
		for _, e := range changes[i].Index { // parents and predecessors are among them
			if e.Node.Kind() == graph.ProcessKind {
				d.note(e.Node, reportsOther)
			}
		}
	}
}

// Changed implements shared.ChangedJobs.
func (d *Delegation) Changed(ctx context.Context, c shared.JobCursor) (a shared.JobChanges, _ error) {
	d.mu.Lock()
	changed, isFirst := d.changed, c.Last == ""
	if isFirst {
		changed = map[graph.ID]bool{}
		for id := range d.delegated {
			changed[id] = true
		}
	}
	a.Lost = !isFirst && c.Last != d.cursor
	d.changed, d.cursor = map[graph.ID]bool{}, c.Next
	d.mu.Unlock()
	if a.Lost || !isFirst && len(changed) == 0 {
		return a, nil
	}

	r := d.reconciler
	err := r.read(ctx, func(v view.View) error {
		g := r.newJobGraph(ctx, v)
		a.Jobs = d.find(g, slices.Collect(maps.Keys(changed)))
		if !isFirst {
			return g.err
		}
		yield := r.pace()
		for name, err := range r.options.Store.Names(ctx) {
			if err != nil {
				return err
			}
			if name.Kind == graph.ProcessKind && name.Region == r.options.Region {
				if id := name.ID(); !changed[id] && !g.writes(id) {
					a.Jobs = append(a.Jobs, shared.Job{ID: id, Name: name})
				}
			}
			yield(ctx)
		}
		return g.err
	})
	return a, err
}

func (g *jobGraph) writes(process graph.ID) bool {
	return len(g.uses(g.resolve(process), graph.Downstream)) > 0
}

// find returns those of some processes that are the region's own, or are delegated.
func (d *Delegation) find(g *jobGraph, ids []graph.ID) (found []shared.Job) {
	names := map[graph.ID]graph.Name{}
	_, err := g.view.Nodes(g.ctx, ids, view.WantUncached, func(n view.Node) error {
		names[n.ID] = n.Name
		for _, alias := range n.Aliases {
			names[alias.ID()] = alias
		}
		return nil
	})
	g.fail(err)
	for _, id := range ids {
		job := shared.Job{ID: id, Name: names[id], Delegated: d.has(id)}
		if job.Delegated || job.Name.Region == d.reconciler.options.Region {
			job.Writes = g.writes(id)
			found = append(found, job)
		}
	}
	return found
}

// Read implements shared.ReadJobs.
func (d *Delegation) Read(ctx context.Context, q shared.JobQuery) (a shared.JobAnswer, _ error) {
	a.Reports, a.Stores = map[graph.ID]shared.JobReports{}, map[graph.ID]shared.StoreUse{}
	err := d.reconciler.read(ctx, func(v view.View) error {
		g := d.reconciler.newJobGraph(ctx, v)
		a.Found = d.find(g, q.Find)
		for _, id := range q.Read {
			facets := map[string][]byte{}
			for _, name := range jobs.Facets {
				facets[name] = g.Facet(id, name)
			}
			a.Reports[id] = shared.JobReports{
				Contributions: g.Contributions(id), Facets: facets, Standing: d.standing(id),
			}
		}
		for _, name := range q.Stores {
			node := g.resolve(name)
			writers := g.Writers(node)
			writers = writers[:min(len(writers), jobs.MaxWriters+1)]
			a.Stores[name] = shared.StoreUse{Writers: writers, IsRead: g.IsRead(node)}
		}
		return g.err
	})
	return a, err
}

// Conclude applies conclusions of a gateway, and returns the offset of their entry.
func (d *Delegation) Conclude(ctx context.Context, c shared.JobConclusions) (offset uint64, _ error) {
	r := d.reconciler
	state := r.options.Log.BeginBeside()
	for id, standing := range c.Standings {
		key := delegatedPrefix + id.String()
		if standing != shared.Local {
			state.Set(key, []byte{byte(standing)})
		} else {
			state.Set(key, nil)
		}
	}

	// The entry is not planned before this function has returned, so its changes are noted for the gateway.
	events := [][]graph.Delta{c.Deltas}
	write := func() (_ uint64, err error) {
		if offset, err = r.options.Log.AppendDelivery(ctx, log.Delivery{Events: events, State: state}); err != nil {
			return 0, err
		}
		for id, standing := range c.Standings {
			d.set(id, standing)
		}
		return offset, nil
	}
	err := (&batch{reconciler: r, cause: Now}).append(ctx, events, write)
	return offset, err
}

// set changes who decides about a process. Whoever that is examines it again: it may have changed since it was read.
func (d *Delegation) set(process graph.ID, standing shared.Standing) {
	d.mu.Lock()
	was := d.delegated[process]
	d.delegated[process] = standing
	if standing == shared.Local {
		delete(d.delegated, process)
	}
	d.mu.Unlock()
	if standing == shared.Local {
		d.reconciler.mark(d.reconciler.jobs, item{process, reportsOther}, Now)
	} else if was == shared.Local {
		d.note(process, reportsOther)
	}
}
