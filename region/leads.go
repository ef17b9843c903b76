package region

import (
	"bytes"
	"cmp"
	"context"
	"encoding/binary"
	"errors"
	"maps"
	"slices"
	"sync"
	"sync/atomic"

	"headwater/graph"
	"headwater/graph/plan"
	"headwater/graph/view"
	"headwater/internal/doubt"
	"headwater/internal/mention"
	"headwater/region/internal/reconcile"
)

// doubtReasons has the tags with which a process shows that it was not fully understood, each with what precedes its value in a doubt.
var doubtReasons = map[string]string{
	mention.IncompleteTag: "",
	"sql-timed-out":       "its SQL is too large to be analyzed",
	RefusedTag:            "its producer may not report that it changes ",
}

// leads are the jobs that were not understood and the probable twins; see package doubt. Intake only notes what has changed. The rest
// is done when somebody asks.
type leads struct {
	jobs, twins *lazyPart
	// schemas is computed along with twins.
	schemas atomic.Pointer[doubt.Part]

	mu sync.Mutex // guards the fields below
	// tagged has the processes that may have one of the tags, name an unknown table or have only failed, each with whether it has changed
	// since it was examined. It lacks those from before the start unless complete is set.
	tagged   map[graph.ID]bool
	complete bool
	// compared is nil while twins are being found.
	compared *comparedNames
	omitted  omittedFlows

	// examined belongs to the computation of jobs.
	examined map[graph.ID][]doubt.Lead
}

// leadsKey is the name under which the log has the offset at which the node stopped, followed by the IDs in leads.tagged.
const leadsKey = "doubts/jobs"

// openLeads reads what saveLeads has stored, if nothing has been applied since.
func (n *Node) openLeads() error {
	l := &n.leads
	l.jobs, l.twins = newLazyPart("the jobs that were not understood", n.findDoubtfulJobs), newLazyPart("tables with two names", n.findTwins)
	l.tagged, l.examined = map[graph.ID]bool{}, map[graph.ID][]doubt.Lead{}
	l.omitted = omittedFlows{byJob: map[graph.ID][][2][]graph.ID{}, changes: 1}
	stored, err := n.log.Meta(leadsKey)
	ids, isCurrent := bytes.CutPrefix(stored, binary.BigEndian.AppendUint64(nil, n.applied.Position))
	if l.complete = isCurrent || n.applied.Position == 0; isCurrent {
		for id := range slices.Chunk(ids, len(graph.ID{})) {
			l.tagged[graph.ID(id)] = true
		}
	}
	return err
}

// saveLeads spares the next start the search of all processes. Nothing else may be running.
func (n *Node) saveLeads() error {
	if !n.leads.complete {
		return nil
	}
	stored := binary.BigEndian.AppendUint64(nil, n.mark().Position)
	for _, id := range slices.SortedFunc(maps.Keys(n.leads.tagged), graph.ID.Compare) {
		stored = append(stored, id[:]...)
	}
	return n.log.SetMeta(leadsKey, stored)
}

// noteLeads records what a batch that has been written may change.
func (n *Node) noteLeads(b *plan.Batch) {
	l := &n.leads
	l.mu.Lock()
	defer l.mu.Unlock()
	var ofJobs, ofTwins []graph.ID
	var added []graph.Name
	for i := range b.Changes {
		c := &b.Changes[i]
		_, known := l.tagged[c.Key.Subject]
		if known || c.Key.Subject.Kind() == graph.ProcessKind && (slices.ContainsFunc(c.Facts, addsDoubt) || n.derivation.UnknownTables(c.Key.Subject) != nil) {
			l.tagged[c.Key.Subject], ofJobs = true, append(append(ofJobs, c.Key.Subject), c.Nodes()...)
		}

		// Twins depend on which data stores there are, and on the namespaces of jobs.
		for i, name := range c.Names {
			if isDataStore(name) && !l.compared.admit(name, c.NameIDs[i]) {
				added = append(added, name)
			}
		}
		for _, e := range c.Aliases {
			ofTwins = append(ofTwins, e.From, e.To)
		}
		for _, e := range c.Deletions {
			ofTwins = append(ofTwins, e.Node)
		}
		for _, e := range c.Facts {
			if (e.Facts == nil) != (e.OldFacts == nil) && !l.compared.isUnique(e.Node) {
				ofTwins = append(ofTwins, e.Node)
			}
		}
	}
	for i := range b.Refreshes {
		if r := &b.Refreshes[i]; l.omitted.note(r) || r.Record != nil && r.Key.Subject.Kind() == graph.ProcessKind &&
			(r.Record.HasOnlyFailed() || !l.isTagged(r.Key.Subject) && hasDoubtfulVariants(r.Record)) {
			l.tagged[r.Key.Subject], ofJobs = true, append(ofJobs, r.Key.Subject)
		}
	}
	l.jobs.invalidate(ofJobs, nil)
	l.twins.invalidate(ofTwins, added)
}

func (l *leads) isTagged(id graph.ID) bool {
	_, known := l.tagged[id]
	return known
}

func addsDoubt(e plan.FactsEdit) bool { return e.Facts != nil && isDoubtful(e.Facts) }

// isDoubtful reports whether the facts of a process show that some of it was not understood.
func isDoubtful(f *graph.Facts) bool {
	isNarrow := func(t graph.Tag) bool {
		return doubt.IsFieldTag(t) || t.Name == mention.UnclearTag || t.Name == mention.UnknownTablesTag ||
			t.Name == mention.StarTag
	}
	return reasonToDoubt(f) != "" || unresolvedColumnsOf(f) != "" || slices.ContainsFunc(f.Tags, isNarrow)
}

// unresolvedColumnsOf returns the value of a process's [mention.UnresolvedTag], or an empty string.
func unresolvedColumnsOf(f *graph.Facts) string {
	if i := slices.IndexFunc(f.Tags, func(t graph.Tag) bool { return t.Name == mention.UnresolvedTag }); i >= 0 {
		return f.Tags[i].Value
	}
	return ""
}

func isDataStore(n graph.Name) bool { return n.Kind == graph.DataStoreKind && n.Column == "" }

// reasonToDoubt returns why a process was not fully understood, or an empty string.
func reasonToDoubt(f *graph.Facts) string {
	for _, t := range f.Tags {
		if reason, ok := doubtReasons[t.Name]; ok && t.Column == "" {
			return cmp.Or(reason+t.Value, "its producer says so")
		}
	}
	return ""
}

// Doubts returns what the region knows to lack, apart from its sources. It waits until that covers all that has been applied,
// unless the graph is large.
func (n *Node) Doubts(ctx context.Context) *doubt.Knowledge {
	k := &doubt.Knowledge{}
	if n.listings.isHalfStored(n.mark().Position) {
		k.Always = append(k.Always, doubt.HalfStored())
	}
	n.leads.jobs.addTo(ctx, k, n.options.Region)
	n.leads.twins.addTo(ctx, k, n.options.Region)
	if schemas := n.leads.schemas.Load(); schemas != nil {
		k.Parts = append(k.Parts, schemas)
	}
	k.Backlogs = []doubt.Backlog{n.reconciler.Backlog(n.options.Region)}
	return k
}

// findDoubtfulJobs returns the leads of all jobs, and how many processes it has looked at.
func (n *Node) findDoubtfulJobs(ctx context.Context) (all []doubt.Lead, work int, err error) {
	l := &n.leads
	if err := n.findTagged(ctx); err != nil {
		return nil, 0, err
	}
	l.mu.Lock()
	var changed []graph.ID
	for id, hasChanged := range l.tagged {
		if l.tagged[id] = false; hasChanged {
			changed = append(changed, id)
		}
	}
	l.mu.Unlock()

	err = n.inBackgroundView(ctx, func(v view.View) (err error) {
		if all, err = n.leadsOfUnstable(ctx, v); err != nil {
			return err
		}
		return n.examineDoubtful(ctx, v, changed)
	})
	l.mu.Lock()
	for _, id := range changed {
		if _, doubtful := l.examined[id]; err != nil {
			l.tagged[id] = true
		} else if !doubtful && !l.tagged[id] && l.omitted.byJob[id] == nil {
			delete(l.tagged, id)
		}
	}
	l.mu.Unlock()
	if err != nil {
		return nil, 0, err
	}

	for _, id := range slices.SortedFunc(maps.Keys(l.examined), graph.ID.Compare) {
		all = append(all, l.examined[id]...)
	}
	return all, len(all), nil
}

func (n *Node) inBackgroundView(ctx context.Context, read func(view.View) error) error {
	v, err := n.store.View(ctx, view.At{})
	if err != nil {
		return err
	}
	return errors.Join(read(v), v.Close())
}

// findTagged completes leads.tagged after a crash or an upgrade, by reading all processes.
func (n *Node) findTagged(ctx context.Context) error {
	l := &n.leads
	if l.complete {
		return nil
	}
	var ids, found []graph.ID
	for name, err := range n.store.Names(ctx) {
		if err != nil {
			return err
		}
		if name.Kind == graph.ProcessKind {
			ids = append(ids, name.ID())
		}
	}
	const perView = 1000
	pace := n.newPacer(scanRest)
	for r, err := range n.store.Contributions(ctx, graph.Key{}) {
		if err != nil && !reconcile.IsDamaged(err) {
			return err
		}
		if hasDoubtfulVariants(&r) {
			found = append(found, r.Subject.ID())
		}
		pace.yield(ctx)
	}
	for batch := range slices.Chunk(graph.SortedSet(ids), perView) {
		if err := n.inBackgroundView(ctx, func(v view.View) error {
			_, err := v.Nodes(ctx, batch, view.WantUncached, func(job view.Node) error {
				for _, name := range append([]graph.Name{job.Name}, job.Aliases...) {
					if isDoubtful(&job.Facts) || job.Facts.Kind == "" || n.derivation.UnknownTables(name.ID()) != nil {
						found = append(found, name.ID())
					}
				}
				return nil
			})
			return err
		}); err != nil {
			return err
		}
		pace.yield(ctx)
	}
	l.mu.Lock()
	defer l.mu.Unlock()
	for _, id := range found {
		l.tagged[id] = true
	}
	l.complete = true
	return nil
}

// examineDoubtful updates leads.examined for some processes.
func (n *Node) examineDoubtful(ctx context.Context, v view.View, ids []graph.ID) error {
	pace := n.newPacer(scanRest)
	for _, id := range ids {
		leads, err := n.leadsOfJob(ctx, v, id)
		if err != nil {
			return err
		}
		delete(n.leads.examined, id)
		if len(leads) > 0 {
			n.leads.examined[id] = leads
		}
		pace.yield(ctx)
	}
	return nil
}

// leadsOfJob returns the leads of one name of a process, as far as its reports are not damaged. It also updates the
// omitted flows.
func (n *Node) leadsOfJob(ctx context.Context, v view.View, id graph.ID) (_ []doubt.Lead, failed error) {
	succeeded := func(err error) bool {
		if !reconcile.IsDamaged(err) {
			failed = errors.Join(failed, err)
		}
		return err == nil
	}
	contributions, err := view.StoredExtents(ctx, v, id, plan.NewestRuns)
	isWhole := succeeded(err)

	leads, omitted, err := leadsOfVariants(id, contributions)
	if succeeded(err) && isWhole {
		n.leads.setOmitted(id, omitted)
	}
	lead, err := n.leadOf(ctx, v, id, contributions)
	succeeded(err)
	if lead.Reason != "" {
		leads = append(leads, lead)
	}
	narrow, err := narrowLeads(ctx, v, id, contributions)
	if succeeded(err) {
		leads = append(leads, narrow...)
	}
	return leads, failed
}
