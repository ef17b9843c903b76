package routines

import (
	"maps"
	"slices"
	"strings"

	"headwater/ingest"
	"headwater/ingest/sql"
	"headwater/ingest/sql/syntax"
	"headwater/internal/mention"
	"headwater/internal/problem"
)

// A procedure is a routine that stores the values of its parameters, or passes them on.
type procedure struct {
	name string
	// fills has the tables that get the values, and passesTo the routines.
	fills, passesTo []string
}

// A call passes values from tables to a routine.
type call struct {
	name   string
	offset int
	reads  []string
}

// callsOf returns the calls of an analysis whose arguments come from stored tables.
func callsOf(a *sql.Analysis) (calls []call) {
	if len(a.ProcedureCalls) == 0 {
		return nil
	}
	sources := map[*sql.Table][]*sql.Table{}
	for _, t := range a.Targets {
		if t.Table.Temporary {
			sources[t.Table] = append(sources[t.Table], t.Inputs...)
		}
	}
	for _, c := range a.ProcedureCalls {
		found := call{name: c.Name, offset: int(c.Start)}
		visited := map[*sql.Table]bool{}
		for queue := slices.Clone(c.Inputs); len(queue) > 0; queue = queue[1:] {
			if t := queue[0]; !visited[t] && t.Temporary {
				queue = append(queue, sources[t]...)
			} else if !visited[t] {
				found.reads = append(found.reads, t.String())
			}
			visited[queue[0]] = true
		}
		if found.reads != nil {
			calls = append(calls, found)
		}
	}
	return calls
}

// proceduresOf returns the routines of an analysis that store their parameters or pass them on.
func proceduresOf(a *sql.Analysis) (list []procedure) {
	var analyzed map[*syntax.Statement]*sql.Statement
	for _, s := range a.Statements {
		b, ok := s.Tree.Body.(*syntax.Block)
		if !ok || b.Kind != "PROCEDURE" && b.Kind != "FUNCTION" || len(b.Params) == 0 {
			continue
		}
		if analyzed == nil {
			analyzed = map[*syntax.Statement]*sql.Statement{}
			for _, s := range a.Statements {
				analyzed[s.Tree] = s
			}
		}
		t := tracer{text: a.Text, analyzed: analyzed, carriers: map[string]bool{}, fills: map[string]bool{}, passesTo: map[string]bool{}}
		for _, p := range b.Params[:b.Parameters] {
			t.carriers[strings.ToLower(p.Text)] = true
		}
		// A loop may use a variable before the statement that sets it.
		t.trace(b)
		t.trace(b)
		if len(t.fills)+len(t.passesTo) > 0 {
			list = append(list, procedure{lastPart(b.Name), slices.Sorted(maps.Keys(t.fills)), slices.Sorted(maps.Keys(t.passesTo))})
		}
	}
	return list
}

// A tracer finds where the values of the parameters of one routine may go. It tells neither the parameters nor the columns apart.
type tracer struct {
	text     string
	analyzed map[*syntax.Statement]*sql.Statement
	// carriers has the parameters, and the variables and temporary tables that get their values, in lower case.
	carriers        map[string]bool
	fills, passesTo map[string]bool
}

func (t *tracer) trace(b *syntax.Block) {
	for _, s := range b.Statements {
		switch x := s.Body.(type) {
		case nil:
		case *syntax.Block:
			if x.Kind != "PROCEDURE" && x.Kind != "FUNCTION" {
				t.trace(x)
			}
		case *syntax.Other:
			name, arguments := syntax.SplitCall(x.In(t.text))
			isCarrier := func(w string) bool { return t.carriers[strings.ToLower(w)] || t.carriers["@"+strings.ToLower(w)] }
			if name != "" && slices.ContainsFunc(word.FindAllString(arguments, -1), isCarrier) {
				t.passesTo[strings.ToLower(name)] = true
			}
		default:
			if t.usesValue(x) {
				t.addResults(s)
			}
		}
	}
}

// addResults adds what a statement sets, writes and calls.
func (t *tracer) addResults(s *syntax.Statement) {
	carry := func(names ...syntax.Name) {
		for _, n := range names {
			if len(n.Parts) > 0 {
				t.carriers[strings.ToLower(n.Parts[0].Text)] = true
			}
		}
	}
	pass := func(e syntax.Expr) {
		if c, ok := e.(*syntax.Call); ok {
			t.passesTo[lastPart(c.Name)] = true
		}
	}
	switch x := s.Body.(type) {
	case *syntax.Set:
		for _, a := range x.Assignments {
			carry(a.Targets...)
			pass(a.Value)
		}
	case *syntax.QueryStatement:
		carry(x.Variables...)
		if sel, ok := x.Query.Body.(*syntax.Select); ok {
			if sel.Into != nil {
				carry(sel.Into.Name)
			}
			for _, item := range sel.Items {
				pass(item.Expr)
				if op, ok := item.Expr.(*syntax.Op); ok && len(op.Args) == 2 { // SELECT @a = …
					t.carriers[nameOf(op.Args[0])] = true
				}
			}
		}
	}
	if analyzed := t.analyzed[s]; analyzed != nil {
		for _, target := range analyzed.Targets {
			if table := target.Table; table.Temporary {
				t.carriers[strings.ToLower(table.Name)] = true
			} else if table.Kind != sql.QueryTable {
				t.fills[table.String()] = true
			}
		}
	}
}

// usesValue reports whether a statement uses a carrier other than to choose rows. Most loads take a date or the like for that, and
// their sources are whole without it.
func (t *tracer) usesValue(statement syntax.Node) (found bool) {
	ignored := map[syntax.Node]bool{}
	syntax.Inspect(statement, func(n syntax.Node) bool {
		switch x := n.(type) {
		case *syntax.Select:
			ignored[x.Where], ignored[x.Having] = true, true
		case *syntax.Update:
			ignored[x.Where] = true
		case *syntax.Delete:
			return false
		case *syntax.Join:
			ignored[x.On] = true
		case *syntax.Merge:
			ignored[x.On] = true
		case syntax.Expr:
			if ignored[x] {
				return false
			}
		}
		if name := nameOf(n); name != "" && t.carriers[name] {
			found = true
		}
		return !found
	})
	return found
}

// nameOf returns the variable, record, collection or table that a node may name, in lower case, or an empty string.
func nameOf(n syntax.Node) string {
	var parts []syntax.Ident
	switch x := n.(type) {
	case *syntax.Variable:
		name, _, _ := strings.Cut(x.Name, ".")
		return strings.ToLower(name)
	case *syntax.Ref:
		parts = x.Parts
	case *syntax.Call:
		parts = x.Name.Parts
	case *syntax.Star:
		parts = x.Qualifier
	case *syntax.Table:
		return lastPart(x.Name)
	}
	if len(parts) == 0 {
		return ""
	}
	return strings.ToLower(parts[0].Text)
}

// unreadCalls returns a part for each call of a script that passes values from tables to a routine which stores them, directly or
// through others. Calls that are alike count once.
func (x *Index) unreadCalls(where string, s Script, lineOf func(offset int) int) (parts []ingest.Unread) {
	reported := map[string]bool{}
	for _, c := range s.calls {
		var fills []string
		visit([]string{c.name}, func(name string) (next []string) {
			for _, p := range x.procedures[name] {
				fills, next = append(fills, p.fills...), append(next, p.passesTo...)
			}
			return next
		})
		if fills == nil {
			continue
		}
		fills = slices.Compact(slices.Sorted(slices.Values(fills)))
		reason := problem.ThroughParameters.New(strings.Join(c.reads, ", "), strings.Join(fills, ", "), c.name)
		if reported[reason.String()] {
			continue
		}
		reported[reason.String()] = true
		u := ingest.Unread{Where: where, Line: lineOf(c.offset), Extent: ingest.UnreadInPart}.Because(reason)
		for _, table := range c.reads {
			u.Mentions.Add(mention.Named(table, mention.Reads))
		}
		for _, table := range fills {
			u.Mentions.Add(mention.Named(table, mention.Writes))
		}
		parts = append(parts, u)
	}
	return parts
}
