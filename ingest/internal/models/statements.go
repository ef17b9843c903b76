package models

import (
	"regexp"
	"slices"
	"strings"

	"headwater/ingest/sql"
)

// declaration matches a statement whose effect ends with its session, after any comments.
var declaration = regexp.MustCompile(`(?i)\A(\s|(--|#).*|/\*(?s:.*?)\*/)*(declare|set|create\s+(or\s+replace\s+)?temp(orary)?)\s`)

// Declares reports whether a statement defines a variable, or a temporary table or function. If it runs before the query of a
// model, the query can't be understood without it.
func Declares(statement string) bool { return declaration.MatchString(statement) }

// hidden matches SQL that the analysis does not look into.
var hidden = regexp.MustCompile(`(?i)\b(execute\s+immediate|call\s+[\w.` + "`" + `-]+\s*\()`)

// MovesData reports whether statements fill a table or a column from another, or may do so. Grants, indexes and the like are no hooks.
func MovesData(statements, dialect string) bool {
	if statements == "" {
		return false
	}
	return hidden.MatchString(statements) || slices.ContainsFunc(sql.Analyze(statements, sql.Options{Dialect: dialect}).Flows, moves)
}

func moves(t *sql.Target) bool {
	if t.Table == nil || t.Mode == "QUERY" || t.Table.Temporary {
		return false
	}
	for _, out := range t.Outputs {
		if slices.ContainsFunc(out.Sources, func(s sql.Source) bool { return !strings.EqualFold(s.Column, out.Name) }) {
			return true
		}
	}
	return slices.ContainsFunc(t.Inputs, func(in *sql.Table) bool { return in != t.Table })
}

// comparedString matches a string of one word with which something is compared, or a list of them.
var comparedString = regexp.MustCompile(`(?i)(=|<>|\blike|\bwhen|\bthen|\belse|\bin\s*\()(\s*['"][\w.%-]*['"]\s*,?)+`)

// MayRead reports whether the SQL of a model or of its hooks may use a table, given the last part of its name.
func (m *Model) MayRead(table string) bool {
	name := regexp.MustCompile(`(?i)(^|\W)` + regexp.QuoteMeta(strings.ToValidUTF8(table, "")) + `($|\W)`)
	has := func(text string) bool {
		return name.MatchString(comparedString.ReplaceAllString(text, "")) || strings.Contains(text, "*`") || hidden.MatchString(text) // a wildcard may match it
	}
	return !m.Problem.IsZero() || has(m.SQL) || slices.ContainsFunc(m.Hooks, func(h Hook) bool { return has(h.SQL) })
}

// Extends reports whether a query has all words of another, in their order.
func Extends(query, other string) bool {
	words := strings.Fields(other)
	for word := range strings.FieldsSeq(query) {
		if len(words) > 0 && word == words[0] {
			words = words[1:]
		}
	}
	return len(words) == 0
}
