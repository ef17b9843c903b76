package trace

import (
	"regexp"
	"slices"
	"strings"
	"unicode"

	"headwater/graph"
)

// Some sanitizers replace names with ? as they do literals, for example because they take a name in double quotes for
// a string. This file finds such masks in the template of a statement.

// maskedName replaces each mask, so that the statement can be parsed.
const maskedName = "masked__"

// A mask is a name, possibly with several parts, in which a ? hides something.
type mask struct {
	start, end int
	isTable    bool
}

var (
	// sqlWord matches a name with all its parts, a parameter, or a sign that structures a statement.
	sqlWord = regexp.MustCompile("(?:[\\pL\\w$#@.?]|\"[^\"]*\"|`[^`]*`|\\[[^\\]]*\\])+|[(),;=]")
	// maskedPart matches a word that is no literal, although it has a ?.
	maskedPart = regexp.MustCompile("\\.\\?|\\?\\.[^.]|_\\?|\"\\?\"|`\\?`")
	// clauseWords begin a clause.
	clauseWords = wordSet(`; DELETE FETCH FOR FROM GROUP HAVING INSERT LIMIT MERGE OFFSET ON ORDER REPLACE RETURNING
		SELECT SET UPDATE VALUES WHEN WHERE WINDOW`)
	// After these words, FROM and UPDATE name no table.
	beforeOtherFrom   = wordSet(`DISTINCT SYSTEM_TIME`)
	beforeOtherUpdate = wordSet(`DO FOR KEY THEN`)
)

// A sqlLevel is the state of a statement within one pair of parentheses.
type sqlLevel struct {
	// clause is one of clauseWords, or columnList.
	clause string
	// isQuery is set once FROM can begin a list of tables. It does not in EXTRACT(year FROM ?).
	isQuery bool
}

// columnList is the clause that lists the columns of an INSERT.
const columnList = "COLUMNS"

// findMasks returns the masks of a statement, in order. A bare ? counts only where no literal can be.
func findMasks(sql string) (masks []mask) {
	levels := []sqlLevel{{}}
	var previous, beforePrevious string
	for _, at := range sqlWord.FindAllStringIndex(sql, -1) {
		word, level := strings.ToUpper(sql[at[0]:at[1]]), &levels[len(levels)-1]
		switch {
		case word == "(" && beforePrevious == "INTO":
			levels = append(levels, sqlLevel{clause: columnList})
		case word == "(":
			levels = append(levels, sqlLevel{})
		case word == ")":
			levels = levels[:max(1, len(levels)-1)]
		case word == "FROM" && (!level.isQuery || beforeOtherFrom[previous]):
		case clauseWords[word]:
			level.clause = word
			level.isQuery = level.isQuery || slices.Contains([]string{"SELECT", "UPDATE", "DELETE"}, word)
		case !strings.Contains(word, "?"):
		case level.expectsTable(previous, beforePrevious):
			masks = append(masks, mask{at[0], at[1], true})
		case maskedPart.MatchString(word), word == "?" && level.expectsName(previous):
			masks = append(masks, mask{at[0], at[1], false})
		}
		previous, beforePrevious = word, previous
	}
	return masks
}

// expectsTable reports whether the name of a table follows two words.
func (l *sqlLevel) expectsTable(previous, beforePrevious string) bool {
	switch previous {
	case "JOIN", "TABLE", "ONLY":
		return true
	case "FROM", ",":
		return l.clause == "FROM"
	case "INTO":
		return l.clause == "INSERT" || l.clause == "MERGE" || l.clause == "REPLACE"
	case "USING":
		return l.clause == "MERGE" || l.clause == "FROM"
	}
	return previous == "UPDATE" && !beforeOtherUpdate[beforePrevious]
}

// expectsName reports whether a column or the alias of a table follows a word, unless a table does.
func (l *sqlLevel) expectsName(previous string) bool {
	switch l.clause {
	case "SET":
		return previous == "SET" || previous == ","
	case "FROM":
		return previous == "AS" || strings.HasSuffix(previous, "?")
	}
	return l.clause == columnList
}

// withMaskedNames returns a statement with maskedName in place of each ? that hides a name.
func withMaskedNames(sql string) string {
	for _, m := range slices.Backward(findMasks(sql)) {
		sql = sql[:m.start] + strings.ReplaceAll(sql[m.start:m.end], "?", maskedName) + sql[m.end:]
	}
	return sql
}

// isMasked reports whether the name of a table has a mask. The parser gives no name to one that findMasks has missed.
func isMasked(parts []string) bool {
	return parts[len(parts)-1] == "" || strings.Contains(strings.ToLower(strings.Join(parts, ".")), maskedName)
}

// hideColumns reduces the uses of a statement with masks to whole tables. Any bare ? in it may be a column too, so
// the columns that it still names are not known to be all.
func (u *uses) hideColumns() {
	whole := func(sources []graph.Source) (tables []graph.Source) {
		for _, s := range sources {
			if table := (graph.Source{Name: s.Name.DataStore()}); !slices.Contains(tables, table) {
				tables, u.open = append(tables, table), append(u.open, table.Name)
			}
		}
		return tables
	}
	u.masked, u.reads = true, whole(u.reads)
	for i := range u.writes {
		// A table that the statement only reads may feed its output through a masked column.
		w := &u.writes[i]
		isOutput := func(s graph.Source) bool { return s.Name == w.Name }
		sources := slices.DeleteFunc(slices.Clone(u.reads), isOutput)
		w.Lineage.EachSource(func(s *graph.Source) { sources = append(sources, *s) })
		w.Lineage = &graph.Lineage{Complete: true, Inputs: whole(sources)}
	}
}

// noteMasked records a table whose columns a statement hides. The placeholder has a doubt of its own.
func (b *contentBuilder) noteMasked(u *uses, table graph.Name) {
	if lacksColumns := u.masked || u.isCut && !u.hidesTables; lacksColumns && !isUnknownTables(table.Name) {
		b.masked = append(b.masked, table.Name)
	}
}

var (
	// summaryOperations are the words of db.query.summary that are no tables.
	summaryOperations = wordSet(`DELETE FROM INSERT INTO JOIN MERGE REPLACE SELECT UNION UPDATE UPSERT WITH`)
	// plainTable matches a name that is safe to put into a statement.
	plainTable = regexp.MustCompile(`^(\w+|"\w+")(\.(\w+|"\w+"))*$`)
)

// omittedTables returns the tables that the attributes of a span list and its statement lacks, in order.
func (a *attributes) omittedTables(sql string) (tables []string) {
	for _, list := range [...]string{a.summary, a.collection} {
		for name := range strings.FieldsFuncSeq(list, func(r rune) bool { return r == ' ' || r == ',' }) {
			last := strings.Trim(name[strings.LastIndexByte(name, '.')+1:], `"`)
			if !hasWord(sql, last) && !summaryOperations[strings.ToUpper(name)] {
				tables = append(tables, name)
			}
		}
		if len(tables) > 0 {
			break
		}
	}
	return tables
}

// hasWord reports whether a text has a word other than as a part of a longer one.
func hasWord(text, word string) bool {
	isLetter := func(i int) bool {
		if i < 0 || i >= len(text) {
			return false
		}
		return text[i] == '_' || unicode.IsLetter(rune(text[i]))
	}
	for from := 0; word != ""; {
		at := strings.Index(text[from:], word)
		if at < 0 {
			return false
		}
		from += at + len(word)
		if !isLetter(from-len(word)-1) && !isLetter(from) {
			break
		}
	}
	return true
}

// unmaskTables puts the tables that the attributes of a span list into its statement, if there is one for each mask.
// It runs for every span, so it looks for masks only if the statement lacks such a table.
func (a *attributes) unmaskTables(sql, dialect string) string {
	if !strings.Contains(sql, "?") {
		return sql
	}
	tables := a.omittedTables(sql)
	if len(tables) == 0 {
		return sql
	}
	masks := slices.DeleteFunc(findMasks(sql), func(m mask) bool { return !m.isTable })
	if len(masks) != len(tables) {
		return sql
	}
	for i, m := range slices.Backward(masks) {
		name, masked := tables[i], sql[m.start:m.end]
		if !plainTable.MatchString(name) {
			continue
		}

		// Only a quoted name is masked, so PostgreSQL keeps its case.
		if dialect == "postgres" && name != strings.ToLower(name) && !strings.ContainsAny(name, `".`) {
			name = `"` + name + `"`
		}
		if !strings.Contains(name, ".") { // the statement's own qualifier stays, even if it is masked
			name = masked[:strings.LastIndexByte(masked, '.')+1] + name
		}
		sql = sql[:m.start] + name + sql[m.end:]
	}
	return sql
}
