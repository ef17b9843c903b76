package powerquery

import (
	"maps"
	"slices"
	"strings"

	"headwater/graph"
	"headwater/ingest/internal/bi"
	"headwater/internal/problem"
)

// keepingColumns are the functions that change at most which rows a table has, and not by their values.
var keepingColumns = strings.Fields(`Buffer StopFolding ReorderColumns FirstN LastN Skip Range RemoveFirstN
	RemoveLastN RemoveRows InsertRows AlternateRows ReverseRows Repeat RemoveRowsWithErrors SelectRowsWithErrors ReplaceErrorValues AddKey
	ReplaceKeys ExpandListColumn View FromValue`)

// callOnTable returns the result of a function of the module Table.
func (d *Document) callOnTable(name string, a arguments) value {
	switch name {
	case "#table", "FromRows", "FromRecords", "FromColumns", "FromList", "Record.ToTable":
		return d.fromValues(a)
	case "Combine":
		return d.combine(a)
	case "ColumnNames", "HasColumns", "Schema", "ColumnsOfType", "ColumnCount":
		return unknown{}
	}
	t := d.tableOf(a.at(0))
	first, ok := d.texts(a.at(1))
	switch {
	case slices.Contains(keepingColumns, name):
		return t
	case name == "PromoteHeaders":
		next := t.with(nil, nil)
		next.seen = nil
		return next
	case name == "TransformColumnTypes":
		next := t.with(nil, nil)
		next.seen = append(next.seen, slices.Sorted(maps.Keys(d.pairs(a.at(1))))...)
		return next
	case name == "RowCount", name == "IsEmpty":
		return unknown{sum(graph.Aggregation, t.tables.Counted())}
	case name == "First", name == "Last", name == "Max", name == "Min", name == "SingleRow":
		return row{t}
	case name == "Distinct":
		return t.filtered(t.of(first, graph.Identity), graph.Filter)
	case name == "Sort":
		return t.filtered(t.of(slices.Sorted(maps.Keys(d.pairs(a.at(1)))), graph.Identity), graph.Sort)
	case name == "SelectRows" && t.folder.Name != "" && d.selectedFile(a.at(1)) != "":
		return t.ofFile(t.folder, d.selectedFile(a.at(1)))
	case name == "SelectRows":
		return t.filtered(d.sourcesOf(d.call(a.at(1), known(row{t}))), graph.Filter)
	case name == "RenameColumns":
		return d.renamed(t, a.at(1))
	case name == "TransformColumns":
		return d.transformed(t, d.pairs(a.at(1)))
	case name == "ReplaceValue":
		return d.replaced(t, a)
	case name == "RemoveColumns":
		return t.with(first, nil)
	case name == "SelectColumns" && !ok, name == "TransformColumnNames" && (a.at(1) == builtin("Text.Trim") || a.at(1) == builtin("Text.Clean")):
		return t
	case !ok:
		return opaque(t, problem.PowerQueryStep.New(name))
	}
	if next := d.callWithNames(name, t, first, a); next != nil {
		return next
	}
	return opaque(t, problem.PowerQueryStep.New(name))
}

// selectedFile returns the name in a condition like each [Name] = "a.csv", or an empty string.
func (d *Document) selectedFile(condition value) string {
	f, ok := condition.(function)
	if !ok {
		return ""
	}
	if e := f.parts[0]; e.kind == operatorKind && e.text == "=" && e.parts[0].kind == fieldKind && e.parts[0].text == "Name" {
		name, _ := d.evaluate(e.parts[1], f.scope).(text)
		return string(name)
	}
	return ""
}

// callWithNames is callOnTable for the functions whose second argument has names. It returns nil for one that is not known.
func (d *Document) callWithNames(name string, t *table, first []string, a arguments) value {
	second, _ := d.texts(a.at(2))
	switch name {
	case "Column":
		return unknown{t.of(first, graph.Identity)}
	case "SelectColumns":
		next := t.with(nil, nil)
		next.names = append([]string{}, first...)
		return next
	case "AddColumn":
		added := d.call(a.at(2), known(row{t}))
		next := t.with(nil, map[string]bi.Value{a.text(1): d.sourcesOf(added)})
		if isData(added) {
			next.nested[a.text(1)] = d.tableOf(added)
		} else if fields, ok := added.(record); ok {
			column := func(name string) bi.Value { return d.sourcesOf(d.force(fields[name])) }
			next.nested[a.text(1)] = &table{column: column, names: sortedNames(fields), tables: d.sourcesOf(added)}
		}
		return next
	case "AddIndexColumn":
		return t.with(nil, map[string]bi.Value{a.text(1): {}})
	case "DuplicateColumn":
		return t.with(nil, map[string]bi.Value{a.text(2): t.of(first, graph.Identity)})
	case "FillDown", "FillUp":
		return t
	case "CombineColumns":
		return t.with(first, map[string]bi.Value{a.text(3): t.of(first, graph.Transformation)})
	case "SplitColumn":
		parts, ok := d.texts(a.at(3))
		if !ok {
			return nil
		}
		return t.with(first, each(parts, t.of(first, graph.Transformation)))
	case "NestedJoin", "AddJoinColumn", "FuzzyNestedJoin", "Join":
		other := d.tableOf(a.at(2))
		keys, _ := d.texts(a.at(3))
		next := t.filtered(sum(graph.Identity, t.of(first, graph.Identity), other.of(keys, graph.Identity)), graph.Join)
		if name == "Join" {
			return beside(next, other)
		}
		next = next.with(nil, map[string]bi.Value{a.text(4): other.tables})
		next.nested[a.text(4)] = other
		next.rows = sum(graph.Identity, next.rows, other.rows)
		return next
	case "ExpandTableColumn", "ExpandRecordColumn":
		return d.expanded(t, a)
	case "Group":
		return d.grouped(t, first, a.at(2))
	case "Unpivot":
		return t.with(first, map[string]bi.Value{a.text(2): {}, a.text(3): t.of(first, graph.Identity)})
	case "UnpivotOtherColumns":
		others := func(names []string) bi.Value {
			return t.of(slices.DeleteFunc(slices.Clone(names), func(name string) bool { return slices.Contains(first, name) }), graph.Identity)
		}
		values := others(t.names)
		if t.names == nil {
			values = sum(graph.Identity, others(t.seen), t.tables)
		}
		next := t.with(nil, map[string]bi.Value{a.text(2): {}, a.text(3): values})
		next.names = slices.Concat(first, second, []string{a.text(3)})
		return next
	case "PrefixColumns":
		next := t.with(nil, nil)
		next.names, next.column = nil, func(name string) bi.Value { return t.Column(strings.TrimPrefix(name, a.text(1)+".")) }
		return next
	}
	return nil
}

func each(names []string, v bi.Value) map[string]bi.Value {
	columns := map[string]bi.Value{}
	for _, name := range names {
		columns[name] = v
	}
	return columns
}

// pairs returns the rest of each list in a list by its first item, as in {{"a", f}, {"b", g}}. A single one need not be in a list.
func (d *Document) pairs(v value) map[string]value {
	items, _ := v.(list)
	if _, isSingle := (arguments{d, items}).at(0).(text); isSingle {
		items = known(items)
	}
	found := map[string]value{}
	for _, item := range items {
		pair, _ := d.force(item).(list)
		if a := (arguments{d, pair}); a.text(0) != "" {
			found[a.text(0)] = a.at(1)
		}
	}
	return found
}

func (d *Document) renamed(t *table, renames value) *table {
	pairs, columns := d.pairs(renames), map[string]bi.Value{}
	if _, isList := renames.(list); !isList {
		return opaque(t, problem.DynamicRename.New())
	}
	for old, v := range pairs {
		name, _ := v.(text)
		columns[string(name)] = t.Column(old)
	}
	next := t.with(slices.Collect(maps.Keys(pairs)), columns)
	for old, v := range pairs {
		if name, _ := v.(text); t.nested[old] != nil {
			next.nested[string(name)] = t.nested[old]
		}
	}
	return next
}

func (d *Document) transformed(t *table, functions map[string]value) *table {
	columns, nested := map[string]bi.Value{}, map[string]*table{}
	for _, name := range slices.Sorted(maps.Keys(functions)) {
		result := d.call(functions[name], known(d.field(row{t}, name)))
		if columns[name] = sum(graph.Transformation, d.sourcesOf(result)); isData(result) {
			nested[name] = d.tableOf(result)
		}
	}
	next := t.with(nil, columns)
	maps.Copy(next.nested, nested)
	return next
}

func (d *Document) replaced(t *table, a arguments) *table {
	names, _ := d.texts(a.at(4))
	var by bi.Value
	for i := 1; i <= 2; i++ {
		if f, ok := a.at(i).(function); ok {
			by.Add(d.sourcesOf(d.call(f, known(row{t}))), graph.Transformation)
		}
	}
	columns := map[string]bi.Value{}
	for _, name := range names {
		columns[name] = sum(graph.Transformation, t.Column(name), by)
	}
	return t.with(nil, columns)
}

// expanded returns a table with the columns of a nested one, or with the fields of a record.
func (d *Document) expanded(t *table, a arguments) *table {
	name, nested := a.text(1), t.nested[a.text(1)]
	if nested == nil {
		whole := sum(graph.Transformation, t.Column(name))
		if t.isOfDatabase {
			whole.Doubt(problem.RelatedTable.New(name))
		}
		nested = &table{column: func(field string) bi.Value {
			if t.isOfDatabase || len(whole.Sources) != 1 {
				return whole
			}
			if from := t.Column(name).Sources[0]; from.Column != "" && from.Kinds != graph.Identity {
				return whole // the fields of a computed value are not those of its source
			}
			part := whole.Sources[0] // of a document in JSON or XML
			part.Column, part.Kinds = strings.TrimPrefix(part.Column+"."+field, "."), graph.Identity
			return bi.Value{Sources: []bi.Source{part}, Problems: whole.Problems}
		}}
	}
	inner, ok := d.texts(a.at(2))
	if !ok {
		return beside(t.with([]string{name}, nil), nested)
	}
	outer, _ := d.texts(a.at(3))
	columns := map[string]bi.Value{}
	for i, column := range inner {
		if len(outer) == len(inner) {
			columns[outer[i]] = nested.Column(column)
		} else {
			columns[column] = nested.Column(column)
		}
	}
	next := t.with([]string{name}, columns)
	next.rows = sum(graph.Identity, t.rows, nested.rows)
	return next
}

func (d *Document) grouped(t *table, keys []string, aggregates value) *table {
	functions, columns, nested := d.pairs(aggregates), map[string]bi.Value{}, map[string]*table{}
	for _, name := range slices.Sorted(maps.Keys(functions)) {
		result := d.call(functions[name], known(t))
		if columns[name] = sum(graph.Aggregation, d.sourcesOf(result)); isData(result) {
			nested[name] = d.tableOf(result)
		}
	}
	next := t.filtered(t.of(keys, graph.Identity), graph.GroupBy).with(nil, columns)
	next.names, next.nested = slices.AppendSeq(append([]string{}, keys...), maps.Keys(columns)), nested
	return next
}

func (d *Document) combine(a arguments) value {
	items, isList := a.at(0).(list)
	if !isList {
		return d.tableOf(a.at(0))
	}
	var all []*table
	for _, item := range items {
		all = append(all, d.tableOf(d.force(item)))
	}
	return combined(all...)
}

// fromValues returns a table that a function makes of lists or records. That of a file in JSON is the file.
func (d *Document) fromValues(a arguments) *table {
	if !isData(a.at(0)) {
		var data list
		for i := range a.list {
			if _, isFunction := a.at(i).(function); !isFunction {
				data = append(data, a.list[i])
			}
		}
		return d.tableOf(d.computedFrom(data))
	}
	file := d.tableOf(a.at(0))
	t := file.with(nil, nil)
	t.nested["Column1"], t.nested["Value"] = file, file
	return t
}
