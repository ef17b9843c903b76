package view

import (
	"context"
	"maps"
	"slices"
	"strings"

	"headwater/graph"
	"headwater/graph/plan"
	"headwater/internal/fieldpath"
)

// InferredFields returns the fields of some data stores, read with [WantColumns], that plain lists of columns leave
// out: those that SQL only constructs, or looks up as keys of JSON or of a map. A field that a producer reports, or
// that SQL selects from a struct, is not among them. It reads nothing for a data store whose flows name no fields.
func InferredFields(ctx context.Context, v View, stores []Node) (inferred map[graph.ID]bool, gaps []Gap, _ error) {
	fields := namedFields(stores)
	if len(fields) == 0 {
		return nil, nil, nil
	}
	ids, inferred := slices.SortedFunc(maps.Keys(fields), graph.ID.Compare), map[graph.ID]bool{}
	for _, id := range ids {
		inferred[id] = true
	}

	// A field may have thousands of readers, and one is enough to tell a struct from JSON.
	readers := map[graph.ID]graph.ID{}
	for _, dir := range [...]graph.Direction{graph.Upstream, graph.Downstream} {
		q := FlowQuery{Layer: graph.ColumnLayer, Dir: dir, FromDeleted: true}
		more, err := v.Flows(ctx, ids, q, func(flows []Flow) error {
			for _, f := range flows {
				_, isDerived := graph.SourceOrigin(f.Contribution.Origin)
				isRead, first := dir == graph.Downstream, readers[f.From]
				switch {
				case !isDerived || isRead && fields[f.From].isDeclared:
					delete(inferred, f.From)
				case isRead && (first.IsZero() || f.Contribution.Subject.Compare(first) < 0):
					readers[f.From] = f.Contribution.Subject
				}
			}
			return nil
		})
		if err != nil {
			return nil, nil, err
		}
		gaps = append(gaps, more...)
	}

	readBy := map[graph.ID][]graph.ID{}
	for field, job := range readers {
		readBy[job] = append(readBy[job], field)
	}
	jobs := slices.SortedFunc(maps.Keys(readBy), graph.ID.Compare)
	more, err := v.Contributions(ctx, jobs, func(c plan.Version) error {
		if c.Content == nil {
			return nil
		}
		selectors := fieldpath.SelectorsIn(c.Content.SQL)
		for _, field := range readBy[c.Record.Subject.ID()] {
			if _, _, ok := selectors.Find(fields[field].path); ok {
				delete(inferred, field)
			}
		}
		return nil
	})
	return inferred, append(gaps, more...), err
}

// A namedField is among the columns of a data store only because a flow names it, and lies within another of them.
type namedField struct {
	path       string
	isDeclared bool
}

func namedFields(stores []Node) map[graph.ID]namedField {
	fields := map[graph.ID]namedField{}
	for at := range stores {
		n := &stores[at]
		if !slices.ContainsFunc(n.Facts.Columns, isDotted) {
			continue
		}
		declared := indexByPath(n.Fields)
		for i, parent := range Parents(n.Facts.Columns) {
			if c := n.Facts.Columns[i]; parent >= 0 && c == (graph.Field{Path: c.Path}) {
				_, isDeclared := declared[strings.ToLower(c.Path)]
				fields[n.ID.Column(c.Path)] = namedField{c.Path, isDeclared}
			}
		}
	}
	return fields
}
