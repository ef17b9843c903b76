package syntax

import (
	"strings"

	"headwater/internal/problem"
)

// clientLine scans a command of the SQL client, if one begins here, and reports
// whether it did. Such a command ends with its line and needs no delimiter. It
// is recognized only where a statement may begin, so that the SET of an UPDATE
// or a column called prompt remains SQL.
func (l *lexer) clientLine() bool {
	if l.embedded {
		return false
	}
	if n := len(l.toks); n > 0 {
		switch l.toks[n-1].kind {
		case tDelimiter, tClientLine:
			l.inBlock = false
		case tSemi:
		default:
			return false
		}
		if !l.lineStart() {
			return false
		}
	}
	if c := l.text[l.pos]; c == '-' || c == '{' || c == '#' || c == '*' || c == '/' && l.peek(1) == '*' {
		return false // a comment, of which a long line may have many
	}
	line := strings.TrimRight(l.text[l.pos:l.lineEnd()], " \t")
	word, rest := cutWord(line)
	switch {
	case l.d.SlashLines && (line == "/" || line == "."):
		l.emit(tDelimiter, 1)
		return true
	case l.d.SlashLines && startsBlock(word, rest):
		l.inBlock = true
		return false
	case l.inBlock && (strings.ContainsAny(line, ";(=") || !endsBlock[word]):
		return false
	case l.d.SlashLines && sqlPlusText[word] && !isAssignment(rest):
		l.emit(tClientLine, len(line))
		return true
	case l.d.SlashLines && l.isSQLPlus(word, rest):
		for strings.HasSuffix(line, " -") && l.pos+len(line) < len(l.text) { // continued on the next line
			next := strings.TrimLeft(l.text[l.pos+len(line):], " \t\r\n")
			text, _, _ := strings.Cut(next, "\n")
			line = l.text[l.pos : len(l.text)-len(next)+len(strings.TrimRight(text, " \t\r"))]
		}
		if word == "HO" || word == "HOST" { // a semicolon belongs to the shell
			l.emit(tClientLine, len(line))
			return true
		}
	case isDotCommand(word, rest):
	case l.d.Name == "snowflake" && len(word) > 1 && word[0] == '!' && wordStart[word[1]]: // SnowSQL
	case l.d.MySQLSyntax && isMySQLCommand(word, rest):
	case l.d.GoLines && sqlcmdCommands[word]:
	default:
		return false
	}
	l.emit(tClientLine, commandEnd(line))
	return true
}

// continuesLine reports whether the hyphen here is the one with which SQL*Plus
// continues a line. Where it could also be a minus, it is taken for one.
func (l *lexer) continuesLine() bool {
	rest := l.text[l.pos+1:]
	next := strings.TrimLeft(rest, " \t\r\n")
	return next != "" && strings.IndexByte(",)|;", next[0]) >= 0 && strings.Contains(rest[:len(rest)-len(next)], "\n")
}

// cutWord returns the text up to the first space or semicolon in upper case,
// and the rest without leading space.
func cutWord(s string) (word, rest string) {
	n := strings.IndexAny(s, " \t;")
	if n < 0 {
		n = len(s)
	}
	return strings.ToUpper(s[:n]), strings.TrimLeft(s[n:], " \t")
}

// commandEnd returns the offset of the first semicolon outside of quotes, or
// the length of the line.
func commandEnd(line string) int {
	var quote byte
	for i := range len(line) {
		switch c := line[i]; {
		case c == quote:
			quote = 0
		case quote == 0 && (c == '\'' || c == '"'):
			quote = c
		case quote == 0 && c == ';':
			return i
		}
	}
	return len(line)
}

func isAssignment(rest string) bool { return strings.HasPrefix(rest, ":=") }

// startsBlock reports whether a line begins PL/SQL, in which a semicolon does
// not return to the client.
func startsBlock(word, rest string) bool {
	switch word {
	case "DECLARE", "PROCEDURE", "FUNCTION", "PACKAGE":
		return true
	case "BEGIN":
		return !strings.HasPrefix(rest, ";")
	case "CREATE":
		for word == "CREATE" || word == "OR" || word == "REPLACE" || strings.HasSuffix(word, "EDITIONABLE") {
			word, rest = cutWord(rest)
		}
		next, _ := cutWord(rest)
		return word == "" || word == "PROCEDURE" || word == "FUNCTION" || word == "PACKAGE" || word == "TRIGGER" ||
			word == "TYPE" && next == "BODY"
	}
	return strings.HasPrefix(word, "<<")
}

var (
	// sqlPlusText has the commands of SQL*Plus that are followed by any text.
	sqlPlusText = wordSet(`REM REMA REMAR REMARK PRO PROM PROMP PROMPT PAUSE`)

	// sqlPlusCommands has those with arguments that are no statement of another dialect.
	sqlPlusCommands = wordSet(`
		ACC ACCEPT BRE BTI BTITLE COL COLUMN CONN CONNECT DEF DEFINE DISC DISCONNECT HO HOST PASSW PASSWORD QUIT REPFOOTER
		REPHEADER SPO SPOOL STARTUP TIMI TIMING TTI TTITLE UNDEF UNDEFINE VAR VARIABLE WHENEVER`)

	// oracleCommands has those that are SQL in other dialects.
	oracleCommands = wordSet(`BREAK CL CLEAR COMP COMPUTE EXIT PRINT SHO SHOW SHUTDOWN STA START`)

	// endsBlock has the commands that are recognized after PL/SQL whose slash is missing.
	endsBlock = wordSet(`REM REMARK PROMPT SPOOL WHENEVER CONNECT SHOW`)

	// sqlPlusSettings has the options of SET, with their usual abbreviations.
	sqlPlusSettings = wordSet(`
		APPINFO ARRAY ARRAYSIZE AUTO AUTOCOMMIT AUTOPRINT AUTOT AUTOTRACE BLOCKTERMINATOR CMDSEP COLSEP CON CONCAT
		COPYCOMMIT DEF DEFINE ECHO EMBEDDED ERRORLOGGING ESC ESCAPE ESCCHAR EXITCOMMIT FEED FEEDBACK FLUSH HEA HEAD
		HEADING HEADSEP LIN LINE LINES LINESIZE LOAD LONG LONGC LONGCHUNKSIZE MARK MARKUP NEWP NEWPAGE NULL NUM NUMF
		NUMFORMAT NUMWIDTH PAGES PAGESIZE PAUSE RECSEP SCAN SERVEROUT SERVEROUTPUT SHOWMODE SPACE SQLBL SQLBLANKLINES
		SQLCASE SQLFORMAT SQLP SQLPREFIX SQLPROMPT SQLT SQLTERMINATOR SUFFIX TAB TERM TERMOUT TI TIME TIMI TIMING TRIM
		TRIMOUT TRIMS TRIMSPOOL UNDERLINE VER VERIFY WRAP`)

	sqlcmdCommands = wordSet(`:SETVAR :R :ON :CONNECT :OUT :ERROR :LISTVAR :RESET :EXIT :QUIT`)
)

// isSQLPlus reports whether a line is a command of SQL*Plus with arguments.
func (l *lexer) isSQLPlus(word, rest string) bool {
	oracle := l.d.Name == "oracle"
	second, value := cutWord(rest)
	switch {
	case isAssignment(rest) || strings.HasPrefix(rest, "="):
		return false
	case word == "SET":
		third, _ := cutWord(value)
		return sqlPlusSettings[second] && !strings.HasPrefix(value, "=") && third != "TO" && third != "ZONE"
	case word == "SHOW" && strings.HasPrefix(second, "ERR"):
		return true
	case word == "DESC" || word == "DESCRIBE" || word == "LOAD":
		return oracle && second != "" && second != "DATA" && !strings.Contains(rest, ";")
	case word == "EXEC" || word == "EXECUTE": // the call of a procedure
		return oracle && second != "" && second != "IMMEDIATE" && !strings.Contains(rest, ";") &&
			(strings.Count(rest, "(") == strings.Count(rest, ")") || strings.HasSuffix(rest, " -"))
	}
	return strings.HasPrefix(word, "@") || sqlPlusCommands[word] || oracle && oracleCommands[word]
}

// isDotCommand reports whether a line is a command of the shells of SQLite and
// DuckDB, or of Teradata's BTEQ, whose .IF may have SQL after THEN.
func isDotCommand(word, rest string) bool {
	if word == ".IF" {
		_, then, _ := strings.Cut(strings.ToUpper(rest), " THEN ")
		return strings.HasPrefix(strings.TrimSpace(then), ".")
	}
	return len(word) > 1 && word[0] == '.' && wordStart[word[1]]
}

// isMySQLCommand reports whether a line is a command of the client mysql.
func isMySQLCommand(word, rest string) bool {
	switch word {
	case "WARNINGS", "NOWARNING", "NOTEE", "NOPAGER", "REHASH", "STATUS", "QUIT":
		return rest == "" || rest[0] == ';'
	case "SOURCE", "TEE", "PAGER", "CHARSET", "PROMPT", "CONNECT", `\.`:
		return !strings.ContainsAny(rest, "=(")
	}
	return false
}

// clientStatement returns the statement for a tClientLine.
func (p *parser) clientStatement() *Statement {
	start := p.pos()
	word, _ := cutWord(p.textOf(p.tok()))
	p.next()
	o := &Other{Span: p.spanFrom(start), Verb: "CLIENT", Known: true}
	st := &Statement{Span: o.Span, Body: o}
	if word == ".IMPORT" || word == "LOAD" {
		st.Warnings = []Warning{Warning{Span: o.Span}.Because(problem.ClientLoadsFile.New())}
	}
	return st
}
