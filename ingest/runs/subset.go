package runs

import (
	"encoding/json"
	"strings"

	"headwater/graph"
)

// A condition is one of OpenLineage's facet subset.
type condition struct {
	Operator    string
	Left, Right *condition
	Partitions  []struct {
		Identifier string
		Dimensions json.RawMessage
	}
}

// partitionEscaper escapes as in Hive's paths, and as the decoder does for the partitions of outputs.
var partitionEscaper = strings.NewReplacer("/", "%2F", "=", "%3D", "%", "%25")

// partitions returns the partitions to which a condition limits a read, or nil if it may read any. c may be nil.
func (c *condition) partitions() []string {
	if c == nil {
		return nil
	}
	left, right := c.Left.partitions(), c.Right.partitions()
	if strings.EqualFold(c.Operator, "OR") && (left == nil || right == nil) {
		return nil
	}
	names := append(left, right...)
	for _, p := range c.Partitions {
		var parts []string
		_ = graph.EachFacet(p.Dimensions, func(column string, value []byte) { // without any, the identifier counts
			text := string(value)
			if strings.HasPrefix(text, `"`) {
				text = decode[string](value)
			}
			parts = append(parts, partitionEscaper.Replace(column)+"="+partitionEscaper.Replace(text))
		})
		if len(parts) > 0 {
			names = append(names, strings.Join(parts, "/"))
		} else if p.Identifier != "" {
			names = append(names, p.Identifier)
		}
	}
	return names
}
