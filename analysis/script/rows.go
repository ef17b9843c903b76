package script

import (
	"slices"
	"strings"

	"headwater/graph"
	"headwater/ingest/sql"
	"headwater/ingest/sql/syntax"
)

// A Scan is one read of a table, with the conditions that a row must satisfy to make a difference to the output.
type Scan struct {
	Conditions []Condition
	// Rendered is Script.IsRendered of its write.
	Rendered bool
}

// A Condition is a conjunct that refers to one column of a table.
type Condition struct {
	Column string
	// Text has the name that the column has in the table. Expr may call it by an alias.
	Text string
	Expr syntax.Expr
}

// Scans returns the reads of a data store by a write, including those that fill its temporary tables.
func (s *Script) Scans(write *sql.Target, store graph.ID) (scans []Scan) {
	steps := write.Steps
	if len(steps) == 0 {
		steps = []*sql.Target{write}
	}
	for _, step := range steps {
		for _, read := range step.Reads {
			if !s.Covers(s.nodes[read.Table], store) {
				continue
			}
			scan := Scan{Rendered: s.IsRendered(write)}
			for _, p := range read.Predicates {
				if e := findExpr(step.Statement.Tree, p.Span); e != nil && len(p.Columns) == 1 && isPlain(step) {
					scan.Conditions = append(scan.Conditions, Condition{p.Columns[0], p.Text, e})
				}
			}
			scans = append(scans, scan)
		}
	}
	return scans
}

func findExpr(tree syntax.Node, at syntax.Span) (found syntax.Expr) {
	syntax.Inspect(tree, func(n syntax.Node) bool {
		if e, ok := n.(syntax.Expr); ok && found == nil && e.Range() == at {
			found = e
		}
		return found == nil
	})
	return found
}

// isPlain reports whether a statement was parsed completely, and has none of the rare constructs with which one row decides
// about another although the plan has no operator for it.
func isPlain(write *sql.Target) bool {
	plain := write.Statement.Tree.Complete()
	syntax.Inspect(write.Statement.Tree, func(n syntax.Node) bool {
		switch x := n.(type) {
		case *syntax.Select:
			plain = plain && len(x.DistinctOn) == 0 && x.ConnectBy == nil && x.Model == nil && x.Transform == nil
		case *syntax.Join:
			plain = plain && !x.Asof
		case *syntax.With:
			plain = plain && !x.Recursive
		case *syntax.MatchRecognize:
			plain = false
		}
		return plain
	})
	return plain
}

// Copies returns the output columns that preserve a column of a data store: if only rows of the data store with some values of
// the column change, then only written rows with these values, or with NULL, do.
func (s *Script) Copies(write *sql.Target, store graph.ID, column string) (outputs []string) {
	appends := write.Mode == "INSERT" || write.Mode == "OVERWRITE"
	if !appends && !Creates(write) || len(write.Steps) > 0 || len(s.Scans(write, store)) != 1 || !isPlain(write) ||
		sharesQuery(write) {
		return nil
	}
	union := false
	for _, n := range write.Plan {
		// With these, a row can change others whatever their values.
		if n.Op == sql.OpWindow || n.Op == sql.OpLimit || n.Op == sql.OpPivot {
			return nil
		}
		union = union || n.Op == sql.OpSetOp
	}
	for _, out := range write.Outputs {
		isColumn := func(x sql.Source) bool {
			return s.Covers(s.nodes[x.Table], store) && strings.EqualFold(x.Column, column)
		}
		differs := func(x sql.Source) bool {
			return x.Kinds != sql.Identity || s.Covers(s.nodes[x.Table], store) && !isColumn(x)
		}
		if !out.Unnamed && (union || len(out.Sources) == 1) && slices.ContainsFunc(out.Sources, isColumn) &&
			!slices.ContainsFunc(out.Sources, differs) {
			outputs = append(outputs, out.Name)
		}
	}
	return outputs
}

// sharesQuery reports whether a statement reads a named query twice. Its plan then has one scan for both uses.
func sharesQuery(write *sql.Target) bool {
	var names []string
	uses := map[string]int{}
	syntax.Inspect(write.Statement.Tree, func(n syntax.Node) bool {
		switch x := n.(type) {
		case *syntax.CTE:
			names = append(names, strings.ToLower(x.Name.Text))
		case *syntax.Table:
			if len(x.Name.Parts) == 1 {
				uses[strings.ToLower(x.Name.Parts[0].Text)]++
			}
		}
		return true
	})
	return slices.ContainsFunc(names, func(name string) bool { return uses[name] > 1 })
}
