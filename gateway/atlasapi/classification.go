package atlasapi

import (
	"encoding/json"
	"regexp"
)

// attributeName matches where an attribute begins in the value of a tag.
var attributeName = regexp.MustCompile(`(?:^|, )([\pL_][\pL\d_ .-]*)=`)

// attributesOf returns the attributes of a classification from the value of its tag, in which ingest/atlas has listed them by
// name: basis=law, days=30. What reads as JSON other than a string is taken for that. Any other value is the attribute "value".
func attributesOf(value string) map[string]any {
	var starts [][]int
	last := ""
	for _, m := range attributeName.FindAllStringSubmatchIndex(value, -1) {
		if name := value[m[2]:m[3]]; name > last { // otherwise it is a part of the value before
			starts, last = append(starts, m), name
		}
	}
	if len(starts) == 0 || starts[0][0] != 0 {
		return map[string]any{"value": value}
	}
	attributes := map[string]any{}
	for i, m := range starts {
		text := value[m[1]:]
		if i+1 < len(starts) {
			text = value[m[1]:starts[i+1][0]]
		}
		attributes[value[m[2]:m[3]]] = text
		if json.Valid([]byte(text)) && text[0] != '"' && text != "null" {
			attributes[value[m[2]:m[3]]] = json.RawMessage(text)
		}
	}
	return attributes
}
