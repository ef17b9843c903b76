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
	if f.set.Unnamed != 0 && (language == SQL || language == BrokenSQL) {
		f.examples = examples(text)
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
	f.set.Add(f.examples...)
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

	set                     Set
	tables, plain, examples []Table
	words                   []Word
	// star is set if a query may select columns that it does not name, and readsElsewhere if something else than SQL may read a table.
	hasSQL, star, readsElsewhere bool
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

// keywords has the words of SQL that are no names of tables, by their hashes.
var keywords = func() map[Word]string {
	all := map[Word]string{}
	for word := range strings.FieldsSeq(`select from join where group order having limit union except intersect on using as into insert
		overwrite merge update set delete table view create alter drop truncate copy if not exists only lateral unnest values with
		distinct all or replace ignore when qualify window import directory local call of for temp temporary external materialized`) {
		all[Hash(word)] = word
	}
	return all
}()

// keyword returns the keyword that a token is, or an empty string.
func (t *token) keyword() string {
	if !t.isName() || t.qualified || t.continued {
		return ""
	}
	return keywords[t.name]
}

func (f *finder) readMark(mark byte) {
	q := &f.queries[len(f.queries)-1]
	switch before := f.token(-1); {
	case mark == '(':
		f.queries = append(f.queries, query{})
	case mark == ')' && len(f.queries) > 1:
		f.queries = f.queries[:len(f.queries)-1]
	case mark == ';':
		*q = query{}
	case mark == ',' && q.inFrom && before.closed && !before.opened: // the string with the query has ended
		q.inFrom, q.verb = false, restOfQuery
	case mark == ',' && q.inFrom:
		f.expectTable(1, Reads, false)
	case q.verb != "select" || q.inFrom:
	case mark == '*' && (before.keyword() != "" || before.mark == ',' || before.mark == '.' || before.mark == '0' && f.token(1).keyword() == "from"):
		f.star = true
	case mark == '{' || mark == '$' || mark == '+' && f.isCode() && !f.token(1).opened:
		f.star = true // the list of columns is computed
	}
}

// readKeyword reads a keyword of SQL with the table after it. It reports whether the token is one.
func (f *finder) readKeyword(t *token) bool {
	word, before := t.keyword(), f.token(-1).keyword()
	q := &f.queries[len(f.queries)-1]
	if f.at-q.at > maxStatement {
		*q = query{}
	}
	switch word {
	case "":
		return false
	case "select", "delete":
		if f.token(1).mark != '(' || !f.isCode() { // select(…) is a method
			*q = query{verb: word, at: f.at}
		}
	case "from":
		f.readFrom(q, before)
	case "join":
		if q.verb != "" {
			f.expectTable(1, Reads, true)
		}
	case "using":
		if q.verb == "merge" || q.verb == "delete" {
			f.expectTable(1, Reads, true)
		}
	case "insert", "merge", "truncate", "copy":
		f.readWrite(q, word)
	case "into":
		if q.verb == "select" && !q.inFrom && f.token(1).qualified { // a plain name is a variable as often as a table
			f.expectTable(1, Writes, false)
		}
	case "update":
		if f.token(2).keyword() == "set" || f.token(3).keyword() == "set" || f.token(4).keyword() == "set" {
			*q = query{verb: word, at: f.at}
			f.expectTable(1, Writes, false)
		}
	case "table", "view":
		if !f.readDefinition() {
			return false // it may be the name of a function that takes a table
		}
	case "as":
		if f.token(1).mark == '(' && (f.token(-2).keyword() == "with" || f.token(-2).mark == ',') {
			f.local[f.token(-1).name] = true
		}
	case "where", "group", "order", "having", "limit", "union", "except", "intersect", "on", "qualify", "window", "lateral", "set", "when":
		q.inFrom = false
		if q.verb == "select" {
			q.verb = restOfQuery
		}
	}
	return true
}

// maxDeleted is how many tokens may be between DELETE and FROM, as in DELETE TOP (5) a, b FROM.
const maxDeleted = 8

// readFrom reads FROM, unless it belongs to no statement. before is the keyword that precedes it.
func (f *finder) readFrom(q *query, before string) {
	switch {
	case q.verb == "" || f.isImport() || f.token(0).inString && !f.tokens[q.at].inString:
	case q.verb == "delete" && !q.inFrom:
		if f.at-q.at <= maxDeleted {
			f.expectTable(1, Writes, true)
			q.inFrom = true
		}
	case before != "distinct" || f.token(-2).keyword() == "select":
		f.expectTable(1, Reads, true)
		q.inFrom = true
	}
}

// isImport reports whether FROM is that of Python or JavaScript.
func (f *finder) isImport() bool {
	for back := -1; f.token(back).line == f.token(0).line && f.at+back >= 0 && back > -maxPlaceholder; back-- {
		if f.token(back).keyword() == "import" {
			return true
		}
	}
	return f.token(2).keyword() == "import"
}

// readWrite reads the beginning of INSERT, MERGE, TRUNCATE or COPY. These are words of English too, so without INTO or TABLE
// they only count in SQL, or before a qualified name.
func (f *finder) readWrite(q *query, verb string) {
	next := 1
	for slices.Contains([]string{"into", "overwrite", "table", "or", "replace", "ignore"}, f.token(next).keyword()) {
		next++
	}
	isSQL := f.language == SQL || f.language == BrokenSQL || f.token(0).opened && verb != "merge" && f.isUpperOrShort(verb)
	switch {
	case next == 1 && (!f.token(1).isName() || !isSQL && !f.token(1).qualified):
	case verb == "copy" && next == 1 && f.token(2).keyword() != "from" && f.token(2).mark != '(':
		if isSQL || strings.EqualFold(f.token(2).text, "to") {
			f.expectTable(next, Reads, false)
			f.star = true
		}
	case verb == "copy" && next == 1 && f.token(2).mark == '(': // FROM or TO follows the columns
		f.expectTable(next, Reads|Writes, false)
	case verb == "copy" && next == 1: // what follows FROM is a file
		*q = query{}
		f.expectTable(next, Writes, true)
	default:
		*q = query{verb: verb, at: f.at}
		f.expectTable(next, Writes, true)
	}
}

// isUpperOrShort reports whether a string that begins with a verb is SQL rather than a message: the verb is in upper case, or the
// string ends after one more word.
func (f *finder) isUpperOrShort(verb string) bool {
	return f.token(0).text == strings.ToUpper(verb) || verb == "truncate" && f.token(1).closed
}

// readDefinition reads the table or view of CREATE, ALTER or DROP. It reports whether one of these precedes the token.
func (f *finder) readDefinition() bool {
	const maxModifiers = 4
	for back := -1; back >= -1-maxModifiers && f.token(back).isName(); back-- {
		switch f.token(back).keyword() {
		case "temp", "temporary":
			f.local[f.token(f.skipConditions(1)).name] = true
			return true
		case "create", "alter", "drop":
			f.expectTable(f.skipConditions(1), Writes|Defines, true)
			return true
		}
	}
	return false
}

func (f *finder) skipConditions(distance int) int {
	for slices.Contains([]string{"if", "not", "exists", "only"}, f.token(distance).keyword()) {
		distance++
	}
	return distance
}

// expectTable adds the table that a keyword has announced at a distance. With mayBeComputed, it notes a name that is none as written.
func (f *finder) expectTable(distance int, use Use, mayBeComputed bool) {
	// Strings are joined with +, || or a dot, and those of a notebook with commas. After these, a name without a quote before it is a variable.
	distance = f.skipConditions(distance)
	joined := false
	for strings.IndexByte("+|.,[", f.token(distance).mark) >= 0 {
		joined = joined || f.token(distance).mark != '['
		distance++
	}
	t := f.token(distance)
	if f.language == SQL && use != Writes && !f.token(0).inString {
		return // the parser has read it
	}
	switch {
	case t.isName() && t.text != "" && (!joined || t.opened):
		if t.keyword() == "" && (use != Reads || f.token(distance+1).mark != '(' || f.token(distance+2).text == "nolock") {
			f.add(distance, use)
		}
		return
	case !mayBeComputed, f.language == SQL && !f.token(0).inString, !t.isName() && t.mark != '{' && t.mark != '$':
		return
	}

	// The name is computed. Its end may be written out: {{ var('db') }}.orders, " + schema + ".orders.
	const lookahead = 12
	for i := distance; i < distance+lookahead && f.token(i).keyword() == ""; i++ {
		switch end := f.token(i); {
		case !t.isName() && slices.Contains([]string{"ref", "source", "resolve", "self", "this"}, end.text):
			return // readName finds its arguments
		case end.continued && end.text != "" && f.token(i+1).mark != '(':
			f.add(i, use)
			return
		}
	}
	f.hasSQL = true
	f.set.Unnamed, f.set.UnnamedLine = f.set.Unnamed|use, cmp.Or(f.set.UnnamedLine, t.line)
}

// add adds the token at a distance as a table of SQL.
func (f *finder) add(distance int, use Use) {
	t := f.token(distance)
	f.tables = append(f.tables, Table{Name: t.name, Schema: t.schema, Use: use, Line: t.line, Sure: true})
	f.taken[f.at+distance], f.hasSQL = true, true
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
	case isCodeFile(t) && f.language != BrokenSQL:
	case use != 0 && !isKey:
		table.Use, table.Sure, f.readsElsewhere = use, true, f.readsElsewhere || use&Reads != 0
		f.tables = append(f.tables, table)
	case f.language == BrokenSQL:
		isAlias := !t.qualified && (len(t.text) <= maxAlias || f.taken[f.at-1])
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
	return t.qualified && slices.Contains([]string{"r", "py", "sh", "sql", "js", "yml", "yaml"}, strings.ToLower(t.text))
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
