package program

import (
	"slices"

	"headwater/ingest/internal/program/eval"
	"headwater/ingest/task"
	"headwater/internal/problem"
)

// The tables and mapped classes of SQLAlchemy. The statements that it builds from them are followed by table.
func init() {
	register(library{
		words: "bulk_save_objects bulk_insert_mappings sqlalchemy",
		methods: map[string]func(*reader, *eval.Unknown, eval.Args) eval.Value{
			mappedWrites + " query": func(r *reader, _ *eval.Unknown, a eval.Args) eval.Value {
				if !r.hasMapped(a.Values()...) {
					return nil
				}
				return r.connectionAmong(nil).useMapped(a)
			},
		},
	})
}

// mappedWrites are the methods of a session that store instances of mapped classes.
const mappedWrites = "add add_all merge bulk_save_objects bulk_insert_mappings bulk_update_mappings"

// mappedName returns the schema and the name of the table that a value is, or is a row or a column of. The name is nil if there is none.
func (r *reader) mappedName(v eval.Value) (schema, name eval.Value) {
	switch x := v.(type) {
	case *eval.Class, *eval.Instance:
		if text, ok := r.m.Attribute(x, "__tablename__").(string); ok {
			for _, options := range r.flat(r.m.Attribute(x, "__table_args__")) {
				schema = either(schema, field(options, "schema"))
			}
			return schema, text
		}
	case *eval.Unknown:
		if x.Callee != nil && slices.Contains(eval.Keys(x.Callee.Path), "sqlalchemy.Table") {
			return x.Args.Get(-1, "schema"), x.Args.Get(0, "name")
		} else if x.Of != nil {
			return r.mappedName(x.Of)
		}
	}
	return nil, nil
}

func (r *reader) hasMapped(values ...eval.Value) bool {
	return slices.ContainsFunc(r.flat(values...), func(v eval.Value) bool { _, name := r.mappedName(v); return name != nil })
}

// mappedTables returns those among some values, each once.
func (c *connection) mappedTables(values ...eval.Value) (tables []task.Ref) {
	for _, v := range c.r.flat(values...) {
		if schema, name := c.r.mappedName(v); name != nil {
			if t := c.r.table(c.db, schema, name); !slices.Contains(tables, t) {
				tables = append(tables, t)
			}
		}
	}
	return tables
}

// useMapped is a call of a session with mapped classes or their instances.
func (c *connection) useMapped(a eval.Args) *eval.Unknown {
	r := c.r
	if a.Name == "query" {
		return r.m.Derived(r.read(c.mappedTables(a.List...)...))
	}
	for _, v := range r.flat(a.Get(0)) {
		rows := a.From(1).Values()
		if row, ok := v.(*eval.Instance); ok {
			rows = append(rows, row.Fields, row.Base)
		}
		for _, table := range c.mappedTables(v) {
			r.write(table, r.m.Derived(rows...))
		}
	}
	return r.m.Derived()
}

// executeBuilt runs a statement that SQLAlchemy builds from tables, and returns its rows. It returns nil if the value is none.
func (c *connection) executeBuilt(statement *eval.Unknown, parameters []eval.Value) *eval.Unknown {
	r := c.r
	var reads, writes []task.Ref
	isBuilt := false

	// The statement is a chain of calls, in which a table is the argument of the verb or has that as a method.
	for call := statement; call != nil && call.Callee != nil; call, _ = call.Callee.Of.(*eval.Unknown) {
		tables := c.mappedTables(append(call.Args.Values(), call.Callee.Of)...)
		switch call.Callee.Member {
		case "insert", "update", "delete":
			isBuilt, writes = true, append(writes, tables...)
		case "select", "join", "outerjoin", "select_from":
			isBuilt, reads = true, append(reads, tables...)
		}
	}
	if !isBuilt {
		return nil
	} else if _, hasQuery := settingsOf(statement)["from_select"]; hasQuery || len(reads)+len(writes) == 0 {
		r.problem(problem.SQLAlchemySkipped.New())
	}
	rows := r.m.Derived(r.read(reads...))
	for _, table := range writes {
		r.write(table, r.m.Derived(append(parameters, statement, rows)...))
	}
	return rows
}
