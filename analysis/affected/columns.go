package affected

import (
	"cmp"
	"context"
	"maps"
	"regexp"
	"slices"
	"strings"

	"headwater/graph"
	"headwater/graph/view"
	"headwater/internal/fieldpath"
	"headwater/internal/phrase"
)

// An alteration is a column that is dropped, renamed or retyped: the root, or one that a rebuilt model takes over from it.
type alteration struct {
	column string
	step   *step // to its data store
}

// A finding is what altered columns do to one task.
type finding struct {
	// fails is set if the task breaks. Its cause, reason and doubt are then those of step.
	fails bool
	step  step
	// passed are the columns of its outputs that are altered in turn. changed are the columns and data stores whose data change.
	passed  []outputColumn
	changed []graph.ID
}

type outputColumn struct {
	store graph.ID
	name  string
}

// alterColumn finds the tasks that a dropped, renamed or retyped column breaks.
//
// Whether a task breaks can depend on several of its inputs: a UNION of two stars that both lose the column still runs. So a task
// is inspected again whenever another input is altered, and its finding counts only when no more are.
func (s *search) alterColumn(ctx context.Context, root *view.Node, at *step) error {
	altered := map[graph.ID][]alteration{at.node.ID: {{root.Name.Column, at}}}
	inputs := map[graph.ID][]reader{}  // by task
	uses := map[graph.ID][]link{}      // by task
	outerUses := map[graph.ID][]link{} // by task: those of the columns that contain altered fields
	findings := map[graph.ID][]finding{}
	inspected := map[graph.ID][]reader{} // by task: the inputs that its own finding is about
	apiFailures := map[graph.ID][]failure{}
	for frontier := []graph.ID{at.node.ID}; len(frontier) > 0; {
		readers, err := s.readers(ctx, frontier)
		if err != nil {
			return err
		}
		var tasks, columns []graph.ID
		for _, r := range readers {
			if tasks = append(tasks, r.task); !slices.ContainsFunc(inputs[r.task], func(o reader) bool { return o.store == r.store }) {
				inputs[r.task] = append(inputs[r.task], r)
			}
		}
		for _, store := range frontier {
			for _, a := range altered[store] {
				columns = append(columns, store.Column(a.column))
			}
		}
		stored, err := s.storedUses(ctx, frontier, columns)
		if err := cmp.Or(err, s.scripts.Load(ctx, tasks)); err != nil {
			return err
		}
		frontier = nil
		for _, task := range slices.Compact(tasks) {
			var ofOuter []link
			stored[task], ofOuter = splitOuterUses(stored[task], altered)
			uses[task], outerUses[task] = append(uses[task], stored[task]...), append(outerUses[task], ofOuter...)
			if s.isRoute(root, task, stored[task]) {
				if err := s.breakRoute(ctx, task, root.ID, at); err != nil {
					return err
				}
				continue
			}
			broken, found, rest, err := s.inspectAPIs(ctx, root, inputs[task], altered)
			if err != nil {
				return err
			}
			apiFailures[task] = broken
			if len(rest) > 0 {
				f, err := s.inspect(ctx, root, rest, altered, stored[task])
				if err != nil {
					return err
				}
				if f.step.prev != nil {
					found, inspected[task] = append(found, f), rest
				}
			}
			if !slices.ContainsFunc(found, func(f finding) bool { return f.fails }) {
				more, err := s.inspectFields(ctx, uses[task], outerUses[task], altered)
				if err != nil {
					return err
				}
				found = append(found, more...)
			}
			if len(found)+len(broken) > 0 {
				findings[task] = found
			}
			for _, f := range found {
				frontier = append(frontier, s.passOn(task, &f, altered)...)
			}
		}
		frontier = graph.SortedSet(frontier)
	}
	s.result.altered = altered
	if s.Change != Retype {
		s.result.gone = altered
	}
	var failures []failure
	for _, task := range slices.SortedFunc(maps.Keys(findings), graph.ID.Compare) {
		failures = append(failures, apiFailures[task]...)
		for _, f := range findings[task] {
			if !f.fails {
				s.markChanged(task, &f)
				continue
			}
			r := inspected[task][slices.IndexFunc(inspected[task], func(r reader) bool { return r.store == f.step.prev.node.ID })]
			failed := failure{reader: r, step: f.step}
			for _, l := range uses[task] {
				failed.using = append(failed.using, l.to.Base())
			}
			if err := s.narrowToViews(ctx, &failed, inputs[task], altered, uses[task]); err != nil {
				return err
			}
			failures = append(failures, failed)
		}
	}
	return cmp.Or(s.fail(ctx, failures), s.breakWriters(ctx, root, altered))
}

// passOn adds the columns to altered that the outputs of a task take over, and returns the data stores that have gained one.
func (s *search) passOn(task graph.ID, f *finding, altered map[graph.ID][]alteration) (stores []graph.ID) {
	for _, c := range f.passed {
		if slices.ContainsFunc(altered[c.store], func(a alteration) bool { return strings.EqualFold(a.column, c.name) }) {
			continue
		}
		next := step{prev: f.step.prev, task: task, cause: Schema, reason: s.passedReason(c.name)}
		if reached := s.reach(c.store, Changes, next); reached != nil {
			reached.node.Columns = append(reached.node.Columns, c.store.Column(c.name))
			altered[c.store], stores = append(altered[c.store], alteration{c.name, reached}), append(stores, c.store)
		}
	}
	return stores
}

// markChanged marks the columns and data stores whose data a task changes.
func (s *search) markChanged(task graph.ID, f *finding) {
	for _, id := range f.changed {
		next := f.step
		if next.task, next.cause = task, Rows; id.IsColumn() {
			next.cause = Values
		}
		if reached := s.reach(id.Base(), Changes, next); reached != nil {
			s.mark(id, changed, reached)
		}
	}
}

func (s *search) passedReason(column string) phrase.Phrase {
	copies := phrase.New("SELECTS_STAR", "selects * from {0}", input)
	if fieldpath.IsNested(column) {
		copies = phrase.New("COPIES_COLUMN", "copies a column of {0}", input)
	}
	switch s.Change {
	case Drop:
		return phrase.New("SO_LOSES", "{0}, so it loses {1}", copies, column)
	case Rename:
		return phrase.New("SO_RENAMES", "{0}, so it inherits the rename of {1}", copies, column)
	}
	return phrase.New("TAKES_TYPE", "inherits the new type from {0} for {1}", input, column)
}

// storedUses returns, by task, the flows that leave altered columns, followed by those that leave their data stores without
// naming a column.
func (s *search) storedUses(ctx context.Context, stores, columns []graph.ID) (map[graph.ID][]link, error) {
	named, err := s.links(ctx, slices.Concat(columns, stores), view.FlowQuery{Layer: graph.ColumnLayer, Fields: true})
	if err != nil {
		return nil, err
	}
	coarse, err := s.links(ctx, stores, view.FlowQuery{Layer: graph.TableLayer, CoarseOnly: true})
	slices.SortStableFunc(named, func(a, b link) int { return graph.CompareBools(b.from.IsColumn(), a.from.IsColumn()) })
	uses := map[graph.ID][]link{}
	for _, l := range append(named, coarse...) {
		uses[l.task] = append(uses[l.task], l)
	}
	return uses, err
}

// aliasList matches, among other things, a table with names for its columns: t x (a, b).
var aliasList = regexp.MustCompile(`(from|join|,)\s*[^\s(]+\s+(as\s+)?[^\s(]+\s*\(`)

// mayName reports whether SQL may refer to an altered column: by its name, a star, a variable or its position.
func mayName(text string, altered []alteration) bool {
	text = strings.ToLower(text)
	return strings.ContainsAny(text, "*{") || aliasList.MatchString(text) ||
		slices.ContainsFunc(altered, func(a alteration) bool { return strings.Contains(text, strings.ToLower(lastPart(a.column))) })
}

// inspect returns what altered columns do to the task that has some inputs. The step of the finding has no predecessor if that
// is nothing.
func (s *search) inspect(ctx context.Context, root *view.Node, inputs []reader, altered map[graph.ID][]alteration,
	stored []link) (finding, error) {
	task := inputs[0].task
	var own []alteration
	for _, r := range inputs {
		own = append(own, altered[r.store]...)
	}
	// Most readers of a wide table have nothing to do with one of its columns, and need no analysis.
	if text := s.scripts.Text(task); text != "" && !s.scripts.IsService(task) && len(stored) == 0 && !mayName(text, own) {
		return finding{}, nil
	}
	code, err := s.scripts.Script(ctx, task)
	if err != nil {
		return finding{}, err
	}
	switch {
	case code == nil || s.scripts.IsService(task) || slices.ContainsFunc(inputs, func(r reader) bool { return !code.Reads(r.store) }):
		if s.scripts.IsService(task) { // the flows into its APIs with SQL have been inspected
			stored = slices.DeleteFunc(slices.Clone(stored), func(l link) bool {
				return !slices.ContainsFunc(inputs, func(r reader) bool { return slices.Contains(r.outputs, l.to.Base()) })
			})
		}
		if s.Change == Retype { // the search follows the flows
			s.noteUnchecked(root, inputs, stored)
			return finding{}, nil
		}
		f := s.inspectFlows(inputs, own, stored, code == nil && s.scripts.IsReport(task))
		if !f.fails {
			return f, nil
		}
		if isRelay, err := s.isRelay(ctx, task); isRelay || err != nil {
			return relayed(own, stored), err
		}
		return f, nil
	case s.Change == Retype:
		s.noteUnchecked(root, nil, ofOtherVersions(code, own, stored))
		return inspectTypes(ctx, code, own, root.Column, s.To), nil
	}
	f := s.inspectNames(ctx, code, own)
	named, err := s.findSelection(ctx, code, own, stored)
	if !f.fails && named.fails {
		f = named
	}
	if others := ofOtherVersions(code, own, stored); !f.fails && others != nil {
		f = s.inspectFlows(inputs, own, others, true)
		f.step.doubt = otherVersion
	}
	return f, cmp.Or(err, ctx.Err())
}

// inspectFlows is inspect for a task of which only the stored flows are known. namesAll is set if it has no way to copy all columns.
func (s *search) inspectFlows(inputs []reader, own []alteration, stored []link, namesAll bool) finding {
	for _, l := range stored {
		for _, a := range own {
			next := step{prev: a.step, cause: NamesColumn,
				reason: phrase.New("READS", "reads {0}", inputColumn(a.column))}
			switch store := a.step.node.ID; {
			case l.from == store:
				next.reason, next.doubt = mayRead(a), unknownColumns
			case l.from != store.Column(a.column):
				continue
			case l.kinds&^graph.Identity == 0 && l.to.ColumnHash() == l.from.ColumnHash() && !namesAll:
				next.doubt = phrase.New("STAR_POSSIBLE",
					"the job's SQL is unavailable, so Headwater assumes that the job copies the column with SELECT *")
			}
			return finding{fails: true, step: next}
		}
	}
	if a := own[0]; len(inputs[0].outputs) == 0 { // without an output it has no flows that could tell
		return finding{fails: true, step: step{prev: a.step, cause: NamesColumn, reason: mayRead(a), doubt: unknownColumns}}
	}
	return finding{}
}

// isRelay reports whether a task is of a tool that sends rows on as JSON, whatever their columns are.
func (s *search) isRelay(ctx context.Context, task graph.ID) (is bool, err error) {
	gaps, err := s.view.Nodes(ctx, []graph.ID{task}, view.WantBrief, func(n view.Node) error {
		is = slices.Contains([]string{"MAXWELL", "CANAL", "FLUME"}, n.Facts.Kind)
		return nil
	})
	s.result.Gaps = append(s.result.Gaps, gaps...)
	return is, err
}

// relayed is inspectFlows for such a task. It goes on, and those who look for the column in its messages find no value.
func relayed(own []alteration, stored []link) (f finding) {
	for _, l := range stored {
		for _, a := range own {
			if store := a.step.node.ID; l.from == store || l.from == store.Column(a.column) {
				f.step = step{prev: a.step,
					reason: phrase.New("SENDS_WITHOUT", "forwards the rows of {0} without {1}", input, a.column)}
				f.changed = append(f.changed, l.to)
			}
		}
	}
	return f
}

func lastPart(path string) string { return path[strings.LastIndexByte(path, '.')+1:] }
