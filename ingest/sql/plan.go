package sql

import "headwater/ingest/sql/syntax"

// A planNode is an operator of the plan. Its ID is its index in resolver.nodes. Callers get it as a PlanNode.
type planNode struct {
	op      Op
	label   string
	inputs  []int32
	tree    syntax.Node
	table   int32 // ID of the table of a Scan or Write, else -1
	inPlace bool  // a scan of the table that the statement modifies, such as the target of an UPDATE
	shared  bool  // an input of several operators, because a CTE is referenced several times
	*clauseRefs
}

// clauseRefs are the columns that the clause of an operator refers to, such as the condition of a
// Filter. It is nil for operators without one.
type clauseRefs struct {
	columns   []int32    // IDs of all columns in the clause
	conjuncts []conjunct // for a Filter or Join: its conditions that concern a single scan
	pivoted   []int32    // for a Pivot: IDs of the columns for each value of its IN list, and each aggregate
}

// ensureClauseRefs returns the clauseRefs of an operator, and allocates them if they are nil.
func (r *resolver) ensureClauseRefs(node int32) *clauseRefs {
	s := &r.nodes[node]
	if s.clauseRefs == nil {
		s.clauseRefs = new(clauseRefs)
	}
	return s.clauseRefs
}

// A spanNode is a syntax.Node for a range of the text that has no node of its own in the syntax tree.
type spanNode syntax.Span

// Range returns the span.
func (s spanNode) Range() syntax.Span { return syntax.Span(s) }

// newNode appends an operator to the plan and returns its ID.
func (r *resolver) newNode(op Op, label string, tree syntax.Node) int32 {
	r.nodes = append(r.nodes, planNode{op: op, label: label, tree: tree, table: -1})
	return int32(len(r.nodes) - 1)
}

// addInput adds an input to an operator, unless the operator has it already or input is -1.
func (r *resolver) addInput(node, input int32) {
	if input < 0 || input == node {
		return
	}
	s := &r.nodes[node]
	for _, i := range s.inputs {
		if i == input {
			return
		}
	}
	if s.inputs == nil {
		s.inputs = r.ints.reserve(2)
	}
	s.inputs = append(s.inputs, input)
}

// addInputs adds several inputs to an operator.
func (r *resolver) addInputs(node int32, inputs []int32) {
	for _, i := range inputs {
		r.addInput(node, i)
	}
}

// scanInPlace adds a scan of the table that the statement modifies, and makes it the source of
// rel's rows.
func (r *resolver) scanInPlace(rel *relation, at syntax.Node) int32 {
	rel.node = r.newNode(OpScan, "", at)
	s := &r.nodes[rel.node]
	s.table, s.inPlace = rel.table, true
	return rel.node
}

// addClauseColumns records columns that the clause of an operator refers to.
func (r *resolver) addClauseColumns(node int32, columns []int32) {
	if len(columns) == 0 {
		return
	}
	c := r.ensureClauseRefs(node)
	if c.columns == nil {
		c.columns = r.ints.store(columns)
		return
	}
	c.columns = append(c.columns, columns...)
}
