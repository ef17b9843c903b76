package problem

import (
	"regexp"
	"slices"
	"strings"

	"headwater/internal/phrase"
)

// This file recognizes problems that have no code: those that releases up to 0.5.0 stored or send, and those of
// producers. It is frozen. Do not update it when you add or reword a problem.

// formerSigns are tried in order. One sign in the text is enough.
var formerSigns = []struct {
	cause *causeEntry
	signs []string
}{
	{missingColumns, []string{
		"the template needs the columns of", "no table definition was found for", "no file has the columns of",
		"create_external_models",
	}},
	{sessionSetting, []string{"may be in another schema or database"}},
	{needsManifest, []string{"which is disabled or", "require a manifest"}},
	{missingFile, []string{"was not found", "not in the project"}},
	{columnMismatch, []string{
		"has no such column", "no table in scope has", "too many for", "too few for", "columns are read, but",
		" has no column ", "is also defined with different columns at", "has other columns in",
	}},
	{template, []string{"the template", "the macro", "the materialization"}},
	{runTime, []string{
		"at run time", "${?} has no value", "is only known when", "when the query runs", "when the action runs",
	}},
	{unsupportedFile, []string{"Headwater does not analyze this file type", "files of this kind are not read"}},
	{unknownTarget, []string{"the query's destination table is unknown", "where the rows of the query go"}},
	{throughRoutines, []string{
		"lineage through parameters is not analyzed", "lineage through function calls is not analyzed",
		"not followed", "it is not known where",
	}},
	{unknownOrigin, []string{"comes from code that is not analyzed"}},
	{unsupportedCode, []string{"not analyzed", "is not read", "Headwater could not determine", "the decorator"}},
	{syntax, []string{
		"unexpected ", "unknown statement", "; skipped", "missing ", "syntax error", "unclosed ",
		"was not understood", "INSERT without", "GROUP without", "block without",
	}},
}

// formerTraits has the traits that a server asks about. The others matter only within a scan.
var formerTraits = map[Trait]*regexp.Regexp{
	OnlyLacksColumnList: regexp.MustCompile(
		`^(line \d+: )?(no table definition was found for|no file has the columns of)`),
	OtherSystem:   regexp.MustCompile(`another system`),
	NotRead:       regexp.MustCompile(` not read: `),
	ListNotRead:   regexp.MustCompile(`were not read: `),
	WholeDatabase: regexp.MustCompile(`^the database was not read: `),
}

var (
	formerPackage = regexp.MustCompile(`the package (\S+?)(?:, which)? is not installed; run (\w+ \w+)`)
	formerValue   = regexp.MustCompile(`(?:\$\{|\{\{ ?|the variable )([\w.:-]+)(?:\}| ?\}\})? has no value`)
	// place matches a line, or the file of a template.
	place = regexp.MustCompile(`line \d+: | in \S+\.(?:sql|hql|j2)\b`)
	// passedFile matches a file that a script gives to an unknown program, which is the actual cause.
	passedFile = regexp.MustCompile(`^passes \S+\.\w*ql to `)
)

func formerCause(text string) (*causeEntry, []Value) {
	if m := formerPackage.FindStringSubmatch(text); m != nil {
		return missingPackage, []Value{Text(m[1]), Text(m[2])}
	}
	if m := formerValue.FindStringSubmatch(text); m != nil {
		return missingValue, []Value{Text(m[1])}
	}
	for _, rule := range formerSigns {
		if slices.ContainsFunc(rule.signs, func(sign string) bool { return strings.Contains(text, sign) }) {
			return rule.cause, nil
		}
	}
	return other, nil
}

// withoutPlace turns the key of a problem into the key of its cause, as release 0.5.0 did with the sentence.
func withoutPlace(text string) phrase.Phrase {
	return phrase.Text(passedFile.ReplaceAllString(place.ReplaceAllString(text, ""), "passes SQL to "))
}
