package audit

import (
	"maps"
	"slices"
	"strings"

	"headwater/ingest/sql/syntax"
)

// assignedStrings returns what Snowflake's SET gives to variables, by their names in lower case, given a text that is
// not folded yet. A value that is no string is empty.
func assignedStrings(text, dialect string) (all map[string]string) {
	const verb = "set"
	text = strings.TrimSpace(text)
	if dialect != "snowflake" || len(text) > maxName || !strings.EqualFold(text[:min(len(text), len(verb))], verb) {
		return nil
	}
	all = map[string]string{}
	for _, s := range syntax.Parse(text, syntax.Lookup(dialect)).Statements {
		set, ok := s.Body.(*syntax.Set)
		if !ok {
			continue
		}
		for _, a := range set.Assignments {
			for _, target := range a.Targets {
				var value string
				if literal, ok := a.Value.(*syntax.Literal); ok && literal.Kind == "STRING" && len(a.Targets) == 1 {
					value = literal.Value
				}
				all[strings.ToLower(target.In(text))] = value
			}
		}
	}
	return all
}

// maxVariables is how many names of tables a session keeps in variables.
const maxVariables = 100

// setVariables records which variables of a session name tables now. A string that names no known table may be a
// value, and is not kept.
func (t *turn) setVariables(e *execution, s *session) {
	if len(e.variables) == 0 {
		return
	}
	c := t.openCatalog()
	defer c.close()
	for variable, value := range e.variables {
		delete(s.Variables, variable)
		a, names := c.parse(e.database(), "SELECT 0 FROM "+value, nil, nil)
		if len(a.Inputs) != 1 || strings.ContainsAny(value, "' \\\t\n;(") || len(s.Variables) == maxVariables {
			continue
		}
		table, ok := names.DataStore(a.Inputs[0])
		_, isRecent := sessionCatalog{t, c, s, e}.recent(table)
		if ok && (isRecent || c.table(table).known) {
			if s.Variables == nil {
				s.Variables = map[string]string{}
			}
			s.Variables[variable] = value
		}
	}
}

// assignments returns the statements that set the variables which a text uses.
func (s *session) assignments(text string) (statements []string) {
	for _, variable := range slices.Sorted(maps.Keys(s.Variables)) {
		if strings.Contains(strings.ToLower(text), "$"+variable) {
			statements = append(statements, "SET "+variable+" = '"+s.Variables[variable]+"'")
		}
	}
	return statements
}
