package powerbi

import (
	"cmp"
	"maps"
	"regexp"
	"slices"
	"strings"

	"headwater/graph"
	"headwater/ingest/internal/bi"
	"headwater/internal/problem"
)

// This file has the data that a model uses although no formula of a field names it.

// implicitUses says what is not followed of some functions.
var implicitUses = map[string]problem.Code{
	"CALENDARAUTO":         problem.DAXAllDates,
	"COLUMNSTATISTICS":     problem.DAXAllColumns,
	"TABLEOF":              problem.DAXArgumentTable,
	"NATURALINNERJOIN":     problem.DAXNaturalJoin,
	"NATURALLEFTOUTERJOIN": problem.DAXNaturalJoin,
}

var (
	// takingColumn are the functions whose only argument can't be a measure.
	takingColumn = bi.Words(`
		SUM AVERAGE AVERAGEA COUNT COUNTA COUNTBLANK DISTINCTCOUNT DISTINCTCOUNTNOBLANK MINA MAXA MEDIAN PRODUCT
		GEOMEAN STDEV.P STDEV.S VAR.P VAR.S VALUES DISTINCT`)
	// takingAllColumns are those that print or compare whole rows.
	takingAllColumns = bi.Words("TOCSV TOJSON EXCEPT INTERSECT DISTINCT CONTAINSROW")
	printsRows       = regexp.MustCompile(`(?i)\bTO(CSV|JSON)\s*\(`)
	// libraryCall matches a call in Power Query.
	libraryCall = regexp.MustCompile(`\w\.\w+\s*\(`)
)

// implicitColumns returns the columns that a formula uses by naming only their table.
func (m *model) implicitColumns(t *table, u use, formula string) (v bi.Value) {
	if takingAllColumns[strings.ToLower(u.function)] {
		return m.storedColumns(t).Value
	}
	if printsRows.MatchString(formula) && u.function != "SELECTCOLUMNS" && u.function != "SUMMARIZE" {
		v.Doubt(problem.DAXPrintsTable.New(t.name))
	}
	return v
}

// variationDoubts has a problem for going from a column to another table, as in Trips[day].[Season]. Power BI's
// own tables of dates are computed from that column alone.
func (t *table) variationDoubts(column string) (v bi.Value) {
	for _, variation := range t.definitions[strings.ToLower(column)].all("variation") {
		target := variation.get("defaultHierarchy") + variation.first("defaultHierarchy").get("table")
		if !strings.Contains(target, "LocalDateTable_") {
			v.Doubt(problem.VariationSkipped.New(column))
		}
	}
	return v
}

// storedColumns returns those of a table that have no formula. One that has may be the caller.
func (m *model) storedColumns(t *table) *field {
	f := &field{}
	for _, c := range t.all("column") {
		if c.value == "" && !strings.EqualFold(c.get("type"), "rowNumber") {
			f.add(m.field(t, c.name), graph.Identity)
		}
	}
	return f
}

// detailRows returns those of a measure, or else the default ones of its table, or else that table.
func (m *model) detailRows(t *table, measure string) *field {
	for _, owner := range []string{measure, t.name} {
		if name := strings.ToLower("_" + owner + " DetailRows"); t.definitions[name] != nil {
			return m.field(t, name)
		}
		if t.definitions[measure].get("detailRowsDefinition") != "" {
			break
		}
	}
	if t.definitions[measure].get("detailRowsDefinition")+t.get("defaultDetailRowsDefinition") != "" {
		return unknown(problem.DetailRowsSkipped.New(measure))
	}
	return m.storedColumns(t)
}

// A columnRef is a column by its name in lower case, or without a name its table. That is nil if it is missing.
type columnRef struct {
	table *table
	name  string
}

// refTo resolves a reference. TMDL has the table before the column, and JSON has it apart.
func (m *model) refTo(table, column string) columnRef {
	if parts := qualifiedColumn.FindStringSubmatch(column); parts != nil && table == "" {
		table, column = parts[1], parts[2]
	}
	return columnRef{m.tables[strings.ToLower(unquote(table, "'"))], strings.ToLower(unquote(column, "'"))}
}

func (m *model) indexAggregations() {
	m.aggregations = map[columnRef][]columnRef{}
	for _, key := range slices.Sorted(maps.Keys(m.tables)) {
		for _, c := range m.tables[key].all("column") {
			if of := c.first("alternateOf"); of != nil && c.value == "" {
				base := m.refTo(of.get("baseTable"), of.get("baseColumn"))
				m.aggregations[base] = append(m.aggregations[base], columnRef{m.tables[key], strings.ToLower(c.name)})
			}
		}
	}
}

// aggregated returns the sources of the aggregations to which the queries of a column are redirected.
func (m *model) aggregated(t *table, column string) (v bi.Value) {
	for _, other := range m.aggregations[columnRef{t, strings.ToLower(column)}] {
		d := other.table.definitions[other.name]
		for _, r := range m.partitionsOf(other.table) {
			v.Add(r.Column(cmp.Or(d.get("sourceColumn"), d.name)), graph.Identity)
		}
	}
	return v
}

// loadConditions returns what decides which partitions of a table are asked or refreshed, and with which parameters.
func (m *model) loadConditions(t *table) (v bi.Value) {
	for _, p := range t.all("partition") {
		coverage := p.first("dataCoverageDefinition").get("expression")
		v.Add(m.evaluate(cmp.Or(coverage, p.get("dataCoverageDefinition")), t, "").Value, graph.Filter)
		for _, e := range m.root.all("expression") {
			bound := e.first("parameterValuesColumn")
			if bound == nil || !strings.Contains(p.get("source"), e.name) {
				continue
			}
			if ref := m.refTo(bound.get("table"), cmp.Or(bound.name, bound.value)); ref.table != nil {
				v.Add(m.field(ref.table, ref.name).Value, graph.Filter)
			} else {
				v.Doubt(problem.ParameterColumnSkipped.New(e.name))
			}
		}
	}

	// Power BI itself polls the maximum of a column of the table. Any other query is a custom one.
	polling := t.first("refreshPolicy").get("pollingExpression")
	isOwn := strings.Contains(polling, t.name+"[") || strings.Contains(polling, t.name+`"[`)
	if isOwn && len(libraryCall.FindAllString(polling, -1)) == 1 {
		for _, r := range m.partitionsOf(t) {
			v.Add(r.Column(strings.Trim(daxName.FindString(polling), `[]#"`)), graph.Conditional)
		}
	} else if polling != "" {
		v.Doubt(problem.ChangeQuerySkipped.New(t.name))
	}
	return v
}
