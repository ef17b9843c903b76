package affected

// The endpoints and tasks of a service run on their own. If one fails, the others go on, and the tables that it writes
// can still be read.

import (
	"cmp"
	"context"
	"slices"

	"headwater/analysis/script"
	"headwater/graph"
	"headwater/graph/view"
	"headwater/ingest/sql"
	"headwater/internal/need"
	"headwater/internal/phrase"
)

// users returns the readers of data stores, and the operations of services that only write them, sorted. Unlike a job
// that fills a table, an endpoint has callers, so its failure is followed wherever it has the table.
func (s *search) users(ctx context.Context, stores []graph.ID) ([]reader, error) {
	users, err := s.readers(ctx, stores)
	if err != nil || s.onlyReaders {
		return users, err
	}
	writes, err := s.links(ctx, stores, view.FlowQuery{Layer: graph.UseLayer, Dir: graph.Upstream})
	readers := users
	for _, l := range writes {
		r := reader{task: l.to, operation: l.operation, store: l.from, onlyWrites: true}
		if _, reads := slices.BinarySearchFunc(readers, r, reader.compare); !reads && r.operation != "" {
			users = append(users, r)
		}
	}
	slices.SortStableFunc(users, reader.compare)
	return slices.CompactFunc(users, func(a, b reader) bool { return a.compare(b) == 0 }), err
}

// inspectOperation is inspect for an operation. It returns a finding for each of its statements that has one.
func (s *search) inspectOperation(
	ctx context.Context, root *view.Node, inputs []reader, altered map[graph.ID][]alteration, stored []link,
) (found []finding, _ error) {
	// A statement may have several of the altered tables.
	var sources []*need.Source
	var withoutSQL []reader
	own := map[*script.Script][]alteration{}
	for _, r := range inputs {
		list, isAll, err := s.needs.Sources(ctx, r.unit(), r.store)
		if err != nil {
			return nil, err
		}
		if !isAll && r.unit().IsTraced() && s.Past {
			s.result.unchecked = append(s.result.unchecked, link{from: r.store, to: r.task, task: r.task})
		}
		if !isAll && !r.onlyWrites {
			withoutSQL = append(withoutSQL, r)
		}
		for _, source := range list {
			if own[source.Code] == nil {
				sources = append(sources, source)
			}
			own[source.Code] = append(own[source.Code], altered[r.store]...)
		}
	}

	for _, source := range sources {
		if f := s.inspectStatement(ctx, root, source, own[source.Code], inputs[0].unit()); f.step.prev != nil {
			found = append(found, f)
		}
	}
	if len(withoutSQL) > 0 {
		if f := s.inspectWithoutSQL(root, withoutSQL, altered, stored); f.step.prev != nil {
			found = append(found, f)
		}
	}
	return found, ctx.Err()
}

// inspectStatement returns what altered columns do to one statement of an operation.
func (s *search) inspectStatement(
	ctx context.Context, root *view.Node, source *need.Source, own []alteration, u need.Unit,
) (f finding) {
	switch {
	case source.Code == nil:
		return fails(own[0], NamesColumn, mayRead(own[0]), need.IncompleteSQL)
	case s.Change == Retype:
		f = inspectTypes(ctx, source.Code, own, root.Column, s.To)
	default:
		f = s.inspectNames(ctx, source, own, false)
		if written := s.inspectWrites(ctx, source, own); written.outranks(&f) {
			f = written
		}
	}
	if !f.fails && u.IsTraced() && s.Change != Retype {
		f = s.withSelectedStar(ctx, f, source, own)
	}
	if f.fails {
		f.step.doubt = cmp.Or(f.step.doubt, source.Retiring)
	}
	if f.step.quote != nil {
		f.step.quote.isStatement = u.IsTraced()
	}
	if source.Withheld {
		f.step.quote = nil
	}
	return s.withNeeds(ctx, f, source, own)
}

// withSelectedStar adds to a finding that a query hands an altered column to the application without naming it. The
// database still answers, but no span shows whether the code uses the column.
func (s *search) withSelectedStar(ctx context.Context, f finding, source *need.Source, own []alteration) finding {
	if slices.ContainsFunc(source.Code.Written, func(id graph.ID) bool { return !id.IsZero() }) {
		return f
	}
	for _, a := range own {
		if len(source.Needs(ctx, a.step.node.ID, graph.OutermostColumn(a.column), sql.UseStar)) > 0 {
			doubt := phrase.New("CODE_MAY_USE", "the query still runs, but the code may use the column")
			f.step = step{prev: a.step, cause: Schema, reason: s.passedReason(a.column), doubt: doubt}
			f.reachesCode = true
			break
		}
	}
	return f
}

// inspectWithoutSQL is inspectFlows for an operation, whose flows are only those of its own answer and tables.
func (s *search) inspectWithoutSQL(
	root *view.Node, inputs []reader, altered map[graph.ID][]alteration, stored []link,
) finding {
	if s.Change == Retype { // the search follows the flows
		s.noteUnchecked(root, inputs, stored)
		return finding{}
	}
	return s.inspectFlows(inputs, alterationsOf(inputs, altered), stored, false)
}

// failOperations breaks what failing operations answer with, or their service if they answer nobody. What they fill
// goes stale.
func (s *search) failOperations(ctx context.Context, failures []failure) error {
	if len(failures) == 0 {
		return nil
	}
	outputs, err := s.outputsOf(ctx, failures)
	if err != nil {
		return err
	}
	for _, f := range failures {
		o, at := outputs[f.unit()], f.step.prev
		if o.Answer == f.store && f.step.cause == InputBreaks {
			continue // it reads the requests to its own endpoint, and has failed already
		}
		f.step.task = f.task
		if o.Answer != f.store {
			at = s.reach(cmp.Or(o.Answer, f.task), Breaks, f.step)
			if at == nil {
				continue
			}
			s.addFix(&f, at)
		}
		if !o.Answer.IsZero() && o.Answer != f.store {
			s.mark(o.Answer, missing, at)
		}
		for _, id := range o.Addresses {
			if reached := s.reach(id, Breaks, step{prev: at, task: f.task, cause: InputBreaks}); reached != nil {
				s.mark(id, missing, reached)
			}
		}
		for _, id := range o.Filled {
			next := step{prev: at, task: f.task, cause: Stale, reason: noLongerWritten}
			if id == f.store {
				continue // the change itself is what happens to it
			}
			if reached := s.reach(id, Changes, next); reached != nil {
				s.mark(id, changed, reached)
			}
		}
	}
	return nil
}

// outputsOf returns the outputs of the operations of some failures, and of those that have failed before.
func (s *search) outputsOf(ctx context.Context, failures []failure) (map[need.Unit]*need.Outputs, error) {
	var units []need.Unit
	for _, f := range failures {
		if s.outputs[f.unit()] == nil {
			units = append(units, f.unit())
		}
	}
	if len(units) == 0 {
		return s.outputs, nil
	}
	slices.SortFunc(units, need.Unit.Compare)
	found, err := s.needs.Outputs(ctx, slices.Compact(units))
	for u, o := range found {
		s.outputs[u] = o
	}
	return s.outputs, err
}

// changeAnswers marks the answers of operations whose code gets other columns.
func (s *search) changeAnswers(ctx context.Context, list []failure) error {
	outputs, err := s.outputsOf(ctx, list)
	for i := 0; err == nil && i < len(list); i++ {
		f := &list[i]
		f.step.task = f.task
		answer := outputs[f.unit()].Answer
		if at := s.reach(cmp.Or(answer, f.task), Changes, f.step); at != nil {
			s.addFix(f, at)
		}
	}
	return err
}

// explainGone adds to the failures of units whose table is gone what their statements tell: where they have it, and
// whether current versions still run them.
func (s *search) explainGone(ctx context.Context, failures []failure) error {
	var units []need.Unit
	isWanted := func(f *failure) bool { return f.step.cause == InputGone && (s.Fixes || f.unit().IsTraced()) }
	for i := range failures {
		if isWanted(&failures[i]) {
			units = append(units, failures[i].unit())
		}
	}
	if err := s.needs.Load(ctx, units); err != nil {
		return err
	}
	for i := range failures {
		f := &failures[i]
		if !isWanted(f) {
			continue
		}
		sources, isAll, err := s.needs.Sources(ctx, f.unit(), f.store)
		if err != nil {
			return err
		}
		if isAll && len(sources) > 0 { // those of current versions come first
			f.step.doubt = cmp.Or(f.step.doubt, sources[0].Retiring)
		}
		for j := 0; s.Fixes && j < len(sources); j++ {
			f.needs = append(f.needs, sources[j].Needs(ctx, f.store, "", need.AnyUse)...)
		}
	}
	return nil
}
