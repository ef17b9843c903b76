package mention

import (
	"cmp"
	"regexp"
	"slices"
	"strings"
)

// A Language says how much of a text counts.
type Language uint8

const (
	// Program is code in any language. Its SQL counts, and strings that are or look like the names of tables.
	Program Language = iota
	// Config is YAML, JSON, XML and the like. Its SQL counts, and the values of keys such as "table".
	Config
	// SQL is a script that has been parsed. What its literals have counts, and the tables that it fills.
	SQL
	// BrokenSQL is a script that could not be parsed. Every word counts, since the one before it may be damaged.
	BrokenSQL
	// Script is a Program in which names need no quotes, as in a shell. Every name with a schema counts.
	Script
)

// Limits of a set. With more columns than that, any may be used.
const maxTables, maxColumns = 2000, 2000

// Find returns what a text mentions.
func Find(text string, language Language) Set {
	f := finder{tokens: tokenize(text, language), language: language, queries: []query{{}}, taken: map[int]bool{}, local: map[Word]bool{}}
	f.local[Hash("dual")], f.hasRecords = true, language == SQL && strings.Contains(text, ":=")
	for f.at = range f.tokens {
		if t := &f.tokens[f.at]; !t.isName() {
			f.readMark(t.mark)
		} else if !f.readKeyword(t) {
			f.readName(t)
		}
	}

	// A string that is a plain word only counts if the text computes names, which it may do from a list of such words.
	if f.set.Unnamed != 0 {
		f.tables = append(f.tables, f.plain...)
	}
	if language == Program {
		f.tables = append(f.tables, WithPrefix("", MappedNames(text))...)
	}
	sure := map[Word]bool{}
	for _, t := range f.tables {
		sure[t.Name] = sure[t.Name] || t.Sure
	}
	f.set.Add(slices.DeleteFunc(f.tables, func(t Table) bool { return t.Schema == 0 && (f.local[t.Name] || !t.Sure && sure[t.Name]) })...)
	if len(f.set.Tables) > maxTables {
		slices.SortStableFunc(f.set.Tables, func(a, b Table) int { return cmp.Compare(rank(a), rank(b)) })
		f.set.Tables = f.set.Tables[:maxTables]
	}

	slices.Sort(f.words)
	inSQLOnly := language == BrokenSQL || !f.readsElsewhere && !slices.ContainsFunc(f.set.Tables, func(t Table) bool { return !t.Sure })
	if f.words = slices.Compact(f.words); f.hasSQL && inSQLOnly && !f.star && len(f.words) <= maxColumns {
		f.set.Columns = slices.Clone(f.words)
	}
	var values []Table
	if f.set.Unnamed != 0 && (language == SQL || language == BrokenSQL) {
		values = examples(text)
	}
	f.set.Add(values...)
	return f.set
}

// assignment matches what may give a variable the name of a table, as in "-d target_table=mart.pay".
var assignment = regexp.MustCompile(`(?i)\w*(table|source|target|dest)\w*\s*=\s*['"]?[\w.]+`)

// examples returns the tables that the comments of a script have as values of its variables.
func examples(text string) (tables []Table) {
	const most = 50
	for _, at := range assignment.FindAllStringIndex(text, most) {
		key, value, _ := strings.Cut(strings.ToLower(text[at[0]:at[1]]), "=")
		t := Named(strings.Trim(value, " \t\r\n'\""), useOfKey(key))
		if t.Sure, t.Line = false, int32(1+strings.Count(text[:at[0]], "\n")); t.Name != 0 {
			tables = append(tables, t)
		}
	}
	return tables
}

func rank(t Table) int {
	if t.Sure {
		return 0
	}
	return 1
}

// A finder reads the tokens of a text in order.
type finder struct {
	tokens   []token
	language Language
	at       int
	// queries has the state of the text, and of each pair of parentheses around the token.
	queries []query
	// taken has the tokens that a keyword has shown to be tables. local has the names of common table expressions.
	taken map[int]bool
	local map[Word]bool

	set           Set
	tables, plain []Table
	words         []Word
	// star is set if a query may select columns that it does not name, and readsElsewhere if something else than SQL may read a table.
	hasSQL, star, readsElsewhere bool
	// hasRecords is set for PL/SQL and its like, in which SELECT … INTO a.b sets a field.
	hasRecords bool
}

// A query says which clause is being read.
type query struct {
	// verb is the keyword that began the statement, and at its position.
	verb string
	at   int
	// inFrom is set from FROM to the next clause.
	inFrom bool
}

// restOfQuery is the verb after the lists of columns and tables.
const restOfQuery = "where"

// maxStatement is the number of tokens after which a keyword in a program no longer counts as the beginning of a statement.
const maxStatement = 5000

// token returns the token at a distance from the current one. Beyond the text that is a semicolon.
func (f *finder) token(distance int) *token {
	if i := f.at + distance; i >= 0 && i < len(f.tokens) {
		return &f.tokens[i]
	}
	return &token{mark: ';'}
}

// readName reads a name that is no keyword.
func (f *finder) readName(t *token) {
	if t.text == "" {
		f.star = f.star || strings.EqualFold(f.token(-1).text, "by") // ORDER BY %s
		f.star = f.star || f.queries[len(f.queries)-1].verb == "select" && !f.queries[len(f.queries)-1].inFrom && !t.opened
		return
	}
	if f.isSecret() {
		return
	}
	if f.token(1).mark == '(' && f.token(3).mark == ')' && slices.Contains(rowFunctions, strings.ToLower(t.text)) {
		f.star = true
	}
	if f.words = append(f.words, t.name); t.qualified {
		f.words = append(f.words, t.schema) // it may be a column with fields
	}
	if f.taken[f.at] {
		return
	}
	table := Table{Name: t.name, Schema: t.schema, Use: Reads | Writes, Line: t.line}
	isKey := f.token(1).mark == ':' || f.token(1).mark == '='
	isSubscript := f.token(-1).mark == '[' && (f.token(-2).isName() && f.token(-2).text != "in" || f.token(-2).mark == ')' || f.token(-2).mark == ']')
	switch use := f.announced(t); {
	case isCodeFile(t) && f.language != BrokenSQL, f.isCode() && f.isConnectionSetting():
	case use != 0 && !isKey:
		table.Use, table.Sure, f.readsElsewhere = use, true, f.readsElsewhere || use&Reads != 0
		f.tables = append(f.tables, table)
	case f.language == BrokenSQL:
		isAlias := !t.qualified && (len(t.text) <= maxAlias || f.taken[f.at-1])
		if before := f.token(-1).mark; f.hasSQL && !t.quoted && (before == ',' || before == '(') {
			table.Use = Reads // a statement has its target after a keyword, not in a list
		}
		if !isAlias {
			f.tables = append(f.tables, table)
		}
	case f.language == Script && f.isDumped():
		table.Use, table.Sure, f.readsElsewhere = Reads, true, true
		f.tables = append(f.tables, table)
	case f.language == Script && t.qualified && !t.quoted && !isKey && f.token(1).mark != '(':
		f.tables = append(f.tables, table)
	case !f.isCode() || !t.quoted || isSubscript:
	case !isKey && (t.qualified || strings.Contains(strings.Trim(t.text, "_"), "_")):
		f.tables = append(f.tables, table)
	case len(t.text) > maxAlias:
		f.plain = append(f.plain, table)
	}
}

// maxAlias is the length up to which a word is taken for an alias, unless a keyword makes it a table.
const maxAlias = 2

// isDumped reports whether the current token follows -t or --table, in a line with a command such as pg_dump.
func (f *finder) isDumped() bool {
	option := -1
	if f.token(option).mark == '=' {
		option--
	}
	if text := f.token(option).text; text != "t" && text != "table" || f.token(option-1).mark != '-' {
		return false
	}
	for back := option; f.at+back >= 0 && f.token(back).line == f.token(0).line && f.token(back).mark != ';' && back > -maxPlaceholder; back-- {
		if strings.HasSuffix(f.token(back).text, "dump") {
			return true
		}
	}
	return false
}

func (f *finder) isCode() bool { return f.language == Program || f.language == Script }

// isCodeFile reports whether a token is the name of a file with code.
func isCodeFile(t *token) bool {
	return t.qualified && slices.Contains([]string{"r", "py", "sh", "sql", "js", "yml", "yaml", "cfg", "ini", "toml"}, strings.ToLower(t.text))
}

// rowFunctions take a whole row by the name of its table.
var rowFunctions = []string{"row_to_json", "to_json", "to_jsonb", "json_agg", "jsonb_agg", "hstore", "to_json_string"}

// isSecret reports whether the current token may be a password: the value of a key with such a name, or what precedes a host.
func (f *finder) isSecret() bool {
	if before := f.token(-1).mark; before != '=' && before != ':' {
		return false
	}
	key := strings.ToLower(f.token(-2).text)
	return f.token(1).mark == '@' || slices.ContainsFunc([]string{"passw", "pwd", "secret", "token", "key"}, func(s string) bool { return strings.Contains(key, s) })
}

// connectionKey matches the keys and options whose values say where to connect.
var connectionKey = regexp.MustCompile(`(?i)(^|[_-]|db|pg)(host|host_?name|user_?name|db_?name|database)$`)

// isConnectionSetting reports whether the current token is the value of a key or an option such as host.
func (f *finder) isConnectionSetting() bool {
	if t := f.token(0); !t.quoted && !t.qualified {
		return false
	}
	back := -1
	for strings.IndexByte(":=>", f.token(back).mark) >= 0 {
		back--
	}
	key := f.token(back)
	isValue := back < -1 || f.token(back-1).mark == '-'
	return isValue && key.line == f.token(0).line && connectionKey.MatchString(key.text)
}
