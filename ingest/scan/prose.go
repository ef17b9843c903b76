package scan

import (
	"regexp"
	"strings"
)

// proseTemplate matches the path of a template for documentation, such as tables.md.j2.
var proseTemplate = regexp.MustCompile(`(?i)(\.(md|rst|adoc|html?|txt)|(^|/)readme)\.(j2|jinja2?|te?mpl(ate)?|tpl|in)$`)

// descriptionKey matches a line of YAML with a description: its indent, and the indicator of a block if one follows.
var descriptionKey = regexp.MustCompile(`^([ -]*)description: +([|>]?)`)

// messageCall matches the beginning of a call in a template of dbt that shows its arguments to people.
var messageCall = regexp.MustCompile(
	`(?:(?:\{\{|\{%[-+]?\s*do\s)[-+]?\s*(?:log|print|dbt_utils\.log_info)|\bexceptions\.\w+)\s*\(`)

// withoutMessages blanks the strings that a template logs or raises, and keeps its lines. The arguments of other
// calls within a message stay, since these may run them.
func withoutMessages(text string) string {
	if !strings.Contains(text, "{") { // the pattern is slow, and only a template can match it
		return text
	}
	var blanked []byte
	done := 0
	for _, call := range messageCall.FindAllStringIndex(text, -1) {
		if call[0] < done {
			continue
		}
		if blanked == nil {
			blanked = []byte(text)
		}
		done = call[1]
		for depth := 1; depth > 0 && done < len(text); done++ {
			switch text[done] {
			case '(':
				depth++
			case ')':
				depth--
			case '"', '\'':
				end := endOfString(text, done)
				for i := done + 1; depth == 1 && i < end && end < len(text); i++ {
					if text[i] != '\n' {
						blanked[i] = ' '
					}
				}
				done = end
			}
		}
	}
	if blanked == nil {
		return text
	}
	return string(blanked)
}

// endOfString returns the offset of the quote that closes the one at start, or the length of the text if none does.
func endOfString(text string, start int) int {
	for i := start + 1; i < len(text); i++ {
		if text[i] == '\\' {
			i++
		} else if text[i] == text[start] {
			return i
		}
	}
	return len(text)
}

// withoutProse empties the messages in a template of SQL, and the lines of comments and descriptions in a file of
// YAML, which need not be valid.
func withoutProse(file, text string) string {
	if IsSQL(file) {
		return withoutMessages(text)
	}
	if !hasExtension(file, ".yml", ".yaml") {
		return text
	}
	lines := strings.Split(text, "\n")
	inBlock, keyIndent := false, 0
	for i, line := range lines {
		content := strings.TrimLeft(line, " ")
		inBlock = inBlock && (content == "" || len(line)-len(content) > keyIndent)
		if inBlock || strings.HasPrefix(content, "#") {
			lines[i] = ""
		} else if m := descriptionKey.FindStringSubmatch(line); m != nil {
			lines[i], keyIndent, inBlock = "", len(m[1]), m[2] != ""
		}
	}
	return strings.Join(lines, "\n")
}
