package syntax

import (
	"regexp"
	"strings"
)

// callHead matches a statement that runs a procedure, up to its arguments. The group is the last part of the name.
var callHead = func() *regexp.Regexp {
	const part = `\[[^\]]+\]|"[^"]+"|` + "`[^`]+`" + `|[\pL\d_$#{}@]+`
	return regexp.MustCompile(`(?i)^(?:exec|execute|call)\b\s*(?:@\w+\s*=\s*)?(?:(?:` + part + `)?\.)*(` + part + `)`)
}()

// SplitCall returns the last part of the name of the procedure that EXEC or CALL runs, and the text after it, which [Parse] skips.
// The name is empty if the statement is something else.
func SplitCall(statement string) (name, arguments string) {
	m := callHead.FindStringSubmatch(statement)
	if m == nil {
		return "", ""
	}
	name = m[1]
	if name[0] == '`' { // BigQuery quotes all parts at once
		name = name[strings.LastIndexByte(name, '.')+1:]
	}
	return strings.Trim(name, "[]\"`"), statement[len(m[0]):]
}
