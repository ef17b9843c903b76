package program

import (
	"strings"

	"headwater/ingest/internal/program/syntax"
)

// A StringAssignment sets a variable to a string literal, on lines that have no other code.
type StringAssignment struct {
	// Text has the name of a variable wherever the literal has its value.
	Text        string
	First, Last int
}

// StringAssignments returns those of a Python program, whether or not they run. It returns none if the program exceeds
// a limit.
func StringAssignments(code string) (list []StringAssignment) {
	file, err := syntax.Parse(syntax.Python, code)
	if err != nil {
		return nil
	}
	var all []StringAssignment
	hasOtherCode := map[int]bool{}
	syntax.Inspect(file.Body, func(n syntax.Node) bool {
		if x, ok := n.(*syntax.Assign); ok && x.Op == "" && len(x.Targets) == 1 {
			_, isVariable := x.Targets[0].(*syntax.Name)
			if text, last, ok := literalText(x.Value); ok && isVariable && last >= x.Line() {
				all = append(all, StringAssignment{text, x.Line(), last})
				return false
			}
		}
		if _, isBlock := n.(*syntax.Block); !isBlock {
			hasOtherCode[n.Line()] = true
		}
		return true
	})

	for i, a := range all {
		followsAnother := i > 0 && all[i-1].Last >= a.First
		precedesAnother := i+1 < len(all) && all[i+1].First <= a.Last
		isBesideCode := hasOtherCode[a.First] || hasOtherCode[a.Last]
		if !followsAnother && !precedesAnother && !isBesideCode {
			list = append(list, a)
		}
	}
	return list
}

// literalText returns the text and the last line of a string literal that has nothing but variables in it. For
// a variable, it returns its name and 0.
func literalText(n syntax.Node) (text string, last int, ok bool) {
	switch x := n.(type) {
	case *syntax.String:
		return x.Text, x.Last, true
	case *syntax.Name:
		return x.ID, 0, true
	case *syntax.Attribute:
		return literalText(x.X)
	case *syntax.Field:
		return literalText(x.X)
	case *syntax.Format:
		var b strings.Builder
		for _, part := range x.Parts {
			text, _, ok := literalText(part)
			if !ok {
				return "", 0, false
			}
			b.WriteString(text)
		}
		return b.String(), x.Last, true
	}
	return "", 0, false
}
