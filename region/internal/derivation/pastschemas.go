package derivation

import (
	"context"
	"maps"
	"slices"

	"headwater/graph"
	"headwater/graph/plan"
	"headwater/graph/view"
	"headwater/internal/columntype"
)

// A pastSchema has the columns of a data store from some time on, or none if they were not known.
type pastSchema struct {
	from    int64
	columns []string
}

// schemaClock knows a time after which the schema of a data store has not changed. Most SQL is newer than the schemas that it
// needs, so their history is not read.
type schemaClock struct {
	changed map[graph.ID]int64
	// others applies to all data stores. It covers the changes that changed does not have, such as those before the node started.
	others int64
	// altered is a time after which no statement has changed the columns of any data store.
	altered int64
}

// maxClockedSchemas is how many data stores a schemaClock tells apart.
const maxClockedSchemas = 100_000

func (c *schemaClock) note(id graph.ID, at int64) {
	if c.changed == nil {
		c.changed = map[graph.ID]int64{}
	}
	if len(c.changed) >= maxClockedSchemas {
		c.others = max(c.others, slices.Max(slices.Collect(maps.Values(c.changed))))
		clear(c.changed)
	}
	c.changed[id] = max(c.changed[id], at)
}

func (c *schemaClock) mayHaveChanged(id graph.ID, after int64) bool {
	return max(c.others, c.changed[id]) > after
}

// columnsAt returns the columns that a data store had at a time in all regions, as far as they are known, and until when. If none
// were known then, they are the first that became known. id is what its name resolves to.
func (x *Engine) columnsAt(ctx context.Context, name graph.Name, id graph.ID, at int64) (columns []string, until int64, err error) {
	if columns, until, err = x.ownColumnsAt(ctx, name, id, at); err != nil {
		return nil, 0, err
	}
	if columns, until, err = x.Learned(id, at, columns, until); err != nil {
		return nil, 0, err
	}
	columns, err = x.shownByTrino(ctx, name, id, columns)
	return columns, until, err
}

// ownColumnsAt is columnsAt for what has been reported to this region.
func (x *Engine) ownColumnsAt(ctx context.Context, name graph.Name, id graph.ID, at int64) (columns []string, until int64, err error) {
	if x.clock.mayHaveChanged(id, at) || x.clock.mayHaveChanged(x.ids.ID(name), at) {
		own := x.ids.ID(name)
		history, ok := x.histories[own]
		if !ok {
			if history, err = x.schemaHistory(ctx, own, id); err != nil {
				return nil, 0, err
			}
			x.histories[own] = history
		}
		for i := 1; i < len(history); i++ {
			if history[i].from > at {
				return history[i-1].columns, history[i].from, nil
			}
		}
	}
	columns, err = x.schemas.columnsOf(ctx, x.view, name, id)
	return columns, plan.Forever, err
}

// maxSchemaWriters is how many contributions may have written a data store whose past schemas are read.
const maxSchemaWriters = 64

// schemaHistory returns the schemas that have been reported for a name, oldest first. id is what it resolves to now.
func (x *Engine) schemaHistory(ctx context.Context, name, id graph.ID) (history []pastSchema, _ error) {
	outputs, err := x.outputHistories(ctx, id)
	if err != nil {
		return nil, err
	}
	renames, err := x.renamesOf(name, outputs)
	if err != nil {
		return nil, err
	}

	// Go from one change of any writer or name to the next.
	for at := int64(0); at != plan.Forever; {
		fields, until := writtenColumns(renames.sameTable(outputs, name, at), at)
		until = min(until, renames.next(at))
		columns := columntype.Paths(fields)
		if last := len(history) - 1; last < 0 && columns != nil || last >= 0 && !slices.Equal(history[last].columns, columns) {
			history = append(history, pastSchema{at, columns})
		}
		at = until
	}
	if len(history) == 0 {
		return nil, nil
	}

	// The first schema also stands in for the time before it, but not for a table that has made way by a rename.
	deletions, err := view.StoredDeletions(x.view, name)
	for _, d := range slices.Backward(deletions) {
		hasMadeWay := !d.RenamedTo.IsZero() && d.Revived != 0
		if hasMadeWay && d.Dropped+Instant < history[0].from {
			history[0].from = d.Dropped
			return slices.Insert(history, 0, pastSchema{}), err
		}
	}
	return history, err
}

// outputHistories returns what a data store itself and its writers have reported about it. A view of the past would
// read all its readers too, which are thousands for some.
func (x *Engine) outputHistories(ctx context.Context, id graph.ID) (outputs []*outputHistory, err error) {
	outputs, ok := x.outputs[id]
	if ok {
		return outputs, nil
	}
	names := []graph.ID{id}
	if _, err := x.view.Nodes(ctx, []graph.ID{id}, 0, func(node view.Node) error {
		for _, alias := range node.Aliases {
			names = append(names, alias.ID())
		}
		return nil
	}); err != nil {
		return nil, err
	}
	state := plan.NewState()
	if err := x.Store.Load(ctx, plan.Need{Writers: names}, state); err != nil {
		return nil, err
	}
	var writers []graph.Key
	for _, name := range names {
		writers = slices.AppendSeq(writers, state.Writers(name))
	}
	if len(writers) > maxSchemaWriters {
		x.outputs[id] = nil
		return nil, nil
	}
	slices.SortFunc(writers, graph.Key.Compare)
	writers = slices.Compact(writers)

	// A writer is read once for all its outputs.
	if x.written == nil {
		x.written = map[graph.Key]*writerHistory{}
	}
	for _, k := range writers {
		if x.written[k] == nil {
			if err := plan.LoadContribution(ctx, x.Store, state, k); err != nil {
				return nil, err
			}
			if x.written[k], err = historyOfWriter(state.Contribution(k), &x.ids); err != nil {
				return nil, err
			}
		}
		for _, name := range names {
			if o := x.written[k].outputs[name]; o != nil {
				outputs = append(outputs, o)
			}
		}
	}
	x.outputs[id] = outputs
	return outputs, nil
}
