package dbcatalog

import (
	"slices"
	"strings"

	"headwater/ingest/metadata"
	"headwater/ingest/sql/syntax"
)

// addMergeTreeParts adds the parts of a table that keep ClickHouse from dropping a column. The server has printed the
// statement, so its keywords are in upper case and the names of its columns in backquotes.
func addMergeTreeParts(t *metadata.DataStore, statement string) {
	elements, engine := splitDefinition(syntax.OnlyCode(statement, syntax.Lookup("clickhouse")))
	columns := func(text string) []string { return columnsIn(t, text, "clickhouse") }
	for _, element := range elements {
		kind, rest, _ := strings.Cut(element, " ")
		name, definition, _ := strings.Cut(rest, " ")
		switch kind {
		case "INDEX", "CONSTRAINT":
			definition, _, _ = strings.Cut(definition, " TYPE ")
			addObstacle(t, strings.ToLower(kind)+" "+name, columns(definition)...)
		case "PROJECTION":
			addKey(t, "projection "+name, columns(definition)...)
		default:
			if head, value, ok := strings.Cut(element, " DEFAULT "); ok {
				own := strings.Trim(head[:strings.LastIndexByte(head, '`')+1], "`")
				isOwn := func(column string) bool { return column == own }
				addObstacle(t, "the default of "+own, slices.DeleteFunc(columns(value), isOwn)...)
			}
		}
	}
	engine, _, _ = strings.Cut(engine, " SETTINGS ")
	keys, ttl, _ := strings.Cut(engine, " TTL ")
	addKey(t, "the keys of its engine", columns(keys)...)
	addObstacle(t, "the TTL", columns(ttl)...)
}

// splitDefinition returns the elements between the first parentheses of a statement, and what follows these.
func splitDefinition(code string) (elements []string, rest string) {
	depth, start, isQuoted := 0, 0, false
	for i, c := range code {
		switch {
		case c == '`':
			isQuoted = !isQuoted
		case isQuoted:
		case c == '(' || c == '[':
			depth++
			if depth == 1 {
				start = i + 1
			}
		case c == ',' && depth == 1:
			elements, start = append(elements, strings.TrimSpace(code[start:i])), i+1
		case c == ')' || c == ']':
			depth--
			if depth == 0 {
				return append(elements, strings.TrimSpace(code[start:i])), code[i+1:]
			}
		}
	}
	return nil, ""
}
