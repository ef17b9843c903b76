package migration

import (
	"cmp"
	"slices"
	"strings"

	"headwater/ingest/internal/program/eval"
)

// vendor returns the name that Django and SQLAlchemy have for the dialect.
func (r *reader) vendor() string {
	return cmp.Or(map[string]string{"postgres": "postgresql", "tsql": "mssql"}[r.dialect.Name], r.dialect.Name)
}

func constant(v eval.Value) eval.Func { return func(*eval.Machine, eval.Args) eval.Value { return v } }

func firstArgument(_ *eval.Machine, a eval.Args) eval.Value { return a.Get(0) }

// connect sets up the connection, which has the attributes of both Django's and SQLAlchemy's.
func (h *host) connect() {
	with := func(name string, fields map[string]eval.Value) *eval.Unknown {
		return &eval.Unknown{Name: name, Fields: fields}
	}
	quote := eval.Func(func(_ *eval.Machine, a eval.Args) eval.Value {
		return (&script{dialect: h.dialect}).quote(h.text(a.Get(0)))
	})
	dialect := with("dialect", map[string]eval.Value{
		"name": h.vendor(), "type_descriptor": eval.Func(firstArgument),
		"identifier_preparer": with("preparer", map[string]eval.Value{"quote": quote}),
	})
	c := with("connection", map[string]eval.Value{"name": h.vendor(), "vendor": h.vendor(), "dialect": dialect})
	h.editor = with("schema_editor", map[string]eval.Value{"connection": c, "quote_name": quote})
	context := with("context", map[string]eval.Value{
		"dialect": dialect, "bind": c, "connection": c, "get_bind": constant(c),
		"as_sql": false, "is_offline_mode": constant(false),
	})
	context.Fields["get_context"] = constant(context)
	c.Fields["engine"], c.Fields["context"], c.Fields["schema_editor"] = c, context, constant(h.editor)
	c.Fields["ops"] = with("ops", map[string]eval.Value{"quote_name": quote})
	h.connection = c
}

// connections represents those of Django, by their aliases.
type connections struct{ h *host }

// Item implements eval.Indexable.
func (c connections) Item(*eval.Machine, eval.Value) eval.Value { return c.h.connection }

const (
	// knownLibraries change the schema only through the calls that a host knows.
	knownLibraries = "sqlalchemy django pandas logging warnings os sys time json re gc shutil pickle random " +
		"contextlib functools itertools collections traceback pathlib uuid asyncio"
	// harmlessEdits are the methods of Django's schema editor that leave tables and columns as they are.
	harmlessEdits = "add_index remove_index rename_index add_constraint remove_constraint alter_unique_together " +
		"alter_index_together alter_db_table_comment alter_db_tablespace quote_value"
)

// callDatabase handles the calls that can reach the database.
func (h *host) callDatabase(callee *eval.Unknown, a eval.Args) (eval.Value, bool) {
	name, receiver := callee.Member, objectOf(callee.Of)
	isTable := receiver != nil && receiver.class == "Table"
	switch {
	case isAmong(name, "execute executemany exec_driver_sql executescript"):
		if sql := a.Get(0, "sql", "statement", "sqltext"); sql != nil {
			h.execute(sql)
		}
	case isTable && name == "create":
		h.createTable(receiver.args, a.Get(-1, "checkfirst") == true)
	case isTable && name == "drop":
		h.script().dropTable(h.tableIn(receiver.args, 0, "name"))
	case isAmong(name, "create_all drop_all") || name == "call_command" && h.text(a.Get(0)) == "migrate":
		h.script().doubt("%s may change the schema", name)
	case isAmong(name, "create drop") && h.isTableOfModel(callee.Of):
		h.script().doubt("the table of a model is created or dropped")
	case callee.Of == eval.Value(h.editor):
		if !isAmong(name, harmlessEdits) && !isHelperOfEditor(name) {
			h.script().doubt("schema_editor.%s may change the schema", name)
		}
	default:
		h.checkEscape(callee, a)
		return nil, false
	}
	return h.m.Derived(), true
}

// isHelperOfEditor reports whether a private method of the schema editor only looks up or builds something.
func isHelperOfEditor(name string) bool {
	return strings.HasPrefix(name, "_") && (strings.HasSuffix(name, "_names") || strings.HasSuffix(name, "_name"))
}

func (h *host) isTableOfModel(v eval.Value) bool {
	u, ok := v.(*eval.Unknown)
	return ok && u.Member == "__table__"
}

// checkEscape records a problem if code outside of the repository gets a way to the database.
func (h *host) checkEscape(callee *eval.Unknown, a eval.Args) {
	top, _, _ := strings.Cut(callee.Library(), ".")
	if !strings.Contains(callee.Library(), ".") || isAmong(top, knownLibraries) {
		return
	}
	reaches := func(v eval.Value) bool {
		_, isOp := v.(*operations)
		u, _ := v.(*eval.Unknown)
		return isOp || u == h.editor || u == h.connection
	}
	if slices.ContainsFunc(a.Values(), reaches) {
		h.script().doubt("%s is not in the repository, and may change the schema", callee.Library())
	}
}

// Discarded implements eval.Host. Any function can use Alembic's operations, since they are global.
func (h *host) Discarded(call *eval.Unknown) {
	if h.m.Importing() || !mayBeAlembic(h.file, h.files[h.file]) {
		return
	}
	callee := call.Callee
	top, _, isQualified := strings.Cut(callee.Path, ".")
	_, isLost := callee.Of.(*eval.Module)
	if isLost || isQualified && !isAmong(top, knownLibraries) {
		h.script().doubt("%s is not in the repository, and may change the schema", cmp.Or(callee.Path, callee.Member))
	}
}

// execute adds the SQL that code runs.
func (h *host) execute(v eval.Value) {
	s := h.script()
	o := objectOf(v)
	if o != nil && isAmong(o.class, "text DDL TextClause SQL") {
		v, o = o.args.Get(0, "text", "statement"), nil
	}
	text, isText := eval.Known(v).(string)
	switch {
	case isText:
		s.addSQL(text, h.firstLine(text))
	case o != nil && isAmong(o.class, "CreateIndex DropIndex AddConstraint DropConstraint CreateSequence DropSequence "+
		"CreateSchema Insert Update Delete Select"):
	case !isRowStatement(v):
		s.doubt("the SQL is only known when the migration runs")
	}
}

// firstLine returns the line of the migration at which a text begins, or 0.
func (h *host) firstLine(text string) int {
	origin := h.m.Origin(text)
	blank := strings.Count(text[:len(text)-len(strings.TrimLeft(text, " \t\r\n"))], "\n")
	lines := strings.Count(strings.TrimSpace(text), "\n")
	if origin.File != h.file || origin.Line+lines > origin.Last {
		return 0
	}
	return max(origin.Line-blank, 0)
}

// isRowStatement reports whether a value is a statement of SQLAlchemy that reads or writes rows.
func isRowStatement(v eval.Value) bool {
	const builders = "select insert update delete union union_all query where values"
	for u, _ := v.(*eval.Unknown); u != nil; {
		if u.Callee != nil && isAmong(u.Callee.Member, builders) {
			return true
		}
		of, _ := u.Of.(*eval.Unknown)
		u = cmp.Or(u.Callee, of)
	}
	return false
}
