package program

import (
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"headwater/ingest/internal/program/eval"
	"headwater/internal/problem"
)

// ParameterTable is the one from which the Statement of a Transfer selects its parameters.
const ParameterTable = "headwater_parameters"

// A Parameter is a column of ParameterTable.
type Parameter struct {
	Name string
	// From has indexes of Transfer.From. Key is the position or the name of a field of the only one, or nil if it is
	// computed by code that is not followed.
	From []int
	Key  any
}

var (
	// parameterToken matches a placeholder, or text in which there is none. A group has its name or number.
	parameterToken = regexp.MustCompile(`(?s)'[^']*'|"[^"]*"|--[^\n]*|/\*.*?\*/|::|%%|%s|\?|%\((\w+)\)s|\B[:$](\w+)`)
	// wholeRow matches the placeholder of execute_values.
	wholeRow = regexp.MustCompile(`(?i)\bvalues\s+%s`)
)

// bind sets the Statement and the Parameters of a transfer, if it is known which value each placeholder gets.
func (c *connection) bind(t *Transfer, sql string, arguments []eval.Value) {
	m := c.r.m
	all := m.RowsOf(arguments...)
	row := c.r.parameterRow(arguments)
	if all == nil || row == nil {
		return
	}
	list, isList := row.(*eval.List)
	if isList && len(list.Items) > 0 {
		template := "(%s" + strings.Repeat(", %s", len(list.Items)-1) + ")"
		for _, v := range arguments {
			if text, ok := v.(string); ok {
				template = c.r.text(text)
			}
		}
		sql = wholeRow.ReplaceAllLiteralString(sql, "VALUES "+template)
	} else if wholeRow.MatchString(sql) {
		return
	}

	var parameters []Parameter
	used := map[any]bool{}
	sql = parameterToken.ReplaceAllStringFunc(sql, func(token string) string {
		match := parameterToken.FindStringSubmatch(token)
		name := match[1] + match[2]
		if name == "" && token != "%s" && token != "?" {
			return strings.ReplaceAll(token, "%%", "%")
		}
		var key any = len(parameters) // Oracle binds a list in order, whatever the placeholders are called
		if number, err := strconv.Atoi(name); err == nil && c.dialect != "oracle" {
			key = number - 1
		} else if err != nil && name != "" && !isList {
			key = name
		}
		used[key] = true
		v, p := m.Item(row, key), Parameter{Name: fmt.Sprint("headwater_", len(parameters))}
		for _, rows := range m.RowsOf(v) {
			p.From = append(p.From, slices.Index(all, rows))
		}
		if c.r.hasUnknownOrigin(v) {
			reach := Reach{Confined: Confined{Writes: c.filled}, ColumnsOnly: true}
			c.r.problemWithin(m.Line(), problem.ColumnOriginUnknown.New(), reach)
		}
		p.Key = eval.FieldOf(v)
		parameters = append(parameters, p)
		return "(SELECT " + p.Name + " FROM " + ParameterTable + ")"
	})
	isLost := func(p Parameter) bool { return slices.Contains(p.From, -1) }
	if (!isList || len(used) == len(list.Items)) && !slices.ContainsFunc(parameters, isLost) {
		t.Statement = Source{SQL: c.r.standalone(c.target, c.r.withoutSecrets(sql)), Dialect: c.dialect, Database: c.db}
		t.Parameters = parameters
	}
}

// parameterRow returns the list, dictionary or fetched row with the values for one run of a statement, or nil.
func (r *reader) parameterRow(arguments []eval.Value) eval.Value {
	at := slices.IndexFunc(arguments, func(v eval.Value) bool { return r.m.RowsOf(v) != nil })
	if at < 0 || r.m.RowsOf(arguments[at+1:]...) != nil {
		return nil
	}
	row := arguments[at]
	if many, ok := row.(*eval.List); ok && !many.Tuple && len(many.Items) == 1 {
		if eval.FieldOf(many.Items[0]) == nil {
			row = many.Items[0]
		}
	}
	switch x := row.(type) {
	case *eval.List:
		if _, isKnown := r.m.Items(x); isKnown {
			return x
		}
	case *eval.Dict:
		if !x.Open {
			return x
		}
	case *eval.Unknown:
		if x.Unchanged {
			return x
		}
	}
	return nil
}

var selectedParameter = regexp.MustCompile(`\(SELECT \w+ FROM ` + ParameterTable + `\)`)

// AsWritten returns a part of the Statement of a Transfer with placeholders for its parameters.
func AsWritten(sql string) string { return selectedParameter.ReplaceAllString(sql, "?") }
