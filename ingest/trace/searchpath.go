package trace

import (
	"cmp"
	"slices"
	"strings"

	"headwater/graph"
	"headwater/ingest/application"
	"headwater/ingest/internal/pgsession"
	"headwater/ingest/internal/scanned"
	"headwater/ingest/naming"
	"headwater/internal/memory"
)

// UseCatalogs gives the receiver the tables that scans have found, with which it completes short names.
func (r *Receiver) UseCatalogs(tables func(namespace string) scanned.Tables) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.evaluator.scanned = tables
}

// A sessionUse is what a span does in a session of PostgreSQL.
type sessionUse struct {
	namespace, database, user string
	// commands are those with which its statement begins.
	commands []pgsession.Command
}

// sessionUse returns that of a span, or nil. It removes the commands from the statement.
func (a *attributes) sessionUse() *sessionUse {
	c := a.connection()
	if c.Dialect != "postgres" && c.Dialect != "redshift" || a.statement == "" {
		return nil
	}
	use := &sessionUse{namespace: c.Namespace, database: c.Database, user: clean(a.dbUser)}
	for a.statement != "" {
		first, rest, _ := strings.Cut(a.statement, ";")
		command := pgsession.Parse(first)
		if command.Verb == pgsession.None {
			break
		}
		command.Value = clean(command.Value)
		use.commands, a.statement = append(use.commands, command), strings.TrimSpace(rest)
	}
	return use
}

// A session is what the later statements of an operation need to know of the earlier ones.
type session struct {
	pgsession.Session
	tables scanned.Tables
	// temporary has the SQL that creates each temporary table.
	temporary map[string]string
}

// completeNames makes each statement independent of its session. Spans do not identify connections, so an operation is
// assumed to have one for each database and user.
func (e *evaluator) completeNames(spans []span) {
	var order []int
	for i := range spans {
		if d := spans[i].detail; d != nil && d.session != nil && e.first[i] != repeated {
			order = append(order, i)
		}
	}
	slices.SortStableFunc(order, func(i, j int) int { return cmp.Compare(spans[i].detail.start, spans[j].detail.start) })
	type connection struct {
		operation                 int32
		namespace, database, user string
	}
	sessions := map[connection]*session{}
	for _, i := range order {
		use := spans[i].detail.session
		key := connection{e.first[i], use.namespace, use.database, use.user}
		s := sessions[key]
		if s == nil || e.first[i] == orphan {
			s = &session{}
			if e.scanned != nil {
				s.tables = e.scanned(use.namespace)
			}
			sessions[key] = s
		}
		if spans[i].failed {
			s.Fail()
		} else {
			for _, c := range use.commands {
				s.Run(c)
			}
		}
		if statement := spans[i].statement(); statement != nil {
			s.complete(statement, e.script(statement.SQL), use.user)
		}
	}
}

func (e *evaluator) script(text string) *pgsession.Script {
	script, ok := e.scripts.Get(text)
	if !ok {
		script = pgsession.NewScript(text)
		e.scripts.Put(memory.Sessions, text, script, 2*len(text))
	}
	return script
}

// complete writes into a statement the schemas of its tables, the definitions of those that are temporary, and a note
// for each whose schema is a guess.
func (s *session) complete(statement *application.Statement, script *pgsession.Script, user string) {
	path, isKnown := s.tables.SearchPath(statement.Database, user, s.Values)
	switch {
	case statement.Schema != "" && statement.Schema != "public" && s.Path == "": // the span names the current schema
		path, isKnown = append([]string{statement.Schema}, path...), true
	case isKnown && len(path) > 0:
		statement.Schema = naming.Identifier(statement.Namespace, path[0], true)
	}

	var definitions, notes string
	text := script.Qualify(&s.Session, func(table string) string {
		if definition := s.temporary[table]; definition != "" {
			if !strings.Contains(definitions, definition) {
				definitions += definition + "; "
			}
			return ""
		}
		at := slices.IndexFunc(path, func(schema string) bool { return s.tables.Has(statement.Database, schema, table) })
		if !isKnown && s.tables.Has(statement.Database) && !strings.HasPrefix(table, "pg_") &&
			(at < 0 || len(s.tables.SchemasWith(statement.Database, table)) > 1) {
			notes += guessNote(table)
		}
		// A definition may be used under another path.
		if at < 0 || path[at] == cmp.Or(statement.Schema, "public") && script.Temporary == nil {
			return ""
		}
		return `"` + strings.ReplaceAll(path[at], `"`, `""`) + `"`
	})
	statement.SQL = definitions + text + notes

	for _, table := range script.Temporary {
		if s.temporary == nil {
			s.temporary = map[string]string{}
		}
		if len(statement.SQL) <= maxStatement {
			s.temporary[table] = statement.SQL
		}
	}
	if verb, _, _ := strings.Cut(text, " "); strings.EqualFold(verb, "drop") {
		script.Qualify(new(pgsession.Session), func(table string) string {
			delete(s.temporary, table)
			return ""
		})
	}
}

const guessPrefix = " /* the schema is a guess: "

// guessNote returns a comment for a statement. The application's own comments have been removed.
func guessNote(table string) string {
	return guessPrefix + strings.ToLower(strings.ReplaceAll(table, "*", "")) + " */"
}

// guesses reports whether the schema of a table in the statement is a guess.
func (a access) guesses(table graph.Name) bool {
	if !strings.Contains(a.statement.SQL, guessPrefix) {
		return false
	}
	parts := naming.Parts(table.Name)
	return strings.Contains(a.statement.SQL, guessNote(parts[len(parts)-1]))
}
