package syntax

import (
	"strings"

	"go.yaml.in/yaml/v3"

	"headwater/internal/budget"
	"headwater/internal/problem"
)

// A metricView is the definition of one of Databricks' metric views, which is
// YAML with SQL in it.
type metricView struct {
	Source     yaml.Node
	Filter     yaml.Node
	Joins      []metricJoin
	Dimensions []metricItem
	Fields     []metricItem // the newer name of dimensions
	Measures   []metricItem
}

type metricJoin struct {
	Name, Source, On yaml.Node
	Joins            []metricJoin
}

type metricItem struct{ Name, Expr yaml.Node }

// metricQuery parses the string that defines a metric view. The query has an
// item for each dimension and measure. It returns nil if there is no source.
func (p *parser) metricQuery(t *token) *Query {
	from, to, _ := p.content(t)
	if err := budget.YAML(p.text[from:to]); err != nil {
		p.warn(Span{t.start, t.end}, problem.MetricViewOverLimit.New(err))
		return nil
	}
	var v metricView
	if err := budget.UnmarshalYAML(p.text[from:to], &v); err != nil {
		p.warn(Span{t.start, t.end}, problem.MetricViewInvalid.New())
		return nil
	}
	m := metricParser{p: p, lines: []int{from}, end: to, joined: len(v.Joins) > 0, items: make(map[string]bool)}
	for i := from; i < to; i++ {
		if p.text[i] == '\n' {
			m.lines = append(m.lines, i+1)
		}
	}
	at := Span{int32(from), int32(to)}
	s := &Select{Span: at}
	source := m.table(&v.Source, Ident{Text: "source"})
	if source == nil {
		p.warn(at, problem.MetricViewWithoutSource.New())
		return nil
	}
	s.From = []TableRef{m.joins(source, v.Joins)}
	if inner := m.parser(&v.Filter); inner != nil {
		s.Where = m.expr(inner)
	}
	for _, it := range append(append(v.Dimensions, v.Fields...), v.Measures...) {
		if inner := m.parser(&it.Expr); inner != nil {
			m.items[strings.ToLower(it.Name.Value)] = true
			name := m.span(&it.Name)
			e := m.expr(inner)
			s.Items = append(s.Items, SelectItem{Span: e.Range(), Expr: e, Alias: Ident{Span: name, Text: it.Name.Value}})
		}
	}
	return &Query{Span: at, Body: s}
}

// A metricParser parses the SQL within a metric view.
type metricParser struct {
	p      *parser
	lines  []int // where the lines of the YAML begin in the text
	end    int
	joined bool            // columns of the source need its name
	items  map[string]bool // names of the items so far, in lower case
}

// maxIndent is how much white space there may be between the words of a scalar.
const maxIndent = 1000

// span returns where the words of a scalar are in the text. It is empty if they
// are written in another way, with escapes for instance.
func (m *metricParser) span(n *yaml.Node) Span {
	at := min(m.lines[min(max(n.Line, 1), len(m.lines))-1]+max(n.Column-1, 0), m.end)
	s := Span{int32(at), int32(at)}
	for i, w := range strings.Fields(n.Value) {
		k := strings.Index(m.p.text[at:min(at+len(w)+maxIndent, m.end)], w)
		if k < 0 {
			return Span{s.Start, s.Start}
		}
		if i == 0 {
			s.Start = int32(at + k)
		}
		at += k + len(w)
		s.End = int32(at)
	}
	return s
}

// parser returns a parser for a scalar, or nil if there is none.
func (m *metricParser) parser(n *yaml.Node) *parser {
	if n.Kind != yaml.ScalarNode || n.Value == "" {
		return nil
	}
	s := m.span(n)
	inner := m.p.rangeParser(int(s.Start), int(s.End), 0)
	if inner == nil {
		m.p.warn(Span{int32(m.lines[0]), int32(m.end)}, problem.MetricViewPartial.New())
	}
	return inner
}

// expr parses an expression up to the end of its scalar. Names without a table
// are columns of the source, or other items.
func (m *metricParser) expr(inner *parser) Expr {
	e := inner.expr()
	if m.joined {
		Inspect(e, func(n Node) bool {
			ref, ok := n.(*Ref)
			if ok && len(ref.Parts) == 1 && !m.items[strings.ToLower(ref.Parts[0].Text)] &&
				!strings.HasPrefix(strings.ToUpper(ref.Parts[0].Text), "CURRENT_") {
				ref.Parts = []Ident{{Span: Span{ref.Start, ref.Start}, Text: "source"}, ref.Parts[0]}
			}
			return true
		})
	}
	m.p.work += inner.work
	m.p.warnings = append(m.p.warnings, inner.warnings...)
	return e
}

// table parses the source of the view or of a join: a table or a query.
func (m *metricParser) table(n *yaml.Node, alias Ident) TableRef {
	inner := m.parser(n)
	if inner == nil {
		return nil
	}
	defer func() { m.p.work += inner.work }()
	if inner.startsQuery(0) {
		q := inner.query()
		return &Derived{Span: q.Span, Query: q, Alias: Alias{Name: alias}}
	}
	t := inner.tableName()
	t.Alias.Name = alias
	return t
}

// joins joins a table with others, which may have joins of their own.
func (m *metricParser) joins(left TableRef, list []metricJoin) TableRef {
	for i := range list {
		right := m.table(&list[i].Source, Ident{Span: m.span(&list[i].Name), Text: list[i].Name.Value})
		if right == nil {
			continue
		}
		j := &Join{Span: Span{left.Range().Start, right.Range().End}, Kind: "LEFT", Left: left, Right: right}
		if inner := m.parser(&list[i].On); inner != nil {
			j.On = m.expr(inner)
			j.End = max(j.End, j.On.Range().End)
		}
		left = m.joins(j, list[i].Joins)
	}
	return left
}
