package routines

import (
	"regexp"
	"strings"

	"headwater/ingest/sql/syntax"
)

// outputArgument matches a variable that T-SQL lets a procedure set, and anyArgument one that CALL may.
var (
	outputArgument = regexp.MustCompile(`(?i)(@\w+)\s+out(?:put)?\b`)
	anyArgument    = regexp.MustCompile(`(@?\w+)\s*[,)]`)
)

// passedBy returns the procedure that a statement calls, if any, and the variables that this may set, in lower case.
func (o *origins) passedBy(body syntax.Body) (callee string, variables []string) {
	switch x := body.(type) {
	case *syntax.Other:
		name, arguments := syntax.SplitCall(code(x, o.text))
		pattern := outputArgument
		if x.Verb == "CALL" {
			pattern = anyArgument
		}
		for _, m := range pattern.FindAllStringSubmatch(arguments, -1) {
			variables = append(variables, strings.ToLower(m[1]))
		}
		callee = strings.ToLower(name)
	case *syntax.Set:
		if x.Name != "CALL" || len(x.Assignments) != 1 {
			break
		}
		if call, ok := x.Assignments[0].Value.(*syntax.Call); ok {
			callee = lastPart(call.Name)
			for _, argument := range call.Args {
				variables = append(variables, nameOf(argument))
			}
		}
	}
	return callee, variables
}

// addOutputs records the tables and the calls from which a procedure sets its parameters. Its variables must still be visible.
func (o *origins) addOutputs(procedure *syntax.Block) {
	f := function{name: lastPart(procedure.Name)}
	if o.steps > maxSteps {
		o.outputs = append(o.outputs, function{f.name, readsIn(procedure, code(procedure, o.text)), callsIn(procedure)})
		return
	}
	var setters []*origin
	for _, p := range procedure.Params[:procedure.Parameters] {
		setters = append(setters, o.variable(strings.ToLower(p.Text)).from...)
	}
	for _, x := range o.upstream(setters) {
		if x.statement != nil {
			f.reads.Add(readsIn(x.statement, code(x.statement, o.text)).Tables...)
			f.calls = append(f.calls, x.calls...)
		}
	}
	if len(f.reads.Tables)+len(f.calls) > 0 {
		o.outputs = append(o.outputs, f)
	}
}
