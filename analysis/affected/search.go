package affected

import (
	"cmp"
	"context"
	"slices"

	"headwater/analysis/script"
	"headwater/graph"
	"headwater/graph/view"
	"headwater/graph/walk"
	"headwater/internal/fieldpath"
	"headwater/internal/jobs/jobstate"
	"headwater/internal/need"
	"headwater/internal/phrase"
)

// A search is the state of one analysis.
//
// Invariants:
//  1. What is known of a node only gets graver: its effect and its rank rise, and its scope loses conditions.
//  2. A column or a data store is expanded again only if its rank rises or its scope widens, so the search ends.
//  3. Flows are handled in sorted order, so the result does not depend on the order in which a view returns them.
type search struct {
	Options
	view    view.View
	scripts *script.Loader
	result  *Result
	jobs    *jobstate.Index
	needs   *need.Finder
	// outputs caches the results of outputsOf.
	outputs map[need.Unit]*need.Outputs
	// onlyReaders leaves out what fails because it writes an altered column.
	onlyReaders bool
	// activeOnly leaves out the inactive flows of the jobs that have been loaded.
	activeOnly bool

	reached     []*state // the values of result.nodes, in order
	roots       int      // how many of them are roots
	columnRanks map[graph.ID]rank
	next        []mark // the frontier of the next level
	verdicts    map[Flow]*verdict
	failed      []*step // of the processes that break
	// fixes has the units that need what is altered, and waiting the jobs whose input is missing.
	fixes   map[need.Unit]*Fix
	waiting map[need.Unit]bool
	// halts are the tasks whose waiters have not been looked for, and isHalted has the others. haltedFailures counts
	// the elements of failed that are among either.
	halts          []halt
	isHalted       map[graph.ID]bool
	haltedFailures int
	// indirect are the failures that failIndirect has not applied yet.
	indirect []failure
	// ranOnce has the failing jobs that are logged statements of a single occasion, with the time of that.
	ranOnce map[graph.ID]int64
	// functions are those that have broken, and whose callers have not been looked for.
	functions []brokenFunction
	// followed has the functions that have been noted because they call a broken one.
	followed map[functionKey]bool
	// copies are the columns that broken units fill with values of altered ones.
	copies []graph.ID
	// containers caches the results of containerOf.
	containers map[graph.ID]container
}

// A state is what is known of a data store or a process.
type state struct {
	Entry
	root, described, deleted bool
	bySQL                    bool // a flow that is derived from SQL has reached it
	hasStars                 bool // followColumns has found a star among its flows
	kind                     string
	node                     *view.Node // nil until it is described
	// ties are the other steps that explain its effect as well as its own.
	ties []*step
	// rank is that of the data store as a whole. coarse is the rank with which its flows without columns were followed.
	rank, coarse rank
	// scope has the conditions that its changed rows satisfy. marks are all that were made for it, if the search has a scope.
	scope []Condition
	marks []mark
}

// A rank orders what can happen to the data of a node. 0 is nothing.
type rank uint8

const (
	maybeChanged rank = 1 + iota
	changed
	maybeMissing
	missing // it cannot be read
)

// given lowers a rank if a step is in doubt.
func (r rank) given(s *step) rank {
	if s.doubt != "" {
		return r - 1
	}
	return r
}

// A mark is a column or a data store whose flows are to be followed.
type mark struct {
	id   graph.ID
	rank rank
	step *step
}

// A link is a stored flow, whose ends may be columns.
type link struct {
	from, to, task graph.ID
	kinds          graph.Kinds
	bySQL          bool // it is derived from SQL
	stated         bool // it is from the definition of a page or an API
	stored         view.StoredEnds
	isStar         bool   // it joins data stores, but carries columns by name
	operation      string // see need.Unit
}

func (l link) unit() need.Unit { return need.Unit{Task: l.task, Operation: l.operation} }

func (s *search) run(ctx context.Context) error {
	for _, root := range s.Roots {
		at := s.addRoot(root.ID.Base()).step
		if s.OneDate && s.Change != Data {
			at.doubted = at.node
			at.doubt = phrase.New("ONE_DATE", "only one date of the table changes, which may not be among those in use")
		}
	}
	if err := s.checkColumns(ctx); err != nil {
		return err
	}
	for _, root := range s.Roots {
		if err := s.prefetch(ctx, root.ID); err != nil {
			return err
		}
		if err := s.start(ctx, &root); err != nil {
			return err
		}
	}
	for {
		for len(s.next)+len(s.functions) == 0 && len(s.indirect) > 0 {
			if err := s.failIndirect(ctx); err != nil {
				return err
			}
		}
		// Flows of data explain more than the order of tasks, so they come first.
		if len(s.next)+len(s.functions) == 0 {
			if err := s.skipWaiters(ctx); err != nil {
				return err
			}
			if len(s.next) == 0 {
				break
			}
		}
		if err := s.breakCallers(ctx); err != nil {
			return err
		}
		var gone, whole, columns []mark
		for _, m := range s.next {
			switch {
			case m.rank >= maybeMissing:
				gone = append(gone, m)
			case !m.id.IsColumn():
				whole = append(whole, m)
			case m.step.node.rank < m.rank: // otherwise the flows of the whole data store include its own
				columns = append(columns, m)
			}
		}
		s.next = nil
		if err := s.breakReaders(ctx, gone); err != nil {
			return err
		}
		if err := s.followRows(ctx, whole); err != nil {
			return err
		}
		if err := s.followColumns(ctx, columns); err != nil {
			return err
		}
	}
	return s.findHeldValues(ctx)
}

// prefetch has remote regions walk ahead. Their view keeps the flows, so the search needs a round trip for each border between
// regions instead of one for each level.
func (s *search) prefetch(ctx context.Context, root graph.ID) error {
	if _, remote := s.view.(walk.RemoteView); !remote || root.Kind() == graph.ProcessKind {
		return nil
	}
	q := walk.LineageQuery{Root: root, Depth: walk.Unlimited, Limit: s.Limit, NodesOnly: true}
	_, err := walk.Lineage(ctx, s.view, q)
	if err == nil && root.IsColumn() {
		q.Granularity = graph.Columns
		_, err = walk.Lineage(ctx, s.view, q)
	}
	return err
}

// start applies the change to a root.
func (s *search) start(ctx context.Context, root *view.Node) error {
	at := s.result.nodes[root.ID.Base()].step
	partitions, err := s.partitionsOf(ctx, root)
	if err != nil {
		return err
	}
	altered := map[graph.ID][]alteration{}
	mark := func(r rank) {
		s.mark(root.ID, r, at)
		for _, p := range partitions {
			id := p.node.ID
			if root.ID.IsColumn() {
				id = id.Column(root.Name.Column)
			}
			s.mark(id, r, p)
		}
	}
	for _, p := range append(partitions, at) {
		altered[p.node.ID] = []alteration{{root.Name.Column, p}}
	}

	switch {
	case root.ID.Kind() == graph.ProcessKind:
		// What the tasks of a DAG write counts as its own output.
		tasks, cut, gaps, err := view.Tasks(ctx, s.view, root)
		if err != nil {
			return err
		}
		s.result.Gaps = append(s.result.Gaps, gaps...)
		if cut {
			s.result.Cut = walk.CutLimit
		}
		tasks = graph.SortedSet(append(tasks, root.ID))
		for i := 0; s.Change == Drop && i < len(tasks); i++ {
			s.halts = append(s.halts, halt{tasks[i], at})
		}
		outputs, err := s.links(ctx, tasks, view.FlowQuery{Layer: graph.UseLayer})
		for _, l := range outputs {
			next := step{prev: at, task: l.from, cause: Rows,
				reason: phrase.New("WRITTEN_BY", "is written by {0}", inputName)}
			if s.Change == Drop {
				next.cause, next.reason = Stale, noLongerWritten
			}
			if reached := s.reach(l.to, Changes, next); reached != nil {
				s.narrow(reached.node, s.Scope)
				s.mark(l.to, changed, reached)
			}
		}
		return err
	case s.Change == Data:
		mark(changed)
	case !root.ID.IsColumn():
		mark(missing)
		s.result.gone, s.result.altered = altered, altered
		for _, p := range partitions {
			if err := s.breakTableWriters(ctx, p); err != nil {
				return err
			}
		}
		return s.breakTableWriters(ctx, at)
	default:
		if s.Change == Retype {
			mark(changed)
		}
		return s.alterColumns(ctx, root, altered)
	}
	return nil
}

func (s *search) addRoot(id graph.ID) *state {
	n := s.result.nodes[id]
	if n == nil {
		n = s.add(id)
		n.root, n.scope, n.step = true, s.Scope, &step{node: n}
		s.roots++
	}
	return n
}

func (s *search) add(id graph.ID) *state {
	n := &state{Entry: Entry{ID: id}}
	s.result.nodes[id], s.reached = n, append(s.reached, n)
	return n
}

// reach records that a step leads to a data store or a process, and returns the completed step. It returns nil if the limit
// leaves no room for the node, or the flow is left out.
func (s *search) reach(id graph.ID, effect Effect, next step) *step {
	if s.activeOnly && !s.stateOf(Flow{next.prev.node.ID, id, next.task}).IsActive() {
		return nil
	}
	n := s.result.nodes[id]
	if n == nil {
		if s.Limit > 0 && len(s.reached)-s.roots >= s.Limit {
			s.result.Cut = walk.CutLimit
			return nil
		}
		n = s.add(id)
	}
	next.node, next.depth, next.doubted = n, next.prev.depth+1, n
	if next.prev.doubt != "" {
		next.doubt, next.doubted = next.prev.doubt, next.prev.doubted
	}
	// Flows of columns repeat that of their tables. The last few catch most repetitions, and collect removes the rest.
	const recent = 8
	if f := (Flow{next.prev.node.ID, id, next.task}); !slices.Contains(n.Inputs[max(0, len(n.Inputs)-recent):], f) {
		n.Inputs = append(n.Inputs, f)
	}
	isNext := func(o *step) bool { return o.prev.node == next.prev.node && o.task == next.task }
	switch {
	case n.root:
	case n.step == nil || effect > n.Effect || effect == n.Effect && next.explainsBetter(n.step):
		n.step, n.Effect, n.ties = &next, effect, nil
	case effect == n.Effect && !n.step.explainsBetter(&next) && !isNext(n.step) && !slices.ContainsFunc(n.ties[max(0, len(n.ties)-recent):], isNext):
		n.ties = append(n.ties, &next)
	}
	return &next
}

// explainsBetter reports whether a step is a better reason for an effect than another: it has no doubt, or is nearer.
func (s *step) explainsBetter(o *step) bool {
	return cmp.Or(graph.CompareBools(s.doubt != "", o.doubt != ""), cmp.Compare(s.depth, o.depth)) < 0
}

// mark puts a column or a data store on the frontier, unless as much is known of it already.
func (s *search) mark(id graph.ID, r rank, at *step) {
	n := at.node
	if r = r.given(at); r <= n.rank {
		return
	}
	if !id.IsColumn() {
		n.rank = r
	} else if r > s.columnRanks[id] {
		s.columnRanks[id], n.Columns = r, append(n.Columns, id)
	} else {
		return
	}
	if s.next = append(s.next, mark{id, r, at}); len(s.Scope) > 0 {
		n.marks = append(n.marks, mark{id, r, at})
	}
}

// links returns the flows that leave nodes, sorted.
func (s *search) links(ctx context.Context, from []graph.ID, q view.FlowQuery) (links []link, err error) {
	if len(from) == 0 {
		return nil, nil
	}
	q.FromDeleted = true
	var intoHubs map[graph.ID][]graph.ID
	gaps, err := s.view.Flows(ctx, from, q, func(flows []view.Flow) error {
		links = slices.Grow(links, min(len(flows), 2*len(from)))
		for i := range flows {
			if f := &flows[i]; !f.To.IsHub() {
				_, bySQL := graph.SourceOrigin(f.Contribution.Origin)
				system := graph.System(f.Contribution.Origin)
				l := link{f.From, f.To, f.Contribution.Subject, f.Kinds &^ graph.FieldsKept, bySQL,
					!bySQL && (system == "page" || system == "api"), f.Stored,
					!f.To.IsColumn() && fieldpath.IsStarFlow(f.Kinds, f.Coarse), ""}
				if s.Change != Data { // only failures are those of one operation
					l.operation = need.UnitOf(f.Contribution).Operation
				}
				// Each source of a job repeats its flows.
				if !slices.Contains(links[max(0, len(links)-4):], l) {
					links = append(links, l)
				}
			} else if intoHubs == nil {
				intoHubs = map[graph.ID][]graph.ID{f.To: {f.From}}
			} else {
				intoHubs[f.To] = append(intoHubs[f.To], f.From)
			}
		}
		return nil
	})
	if s.result.Gaps = append(s.result.Gaps, gaps...); err == nil && intoHubs != nil {
		var hubs []graph.ID
		for hub := range intoHubs {
			hubs = append(hubs, hub)
		}
		var beyond []link
		beyond, err = s.links(ctx, graph.SortedSet(hubs), q)
		for _, l := range beyond {
			for _, l.from = range intoHubs[l.from] {
				links = append(links, l)
			}
		}
	}
	slices.SortFunc(links, func(a, b link) int {
		if a.to != b.to {
			return a.to.Compare(b.to)
		}
		return cmp.Or(a.from.Compare(b.from), a.task.Compare(b.task), cmp.Compare(a.kinds, b.kinds), graph.CompareBools(a.bySQL, b.bySQL),
			cmp.Compare(a.stored.From, b.stored.From), cmp.Compare(a.stored.To, b.stored.To), cmp.Compare(a.operation, b.operation))
	})
	return slices.Compact(links), cmp.Or(err, ctx.Err())
}
