package sql

import (
	"fmt"
	"hash/fnv"
	"slices"
	"strings"

	"headwater/ingest/sql/syntax"
)

// A Definer describes how the columns and the rows of a script's tables are computed, so that two versions of a script can be
// compared. Formatting, comments, aliases, the names of CTEs and the order of their columns make no difference.
//
// The script must have been analyzed with Options.Definitions.
type Definer struct {
	a *Analysis
	// name returns the name of a column of a stored table. table is nil if it is not known.
	name    func(table *Table, column string) string
	columns map[int32]*Definition
	// shortened has the long parts of definitions by their hash, for Spell.
	shortened map[string]string
}

// A Definition is how a value is computed from the columns of stored tables.
type Definition struct {
	// Text is the expression in a normal form, with the names that the columns have in their tables. Long parts are
	// shortened to a hash. Texts of equal definitions are equal.
	Text string
	// Type is the type that a cast gives the value, or "". Value is Text without the cast.
	Type, Value string
	// Expression is the range of the script that computes the value. It is empty for a column of a stored table.
	Expression syntax.Span

	at    syntax.Node // the expression, or nil
	parts []int32     // IDs of the columns that it refers to
}

// A RowRule is a clause that decides which rows a table has: a scan, a join, a filter, a grouping and so on.
type RowRule struct {
	// Text is the rule in a normal form.
	Text string
	syntax.Span
}

// A reference is the column that a name in an expression refers to.
type reference struct {
	end  int32 // of the name in the text
	col  int32 // column ID
	side int   // 2 for the second scan of the same table in a FROM clause, and so on; else 0
}

// Union separates the definitions of a column in the branches of a UNION, in the text of its definition.
const Union = " ∪ "

// maxDefinition is the length up to which the definition of a column is spelled out in those of others.
const maxDefinition = 160

// Definer returns a Definer that calls name for the names of stored columns.
func (a *Analysis) Definer(name func(table *Table, column string) string) *Definer {
	return &Definer{a: a, name: name, columns: make(map[int32]*Definition), shortened: make(map[string]string)}
}

// recordReference keeps what a reference resolves to, if Options.Definitions is set.
func (r *resolver) recordReference(x *syntax.Ref, end, col int32, s *scope) {
	if r.references == nil {
		return
	}
	r.references[x.Start] = reference{end: end, col: col, side: r.sideOf(x, s)}
}

// sideOf distinguishes the scans of a table that is joined with itself.
func (r *resolver) sideOf(x *syntax.Ref, s *scope) int {
	if len(x.Parts) < 2 {
		return 0
	}
	for ; s != nil; s = s.parent {
		b := s.findTable(r, x.Parts[:len(x.Parts)-1])
		if b == nil {
			continue
		}
		n := 1
		for i := range s.tables {
			other := &s.tables[i]
			if other == b {
				break
			}
			if other.rel == b.rel || other.rel.table >= 0 && other.rel.table == b.rel.table {
				n++
			}
		}
		if n > 1 {
			return n
		}
		return 0
	}
	return 0
}

// Column returns the definition of an output of t.
func (d *Definer) Column(t *Target, output int) *Definition {
	if output < 0 || output >= len(t.columns) {
		return &Definition{}
	}
	return d.column(t.columns[output])
}

func (d *Definer) column(id int32) *Definition {
	if def, ok := d.columns[id]; ok {
		return def
	}
	def := &Definition{Text: "recursion", Value: "recursion"}
	d.columns[id] = def // ends the cycle of a recursive CTE
	*def = d.define(id)
	return def
}

func (d *Definer) define(id int32) Definition {
	r := d.a.r
	col := &r.columns[id]
	// A column that OUTPUT or RETURNING reads from the target is a copy without a scan.
	isStored := col.scan > 0 || col.flags&(isCopy|isStar) != 0
	if len(col.inputs) == 0 && len(col.deps) == 1 && (isStored || r.baseColumns[col.deps[0].base].table == unknownTable) {
		base := r.baseColumns[col.deps[0].base]
		name := d.name(r.tables[base.table], base.path)
		return Definition{Text: name, Value: name}
	}
	if field, ok := r.fields[id]; ok && len(col.inputs) == 1 {
		text := d.embedded(d.column(col.inputs[0]).Text) + "." + field
		return Definition{Text: text, Value: text, parts: col.inputs}
	}
	if col.node >= 0 && r.nodes[col.node].op == OpSetOp && len(col.inputs) > 0 {
		return d.union(col)
	}
	e := expressionOf(col.item)
	if e == nil {
		if len(col.inputs) == 1 {
			return *d.column(col.inputs[0])
		}
		return d.list(", ", col.inputs)
	}
	def := Definition{Expression: e.Range(), at: e}
	def.Text = d.normal(e, func(ref reference, part bool) string {
		def.parts = append(def.parts, ref.col)
		return d.reference(ref, part)
	})
	def.Value = def.Text
	if cast, ok := e.(*syntax.Cast); ok && cast.Type != nil && cast.X != nil {
		def.Value = d.normal(cast.X, d.reference)
		def.Type = syntax.Normal(d.a.Text, d.a.Script.Dialect, cast.Type.Span, keep)
		def.Text = "cast(" + def.Value + " as " + def.Type + ")"
	}
	// Structs, pivots and similar have inputs that no name in the expression refers to.
	var more []int32
	for _, in := range col.inputs {
		if !slices.Contains(def.parts, in) {
			more = append(more, in)
		}
	}
	if len(def.parts) == 0 && len(more) > 0 {
		rest := d.list(", ", more)
		def.Text, def.Value, def.parts = def.Text+" of "+rest.Text, def.Value+" of "+rest.Text, more
	}
	if ref, ok := e.(*syntax.Ref); ok && len(def.parts) == 1 && len(ref.Parts) > 0 {
		// A copy has the type of what it copies.
		def.Type = d.column(def.parts[0]).Type
		if def.Type != "" && def.Text == d.column(def.parts[0]).Text {
			def.Value = d.column(def.parts[0]).Value
		}
	}
	return def
}

// expressionOf returns the expression of the syntax that computes a column, or nil.
func expressionOf(item syntax.Node) syntax.Node {
	switch x := item.(type) {
	case nil:
		return nil
	case *syntax.SelectItem:
		if x.Expr == nil {
			return nil
		}
		return unparenthesized(x.Expr)
	case syntax.Expr:
		return unparenthesized(x)
	case *syntax.Assignment:
		if x.Value != nil {
			return x.Value
		}
	case *syntax.Join: // a column that USING has merged
		return nil
	}
	return item
}

// unparenthesized returns an expression without the parentheses around it.
func unparenthesized(e syntax.Expr) syntax.Expr {
	for {
		l, ok := e.(*syntax.List)
		if !ok || l.Kind != "ROW" || len(l.Items) != 1 || l.Items[0].Expr == nil {
			return e
		}
		e = l.Items[0].Expr
	}
}

// union returns the definition of a column of a set operation. The order of the branches makes no difference.
func (d *Definer) union(col *column) Definition {
	def := d.list(Union, col.inputs)
	for i, in := range col.inputs {
		branch := d.column(in)
		if i == 0 {
			def.Type, def.Expression = branch.Type, branch.Expression
		} else if branch.Type != def.Type {
			def.Type = ""
		}
	}
	return def
}

// list returns the definition of a value that is made from several columns in an unknown way, or from one of them.
func (d *Definer) list(separator string, columns []int32) Definition {
	var texts, values []string
	for _, c := range columns {
		part := d.column(c)
		texts, values = append(texts, part.Text), append(values, part.Value)
	}
	join := func(list []string) string {
		slices.Sort(list)
		return strings.Join(slices.Compact(list), separator)
	}
	return Definition{Text: join(texts), Value: join(values), parts: columns}
}

// keep replaces nothing.
func keep(int32) (string, int32) { return "", 0 }

// normal returns a part of the script in normal form. It replaces each name that refers to a column by what refer returns; part
// tells whether there is anything else in the expression.
func (d *Definer) normal(at syntax.Node, refer func(ref reference, part bool) string) string {
	hidden := hiddenSpans(at)
	span := at.Range()
	return syntax.Normal(d.a.Text, d.a.Script.Dialect, span, func(start int32) (string, int32) {
		if end, ok := hidden[start]; ok {
			return "…", end
		}
		if ref, ok := d.a.r.references[start]; ok {
			return refer(ref, start > span.Start || ref.end < span.End), ref.end
		}
		return "", 0
	})
}

// reference returns the definition of a column that an expression refers to.
func (d *Definer) reference(ref reference, part bool) string {
	text := d.column(ref.col).Text
	if ref.side > 0 {
		text += fmt.Sprintf("@%d", ref.side)
	}
	if part {
		return d.embedded(text)
	}
	return text
}

// hiddenSpans returns the FROM clauses of subqueries in an expression, by their start. Aliases in them make no difference, and
// their tables, joins and filters are among the RowRules.
func hiddenSpans(at syntax.Node) map[int32]int32 {
	var hidden map[int32]int32
	syntax.Inspect(at, func(n syntax.Node) bool {
		if s, ok := n.(*syntax.Select); ok && len(s.From) > 0 {
			if hidden == nil {
				hidden = make(map[int32]int32)
			}
			hidden[s.From[0].Range().Start] = s.From[len(s.From)-1].Range().End
		}
		return true
	})
	return hidden
}

// embedded returns a definition as a part of another.
func (d *Definer) embedded(text string) string {
	if len(text) > maxDefinition {
		h := fnv.New64a()
		_, _ = h.Write([]byte(text))
		short := fmt.Sprintf("…%x", h.Sum64())
		d.shortened[short] = text
		return short
	}
	depth := 0
	for i := range len(text) {
		switch text[i] {
		case '(', '[':
			depth++
		case ')', ']':
			depth--
		case ' ':
			if depth == 0 {
				return "(" + text + ")"
			}
		}
	}
	return text
}

// Difference returns the innermost expressions in which the definitions of two columns differ. They may be in a CTE or subquery.
func Difference(old, new *Definer, was, now *Definition) (*Definition, *Definition) {
	for range maxCopies {
		if len(was.parts) != len(now.parts) || old.shape(was) != new.shape(now) {
			break
		}
		differs := -1
		for i := range was.parts {
			if old.column(was.parts[i]).Text != new.column(now.parts[i]).Text {
				if differs >= 0 {
					return was, now
				}
				differs = i
			}
		}
		if differs < 0 {
			break
		}
		a, b := old.column(was.parts[differs]), new.column(now.parts[differs])
		if a.Expression.End == 0 || b.Expression.End == 0 {
			break // a column of a stored table
		}
		was, now = a, b
	}
	return was, now
}

// shape returns a definition with ? for the columns that it refers to.
func (d *Definer) shape(def *Definition) string {
	if def.at == nil {
		return ""
	}
	return d.normal(def.at, func(reference, bool) string { return "?" })
}

// Sources returns the names of the stored columns that a definition refers to.
func (d *Definer) Sources(def *Definition) []string {
	if len(def.parts) == 0 && def.at == nil && def.Text != "" {
		return []string{def.Text}
	}
	var names []string
	seen := make(map[int32]bool)
	var visit func([]int32)
	visit = func(columns []int32) {
		for _, c := range columns {
			if seen[c] {
				continue
			}
			seen[c] = true
			if part := d.column(c); part.at == nil && len(part.parts) == 0 {
				names = append(names, part.Text)
			} else {
				visit(part.parts)
			}
		}
	}
	visit(def.parts)
	return names
}
