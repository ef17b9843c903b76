package migration

import (
	"cmp"
	"crypto/md5"
	"fmt"
	"slices"
	"strings"
)

// A storedTable is a table that Django makes for a model or for a many-to-many field, which id identifies.
type storedTable struct {
	id      int
	name    tableName
	columns []storedColumn
}

type storedColumn struct {
	id int
	column
	// isGuessed and foreignClass are those of its field.
	isGuessed    bool
	foreignClass string
}

// The IDs of the columns that Django adds by itself. Those of fields are positive.
const (
	orderColumn = -iota - 1
	keyColumn
	ownerColumn
	targetColumn
)

// layout returns the tables of some models.
func (s *state) layout(keys []modelKey) (tables []storedTable) {
	for _, key := range keys {
		m := s.models[key]
		if m == nil || m.isProxy || m.isUnmanaged {
			continue
		}
		own := storedTable{id: m.id, name: splitName(cmp.Or(m.table, s.truncated(key.app.label+"_"+key.name)))}
		for _, f := range m.fields {
			c := storedColumn{id: f.id, isGuessed: f.isGuessed, foreignClass: f.foreignClass}
			c.column = column{cmp.Or(f.column, f.name), f.typ, !f.isNull, f.hasDefault}
			switch f.kind {
			case foreignKey:
				c.name, c.typ = cmp.Or(f.column, f.name+"_id"), s.keyType(f.target, f.toField)
				fallthrough
			case plainField:
				own.columns = append(own.columns, c)
			case manyToMany:
				tables = append(tables, s.junction(m, own.name, f))
			}
		}
		if m.isOrdered {
			order := column{name: "_order", typ: "integer", notNull: true}
			own.columns = append(own.columns, storedColumn{id: orderColumn, column: order})
		}
		tables = append(tables, own)
	}
	return tables
}

// junction returns the table for a many-to-many field of a model that has its own table under a name.
func (s *state) junction(m *model, name tableName, f *field) storedTable {
	t := storedTable{id: f.id, name: splitName(f.table)}
	if f.table == "" {
		t.name = tableName{name[0], s.truncated(name[1] + "_" + f.name)}
	}
	from, to := m.key.name, f.target.name
	if from == to {
		from, to = "from_"+from, "to_"+to
	}
	t.columns = []storedColumn{
		{id: keyColumn, column: column{"id", "integer", true, true}},
		{id: ownerColumn, column: column{from + "_id", s.keyType(m.key, ""), true, false}},
		{id: targetColumn, column: column{to + "_id", s.keyType(f.target, ""), true, false}},
	}
	return t
}

// keyType returns the type of a column that refers to a field of a model, or with an empty name to its primary key.
func (s *state) keyType(key modelKey, name string) string {
	const longestChain = 10
	for range longestChain {
		m := s.models[key]
		if m == nil {
			break
		}
		at := m.field(name)
		if at < 0 {
			at = slices.IndexFunc(m.fields, func(f *field) bool { return f.isKey })
		}
		if at < 0 {
			break
		}
		f := m.fields[at]
		if f.kind != foreignKey {
			return f.typ
		}
		key, name = f.target, f.toField
	}
	return "integer" // as the models have that come with Django
}

// splitName returns the schema and the name in a db_table such as "shop"."orders".
func splitName(table string) tableName {
	if schema, name, ok := strings.Cut(table, `"."`); ok {
		return tableName{strings.Trim(schema, `"`), strings.Trim(name, `"`)}
	}
	return tableName{"", strings.Trim(table, `"`)}
}

// truncated shortens a name that is too long for the database as Django does, which ends it with a part of its hash.
func (s *state) truncated(name string) string {
	const hashDigits = 4
	longest := map[string]int{"postgres": 63, "mysql": 64, "oracle": 30}[s.dialect.Name]
	if longest == 0 || len(name) <= longest {
		return name
	}
	return name[:longest-hashDigits] + fmt.Sprintf("%x", md5.Sum([]byte(name)))[:hashDigits]
}

// writeDifference adds the statements that turn some tables into others.
func writeDifference(before, after []storedTable, out *script) {
	old, stays := map[int]storedTable{}, map[int]bool{}
	for _, t := range before {
		old[t.id] = t
	}
	for _, t := range after {
		stays[t.id] = true
	}
	for _, t := range before {
		if !stays[t.id] {
			out.dropTable(t.name)
		}
	}
	for _, t := range after {
		was, existed := old[t.id]
		if !existed {
			var columns []column
			for _, c := range t.columns {
				columns = append(columns, c.column)
			}
			out.createTable(t.name, columns, false)
			continue
		}
		if was.name[1] != t.name[1] {
			out.renameTable(was.name, t.name[1])
		}
		writeColumns(was.columns, t, out)
	}
}

// writeColumns adds the statements that turn some columns into those of a table.
func writeColumns(before []storedColumn, t storedTable, out *script) {
	find := func(columns []storedColumn, id int) int {
		return slices.IndexFunc(columns, func(c storedColumn) bool { return c.id == id })
	}
	for _, was := range before {
		if find(t.columns, was.id) < 0 {
			out.dropColumn(t.name, was.name)
		}
	}
	for _, c := range t.columns {
		at := find(before, c.id)
		if at < 0 {
			out.addColumn(t.name, c.column)
			continue
		}
		was := before[at]
		if was.name != c.name {
			out.renameColumn(t.name, was.name, c.name)
		}
		isGuessed := was.isGuessed || c.isGuessed
		if was.foreignClass != c.foreignClass || was.typ != c.typ && isGuessed {
			from, to := cmp.Or(was.foreignClass, was.typ), cmp.Or(c.foreignClass, c.typ)
			out.doubt("the type of %s may change: it is %s before, and %s after", c.name, from, to)
		}
		if was.typ != c.typ && !isGuessed {
			out.setType(t.name, c.name, c.typ)
		}
		if was.hasDefault != c.hasDefault {
			out.setDefault(t.name, c.name, c.hasDefault)
		}
		if was.notNull != c.notNull {
			out.setNotNull(t.name, c.name, c.notNull)
		}
	}
}
