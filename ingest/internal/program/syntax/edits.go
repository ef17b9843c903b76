package syntax

import (
	"slices"
	"strconv"
	"strings"

	"headwater/internal/budget"
)

// An Edit says how far two versions of a program differ.
type Edit uint8

// The kinds of edits, the smallest first.
const (
	// SameResult is an edit of comments, docstrings or layout, or the deletion of statements that only show data.
	SameResult Edit = iota
	// OtherValues is one that also changes factors or thresholds.
	OtherValues
	// OtherCode is any other.
	OtherCode
)

// ComparePython returns how far two versions of a Python program differ. It compares tokens, since the tree leaves
// out what an evaluator does not need.
func ComparePython(before, after string) Edit {
	was, err := logicalLines(before)
	now, otherErr := logicalLines(after)
	if err != nil || otherErr != nil {
		return OtherCode
	}
	edit := SameResult
	for _, line := range was {
		switch {
		case len(now) > 0 && now[0].text == line.text:
			now = now[1:]
		case len(now) > 0 && now[0].shape == line.shape:
			now, edit = now[1:], OtherValues
		case !line.onlyShows:
			return OtherCode
		}
	}
	if len(now) > 0 {
		return OtherCode
	}
	return edit
}

// A logicalLine is a statement, the head of a block, or a change of indentation.
type logicalLine struct {
	// text has its tokens, and shape the same without factors and thresholds.
	text, shape string
	onlyShows   bool
}

// logicalLines returns those of a program, without docstrings.
func logicalLines(text string) (lines []logicalLine, err error) {
	defer budget.Catch(&err)
	all := (&lexer{text: text, line: 1, language: Python}).python()
	start, source := 0, strings.Split(text, "\n")
	for i := range all {
		if !slices.Contains([]tokenKind{newlineToken, indentToken, dedentToken}, all[i].kind) {
			continue
		}
		tokens := all[start : i+1]
		if _, isString := tokens[0].literal.(*String); !isString || len(tokens) > 2 {
			lines = append(lines, logicalLineOf(tokens, source))
		}
		start = i + 1
	}
	return lines, nil
}

// scaling are the operators beside which a number is a factor or a threshold, rather than a position.
var scaling = []string{"*", "/", "<", ">", "<=", ">="}

// logicalLineOf returns the line with some tokens, the last of which ends it. source has the lines of the program.
func logicalLineOf(tokens []token, source []string) logicalLine {
	var text, shape strings.Builder
	for i := range tokens {
		t := &tokens[i]
		word := t.text
		switch x := t.literal.(type) {
		case *String:
			word = x.Text
		case *Format:
			word = strings.Join(source[x.Line()-1:min(x.Last, len(source))], "\n")
		}
		word = strconv.Itoa(int(t.kind)) + strconv.Quote(word)
		text.WriteString(word)
		if value, err := strconv.ParseFloat(t.text, 64); t.kind == numberToken && err == nil && value > 0 {
			isScaling := i > 0 && tokens[i-1].is(scaling...) || tokens[i+1].is(scaling...)
			if strings.Contains(t.text, ".") {
				word = "float"
			} else if isScaling {
				word = "int"
			}
		}
		shape.WriteString(word)
	}
	return logicalLine{text.String(), shape.String(), onlyShows(tokens)}
}

// showing are the functions and the methods of loggers and data frames that leave data as they are.
var showing = strings.Fields("print debug info warning show printSchema explain execute collect")

// onlyShows reports whether a statement is one call that prints, logs, or runs a query and drops the result.
func onlyShows(tokens []token) bool {
	if len(tokens) > 2 && tokens[1].is(".") {
		tokens = tokens[2:]
	}
	const bareCall = 4 // a name, two parentheses and the end of the line
	if len(tokens) < bareCall || !tokens[0].is(showing...) || !tokens[1].is("(") {
		return false
	}
	if tokens[0].is("execute") && len(tokens) > bareCall { // it gets SQL
		return false
	}
	arguments := tokens[2 : len(tokens)-2]
	return !slices.ContainsFunc(arguments, func(t token) bool { return t.is("(", ":=", ";") })
}
