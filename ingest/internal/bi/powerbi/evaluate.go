package powerbi

import (
	"regexp"
	"slices"
	"strings"

	"headwater/graph"
	"headwater/ingest/internal/bi"
	"headwater/internal/problem"
)

// describesModel matches DAX whose rows are the objects of the model.
var describesModel = regexp.MustCompile(`(?i)\bINFO\.[\w.]+\s*\(`)

// calculatedColumn returns a column of a calculated table. Its source is a column of another table, or a name that the
// formula gives.
func (m *model) calculatedColumn(t *table, source string) bi.Value {
	from, column, ok := strings.Cut(strings.TrimSuffix(source, "]"), "[")
	if ok && m.tables[strings.ToLower(unquote(from, "'"))] != nil {
		if other := m.tables[strings.ToLower(unquote(from, "'"))]; other != t {
			return m.inherited(t, other, column)
		}
	}
	name := strings.ToLower(strings.Trim(source[max(0, strings.IndexByte(source, '[')):], "[]"))
	if _, own := usesOf(t.formula); !slices.Contains(own, name) {
		name = ""
	}
	v := m.evaluate(t.formula, nil, name).Value
	if name != "" && !isAligned(t.formula, name) {
		v.Doubt(problem.UnionByPosition.New(t.name))
	}
	return v
}

// isAligned reports whether all branches of each UNION that read the model give a name to the same column, or none
// does.
func isAligned(formula, name string) bool {
	for _, branches := range unionsIn(formula) {
		first := slices.Index(branches[0].columns, name)
		for _, b := range branches[1:] {
			if b.hasUses && slices.Index(b.columns, name) != first {
				return false
			}
		}
	}
	return true
}

// takesWholeTable reports whether a UNION puts the rows of a table under columns that the formula has named.
func takesWholeTable(formula string) bool {
	isWhole := func(b unionBranch) bool { return b.hasUses && b.columns == nil }
	return slices.ContainsFunc(unionsIn(formula), func(branches []unionBranch) bool {
		return branches[0].columns != nil && slices.ContainsFunc(branches[1:], isWhole)
	})
}

var unionCall = regexp.MustCompile(`(?i)\bUNION\s*\(`)

// inherited returns a column that a calculated table takes from another. The model names only the first table of a
// union.
func (m *model) inherited(t, from *table, column string) bi.Value {
	_, v := m.expand(t.formula)
	v.Add(m.field(from, column).Value, graph.Identity)
	var further []string
	for _, at := range unionCall.FindAllStringIndex(t.formula, maxNesting) {
		branches, _ := splitArguments(t.formula[at[1]:])
		further = append(further, branches[1:]...)
	}
	for _, branch := range further {
		uses, _ := usesOf(branch)
		switch {
		case len(uses) == 0: // it has constants
		case len(uses) == 1 && uses[0].name != "":
			v.Add(m.evaluate(branch, nil, "").Value, graph.Identity)
		default:
			other := m.tables[strings.ToLower(uses[0].table)]
			if other != nil && other.definitions[strings.ToLower(column)] != nil {
				v.Add(m.field(other, column).Value, graph.Identity)
			}
			v.Doubt(problem.UnionByPosition.New(t.name))
		}
	}
	return v
}

// evaluate returns the value of DAX in a table, which may be nil. If only is not empty, it is that of the part which
// has this name.
func (m *model) evaluate(formula string, in *table, only string) *field {
	formula, doubts := m.expand(formula)
	uses, own := usesOf(formula)

	// A column without its table is looked for in those that are near. Functions go through the rows of those that are
	// iterated.
	near, iterated := []*table{in}, []*table(nil)
	for _, u := range uses {
		t := m.tables[strings.ToLower(u.table)]
		near = append(near, t)
		if u.name == "" {
			iterated = append(iterated, t)
		}
	}

	f := &field{Value: doubts}
	for _, u := range usesIn(only, uses) {
		key, t := strings.ToLower(u.name), m.tables[strings.ToLower(u.table)]
		has := func(t *table) bool { return t != nil && t.definitions[key] != nil }
		used := &field{}
		switch i := slices.IndexFunc(near, has); {
		case u.name == "" && t == nil && !u.isVariable && m.calendars[strings.ToLower(u.table)] != nil:
			used = m.calendar(u.table)
		case u.needsTable() && t == nil && m.measures[key] == nil:
			used = unknown(problem.SemanticModelLacksTable.New(u.table))
		case u.name == "" && t == nil: // a variable or a keyword
		case u.name == "":
			used = m.whole(t, u.function == "COUNTROWS" || u.isCounted && slices.Contains(takingRows, u.function))
			used.Add(m.implicitColumns(t, u, formula), graph.Identity)
		case u.function == "DETAILROWS" && m.measures[key] != nil:
			used = m.detailRows(m.measures[key], key)
		case t != nil:
			used = m.field(t, u.name)
			if strings.Contains(formula, u.name+"].[") {
				f.Add(t.variationDoubts(u.name), graph.Identity)
			}
		case has(in) && takingColumn[strings.ToLower(u.function)]:
			used = m.field(in, u.name)
		case m.measures[key] != nil:
			used = m.field(m.measures[key], u.name)
		case generatedColumn.MatchString(key) && generator.MatchString(formula) && !has(in) &&
			!slices.ContainsFunc(iterated, has) && (key == only || !slices.Contains(own, key)):
			if only != "" {
				used = m.generatorOf(uses)
			}
		case slices.Contains(own, key) && i < 0, slices.Contains(u.projected, key):
			if only == "" && takesWholeTable(formula) {
				f.Doubt(problem.UnionByPosition.New("a table in the formula"))
			}
			if only != "" && key != only && m.nesting < maxNesting { // it builds on another column of the same formula
				m.nesting += maxNesting / 10
				used = m.evaluate(formula, in, key)
				m.nesting -= maxNesting / 10
			}
		case i >= 0:
			// It may be that of the row, or of any table that a function goes through.
			used.add(m.field(near[i], u.name), graph.Identity)
			for _, t := range iterated {
				if has(t) {
					used.add(m.field(t, u.name), graph.Identity)
				}
			}
		default:
			used = unknown(problem.ColumnOrMeasureMissing.New(strings.TrimPrefix(u.table+" "+u.name, " ")))
		}
		if u.isCounted {
			used = &field{used.Counted(), used.tables}
		}
		f.add(used, u.how)
	}
	return f
}

var (
	// generator matches what makes a table of values, and generatedColumn the columns that this has.
	generator       = regexp.MustCompile(`(?i)\b(CALENDAR|CALENDARAUTO|GENERATESERIES)\s*\(|\{`)
	generatedColumn = regexp.MustCompile(`^(date|value\d*)$`)
)

// generatorOf returns the columns that bound a generated one: those in a formula that belong to no named part.
func (m *model) generatorOf(uses []use) *field {
	f := &field{}
	for _, u := range uses {
		if t := m.tables[strings.ToLower(u.table)]; t != nil && u.name != "" && len(u.within) == 0 {
			f.add(m.field(t, u.name), u.how)
		}
	}
	return f
}

// whole returns a table as a field. It has sources only if its rows are counted.
func (m *model) whole(t *table, isCounted bool) *field {
	f := &field{tables: map[*table]bool{t: true}}
	if !isCounted {
		return f
	}
	f.Add(m.aggregated(t, ""), graph.Identity)
	for _, r := range m.partitionsOf(t) {
		f.Add(r.Tables(), graph.Identity)
	}

	// A calculated table has the rows of what its own columns come from.
	for _, column := range t.all("column") {
		if t.formula != "" && column.value == "" {
			f.Add(m.field(t, column.name).Value, graph.Identity)
		}
	}
	return f
}
