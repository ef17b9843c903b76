package rewrite

import (
	"slices"
	"strings"

	"headwater/ingest/sql/syntax"
)

// An output is a table that a script writes.
type output struct {
	*Table
	name   tableName // complete, as the script first uses it
	copied bool      // the script expects it to exist
	// emptied is set if the script begins by deleting all its rows.
	emptied bool
	// final are the names that it has when the script ends: none if it is dropped, another if it is renamed.
	final []tableName
	// columns are those that the script creates it with, or nil if they are not known.
	columns []string
}

// outputs returns the tables that a script writes, in the order of their first use.
func (s *script) outputs() (list []*output) {
	if q := s.model(); q != nil {
		name := tableName{}.complete(s.dialect, s.Writes[0].parts())
		return []*output{{Table: s.Writes[0], name: name, final: []tableName{name}, columns: outputs(q.Query)}}
	}
	all := map[*Table]*output{}
	for _, st := range s.statements {
		first := map[*Table]bool{}
		for _, src := range st.sources {
			if src.table == nil {
				continue
			}
			out, name := all[src.table], s.nameOf(src.node).complete(s.dialect, src.table.parts())
			if out == nil {
				out = &output{Table: src.table, name: name, emptied: src.written && deletesAll(st.Body)}
				all[src.table], first[src.table] = out, true
			}
			// A table that the graph does not know may not exist, and CREATE TABLE IF NOT EXISTS then makes its shadow.
			_, creates := st.Body.(*syntax.CreateTable)
			out.copied = out.copied || first[src.table] && !src.defined && !(creates && src.written && src.table.ID == "")
			if !src.written {
				continue
			}
			out.final = slices.DeleteFunc(out.final, func(n tableName) bool { return sameTail(n.parts, name.parts) })
			if !src.removed {
				out.final = append(out.final, name)
			}
			if _, alters := st.Body.(*syntax.Alter); alters || src.defined {
				out.columns = createdColumns(st.Body)
			}
			if !slices.Contains(list, out) {
				list = append(list, out)
			}
		}
	}
	return list
}

func deletesAll(b syntax.Body) bool {
	x, deletes := b.(*syntax.Delete)
	_, truncates := b.(*syntax.Truncate)
	return truncates || deletes && x.Where == nil && len(x.From) == 0
}

// createdColumns returns the columns of the table that a statement creates from a query, or nil if they are not known.
func createdColumns(b syntax.Body) []string {
	if x, ok := b.(*syntax.CreateTable); ok && len(x.Columns)+len(x.PartitionedBy) == 0 {
		return outputs(x.Query)
	}
	return nil
}

// addOutputs records the shadows of a script with their comparisons, and returns the SQL that must run before it.
func (c *chain) addOutputs(s *script, outs []*output) (create string) {
	for _, out := range outs {
		if slices.ContainsFunc(c.shadowed, out.is) {
			continue
		}
		to := c.shadowName(s.dialect, out.name)
		c.shadowed = append(c.shadowed, out.Table)
		shadow := c.shadowName(s.dialect, tableName{}.complete(s.dialect, out.parts()))
		c.plan.Shadows = append(c.plan.Shadows, ShadowTable{out.Name, strings.Join(shadow.parts, "."), s.Task})
		if c.Schema != "" {
			if statement := createSchema(s.dialect, to); !c.schemas[statement] {
				c.schemas[statement] = true
				create += statement
			}
		}
		if out.copied {
			create += copyTable(s.dialect, out.name, to, c.Empty)
		}
		if len(out.final) > 0 {
			c.addComparison(s, out)
		}
	}
	return create
}

// addComparison adds the file that compares a table with its shadow, with notes on what an empty result does not prove.
func (c *chain) addComparison(s *script, out *output) {
	report := func(reason string) {
		c.plan.Problems = append(c.plan.Problems, Problem{Subject: out.Name, Reason: reason})
	}
	columns := out.Columns
	if s.File != "" && out.columns != nil {
		columns = nil
		for _, column := range out.Columns {
			if containsFold(out.columns, column) {
				columns = append(columns, column)
			} else {
				report("the new SQL no longer writes its column " + column + ", which is not compared")
			}
		}
	}
	from := last(out.final)
	to := c.shadowName(s.dialect, from)
	query := comparison(s.dialect, from.String(), to.String(), columns, c.changed)
	if query == "" {
		report(unknownColumns)
		return
	}
	var notes []string
	if out.copied && !out.emptied && !c.Empty {
		notes = append(notes, "The shadow starts as a copy, so rows that the task skips or keeps compare equal. "+
			"Create it before production processes the same input, or use --empty.")
	}
	if out.ID == "" {
		notes = append(notes, "The server does not know that the task writes this table, so its readers are not followed.")
	}
	if c.changed {
		types := compareColumns(s.dialect, from, to)
		if query = types + query; types == "" {
			notes = append(notes, "The types and the order of columns are not compared.")
		}
	}
	c.comparisons = append(c.comparisons, newFile(Compare, out.Name, query, notes...))
}

// createSchema returns the statement that creates the schema of a table.
func createSchema(d *syntax.Dialect, table tableName) string {
	parts := table.spelled[:len(table.spelled)-1]
	schema := strings.Join(parts, ".")
	switch {
	case isDialect(d, "tsql", "oracle", "db2", "teradata", "sqlite"):
		return "-- The schema " + commentText(schema) + " must exist.\n"
	case isDialect(d, "clickhouse", "doris"):
		return "CREATE DATABASE IF NOT EXISTS " + schema + ";\n"
	case isDialect(d, "postgres", "redshift"): // their CREATE SCHEMA takes no database
		schema = last(parts)
	}
	return "CREATE SCHEMA IF NOT EXISTS " + schema + ";\n"
}

// withoutDeclarations returns a task without the statements that only declare tables which it never fills, as a file of DDL
// does beside its views, and a note on them. Their shadows would be empty, or replace those that other tasks have filled.
func withoutDeclarations(t *Task) (*Task, []string) {
	s, r := parse(t)
	if r != nil {
		return t, nil
	}
	declared, filled, read := map[*Table]bool{}, map[*Table]bool{}, map[*Table]bool{}
	subjects := map[*statement]*Table{}
	for _, st := range s.statements {
		create, creates := st.Body.(*syntax.CreateTable)
		_, drops := st.Body.(*syntax.Drop)
		declares := creates && create.Query == nil && !create.Clone
		for _, src := range st.sources {
			switch {
			case src.table == nil:
			case !src.written:
				read[src.table] = true
			case declares || drops && len(st.sources) == 1:
				subjects[st], declared[src.table] = src.table, declared[src.table] || declares
			default:
				filled[src.table] = true
			}
		}
	}
	omitted := func(table *Table) bool { return declared[table] && !filled[table] && slices.Contains(t.Writes, table) }
	rest := *t
	rest.Reads, rest.Writes = slices.Clone(t.Reads), slices.DeleteFunc(slices.Clone(t.Writes), omitted)
	if len(rest.Writes) == 0 || len(rest.Writes) == len(t.Writes) {
		return t, nil
	}
	var edits []edit
	for st, table := range subjects {
		if span := st.Span; omitted(table) {
			if after := strings.TrimLeft(t.SQL[span.End:], " \t\r\n"); strings.HasPrefix(after, ";") {
				span.End = int32(len(t.SQL) - len(after) + 1)
			}
			// The line breaks stay, so that problems have the lines of the original.
			edits = append(edits, edit{span, strings.Repeat("\n", strings.Count(span.In(t.SQL), "\n"))})
		}
	}
	rest.SQL = apply(t.SQL, s.whole(), edits)
	var names []string
	for _, table := range t.Writes {
		if omitted(table) {
			if names = append(names, table.Name); read[table] && !slices.ContainsFunc(rest.Reads, table.is) {
				rest.Reads = append(rest.Reads, table)
			}
		}
	}
	return &rest, []string{"The statements that only declare " + strings.Join(names, ", ") + " are omitted."}
}
