package lookml

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"headwater/internal/budget"
	"headwater/internal/problem"
)

// A node is a parameter with its value: a text, a list or a block, which may have a name. Its methods accept nil.
type node struct {
	key, text string
	// children are the parameters of a block, or the items of a list. An item has no key, unless it is a pair.
	children []*node
	file     string
	line     int
	// problems say why a merged block may be another. missingBase is one that it extends and that is not among the files.
	problems    []problem.Value
	missingBase string
}

// get returns the last parameter with a key, since that overrides earlier ones.
func (n *node) get(key string) *node {
	if all := n.all(key); len(all) > 0 {
		return all[len(all)-1]
	}
	return nil
}

func (n *node) all(key string) (found []*node) {
	for i := 0; n != nil && i < len(n.children); i++ {
		if n.children[i].key == key {
			found = append(found, n.children[i])
		}
	}
	return found
}

// value returns the text of a parameter, or the name of its block.
func (n *node) value(key string) string {
	if p := n.get(key); p != nil {
		return p.text
	}
	return ""
}

// list returns the items of all parameters with a key.
func (n *node) list(key string) (items []string) {
	for _, p := range n.all(key) {
		for _, item := range p.children {
			items = append(items, item.text)
		}
	}
	return items
}

// A syntaxError says where a file is no LookML.
type syntaxError struct {
	line   int
	reason string
}

func (e *syntaxError) Error() string { return e.reason }

type parser struct {
	file, text string
	at         int
	err        *syntaxError
	// newlines is how many precede the offset counted.
	newlines, counted int
}

// line returns the current one.
func (p *parser) line() int {
	p.newlines += strings.Count(p.text[min(p.counted, p.at):p.at], "\n")
	p.counted = max(p.counted, p.at)
	return p.newlines + 1
}

// parse returns the block that is a file.
func parse(file, text string) (*node, *syntaxError) {
	p := &parser{file: file, text: text}
	root := &node{file: file, children: p.block(0)}
	if p.err == nil && p.at < len(text) {
		p.fail("a brace closes nothing")
	}
	return root, p.err
}

func (p *parser) fail(format string, args ...any) {
	if p.err == nil {
		p.err = &syntaxError{1 + strings.Count(p.text[:p.at], "\n"), fmt.Sprintf(format, args...)}
	}
	p.at = len(p.text)
}

// peek skips space and comments, and returns the next byte, or 0 at the end.
func (p *parser) peek() byte {
	for p.at < len(p.text) {
		switch rest := p.text[p.at:]; {
		case rest[0] == '#':
			comment, _, _ := strings.Cut(rest, "\n")
			p.at += len(comment)
		case rest[0] <= ' ':
			p.at++
		case strings.HasPrefix(rest, "\u00a0"):
			p.at += len("\u00a0")
		default:
			return rest[0]
		}
	}
	return 0
}

func (p *parser) take(c byte) bool {
	if p.peek() != c {
		return false
	}
	p.at++
	return true
}

// word returns a string without its quotes, or a word.
func (p *parser) word() string {
	if !p.take('"') {
		start := p.at
		for p.at < len(p.text) && p.text[p.at] > ' ' && !strings.ContainsRune(`:{}[],"#`, rune(p.text[p.at])) {
			p.at++
		}
		return p.text[start:p.at]
	}
	var b strings.Builder
	for i := p.at; i < len(p.text); i++ {
		switch c := p.text[i]; {
		case c == '"':
			p.at = i + 1
			return b.String()
		case c == '\\' && i+1 < len(p.text) && (p.text[i+1] == '"' || p.text[i+1] == '\\'):
			i++
		}
		b.WriteByte(p.text[i])
	}
	p.fail("a string does not end")
	return ""
}

// isCode reports whether the value of a key ends with two semicolons.
func isCode(key string) bool {
	return key == "sql" || key == "html" || strings.HasPrefix(key, "sql_") || strings.HasPrefix(key, "expression")
}

// block reads parameters up to a closing brace, or the end.
func (p *parser) block(depth int) (parameters []*node) {
	if err := budget.ConfigDepth.Check(depth); err != nil {
		p.fail("it %v", err)
	}
	for c := p.peek(); c != 0 && c != '}'; c = p.peek() {
		if p.take(',') {
			continue
		}
		n := &node{key: p.word(), file: p.file, line: p.line()}
		if n.key == "" || !p.take(':') {
			p.fail("a parameter with a colon is expected")
			break
		}
		if !isCode(n.key) {
			p.take(':') // Looker accepts a second one
		}
		p.value(n, depth)
		parameters = append(parameters, n)
	}
	return parameters
}

func (p *parser) value(n *node, depth int) {
	switch {
	case isCode(n.key):
		code, _, ends := strings.Cut(p.text[p.at:], ";;")
		if !ends {
			p.fail("%s does not end with ;;", n.key)
			return
		}
		n.text, p.at = strings.TrimSpace(code), p.at+len(code)+len(";;")
		return
	case p.take('['):
		for p.err == nil && !p.take(']') {
			if p.take(',') {
				continue
			}
			start, item := p.at, &node{file: p.file}
			if p.peek() == '{' {
				p.value(item, depth)
			} else if item.text = p.word(); p.take(':') {
				item.key, item.text = item.text, p.word()
			}
			if n.children = append(n.children, item); p.at == start {
				p.fail("a list does not end")
			}
		}
		return
	case p.peek() != '{':
		n.text = p.word()
	}
	if p.take('{') {
		if n.children = p.block(depth + 1); !p.take('}') {
			p.fail("the block %s: %s does not end", n.key, n.text)
		}
	}
}

// merged returns a block with the parameters of another on top, as extends and refinements do it: blocks with the same key and name
// are merged in turn.
func merged(base, top *node) *node {
	if base == nil {
		return top
	}
	result := &node{key: top.key, text: top.text, file: top.file, line: top.line}
	// A field has either sql or case, and a derived table either sql or explore_source, so each overrides the other.
	result.children = slices.DeleteFunc(slices.Clone(base.children), func(p *node) bool {
		return p.key == "sql" && top.get("case") != nil ||
			(p.key == "case" || p.key == "explore_source") && top.get("sql") != nil
	})
	result.problems, result.missingBase = slices.Concat(base.problems, top.problems), cmp.Or(top.missingBase, base.missingBase)
	blocks := map[[2]string]int{}
	for i, p := range result.children {
		blocks[[2]string{p.key, p.text}] = i
	}
	for _, p := range top.children {
		if i, ok := blocks[[2]string{p.key, p.text}]; ok && (p.text != "" || p.key == "derived_table") && len(p.children)+len(result.children[i].children) > 0 {
			result.children[i] = merged(result.children[i], p)
		} else if before, after, ok := strings.Cut(p.text, "${EXTENDED}"); ok && base.get(p.key) != nil {
			// One copy has all its sources, and keeps the text from doubling with each refinement.
			text := before + base.value(p.key) + strings.ReplaceAll(after, "${EXTENDED}", "NULL")
			result.children = append(result.children, &node{key: p.key, text: text, file: p.file, line: p.line})
		} else {
			result.children = append(result.children, extendList(p, base))
		}
	}
	return result
}

// extendList returns a list with the items that the base block has for it in place of EXTENDED*.
func extendList(list, base *node) *node {
	isMarker := func(item *node) bool { return item.text == "EXTENDED*" }
	if !slices.ContainsFunc(list.children, isMarker) || base.get(list.key) == nil {
		return list
	}
	extended := *list
	own := slices.DeleteFunc(slices.Clone(list.children), isMarker)
	extended.children = slices.Concat(base.get(list.key).children, own)
	return &extended
}

// place returns the file and the line of a parameter, or an empty string if no file has it.
func (n *node) place() string {
	if n == nil || n.line == 0 {
		return ""
	}
	return fmt.Sprintf("%s:%d", n.file, n.line)
}

// placeOf returns the place of the parameter within a block that has a text, or an empty string.
func (n *node) placeOf(text string) string {
	if n.text == text {
		return n.place()
	}
	for _, child := range n.children {
		if place := child.placeOf(text); place != "" {
			return place
		}
	}
	return ""
}
