package catalogfile

import (
	"cmp"
	"errors"
	"fmt"
	"io"
	"maps"
	"reflect"
	"regexp"
	"slices"
	"strings"

	"go.yaml.in/yaml/v3"

	"headwater/ingest/redact"
	"headwater/internal/budget"
	"headwater/internal/usertext"
)

// The YAML library's own mapping to structs is not used, because its errors name Go's types instead of a path.

// parse returns the sections of a file by name.
func parse(text string) (map[string]yaml.Node, error) {
	root, err := budget.ParseYAML(text)
	if err != nil {
		return nil, usertext.ExplainYAML(text, err)
	}
	if len(root.Content) == 0 {
		return nil, errors.New("the file is empty")
	}
	documents := yaml.NewDecoder(strings.NewReader(budget.QuoteYAML(text)))
	for i := 0; ; i++ {
		var document yaml.Node
		err := documents.Decode(&document)
		if errors.Is(err, io.EOF) {
			break
		}
		if err != nil || i > 0 && !isNull(document.Content[0]) {
			return nil, errors.New("expected one YAML document, found a second one")
		}
	}
	var names []string
	for _, s := range sections {
		names = append(names, s.name)
	}
	return fieldsOf(root.Content[0], "", names)
}

func isNull(n *yaml.Node) bool { return n.ShortTag() == "!!null" }

// fieldsOf returns the values of a mapping. It refuses keys other than the known ones.
func fieldsOf(n *yaml.Node, path string, known []string) (fields map[string]yaml.Node, _ error) {
	at, keys := place{n.Line, cmp.Or(path, "the file")}, strings.Join(known, ", ")
	if n.Kind != yaml.MappingNode {
		return nil, at.wrap(fmt.Errorf("must be a mapping; its keys are %s", keys))
	}
	if err := n.Decode(&fields); err != nil {
		if wrong, ok := errors.AsType[*yaml.TypeError](err); ok {
			err = errors.New(wrong.Errors[0])
		}
		return nil, place{path: at.path}.wrap(err)
	}
	for _, key := range slices.Sorted(maps.Keys(fields)) {
		if slices.Contains(known, key) {
			continue
		}
		for pair := range slices.Chunk(n.Content, 2) {
			if pair[0].Value == key {
				at.line = pair[0].Line
			}
		}
		return nil, at.wrap(fmt.Errorf("unknown key %.80q; the keys are %s", key, keys))
	}
	return fields, nil
}

// keysOf returns the key of each field of a struct.
func keysOf(t reflect.Type) (keys []string) {
	for field := range t.Fields() {
		key, _, _ := strings.Cut(field.Tag.Get("json"), ",")
		keys = append(keys, key)
	}
	return keys
}

// decode sets v, which consists of structs, slices, booleans and strings.
func decode(n *yaml.Node, path string, v reflect.Value) error {
	at := place{n.Line, path}
	n = cmp.Or(n.Alias, n)
	switch v.Kind() {
	case reflect.Struct:
		keys := keysOf(v.Type())
		fields, err := fieldsOf(n, path, keys)
		for i, key := range keys {
			if field, ok := fields[key]; ok && !isNull(&field) && err == nil {
				err = decode(&field, path+"."+key, v.Field(i))
			}
		}
		return err
	case reflect.Slice:
		if n.Kind != yaml.SequenceNode {
			return at.wrap(errors.New("must be a list"))
		}
		v.Set(reflect.MakeSlice(v.Type(), len(n.Content), len(n.Content)))
		for i, item := range n.Content {
			if err := decode(item, fmt.Sprintf("%s[%d]", path, i), v.Index(i)); err != nil {
				return err
			}
		}
	case reflect.Bool:
		if n.Decode(v.Addr().Interface()) != nil {
			return at.wrap(errors.New("must be true or false"))
		}
	default:
		if n.Kind != yaml.ScalarNode || isNull(n) {
			return at.wrap(errors.New("must be text"))
		}
		if withoutPassword(path, n.Value) != n.Value {
			return at.wrap(errors.New("must not contain a password"))
		}
		v.SetString(n.Value)
	}
	return nil
}

// encode is the reverse of decode. It leaves out fields that are not set.
func encode(v reflect.Value) *yaml.Node {
	switch v.Kind() {
	case reflect.Interface:
		return encode(v.Elem())
	case reflect.Struct:
		n := &yaml.Node{Kind: yaml.MappingNode}
		for i, key := range keysOf(v.Type()) {
			if !v.Field(i).IsZero() {
				value := encode(v.Field(i))
				value.Value = withoutPassword(key, value.Value)
				n.Content = append(n.Content, encodeText(key), value)
			}
		}
		return n
	case reflect.Slice:
		n := &yaml.Node{Kind: yaml.SequenceNode}
		for _, item := range v.Seq2() {
			n.Content = append(n.Content, encode(item))
		}
		return n
	case reflect.Bool:
		return &yaml.Node{Kind: yaml.ScalarNode, Value: fmt.Sprint(v.Bool())}
	}
	return encodeText(v.String())
}

// withoutPassword returns the value of a key without secrets if it is a namespace, for which people paste URLs.
func withoutPassword(key, value string) string {
	if strings.HasSuffix(strings.ToLower(key), "namespace") {
		return redact.Text(value)
	}
	return value
}

// needsQuotes matches text with invisible characters, which a client may print as escapes, and text that YAML 1.1,
// which Helm reads, takes for a time or a boolean.
var needsQuotes = regexp.MustCompile(`(?i)\pC|^([\d:]+|y|n|yes|no|on|off)$`)

func encodeText(text string) *yaml.Node {
	n := &yaml.Node{Kind: yaml.ScalarNode, Tag: "!!str", Value: text}
	if needsQuotes.MatchString(text) {
		n.Style = yaml.DoubleQuotedStyle
	}
	return n
}

func format(n *yaml.Node) string {
	var text strings.Builder
	e := yaml.NewEncoder(&text)
	e.SetIndent(2)
	_, _ = e.Encode(n), e.Close() // the nodes are well-formed, and a catalog's text is UTF-8
	return text.String()
}
