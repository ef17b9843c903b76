package sql

import (
	"regexp"
	"slices"
	"strings"

	"headwater/ingest/sql/syntax"
)

// afterName matches what follows the name of a record: a field, or else a type or a keyword.
var afterName = regexp.MustCompile(`^"?(?:\s*\.\s*"?([\pL\d_]+)|\s+(?:[\pL\d_"]+\.)*"?([\pL\d_]+))?`)

// usedFields returns the fields that a routine uses of the record that a flow fills, as in SELECT * INTO r … r.x. isAll
// is false if the flow fills none, or the record is also used as a whole. The parser skips statements such as RAISE, so
// this looks at the text.
func (r *resolver) usedFields(f *Target) (fields []string, isAll bool) {
	x, ok := f.Statement.Tree.Body.(*syntax.QueryStatement)
	if !ok || len(x.Variables) != 1 || len(x.Variables[0].Parts) != 1 {
		return nil, false
	}
	name := x.Variables[0].Parts[0].Text
	at := slices.IndexFunc(r.analysis.Script.Statements, func(s *syntax.Statement) bool {
		return s.Range().Start <= x.Start && x.End <= s.Range().End
	})
	if at < 0 {
		return nil, false
	}
	routine := r.analysis.Script.Statements[at]
	targets, isParameter := queryTargets(routine, name)
	if isParameter { // the caller gets it
		return nil, false
	}

	// Any other place with the bare name must declare it, with a type that adapts to the columns of the query.
	adapts := func(typ string) bool {
		isOfInput := len(f.Inputs) == 1 && strings.EqualFold(f.Inputs[0].Name, typ)
		return isOfInput || strings.EqualFold(typ, "record")
	}
	span, isDeclared := routine.Range(), false
	r.steps += int(span.End - span.Start)
	for _, word := range anyWord.FindAllStringIndex(span.In(r.text), -1) {
		start, end := span.Start+int32(word[0]), span.Start+int32(word[1])
		if !strings.EqualFold(r.text[start:end], name) || targets[start] {
			continue
		}
		next := afterName.FindStringSubmatch(r.text[end:span.End])
		switch {
		case next[1] != "":
			fields = append(fields, next[1])
		case adapts(next[2]):
			isDeclared = true
		default:
			return nil, false
		}
	}
	return fields, isDeclared
}

var anyWord = regexp.MustCompile(`[\pL\d_]+`)

// queryTargets returns the offsets at which the queries of a routine name a variable as their target.
func queryTargets(routine *syntax.Statement, variable string) (offsets map[int32]bool, isParameter bool) {
	offsets = map[int32]bool{}
	syntax.Inspect(routine, func(n syntax.Node) bool {
		switch x := n.(type) {
		case *syntax.Block:
			isParameter = isParameter || containsIdent(x.Params[:x.Parameters], variable)
		case *syntax.QueryStatement:
			for _, name := range x.Variables {
				offsets[name.Start] = true
			}
		}
		return true
	})
	return offsets, isParameter
}
