package metadata

import (
	"errors"
	"regexp"
	"slices"
	"strings"

	"github.com/bufbuild/protocompile/parser"
	"github.com/bufbuild/protocompile/reporter"
	"google.golang.org/protobuf/types/descriptorpb"

	"headwater/internal/budget"
)

// protoColumns returns the fields of the first message in a schema of Protocol Buffers.
func (f *flattener) protoColumns(schema string, imports []string) ([]Column, error) {
	named := map[string]*descriptorpb.DescriptorProto{}
	files := map[*descriptorpb.DescriptorProto]parser.Result{}
	var register func(parser.Result, []*descriptorpb.DescriptorProto)
	register = func(file parser.Result, messages []*descriptorpb.DescriptorProto) {
		for _, m := range messages {
			named[m.GetName()], files[m] = m, file
			register(file, m.NestedType)
		}
	}
	var messages []*descriptorpb.DescriptorProto
	for _, text := range append(slices.Clip(imports), schema) {
		budget.Schema.Depth.Enforce(protoDepth(text))
		file, err := parseProto(text)
		if err != nil {
			return nil, err
		}
		messages = file.FileDescriptorProto().MessageType
		register(file, messages)
	}
	if len(messages) == 0 {
		return nil, errors.New("the schema has no message")
	}
	var addFields func(prefix string, open []*descriptorpb.DescriptorProto)
	addFields = func(prefix string, open []*descriptorpb.DescriptorProto) {
		budget.Schema.Depth.Enforce(len(open))
		message := open[len(open)-1]
		for _, field := range message.Field {
			c := Column{Name: prefix + field.GetName(), Type: field.GetTypeName()}
			c.Description = protoComment(files[message], field)
			inner := named[lastName(c.Type)]
			switch {
			case inner.GetOptions().GetMapEntry():
				c.Type, inner = "map", nil
			case c.Type == "":
				c.Type = strings.ToLower(strings.TrimPrefix(field.GetType().String(), "TYPE_"))
			}
			f.add(c)
			if inner != nil && !slices.Contains(open, inner) {
				addFields(c.Name+".", append(slices.Clip(open), inner))
			}
		}
	}
	addFields("", messages[:1])
	return f.columns, nil
}

// protoComment returns the comments directly above a field and at the end of its line, as one line.
func protoComment(file parser.Result, field *descriptorpb.FieldDescriptorProto) string {
	info := file.AST().NodeInfo(file.FieldNode(field))
	above, after := info.LeadingComments(), info.TrailingComments()
	var comments []string
	for i, gap := above.Len()-1, info.LeadingWhitespace(); i >= 0 && strings.Count(gap, "\n") < 2; i-- {
		comments, gap = append(comments, above.Index(i).RawText()), above.Index(i).LeadingWhitespace()
	}
	slices.Reverse(comments)
	if after.Len() > 0 {
		comments = append(comments, after.Index(0).RawText())
	}
	return strings.Join(strings.Fields(commentMarks.ReplaceAllString(strings.Join(comments, "\n"), "")), " ")
}

// commentMarks matches the slashes and stars around the lines of a comment.
var commentMarks = regexp.MustCompile(`(?m)[ \t]*\*+/$|^[ \t]*(?://+|/?\*+/?)`)

// parseProto parses a text without resolving its names.
func parseProto(text string) (_ parser.Result, err error) {
	const invalid = "the schema is neither JSON nor one of Protocol Buffers"
	defer func() {
		if recover() != nil { // the lexer panics at some escapes that are not UTF-8
			err = errors.New(invalid)
		}
	}()
	tree, err := parser.Parse("schema", strings.NewReader(text), reporter.NewHandler(nil))
	if err != nil {
		return nil, errors.New(invalid + ": " + err.Error())
	}
	return parser.ResultFromAST(tree, false, reporter.NewHandler(nil))
}

// protoDepth returns how deeply the brackets of a text are nested. The parser recurses for each level, without a limit.
func protoDepth(text string) (deepest int) {
	// past returns the index of the last byte of a delimiter, or the end.
	past := func(from int, delimiter string) int {
		if n := strings.Index(text[from:], delimiter); n >= 0 {
			return from + n + len(delimiter) - 1
		}
		return len(text)
	}
	depth := 0
	for i := 0; i < len(text); i++ {
		switch c := text[i]; {
		case c == '{' || c == '[' || c == '<':
			depth++
			deepest = max(deepest, depth)
		case c == '}' || c == ']' || c == '>':
			depth = max(0, depth-1)
		case c == '"' || c == '\'':
			for i++; i < len(text) && text[i] != c && text[i] != '\n'; i++ {
				if text[i] == '\\' {
					i++
				}
			}
		case strings.HasPrefix(text[i:], "//"):
			i = past(i, "\n")
		case strings.HasPrefix(text[i:], "/*"):
			i = past(i+2, "*/")
		}
	}
	return deepest
}
