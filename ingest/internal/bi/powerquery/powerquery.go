// Package powerquery finds the lineage of queries in Power Query's language M, without any data.
//
// It evaluates a query lazily, as M does. Texts, lists, records and functions are what they are, so that parameters and helpers work.
// A table is a function from the name of a column to its sources (table.go, steps.go), and any other value is only what it depends on. Of a
// condition both branches count. sources.go has the functions that connect to data.
package powerquery

import (
	"regexp"
	"slices"
	"strings"

	"headwater/graph"
	"headwater/ingest/internal/bi"
	"headwater/internal/problem"
)

// A value is one of text, unknown, list, record, function, builtin, row, place and *table.
type value any

type (
	// A text may have parts that are only known at run time, each as unknownPart.
	text string
	// An unknown is a value of which only the sources are known.
	unknown struct{ bi.Value }
	list    []*lazy
	record  map[string]*lazy
	// A builtin is a name that the queries do not define.
	builtin  string
	function struct {
		*expr
		scope *scope
	}
	// A row is any row of a table, or in a group all of them.
	row struct{ *table }
)

// unknownPart is a number where it stands alone in SQL, and shows in a name.
const unknownPart = "424242"

// A lazy is a value that is computed when it is first needed.
type lazy struct {
	*expr
	scope *scope
	value value
}

type scope struct {
	names record
	outer *scope
}

// A Document has the queries of one model, which may use each other.
type Document struct {
	databases bi.Databases
	shared    *scope
	// depth is that of the evaluation, and steps counts those of one query.
	depth, steps int
}

// Limits of the evaluation of one query.
const (
	maxDepth = 2000
	maxSteps = 200_000
	maxText  = 1 << 20
)

// NewDocument returns one with some queries and parameters, by name.
func NewDocument(queries map[string]string, databases bi.Databases) *Document {
	d := &Document{databases: databases, shared: &scope{names: record{}}}
	for name, query := range queries {
		if d.shared.names[name] = d.compile(name, query); withoutValue.MatchString(query) {
			d.shared.names[name] = &lazy{value: text("${" + name + "}")}
		}
	}
	return d
}

// withoutValue matches a parameter as a template has it, and openParameter what stands for that in a name.
var withoutValue, openParameter = regexp.MustCompile(`^\s*null\s+meta\b`), regexp.MustCompile(`\$\{([^}]*)\}`)

func (d *Document) compile(name, query string) *lazy {
	e, err := parse(query)
	if err != nil {
		return &lazy{value: unknown{bi.Unknown(problem.PowerQueryInvalid.New(name, err))}}
	}
	return &lazy{expr: e, scope: d.shared}
}

// Table returns the relation of a query, which has a name for messages.
func (d *Document) Table(name, query string) bi.Relation {
	d.steps = 0
	return d.tableOf(d.force(d.compile(name, query)))
}

// Entity returns a table of the database that a query of the document connects to.
func (d *Document) Entity(query string, name ...string) bi.Relation {
	d.steps = 0
	if p, ok := d.lookUp(query, d.shared).(place); ok {
		p.path = slices.Concat(p.path, name)
		return d.tableOf(p)
	}
	return bi.Missing(problem.PowerQueryWithoutSource.New(query))
}

func (d *Document) force(l *lazy) value {
	if l == nil {
		return unknown{}
	}
	if l.value == nil {
		l.value = unknown{bi.Unknown(problem.PowerQueryCycle.New())}
		l.value = d.evaluate(l.expr, l.scope)
	}
	return l.value
}

func (d *Document) lookUp(name string, s *scope) value {
	for ; s != nil; s = s.outer {
		if l := s.names[name]; l != nil {
			return d.force(l)
		}
	}
	if !strings.ContainsAny(name, ".#") || strings.Contains(name, " ") {
		return unknown{bi.Unknown(problem.PowerQueryMissing.New(name))}
	}
	return builtin(name)
}

func (d *Document) evaluate(e *expr, s *scope) value {
	d.depth, d.steps = d.depth+1, d.steps+1
	defer func() { d.depth-- }()
	if d.depth > maxDepth || d.steps > maxSteps {
		return unknown{bi.Unknown(problem.PowerQueryOverLimit.New())}
	}
	switch e.kind {
	case textKind:
		return text(e.text)
	case nameKind:
		return d.lookUp(e.text, s)
	case letKind, recordKind:
		// A name is not visible in its own expression: [a = a] takes that of an outer scope.
		inner := &scope{record{}, s}
		for i, name := range e.names {
			inner.names[name] = &lazy{expr: e.parts[i], scope: inner}
			if e.parts[i].kind == nameKind && e.parts[i].text == name {
				inner.names[name].scope = s
			}
		}
		if e.kind == recordKind {
			return inner.names
		}
		return d.evaluate(e.parts[len(e.parts)-1], inner)
	case listKind:
		return lazyAll(e.parts, s)
	case functionKind:
		return function{e, s}
	case callKind:
		return d.call(d.evaluate(e.parts[0], s), lazyAll(e.parts[1:], s))
	case fieldKind:
		return d.field(d.evaluate(e.parts[0], s), e.text)
	case itemKind:
		return d.item(d.evaluate(e.parts[0], s), d.evaluate(e.parts[1], s))
	case ifKind:
		result := d.either(d.evaluate(e.parts[1], s), d.evaluate(e.parts[2], s))
		if _, isTable := result.(*table); isTable {
			return result
		}
		var v bi.Value
		if v.Add(d.sourcesOf(d.evaluate(e.parts[0], s)), graph.Conditional); len(v.Sources) == 0 {
			return result
		}
		v.Add(d.sourcesOf(result), graph.Transformation)
		return unknown{v}
	case eitherKind:
		return d.either(d.evaluate(e.parts[0], s), d.evaluate(e.parts[len(e.parts)-1], s))
	case operatorKind:
		return d.operate(e.text, lazyAll(e.parts, s))
	}
	return unknown{}
}

func lazyAll(all []*expr, s *scope) list {
	items := make(list, len(all))
	for i, e := range all {
		items[i] = &lazy{expr: e, scope: s}
	}
	return items
}

func known(values ...value) (items list) {
	for _, v := range values {
		items = append(items, &lazy{value: v})
	}
	return items
}

func isData(v value) bool {
	switch v.(type) {
	case *table, place:
		return true
	}
	return false
}

// either returns a value that may be one of two.
func (d *Document) either(a, b value) value {
	_, isText := a.(text)
	switch other, isUnknown := b.(unknown); {
	case isData(a) && isData(b):
		return combined(d.tableOf(a), d.tableOf(b))
	case isData(a), isUnknown && len(other.Sources) == 0, isText && !isData(b) && len(d.sourcesOf(b).Sources) == 0:
		return a
	case isData(b):
		return b
	}
	if first, ok := a.(unknown); ok && len(first.Sources) == 0 {
		return b
	}
	v := bi.Value{}
	v.Add(d.sourcesOf(a), graph.Identity)
	v.Add(d.sourcesOf(b), graph.Identity)
	return unknown{v}
}

func (d *Document) operate(operator string, operands list) value {
	if operator != "&" {
		return d.computedFrom(operands)
	}
	switch d.force(operands[0]).(type) {
	case *table, place:
		return d.combine(arguments{d, known(operands)})
	case list:
		var all list
		for _, operand := range operands {
			more, ok := d.force(operand).(list)
			if !ok {
				return d.computedFrom(operands)
			}
			all = append(all, more...)
		}
		return all[:min(len(all), maxSteps)]
	}
	var joined strings.Builder
	for _, operand := range operands {
		part, isText := d.force(operand).(text)
		if !isText && len(d.sourcesOf(d.force(operand)).Sources) > 0 || joined.Len() > maxText {
			return d.computedFrom(operands)
		}
		if !isText {
			part = unknownPart
		}
		joined.WriteString(string(part))
	}
	return text(joined.String())
}

// computedFrom returns a value that depends on some others. A function among them is applied to the rest.
func (d *Document) computedFrom(values list) value {
	var v bi.Value
	var functions []function
	for _, l := range values {
		if f, ok := d.force(l).(function); ok {
			functions = append(functions, f)
		} else {
			v.Add(d.sourcesOf(d.force(l)), graph.Transformation)
		}
	}
	for _, f := range functions {
		given := unknown{bi.Value{Sources: slices.Clone(v.Sources)}}
		v.Add(d.sourcesOf(d.call(f, known(given, given, given))), graph.Transformation)
	}
	return unknown{v}
}

// sourcesOf returns what any value depends on.
func (d *Document) sourcesOf(v value) (sources bi.Value) {
	d.depth, d.steps = d.depth+1, d.steps+1
	defer func() { d.depth-- }()
	if d.depth > maxDepth || d.steps > maxSteps {
		return bi.Unknown(problem.PowerQueryOverLimit.New())
	}
	switch v := v.(type) {
	case unknown:
		return v.Value
	case list:
		for _, item := range v {
			sources.Add(d.sourcesOf(d.force(item)), graph.Identity)
		}
	case record:
		for _, name := range sortedNames(v) {
			sources.Add(d.sourcesOf(d.force(v[name])), graph.Identity)
		}
	case row:
		return v.Tables()
	case *table, place:
		return d.tableOf(v).Tables()
	}
	return sources
}

func (d *Document) call(f value, given list) value {
	switch f := f.(type) {
	case function:
		inner := &scope{record{}, f.scope}
		for i, name := range f.names {
			if inner.names[name] = (&lazy{value: unknown{}}); i < len(given) {
				inner.names[name] = given[i]
			}
		}
		return d.evaluate(f.parts[0], inner)
	case builtin:
		return d.callBuiltin(string(f), arguments{d, given})
	}
	return d.computedFrom(append(known(f), given...))
}

func (d *Document) field(of value, name string) value {
	switch of := of.(type) {
	case record:
		return d.force(of[name])
	case row:
		if nested := of.nested[name]; nested != nil {
			return nested
		}
		return unknown{of.Column(name)}
	case place:
		if name == "Data" || name == "Content" {
			return of
		}
		return unknown{d.tableOf(of).Column(name)}
	case *table:
		return d.field(row{of}, name)
	}
	return d.computedFrom(known(of))
}

func (d *Document) item(of, key value) value {
	switch of := of.(type) {
	case place:
		return d.navigate(of, key)
	case *table:
		return row{of}
	}
	return d.computedFrom(known(of, key))
}
