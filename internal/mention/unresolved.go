package mention

import (
	"slices"
	"strings"
)

// IncompleteTag marks a process that may have more lineage than is known. Its value says why.
const IncompleteTag = "lineage-incomplete"

// UnresolvedTag marks a process whose SQL has columns that belong to no known table, as when several tables without a schema may
// have them. Its value lists these columns and those that are computed from them.
const UnresolvedTag = "columns-unresolved"

// These tags mark a process whose SQL does more with nested fields than its flows show. Their values are lists like that
// of an [UnresolvedTag].
const (
	// RemovedTag lists the fields that a copy leaves out, each with RemovedArrow and the path to which the flow takes it.
	RemovedTag   = "fields-removed"
	RemovedArrow = " > "
	// PositionalTag lists the structs that are written by position into a type that is not known.
	PositionalTag = "fields-by-position"
)

// StarTag marks a process whose SELECT * copies unknown columns for which it has no edge. It has no value.
// Only earlier releases add it. It remains on lineage that cannot be derived again.
const StarTag = "star-unexpanded"

// UnknownTablesTag marks a process whose SQL has tables that only a default names, and that a scanned catalog lacks.
// For a service, it also lists those that the catalog has in several schemas.
const UnknownTablesTag = "tables-unknown"

// UnclearTag marks a service whose spans do not tell what it does with some data stores. Its value is a list of their
// names, like that of an [UnresolvedTag].
const UnclearTag = "use-unclear"

// RemoteTag marks a process that creates foreign tables. Its value is a list of their names, like that of an
// [UnresolvedTag].
const RemoteTag = "foreign-tables"

// MaskedTag is like [UnclearTag] for the tables of which only the columns are unclear, since a sanitizer hides them.
const MaskedTag = "columns-masked"

// CutTag marks a service with statements that are cut off, and so may read any table of some databases. Its value lists
// the placeholders for their unknown tables.
const CutTag = "sql-cut"

// UnparsedTag marks a service with statements that could not be parsed. Its value is the result of [JoinTables] for the
// tables that they may use.
const UnparsedTag = "sql-unparsed"

// TemplateTag has the checksum of a template that could not be fully rendered. It makes an edit a new version of the
// job even if the part that can be rendered stays the same.
const TemplateTag = "template-checksum"

const (
	// maxUnresolved is how many columns the tag lists. If there are more, its value is anyColumn.
	maxUnresolved = 40
	anyColumn     = "*"
)

// JoinUnresolved returns the value of an [UnresolvedTag] for some columns, which it sorts.
func JoinUnresolved(columns []string) string {
	slices.Sort(columns)
	columns = slices.Compact(columns)
	if len(columns) > maxUnresolved || slices.Contains(columns, anyColumn) {
		return anyColumn
	}
	return strings.ToValidUTF8(strings.Join(columns, ", "), "�")
}

// SplitUnresolved returns the columns in the value of an [UnresolvedTag], or nil if any column may be concerned.
func SplitUnresolved(value string) []string {
	if value == anyColumn {
		return nil
	}
	return strings.Split(value, ", ")
}

// EditsTag marks a report whose withheld SQL may update or delete rows. It has no value, and is never stored.
const EditsTag = "sql-edits-rows"

// UnprobedTag marks an endpoint's service if the results of probes are for other versions than the running one. Its
// value is that version.
const UnprobedTag = "version-not-probed"

// TimedOutTag marks a process whose SQL could not be analyzed in time.
const TimedOutTag = "sql-timed-out"

var analysisTags = []string{
	IncompleteTag, TimedOutTag, UnresolvedTag, RemovedTag, PositionalTag, UnclearTag, UnknownTablesTag, TemplateTag,
	StarTag, MaskedTag, CutTag, UnprobedTag, UnparsedTag, RemoteTag, LookupsTag,
}

// IsAnalysisTag reports whether a tag only describes Headwater's analysis of a process.
func IsAnalysisTag(name string) bool { return slices.Contains(analysisTags, name) }
