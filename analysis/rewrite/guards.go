package rewrite

import (
	"slices"
	"strings"

	"headwater/ingest/sql/syntax"
)

// renameInGuards returns the edits that make OBJECT_ID('t') test the shadow of t. It refuses any other condition of a block
// that has the name of a shadowed table in a string, since it would test production.
func (c *chain) renameInGuards(s *script, st *statement, renamed func(*Table) bool) (edits []edit, r *refusal) {
	handled := map[syntax.Node]bool{}
	var conditions []syntax.Expr
	syntax.Inspect(st.Statement, func(n syntax.Node) bool {
		if block, ok := n.(*syntax.Block); ok {
			conditions = append(conditions, block.Conditions...)
		} else if call, ok := n.(*syntax.Call); ok && call.Func == "OBJECT_ID" && len(call.Args) > 0 {
			arg := call.Args[0]
			handled[last(call.Args)] = len(call.Args) > 1 // the type of object, such as 'V'
			if name, found := s.tablesInString(arg); len(found) == 1 && renamed(found[0]) {
				span := arg.Range()
				span.Start += int32(strings.IndexByte(span.In(s.SQL), '\'')) // after the N of N'…'
				edits, handled[arg] = append(edits, edit{span, stringLiteral(c.shadowName(s.dialect, name).String())}), true
			}
		}
		return true
	})
	for _, condition := range conditions {
		syntax.Inspect(condition, func(n syntax.Node) bool {
			if name, found := s.tablesInString(n); !handled[n] && slices.ContainsFunc(found, renamed) {
				r = refuse(n.Range().Start, "a condition names %s in a string, and would test production", name)
			}
			return true
		})
	}
	return edits, r
}

// tablesInString returns the name that a string literal has, and the tables of the script that it can mean.
func (s *script) tablesInString(n syntax.Node) (name tableName, found []*Table) {
	literal, ok := n.(*syntax.Literal)
	if !ok || !strings.HasSuffix(literal.In(s.SQL), "'") {
		return name, nil
	}
	query := &script{Task: &Task{SQL: "SELECT 1 FROM " + literal.Value}}
	syntax.Inspect(syntax.Parse(query.SQL, s.dialect).Statements[0], func(n syntax.Node) bool {
		if t, ok := n.(*syntax.Table); ok && t.Name.In(query.SQL) == literal.Value {
			name = query.nameOf(t)
		}
		return true
	})
	return name, named(s.tables, name.parts)
}

func stringLiteral(text string) string { return quoteWith('\'', text) }
