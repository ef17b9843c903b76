package lookml

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"headwater/graph"
	"headwater/ingest/internal/bi"
	"headwater/internal/problem"
)

// A view is a table or a query with its fields.
type view struct {
	*model
	name     string
	declared *node
	// explore is set for a copy of the view that is bound to one, which calls it alias. original is set if that has the same table.
	explore  *explore
	alias    string
	original *view
	// block has all that it extends, and its refinements.
	block    *node
	database bi.Database
	relation bi.Relation
	// definitions has its fields by name, and values those that have been resolved.
	definitions map[string]*node
	values      map[string]*bi.Value
}

var fieldKeys = []string{"dimension", "dimension_group", "measure", "filter", "parameter"}

// maxNesting is through how many fields, views and explores a field may be computed.
const maxNesting = 200

// table returns the relation of the view.
func (v *view) table() bi.Relation {
	if v.original != nil {
		return v.original.table()
	}
	if v.relation != nil {
		return v.relation
	}
	v.relation = bi.Missing(problem.ViewCycle.New(v.name))
	if v.nesting++; v.nesting < maxNesting {
		v.relation = v.newRelation()
		v.relation = v.withTriggers(v.relation)
		for _, why := range v.block.problems {
			v.relation = alternatives{[]bi.Relation{v.relation}, why}
		}
		for _, why := range doubtsOf(v.block.get("derived_table"), v).Problems {
			v.relation = alternatives{[]bi.Relation{v.relation}, why}
		}
	}
	v.nesting--
	return v.relation
}

func (v *view) newRelation() bi.Relation {
	derived := v.block.get("derived_table")
	if table := v.block.get("sql_table_name"); table != nil && slices.Index(v.block.children, table) > slices.Index(v.block.children, derived) {
		derived = nil
	}
	switch array, isUnnested := v.array(); {
	case derived == nil && isUnnested:
		return elements{v.exploreOf(array.explore).evaluate(array.sql), v.name}
	case derived == nil && v.block.get("sql_table_name") == nil && v.block.missingBase != "":
		return bi.Missing(problem.BaseViewMissing.New(v.block.missingBase, v.name))
	case derived == nil && v.block.get("sql_table_name") == nil && unknownIn(v.block, v) != nil:
		return bi.Missing(doubtsOf(v.block, v).Problems[0])
	case derived == nil:
		return v.query("SELECT * FROM "+cmp.Or(v.block.value("sql_table_name"), v.name)+"\n", v.block.get("sql_table_name"))
	case derived.get("explore_source") != nil:
		return v.fromExplore(derived.get("explore_source"))
	case derived.get("sql") != nil:
		return v.query(derived.value("sql"), derived.get("sql"))
	}
	return bi.Missing(problem.ViewCustomSQL.New(v.name))
}

var (
	substitution = regexp.MustCompile(`\$\{\s*([\w.:]+)\s*\}`)
	constant     = regexp.MustCompile(`@\{(\w+)\}`)
)

// The names of the tables that stand for relations in SQL.
const (
	ownTable    = "looker_table"
	fieldsTable = "looker_fields"
	viewTable   = "looker_view_"
)

// withConstants returns a text with the values of the manifest's constants. These may have others.
func (p *project) withConstants(text string) string {
	const levels, longest = 3, 1 << 20
	for i := 0; i < levels && len(text) < longest && strings.Contains(text, "@{"); i++ {
		text = constant.ReplaceAllStringFunc(text, func(m string) string {
			if value, ok := p.constants[m[2:len(m)-1]]; ok {
				return value
			}
			return "x" + unknownValue
		})
	}
	return text
}

// query returns the relation of a derived table's SQL, with all branches of its Liquid.
func (v *view) query(text string, at *node) bi.Relation {
	inner := map[string]bi.Relation{}
	texts, whole := variants(v.withConstants(text))
	all := alternatives{}
	for _, variant := range texts {
		variant = substitution.ReplaceAllStringFunc(variant, func(m string) string {
			name, _, _ := strings.Cut(strings.TrimSpace(m[2:len(m)-1]), ".")
			return v.viewAsTable(name, inner)
		})
		all.relations = append(all.relations, v.database.At(at.place()).Query(variant, inner))
	}
	if !whole {
		all.problem = problem.LiquidBranches.New()
	}
	for _, s := range all.Tables().Sources {
		if strings.Contains(s.Name, unknownValue) {
			all.problem = problem.LiquidTable.New(v.name)
		}
	}
	return &memoized{of: all, rows: all.Rows(), tables: all.Tables(), columns: map[string]bi.Value{}}
}

// A memoized relation computes each value once. Otherwise the work multiplies with each derived table that builds on others.
type memoized struct {
	of           bi.Relation
	rows, tables bi.Value
	columns      map[string]bi.Value
}

func (m *memoized) Column(name string) bi.Value {
	if _, known := m.columns[name]; !known {
		m.columns[name] = m.of.Column(name)
	}
	return m.columns[name]
}

func (m *memoized) Rows() bi.Value   { return m.rows }
func (m *memoized) Tables() bi.Value { return m.tables }

// viewAsTable returns the name of a table that stands for the relation of another view.
func (v *view) viewAsTable(name string, inner map[string]bi.Relation) string {
	table := viewTable + strings.ToLower(name)
	if inner[table] = bi.Missing(problem.ViewMissing.New(name)); v.viewNamed(name, v.block.file) != nil {
		inner[table] = v.viewNamed(name, v.block.file).table()
	}
	return table
}

// alternatives is a relation that may be any of some.
type alternatives struct {
	relations []bi.Relation
	problem   problem.Value
}

func (a alternatives) each(of func(bi.Relation) bi.Value) (v bi.Value) {
	for _, r := range a.relations {
		v.Add(of(r), graph.Identity)
	}
	if !a.problem.IsZero() {
		v.Doubt(a.problem)
	}
	return withoutComputedColumns(v)
}

// withoutComputedColumns returns a value that has a table as a whole where Liquid names the column.
func withoutComputedColumns(v bi.Value) bi.Value {
	for i, s := range v.Sources {
		if strings.Contains(s.Column, unknownValue) {
			v.Sources[i].Column = ""
			v.Doubt(problem.LiquidColumn.New(s.Name))
		}
	}
	return v
}

func (a alternatives) Column(name string) bi.Value {
	return a.each(func(r bi.Relation) bi.Value { return r.Column(name) })
}
func (a alternatives) Rows() bi.Value   { return a.each(bi.Relation.Rows) }
func (a alternatives) Tables() bi.Value { return a.each(bi.Relation.Tables) }

// A scope finds the view that a name means: that of a join in an explore, or else that with the name.
type scope func(name string) *view

// evaluate returns the value of an expression of SQL. v may be nil if it belongs to an explore.
func evaluate(text string, v *view, database bi.Database, find scope, p *project) (value bi.Value) {
	texts, whole := variants(p.withConstants(text))
	if !whole {
		value.Doubt(problem.LiquidBranches.New())
	}
	for _, variant := range texts {
		var fields bi.Fields
		inner, from := map[string]bi.Relation{}, fieldsTable
		variant = substitution.ReplaceAllStringFunc(variant, func(m string) string {
			name := strings.TrimSpace(m[2 : len(m)-1])
			name, _, _ = strings.Cut(name, "::") // a conversion of the type
			other, isTable := strings.CutSuffix(name, ".SQL_TABLE_NAME")
			switch {
			case name == "TABLE" && v != nil:
				return ownTable
			case isTable && v != nil:
				return v.viewAsTable(other, inner)
			}
			fields = append(fields, bi.Column{Name: fmt.Sprint("f", len(fields)), Value: fieldIn(name, v, find)})
			return fieldsTable + "." + fields[len(fields)-1].Name
		})
		if strings.TrimSpace(variant) == "" {
			continue
		}

		// Looker calls each table of a query by the name of its view, and some SQL relies on that.
		inner[fieldsTable] = append(fields, bi.Column{Name: "none_of_these"})
		var named []string
		for _, m := range qualifier.FindAllStringSubmatch(variant, -1) {
			if other := find(m[1]); other != nil && other != v && !slices.Contains(named, m[1]) && !strings.Contains(strings.ToLower(variant), "select") {
				named, from = append(named, m[1]), from+", "+viewTable+strings.ToLower(m[1])+" "+m[1]
				inner[viewTable+strings.ToLower(m[1])] = other.table()
			}
		}
		if v != nil {
			variant = qualifier.ReplaceAllStringFunc(variant, func(m string) string {
				if qualifier.FindStringSubmatch(m)[1] != v.name {
					return m
				}
				return strings.TrimSuffix(m, v.name+".") + ownTable + "."
			})
			inner[ownTable], from = v.table(), from+", "+ownTable
		}
		value.Add(database.Expression(variant, from, inner), graph.Identity)
	}
	return value
}

// qualifier matches a name before a dot that begins a longer one.
var qualifier = regexp.MustCompile(`(?:^|[^\w."'` + "`" + `])(\w+)\.`)

// fieldIn returns the value of a field as a substitution or a dashboard names it.
func fieldIn(name string, v *view, find scope) bi.Value {
	if of, field, qualified := strings.Cut(name, "."); qualified && (v == nil || of != v.name) {
		if v, name = find(of), field; v == nil {
			return bi.Unknown(problem.ViewMissing.New(of))
		}
	} else if qualified {
		name = field
	}
	if v == nil {
		return bi.Unknown(problem.FieldWithoutView.New(name))
	}
	return v.field(name)
}
