package sql

import (
	"slices"

	"headwater/ingest/sql/syntax"
)

// needTarget records what a write needs of its table, and of the columns that it matches with that table's.
func (r *resolver) needTarget(w *tableWrite) {
	var named []syntax.Name
	use := UseWrite
	switch x := w.tree.(type) {
	case *syntax.Insert:
		if x.Target == nil {
			return
		}
		use |= UseInsert
		named = slices.Concat(x.Columns, defaulted(x.Set), defaulted(x.Update))
		for _, key := range x.Conflict {
			r.addNeed(key.Span, w.table, lastPart(key), UseFilter)
		}
		for _, p := range x.Partition {
			if p.Value != nil || r.rules.partitionColumns {
				named = append(named, p.Column)
			}
		}
		r.needInserted(x, w)
	case *syntax.Copy:
		if !x.IntoTable {
			return
		}
		use, named = use|UseInsert, x.Columns
		if len(named) == 0 {
			r.needFilled(w, UseCount)
		}
	case *syntax.Update:
		named = defaulted(x.Set)
	case *syntax.Merge:
		for _, a := range x.Actions {
			named = slices.Concat(named, a.Columns, defaulted(a.Set))
			if a.Verb == "INSERT" {
				use |= UseInsert
			}
		}
	case *syntax.Delete:
	case *syntax.CreateView: // its list of columns must fit the query
		r.needColumns(x, w.rel, len(x.Columns), UseCount)
		return
	case *syntax.Table: // OUTPUT … INTO
		use |= UseInsert
		r.needFilled(w, UseWrite)
	default:
		return
	}

	r.addNeed(w.tree.Range(), w.table, "", use)
	for _, name := range named {
		r.addNeed(name.Span, w.table, lastPart(name), UseWrite)
	}
	for _, a := range w.assigned {
		r.addNeed(a.tree.Range(), w.table, a.name, UseWrite)
	}
}

// needInserted records how an INSERT matches the columns of its query with those of its table.
func (r *resolver) needInserted(x *syntax.Insert, w *tableWrite) {
	switch {
	case x.Query == nil || len(w.rel.cols) == 0: // INSERT … SET, and DEFAULT VALUES
	case x.ByName:
		r.needFilled(w, UseWrite)
	default:
		r.needColumns(x, w.rel, len(w.rel.cols), UseCount)
		if len(x.Columns) == 0 {
			r.needFilled(w, UseCount)
		}
	}
}

// needFilled records a use of the columns that a write fills without listing them.
func (r *resolver) needFilled(w *tableWrite, use Use) {
	if use == UseCount && !r.loadSchema(w.table).known {
		r.addNeed(w.tree.Range(), w.table, "*", use)
		return
	}
	filled := w.names
	if len(w.rel.cols) > 0 && !r.hasStar(w.rel) {
		filled = filled[:min(len(filled), len(w.rel.cols))]
	} else if use == UseCount {
		filled = r.loadSchema(w.table).topLevelNames()
	}
	for _, name := range filled {
		r.addNeed(w.tree.Range(), w.table, name, use)
	}
}

// defaulted returns the columns that are set to DEFAULT. They get no value, and so are no outputs.
func defaulted(set []syntax.Assignment) (names []syntax.Name) {
	for _, a := range set {
		if a.Value == nil {
			names = append(names, a.Targets...)
		}
	}
	return names
}
