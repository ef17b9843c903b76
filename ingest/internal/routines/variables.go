package routines

import (
	"slices"
	"strings"

	"headwater/ingest/sql"
	"headwater/ingest/sql/syntax"
)

// An origin is a statement or a variable, with where its values may come from.
type origin struct {
	// calls are functions, and cursors those of packages whose queries are not known.
	calls, cursors []string
	// from has the variables that a statement uses, or the statements that set a variable.
	from []*origin
	// statement is nil for a variable.
	statement *syntax.Statement
}

// origins links the statements of a script through its variables. Any statement that sets a variable counts for all its uses.
type origins struct {
	text string
	of   map[*syntax.Statement]*origin
	// outputs has the procedures that set their parameters. For a caller they are like functions.
	outputs []function
	// visible has the variables by their names in lower case, the innermost last.
	visible map[string][]*origin
	// unknown has the names of what the analysis could not read, by their offsets.
	unknown map[int32]string
	// all has the calls and cursors of all assignments. steps counts the origins that have been looked at.
	all   origin
	steps int
}

// maxSteps bounds the search in one script, which is quadratic. Beyond it, any assignment is taken to reach any use of a variable.
const maxSteps = 5_000_000

func newOrigins(a *sql.Analysis) *origins {
	o := &origins{text: a.Text, of: map[*syntax.Statement]*origin{}, visible: map[string][]*origin{}, unknown: map[int32]string{}}
	for _, u := range a.Unresolved {
		if u.IsForeign() {
			o.unknown[u.Start] = u.Name
		}
	}
	o.addStatements(a.Script.Statements)
	o.all.calls, o.all.cursors = sortedSet(o.all.calls), sortedSet(o.all.cursors)
	return o
}

func (o *origins) addStatements(statements []*syntax.Statement) {
	for _, s := range statements {
		switch x := s.Body.(type) {
		case nil:
		case *syntax.Block:
			o.addBlock(x)
		default:
			o.addStatement(s)
		}
	}
}

func (o *origins) addBlock(b *syntax.Block) {
	for _, p := range b.Params {
		name := strings.ToLower(p.Text)
		o.visible[name] = append(o.visible[name], &origin{})
	}
	o.addStatements(b.Statements)
	if b.Kind == "PROCEDURE" {
		o.addOutputs(b)
	}
	if b.Kind == "DECLARE" { // its variables remain visible
		return
	}
	for _, p := range b.Params {
		name := strings.ToLower(p.Text)
		o.visible[name] = o.visible[name][:len(o.visible[name])-1]
	}
}

// variable returns the innermost variable with a name, or nil.
func (o *origins) variable(name string) *origin {
	if all := o.visible[name]; len(all) > 0 {
		return all[len(all)-1]
	}
	return nil
}

func (o *origins) addStatement(s *syntax.Statement) {
	callee, passed := o.passedBy(s.Body)
	assigned := append(assignedBy(s.Body), passed...)
	if len(o.visible) == 0 && len(assigned) == 0 {
		return
	}
	own := &origin{statement: s}
	o.of[s] = own
	syntax.Inspect(s, func(n syntax.Node) bool {
		if v := o.variable(nameOf(n)); v != nil && callee == "" {
			own.from = append(own.from, v)
		}
		return true
	})
	if len(assigned) == 0 {
		return
	}

	own.calls = callsIn(s)
	if callee != "" {
		own.calls = []string{callee}
	}
	if x, ok := s.Body.(*syntax.Set); ok && x.Name == "FETCH" {
		for _, a := range x.Assignments {
			if name, ok := o.unknown[a.Start]; ok {
				own.cursors = append(own.cursors, strings.ToLower(name))
			}
		}
	}
	o.all.calls, o.all.cursors = append(o.all.calls, own.calls...), append(o.all.cursors, own.cursors...)
	for _, name := range assigned {
		if o.variable(name) == nil && strings.HasPrefix(name, "@") { // MySQL's need no declaration
			o.visible[name] = []*origin{{}}
		}
		if v := o.variable(name); v != nil {
			v.from = append(v.from, own)
		}
	}
}

// assignedBy returns the names that a statement sets, in lower case. That of SELECT … INTO may be a table.
func assignedBy(body syntax.Body) (names []string) {
	add := func(targets ...syntax.Name) {
		for _, n := range targets {
			if len(n.Parts) > 0 {
				names = append(names, strings.ToLower(n.Parts[0].Text))
			}
		}
	}
	switch x := body.(type) {
	case *syntax.Set:
		for _, a := range x.Assignments {
			add(a.Targets...)
		}
	case *syntax.QueryStatement:
		add(x.Variables...)
		if x.Query == nil {
			break
		}
		if sel, ok := x.Query.Body.(*syntax.Select); ok {
			if sel.Into != nil {
				add(sel.Into.Name)
			}
			for _, item := range sel.Items { // SELECT @a = …
				op, ok := item.Expr.(*syntax.Op)
				if ok && len(op.Args) == 2 && slices.Contains([]string{"=", ":=", "+="}, op.Op) && strings.HasPrefix(nameOf(op.Args[0]), "@") {
					names = append(names, nameOf(op.Args[0]))
				}
			}
		}
	}
	return names
}

// reaching returns the functions and the unknown cursors whose values reach some statements through variables, sorted.
func (o *origins) reaching(statements []*syntax.Statement) (calls, cursors []string) {
	var queue []*origin
	for _, s := range statements {
		if own := o.of[s]; own != nil && len(own.from) > 0 {
			queue = append(queue, own)
		}
	}
	if len(queue) > 0 && o.steps > maxSteps {
		return slices.Clip(o.all.calls), o.all.cursors
	}
	for _, x := range o.upstream(queue) {
		calls, cursors = append(calls, x.calls...), append(cursors, x.cursors...)
	}
	return sortedSet(calls), sortedSet(cursors)
}

// upstream returns some origins, and all that their values come from.
func (o *origins) upstream(queue []*origin) (all []*origin) {
	visited := map[*origin]bool{}
	for ; len(queue) > 0; queue = queue[1:] {
		o.steps++
		if x := queue[0]; !visited[x] {
			visited[x], queue = true, append(queue, x.from...)
			all = append(all, x)
		}
	}
	return all
}

func sortedSet(names []string) []string {
	slices.Sort(names)
	return slices.Compact(names)
}
