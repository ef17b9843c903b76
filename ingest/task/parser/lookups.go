package parser

// This file records the lists of columns and tables that the steps of a task reflect.

import (
	"regexp"
	"slices"
	"strings"

	"headwater/ingest/task"
)

// dependOnColumns records that the steps have all columns of some data stores. Of one whose columns are not known, they
// have none.
func (r *reader) dependOnColumns(byPosition bool, stores ...task.Ref) {
	type key struct {
		task.Ref
		byPosition bool
	}
	for _, store := range stores {
		if r.result.seen[key{store, true}] || !r.result.isNew(key{store, byPosition}) {
			continue
		}
		if columns := r.Columns(store); columns != nil {
			r.result.Lookups.AddColumns(store, columns, byPosition)
		}
	}
}

// dependOnTables records that the steps have all tables of a namespace whose names match a pattern after a prefix.
func (r *reader) dependOnTables(namespace, prefix string, pattern *regexp.Regexp) {
	if r.result.isNew([...]string{namespace, prefix, pattern.String()}) {
		r.result.Lookups.AddTables(task.Ref{Namespace: namespace, Name: prefix}, pattern, r.Tables(namespace))
	}
}

// oneWord matches the name of a table without a schema.
var oneWord = regexp.MustCompile(`^[^.]+$`)

// inDatabasesOf returns a pattern for all tables in the databases of some, which are given as database.table.
func inDatabasesOf(tables []string) *regexp.Regexp {
	var databases []string
	for _, table := range tables {
		database, _, _ := strings.Cut(table, ".")
		databases = append(databases, regexp.QuoteMeta(strings.ToValidUTF8(database, "")))
	}
	return regexp.MustCompile(`^(?:` + strings.Join(slices.Compact(databases), "|") + `)\.`)
}
