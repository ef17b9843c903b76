package api

import (
	"context"
	"fmt"
	"maps"
	"slices"

	"headwater/graph"
	"headwater/graph/view"
	"headwater/ingest/naming"
	"headwater/internal/fieldpath"
)

// maxCopies is how many copies of columns one search for implied fields examines.
const maxCopies = 20_000

// A columnCopy is a column, at, that has the same fields as a path of the data store that is searched.
type columnCopy struct {
	at, store graph.ID
	path      string
}

// An impliedSearch looks for fields that a data store has only because a copy of its column has them.
type impliedSearch struct {
	view view.View
	// missing has the fields that are still sought, with their paths if these are known.
	missing, found map[graph.ID]string
	seen           map[columnCopy]bool
	gaps           []view.Gap
	// isCut is set once a copy has been left out.
	isCut bool
}

// findImplied returns those of some columns that a view lacks but copies or stars imply, and makes them its nodes. The
// values of wanted are the paths, or empty where a client has given an ID.
func findImplied(
	ctx context.Context, v view.View, wanted map[graph.ID]string, want view.Want,
) ([]view.Node, []view.Gap, error) {
	s := impliedSearch{view: v, missing: map[graph.ID]string{}, found: map[graph.ID]string{}}
	for id, path := range wanted {
		if !id.IsColumn() {
			continue
		}
		node, err := v.Resolve(ctx, id)
		if err != nil {
			return nil, nil, err
		}
		s.missing[node] = path
	}
	if len(s.missing) == 0 {
		return nil, nil, nil
	}

	if err := s.findBehindStars(ctx); err != nil {
		return nil, nil, err
	}
	maps.DeleteFunc(s.missing, func(_ graph.ID, path string) bool { return path != "" && !fieldpath.IsNested(path) })

	s.seen = map[columnCopy]bool{}
	copies, err := s.start(ctx)
	for err == nil && len(copies) > 0 {
		copies, err = s.step(ctx, copies)
	}
	if err == nil && s.isCut && len(s.found) == 0 {
		err = &clientError{code: codeTimeout, message: fmt.Sprintf("the field was not found in the nearest %d copies "+
			"of its column, but there are more; ask about it in a table that has it", maxCopies)}
	}
	if err != nil || len(s.found) == 0 {
		return nil, s.gaps, err
	}
	return resolveNodes(fieldpath.WithImplied(ctx, s.found), v, slices.Collect(maps.Keys(s.found)), want)
}

// add appends a copy, unless it has been seen or there are too many.
func (s *impliedSearch) add(copies []columnCopy, c columnCopy) []columnCopy {
	if s.seen[c] {
		return copies
	}
	if len(s.seen) >= maxCopies {
		s.isCut = true
		return copies
	}
	s.seen[c] = true
	return append(copies, c)
}

// start returns the columns that may contain a missing field.
func (s *impliedSearch) start(ctx context.Context) (copies []columnCopy, err error) {
	if len(s.missing) == 0 {
		return nil, nil
	}
	paths := map[graph.ID][]string{}
	for id, path := range s.missing {
		paths[id.Base()] = append(paths[id.Base()], path)
	}
	stores := slices.SortedFunc(maps.Keys(paths), graph.ID.Compare)
	s.gaps, err = s.view.Nodes(ctx, stores, view.WantColumns, func(n view.Node) error {
		for _, c := range n.Facts.Columns {
			if slices.ContainsFunc(paths[n.ID], func(p string) bool { return p == "" || fieldpath.Within(p, c.Path) }) {
				copies = s.add(copies, columnCopy{n.ID.Column(c.Path), n.ID, c.Path})
			}
		}
		return nil
	})
	return copies, err
}

// step compares the fields of some copies with the missing ones, and returns the copies that are one hop further.
func (s *impliedSearch) step(ctx context.Context, copies []columnCopy) (next []columnCopy, _ error) {
	byColumn := map[graph.ID][]columnCopy{}
	for _, c := range copies {
		byColumn[c.at] = append(byColumn[c.at], c)
	}
	ids := slices.SortedFunc(maps.Keys(byColumn), graph.ID.Compare)
	gaps, err := s.view.Nodes(ctx, basesOf(ids), view.WantColumns, func(n view.Node) error {
		for i, f := range slices.Concat(n.Facts.Columns, n.Fields) {
			for outer := range fieldpath.Outers(f.Path) {
				for _, c := range byColumn[n.ID.Column(outer)] {
					field := columnCopy{n.ID.Column(f.Path), c.store, c.path + f.Path[len(outer):]}
					s.match(field)
					if i < len(n.Facts.Columns) { // it may have flows of its own
						next = s.add(next, field)
					}
				}
			}
		}
		return nil
	})
	s.gaps = append(s.gaps, gaps...)

	for _, dir := range bothDirections {
		if err != nil || len(s.missing) == 0 {
			return nil, err
		}
		q := view.FlowQuery{Layer: graph.ColumnLayer, Dir: dir, Fields: true, FromDeleted: true}
		gaps, err = s.view.Flows(ctx, ids, q, func(flows []view.Flow) error {
			for _, f := range flows {
				if !f.To.IsColumn() || !f.Kinds.KeepsFields() || f.Coarse {
					continue
				}
				for _, c := range byColumn[f.From] {
					next = s.add(next, columnCopy{f.To, c.store, c.path})
				}
			}
			return nil
		})
		s.gaps = append(s.gaps, gaps...)
	}
	return next, err
}

// match records that the searched data store has the path of a copy, and the paths that contain it.
func (s *impliedSearch) match(c columnCopy) {
	for path := range fieldpath.Outers(c.path + ".") {
		id := c.store.Column(path)
		if _, ok := s.missing[id]; ok && fieldpath.IsNested(path) {
			s.found[id] = path
			delete(s.missing, id)
		}
	}
}

// addColumns adds the columns that a NodeRef may name to an argument of findImplied.
func (r parsedRef) addColumns(wanted map[graph.ID]string) {
	if r.id.IsColumn() {
		wanted[r.id] = ""
	}
	for _, n := range r.names {
		if n.Column != "" {
			for _, spelling := range naming.Candidates(n) {
				wanted[spelling.ID()] = n.Column
			}
		}
	}
}
