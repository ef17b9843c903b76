package sql

import (
	"cmp"
	"slices"
	"strings"

	"headwater/ingest/sql/syntax"
)

// alterColumns applies an action that adds, drops, renames, moves or redefines columns. definitions are its Columns.
func (r *resolver) alterColumns(id int32, a *syntax.AlterAction, definitions []SchemaColumn) {
	if r.dryRun {
		return
	}
	info, o := r.loadSchema(id), r.changed(id)
	names, known := slices.Clone(info.names), info.known
	o.isOpen = o.isOpen || !known
	if a.Replace { // the partition columns of Hive stay
		names = slices.DeleteFunc(names, func(name string) bool { return indexFold(info.partitionColumns, name) < 0 })
	}
	for i := range a.Columns {
		r.steps += len(names) + len(o.declared)
		r.checkDeadline()
		c := &a.Columns[i]
		if len(c.Name.Parts) != 1 { // a field
			continue
		}
		name := lastPart(c.Name)
		old := cmp.Or(a.OldName.Text, name)
		switch at := indexFold(names, old); {
		case a.Verb == "DROP COLUMN":
			if a.Cascade {
				r.dropViewsOver(id, name)
			}
			r.editColumn(id, name, "")
			names = slices.DeleteFunc(names, func(n string) bool {
				return strings.EqualFold(n, name) || isWithin(n, name)
			})
		case at >= 0:
			r.editColumn(id, old, name)
			names = withColumn(slices.Delete(names, at, at+1), c, at)
		case a.Verb == "ADD COLUMN":
			names = withColumn(names, c, info.endOfColumns(names))
			if o.isCreated {
				o.additions = append(o.additions, columnEdit{at: r.position(), to: name})
			}
		default:
			r.editColumn(id, old, name)
		}
		if at := slices.IndexFunc(definitions, func(d SchemaColumn) bool { return d.Name == name }); at >= 0 {
			o.redeclare(old, definitions[at], a.Verb == "ADD COLUMN")
		}
	}
	if a.Verb == "ADD COLUMN" {
		info.declareFills(a.Columns)
	}
	if len(info.names) > 0 && !slices.Equal(names, info.names) {
		flatNames := info.flatNames
		r.declareColumns(id, names, known)
		info.flatNames = flatNames
	}
}

func indexFold(names []string, name string) int {
	return slices.IndexFunc(names, func(n string) bool { return strings.EqualFold(n, name) })
}

// endOfColumns returns the index at which a new column goes. In Hive and its kin, the partition columns stay last.
func (info *tableInfo) endOfColumns(names []string) int {
	end := len(names)
	for info.hasTrailingPartitions && end > 0 && indexFold(info.partitionColumns, names[end-1]) >= 0 {
		end--
	}
	return end
}

// withColumn inserts a column where its definition says, or else at an index.
func withColumn(names []string, c *syntax.ColumnDef, at int) []string {
	if i := indexFold(names, c.After); i >= 0 {
		at = i + 1
	} else if c.First {
		at = 0
	}
	return slices.Insert(names, at, lastPart(c.Name))
}

// redeclare records the definition that ALTER TABLE gives a column, which was called from. Unless the column is new,
// what the definition leaves out remains.
func (o *object) redeclare(from string, c SchemaColumn, isNew bool) {
	for _, old := range slices.Backward(o.declared) {
		if !isNew && strings.EqualFold(old.Name, from) {
			c.Type, c.Comment = cmp.Or(c.Type, old.Type), cmp.Or(c.Comment, old.Comment)
			break
		}
	}
	o.declared, o.isAltered = append(o.declared, c), true
}
