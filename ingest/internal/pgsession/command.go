// Package pgsession models how a session of PostgreSQL finds a table that is named without its schema. Scripts,
// routines, logs and spans share it.
//
// [Parse] turns a statement into a [Command]. [Settings] hold the search path and the role, a [Transaction] undoes
// changes to them, and a [Timeline] replays the commands of a script.
package pgsession

import (
	"cmp"
	"net/url"
	"regexp"
	"strings"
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

var (
	setting = regexp.MustCompile(`(?is)^(?:re)?set\s+(?:session\s+|(local)\s+)?` +
		`"?(search_path|schema|role|session[\s_]+authorization)\b"?\s*(?:to\b|=)?\s*([^;]*)`)
	setConfig = regexp.MustCompile(`(?is)^(?:select|perform)\s+(?:pg_catalog\.)?set_config\s*\(\s*` +
		`'(search_path|role|session_authorization)'\s*,\s*(?:'([^';]*)'(?:::text)?|([^;]*?))\s*,\s*'?(\w+)'?\s*\)` +
		`(?:\s+(?:as|into)\s+\w+)?$`)
	control = regexp.MustCompile(`(?i)^(begin|start|commit|end|rollback|abort)(?:\s+(?:work|transaction))?` +
		`(?:$|\s+(?:isolation|read|deferrable|not)\b|\s+and\s+(?:no\s+chain|(chain))$|\s+to\s+(?:savepoint\s+)?(\S+)$)`)
	savepoint = regexp.MustCompile(`(?i)^(savepoint|release)\s+(?:savepoint\s+)?(\S+)$`)
	reset     = regexp.MustCompile(`(?i)^(reset|discard)\s+all$`)
	parameter = regexp.MustCompile(`\?|%s|%\(|(?:^|[\s,])\$\d`)

	verbs = map[string]Verb{
		"search_path": SetPath, "schema": SetPath, "role": SetRole, "reset": ResetAll, "discard": DiscardAll,
		"begin": Begin, "start": Begin, "commit": Commit, "end": Commit, "rollback": Rollback, "abort": Rollback,
		"savepoint": Savepoint, "release": Release,
	}
)

// maxCommand is the length of the longest statement that is taken for a command.
const maxCommand = 4096

// Parse returns the command of one statement. Its verb is None for all other statements.
func Parse(statement string) Command {
	statement = strings.Trim(statement, "; \t\r\n")
	if len(statement) > maxCommand {
		return Command{}
	}
	if m := setting.FindStringSubmatch(statement); m != nil {
		if strings.EqualFold(m[2], "schema") && !strings.HasPrefix(m[3], "'") { // that of another database
			return Command{}
		}
		return set(m[2], m[3], m[1] != "")
	}
	if m := setConfig.FindStringSubmatch(statement); m != nil {
		value, local := cmp.Or(m[2], "''"), strings.ToLower(m[4])
		if m[3] != "" {
			value = Hidden
		}
		return set(m[1], value, local[0] == 't' || local[0] == 'y' || local == "1" || local == "on")
	}
	if m := control.FindStringSubmatch(statement); m != nil {
		if m[3] != "" {
			return Command{Verb: RollbackTo, Value: stored(m[3])}
		}
		return Command{Verb: verbs[strings.ToLower(m[1])], Chain: m[2] != ""}
	}
	if m := savepoint.FindStringSubmatch(statement); m != nil {
		return Command{Verb: verbs[strings.ToLower(m[1])], Value: stored(m[2])}
	}
	if m := reset.FindStringSubmatch(statement); m != nil {
		return Command{Verb: verbs[strings.ToLower(m[1])]}
	}
	return Command{}
}

func set(name, value string, local bool) Command {
	c := Command{Verb: cmp.Or(verbs[strings.ToLower(name)], SetUser), Local: local}
	value = strings.Join(elements(value), ", ")
	switch {
	case strings.EqualFold(value, "default"), c.Verb == SetRole && stored(value) == "none":
	case parameter.MatchString(value):
		c.Value = Hidden
	case c.Verb == SetPath:
		c.Value = value
	default:
		c.Value = stored(value)
	}
	return c
}

// AsSet returns the SET statement that does the same as a call of set_config, and any other statement unchanged.
func AsSet(statement string) string {
	m := setConfig.FindStringSubmatch(strings.Trim(statement, "; \t\r\n"))
	if m == nil {
		return statement
	}
	c, verb := Parse(statement), "SET "
	if c.Local {
		verb += "LOCAL "
	}
	if c.Value == Hidden {
		c.Value = "'?'"
	}
	return verb + m[1] + " = " + cmp.Or(c.Value, "DEFAULT")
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
