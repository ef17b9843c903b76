package audit

import (
	"regexp"
	"slices"
	"strings"
)

var dbtComment = regexp.MustCompile(`"node_id": *"((?:model|seed|snapshot)\.[\w.-]{1,300})"`)

// dbtNode returns the node in the comment that dbt adds to a statement, or "".
func dbtNode(statement string) string {
	if strings.Contains(statement, `"node_id"`) {
		if m := dbtComment.FindStringSubmatch(statement); m != nil {
			return m[1]
		}
	}
	return ""
}

// dbt builds the table of a model as MODEL__dbt_tmp, renames the old one to MODEL__dbt_backup and the new one to MODEL, and drops the
// old one.
var swapTable = regexp.MustCompile(`(?i)[\pL\pN_$]+__dbt_(?:tmp|backup)\b`)

// withoutSwap returns a statement or a name as if dbt built its tables in place. temporary are the temporary tables that it
// uses, which keep their names.
func withoutSwap(statement string, temporary []string) string {
	if !strings.Contains(statement, "__dbt_") && !strings.Contains(statement, "__DBT_") {
		return statement
	}
	return swapTable.ReplaceAllStringFunc(statement, func(name string) string {
		if slices.Contains(temporary, strings.ToLower(name)) {
			return name
		}
		return name[:strings.LastIndex(name, "__")]
	})
}
