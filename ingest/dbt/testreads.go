package dbt

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	"headwater/ingest/metadata"
	"headwater/ingest/sql/syntax"
)

// The arguments of the common generic tests that are columns or SQL: about the tested table, and about the one that it
// is compared with.
var (
	ownArguments = strings.Fields(`column_name expression condition row_condition from_condition combination_of_columns
		column_A column_B column_list columns compare_columns group_by group_by_columns partition_by lower_bound_column
		upper_bound_column timestamp_column date_col sort_column where`)
	otherArguments = strings.Fields(`field to_condition compare_columns compare_expression compare_group_by
		compare_row_condition`)
)

// testReads returns what the tests read of each node, also of those that they do not belong to.
func (m *Manifest) testReads(testsByNode map[string][]string) map[string][]metadata.TestRead {
	reads, dialect := map[string][]metadata.TestRead{}, syntax.Lookup(dialectOf(m.Metadata.AdapterType))
	for _, tested := range slices.Sorted(maps.Keys(testsByNode)) {
		for _, id := range testsByNode[tested] {
			test := m.Nodes[id]
			tables := slices.Concat(test.DependsOn.Nodes, test.compared, []string{tested})
			tables = slices.Compact(slices.Sorted(slices.Values(tables)))
			for _, table := range tables {
				read := test.readOf(table == tested, len(tables) == 1, dialect)

				// Most tests need just their own column, which the list of tests has already.
				own := []string{strings.ToLower(m.testOf(id).Column)}
				if table != tested || read.Partial || !slices.Equal(read.Columns, own) {
					reads[table] = append(reads[table], read)
				}
			}
		}
	}
	return reads
}

// readOf returns what a test reads of a table: the tested one, or another. isOnly is set if it reads no further one.
func (n *Node) readOf(isTested, isOnly bool, dialect *syntax.Dialect) metadata.TestRead {
	read := metadata.TestRead{Test: n.Name}
	var queries []string
	if n.TestMetadata.Name == "" { // a query in a file
		queries, read.Ambiguous = []string{cmp.Or(n.testSQL, n.CompiledCode, n.CompiledSQL)}, !isOnly
	}
	for name, values := range n.testArguments {
		isOwn, isOther := slices.Contains(ownArguments, name), slices.Contains(otherArguments, name)
		if isTested && isOwn || (!isTested || isOnly) && isOther {
			for _, value := range values {
				queries = append(queries, "select ("+value+"\n)")
			}
		}
	}
	if isTested && n.ColumnName != "" {
		queries = append(queries, "select ("+n.ColumnName+")")
	}
	read.Partial = len(queries) == 0
	for _, query := range queries {
		names, whole := namedColumns(query, dialect)
		read.Columns, read.Partial = append(read.Columns, names...), read.Partial || !whole
	}
	slices.Sort(read.Columns)
	read.Columns = slices.Compact(read.Columns)
	return read
}

// namedColumns returns the columns in a query, in lower case and with their qualifiers. whole is false if it has not
// been understood.
func namedColumns(query string, dialect *syntax.Dialect) (names []string, whole bool) {
	statements := syntax.Parse(query, dialect).Statements
	whole = len(statements) > 0
	for _, s := range statements {
		whole = whole && len(s.Warnings) == 0
		syntax.Inspect(s, func(n syntax.Node) bool {
			switch n := n.(type) {
			case *syntax.Ref:
				var parts []string
				for _, part := range n.Parts {
					parts = append(parts, strings.ToLower(part.Text))
				}
				names = append(names, strings.Join(parts, "."))
			case *syntax.Join:
				for _, column := range n.Using {
					names = append(names, strings.ToLower(column.Text))
				}
			}
			return true
		})
	}
	return names, whole
}

// testArgumentsOf returns Node.testArguments. get returns the texts of an argument.
func testArgumentsOf(get func(name string) []string) map[string][]string {
	arguments := map[string][]string{}
	for _, name := range slices.Concat(ownArguments, otherArguments) {
		if values := slices.DeleteFunc(get(name), func(v string) bool { return v == "" }); len(values) > 0 {
			arguments[name] = values
		}
	}
	return arguments
}
