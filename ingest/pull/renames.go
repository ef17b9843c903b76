package pull

import (
	"context"
	"maps"
	"slices"
	"strings"
	"time"

	"headwater/graph"
	"headwater/graph/plan"
	"headwater/graph/view"
	"headwater/ingest/naming"
)

// A scan of a folder may give a table a better name than the last one did: it has learnt the server, the database or the rules of a
// project. The old name then becomes an alias of the new one, so that what people have said about it follows. That is only done if
// nothing else reports the old name, and is undone when the folder has it again.

// renamedOrigin is the origin of these aliases. Their subject is the old name.
const renamedOrigin = "source/renamed"

// A renaming follows the tables of a folder through one listing.
type renaming struct {
	*Tracker
	source    string
	old, next *state
	// listed has the reports of the listing, and jobs its processes.
	listed map[key]bool
	jobs   []graph.ID
	before map[use][]graph.ID
}

// A use is what a job reads, or what it writes.
type use struct {
	job graph.ID
	dir graph.Direction
}

// beginRenaming notes what the jobs of a listing use before it is applied. It returns nil if no table can get another name.
func (t *Tracker) beginRenaming(ctx context.Context, source, kind string, old, next *state, listed map[key]bool) (*renaming, error) {
	if kind != Folder || t.options.Reader == nil || len(old.Reports) == 0 {
		return nil, nil
	}
	r := &renaming{Tracker: t, source: source, old: old, next: next, listed: listed}
	for k := range listed {
		if k.Subject.Kind == graph.ProcessKind {
			r.jobs = append(r.jobs, k.Subject.ID())
		}
	}
	return r, t.read(ctx, func(v view.View) (err error) {
		r.before, err = r.uses(ctx, v)
		return err
	})
}

func (r *renaming) uses(ctx context.Context, v view.View) (map[use][]graph.ID, error) {
	all := map[use][]graph.ID{}
	for _, dir := range [...]graph.Direction{graph.Upstream, graph.Downstream} {
		if _, err := v.Flows(ctx, r.jobs, view.FlowQuery{Layer: graph.UseLayer, Dir: dir}, func(flows []view.Flow) error {
			for _, f := range flows {
				all[use{f.From, dir}] = append(all[use{f.From, dir}], f.To)
			}
			return nil
		}); err != nil {
			return nil, err
		}
	}
	return all, nil
}

// finish appends the aliases once the listing has been appended, and returns the old names.
func (r *renaming) finish(ctx context.Context, at time.Time) (renamed []graph.ID, err error) {
	if r == nil {
		return nil, nil
	}
	if err := r.withdraw(ctx, at); err != nil {
		return nil, err
	}
	var aliases []graph.Alias
	if err := r.read(ctx, func(v view.View) (err error) {
		aliases, err = r.find(ctx, v)
		return err
	}); err != nil {
		return nil, err
	}

	var events [][]graph.Delta
	for _, a := range aliases {
		content := graph.Content{Writes: []graph.Dataset{{Name: a.To, Aliases: []graph.Alias{a}}}}
		event := []graph.Delta{{Subject: a.From, Origin: renamedOrigin, Time: at.UnixNano(), Content: content}}
		if r.options.Admit(ctx, [][]graph.Delta{event}) == nil {
			events, renamed = append(events, event), append(renamed, a.From.ID())
			r.next.Reports[key{a.From, renamedOrigin}] = ""
		}
	}
	if len(events) == 0 {
		return nil, nil
	}
	if err := r.save(r.source, r.next.clone()); err != nil {
		return nil, err
	}
	_, err = r.append(ctx, events)
	return renamed, err
}

// withdraw deletes the aliases of the old names that the folder has again.
func (r *renaming) withdraw(ctx context.Context, at time.Time) error {
	aliased, named := map[graph.ID]key{}, map[graph.ID]bool{}
	for k := range r.next.Reports {
		if k.Origin == renamedOrigin {
			aliased[k.Subject.ID()] = k
		} else if r.listed[k] {
			named[k.Subject.ID()] = true
		}
	}
	if len(aliased) == 0 {
		return nil
	}
	if err := r.read(ctx, func(v view.View) error {
		_, err := v.Contributions(ctx, r.jobs, func(c plan.Version) error {
			if c.Content != nil && c.Authority() == graph.ByDefinition {
				c.Content.EachName(c.Record.Subject, func(n graph.Name, _ bool) { named[n.DataStore().ID()] = true })
			}
			return nil
		})
		return err
	}); err != nil {
		return err
	}
	maps.DeleteFunc(aliased, func(id graph.ID, _ key) bool { return !named[id] })
	if _, err := r.append(ctx, r.deletions(r.source, slices.Collect(maps.Values(aliased)), at)); err != nil {
		return err
	}
	for _, k := range aliased {
		delete(r.next.Reports, k)
	}
	return nil
}

// A succession has the tables that one job or file no longer has, and its new ones.
type succession struct {
	gone, added []graph.ID
	// same reports whether an old name and a new one mean one table.
	same func(from, to graph.Name) bool
}

// find returns the aliases for the tables that have another name now.
func (r *renaming) find(ctx context.Context, v view.View) (aliases []graph.Alias, err error) {
	after, err := r.uses(ctx, v)
	if err != nil {
		return nil, err
	}
	all := r.successionsInFiles()
	for u, before := range r.before {
		s := succession{without(before, after[u]), without(after[u], before), sameTable}
		if u.dir == graph.Upstream { // a job may well have been edited to read the table of another schema
			s.same = isRefinedBy
		}
		all = append(all, s)
	}
	all = slices.DeleteFunc(all, func(s succession) bool { return len(s.gone) == 0 || len(s.added) == 0 })
	if len(all) == 0 {
		return nil, nil
	}
	names, gone := map[graph.ID]graph.Name{}, map[graph.ID]bool{}
	var ids []graph.ID
	for _, s := range all {
		ids = append(append(ids, s.gone...), s.added...)
		for _, id := range s.gone {
			gone[id] = true
		}
	}
	if _, err := v.Nodes(ctx, graph.SortedSet(ids), view.WantBrief, func(n view.Node) error {
		names[n.ID] = n.Name.Normalized()
		return nil
	}); err != nil {
		return nil, err
	}
	for k := range r.old.Reports { // a table that was only described may be no node any more
		if id := k.Subject.ID(); gone[id] {
			names[id] = k.Subject
		}
	}
	if err := removeReported(ctx, v, gone); err != nil {
		return nil, err
	}

	// All that had an old name must agree on the new one.
	successors := map[graph.ID][]graph.ID{}
	for _, s := range all {
		for _, from := range s.gone {
			for _, to := range s.added {
				if gone[from] && r.mayMove(names[from], names[to]) && s.same(names[from], names[to]) {
					successors[from] = append(successors[from], to)
				}
			}
		}
	}
	for _, from := range slices.SortedFunc(maps.Keys(successors), graph.ID.Compare) {
		if to := graph.SortedSet(successors[from]); len(to) == 1 {
			aliases = append(aliases, graph.Alias{From: names[from], To: names[to[0]]})
		}
	}
	return aliases, nil
}

// successionsInFiles returns those of the tables that files describe. A file with one table may give it any name.
func (r *renaming) successionsInFiles() (all []succession) {
	gone, added := map[string][]graph.ID{}, map[string][]graph.ID{}
	for k, where := range r.old.Reports {
		if k.Subject.Kind == graph.DataStoreKind && k.Origin != renamedOrigin && !r.listed[k] {
			gone[where] = append(gone[where], k.Subject.ID())
		}
	}
	count := map[string]int{}
	for k, where := range r.next.Reports {
		if _, existed := r.old.Reports[k]; k.Subject.Kind == graph.DataStoreKind && r.listed[k] {
			if count[where]++; !existed {
				added[where] = append(added[where], k.Subject.ID())
			}
		}
	}
	for where := range gone {
		s := succession{gone[where], added[where], sameTable}
		if count[where] == 1 && len(s.gone) == 1 && strings.HasSuffix(where, ".sql") {
			s.same = func(_, _ graph.Name) bool { return true }
		}
		all = append(all, s)
	}
	return all
}

// removeReported removes the tables that any source but people uses or describes.
func removeReported(ctx context.Context, v view.View, tables map[graph.ID]bool) error {
	isReport := func(origin string) bool {
		return graph.AuthorityOf(origin, "") != graph.ByDeclaration && origin != vanishedOrigin && origin != renamedOrigin
	}
	for _, dir := range [...]graph.Direction{graph.Upstream, graph.Downstream} {
		users := map[graph.Key][]graph.ID{}
		var subjects []graph.ID
		if _, err := v.Flows(ctx, slices.Collect(maps.Keys(tables)), view.FlowQuery{Layer: graph.UseLayer, Dir: dir}, func(flows []view.Flow) error {
			for _, f := range flows {
				users[f.Contribution], subjects = append(users[f.Contribution], f.From), append(subjects, f.Contribution.Subject)
			}
			return nil
		}); err != nil {
			return err
		}
		if _, err := v.Contributions(ctx, graph.SortedSet(slices.AppendSeq(subjects, maps.Keys(tables))), func(c plan.Version) error {
			if subject := c.Record.Subject.ID(); c.Content != nil && isReport(c.Record.Origin) {
				for _, table := range append(users[graph.Key{Subject: subject, Origin: c.Record.Origin}], subject) {
					delete(tables, table)
				}
			}
			return nil
		}); err != nil {
			return err
		}
	}
	return nil
}

// mayMove reports whether two names can be those of one table. Another server has other tables, unless the old one was made up.
func (r *renaming) mayMove(from, to graph.Name) bool {
	isStandIn := from.Namespace == naming.StandIn(naming.PlatformOf(from.Namespace).Scheme, r.source)
	return from.Kind == graph.DataStoreKind && to.Kind == graph.DataStoreKind && from.Name != "" && to.Name != "" &&
		(from.Namespace == to.Namespace || isStandIn)
}

func sameTable(from, to graph.Name) bool {
	a, b := naming.Parts(from.Name), naming.Parts(to.Name)
	return strings.EqualFold(a[len(a)-1], b[len(b)-1])
}

// isRefinedBy reports whether a name has only gained parts at its start, or the values of variables.
func isRefinedBy(from, to graph.Name) bool {
	a, b := naming.Parts(from.Name), naming.Parts(to.Name)
	return len(a) <= len(b) && slices.EqualFunc(a, b[len(b)-len(a):], func(x, y string) bool {
		return strings.EqualFold(x, y) || strings.Contains(x, "{")
	})
}

func without(ids, others []graph.ID) []graph.ID {
	if slices.Equal(ids, others) {
		return nil
	}
	others = graph.SortedSet(slices.Clone(others))
	return slices.DeleteFunc(graph.SortedSet(slices.Clone(ids)), func(id graph.ID) bool {
		_, found := slices.BinarySearchFunc(others, id, graph.ID.Compare)
		return found
	})
}
