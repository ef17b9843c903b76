package plan

import (
	"headwater/graph"
	"headwater/internal/columntype"
)

// eachFieldName calls f with the names of the fields that the types in a content spell out, so that searches find them.
func eachFieldName(c *graph.Content, f func(n graph.Name, writes bool)) {
	for _, list := range [...][]graph.Dataset{c.Reads, c.Writes} {
		for i := range list {
			fields, _ := columntype.Fields(list[i].Facts.Columns) // types beyond the limits are refused at intake
			for _, field := range fields {
				if n := list[i].Name.Of(field.Path); n.Check() == nil {
					f(n, false)
				}
			}
		}
	}
}
