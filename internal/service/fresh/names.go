// Package fresh tells what a batch alone says about the names that it introduces. The batch has all their rows, so
// whoever follows a region's graph need not read these from the store. That read would be the larger part of taking in
// a new job, and takes longer the larger the store is.
package fresh

import (
	"slices"

	"headwater/graph"
	"headwater/graph/plan"
	"headwater/graph/view"
)

// Names are the data stores and processes that a store did not know before a batch. They exclude those of which the
// batch withdraws anything again, and those that it drops, renames or gives an alias.
type Names struct {
	rows  []nameRows
	index map[graph.ID]int
}

// nameRows are the rows of one name. They share the memory of the batch.
type nameRows struct {
	id      graph.ID
	name    graph.Name
	facts   []reportedFacts
	columns [][]plan.ColumnEdit
	// by has the contributions that mention it, and records those of which it is the subject.
	by      []graph.Key
	records []*plan.Record
}

type reportedFacts struct {
	*plan.FactsEdit
	by *graph.Key
}

// A store knows which names it has.
type store interface {
	// Lacks reports whether the store is certain to have nothing under an ID.
	Lacks(graph.ID) bool
}

// NamesOf returns the names of a batch that a store is about to apply. There are none if the store can't tell.
func NamesOf(b *plan.Batch, to view.Store) *Names {
	n := &Names{}
	s, ok := to.(store)
	if !ok {
		return n
	}
	n.rows, n.index = make([]nameRows, 0, 2*len(b.Changes)), make(map[graph.ID]int, 2*len(b.Changes))
	for i := range b.Changes {
		c := &b.Changes[i]
		for j, id := range c.NameIDs {
			if !id.IsColumn() && !n.Has(id) && s.Lacks(id) {
				n.index[id], n.rows = len(n.rows), append(n.rows, nameRows{id: id, name: c.Names[j]})
			}
		}
	}
	for i := range b.Changes {
		n.excludeEdited(&b.Changes[i])
	}
	return n
}

// Has reports whether an ID is among the names.
func (n *Names) Has(id graph.ID) bool {
	_, ok := n.index[id]
	return ok
}

// excludeEdited removes the names to which a change does more than add rows.
func (n *Names) excludeEdited(c *plan.Change) {
	for _, e := range c.Aliases {
		delete(n.index, e.From)
		delete(n.index, e.To)
	}
	for _, e := range c.Deletions {
		delete(n.index, e.Node)
		for _, d := range e.Deletions {
			if !d.RenamedTo.IsZero() {
				delete(n.index, d.RenamedTo.ID())
			}
		}
	}
	for i := range c.Facts {
		if c.Facts[i].OldFacts != nil {
			delete(n.index, c.Facts[i].Node)
		}
	}
	for i := range c.Columns {
		if !c.Columns[i].Put {
			delete(n.index, c.Columns[i].Column.Base())
		}
	}
	for _, e := range c.Index {
		if !e.Put {
			delete(n.index, e.Node)
		}
	}
}

// find returns the rows of a name, or nil if it is not among the names.
func (n *Names) find(id graph.ID) *nameRows {
	if i, ok := n.index[id]; ok {
		return &n.rows[i]
	}
	return nil
}

// addRecord keeps the newest record of a contribution.
func (r *nameRows) addRecord(record *plan.Record) {
	r.records = slices.DeleteFunc(r.records, func(o *plan.Record) bool { return o.Origin == record.Origin })
	if len(record.Runs) > 0 {
		r.records = append(r.records, record)
	}
}
