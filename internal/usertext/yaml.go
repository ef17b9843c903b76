package usertext

import (
	"fmt"
	"regexp"
	"strconv"
	"strings"
)

var (
	errorLine = regexp.MustCompile(`\bline (\d+):`)
	tabIndent = regexp.MustCompile(`^[ -]*\t`)
	// oddSpace matches a line with a space beyond ASCII in its indent, after its dash, or after the colon of its key.
	oddSpace = regexp.MustCompile(`^[ -]*(?:[^\s:#\p{Zs}]+:)?([^\P{Zs} ])`)
)

// ExplainYAML returns an error of the YAML decoder, or a clearer one in the same form if its cause can't be seen in
// the text: a tab, or a no-break space as copied from a web page.
func ExplainYAML(text string, err error) error {
	if err == nil || !strings.HasPrefix(err.Error(), "yaml: ") {
		return err
	}
	reason, reported := err.Error(), 1
	if m := errorLine.FindStringSubmatch(reason); m != nil {
		reported, _ = strconv.Atoi(m[1])
	}

	// The decoder reports the line of a character that starts no token, and otherwise often that of the block's start.
	number := 0
	for line := range strings.Lines(text) {
		number++
		mayBeTab := number >= reported && strings.Contains(reason, "tab character") ||
			number == reported && strings.Contains(reason, "cannot start any token")
		if mayBeTab && tabIndent.MatchString(line) {
			return fmt.Errorf("yaml: line %d: it is indented with a tab; use spaces", number)
		}
		if m := oddSpace.FindStringSubmatch(line); m != nil && number >= reported-1 {
			name, space := "a no-break space", []rune(m[1])[0]
			if !strings.ContainsRune("\u00a0\u2007\u202f", space) {
				name = "a space of another width"
			}
			return fmt.Errorf("yaml: line %d: it has %s (%U); use a plain space", number, name, space)
		}
	}
	return err
}
