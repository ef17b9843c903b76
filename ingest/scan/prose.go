package scan

import (
	"regexp"
	"strings"
)

// proseTemplate matches the path of a template for documentation, such as tables.md.j2.
var proseTemplate = regexp.MustCompile(`(?i)(\.(md|rst|adoc|html?|txt)|(^|/)readme)\.(j2|jinja2?|te?mpl(ate)?|tpl|in)$`)

// descriptionKey matches a line of YAML with a description: its indent, and the indicator of a block if one follows.
var descriptionKey = regexp.MustCompile(`^([ -]*)description: +([|>]?)`)

// withoutProse empties the lines of comments and descriptions in a file of YAML, which need not be valid.
func withoutProse(file, text string) string {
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
