package lifetime

// The name of a column can be used again too. The jobs that have used the earlier column get a binding to a path of its
// own, such as "email (until 2026-03-01 04:00:00,000)".

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"headwater/graph"
	"headwater/internal/identity/earlier"
)

// A schema is one that a run has reported for the table.
type schema struct {
	at      int64
	columns []graph.Field
	// isAltered is set if it results from a change of columns. isDefined is set if a definition has made that change.
	isAltered, isDefined bool
}

// A freedColumn is one that has been dropped or renamed.
type freedColumn struct {
	path string
	// retaken is when another column has got its name, or 0.
	at, retaken int64
	isDefined   bool
}

func (c freedColumn) lastingPath() string { return earlier.Column(c.path, time.Unix(0, c.at)) }

// writtenColumns returns the columns that some outputs have lineage for, except those that have lost their names.
func writtenColumns(outputs []graph.Dataset) (columns []graph.Field) {
	for _, d := range outputs {
		for _, c := range d.Lineage.Columns {
			if earlier.FormerColumn(c.Column) == c.Column {
				columns = append(columns, graph.Field{Path: c.Column})
			}
		}
	}
	return columns
}

func hasColumn(columns []graph.Field, path string) bool {
	return slices.ContainsFunc(columns, func(f graph.Field) bool { return strings.EqualFold(f.Path, path) })
}

// freedColumns returns the columns that the alterations among some schemas of one table have removed, in order.
// lifetimeAt tells when a table has been replaced, which frees no column.
func freedColumns(schemas []schema, lifetimeAt func(int64) int) (freed []freedColumn) {
	slices.SortStableFunc(schemas, func(a, b schema) int { return cmp.Compare(a.at, b.at) })
	var known []graph.Field
	for i, s := range schemas {
		if i > 0 && lifetimeAt(s.at) != lifetimeAt(schemas[i-1].at) {
			known = nil
		}
		if !s.isAltered { // a writer may report only some columns
			for _, f := range s.columns {
				if !hasColumn(known, f.Path) {
					known = append(slices.Clip(known), f)
				}
			}
			continue
		}

		for j := range freed {
			c := &freed[j]
			if c.retaken == 0 && lifetimeAt(c.at) == lifetimeAt(s.at) && hasColumn(s.columns, c.path) {
				c.retaken = s.at
			}
		}
		for _, f := range known {
			if f.Path == graph.OutermostColumn(f.Path) && !hasColumn(s.columns, f.Path) {
				freed = append(freed, freedColumn{path: f.Path, at: s.at, isDefined: s.isDefined})
			}
		}
		known = s.columns
	}
	return freed
}

func retakenColumns(freed []freedColumn) []freedColumn {
	return slices.DeleteFunc(slices.Clone(freed), func(c freedColumn) bool { return c.retaken == 0 })
}

// renamedTo returns the new name of a column that has lost its own, or "" if it was dropped.
func (t *timeline) renamedTo(c freedColumn) string {
	for _, u := range t.users {
		i := slices.IndexFunc(u.writes, func(w use) bool { return w.end == c.at && w.copiesItself })
		if i < 0 {
			continue
		}
		for _, d := range u.writes[i].datasets {
			for _, column := range d.Lineage.Columns {
				isIt := func(s graph.Source) bool { return t.is(s.Name) && strings.EqualFold(s.Name.Column, c.path) }
				if len(column.Inputs) == 1 && isIt(column.Inputs[0]) {
					return column.Column
				}
			}
		}
	}
	return ""
}

// isRenamedBack reports whether the column that has taken a freed name is the same one, as after a rollback.
func (t *timeline) isRenamedBack(c freedColumn) bool {
	path := c.path
	for _, next := range t.freed {
		if c.at <= next.at && next.at <= c.retaken && strings.EqualFold(next.path, path) {
			path = t.renamedTo(next)
		}
	}
	return c.retaken != 0 && strings.EqualFold(path, c.path)
}

// lastColumns returns the schema that the last change of columns in a lifetime has left, or nil.
func (t *timeline) lastColumns(lifetime int) []graph.Field {
	for _, s := range slices.Backward(t.schemas) {
		if s.isAltered && t.at(s.at) == lifetime {
			return s.columns
		}
	}
	return nil
}

// columnBindings returns those for a use of a table at a time: each column among lost that it has found gets its
// lasting path.
func (t *timeline) columnBindings(table graph.Name, at int64, lost []freedColumn) (bindings []graph.Binding) {
	for _, c := range lost {
		isBound := slices.ContainsFunc(bindings, func(b graph.Binding) bool {
			return strings.EqualFold(b.Name.Column, c.path)
		})
		if !isBound && at <= c.at && t.at(at) == t.at(c.at) {
			since := cmp.Or(c.retaken, c.at)
			b := graph.Binding{Name: table.Of(c.path), To: table.Of(c.lastingPath()), Since: since}
			bindings = append(bindings, b)
		}
	}
	return bindings
}

// boundPath returns the path that the results of columnBindings give a column or a field.
func boundPath(bindings []graph.Binding, path string) string {
	column := graph.OutermostColumn(path)
	for _, b := range bindings {
		if strings.EqualFold(b.Name.Column, column) {
			return b.To.Column + path[len(column):]
		}
	}
	return path
}

// staysWithColumns reports whether a user means the columns that it has found, rather than whichever have their names.
func (t *timeline) staysWithColumns(u *user) bool {
	isViewOnIt := u.view && len(u.writes) == 0 // it reads by name, or follows renames
	return u.current && !isViewOnIt
}

// mentions reports whether the last run of a user has named a column of the table, or one of its fields.
func (t *timeline) mentions(u *user, column string) (found bool) {
	for _, content := range u.contents {
		content.EachName(graph.Name{}, func(n graph.Name, _ bool) {
			found = found || t.is(n) && strings.EqualFold(graph.OutermostColumn(n.Column), column)
		})
	}
	return found
}

// bindColumns moves a user to the earlier columns that it has used.
func (c *Conclusion) bindColumns(t *timeline, u *user) {
	if len(t.retaken) == 0 || !t.staysWithColumns(u) {
		return
	}

	// A definition will run again after any statement that has really run.
	lost := slices.DeleteFunc(slices.Clone(t.retaken), func(c freedColumn) bool {
		return u.declared && !c.isDefined || !t.mentions(u, c.path)
	})
	for _, name := range u.names {
		c.add(u, t.columnBindings(name, u.last.usedAt(), lost)...)
	}
}

// concernsFormerNames reports whether the changes of the table's columns matter to the users of the names that are
// still its aliases: a column's name has been used again, or a view has to follow a column.
func (t *timeline) concernsFormerNames(o Options) (bool, error) {
	isAltered := func(s schema) bool { return s.isAltered }
	if o.HistoryOf == nil || !slices.ContainsFunc(t.schemas, isAltered) {
		return false, nil
	}
	schemas, names := slices.Clone(t.schemas), slices.Clone(t.renamedFrom)
	hasView := false
	for i := 0; i < min(len(names), maxFormerNames); i++ {
		former, err := o.timelineOf(names[i])
		if err != nil {
			return false, err
		}
		schemas = append(schemas, former.schemas...)
		hasView = hasView || slices.ContainsFunc(former.users, func(u *user) bool {
			return former.isBoundView(u) && len(former.viewedAt(u)) > 0
		})
		names = append(names, slices.DeleteFunc(former.renamedFrom, func(id graph.ID) bool {
			return slices.Contains(names, id)
		})...)
	}
	freed := freedColumns(schemas, func(int64) int { return 0 })
	matters := len(retakenColumns(freed)) > 0 || hasView && len(freed) > 0
	return len(names) > 0 && matters, nil
}

// maxFormerNames is how many of a table's former names are searched for its columns.
const maxFormerNames = 16
