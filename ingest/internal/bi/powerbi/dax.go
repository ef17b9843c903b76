package powerbi

import (
	"regexp"
	"slices"
	"strings"

	"headwater/graph"
)

const bracketed = `\[(?:[^\]]|\]\])*\]`

// daxToken matches a comment, a string, a function with its parenthesis, a table with or without a column, a column alone, or
// punctuation. What follows a column after a dot is a part of its date.
var daxToken = regexp.MustCompile(`(?://|--).*|/\*(?s:.*?)\*/|"(?:[^"]|"")*"|([\pL_][\pL\d_.]*)\s*\(|` +
	`(?:(` + quotedName + `)\s*|([\pL_][\pL\d_]*))?(` + bracketed + `)(?:\.` + bracketed + `)?|(` + quotedName + `|[\pL_][\pL\d_]*)|[(){},]`)

// A use is a reference in DAX: to a table, to a column or a measure, or to both.
type use struct {
	table, name string
	how         graph.Kinds
	// isQuoted is set if table is in quotes, which a variable can't be.
	isQuoted bool
	// isCounted is set if it is within a function that only counts. function is the innermost one.
	isCounted bool
	function  string
	// within has the names that functions such as ADDCOLUMNS give to the expressions around it.
	within []string
	// projected has the columns of the current row, if that comes from SELECTCOLUMNS. They hide those of the model.
	projected []string
	// variables has those in whose definitions it is, in lower case. isVariable is set if table is the name of one.
	variables  []string
	isVariable bool
}

var (
	aggregating = regexp.MustCompile(`^(SUM|AVERAGE|MIN|MAX|MEDIAN|PRODUCT|CONCATENATE|GEOMEAN|COUNT|PERCENTILE|STDEV|VAR)[AX]?(\.\w+)?$|COUNT`)
	// iterating matches the functions that evaluate their further arguments for each row of the first.
	iterating = regexp.MustCompile(`^(\w{3,}X(\.\w+)?|FILTER|ADDCOLUMNS|SELECTCOLUMNS|TOPN|SAMPLE)$`)
	// takingRows are the functions that take a table and nothing else.
	takingRows = []string{"COUNTROWS", "ALL", "ALLSELECTED", "VALUES", "DISTINCT", "RELATEDTABLE"}
	// keepingColumns are the functions whose result has the columns of their first argument. Parentheses have no name.
	keepingColumns = []string{"", "FILTER", "DISTINCT", "CALCULATETABLE", "ADDCOLUMNS", "UNION", "EXCEPT", "INTERSECT",
		"TOPN", "SAMPLE"}
	// countingFirst are the functions whose table follows a number of rows. The table counts as their first argument.
	countingFirst = []string{"TOPN", "SAMPLE"}
	// filtering are the functions whose arguments after the first only select rows.
	filtering = []string{"CALCULATE", "CALCULATETABLE", "FILTER", "TOTALYTD", "TOTALQTD", "TOTALMTD", "LOOKUPVALUE"}
)

// usesOf returns the references in a formula, and the names that it gives to columns of its own.
func usesOf(formula string) (uses []use, own []string) {
	uses, own, _ = scanFormula(formula)
	return uses, own
}

// A unionBranch is an argument of UNION. columns is nil unless the formula names them. hasUses is set unless it has
// only constants.
type unionBranch struct {
	columns []string
	hasUses bool
}

// unionsIn returns the arguments of each UNION in a formula.
func unionsIn(formula string) (unions [][]unionBranch) {
	if unionCall.MatchString(formula) {
		_, _, unions = scanFormula(formula)
	}
	return unions
}

func scanFormula(formula string) (uses []use, own []string, unions [][]unionBranch) {
	type call struct {
		use
		// outer is how the arguments begin. name is that which the argument before has given.
		outer use
		name  string
		// names are all that it has given.
		names []string
		// rows has the projected columns of its first argument. isPastFirst is set after that.
		rows        []string
		isPastFirst bool
		// arguments are those that have ended. The current one has the columns last, and begins at uses[firstUse].
		arguments []unionBranch
		last      []string
		firstUse  int
	}
	open := []call{{use: use{how: graph.Transformation}}}
	defined, followsVar := map[string]bool{}, false
	held := map[string][]string{} // the projected columns of variables
	endArgument := func(c *call) {
		c.arguments = append(c.arguments, unionBranch{c.last, len(uses) > c.firstUse})
		c.last, c.firstUse = nil, len(uses)
	}
	yield := func(to *call, columns []string) {
		to.last = columns
		if len(to.variables) > len(to.outer.variables) {
			held[to.variables[len(to.variables)-1]] = columns
		} else if !to.isPastFirst {
			to.rows = columns
			if iterating.MatchString(to.function) {
				to.projected = columns
			}
		}
	}
	for _, m := range daxToken.FindAllStringSubmatch(formula, -1) {
		inner := &open[len(open)-1]
		word := strings.ToLower(m[1] + m[5])
		if word == "return" {
			inner.variables = inner.outer.variables
		}
		switch token := m[0]; {
		case word == "return" && m[5] != "":
		case word == "var" && m[5] != "":
			followsVar = true
		case followsVar && m[5] != "":
			defined[word], followsVar = true, false
			delete(held, word)
			inner.variables = append(slices.Clip(inner.outer.variables), word)
		case token[0] == '"':
			inner.name = strings.Trim(unquote(token, `"`), "[]")
			own = append(own, strings.ToLower(inner.name))
		case m[1] != "" || token == "(" || token == "{":
			u := inner.use
			if u.function = strings.ToUpper(m[1]); aggregating.MatchString(u.function) && u.function != "CONCATENATE" && u.how != graph.Conditional {
				u.how, u.isCounted = graph.Aggregation, u.isCounted || strings.Contains(u.function, "COUNT")
			}
			if iterating.MatchString(u.function) {
				u.projected = nil
			}
			open = append(open, call{use: u, outer: u, firstUse: len(uses)})
		case token == ")" || token == "}":
			if inner.function == "UNION" {
				endArgument(inner)
				unions = append(unions, inner.arguments)
			}
			open = open[:max(1, len(open)-1)]
			if outer := &open[len(open)-1]; inner.function == "SELECTCOLUMNS" || inner.function == "ROW" {
				yield(outer, inner.names)
			} else if slices.Contains(keepingColumns, inner.function) {
				yield(outer, inner.rows)
			}
		case token == ",":
			endArgument(inner)
			inner.within = inner.outer.within
			inner.isPastFirst = len(inner.arguments) > 1 || !slices.Contains(countingFirst, inner.function)
			if inner.name != "" {
				inner.names = append(inner.names, strings.ToLower(inner.name))
				inner.within, inner.name = append(slices.Clip(inner.within), strings.ToLower(inner.name)), ""
			}
			if slices.Contains(filtering, inner.function) {
				inner.how = graph.Conditional
			}
		case m[4] != "" || m[5] != "":
			u := inner.use
			u.table, u.isQuoted = unquote(m[2]+m[3]+m[5], "'"), token[0] == '\''
			if u.isVariable = defined[word]; u.isVariable {
				yield(inner, held[word])
			}
			if m[4] != "" {
				u.name = strings.ReplaceAll(m[4][1:len(m[4])-1], "]]", "]")
			}
			uses = append(uses, u)
		}
	}
	return uses, own, unions
}

// usesIn returns the references in the part of a formula that has a name, and in the variables that this needs. Without a name it returns all.
func usesIn(name string, all []use) (uses []use) {
	needed := map[string]bool{}
	for _, u := range slices.Backward(all) { // a variable is defined before it is used
		if name == "" || slices.Contains(u.within, name) || slices.ContainsFunc(u.variables, func(v string) bool { return needed[v] }) {
			uses = append(uses, u)
			if u.isVariable {
				needed[strings.ToLower(u.table)] = true
			}
		}
	}
	slices.Reverse(uses)
	return uses
}

// needsTable reports whether the name in a reference can only be that of a table.
func (u use) needsTable() bool {
	return u.isQuoted || u.table != "" && !u.isVariable && slices.Contains(takingRows, u.function)
}
