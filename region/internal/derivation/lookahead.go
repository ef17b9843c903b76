package derivation

import (
	"context"
	"errors"
	"runtime"
	"slices"
	"sync"

	"headwater/graph"
	"headwater/graph/plan"
	"headwater/graph/view"
	"headwater/ingest/derive"
	"headwater/internal/columntype"
	"headwater/internal/identity/dated"
	"headwater/region/log"
)

// A lookahead analyzes the SQL of a batch on the other cores while the planner works on earlier entries.
//
// The workers have to guess the schemas that the planner will see. They record each guess, and the planner uses a
// result only if it has the same content and finds the same schemas. The graph therefore never depends on their timing.
type lookahead struct {
	deriver Deriver
	view    view.View
	schemas *plannedSchemas
	// announced has the first schema that the batch reports for each output.
	announced map[graph.Name]announcedSchema

	// waiting are the analyses that the planner has not passed, in order. The first queued of them were sent to queue.
	waiting []*earlyAnalysis
	queued  int
	queue   chan *earlyAnalysis
	workers sync.WaitGroup
}

type announcedSchema struct {
	offset  uint64
	columns []graph.Field
}

// An earlyAnalysis is the derivation that planning a delta will probably need.
type earlyAnalysis struct {
	offset  uint64
	delta   *graph.Delta
	content *graph.Content

	// once is taken by a worker, or by the planner if that gets here first. The fields below are set within it.
	once       sync.Once
	isUsable   bool
	schemas    []readSchema
	hasSought  bool // it has searched the graph for a table
	derived    *graph.Content
	unresolved [][]string
}

type readSchema struct {
	table   graph.Name
	columns []string
}

const (
	// lookaheadDistance is how many results may wait for the planner. It bounds their memory.
	lookaheadDistance = 32
	// maxEarlySQL leaves very long scripts to the planner, so that only one of them is in memory at a time.
	maxEarlySQL = 256 << 10
)

// startLookahead starts to analyze the SQL of entries whose records are loaded. It returns nil if that would not pay.
func (x *Engine) startLookahead(ctx context.Context, s *plan.State, entries []log.Entry) *lookahead {
	if x.Deriver == nil || len(entries) < 2 || runtime.GOMAXPROCS(0) == 1 {
		return nil
	}
	l := &lookahead{deriver: x.Deriver, announced: map[graph.Name]announcedSchema{}}
	for _, e := range entries {
		for i := range e.Deltas {
			c := x.contentToDerive(ctx, s, &e.Deltas[i])
			// The names of dated tables depend on what the planner learns about their series.
			if c != nil && len(c.SQL) <= maxEarlySQL && !(x.Names.FoldDates && dated.InSQL(c.SQL)) {
				l.waiting = append(l.waiting, &earlyAnalysis{offset: e.Offset, delta: &e.Deltas[i], content: c})
			}
		}
	}
	if len(l.waiting) < 2 || x.openView(ctx) != nil { // the planner will report the error
		return nil
	}
	for _, e := range slices.Backward(entries) {
		for i := range e.Deltas {
			for _, w := range e.Deltas[i].Content.Writes {
				if columns := w.Facts.Schema(); len(columns) > 0 {
					l.announced[w.Name] = announcedSchema{e.Offset, columns}
				}
			}
		}
	}
	l.view, l.schemas, l.queue = x.view, x.schemas, make(chan *earlyAnalysis, len(l.waiting))
	for range min(runtime.GOMAXPROCS(0), len(l.waiting), lookaheadDistance) {
		l.workers.Go(func() {
			for a := range l.queue {
				a.once.Do(func() { l.analyze(ctx, a) })
			}
		})
	}
	return l
}

// contentToDerive returns the content with SQL that planning a delta will probably analyze, or nil.
func (x *Engine) contentToDerive(ctx context.Context, s *plan.State, d *graph.Delta) *graph.Content {
	if d.Task == graph.Rederive && x.loadSince(ctx, s, d, plan.Forever) == nil {
		if now, err := s.Contribution(d.Key()).PeriodAt(plan.Forever); err == nil && now.Content != nil {
			return now.Runs[now.Newest]
		}
	}
	if d.Task != graph.Report || d.Content.SQL == "" {
		return nil
	}
	if stored := s.Contribution(d.Key()); stored != nil {
		sealed := *d
		if _, hash := sealed.Seal(); d.State == graph.Started || slices.Contains(stored.Record.NewestParts(), hash) {
			return nil
		}
	}
	return &d.Content
}

func (l *lookahead) analyze(ctx context.Context, a *earlyAnalysis) {
	defer func() { _ = recover() }() // the planner repeats an analysis that has failed, and reports the cause
	var failed error
	needsPast := false // which only the planner can read
	deriver := l.deriver
	if own, ok := deriver.(*derive.Deriver); ok {
		list := func(graph.Name) []graph.Name { needsPast = true; return nil }
		deriver = &derive.Deriver{
			Naming: own.Naming, Alters: true, TablesIn: list, UndatedIn: list,
			HasRunOnce: func(graph.Name) bool { needsPast = true; return false },
			Created:    func(graph.Name) []string { needsPast = true; return nil },
		}
	}
	a.derived, a.unresolved = deriver.Content(a.delta.Subject, a.content, func(table graph.Name) ([]string, bool) {
		columns, err := l.guessColumns(ctx, table, a.offset)
		a.schemas, failed = append(a.schemas, readSchema{table, columns}), errors.Join(failed, err)
		return columns, len(columns) > 0
	}, func(table []string) (graph.Name, bool) {
		name, ok, err := FindTable(ctx, l.view, a.delta.Subject, a.content.Dialect, table) // as the planner would
		a.hasSought, failed = true, errors.Join(failed, err)
		return name, ok
	})
	a.isUsable = failed == nil && !needsPast
}

// guessColumns returns the columns that a table will probably have once the entries up to an offset are planned.
func (l *lookahead) guessColumns(ctx context.Context, table graph.Name, offset uint64) ([]string, error) {
	if schema, ok := l.announced[table]; ok && schema.offset <= offset {
		return columntype.Paths(schema.columns), nil
	}
	node, err := l.view.Resolve(ctx, table.ID())
	if err != nil {
		return nil, err
	}
	return l.schemas.columnsOf(ctx, l.view, table, node)
}

// advance tells the workers that the planner has reached the entry at an offset. l may be nil.
func (l *lookahead) advance(offset uint64) {
	if l == nil {
		return
	}
	for ; len(l.waiting) > 0 && l.waiting[0].offset < offset; l.waiting = l.waiting[1:] {
		l.waiting[0].once.Do(func() {})
		l.waiting[0], l.queued = nil, max(0, l.queued-1)
	}
	if l.queued > lookaheadDistance/2 { // waking the workers for each entry would cost too much
		return
	}
	for ; l.queued < min(len(l.waiting), lookaheadDistance); l.queued++ {
		l.queue <- l.waiting[l.queued]
	}
}

// take returns the analysis of a delta's content, if a worker has made it with the right schemas. l may be nil.
func (l *lookahead) take(d *graph.Delta, c *graph.Content, columns func(graph.Name) ([]string, bool)) *earlyAnalysis {
	if l == nil {
		return nil
	}
	i := slices.IndexFunc(l.waiting[:l.queued], func(a *earlyAnalysis) bool { return a.delta == d })
	if i < 0 || l.waiting[i].content != c && !l.waiting[i].content.Equal(c) {
		return nil
	}
	a := l.waiting[i]
	if a.once.Do(func() {}); !a.isUsable {
		return nil
	}
	// In this order, and up to the first difference, these are the calls that a new analysis would make.
	for _, guess := range a.schemas {
		if actual, _ := columns(guess.table); !slices.Equal(actual, guess.columns) {
			return nil
		}
	}
	a.isUsable = false // the caller changes the result
	return a
}

// stop waits until no worker reads the view. l may be nil.
func (l *lookahead) stop() {
	if l == nil {
		return
	}
	for _, a := range slices.Backward(l.waiting[:l.queued]) {
		a.once.Do(func() {})
	}
	close(l.queue)
	l.workers.Wait()
}
