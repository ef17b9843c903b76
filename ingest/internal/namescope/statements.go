package namescope

import (
	"regexp"
	"strings"
	"unicode"

	"headwater/ingest/internal/pgsession"
)

// name matches one that is spelled out. It may have the variables of a template, which cast doubts of their own.
const name = `(?:[\pL\pN_.-][\pL\pN_$#@]*|"[^"]*"|` + "`[^`]*`" + `|\[[^]]*\]|\$\{[^}]*\}|\{\{[^}]*\}\})+`

var (
	commentOrString = regexp.MustCompile(`'[^']*'|"[^"]*"|--.*|/\*(?s:.*?)\*/`)
	literalName     = regexp.MustCompile(`(?i)^(?:` + name + `|'` + name + `'|identifier ?\( ?'` + name + `' ?\))$`)

	use         = regexp.MustCompile(`(?i)^use ?(?:(catalog|database|schema|namespace) )?(.*)`)
	harmlessUse = regexp.MustCompile(`(?i)^use (?:(?:warehouse|role|secondary|modules) |@\w+$)`)
	// chooseSchema matches what Oracle, Db2, H2, Exasol and Teradata have in place of USE.
	chooseSchema = regexp.MustCompile(`(?i)^(?:(?:alter session )?set (?:current[_ ])?schema|open schema|` +
		`(?:set session )?database)(?: ?= ?| to | )'?(` + name + `)'?$`)
	// register matches the values of chooseSchema that are no names.
	register = regexp.MustCompile(`(?i)^(?:default|(?:current_|session_|system_)?user)$`)
	// createContainer matches the statements after which Snowflake uses the new database or schema.
	createContainer = regexp.MustCompile(`(?i)^create (or alter |or replace )?(?:transient )?(database|schema) ` +
		`(if not exists |role )?(identifier ?\([^)]*\)|` + name + `|\S+)`)
	// assignment matches one to a variable, whose name may be that of a command.
	assignment = regexp.MustCompile(`^\w+(?:\s[^=']*)?:=|^\w+\s*=`)
	executeAs  = regexp.MustCompile(`(?i)^exec(?:ute)? as (?:user|login)\b`)

	// setConfig matches a call that sets the search path, or a setting whose name is computed.
	setConfig = regexp.MustCompile(`(?i)\bset_config\s*\(\s*(?:'search_path'|[^'\s])`)
	// The patterns that find a choice within a block or within dynamic SQL.
	nestedCatalog = regexp.MustCompile(`(?i)\buse (?:database|catalog) |\bset @@dataset_project_id`)
	nestedSchema  = regexp.MustCompile(`(?i)\buse schema |\bimmediate ['"]use |\bset (?:current_schema|@@dataset_id)`)
	nestedPath    = regexp.MustCompile(`(?i)\bset (?:local |session )?search_path\b`)
)

// EffectOf returns that of one statement, which must not begin with a comment. dialect is the Name of a
// syntax.Dialect. A block counts as a whole, so a caller that follows its statements passes these instead.
func EffectOf(dialect, text string) Effect {
	verb := text
	if end := strings.IndexFunc(text, endsVerb); end >= 0 {
		verb = text[:end]
	}
	verb = strings.ToUpper(verb)

	callsConfig := strings.Contains(text, "set_config") || strings.Contains(text, "SET_CONFIG")
	if callsConfig && verb != "CREATE" && pgsession.Applies(dialect) && setConfig.MatchString(text) {
		if c := pgsession.Parse(text); c.Verb == pgsession.SetPath {
			return ofPath(dialect, c)
		}
		return Effect{Doubts: Path, Cause: "a call of set_config"}
	}

	switch verb {
	case "USE":
		return ofUse(dialect, normalize(text))
	case "SET", "RESET", "DISCARD", "ALTER", "OPEN", "DATABASE":
		return ofSessionStatement(dialect, verb, normalize(text))
	case "CREATE":
		if dialect == "snowflake" {
			const head = 1000 // bytes, enough for any name
			return ofCreate(normalize(text[:min(len(text), head)]))
		}
	case "CONNECT", "CONN", `\C`, `\CONNECT`, `\U`, ":CONNECT", ".LOGON", ".OPEN", "!CONNECT", "SWITCH":
		if !assignment.MatchString(text) {
			return Effect{Doubts: Catalog | Schema, Cause: text[:len(verb)]}
		}
	case "SETUSER":
		return Effect{Doubts: User, Cause: verb}
	case "REVERT":
		return Effect{Sets: User, Cause: verb}
	case "EXEC", "EXECUTE", "DO", "BEGIN", "DECLARE", "IF":
		return ofBlock(dialect, verb, normalize(text))
	}
	return Effect{}
}

func endsVerb(c rune) bool {
	return c > unicode.MaxASCII || !unicode.IsLetter(c) && !unicode.IsDigit(c) && !strings.ContainsRune(`_\:.!`, c)
}

// normalize returns a statement without comments and its semicolon, and with single spaces.
func normalize(text string) string {
	if strings.Contains(text, "--") || strings.Contains(text, "/*") {
		text = commentOrString.ReplaceAllStringFunc(text, func(found string) string {
			if found[0] == '\'' || found[0] == '"' {
				return found
			}
			return " "
		})
	}
	return strings.TrimRight(strings.Join(strings.Fields(text), " "), "; ")
}

func ofUse(dialect, text string) Effect {
	if harmlessUse.MatchString(text) {
		return Effect{}
	}
	m := use.FindStringSubmatch(text)
	object, parts := strings.ToUpper(m[1]), Schema
	namesDatabase := object != "SCHEMA" && (dialect == "snowflake" || dialect == "tsql" || pgsession.Applies(dialect))
	if object == "CATALOG" || namesDatabase || strings.Contains(m[2], ".") || hasNoCatalogs(dialect) {
		parts |= Catalog
	}
	if !literalName.MatchString(m[2]) {
		return Effect{Doubts: parts, Cause: "a USE whose target is not known"}
	}
	return Effect{Sets: parts, Cause: "USE"}
}

// asUse returns the effect of a statement that does the same as a USE.
func asUse(dialect, text, cause string) Effect {
	e := ofUse(dialect, text)
	e.Cause = cause
	if e.Doubts == 0 {
		e.Use = text
	}
	return e
}

func ofCreate(text string) Effect {
	m := createContainer.FindStringSubmatch(text)
	if m == nil || strings.EqualFold(m[3], "role ") {
		return Effect{}
	}
	object := strings.ToUpper(m[2])
	e := asUse("snowflake", "USE "+object+" "+m[4], strings.ToUpper(strings.TrimSpace("CREATE "+object+" "+m[3])))
	if m[3] != "" || strings.EqualFold(m[1], "or alter ") { // it may create nothing
		e.Sets, e.Doubts = 0, e.Sets|e.Doubts
	}
	return e
}

func ofBlock(dialect, verb, text string) Effect {
	e := Effect{Cause: "a setting within " + verb}
	switch {
	case executeAs.MatchString(text):
		return Effect{Doubts: User, Cause: "EXECUTE AS"}
	case dialect == "tsql": // a USE ends with its dynamic SQL
	case nestedCatalog.MatchString(text):
		e.Doubts = Catalog | Schema
	case nestedSchema.MatchString(text):
		e.Doubts = Schema
	case nestedPath.MatchString(text):
		e.Doubts = Path
	}
	return e
}

// ofSessionStatement returns the effect of SET and its relatives.
func ofSessionStatement(dialect, verb, text string) Effect {
	if pgsession.Applies(dialect) {
		switch c := pgsession.Parse(text); c.Verb {
		case pgsession.None:
		case pgsession.SetPath, pgsession.ResetAll, pgsession.DiscardAll:
			return ofPath(dialect, c)
		default:
			return Effect{}
		}
	}
	m := chooseSchema.FindStringSubmatch(text)
	if m != nil && !register.MatchString(m[1]) && !setsVariable(dialect, text) && !assignment.MatchString(text) {
		return asUse(dialect, "USE SCHEMA "+m[1], "a change of the current schema")
	}
	switch {
	case dialect == "spark" && hasWords(text, "SET CATALOG ") && !strings.Contains(text, "="):
		return ofUse(dialect, "USE"+text[len(verb):])
	case verb == "SET" || verb == "RESET":
		return ofSet(dialect, verb, text)
	case hasWords(text, "ALTER SESSION "):
		return ofAlterSession(text)
	case hasWords(text, "OPEN SCHEMA "), verb == "DATABASE" && dialect == "teradata":
		return Effect{Doubts: Schema, Cause: verb}
	}
	return Effect{}
}

func hasWords(text, prefix string) bool {
	return len(text) >= len(prefix) && strings.EqualFold(text[:len(prefix)], prefix)
}

var (
	// placeholder matches one of format, psql or a shell in a search path.
	placeholder = regexp.MustCompile(`(?:^|, )[%:&]|\$\(|\|\|`)
	// listInString matches a path of DuckDB that package pgsession takes for one schema.
	listInString = regexp.MustCompile(`^'[^']*,`)
)

// ofPath returns the effect of a command that package pgsession follows. That also tracks a value that is hidden.
func ofPath(dialect string, c pgsession.Command) Effect {
	if dialect == "duckdb" && strings.Contains(c.Value, ".") { // an entry may name a catalog
		return Effect{Doubts: Catalog | Path, Cause: "SET search_path"}
	}
	if placeholder.MatchString(c.Value) || dialect == "duckdb" && listInString.MatchString(c.Value) {
		return Effect{Doubts: Path, Cause: "SET search_path"}
	}
	return Effect{Sets: Path, Local: c.Local, Cause: "SET search_path"}
}
