package dbt

import (
	"regexp"
	"slices"
	"strings"

	"headwater/ingest/internal/models"
	"headwater/ingest/sql"
)

var (
	// controlTag matches the beginning of a tag that opens or closes a branch or a loop.
	controlTag = regexp.MustCompile(`\{%[-+]?\s*(end)?(?:if|for)\b`)
	// tableWord matches what brings a table into a query, and ownTable the read of an incremental model's own table.
	tableWord = regexp.MustCompile(`(?i)\b(from|join|union)\b|\b(ref|source)\s*\(`)
	ownTable  = regexp.MustCompile(`(?i)\bfrom\s*\{\{\s*this\s*\}\}`)
	// inlineChoice matches an expression that chooses between references.
	inlineChoice = regexp.MustCompile(`\b(ref|source)\s*\([^}\n]*\sif\s`)
	macroCall    = regexp.MustCompile(`(\w+)\s*\(`)
)

// lacks returns what the SQL of an evaluation may lack, if that has ended without an error.
func (e *evaluation) lacks() models.Lack {
	switch {
	case e.hidesTables, e.choosesBlindly && slices.ContainsFunc(append(e.macroTexts, e.node.text), e.branchesOnTables):
		return models.Anything
	case e.assumes:
		return models.Columns
	}
	return models.Values
}

// branchesOnTables reports whether a branch or a loop of a template may add a table.
func (e *evaluation) branchesOnTables(text string) bool {
	depth, start := 0, 0
	for _, at := range controlTag.FindAllStringSubmatchIndex(text, -1) {
		if depth > 0 && e.namesTables(text[start:at[0]], map[string]bool{}) {
			return true
		}
		start = at[1]
		if isEnd := at[2] >= 0; isEnd {
			depth--
		} else {
			depth++
		}
	}
	return inlineChoice.MatchString(text)
}

// namesTables reports whether a part of a template, or a macro that it calls, may add a table.
func (e *evaluation) namesTables(text string, visited map[string]bool) bool {
	for _, call := range macroCall.FindAllStringSubmatch(text, -1) {
		if visited[call[1]] {
			continue
		}
		visited[call[1]] = true
		for _, m := range e.project.implementations[call[1]] {
			if e.namesTables(m.text, visited) {
				return true
			}
		}
	}
	return strings.Contains(text, "dispatch(") || tableWord.MatchString(ownTable.ReplaceAllString(text, ""))
}

// namesAllValues reports whether the unknown values in the SQL of a node leave the names of its columns as they are.
func (n *node) namesAllValues() bool {
	a := sql.Analyze(n.CompiledCode, sql.Options{Dialect: n.project.dialect()})
	text := sqlComment.ReplaceAllString(n.CompiledCode, " ")
	return !strings.Contains(text, "${") && !models.UnknownItems.MatchString(text) &&
		!slices.ContainsFunc(a.Statements, func(s *sql.Statement) bool { return len(s.Warnings) > 0 })
}
