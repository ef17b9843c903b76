package columntype

import (
	"strings"

	"headwater/graph"
	"headwater/internal/budget"
)

var (
	// records are the types whose arguments are fields.
	records = []string{"struct", "row", "record", "tuple", "nested", "object", "union"}
	// wrappers are the types that have the fields of their argument. A map is none: its keys come first in a path.
	wrappers = []string{"array", "list", "large_list", "set", "multiset", "nullable", "frozen"}
)

// IsNested reports whether a type may spell out fields. It is quick, and false for nearly all types that don't.
func IsNested(typ string) bool {
	if strings.IndexByte(typ, '<') < 0 && strings.IndexByte(typ, '(') < 0 {
		return false
	}
	name := tokenAt(typ, 0)
	return name.is(records...) || name.is(wrappers...)
}

// Fields returns the fields that the types of some columns spell out, in any dialect, each after its parent. Paths are
// dotted, arrays add nothing to them, and an ordinal is the position within the parent. If the types exceed a limit,
// it returns the fields up to there and a *budget.Error.
func Fields(columns []graph.Field) ([]graph.Field, error) {
	p := parser{budget: budget.Budget{Limits: &budget.Schema}}
	err := p.readColumns(columns)
	return p.fields, err
}

// Check returns a *budget.Error if the type of a column exceeds a limit.
func Check(column, typ string) error {
	_, err := Fields([]graph.Field{{Path: column, Type: typ}})
	return err
}

// element is the field under which Spark's schema facet lists the content of an array.
const element = "._element"

// Path returns the path of a field without the steps into arrays that some producers write: legs.fare for
// legs._element.fare, legs[].fare and legs[*].fare.
func Path(path string) string {
	for _, step := range [...]string{element + ".", "[].", "[*]."} {
		for strings.Contains(path, step) {
			path = strings.ReplaceAll(path, step, ".")
		}
	}
	return strings.TrimSuffix(path, element)
}

// A parser reads types in one pass. It accepts any text, since producers write types as they like.
type parser struct {
	text           string
	last, upcoming token
	fields         []graph.Field
	budget         budget.Budget
}

func (p *parser) advance() { p.last, p.upcoming = p.upcoming, tokenAt(p.text, p.upcoming.end) }

func (p *parser) readColumns(columns []graph.Field) (err error) {
	defer budget.Catch(&err)
	var found map[string]bool // some schemas list fields besides spelling them out
	for _, c := range columns {
		if !IsNested(c.Type) || found[c.Path] {
			continue
		}
		first := len(p.fields)
		p.text, p.upcoming = c.Type, tokenAt(c.Type, 0)
		p.readType(Path(c.Path))
		if found == nil {
			found = map[string]bool{}
		}
		for _, f := range p.fields[first:] {
			found[f.Path] = true
		}
	}
	return nil
}

// readType reads a type and the options after it, up to a comma or a closing bracket. It adds the type's fields under
// a path, unless that is empty.
func (p *parser) readType(path string) (typ, description string) {
	start, inOptions := p.upcoming.start(), false
	for !p.upcoming.closes() && p.upcoming.text != "," {
		before := p.last
		p.advance()
		switch t := p.last; {
		case t.opens():
			described := p.readArguments(before, path)
			if before.is("options") {
				description = described
			}
		case t.is("not", "null", "comment", "options", "default", "collate"):
			inOptions = true
		case t.isQuoted() && typ != "" && !before.is("default", "collate"):
			description, inOptions = t.value(), true
		}
		if !inOptions {
			typ = p.text[start:p.last.end]
		}
	}
	return typ, description
}

// readArguments reads what is in the brackets after a name. It returns the value of an argument named description.
func (p *parser) readArguments(name token, path string) (description string) {
	p.budget.Enter(1)
	defer p.budget.Leave(1)
	for position := 1; ; position++ {
		switch {
		case path != "" && name.is(records...):
			p.readField(path, position)
		case name.is(wrappers...):
			p.readType(path)
		case p.upcoming.is("description"):
			_, description = p.readType("")
		default:
			p.readType("")
		}
		p.advance()
		if p.last.closes() {
			return description
		}
	}
}

// readField reads and adds a field. One without a name has no path, and is skipped.
func (p *parser) readField(parent string, position int) {
	name := p.readName()
	if name == "" {
		p.readType("")
		return
	}
	at, path := len(p.fields), parent+"."+name
	budget.TypeFields.Enforce(at + 1)
	p.budget.Write(len(path))
	p.fields = append(p.fields, graph.Field{Path: path, Ordinal: position})
	typ, description := p.readType(path)
	p.budget.Write(len(typ) + len(description))
	p.fields[at].Type, p.fields[at].Description = typ, description
}

// readName reads the name of a field and the colon after it. It returns an empty string if only a type follows.
func (p *parser) readName() string {
	first := p.upcoming
	if !first.isName() {
		return ""
	}

	// Before a colon, Hive's catalog writes names with spaces unquoted.
	second := tokenAt(p.text, first.end)
	after := second
	for after.isName() {
		after = tokenAt(p.text, after.end)
	}
	if after.text == ":" {
		p.upcoming = after
		p.advance()
		if p.upcoming.isName() && tokenAt(p.text, p.upcoming.end).text == ":" { // Iceberg writes an ID first
			name := p.upcoming.value()
			p.advance()
			p.advance()
			return name
		}
		return token{text: strings.TrimSpace(p.text[first.start():after.start()])}.value()
	}
	if !second.isName() || second.is("precision", "varying", "with", "without", "not", "unsigned", "day", "year") {
		return ""
	}
	p.advance()
	return first.value()
}
