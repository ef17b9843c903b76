package audit

// This file keeps statements in the order in which they have run, although a log may give several the same time, and
// may be loaded in any order.

import (
	"encoding/binary"
	"slices"
	"time"

	"headwater/graph"
	"headwater/ingest"
	"headwater/internal/arrival"
	"headwater/internal/columntype"
)

// minGap is how far apart two statements must be for the region to see what the first has done to the catalog.
const minGap = int64(4 * time.Microsecond)

// A sessionClock has the last statement of a session that has written or changed a table.
type sessionClock struct {
	// Logged is its time in the log, and Given the one that it was reported with.
	Logged, Given int64
	// IsDefinition is set if it has changed the catalog, or had to wait for one that has.
	IsDefinition bool
}

// timeOf returns the time at which a statement counts. That is later than the log says if it would otherwise be too
// close to the one before it, and one of the two changes the catalog.
func (t *turn) timeOf(e *execution, s *statement, logged int64) int64 {
	now := sessionClock{logged, logged, len(s.changes) > 0 || s.changesSchema || s.copiesSchema}
	if len(s.writes) == 0 && !now.IsDefinition {
		return logged
	}
	key := ingest.DayKey(clockPrefix, t.now) + e.sessionID()
	if e.Arrival != arrival.New {
		key += t.replayID()
	}
	var last sessionClock
	_, _ = binary.Decode(t.state.Get(key), binary.BigEndian, &last) // without one, it stays zero

	// The statements of one query have times of their own, so the next query may begin just before the last of these.
	isTied := last.Logged < logged+minGap && logged < last.Given+minGap
	if isTied && (last.IsDefinition || now.IsDefinition) {
		now.Given, now.IsDefinition = last.Given+minGap, true
	}
	value, _ := binary.Append(nil, binary.BigEndian, now) // it has a fixed size
	t.lastingState().Set(key, value)
	return now.Given
}

// A tableHistory has what it takes to work out the columns of a recent table again, if a statement arrives late.
type tableHistory struct {
	// Since is when the table has got Base, or has been dropped or renamed. It is 0 if the log has not shown that.
	Since int64         `json:",omitempty"`
	Base  []graph.Field `json:",omitempty"`
	// Steps are the changes of its columns since, in order.
	Steps []columnStep `json:",omitempty"`
}

// A columnStep is a statement that changes columns, behind those of its session that it needs.
type columnStep struct {
	At      int64
	Script  string
	In      graph.Database
	Dialect string
}

// maxColumnSteps is how many a table keeps.
const maxColumnSteps = 20

// isLate reports whether the history has a change after a time.
func (h tableHistory) isLate(at int64) bool { return at < h.lastChange() }

func (h tableHistory) lastChange() int64 {
	if len(h.Steps) == 0 {
		return h.Since
	}
	return max(h.Since, h.Steps[len(h.Steps)-1].At)
}

// with returns the history after a step that has found some columns.
func (h tableHistory) with(step columnStep, found []graph.Field) tableHistory {
	if len(h.Steps) == maxColumnSteps {
		h = tableHistory{Since: h.Steps[len(h.Steps)-1].At}
	}
	if len(h.Steps) == 0 {
		h.Base = found
	}
	h.Steps = append(slices.Clip(h.Steps), step)
	return h
}

// insertLate puts a late creation or change of columns into the history of a table, and reports the schemas that it
// and the later steps leave. It returns the table as it is after these.
func (x sessionCatalog) insertLate(table recentTable, change graph.Dataset, late columnStep) recentTable {
	h := &table.History
	later := slices.IndexFunc(h.Steps, func(s columnStep) bool { return s.At > late.At })
	if change.Lifecycle == "CREATE" {
		*h = tableHistory{Since: late.At, Base: change.Facts.Columns, Steps: h.Steps[later:]}
		x.reportSchema(table.Name, h.Base, late.At, false)
	} else {
		h.Steps = slices.Insert(slices.Clone(h.Steps), later, late)
	}

	table.Columns = h.Base
	for _, step := range h.Steps {
		table.Columns = x.replay(step, table.Name, table.Columns)
		if step.At == late.At {
			x.reportSchema(table.Name, table.Columns, step.At, true)
		} else if step.At > late.At {
			x.reportSchema(table.Name, table.Columns, step.At+afterLateArrival, true)
		}
	}
	return table
}

// afterLateArrival is by how many nanoseconds a corrected schema follows the one that it replaces.
const afterLateArrival = 1

// replay returns the columns that a step leaves of some others, or nil if they are not known.
func (x sessionCatalog) replay(step columnStep, table graph.Name, before []graph.Field) []graph.Field {
	columnsOf := func(n graph.Name) []string {
		if n == table {
			return columntype.Paths(before)
		}
		return x.columns(n)
	}
	s := last(x.graph.analyze(database{step.In, step.Dialect}, step.Script, columnsOf, nil).statements)
	i := slices.IndexFunc(s.changes, func(d graph.Dataset) bool { return d.Name == table })
	if i < 0 || len(s.changes[i].Facts.Columns) == 0 {
		return before
	}
	return columntype.WithDefinitions(s.changes[i].Facts.Columns, before, s.renamedColumns)
}
