package nebula

import (
	"strconv"
	"strings"
)

// This file has all statements about the graph; those for sessions, spaces and the schema are in session.go and
// schema.go. Each comment names the form of nGQL 3.8 that is used. Names of tags, edge types and columns must not be
// reserved words. IDs are literals where nGQL takes no parameters (vertices, ranks and limits); values are literals if
// they are short, and parameters if they may be long.

// A column is a column of a tag or an edge type, with its type in nGQL.
type column struct{ name, kind string }

// A table is a tag or an edge type.
type table struct {
	name    string
	edge    bool
	columns []column
}

// tables are the tags and edge types of the engine. Their names mark them as bookkeeping: users read modelTables. Vertices are
// named by 32 characters: the ID of a node, or a hash that is not the ID of any.
//
//	progress     anchor → anchor: a writer, and the last batch that the anchor's partition has (see progress)
//	name         the name of a node
//	blob         long contents: a record, part, packed row, facts or facet; a chunk of the journal; an intent
//	facts        node → contribution: reported facts, which are in a blob
//	facet        node → hash of a facet's name: an observed facet, which is in a blob
//	partition    node → hash of a partition's name
//
// Only layout 2 has these:
//
//	…_flow       node → node: one flow, as reported by one contribution
//	column       data store → column, as reported by one contribution
//	mention      node → contribution that reports or reported it
//	write        node → contribution that wrote it
//
// The last column, batch, has the ordinal of the batch that wrote the row. The column contribution has the 32 characters of a
// subject, followed by an origin.
var tables = []table{
	{"internal_progress", true, []column{{"part_id", "int64"}, {"folder", "string"}, {"region", "string"}, {"layout", "int64"},
		{"journal", "string"}, {"session_ids", "string"}, batchColumn}},
	{"internal_name", false, []column{{"kind", "int64"}, {"region", "string"}, {"namespace", "string"}, {"name", "string"}, batchColumn}},
	{"internal_blob", false, []column{{"content", "string"}}},
	{"internal_table_flow", true, flowColumns},
	{"internal_column_flow", true, flowColumns},
	{"internal_use_flow", true, flowColumns},
	{"internal_control_flow", true, flowColumns},
	{"internal_facts", true, []column{contributionColumn, {"precedence", "int64"}, {"digest", "int64"}, {"since", "int64"}, batchColumn}},
	{"internal_column", true, []column{{"display", "string"}, batchColumn}},
	{"internal_mention", true, []column{contributionColumn, batchColumn}},
	{"internal_write", true, []column{contributionColumn, batchColumn}},
	{"internal_facet", true, []column{{"facet", "string"}, {"observed_at", "int64"}, batchColumn}},
	{"internal_partition", true, []column{{"name", "string"}, {"created", "int64"}, batchColumn}},
}

var (
	batchColumn        = column{"batch", "int64"}
	contributionColumn = column{"contribution", "string"}
	flowColumns        = []column{contributionColumn, {"kinds", "int64"}, {"coarse", "bool"}, batchColumn}
)

// fetchVertices returns a statement that pipes a parameter into FETCH PROP ON tag $-.id, and yields the ID and all columns. IDs
// without any tag give no row, and those with only other tags a row without values.
func fetchVertices(t *table) string { return findVertices(t) + t.yieldColumns() }

// findVertices is fetchVertices without the columns.
func findVertices(t *table) string {
	return "UNWIND $ids AS id | FETCH PROP ON " + t.name + " $-.id YIELD id(vertex) AS id"
}

// goFrom returns a statement that pipes vertices from a parameter into GO FROM $-.id OVER one edge type, and yields its
// columns by name, so that no others are transferred. With REVERSELY, _src is still the vertex where it starts, and
// _dst the other end.
func goFrom(t *table, reverse bool) string {
	return "UNWIND $ids AS id | GO FROM $-.id OVER " + t.over(reverse) + " YIELD " + t.yield()
}

// goTo is goFrom restricted to the given other ends. storaged evaluates the condition type._dst IN [literals].
func goTo(t *table, ends []string) string {
	return "UNWIND $ids AS id | GO FROM $-.id OVER " + t.name + " WHERE " + t.name + "._dst IN [" + literals(ends) +
		"] YIELD " + t.yield()
}

// goPage returns a statement for the next edges of one vertex, after the given rank and other end. Edges are ordered by
// these. The LIMIT [n] has one number for the single step.
func goPage(t *table, reverse bool, vid string, rank int64, end string, limit int) string {
	n, r := t.name, strconv.FormatInt(rank, 10)
	return "GO FROM " + quote(vid) + " OVER " + t.over(reverse) +
		" WHERE " + n + "._rank > " + r + " OR (" + n + "._rank == " + r + " AND " + n + "._dst > " + quote(end) + ")" +
		" YIELD " + t.yield() + " LIMIT [" + strconv.Itoa(limit) + "]"
}

// countEdges returns a statement that counts the edges that storaged returns of vertices.
func countEdges(t *table, vids []string) string {
	return "GO FROM " + literals(vids) + " OVER " + t.name + " YIELD " + t.name + "._rank AS r | YIELD count(*) AS n"
}

func (t *table) over(reverse bool) string {
	if reverse {
		return t.name + " REVERSELY"
	}
	return t.name
}

// yield lists an edge's start, other end and rank, followed by the columns, under the aliases s, d, r, c0, c1 …
func (t *table) yield() string {
	return t.yieldKey() + t.yieldColumns()
}

func (t *table) yieldKey() string {
	return t.name + "._src AS s, " + t.name + "._dst AS d, " + t.name + "._rank AS r"
}

func (t *table) yieldColumns() (s string) {
	for i, c := range t.columns {
		s += ", " + t.name + "." + c.name + " AS c" + strconv.Itoa(i)
	}
	return s
}

func literals(vids []string) string {
	var b strings.Builder
	for i, v := range vids {
		if i > 0 {
			b.WriteByte(',')
		}
		b.WriteString(quote(v))
	}
	return b.String()
}

// insertHead returns the beginning of INSERT VERTEX tag(columns) VALUES or INSERT EDGE type(columns) VALUES. Rows
// follow, separated by commas:
//
//	"vid":(value, …)               for a vertex
//	"from"->"to"@rank:(value, …)   for an edge
//
// A value is a literal or a parameter ($p0). Several inserts may be joined by "; " in one text: graphd runs them in
// order and stops at an error.
func (t *table) insertHead() string {
	names := make([]string, len(t.columns))
	for i, c := range t.columns {
		names[i] = c.name
	}
	kind := "VERTEX "
	if t.edge {
		kind = "EDGE "
	}
	return "INSERT " + kind + t.name + "(" + strings.Join(names, ", ") + ") VALUES "
}

// deleteHead returns the beginning of DELETE EDGE type, to be followed by "from"->"to"@rank, … or of DELETE VERTEX, to
// be followed by "vid", … Rows that do not exist are ignored.
func (t *table) deleteHead() string {
	if t.edge {
		return "DELETE EDGE " + t.name + " "
	}
	return "DELETE VERTEX "
}
