package config

import (
	"errors"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"go.yaml.in/yaml/v3"

	"headwater/internal/budget"
	"headwater/internal/usertext"
)

// yamlError matches the line and the reason in an error of the YAML parser, up to where it quotes the text.
var yamlError = regexp.MustCompile("^yaml: (?:line (\\d+): )?((?:[^'\"`]|'.')*)")

// YAML reads the first document of a text.
func YAML(text string) (*Value, error) {
	root, err := budget.ParseYAML(text)
	if _, ok := errors.AsType[*budget.Error](err); ok {
		return nil, &Error{1, "it " + err.Error()}
	}
	if err != nil {
		e := &Error{Line: 1, Reason: "syntax error"}
		if match := yamlError.FindStringSubmatch(usertext.ExplainYAML(text, err).Error()); match != nil {
			line, _ := strconv.Atoi(match[1])
			e.Line, e.Reason = max(1, line), strings.TrimSpace(match[2])
		}
		return nil, e
	}
	if len(root.Content) == 0 {
		return nil, nil
	}
	return convert(root.Content[0]), nil
}

// convert expands aliases, so the node must be one of budget.ParseYAML.
func convert(n *yaml.Node) *Value {
	v := &Value{Line: n.Line}
	switch n.Kind {
	case yaml.AliasNode:
		return convert(n.Alias)
	case yaml.SequenceNode:
		v.kind = list
		for _, item := range n.Content {
			v.children = append(v.children, convert(item))
		}
	case yaml.MappingNode:
		v.kind = object
		var merged [][]*Value
		for pair := range slices.Chunk(n.Content, 2) {
			member := convert(pair[1])
			if member.Key = pair[0].Value; member.kind != scalar {
				member.Line = pair[0].Line
			}
			if member.Key != "<<" {
				v.children = append(v.children, member)
				continue
			}
			for _, item := range member.Items() {
				merged = append(merged, item.Members())
			}
		}
		if merged != nil { // the last member with a key counts: the object's own, and else the first that is merged
			slices.Reverse(merged)
			v.children = slices.Concat(append(merged, v.children)...)
		}
	default:
		if n.Tag != "!!null" {
			v.text = n.Value
		}
		if n.Style&(yaml.LiteralStyle|yaml.FoldedStyle) != 0 { // the text begins below its indicator
			v.Line++
		}
	}
	return v
}
