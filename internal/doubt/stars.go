package doubt

import (
	"context"
	"slices"

	"headwater/graph"
	"headwater/graph/view"
	"headwater/internal/mention"
	"headwater/internal/problem"
)

// hiddenStars returns the tables whose unknown columns a SELECT * copies to an output without an edge for them. The
// table-level edge of a star yields to column-level edges between the same tables, unless it has KeepsFields.
func hiddenStars(w *graph.Dataset) (tables []graph.Name) {
	if w.Lineage == nil || len(w.Lineage.Columns) == 0 {
		return nil
	}
	for _, in := range w.Lineage.Inputs {
		if in.Name.Column != "" || in.Kinds&graph.Identity == 0 || in.Masking || in.KeepsFields || in.Name == w.Name {
			continue
		}
		w.Lineage.EachSource(func(s *graph.Source) {
			if s.Name.Column != "" && s.Name.DataStore() == in.Name && !slices.Contains(tables, in.Name) {
				tables = append(tables, in.Name)
			}
		})
	}
	return tables
}

// TagStars adds [mention.StarTag] to lineage that was derived from SQL, if it lacks the columns of a SELECT *.
func TagStars(c *graph.Content) {
	for i := range c.Writes {
		if hiddenStars(&c.Writes[i]) != nil {
			c.Facts.Tags = append(slices.Clip(c.Facts.Tags), graph.Tag{Name: mention.StarTag})
			return
		}
	}
}

// OfStars returns the leads for a content that [TagStars] has marked.
func OfStars(job graph.ID, c *graph.Content) (leads []Lead) {
	if !slices.Contains(c.Facts.Tags, graph.Tag{Name: mention.StarTag}) {
		return nil
	}
	for i := range c.Writes {
		w := &c.Writes[i]
		for _, from := range hiddenStars(w) {
			l := Lead{
				Kind:        PartlyUnderstood,
				Job:         job,
				ColumnsOnly: true,
				Unresolved:  true,
				Reads:       []graph.ID{from.ID()},
				Writes:      []graph.ID{w.Name.ID()},
			}.Because(problem.StarWithoutDefinition.New())
			for _, named := range w.Lineage.Columns {
				l.BesideStar = append(l.BesideStar, outermostHash(named.Column))
			}
			leads = append(leads, l)
		}
	}
	return leads
}

func outermostHash(path string) uint64 {
	return graph.ID{}.Column(graph.OutermostColumn(path)).ColumnHash()
}

// confirmStars records those of finder.starHits at which the answer loses track of a column.
func (f *finder) confirmStars(ctx context.Context, columns map[graph.ID][]graph.Field) error {
	if !f.ByColumn {
		return nil
	}
	for _, h := range f.starHits {
		other := h.lead.Reads[0]
		if h.use == mention.Reads {
			other = h.lead.Writes[0]
		}
		other, err := f.view.Resolve(ctx, other)
		if err != nil {
			return err
		}

		// The answer may have crossed the star anyway: by another producer's lineage, or by affecting all rows.
		needed, needsAll := f.neededColumns(h.store, h.use, columns)
		reached, reachedAll := f.neededColumns(other, h.use, columns)
		isLost := func(column uint64) bool {
			return !slices.Contains(h.lead.BesideStar, column) && !slices.Contains(reached, column)
		}
		isCovered := reachedAll && h.use == mention.Reads
		if needsAll && f.isRoot(h.store) || !isCovered && slices.ContainsFunc(needed, isLost) {
			f.hit(h.lead, h.store, h.name, h.use, 0).isSure = true
		}
	}
	return nil
}

// neededColumns returns the hashes of a data store's outermost columns in the scope, and whether the data store itself
// is in the scope.
func (f *finder) neededColumns(
	store graph.ID, use mention.Use, columns map[graph.ID][]graph.Field,
) (hashes []uint64, whole bool) {
	node := view.Node{ID: store, Facts: graph.Facts{Columns: columns[store]}}
	for at := f.byStore[store].last; at > 0; at = f.needs[at-1].previous {
		n := f.needs[at-1]
		switch path := pathOf(&node, n.node); {
		case n.use&use == 0:
		case n.node == store:
			whole = true
		case path != "":
			hashes = append(hashes, outermostHash(path))
		default:
			hashes = append(hashes, n.node.ColumnHash())
		}
	}
	return hashes, whole
}
