package scan

import (
	"slices"
	"strings"

	"headwater/graph"
	"headwater/ingest"
	"headwater/internal/mention"
)

// doubtCopiedColumns adds a doubt to the columns that a program copies with a star from a table without a schema, if
// it also names a column of that table. The graph then has no table-level edge, so they would have no upstream.
func (s *scanner) doubtCopiedColumns() {
	if !slices.ContainsFunc(s.jobs, func(j *job) bool { return j.program != "" }) {
		return
	}
	used := s.usedColumns()
	for _, j := range s.jobs {
		for w := range j.derivedWrites {
			if j.program == "" || w.Lineage == nil {
				continue
			}
			from := partlyNamedInput(w)
			if from == "" {
				continue
			}
			known, _ := s.catalog.knownColumns(w.Name)
			lost := slices.DeleteFunc(slices.Concat(known, used[w.Name.Normalized()]), func(name string) bool {
				isIt := func(c graph.ColumnLineage) bool {
					return strings.EqualFold(c.Column, graph.OutermostColumn(name))
				}
				return name == "*" || slices.ContainsFunc(w.Lineage.Columns, isIt)
			})
			if len(lost) == 0 {
				continue
			}
			u := ingest.Unread{Where: j.program, Extent: ingest.UnreadColumns, WrittenColumns: wordsOfColumns(lost)}
			u.Reason = "no file has the columns of " + from + ": those that are copied from it are not traced"
			u.Mentions.Add(mention.Named(w.Name.Name, mention.Writes))
			s.listing.Unread = append(s.listing.Unread, u)
		}
	}
}

// partlyNamedInput returns a table that is a source both as a whole and by column, or an empty string.
func partlyNamedInput(w *graph.Dataset) (name string) {
	for _, in := range w.Lineage.Inputs {
		if in.Name.Column != "" || in.Kinds&graph.DirectKinds == 0 || in.Name == w.Name {
			continue
		}
		w.Lineage.EachSource(func(s *graph.Source) {
			if s.Name.Column != "" && s.Name.DataStore() == in.Name {
				name = in.Name.Name
			}
		})
	}
	return name
}

// usedColumns returns the columns of each data store that are sources in some script. They may repeat.
func (s *scanner) usedColumns() map[graph.Name][]string {
	used := map[graph.Name][]string{}
	for _, j := range s.jobs {
		for w := range j.derivedWrites {
			w.Lineage.EachSource(func(from *graph.Source) {
				if from.Name.Column != "" {
					n := from.Name.DataStore().Normalized()
					used[n] = append(used[n], from.Name.Column)
				}
			})
		}
	}
	return used
}
