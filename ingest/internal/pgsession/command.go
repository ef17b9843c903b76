// Package pgsession models how a session of PostgreSQL finds a table that is named without its schema. Scripts,
// routines, logs and spans share it.
//
// [CommandOf] turns a statement's effect into a [Command]. [Settings] hold the search path and the role, a
// [Transaction] undoes changes to them, and a [Timeline] replays the commands of a script.
package pgsession

import (
	"cmp"
	"net/url"
	"regexp"
	"strings"

	"headwater/ingest/sql/syntax"
)

// A Verb is what a command does.
type Verb uint8

// The verbs. Those from Begin to RollbackTo control transactions.
const (
	None Verb = iota
	SetPath
	SetRole
	SetUser
	ResetAll
	DiscardAll
	Begin
	Commit
	Rollback
	Savepoint
	Release
	RollbackTo
	enterRoutine
	leaveRoutine
)

// A Command is a statement that may change what short names mean.
type Command struct {
	Verb Verb
	// Value is a search path as it is written, or the name of a role or a savepoint. It is empty for the default.
	Value string
	// Local is set for a change that ends with its transaction, and Chain if a new transaction follows at once.
	Local, Chain bool
}

// Hidden is the value of a setting that a statement computes, or takes from a parameter.
const Hidden = "?"

// parameter matches one of a driver in a value.
var parameter = regexp.MustCompile(`\?|%s|%\(|(?:^|[\s,])\$\d`)

var verbs = map[syntax.EffectVerb]Verb{
	syntax.SetsPath: SetPath, syntax.SetsRole: SetRole, syntax.SetsUser: SetUser, syntax.ResetsSettings: ResetAll,
	syntax.DiscardsAll: DiscardAll, syntax.BeginsTransaction: Begin, syntax.Commits: Commit, syntax.RollsBack: Rollback,
	syntax.SetsSavepoint: Savepoint, syntax.ReleasesSavepoint: Release,
}

var postgres = syntax.Lookup("postgres")

// Parse returns the command of one statement of PostgreSQL. Its verb is None for all other statements.
func Parse(statement string) Command { return CommandOf(syntax.SessionEffectOf(statement, postgres)) }

// CommandOf returns the command for an effect, which may be nil.
func CommandOf(e *syntax.Effect) Command {
	if e == nil || verbs[e.Verb] == None {
		return Command{}
	}
	c := Command{Verb: verbs[e.Verb], Local: e.IsLocal, Chain: e.Chains}
	value := strings.Join(elements(strings.Join(e.Values, ", ")), ", ")
	switch {
	case len(e.Name.Parts) > 0:
		c.Value = storedIdent(e.Name.Parts[0])
		if c.Verb == Rollback {
			c.Verb = RollbackTo
		}
	case e.Values == nil && !e.IsComputed:
	case strings.EqualFold(value, "default"), c.Verb == SetRole && stored(value) == "none":
	case e.IsComputed || parameter.MatchString(value):
		c.Value = Hidden
	case c.Verb == SetPath:
		c.Value = cmp.Or(value, "''")
	default:
		c.Value = stored(value)
	}
	return c
}

var settingNames = map[Verb]string{SetPath: "search_path", SetRole: "role", SetUser: "session_authorization"}

// AsSet returns the SET statement that does the same as a call of set_config, and any other statement unchanged.
func AsSet(statement string) string {
	if !strings.Contains(statement, "set_config") && !strings.Contains(statement, "SET_CONFIG") {
		return statement
	}
	c, verb := Parse(statement), "SET "
	if settingNames[c.Verb] == "" {
		return statement
	}
	if c.Local {
		verb += "LOCAL "
	}
	if c.Value == Hidden {
		c.Value = "'?'"
	}
	return verb + settingNames[c.Verb] + " = " + cmp.Or(c.Value, "DEFAULT")
}

var element = regexp.MustCompile(`--.*|/\*(?s:.*?)\*/|"(?:[^"]|"")*"|'[^']*'|[^\s,;]+`)

// elements returns the items of a list as they are written, without comments.
func elements(list string) (items []string) {
	for _, item := range element.FindAllString(list, -1) {
		if !strings.HasPrefix(item, "--") && !strings.HasPrefix(item, "/*") {
			items = append(items, item)
		}
	}
	return items
}

// stored returns a name as the catalog has it. A variable of a template or of psql keeps its case.
func stored(name string) string {
	switch {
	case len(name) > 1 && (name[0] == '"' || name[0] == '\''):
		return strings.ReplaceAll(name[1:len(name)-1], `""`, `"`)
	case strings.ContainsAny(name, "{:"):
		return name
	}
	return strings.ToLower(name)
}

// Split returns the schemas in a value of search_path, without those of the system.
func Split(path string) (schemas []string) {
	for _, item := range elements(path) {
		switch schema := stored(item); schema {
		case "", Hidden, "pg_catalog", "pg_temp":
		default:
			schemas = append(schemas, schema)
		}
	}
	return schemas
}

var pathOption = regexp.MustCompile(`(?i)(?:^|[?;&\s'"]|-c|--)(?:currentSchema|search[_ -]?path)=` +
	`((?:[\pL\w${}"-]|,\\? ?)+)`)

// PathIn returns the search path that a URL, a string of libpq or its options give to a connection, if any.
func PathIn(connection string) string {
	if _, query, ok := strings.Cut(connection, "?"); ok {
		if plain, err := url.QueryUnescape(query); err == nil {
			connection = plain
		}
	}
	if m := pathOption.FindStringSubmatch(connection); m != nil {
		return strings.ReplaceAll(m[1], `\`, "")
	}
	return ""
}
