package dbcatalog

import (
	"context"
	"strings"

	"github.com/jackc/pgx/v5"

	"headwater/ingest/task"
)

// routineSearchPath selects the search path that the routine p sets, or an empty string.
const routineSearchPath = `coalesce((SELECT substr(s, 13) FROM unnest(p.proconfig) s WHERE s LIKE 'search_path=%'), '')`

// isCalledOnTables is a condition for the routines p of extensions that may have lineage: the body may name a table,
// and a view or a routine that belongs to no extension calls it.
var isCalledOnTables = `l.lanname <> 'c' AND p.prosrc ~* '\m(from|into|update)\M' AND (
	EXISTS (SELECT FROM pg_depend u WHERE u.refclassid = 'pg_proc'::regclass AND u.refobjid = p.oid
		AND u.classid = 'pg_rewrite'::regclass)
	OR EXISTS (SELECT FROM pg_proc o JOIN pg_namespace m ON m.oid = o.pronamespace
		WHERE m.nspname = ANY($1) AND strpos(lower(o.prosrc), p.proname || '(') > 0
			AND ` + notOfExtension("pg_proc", "o.oid") + `))`

// readRoutines adds a task for each function and procedure. The types of the arguments are a part of its ID.
func (d *postgresDatabase) readRoutines(ctx context.Context) error {
	var t task.Task
	var schema, name, arguments, language, definition, path string
	var ofTrigger bool
	return d.each(ctx, `
		SELECT n.nspname, p.proname, oidvectortypes(p.proargtypes), CASE p.prokind WHEN 'p' THEN 'procedure' ELSE 'function' END,
			l.lanname, coalesce(pg_get_functiondef(p.oid), ''), `+routineSearchPath+`, p.prorettype = 'trigger'::regtype,
			coalesce(obj_description(p.oid, 'pg_proc'), ''), pg_get_userbyid(p.proowner)
		FROM pg_proc p JOIN pg_namespace n ON n.oid = p.pronamespace JOIN pg_language l ON l.oid = p.prolang
		WHERE n.nspname = ANY($1) AND p.prokind IN ('f', 'p') AND l.lanname <> 'internal'
			AND (`+notOfExtension("pg_proc", "p.oid")+` OR `+isCalledOnTables+`)`,
		d.schemas, []any{&schema, &name, &arguments, &t.Type, &language, &definition, &path, &ofTrigger, &t.Description, &t.Owner}, func() {
			t := t
			t.ID = d.name(d.database, schema, name) + "(" + arguments + ")"
			if ofTrigger { // its lineage depends on the table, so the triggers have it
				definition = ""
			}
			if !isSQL(language) {
				d.functions.AddText(name, definition)
			}
			d.addRoutine(t, language, withCall(definition, pgx.Identifier{name}.Sanitize()), schema, path)
		})
}

// readTriggers adds a task for each trigger, with the body of its function.
func (d *postgresDatabase) readTriggers(ctx context.Context) error {
	var t task.Task
	var table uint32
	var name, head, schema, language, body, path string
	return d.each(ctx, `
		SELECT t.tgrelid, t.tgname,
			format('CREATE TRIGGER %I %s %s ON %I.%I FOR EACH %s', t.tgname,
				CASE WHEN t.tgtype & 2 > 0 THEN 'BEFORE' WHEN t.tgtype & 64 > 0 THEN 'INSTEAD OF' ELSE 'AFTER' END,
				concat_ws(' OR ', CASE WHEN t.tgtype & 4 > 0 THEN 'INSERT' END, CASE WHEN t.tgtype & 16 > 0 THEN 'UPDATE' END,
					CASE WHEN t.tgtype & 8 > 0 THEN 'DELETE' END, CASE WHEN t.tgtype & 32 > 0 THEN 'TRUNCATE' END),
				n.nspname, c.relname, CASE WHEN t.tgtype & 1 > 0 THEN 'ROW' ELSE 'STATEMENT' END),
			n.nspname, l.lanname, p.prosrc, `+routineSearchPath+`,
			coalesce(obj_description(t.oid, 'pg_trigger'), ''), pg_get_userbyid(c.relowner)
		FROM pg_trigger t JOIN pg_class c ON c.oid = t.tgrelid JOIN pg_namespace n ON n.oid = c.relnamespace
			JOIN pg_proc p ON p.oid = t.tgfoid JOIN pg_language l ON l.oid = p.prolang
		WHERE n.nspname = ANY($1) AND NOT t.tgisinternal AND t.tgenabled <> 'D' AND l.lanname <> 'internal'
			AND (`+notOfExtension("pg_proc", "p.oid")+` OR l.lanname <> 'c')`,
		d.schemas, []any{&table, &name, &head, &schema, &language, &body, &path, &t.Description, &t.Owner}, func() {
			if on := d.relations[table]; on != nil {
				t := t
				t.ID, t.Type = on.Name+"."+d.name(name), "trigger"
				d.addRoutine(t, language, head+"\n"+strings.TrimSpace(body), schema, path)
			}
		})
}

// addRoutine adds a task with its definition. setting is the search path that the routine sets, if any.
func (d *postgresDatabase) addRoutine(t task.Task, language, definition, schema, setting string) {
	path := d.pathOf(setting, schema)
	if !isSQL(language) {
		d.noteForeign(&t, language, definition)
	} else if definition != "" {
		t.SQL, t.Dialect = d.qualify(definition, path), "postgres"
	}
	d.addTask(t, d.name(d.database, path[0]))
}

func isSQL(language string) bool { return language == "sql" || language == "plpgsql" }
