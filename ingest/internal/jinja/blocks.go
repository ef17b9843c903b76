package jinja

import (
	"slices"
	"strings"
)

// A Block is a part of a file from a tag such as {% macro name() %} to its end.
type Block struct {
	Keyword, Name string
	// Text has both tags, and Body is what is between them. Line and BodyLine are where they begin.
	Text, Body     string
	Line, BodyLine int
}

// Blocks returns the outermost blocks with some keywords, without parsing them. So an error in one does not affect the others, and
// those that nobody uses cost little. It returns an error too if the last one has no end.
func Blocks(text string, keywords ...string) (blocks []Block, err error) {
	var open Block
	start, body, depth := 0, 0, 0
	line, counted := 1, 0
	lineAt := func(offset int) int {
		line, counted = line+strings.Count(text[counted:offset], "\n"), offset
		return line
	}
	for at := nextTag(text, 0); at < len(text); {
		end := endOfMarkup(text, at)
		keyword, name := "", ""
		if text[at+1] == '%' {
			keyword, name = leadingNames(text[at+2 : end])
		}
		switch {
		case depth == 0 && slices.Contains(keywords, keyword):
			open = Block{Keyword: keyword, Name: name, Line: lineAt(at)}
			start, body, depth, open.BodyLine = at, end, 1, lineAt(end)
		case depth > 0 && keyword == open.Keyword:
			depth++
		case depth > 0 && keyword == "end"+open.Keyword:
			depth--
			if depth == 0 {
				open.Text, open.Body = text[start:end], text[body:at]
				blocks = append(blocks, open)
			}
		}
		at = nextTag(text, end)
	}
	if depth > 0 {
		return blocks, &Error{Line: open.Line, Reason: open.Keyword + " " + open.Name + " has no end" + open.Keyword}
	}
	return blocks, nil
}

// leadingNames returns the first two words in a tag.
func leadingNames(tag string) (first, second string) {
	tag = strings.TrimLeft(tag, "-+"+blanks)
	rest := strings.TrimLeftFunc(tag, isNamePart)
	next := strings.TrimLeft(rest, blanks)
	return tag[:len(tag)-len(rest)], next[:len(next)-len(strings.TrimLeftFunc(next, isNamePart))]
}

// endOfMarkup returns the end of the comment, the raw block or the tag that begins at an offset, or else that of the text.
func endOfMarkup(text string, at int) int {
	rest := text[at+2:]
	if text[at+1] == '#' {
		_, after, _ := strings.Cut(rest, "#}")
		return len(text) - len(after)
	}
	if keyword, _ := leadingNames(rest); keyword == "raw" && rawStart.MatchString(text[at:]) {
		if end := rawEnd.FindStringIndex(rest); end != nil {
			return at + 2 + end[1]
		}
		return len(text)
	}
	closer := "%}"
	if text[at+1] == '{' {
		closer = "}}"
	}
	var quote byte
	for i := 0; i < len(rest); i++ {
		switch c := rest[i]; {
		case quote != 0 && c == '\\':
			i++
		case quote != 0 && c == quote:
			quote = 0
		case quote != 0:
		case c == '\'' || c == '"':
			quote = c
		case strings.HasPrefix(rest[i:], closer):
			return at + 2 + i + len(closer)
		}
	}
	return len(text)
}
