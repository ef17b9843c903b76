package budget

import (
	"errors"
	"io"
	"regexp"
	"strings"
	"unicode"
	"unicode/utf8"

	"go.yaml.in/yaml/v3"
)

// UnmarshalYAML is yaml.Unmarshal with [QuoteYAML]. It checks no limits; see [YAML].
func UnmarshalYAML(text string, into any) error {
	err := yaml.Unmarshal([]byte(text), into)
	if _, isParsed := err.(*yaml.TypeError); err == nil || isParsed || !mayNeedQuotes(text) {
		return err
	}
	quoted, err := quoteMarks(text)
	if err != nil {
		return err
	}
	return yaml.Unmarshal([]byte(quoted), into)
}

var (
	// innerMarks matches question marks that continue a value, unlike one that begins a key.
	innerMarks = regexp.MustCompile(`(?:[^\s\[{,?]|[^\s\[{,?:-][ \t]+)\?+`)
	// nodeProperties matches the anchor and the tag before a value.
	nodeProperties = regexp.MustCompile(`^(?:[&!]\S*\s+)*`)
)

// QuoteYAML returns a text for the decoder, in which the values with a question mark in brackets or braces have quotes.
// YAML allows {link: /p?x=1}, but the decoder does not. Lines keep their numbers.
func QuoteYAML(text string) string {
	if !mayNeedQuotes(text) {
		return text
	}
	if _, err := yamlDocuments(text); err == nil {
		return text
	}
	quoted, _ := quoteMarks(text) // the caller's decoder reports the fault
	return quoted
}

// mayNeedQuotes reports whether a text has a question mark within a value, and is small enough to be parsed.
func mayNeedQuotes(text string) bool {
	return strings.Contains(text, "?") && yamlMarks(text) <= YAMLMarks.max && innerMarks.MatchString(text)
}

// quoteMarks is QuoteYAML for a text that the decoder rejects. If its first document has another fault, it returns that
// fault and a text which fails there.
func quoteMarks(text string) (string, error) {
	// With letters in place of the marks, the decoder finds where the values are.
	text = strings.TrimPrefix(text, "\ufeff")
	masked := innerMarks.ReplaceAllStringFunc(text, strings.NewReplacer("?", "q").Replace)
	documents, err := yamlDocuments(masked)
	if len(documents) == 0 {
		return masked, err
	}
	q := yamlQuoter{text: text, masked: masked, line: 1, column: 1}
	for _, document := range documents {
		q.visit(document)
	}
	return q.out.String() + text[q.copied:], nil
}

// yamlDocuments returns the documents of a text up to the first that is not valid.
func yamlDocuments(text string) (documents []*yaml.Node, _ error) {
	for in := yaml.NewDecoder(strings.NewReader(text)); ; {
		document := new(yaml.Node)
		if err := in.Decode(document); errors.Is(err, io.EOF) {
			return documents, nil
		} else if err != nil {
			return documents, err
		}
		documents = append(documents, document)
	}
}

// A yamlQuoter copies a text, and quotes the values in which it differs from a masked one of the same length.
type yamlQuoter struct {
	text, masked string
	// out has the text up to the offset copied.
	out    strings.Builder
	copied int
	// offset is that of line and column.
	offset, line, column int
}

func (q *yamlQuoter) visit(n *yaml.Node) {
	for _, inner := range n.Content {
		if n.Style&yaml.FlowStyle != 0 && inner.Kind == yaml.ScalarNode && inner.Style&^yaml.TaggedStyle == 0 {
			q.quote(inner)
		}
		q.visit(inner)
	}
}

// quote puts a plain value in single quotes, which fold lines in the same way, if it has a question mark.
func (q *yamlQuoter) quote(n *yaml.Node) {
	if !strings.Contains(n.Value, "q") {
		return
	}
	q.advanceTo(n)
	from := q.offset + len(nodeProperties.FindString(q.masked[q.offset:]))
	rest, found := q.masked[from:], false
	for _, word := range strings.Fields(n.Value) {
		if rest, found = strings.CutPrefix(strings.TrimLeftFunc(rest, unicode.IsSpace), word); !found {
			return
		}
	}
	if value := q.text[from : len(q.text)-len(rest)]; from >= q.copied && strings.Contains(value, "?") {
		q.out.WriteString(q.text[q.copied:from] + "'" + strings.ReplaceAll(value, "'", "''") + "'")
		q.copied = from + len(value)
	}
}

// advanceTo moves the offset forward to a node. It counts lines and columns as the decoder does.
func (q *yamlQuoter) advanceTo(n *yaml.Node) {
	for q.offset < len(q.text) && (q.line < n.Line || q.line == n.Line && q.column < n.Column) {
		rest := q.text[q.offset:]
		r, size := utf8.DecodeRuneInString(rest)
		q.offset, q.column = q.offset+size, q.column+1
		if strings.ContainsRune("\n\r\u0085\u2028\u2029", r) && !strings.HasPrefix(rest, "\r\n") {
			q.line, q.column = q.line+1, 1
		}
	}
}
