package affected

import (
	"cmp"
	"context"
	"maps"
	"slices"

	"headwater/graph"
	"headwater/graph/view"
	"headwater/graph/walk"
	"headwater/ingest/sql"
	"headwater/internal/need"
	"headwater/internal/phrase"
)

// A Fix is something that has to be edited for a change: a job, an operation of a service, the logged queries of a
// user, a test, a model, or an object of a database. What merely fails or goes stale until then is no fix.
type Fix struct {
	// Entry has the reason and the doubt. Its node is what breaks, or else the data store that is needed.
	Entry
	// Later is set if it does not fail at once: it needs a copy of the column, waits for another broken job, or gets
	// the column through a star.
	Later bool
	// Needs has its statements that are concerned, the most telling first. There is at least one.
	Needs []need.Need
}

// withNeeds adds to a finding what a source needs of altered columns, if fixes are wanted.
func (s *search) withNeeds(ctx context.Context, f finding, source *need.Source, own []alteration) finding {
	if !s.Fixes || !f.fails && !f.reachesCode {
		return f
	}
	for _, a := range own {
		f.needs = append(f.needs, source.Needs(ctx, a.step.node.ID, graph.OutermostColumn(a.column), need.AnyUse)...)
	}
	isNamed := func(n need.Need) bool { return n.Use&sql.UseByName != 0 && n.Doubt == "" }
	slices.SortStableFunc(f.needs, func(a, b need.Need) int { return graph.CompareBools(isNamed(b), isNamed(a)) })
	return f
}

// addFix records that a unit has to be edited, unless it only fails because its input does. at leads to what breaks.
func (s *search) addFix(f *failure, at *step) {
	u := f.unit()
	if at.cause == InputBreaks {
		if !u.IsOperation() && at.doubt == "" && at.prev.task != u.Task {
			s.waiting[u] = true
		}
		return
	}
	if !s.Fixes {
		return
	}

	// Of several failures and outputs, the first certain one is shown.
	have := s.fixes[u]
	if have == nil {
		have = &Fix{}
		s.fixes[u] = have
	}
	isBetter := func() bool {
		return cmp.Or(graph.CompareBools(at.cause == Schema, have.step.cause == Schema),
			graph.CompareBools(at.doubt != "", have.step.doubt != "")) < 0
	}
	needs := f.needs
	if len(needs) == 0 {
		needs = []need.Need{s.needWithoutSQL(f)}
	}
	if have.step == nil || isBetter() {
		have.step, have.Needs, have.Later = at, slices.Clone(needs), at.cause == Schema
	} else if have.step.prev != at.prev {
		have.Needs = append(have.Needs, needs...)
	}
}

// needWithoutSQL returns the need that a failure shows if no statement is known.
func (s *search) needWithoutSQL(f *failure) need.Need {
	n := need.Need{Unit: f.unit(), Kind: need.Job, Store: f.store, Use: sql.UseRead, Doubt: f.step.doubt}
	if f.onlyWrites {
		n.Use = sql.UseWrite
	}
	if o := s.outputs[f.unit()]; o != nil && o.Answer.IsZero() {
		n.Kind = need.Task
	} else if o != nil {
		n.Kind = need.Endpoint
	}
	for _, a := range s.result.altered[f.store] {
		if a.column != "" {
			n.Columns = append(n.Columns, need.Column{Name: graph.OutermostColumn(a.column), Use: n.Use})
		}
	}
	return n
}

// collectFixes fills Result.Fixes.
func (s *search) collectFixes(ctx context.Context) error {
	fixes, err := s.ownFixes(ctx)
	if err != nil {
		return err
	}
	for _, f := range fixes {
		f.Later = f.Later || s.waiting[f.Needs[0].Unit] || s.isSkipped(f)
	}
	s.result.Fixes = fixes
	if s.Change == Drop || s.Change == Rename {
		err = s.fixBehindCopies(ctx)
	}
	s.result.sortFixes()
	return err
}

// isSkipped reports whether the job of a fix is a model of dbt that is skipped, because one upstream of it fails first.
func (s *search) isSkipped(f *Fix) bool {
	q := f.step.quote
	if q == nil || !q.code.Compiled {
		return false
	}
	return slices.ContainsFunc(f.step.node.Inputs, func(in Flow) bool {
		from := s.result.nodes[in.From]
		hasHalted := !from.root && (from.Effect == Breaks || from.step.cause == Stale)
		isOfOther := from.step.task != in.Task && from.step.doubt == ""
		return hasHalted && isOfOther && in.Task == f.step.task
	})
}

// ownFixes returns the fixes that a search has found itself, and those of tests and of the objects of databases.
func (s *search) ownFixes(ctx context.Context) (fixes []*Fix, _ error) {
	if err := s.describe(ctx, s.reached); err != nil {
		return nil, err
	}
	tasks := map[graph.ID]*state{}
	for _, u := range slices.SortedFunc(maps.Keys(s.fixes), need.Unit.Compare) {
		f := s.fixes[u]
		if n := f.step.node; n.deleted || n.root || !n.described { // the job stands in for what is no entry
			tasks[u.Task] = cmp.Or(tasks[u.Task], &state{Entry: Entry{ID: u.Task}})
			f.step = new(*f.step)
			f.step.node, f.step.doubted = tasks[u.Task], tasks[u.Task]
		}
		fixes = append(fixes, f)
	}
	err := s.eachNode(ctx, slices.Collect(maps.Keys(tasks)), func(n *view.Node) {
		if t := tasks[n.ID]; t != nil {
			t.Name, t.Owners = n.Name, n.Facts.Owners
		}
	})
	if err != nil {
		return nil, err
	}
	for _, f := range fixes {
		n := f.step.node
		f.ID, f.Name, f.Owners, f.Effect = n.ID, n.Name, n.Owners, Breaks
		if f.step.cause == Schema || f.step.cause == Stale {
			f.Effect = Changes
		}
	}
	held, err := s.heldFixes(ctx, fixes)
	if err != nil {
		return nil, err
	}
	queries, err := s.queryFixes(ctx, held)
	return slices.Concat(fixes, held, queries), err
}

// heldFixes returns the fixes for the tests and the objects of databases that need what is altered. others are the
// fixes of units: a trigger may be one of these too.
func (s *search) heldFixes(ctx context.Context, others []*Fix) (fixes []*Fix, err error) {
	altered := s.result.altered
	if s.Past || len(altered) == 0 {
		return nil, nil
	}
	var jobs []graph.ID
	for _, f := range others {
		jobs = append(jobs, f.Task())
	}
	isJob := map[string]bool{}
	if err := s.eachNode(ctx, jobs, func(n *view.Node) { isJob[n.Name.Name] = true }); err != nil {
		return nil, err
	}
	err = s.needs.EachStore(ctx, slices.Collect(maps.Keys(altered)), func(store *view.Node) {
		for _, a := range altered[store.ID] {
			for _, n := range need.Held(store, a.column) {
				if s.breaksHeld(n, store, a) && (n.Kind != need.Trigger || !isJob[n.Name]) {
					fixes = append(fixes, s.heldFix(n, a))
				}
			}
		}
	})
	return fixes, err
}

// breaksHeld reports whether the change breaks a test or an object that needs an altered column or table.
func (s *search) breaksHeld(n need.Need, store *view.Node, a alteration) bool {
	switch {
	case n.Kind == need.Test, n.Kind == need.Model:
		return s.Change != Retype
	case a.column == "":
		return s.Change == Drop && !n.IsOwn
	case n.OnlyDrop:
		return s.Change == Drop
	case view.DefaultPlatform(store.Name.Namespace) == "clickhouse" && n.Kind == need.OtherObject:
		return true // it also refuses to rename the columns of keys and projections
	case s.Change == Rename: // only the body of a routine is kept as text, and MySQL refuses to rename some columns
		isMySQL := view.DefaultPlatform(store.Name.Namespace) == "mysql"
		isText := n.Kind == need.Trigger || n.Doubt == need.OnlyNamed
		return isText || isMySQL && n.Kind == need.GeneratedColumn
	}
	return s.Change == Drop || n.Kind != need.Trigger && n.Doubt != need.OnlyNamed
}

func (s *search) heldFix(n need.Need, a alteration) *Fix {
	store := a.step.node
	if s.Change == Retype && n.Kind == need.ForeignKey {
		n.Doubt = phrase.New("KEY_MAY_FIT", "the database may accept a type that still matches the other side")
	}
	at := &step{node: store, prev: a.step, cause: NamesColumn, reason: heldReason(n, input, inputColumn(a.column), a)}
	at.doubt, at.doubted = cmp.Or(n.Doubt, a.step.doubt), store
	entry := Entry{ID: store.ID, Name: store.Name, Effect: Breaks, Owners: store.Owners, step: at}
	return &Fix{Entry: entry, Needs: []need.Need{n}}
}

// heldReason returns what a test or an object does with an altered column or table, which the phrases name.
func heldReason(n need.Need, table, column phrase.Phrase, a alteration) phrase.Phrase {
	switch {
	case n.Kind != need.Test && a.column == "":
		return phrase.New("DEPENDS_ON", "depends on {0}", table)
	case n.Kind != need.Test:
		return phrase.New("DEPENDS_ON", "depends on {0}", column)
	case a.column == "" || n.Doubt == need.TestsWithheld:
		return phrase.New("READS", "reads {0}", table)
	case n.Doubt != "":
		return phrase.New("MAY_READ", "may read {0}", column)
	}
	return phrase.New("READS", "reads {0}", column)
}

// fixBehindCopies adds the fixes of what needs a copy of the dropped column. While the job that makes the copy is
// broken, these only wait for it. Once it is repaired, the copy is gone too. A rename reaches only the copies that a
// job without SQL may make with a star.
func (s *search) fixBehindCopies(ctx context.Context) error {
	lost := map[graph.ID]bool{}
	known := maps.Clone(s.fixes)
	for level := s; ; {
		copies, err := level.lostCopies(ctx, lost)
		if err != nil || len(copies) == 0 {
			return err
		}
		if s.Limit > 0 && len(s.result.Fixes) >= s.Limit {
			s.result.Cut = cmp.Or(s.result.Cut, walk.CutLimit)
			return nil
		}

		// The next level is a search of its own, of which only the fixes count.
		level = s.another(Options{
			Roots: copies, Change: s.Change, To: s.To, Limit: s.Limit, SQL: s.SQL, Fixes: true, Past: s.Past,
		})
		level.onlyReaders, level.activeOnly = true, s.activeOnly
		altered := map[graph.ID][]alteration{}
		for _, c := range copies {
			at := level.addRoot(c.ID.Base()).step
			altered[at.node.ID] = append(altered[at.node.ID], alteration{c.Name.Column, at})
		}
		if err := level.alterColumns(ctx, &copies[0], altered); err != nil {
			return err
		}
		fixes, err := level.ownFixes(ctx)
		if err != nil {
			return err
		}
		for _, f := range fixes {
			if s.Change == Rename && f.step.doubt == "" {
				f.step = new(*f.step)
				f.step.doubted = f.step.node
				f.step.doubt = phrase.New("RENAME_MAY_PASS",
					"this needs no fix if the job that copies the column keeps its old name")
			}
			u := f.Needs[0].Unit
			if u.Task.IsZero() || known[u] == nil {
				f.Later, known[u], s.result.Fixes = true, f, append(s.result.Fixes, f)
			}
		}
		s.result.Gaps = append(s.result.Gaps, level.result.Gaps...)
		s.result.Cut = cmp.Or(s.result.Cut, level.result.Cut)
	}
}

// lostCopies returns the columns that broken units fill with nothing but the values of altered or lost columns. It adds
// both to lost.
func (s *search) lostCopies(ctx context.Context, lost map[graph.ID]bool) (copies []view.Node, _ error) {
	for store, list := range s.result.altered {
		for _, a := range list {
			lost[store.Column(a.column)] = true
		}
	}
	candidates := slices.DeleteFunc(graph.SortedSet(s.copies), func(id graph.ID) bool { return lost[id] })
	sources, err := s.links(ctx, candidates, view.FlowQuery{Layer: graph.ColumnLayer, Dir: graph.Upstream})
	if err != nil {
		return nil, err
	}
	hasOther := map[graph.ID]bool{}
	for _, l := range sources {
		if l.kinds.CarriesValues() && !lost[l.to] && l.to != l.from {
			hasOther[l.from] = true
		}
	}
	candidates = slices.DeleteFunc(candidates, func(id graph.ID) bool { return hasOther[id] })
	err = s.eachNode(ctx, candidates, func(n *view.Node) {
		lost[n.ID], copies = true, append(copies, *n)
	})
	slices.SortFunc(copies, func(a, b view.Node) int { return a.Name.Compare(b.Name) })
	return copies, err
}

// sortFixes puts first what fails at once, and within each stage what is certain. Tests come after the rest.
func (r *Result) sortFixes() {
	slices.SortStableFunc(r.Fixes, func(a, b *Fix) int {
		x, y := &a.Needs[0], &b.Needs[0]
		return cmp.Or(graph.CompareBools(a.Activity != graph.Active, b.Activity != graph.Active),
			graph.CompareBools(a.Later, b.Later), graph.CompareBools(a.step.doubt != "", b.step.doubt != ""),
			graph.CompareBools(x.Kind == need.Test, y.Kind == need.Test), a.Name.Compare(b.Name),
			cmp.Compare(x.Name, y.Name), cmp.Compare(a.Reason(), b.Reason()))
	})
	r.Fixes = slices.CompactFunc(r.Fixes, func(a, b *Fix) bool {
		x, y := &a.Needs[0], &b.Needs[0]
		isSame := x.Unit == y.Unit && x.Name == y.Name && x.Caller == y.Caller
		return isSame && a.ID == b.ID && a.Reason() == b.Reason()
	})
}
