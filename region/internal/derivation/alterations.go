package derivation

// A statement that adds, drops, moves or renames columns reports the schema that it leaves, with graph.FactAltered.
// Such an alteration does not change what other jobs have done before it: a job that has run once, and the statement
// itself, are analyzed with the columns from before it. Package lifetime tells apart the columns that have had a name.

import (
	"cmp"
	"context"
	"slices"
	"strings"

	"headwater/graph"
	"headwater/graph/plan"
	"headwater/graph/view"
	"headwater/internal/columntype"
	"headwater/internal/mention"
	"headwater/internal/problem"
	"headwater/region/internal/lifetime"
)

// An alteration is the schema that a statement has left.
type alteration struct {
	*timedFacts
	// isOwn is set if the job in question is that statement.
	isOwn bool
}

// A tablePast has the columns that a job has found in a table, and their alterations since, oldest first.
type tablePast struct {
	found []graph.Field
	since []alteration
	// defined has the columns with a type in any report that the job has found, the newest last.
	defined []graph.Field
}

// precedes reports whether a turn has come before an alteration, or has made it.
func (t *turn) precedes(by graph.Key, f *timedFacts) (precedes, isOwn bool) {
	switch {
	case !f.IsAltered():
		return false, false
	case by.Subject == t.key.Subject:
		return true, true
	case by.Origin == graph.LoggedSchemaOrigin && !t.isDefinition:
		return f.written >= t.end, f.written == t.end
	}
	return t.isBefore(by, f.written), false
}

// isBefore reports whether a turn has come before what a contribution has written at a time.
func (t *turn) isBefore(by graph.Key, written int64) bool {
	source, isDerived := graph.SourceOrigin(by.Origin)
	isDefinition := isDerived && graph.AuthorityOf(source, "") == graph.ByDefinition

	// A definition will run again after any statement that has really run.
	return written > t.end+Instant && (isDefinition || !t.isDefinition)
}

// precedesStatement reports whether a job's only turn was before the statement that some facts follow from.
func (t *turn) precedesStatement(piece view.ReportedFacts) bool {
	_, isDerived := graph.SourceOrigin(piece.Contribution.Origin)
	isOfSQL := isDerived || piece.Contribution.Origin == graph.LoggedSchemaOrigin
	return isOfSQL && !t.recurs && t.isBefore(piece.Contribution, piece.From)
}

// pastOf returns what a turn has found of a table, as far as that is known at a time.
func (t *turn) pastOf(outputs []*outputHistory, at int64) (p tablePast) {
	var pieces []view.ReportedFacts
	for _, o := range outputs {
		// Go back from the writer's current report to the last one that the job can have seen.
		for f := o.at(at); f != nil; f = o.at(f.from - 1) {
			isLater, isOwn := t.precedes(o.writer.key, f)
			if !isLater {
				piece := o.piece(f, min(at, f.until-1))
				pieces = append(pieces, piece)
				if o.writer.key.Origin == graph.LoggedSchemaOrigin && t.precedesStatement(piece) {
					continue
				}
				break
			}
			p.since = append(p.since, alteration{f, isOwn})
			if _, isDerived := graph.SourceOrigin(o.writer.key.Origin); isDerived {
				break // its other reports are mostly revisions of this one
			}
		}
	}

	// What later statements have defined counts only if nothing else is known.
	seen := slices.DeleteFunc(slices.Clone(pieces), t.precedesStatement)
	if slices.ContainsFunc(seen, func(r view.ReportedFacts) bool { return len(r.Facts.Schema()) > 0 }) {
		pieces = seen
	}

	slices.SortStableFunc(p.since, func(a, b alteration) int { return cmp.Compare(a.written, b.written) })
	slices.SortStableFunc(pieces, func(a, b view.ReportedFacts) int { return cmp.Compare(a.From, b.From) })
	for _, piece := range pieces {
		for _, c := range piece.Facts.Columns {
			if c.Type != "" || c.Description != "" {
				p.defined = append(p.defined, c)
			}
		}
	}
	facts, _ := view.MergeFacts(pieces)
	p.found = facts.Columns
	return p
}

// nextAlteration returns the first time after another from which an alteration shows.
func nextAlteration(outputs []*outputHistory, after int64) int64 {
	next := int64(plan.Forever)
	for _, o := range outputs {
		for _, f := range o.facts {
			if f.IsAltered() && f.from > after {
				next = min(next, f.from)
			}
		}
	}
	return next
}

// pastsOf returns the pasts of the tables that a derivation has looked at, if they have been altered since its turn or
// in it. It lowers m.until to their next change.
func (x *Engine) pastsOf(ctx context.Context, derived *graph.Content, m *moment) (map[graph.ID]tablePast, error) {
	var altered []graph.ID
	for i := range derived.Writes {
		if w := &derived.Writes[i]; w.Facts.IsAltered() {
			id, err := x.resolve(ctx, x.ids.ID(m.turn.bound(w.Name)))
			if err != nil {
				return nil, err
			}
			altered = append(altered, id)
		}
	}
	var pasts map[graph.ID]tablePast
	for _, id := range slices.Concat(altered, m.tables) {
		isAltered := slices.Contains(altered, id)
		mayBeAltered := x.clock.altered >= m.turn.end && x.clock.mayHaveChanged(id, m.turn.end-1)
		if _, done := pasts[id]; done || !isAltered && !mayBeAltered {
			continue
		}
		outputs, err := x.outputHistories(ctx, id)
		if err != nil {
			return nil, err
		}
		m.until = min(m.until, nextAlteration(outputs, m.seenAt()))
		renames, err := x.renamesOf(id, outputs)
		if err != nil {
			return nil, err
		}
		if p := m.turn.pastOf(renames.sameTable(outputs, id, plan.Forever), m.seenAt()); isAltered || len(p.since) > 0 {
			if pasts == nil {
				pasts = map[graph.ID]tablePast{}
			}
			pasts[id] = p
		}
	}
	return pasts, nil
}

// foundColumns returns the schemas that replace the latest ones in the analysis of a turn.
func (t *turn) foundColumns(pasts map[graph.ID]tablePast) map[graph.ID][]string {
	if len(pasts) == 0 {
		return nil
	}
	found := map[graph.ID][]string{}
	for id, p := range pasts {
		isOwn := slices.ContainsFunc(p.since, func(a alteration) bool { return a.isOwn })
		hasChanged := len(p.found) > 0 && len(p.since) > 0
		if hasChanged && (isOwn || !t.recurs) {
			found[id] = columntype.Paths(p.found)
		}
	}
	return found
}

// addLearned adds to found the schemas that other regions have altered since a job's only run.
func (x *Engine) addLearned(found map[graph.ID][]string, m *moment) (map[graph.ID][]string, error) {
	if m.turn.recurs || m.turn.isDefinition {
		return found, nil
	}
	for _, id := range graph.SortedSet(slices.Clone(m.tables)) {
		columns, err := x.LearnedBefore(id, m.turn.end+Instant, m.seenAt())
		if err != nil {
			return nil, err
		}
		if columns != nil {
			if found == nil {
				found = map[graph.ID][]string{}
			}
			found[id], m.turn.dependsOn = columns, append(m.turn.dependsOn, id)
		}
	}
	return found, nil
}

// applyPasts completes the schemas that a derived content alters.
func (x *Engine) applyPasts(
	ctx context.Context, d *graph.Delta, derived *graph.Content, pasts map[graph.ID]tablePast, m *moment,
) (err error) {
	for i := range derived.Writes {
		w := &derived.Writes[i]
		if !w.Facts.IsAltered() {
			continue
		}
		id, failed := x.resolve(ctx, x.ids.ID(m.turn.bound(w.Name)))
		isEarlier, unread := x.meansEarlierTable(w.Name, m.turn)
		err = cmp.Or(err, failed, unread)
		left := columntype.Paths(w.Facts.Columns)
		if x.completeSchema(d, w, id, pasts[id], m, isEarlier) {
			err = cmp.Or(err, x.doubtUnapplied(ctx, derived, w.Name, id, left, m))
		}
	}
	for id, p := range pasts {
		if slices.ContainsFunc(p.since, func(a alteration) bool { return !a.isOwn }) {
			m.turn.dependsOn = append(m.turn.dependsOn, id)
		}
	}
	return err
}

// completeSchema gives the columns of an altered output their types, or removes them if they may not be all.
// It reports whether the change is lost that way. isEarlier is the result of meansEarlierTable.
func (x *Engine) completeSchema(
	d *graph.Delta, w *graph.Dataset, id graph.ID, p tablePast, m *moment, isEarlier bool,
) (isLost bool) {
	isUnwritten := x.schemas.isAdded(id)
	if isUnwritten { // past schemas are read from the store
		x.schedule(graph.Delta{Task: graph.RederiveUsers, Node: id, Time: m.from})
	}

	// A reader may know only some columns, and a log reports the schemas of its statements itself.
	// An earlier table has no past of its own, but its snapshots need the columns that it had.
	isLogged := graph.AuthorityOf(d.Origin, "") == graph.ByObservation
	lacksSchema := len(p.found) == 0 && !isUnwritten && !isEarlier
	isLost = lacksSchema && !isLogged && len(w.Facts.Columns) > 0
	if lacksSchema || isLogged {
		w.Facts.Columns = nil
	}
	before := slices.Concat(p.found, p.defined)
	w.Facts.Columns = columntype.WithDefinitions(w.Facts.Columns, before, lifetime.RenamedColumns(w))
	if len(w.Facts.Columns) == 0 {
		w.Facts.Deleted = nil
	}
	return isLost
}

// doubtUnapplied marks derived lineage as incomplete until a table is known to have the columns that it has left.
func (x *Engine) doubtUnapplied(
	ctx context.Context, derived *graph.Content, table graph.Name, id graph.ID, left []string, m *moment,
) error {
	known, _, err := x.columnsAt(ctx, table, id, m.seenAt())
	isDoubt := func(t graph.Tag) bool { return t.Name == mention.IncompleteTag }
	if !slices.ContainsFunc(derived.Facts.Tags, isDoubt) && !slices.EqualFunc(known, left, strings.EqualFold) {
		why := problem.StatementNotFollowed.New("ALTER TABLE")
		derived.Facts.Tags = append(derived.Facts.Tags, graph.Tag{Name: mention.IncompleteTag, Value: why.Key()})
	}
	return err
}
