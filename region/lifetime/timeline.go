package lifetime

import (
	"cmp"
	"fmt"
	"slices"
	"sort"
	"strings"

	"headwater/graph"
	"headwater/graph/plan"
	"headwater/graph/view"
)

// A timeline has the lifetimes of a name, which are numbered from 0, and who has used them.
type timeline struct {
	name graph.Name
	ids  []graph.ID
	// hashed has the IDs of the names in the reports, which are few and repeated often.
	hashed graph.IDCache
	// ends has the end of each lifetime but the last, in order.
	ends  []end
	users []*user
	// retired are the former users that have been retired, which only matter if their table was renamed before that.
	retired []*user
	// arrivals are the times at which a table was renamed to the name, and renamedFrom the names that these had.
	arrivals    []int64
	renamedFrom []graph.ID
	// created are the times at which the name was given to an empty table.
	created []int64
	// alterations are the runs that have changed its columns.
	alterations []alteration
	// outdated are the definitions with sources that their jobs' last ones lack. former has those that snapshots have
	// used, by their first run.
	outdated []definition
	former   map[int64]*formerDefinition
	// tables is a union-find forest over the lifetimes. lastFilled is the last one that was filled, and present
	// the same unless its table has been renamed.
	tables              []int
	lastFilled, present int
}

// An end is the first moment after a lifetime. Unless its table was dropped or renamed, it was replaced.
type end struct {
	at      int64
	dropped bool
	to      graph.Name
	by      *user
}

func (e end) renamed() bool { return !e.to.IsZero() }

// A user is what one origin reports about a job, together with what is derived from its SQL.
type user struct {
	contributions []*plan.Contribution
	// names are those by which it knows the table.
	names []graph.Name
	// job is the same for the names of one job.
	job graph.ID
	// kind is that of the process. pipeline is the same for the tasks of a DAG or an application.
	kind, pipeline string
	// declared is set if it has no runs that end, and current if it still mentions the name.
	declared, current bool
	// defined is set if it is what a repository or a catalog lists.
	defined bool
	// view is set if it defines a view, which reads whichever table has the name.
	view          bool
	reads, writes []use
	// declarations are its runs that have created the table empty, with its columns.
	declarations []use
	// definitions are the statements with which it has created the table, if it is logged or a view.
	definitions []definition
	// runs is the number of those that are known. writesBySQL is set if its SQL has an output.
	runs        int
	writesBySQL bool
	// retiredAt is when it was retired, or 0.
	retiredAt int64
	// sparseFrom is the time of a write after which there may have been others that are not known, or 0.
	sparseFrom int64
}

// A use is a run that has read or written the table.
type use struct {
	start, end int64
	// datasets has the table with all its inputs, and columns is its schema, for a write.
	datasets []graph.Dataset
	inputs   []graph.ID
	columns  []graph.Field
	// reported is how many of datasets the job has reported itself. The others are derived.
	reported int
	// isAltered is set if the schema results from a change of columns.
	isAltered bool
	// copiesItself is set if the table is a source of its own values.
	copiesItself bool
}

// An alteration is a run that has changed the columns of the table.
type alteration struct {
	use
	by *user
}

// isSnapshot reports whether a job has run only once, and is a logged statement or has SQL that writes.
func (u *user) isSnapshot() bool {
	return u.runs == 1 && !u.declared && (u.writesBySQL || u.isLogged())
}

// isViewOver reports whether a job that reports runs has defined a view that reads the name.
func (u *user) isViewOver() bool {
	readsOnly := len(u.writes) == 0 && len(u.reads) > 0
	return u.view && !u.declared && u.current && readsOnly
}

func (u *user) isLogged() bool {
	return graph.AuthorityOf(u.contributions[0].Record.Origin, "") == graph.ByObservation
}

// contents returns the runs that have given the table rows or columns, in order.
func (u *user) contents() []use {
	all := slices.Concat(u.declarations, u.writes)
	slices.SortStableFunc(all, func(a, b use) int { return cmp.Compare(a.end, b.end) })
	return all
}

func (u *user) lastWrite() use { return u.writes[len(u.writes)-1] }

func (u use) sharesInput(other use) bool {
	return slices.ContainsFunc(u.inputs, func(id graph.ID) bool { return slices.Contains(other.inputs, id) })
}

// at returns the lifetime at a time.
func (t *timeline) at(time int64) int {
	return sort.Search(len(t.ends), func(i int) bool { return t.ends[i].at > time })
}

// alteredBetween returns the schema that the last change of columns in a period has left, or nil.
func (t *timeline) alteredBetween(from, to int64) (columns []graph.Field, _ error) {
	for _, x := range t.alterations {
		if x.end < from || x.end >= to {
			continue
		}
		from = x.end
		datasets, err := t.datasetsBefore(x.by, x.use, to)
		if err != nil {
			return nil, err
		}
		for _, d := range datasets {
			if d.Facts.IsAltered() {
				columns = d.Facts.Columns
			}
		}
	}
	return columns, nil
}

func (t *timeline) endOf(lifetime int) end {
	if lifetime == len(t.ends) {
		return end{at: plan.Forever}
	}
	return t.ends[lifetime]
}

// table returns the first of the lifetimes that are one table with this one.
func (t *timeline) table(lifetime int) int {
	for t.tables[lifetime] != lifetime {
		lifetime = t.tables[lifetime]
	}
	return lifetime
}

func (t *timeline) unite(a, b int) {
	a, b = t.table(a), t.table(b)
	t.tables[max(a, b)] = min(a, b)
}

func (t *timeline) is(n graph.Name) bool {
	return n.Kind == graph.DataStoreKind && slices.Contains(t.ids, t.hashed.Base(n))
}

func readTimeline(h view.NameHistory, replaces Replaces) (*timeline, error) {
	t := &timeline{name: h.Name, ids: h.IDs, former: map[int64]*formerDefinition{}}
	byKey := map[graph.Key]*plan.Contribution{}
	for _, c := range h.Contributions {
		byKey[c.Record.Key()] = c
	}
	for _, c := range h.Contributions {
		k := c.Record.Key()
		if _, derived := graph.SourceOrigin(k.Origin); derived || k.Origin == graph.RuleOrigin || k.Origin == existenceOrigin {
			continue
		}
		if t.isOwnDefinition(&c.Record) {
			continue
		}
		u := &user{contributions: []*plan.Contribution{c}, job: cmp.Or(h.Jobs[k.Subject], k.Subject)}
		u.retiredAt = c.Record.DeletedAt()
		if u.retiredAt != 0 && !c.Record.Runs[len(c.Record.Runs)-1].Retires() {
			continue
		}
		if derived := byKey[graph.Key{Subject: k.Subject, Origin: graph.DerivedOrigin(k.Origin)}]; derived != nil {
			u.contributions = append(u.contributions, derived)
		}
		to, list := t, &t.users
		if u.retiredAt != 0 { // it ends no lifetime
			to, list = &timeline{name: h.Name, ids: h.IDs}, &t.retired
		}
		if err := to.readUser(u, replaces); err != nil {
			return nil, err
		}
		*list = append(*list, u)
		if u.retiredAt == 0 {
			outdated, err := t.outdatedDefinitions(u)
			if err != nil {
				return nil, err
			}
			t.outdated = append(t.outdated, outdated...)
		}
	}
	// Of the ends at one time, a rename says most.
	slices.SortStableFunc(t.ends, func(a, b end) int { return cmp.Or(cmp.Compare(a.at, b.at), b.to.Compare(a.to)) })
	t.ends = slices.CompactFunc(t.ends, func(a, b end) bool { return a.at == b.at })
	return t, nil
}

func (t *timeline) readUser(u *user, replaces Replaces) error {
	record := &u.contributions[0].Record
	reports, err := u.contributions[0].Reports()
	if err != nil {
		return err
	}
	var derived []plan.Report
	if len(u.contributions) > 1 {
		if derived, err = u.contributions[1].Reports(); err != nil {
			return err
		}
	}
	u.runs = len(record.Runs)
	at, isDefinition := definedAt(record.Origin)
	if isDefinition && len(reports) > 0 { // it is a snapshot of its sources, however often it was revised
		reports, u.runs, u.writesBySQL = reports[len(reports)-1:], 1, true
		reports[0].Run.Start, reports[0].Run.End = at, at
	}
	replaced := map[string]bool{} // by SQL without its literals
	for i, r := range reports {
		contents := []*graph.Content{r.Content}
		// Lineage is derived only when it changes, so what was derived last before the next run belongs to this one.
		for _, d := range slices.Backward(derived) {
			if i == len(reports)-1 || d.Run.Start < reports[i+1].Run.Start {
				contents = append(contents, d.Content)
				break
			}
		}
		if i == 0 || r.Run.Parent == 0 || r.Run.Parent != reports[i-1].Run.Parent { // otherwise the runs add up
			u.current = false
		}
		t.readRun(u, r, contents, func() bool {
			sql := graph.WithoutLiterals(r.Content.SQL)
			if _, known := replaced[sql]; !known && sql != "" {
				replaced[sql] = slices.ContainsFunc(replaces(record.Subject, r.Content), t.is)
			}
			return replaced[sql]
		})
		prefix, _, _ := strings.Cut(record.Subject.Name, ".")
		u.kind, u.pipeline = r.Content.Facts.Kind, cmp.Or(r.Content.Parent.Name, prefix)
		authority := graph.AuthorityOf(record.Origin, u.kind)
		u.defined = authority == graph.ByDefinition || authority == graph.ByState
		u.declared = r.Run.Streaming || r.Run.ID == "" && !IsCarried(record.Origin) && !isDefinition
	}
	return nil
}

// readRun adds what a run has done with the name. A run creates at its start, and drops or renames just after its end.
func (t *timeline) readRun(u *user, r plan.Report, contents []*graph.Content, replacedBySQL func() bool) {
	x, after := use{start: r.Run.Start, end: r.Run.End}, r.Run.End+1
	var reads, created, arrived bool
	knownEnds := len(t.ends)
	for i, c := range contents {
		c.EachName(graph.Name{}, func(n graph.Name, writes bool) {
			if n.Column == "" && t.is(n) {
				u.current, reads = true, reads || !writes
				if !slices.Contains(u.names, n) {
					u.names = append(u.names, n)
				}
			}
		})
		for _, w := range c.Writes {
			u.view = u.view || w.Facts.Kind == "VIEW"
			u.writesBySQL = u.writesBySQL || i > 0
			switch dropped := w.Lifecycle == graph.LifecycleDrop; {
			case t.is(w.RenamedFrom) && !t.is(w.Name) && !dropped:
				t.ends = append(t.ends, end{at: after, to: w.Name, by: u})
			case dropped && (t.is(w.Name) || t.is(w.RenamedFrom)):
				t.ends = append(t.ends, end{at: after, dropped: true, by: u})
			case t.is(w.Name):
				if !w.RenamedFrom.IsZero() && !t.is(w.RenamedFrom) {
					arrived, t.renamedFrom = true, append(t.renamedFrom, w.RenamedFrom.ID())
				}
				arrived = arrived || w.Lifecycle == graph.LifecycleRecreate
				t.addOutput(&x, c, w)
				// Without inputs, CREATE is also what engines report for CREATE TABLE IF NOT EXISTS.
				created = created || w.Lifecycle == "CREATE" && r.Content.SQL == "" && len(x.inputs) > 0
			}
		}
		if i == 0 {
			x.reported = len(x.datasets)
		}
	}
	switch {
	case x.copiesItself && len(t.ends) == knownEnds: // the new table has the rows of the old one
	case arrived:
		x.start, x.end = after, after
		t.ends, t.arrivals = append(t.ends, end{at: after, by: u}), append(t.arrivals, after)
	case r.Run.ID != "" && len(x.datasets) > 0 && (created || replacedBySQL()):
		t.ends = append(t.ends, end{at: x.start, by: u})
		if u.isLogged() || u.view {
			u.addDefinition(x, r.Content.SQL)
		}
	case len(x.datasets) > 0 && u.isLogged() && IsCarried(u.contributions[0].Record.Origin):
		definition := x
		definition.start-- // before the other writes that the rename has carried
		u.addDefinition(definition, fmt.Sprint(flowsInto(x.datasets)))
	}
	if x.isAltered {
		t.alterations = append(t.alterations, alteration{x, u})
	}
	// DDL is no write: pipelines may share the job that prepares a staging table, or swaps it.
	ddl := arrived || slices.ContainsFunc(x.datasets, func(d graph.Dataset) bool { return d.Lifecycle == "CREATE" })
	// Atlas' hooks and query logs report DDL as a description of the table.
	record := &u.contributions[0].Record
	system := graph.System(record.Origin)
	ddl = ddl || record.Subject.Kind == graph.DataStoreKind && (system == "atlas" || system == "querylog")
	switch writes := len(x.inputs) > 0 || len(x.datasets) > 0 && !ddl; {
	case writes && r.Sparse:
		u.sparseFrom = cmp.Or(u.sparseFrom, x.start)
	case writes:
		u.writes = append(u.writes, x)
	case len(x.datasets) > 0:
		t.created = append(t.created, x.end)
		if len(x.columns) > 0 && !arrived && record.Subject.Kind == graph.ProcessKind {
			u.declarations = append(u.declarations, x)
		}
	case reads && !r.Sparse:
		u.reads = append(u.reads, x)
	}
}

// addOutput adds the table, as an output w of a content, to a use.
func (t *timeline) addOutput(x *use, c *graph.Content, w graph.Dataset) {
	w.Lineage = c.InputsOf(&w)
	w.Lineage.EachSource(func(s *graph.Source) {
		source := s.Name.DataStore()
		if id := t.hashed.Base(source); source != w.RenamedFrom && !t.is(source) && !slices.Contains(x.inputs, id) {
			x.inputs = append(x.inputs, id)
		}
	})
	x.copiesItself = x.copiesItself || copiesItself(&w)
	if x.datasets = append(x.datasets, w); len(x.columns) == 0 {
		x.columns, x.isAltered = w.Facts.Schema(), w.Facts.IsAltered()
	}
}

// copiesItself reports whether an output with complete lineage takes values from the table that had its name.
func copiesItself(w *graph.Dataset) bool {
	isOwn := func(s graph.Source) bool { return s.Name.DataStore() == w.Name }
	return slices.ContainsFunc(w.Lineage.Inputs, func(s graph.Source) bool { return s.KeepsFields && isOwn(s) }) ||
		slices.ContainsFunc(w.Lineage.Columns, func(c graph.ColumnLineage) bool {
			return slices.ContainsFunc(c.Inputs, isOwn)
		})
}
