package drift

import (
	"fmt"
	"slices"
	"strings"

	"headwater/analysis/report"
	"headwater/graph"
	"headwater/graph/plan"
	"headwater/graph/snapshot"
	"headwater/internal/columntype"
)

// schemaOf returns the name of the schema or database that a table is in.
func schemaOf(table graph.Name) graph.Name {
	table.Name = strings.ToLower(table.Name[:strings.LastIndexByte(table.Name, '.')+1])
	return table
}

// summarizeStore checks the contributions of a data store, also of one that is deleted.
func (v *summarizer) summarizeStore(store snapshot.Node, versions []plan.Version) {
	s := v.snapshot
	var real []graph.Field
	isListed := false
	for i := range versions {
		if c := versions[i].Content; versions[i].Authority() == graph.ByState {
			v.found.listedAt = max(v.found.listedAt, versions[i].From, versions[i].Record.DeletedAt())
			if c != nil && len(c.Writes) > 0 && !s.Deleted(store) {
				real, isListed = c.Writes[0].Facts.Columns, true
			}
		}
	}
	v.found.isDropped = v.found.listedAt != 0 && !isListed
	v.found.columns = make([]uint64, len(real))
	for i := range real {
		v.found.columns[i] = graph.ID{}.Column(real[i].Path).ColumnHash()
	}

	for i := range versions {
		c := versions[i].Content
		if c == nil || len(c.Writes) == 0 || versions[i].Authority() != graph.ByDefinition {
			continue
		}
		isContract := graph.IsContract(versions[i].Record.Origin)
		switch {
		case isContract && len(real) == 0:
			v.found.unlisted++
		case isContract:
			v.compareSchemas(store, brokenContract, c.Writes[0].Facts.Columns, real)
		case len(real) > 0 && !v.isWrittenByDBT(store):
			v.compareSchemas(store, otherSchema, c.Writes[0].Facts.Schema(), real)
		}
	}
}

// applyStore adds the counts and columns of a data store's summary.
func (v *Survey) applyStore(store snapshot.Node, d *details) {
	s := v.snapshot
	if !s.Deleted(store) && report.IsStorage(s.Kind(store)) {
		v.coverageOf(store).tables++
	}
	v.listedAt[store], v.isDropped[store] = d.listedAt, d.isDropped
	if len(d.columns) > 0 {
		v.coverageOf(store).listed++
		v.schemas[schemaOf(s.Name(store))] = true
		v.columns[store] = d.columns
	}
	for range d.unlisted {
		v.unlisted = append(v.unlisted, unlisted{store, d.listedAt != 0})
	}
}

func (v *Survey) isWrittenByDBT(store snapshot.Node) bool {
	s := v.snapshot
	return slices.ContainsFunc(s.Writers(store), func(n snapshot.Node) bool { return s.Kind(n) == "DBT" })
}

// isMissing reports whether a database catalog covers the schema of a table without listing it, and no job writes it.
func (v *Survey) isMissing(table snapshot.Node) bool {
	s := v.snapshot
	return len(s.Writers(table)) == 0 && v.columns[table] == nil && v.schemas[schemaOf(s.Name(table))]
}

// An unlisted is a table with a contract that no catalog has now.
type unlisted struct {
	store     snapshot.Node
	wasListed bool
}

// findUnlisted adds the contracts for tables that do not exist. That is only known of schemas that a catalog covers.
func (v *Survey) findUnlisted() (unchecked int) {
	for _, u := range v.unlisted {
		if !u.wasListed && !v.schemas[schemaOf(v.snapshot.Name(u.store))] {
			unchecked++
			continue
		}
		v.add(u.store, brokenContract, "", func(*report.Explanation) string {
			return "The table is defined in a data contract, but does not exist in the database."
		})
	}
	return unchecked
}

// compareSchemas adds a finding if the real columns of a table lack defined ones, or have other types. Further columns
// count if the definition is DDL, which has a type for each.
func (v *summarizer) compareSchemas(store snapshot.Node, kind string, defined, real []graph.Field) {
	types := make(map[string]string, len(real))
	for _, c := range real {
		types[strings.ToLower(c.Path)] = c.Type
	}
	platform := v.snapshot.Platform(store)
	var lacking, retyped []string
	for _, c := range defined {
		parent, _, isNested := strings.Cut(strings.ToLower(c.Path), ".")
		_, hasParent := types[parent]
		switch typ, exists := types[strings.ToLower(c.Path)]; {
		case !exists && !(isNested && hasParent): // a catalog need not list nested fields
			lacking = append(lacking, c.Path)
		case exists && columntype.Differ(platform, c.Type, typ) && !(kind == brokenContract && isOfLogicalType(typ, c.Type)):
			retyped = append(retyped, fmt.Sprintf("%s as %s instead of %s", c.Path, typ, c.Type))
		}
	}
	var parts []string
	if further := furtherColumns(defined, real); kind == otherSchema && len(further) > 0 {
		parts = append(parts, "also has "+report.Enumerate(further))
	}
	if len(lacking) > 0 {
		parts = append(parts, "lacks "+report.Enumerate(lacking))
	}
	if len(retyped) > 0 {
		parts = append(parts, "has "+report.Enumerate(retyped))
	}
	if len(parts) > 0 {
		from := map[string]string{brokenContract: "contract", otherSchema: "definition"}[kind]
		v.note(kind, func(*report.Explanation) string {
			return fmt.Sprintf("Unlike its %s, the table in the database %s.", from, strings.Join(parts, ", and "))
		})
	}
}

// furtherColumns returns the real columns that a definition lacks, or nil if that need not have all.
func furtherColumns(defined, real []graph.Field) (further []string) {
	paths := make(map[string]bool, len(defined))
	for _, c := range defined {
		if paths[strings.ToLower(c.Path)] = true; c.Type == "" {
			return nil
		}
	}
	for _, c := range real {
		if column, _, _ := strings.Cut(strings.ToLower(c.Path), "."); len(defined) > 0 && !paths[column] {
			further = append(further, c.Path)
		}
	}
	return further
}

// logicalTypes has, for each logical type of a contract, parts of the names of the types that databases have for it.
var logicalTypes = map[string][]string{
	"string": {"char", "text", "string", "uuid", "enum", "clob"}, "integer": {"int", "serial", "long", "number"},
	"number": {"int", "serial", "long", "num", "dec", "float", "double", "real", "money"}, "boolean": {"bool", "bit", "tinyint"},
	"date": {"date", "timestamp"}, "timestamp": {"timestamp", "datetime"}, "time": {"time"},
	"object": {"struct", "json", "map", "record", "object", "variant"}, "array": {"array", "[]", "json", "list", "variant"},
}

func isOfLogicalType(typ, logical string) bool {
	return slices.ContainsFunc(logicalTypes[strings.ToLower(logical)], func(part string) bool { return strings.Contains(strings.ToLower(typ), part) })
}
