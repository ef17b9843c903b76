package mention

import (
	"cmp"
	"slices"
	"strings"
)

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
		if f.isPrivilege() {
			break
		}
		if f.token(1).mark != '(' || !f.isCode() { // select(…) is a method
			*q = query{verb: word, at: f.at}
		}
	case "from":
		if f.token(-1).mark != '.' { // a field may have that name
			f.readFrom(q, before)
		}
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
		// A plain name is a variable as often as a table, and NEW is the row of a trigger.
		if q.verb == "select" && !q.inFrom && f.token(1).qualified && !f.hasRecords && f.token(1).schema != Hash("new") {
			f.expectTable(1, Writes, false)
		}
	case "update":
		if f.token(2).keyword() == "set" || f.token(3).keyword() == "set" || f.token(4).keyword() == "set" {
			*q = query{verb: word, at: f.at}
			if !f.isUpdatedAlias() {
				f.expectTable(1, Writes, false)
			}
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

// hasAhead reports whether a keyword follows the name of a table, with its alias and hints.
func (f *finder) hasAhead(keyword string) bool {
	const lookahead = 20
	for i := 2; i < lookahead; i++ {
		if f.token(i).keyword() == keyword {
			return true
		}
	}
	return false
}

// isPrivilege reports whether the current verb is among those of GRANT or REVOKE.
func (f *finder) isPrivilege() bool {
	back := -1
	for f.token(back).mark == ',' && back > -maxPlaceholder {
		back -= 2
	}
	word := strings.ToLower(f.token(back).text)
	return word == "grant" || word == "revoke"
}

// isUpdatedAlias reports whether the name after UPDATE is an alias that the FROM of the statement defines, as in T-SQL.
func (f *finder) isUpdatedAlias() bool {
	target, inFrom := f.token(1), false
	if target.qualified || f.token(2).keyword() != "set" {
		return false
	}
	for i := 3; i < maxStatement && f.token(i).mark != ';' && (f.token(i).keyword() != "update" || f.token(i).quoted); i++ {
		t, before := f.token(i), f.token(i-1)
		inFrom = inFrom || t.keyword() == "from"
		follows := before.keyword() == "as" || before.isName() && before.keyword() == "" || before.mark == ']' || before.mark == ')'
		if inFrom && follows && t.name == target.name && !t.qualified {
			return true
		}
	}
	return false
}

// maxDeleted is how many tokens may be between DELETE and FROM, as in DELETE TOP (5) a, b FROM.
const maxDeleted = 8

// readFrom reads FROM, unless it belongs to no statement. before is the keyword that precedes it.
func (f *finder) readFrom(q *query, before string) {
	switch {
	case q.verb == "" || f.isImport() || f.token(0).inString && !f.tokens[q.at].inString:
	case q.verb == "delete" && !q.inFrom:
		if f.isProse(q.at + 1) {
			*q = query{}
		} else if f.at-q.at <= maxDeleted {
			f.expectTable(1, Writes, true)
			q.inFrom = true
		}
	case before != "distinct" || f.token(-2).keyword() == "select":
		f.expectTable(1, Reads, true)
		q.inFrom = true
	}
}

// isProse reports whether the tokens from a position up to the current one are several words in a string, as in the message
// "Delete old rows from sales".
func (f *finder) isProse(from int) bool {
	isWord := func(t token) bool { return t.isName() && t.text != "" && !t.qualified }
	words := f.tokens[from:f.at]
	return f.token(0).inString && len(words) > 1 && !slices.ContainsFunc(words, func(t token) bool { return !isWord(t) })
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
	// The verb is a mere value in OUTPUT 'INSERT' INTO log, and in type = 'insert'.
	if f.token(0).quoted && (f.language == SQL || f.token(-1).mark == '=') || f.isPrivilege() {
		return
	}
	next := 1
	for slices.Contains([]string{"into", "overwrite", "table", "or", "replace", "ignore"}, f.token(next).keyword()) {
		next++
	}
	isSQL := f.language == SQL || f.language == BrokenSQL || f.token(0).opened && verb != "merge" && f.isUpperOrShort(verb)
	switch {
	case next == 1 && f.language == SQL && verb == "merge" && !f.hasAhead("using"): // a message, in any quotes
	case next == 1 && f.language == SQL && f.token(0).inString && verb == "insert" && f.isMessageAfterInsert():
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
	case verb == "copy" && f.token(next+1).mark == '/' && f.isParsed(): // the target is a path, not its stage
		*q = query{verb: verb, at: f.at}
	default:
		*q = query{verb: verb, at: f.at}
		f.expectTable(next, Writes, true)
	}
}

// isParsed reports whether the parser of SQL has read the current token.
func (f *finder) isParsed() bool { return f.language == SQL && !f.token(0).inString }

// isMessageAfterInsert reports whether an INSERT without INTO goes on with two words, as in "Insert rows into sales". In SQL, the
// table is followed by its columns, a query or values. A colon ends the label of a message too.
func (f *finder) isMessageAfterInsert() bool {
	if f.endsLabel(2) {
		return true
	}
	second := f.token(2)
	isSQL := slices.Contains([]string{"select", "values", "with", "exec", "execute", "output", "default", "set", "value"}, strings.ToLower(second.text))
	return !f.token(1).qualified && !f.token(1).closed && f.token(1).text != "" && second.isName() && second.inString && !isSQL
}

// endsLabel reports whether a colon is at a distance, or after words in parentheses there, as in "Insert fares (new):".
func (f *finder) endsLabel(distance int) bool {
	if f.token(distance).mark == '(' {
		distance++
		for f.token(distance).isName() {
			distance++
		}
		if f.token(distance).mark != ')' {
			return false
		}
		distance++
	}
	return f.token(distance).mark == ':'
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

		// Each comma in a long run of these marks would search all of it. The last ones find what follows.
		if f.token(0).mark == ',' && distance > maxPlaceholder {
			return
		}
	}
	t := f.token(distance)
	if use != Writes && f.isParsed() {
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
