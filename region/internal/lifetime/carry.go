package lifetime

// This file gives a renamed table the lineage and the columns that it had under its former name. Each writer gets a
// contribution for the new name, with one run for each rename. Such a carried write is a write like any other, so the
// next rename carries it on. It keeps the time at which the original has read its sources.

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"
	"time"

	"headwater/graph"
	"headwater/graph/plan"
)

// carriedOrigin is in the origins of the reports that carry makes, followed by the ID of the new name.
const carriedOrigin = "/renamed/"

// IsCarried reports whether an origin is that of a write which has followed its table to a new name.
func IsCarried(origin string) bool { return strings.Contains(origin, carriedOrigin) }

// maxRevisions is how often a report of this package can be corrected. Each correction is a nanosecond later.
const maxRevisions = 500

// carriedRunID names a carried run after the time at which its sources were read, and the time of its report.
func carriedRunID(readAt, at int64) string { return fmt.Sprint(readAt, "@", at) }

// readAtOf reverses carriedRunID. Earlier releases have carried writes without an ID.
func readAtOf(run *plan.Run) int64 {
	text, _, _ := strings.Cut(run.ID, "@")
	readAt, _ := strconv.ParseInt(text, 10, 64)
	return cmp.Or(readAt, run.Start)
}

// withoutRevised replaces each carried run by its last correction.
func withoutRevised(reports []plan.Report) (last []plan.Report) {
	for _, r := range reports {
		if n := len(last) - 1; n >= 0 && r.Run.Start-last[n].Run.Start < maxRevisions {
			r.Run.Start, r.Run.End = last[n].Run.Start, last[n].Run.End
			last = last[:n]
		}
		last = append(last, r)
	}
	return last
}

// A carriedWrite adds up what one contribution carries through one rename.
type carriedWrite struct {
	delta  graph.Delta
	readAt int64
	parts  []*graph.Content
	// once is set if a snapshot is among them. Only then is it known which schemas the write has seen, so that the
	// report can be corrected.
	once bool
}

// carry returns the reports that are needed for each writer or creator of a renamed table to have written it under its
// new name.
func (t *timeline) carry(stored []*plan.Contribution) (reports []graph.Delta, _ error) {
	byKey := map[graph.Key]*plan.Contribution{}
	for _, c := range stored {
		if IsCarried(c.Record.Origin) {
			byKey[c.Record.Key()] = c
		}
	}
	for lifetime, end := range t.ends {
		if !end.renamed() {
			continue
		}
		writes := t.carriedFrom(lifetime)
		for _, key := range slices.SortedFunc(maps.Keys(writes), graph.Key.Compare) {
			w := writes[key]
			w.delta.Content = *graph.Sum(w.parts...)
			isNeeded, err := w.place(byKey[key])
			if err != nil {
				return nil, err
			}
			if isNeeded {
				reports = append(reports, w.delta)
			}
		}
	}
	return reports, nil
}

// carriedFrom returns the writes that the rename at the end of a lifetime carries.
func (t *timeline) carriedFrom(lifetime int) map[graph.Key]*carriedWrite {
	end, columns := t.ends[lifetime], t.lastColumns(lifetime)
	suffix := carriedOrigin + end.to.ID().String()
	writes := map[graph.Key]*carriedWrite{}
	for _, f := range t.fillsOf(lifetime) {
		r := f.by.record()
		key := graph.Key{Subject: r.Subject.ID(), Origin: graph.System(r.Origin) + suffix}
		if writes[key] == nil {
			writes[key] = &carriedWrite{delta: graph.Delta{
				Subject: r.Subject, Origin: key.Origin, State: graph.Completed, Time: end.at,
			}}
		}
		w := writes[key]
		w.readAt, w.once = max(w.readAt, f.readAt), w.once || f.once
		for _, d := range f.datasets {
			// The new name does not know which columns the table has lost, so these leave their names in any case.
			output := t.moved(f, d, end.to, t.lost)
			if columns != nil {
				output.Facts.Columns = columns
			}
			if d.Facts.Kind == viewKind {
				output.Facts.Kind = viewKind
			}
			w.parts = append(w.parts, graph.Fold(&graph.Content{Writes: []graph.Dataset{output}}))
		}
	}
	return writes
}

// moved returns an output under another name. The values that it takes from its own table come from that name, and the
// columns among lost have their lasting paths.
func (t *timeline) moved(f fill, d graph.Dataset, to graph.Name, lost []freedColumn) graph.Dataset {
	columns, isOwn := t.columnBindings(to, f.end, lost), !t.readsPredecessor(f)
	output := (&graph.Rewriter{
		Column: func(path string) string { return boundPath(columns, path) },
		Name: func(n graph.Name) graph.Name {
			if isOwn && t.is(n) {
				return to.Of(boundPath(columns, n.Column))
			}
			return n
		},
	}).Content(&graph.Content{Writes: []graph.Dataset{{Lineage: t.withFinalStars(f, d, columns)}}}).Writes[0]
	output.Name, output.Facts.Columns = to, d.Facts.Columns
	return output
}

// recentCarry is how long before the last stored run a missing one is still added. An older one may have expired.
const recentCarry = int64(24 * time.Hour)

// maxCarriedRuns is how many runs a record is sure to keep.
const maxCarriedRuns = 16

// place compares a write with its stored contribution, which may be nil, and makes it a correction if that has
// another version of it. It reports whether the write must be reported.
func (w *carriedWrite) place(stored *plan.Contribution) (isNeeded bool, _ error) {
	d, renamedAt := &w.delta, w.delta.Time
	var reports []plan.Report
	if stored != nil {
		var err error
		if reports, err = stored.Reports(); err != nil {
			return false, err
		}
	}
	isNeeded = true
	for _, r := range reports {
		switch since := r.Run.Start - renamedAt; {
		case r.Run.Deletes || since < 0:
		case since < maxRevisions:
			d.Time = r.Run.Start + 1
			isSame := readAtOf(&r.Run) == w.readAt && r.Content.Equal(&d.Content)
			isNeeded = w.once && !isSame && since+1 < maxRevisions
		case since > recentCarry || len(reports) >= maxCarriedRuns:
			return false, nil
		}
	}
	d.Run = carriedRunID(w.readAt, d.Time)
	return isNeeded, nil
}
