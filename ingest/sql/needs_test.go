package sql

import (
	"fmt"
	"maps"
	"slices"
	"strings"
)

// describeNeeds lists how a script uses each table and column.
func describeNeeds(a *Analysis) string {
	uses := map[string]Use{}
	for _, n := range a.Needs {
		uses[strings.TrimSuffix(n.Table.String()+"#"+n.Column, "#")] |= n.Use
	}
	var b strings.Builder
	for _, name := range slices.Sorted(maps.Keys(uses)) {
		fmt.Fprint(&b, name, ":")
		for i, word := range strings.Fields("read filter write insert count position compare star") {
			if uses[name]&(1<<i) != 0 {
				fmt.Fprint(&b, " ", word)
			}
		}
		fmt.Fprintln(&b)
	}
	return b.String()
}
