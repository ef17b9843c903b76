package scan

import (
	"regexp"
	"strings"
)

const (
	quotedText = `""".*?"""|'''.*?'''|` + "`[^`]*`" + `|"(?:[^"\\\n]|\\.)*"|'(?:[^'\\\n]|\\.)*'|` +
		`<<[<~-]?['"]?SQL['"]?[^\n]*\n.*?\n\s*SQL\b`
	slashComment = `|//[^\n]*|/\*.*?\*/`
	// codeInBraces may have strings of its own, and further braces.
	codeInBraces = `\{(?:[^{}]|\{(?:[^{}]|\{[^{}]*\})*\})*\}`
)

var (
	// These match the strings and the comments of each family of languages.
	stringOrHash  = regexp.MustCompile(`(?s)` + quotedText + `|#[^\n]*`)
	stringOrSlash = regexp.MustCompile(`(?s)` + quotedText + slashComment)
	stringOfRuby  = regexp.MustCompile(`(?s)"(?:#` + codeInBraces + `|[^"\\\n]|\\.)*"|` + quotedText + `|#[^\n]*`)
	stringOfJS    = regexp.MustCompile("(?s)`(?:\\$" + codeInBraces + "|[^`])*`|" + quotedText + slashComment)

	// continuation matches what is between two strings that make one.
	continuation = regexp.MustCompile(`^[\s\\]*[+.]?\s*[fr$@]?$`)
	// addedValue matches a value that is added to a string, and as its group the plus sign after that, if any.
	addedValue = regexp.MustCompile(`^\s*\+\s*[A-Za-z_][\w.]+(?:\([\w., ]*\))?(\s*\+)?`)
	// assignedName matches the end of the code before a string that a variable gets.
	assignedName = regexp.MustCompile(`(\w+)\s*:?=\s*[fr$@]?$`)
	// innerHeredoc matches the start of a heredoc in inserted code. Its lines follow that of the code.
	innerHeredoc = regexp.MustCompile(`#\{[^\n]*<<[~-](\w+)[^\n]*\n`)
	// testModule matches a module that Rust compiles only for tests, as rustfmt writes it.
	testModule = regexp.MustCompile(`(?ms)^#\[cfg\((all\()?test\b[^\n]*\n(pub\S* )?mod \w+ \{\n.*?^\}`)
)

// A programString is the text of a string in a program, with a hole for each part that the program inserts.
type programString struct {
	Script
	// isContinued is set if the program seems to add to its end.
	isContinued bool
}

// stringsOf returns the strings of a program with their lines. Those that it joins are one.
func stringsOf(file, code string) (list []programString) {
	pattern := stringOrSlash
	switch {
	case hasExtension(file, ".py"):
		pattern = stringOrHash
	case hasExtension(file, ".rb"):
		pattern = stringOfRuby
	case hasExtension(file, ".js", ".ts"):
		pattern = stringOfJS
	case hasExtension(file, ".rs"):
		code = testModule.ReplaceAllStringFunc(code, lineBreaksOf)
	}

	var inner []programString
	line, counted, lastEnd, variable := 1, 0, -1, ""
	for _, at := range pattern.FindAllStringIndex(code, -1) {
		text := code[at[0]:at[1]]
		if text[0] == '#' || text[0] == '/' {
			continue
		}
		line, counted = line+strings.Count(code[counted:at[0]], "\n"), at[0]
		isJoined := lastEnd >= 0 && lastEnd <= at[0] && continuation.MatchString(code[lastEnd:at[0]])
		if !isJoined || text[0] == '<' {
			list = append(list, programString{Script: Script{Lines: []int{line}}})
			variable = variableBefore(code[:at[0]])
		}
		s := &list[len(list)-1]
		text, heredocs := cutHeredocs(unquoted(text), line)
		inner = append(inner, heredocs...)
		s.add(text, line)
		lastEnd = at[1]

		// A value that is added to the string is taken to be followed by the next one.
		if m := addedValue.FindStringSubmatch(code[lastEnd:]); m != nil {
			s.SQL += hole
			if m[1] != "" {
				lastEnd += len(m[0])
			}
		}
		s.isContinued = endsOpen(s.SQL) || isAddedTo(variable, code[lastEnd:])
	}
	return append(list, inner...)
}

// add appends a text that begins on a line.
func (s *programString) add(text string, line int) {
	for i := range strings.Count(text, "\n") {
		s.Lines = append(s.Lines, line+i+1)
	}
	s.SQL += withHoles(text, text)
}

func lineBreaksOf(text string) string { return strings.Repeat("\n", strings.Count(text, "\n")) }

// cutHeredocs takes those out of a string of Ruby that belong to its inserted code. The string begins on a line.
func cutHeredocs(text string, line int) (rest string, heredocs []programString) {
	for from := 0; ; {
		m := innerHeredoc.FindStringSubmatchIndex(text[from:])
		if m == nil {
			return text, heredocs
		}
		start, marker := from+m[1], text[from+m[2]:from+m[3]]
		if body, _, ok := strings.Cut(text[start:], marker+"\n"); ok {
			first := line + strings.Count(text[:start], "\n")
			s := programString{Script: Script{Lines: []int{first}}}
			s.add(body, first)
			heredocs = append(heredocs, s)
			text = text[:start] + lineBreaksOf(body) + text[start+len(body)+len(marker):]
		}
		from = start
	}
}

// variableBefore returns the variable that gets what follows some code, or an empty string.
func variableBefore(code string) string {
	const longest = 80
	if m := assignedName.FindStringSubmatch(code[max(0, len(code)-longest):]); m != nil {
		return m[1]
	}
	return ""
}

// endsOpen reports whether a text ends with a bracket that it opens, or with a space that is no indentation.
func endsOpen(text string) bool {
	last := text[strings.LastIndexByte(text, '\n')+1:]
	return strings.HasSuffix(last, "(") || strings.HasSuffix(last, " ") && strings.TrimSpace(last) != ""
}

// isAddedTo reports whether the code after a string adds to it, at once or soon by its variable, which may be empty.
func isAddedTo(variable, code string) bool {
	const soon = 2000
	code = code[:min(len(code), soon)]
	for _, operator := range []string{" +=", " .=", " << ", ".push_str("} {
		if variable != "" && strings.Contains(code, variable+operator) {
			return true
		}
	}
	return strings.HasPrefix(strings.TrimSpace(code), "+")
}

// unquoted returns the text of a string. It has the same line breaks.
func unquoted(literal string) string {
	switch {
	case literal[0] == '<':
		return literal[strings.IndexByte(literal, '\n') : len(literal)-len("SQL")]
	case literal[0] == '`':
		return literal[1 : len(literal)-1]
	case len(literal) >= 6 && literal[1] == literal[0]:
		literal = literal[2 : len(literal)-2]
	}
	return escapes.Replace(literal[1 : len(literal)-1])
}

var escapes = strings.NewReplacer(`\n`, " ", `\t`, " ", `\r`, " ", `\"`, `"`, `\'`, `'`, `\\`, `\`, "\\\n", "\n")
