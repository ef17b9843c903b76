package sql

import (
	"strings"

	"headwater/ingest/sql/syntax"
)

// nameInString returns the name in a string, which has a span.
func nameInString(text string, at syntax.Span) syntax.Name {
	n := syntax.Name{Span: at}
	for _, p := range strings.Split(text, ".") {
		n.Parts = append(n.Parts, syntax.Ident{Span: at, Text: p})
	}
	return n
}

// tableNamedBy returns the table that an argument of a function names, which may be a name or a string, or nil.
func tableNamedBy(e syntax.Expr) *syntax.Table {
	t := &syntax.Table{}
	switch x := e.(type) {
	case *syntax.Ref:
		t.Span, t.Name = x.Span, x.Name
	case *syntax.Literal:
		if x.Kind != "STRING" || x.Value == "" {
			return nil
		}
		t.Span, t.Name = x.Span, nameInString(x.Value, x.Span)
	}
	if len(t.Name.Parts) == 0 {
		return nil
	}
	return t
}

// changeFunctions return the rows, or the changed rows, of the table that their first argument names.
var changeFunctions = wordSet(`TABLE_CHANGES QUERY_TABLE CONTAINSTABLE FREETEXTTABLE`)

// namesTableFirst reports whether the first argument of a function names the table that it reads: changeFunctions,
// Snowflake's TABLE('t'), and Databricks' VECTOR_SEARCH(index => 't').
func namesTableFirst(call *syntax.Call) bool {
	name := strings.ToUpper(call.Func)
	_, text := call.Args[0].(*syntax.Literal)
	return changeFunctions[name] || name == "TABLE" && text || name == "VECTOR_SEARCH" && text
}

// clusterTable returns the table that ClickHouse's cluster('c', db.t) or cluster('c', 'db', 't') reads, or nil.
func clusterTable(call *syntax.Call) *syntax.Table {
	if name := strings.ToUpper(call.Func); name != "CLUSTER" && name != "CLUSTERALLREPLICAS" || len(call.Args) < 2 {
		return nil
	}
	t := tableNamedBy(call.Args[1])
	if t != nil && len(t.Name.Parts) == 1 && len(call.Args) > 2 {
		if last := tableNamedBy(call.Args[2]); last != nil {
			t.Name.Parts = append(t.Name.Parts, last.Name.Parts...)
		}
	}
	return t
}

// partitionFunctions are Vertica's functions that copy or move partitions from the table that their first argument names to
// that of the last one. In each, the arguments between them are a range.
var partitionFunctions = wordSet(`SWAP_PARTITIONS_BETWEEN_TABLES COPY_PARTITIONS_TO_TABLE MOVE_PARTITIONS_TO_TABLE`)

// resolvePartitionFunction resolves SELECT with one of the partitionFunctions. It returns false if q is another query.
func (r *resolver) resolvePartitionFunction(q *syntax.Query) bool {
	if q == nil {
		return false
	}
	s, ok := q.Body.(*syntax.Select)
	if !ok || len(s.From) > 0 || len(s.Items) != 1 {
		return false
	}
	call, ok := s.Items[0].Expr.(*syntax.Call)
	if !ok || len(call.Args) < 4 || !partitionFunctions[strings.ToUpper(lastPartOr(call.Name, call.Func))] {
		return false
	}
	from, to := tableNamedBy(call.Args[0]), tableNamedBy(call.Args[3])
	if from == nil || to == nil {
		return false
	}
	r.appendTable(r.resolveTable(to), &syntax.AlterAction{Span: call.Span, To: from})
	if strings.HasPrefix(strings.ToUpper(lastPartOr(call.Name, call.Func)), "SWAP") {
		r.appendTable(r.resolveTable(from), &syntax.AlterAction{Span: call.Span, To: to})
	}
	return true
}
