package budget

import (
	"strings"

	"go.yaml.in/yaml/v3"
)

// YAML checks the first document of a text before it is decoded into Go's values. It returns nil if the text is not valid, which
// the decoder reports.
func YAML(text string) error {
	if !strings.Contains(text, "*") && yamlMarks(text) <= YAMLKeys.max { // it is small, and has no aliases
		return nil
	}
	_, err := ParseYAML(text)
	if exceeded, ok := err.(*Error); ok {
		return exceeded
	}
	return nil
}

// ParseYAML returns the first document of a text, which is within the limits even if its aliases are expanded. The error is an
// *Error, or that of the parser.
func ParseYAML(text string) (root *yaml.Node, err error) {
	defer Catch(&err)
	YAMLMarks.Enforce(yamlMarks(text))
	root = new(yaml.Node)
	if err := UnmarshalYAML(text, root); err != nil {
		return nil, err
	}
	var values, size int
	var visit func(n *yaml.Node, depth int)
	visit = func(n *yaml.Node, depth int) {
		ConfigDepth.Enforce(depth)
		size += len(n.Value)
		YAMLText.Enforce(size)
		if n.Kind == yaml.AliasNode {
			visit(n.Alias, depth+1)
			return
		}
		if n.Kind == yaml.MappingNode {
			YAMLKeys.Enforce(len(n.Content) / 2)
		}
		for i, inner := range n.Content {
			if isKey := n.Kind == yaml.MappingNode && i%2 == 0; !isKey {
				values++
				YAMLValues.Enforce(values)
			}
			visit(inner, depth+1)
		}
	}
	visit(root, -1) // the document is not a level
	return root, nil
}

// yamlMarks counts the characters of which each node but the first needs one, or shares one with its key.
func yamlMarks(text string) (n int) {
	for _, mark := range []string{",", ":", "-", "?", "[", "{"} {
		n += strings.Count(text, mark)
	}
	return n
}
