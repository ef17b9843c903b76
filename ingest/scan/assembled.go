package scan

// A program may insert more than values into its SQL, and may add to its end. This file finds a whole statement that
// such a text can become, so that the parts which are written out can be checked.

import (
	"math"
	"path"
	"regexp"
	"slices"
	"strings"

	"headwater/ingest/sql/syntax"
)

// hole replaces a part of a statement that a program inserts. The parser takes it for a value or a name.
const hole = "${value}"

// insertedValue matches what a program may replace within a text, and as its group a letter that follows directly.
var insertedValue = regexp.MustCompile(`(?:[#$]` + codeInBraces + `|\{[\w.\[\]() ]*\})(\w?)|%(?:\(\w+\))?[sdv]\b`)

// withHoles replaces the placeholders of a text, and keeps its lines. One for the schema before a name is left out.
// searched is the text itself, or a copy without the parts that have none.
func withHoles(text, searched string) string {
	var b strings.Builder
	done := 0
	for _, at := range insertedValue.FindAllStringSubmatchIndex(searched, -1) {
		b.WriteString(text[done:at[0]])
		done = at[1] - (at[3] - at[2])
		code := text[at[0]:done]
		if done == at[1] || !strings.Contains(strings.ToLower(code), "schema") {
			b.WriteString(hole)
		}
		b.WriteString(lineBreaksOf(code))
	}
	return b.String() + text[done:]
}

// fillers are what else a hole may be: an optional clause, an assignment or an operator. They are as long as a hole.
var fillers = []string{"        ", "${a} = 0", "=       "}

// Limits of the search. A part that does not fit shows within a few holes.
const (
	maxAssembled    = 32 << 10
	holesTried      = 3
	maxOpenBrackets = 3
)

// noWarning is what firstWarning returns for a text that is understood.
const noWarning = math.MaxInt32

// firstWarning returns the offset of the first part of a text that the parser does not understand.
func firstWarning(text string, d *syntax.Dialect) int {
	first := noWarning
	for _, s := range syntax.Parse(text, d).Statements {
		for _, w := range s.Warnings {
			first = min(first, int(w.Start))
		}
	}
	return first
}

// filled returns a text with fillers in the holes that need one. It returns false if none makes it valid.
func filled(text string, d *syntax.Dialect) (string, bool) {
	reached := firstWarning(text, d)
	for reached != noWarning && len(text) <= maxAssembled {
		// Take the filler with which the parser gets furthest.
		best, at := text, min(len(text), reached+len(hole))
		for range holesTried {
			if at = strings.LastIndex(text[:at], hole); at < 0 {
				break
			}
			for _, filler := range fillers {
				candidate := text[:at] + filler + text[at+len(hole):]
				if n := firstWarning(candidate, d); n > reached {
					best, reached = candidate, n
				}
			}
		}
		if best == text {
			break
		}
		text = best
	}
	return text, reached == noWarning
}

// assembled returns a valid statement that a text can become, or false. isContinued says that the program adds to it.
func assembled(text string, isContinued bool, d *syntax.Dialect) (string, bool) {
	const query = "\nSELECT * FROM " + hole
	endings := []string{""}
	if isContinued {
		for n := range maxOpenBrackets + 1 {
			closing := strings.Repeat(")", n)
			endings = append(endings, "\n"+closing, "\n"+hole+closing, query+closing)
		}
	} else if strings.HasSuffix(strings.TrimSpace(text), ")") && withClause.MatchString(text) {
		endings = append(endings, query) // several queries may share their CTEs
	}
	for _, ending := range endings {
		if whole, ok := filled(text+ending, d); ok {
			return whole, true
		}
	}
	return "", false
}

// assemble makes the SQL of a string a valid statement, if it can become one. One statement says little about its
// dialect. Unless the script has one, it tries that which a folder of the file names, the guess, and the usual ones.
func (s *Script) assemble(file string, isContinued bool) {
	dialects := []*syntax.Dialect{syntax.Lookup(s.Dialect)}
	if dialects[0] == nil {
		guessed, _ := syntax.Guess(s.SQL)
		dialects = []*syntax.Dialect{
			guessed, syntax.Lookup("postgres"), syntax.Lookup("mysql"), syntax.Lookup("sqlite"),
		}
		for folder := path.Dir(file); folder != "."; folder = path.Dir(folder) {
			if name := namedDialect(folder, &ballot{}); name != "" {
				dialects = slices.Insert(dialects, 0, syntax.Lookup(name))
				break
			}
		}
	}
	for _, d := range slices.Compact(dialects) {
		if whole, ok := assembled(s.SQL, isContinued, d); ok {
			s.SQL, s.Dialect = whole, d.Name
			return
		}
	}
}

// onlyAddsTables reports whether all statements of a text create a table from its columns if it is missing.
func onlyAddsTables(text string) bool {
	d, _ := syntax.Guess(text)
	return !slices.ContainsFunc(syntax.Parse(text, d).Statements, func(s *syntax.Statement) bool {
		create, ok := s.Body.(*syntax.CreateTable)
		isGuarded := ok && create.IfNotExists
		return !isGuarded || create.Query != nil || !s.Complete()
	})
}
