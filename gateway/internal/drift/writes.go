package drift

import (
	"slices"
	"strings"

	"headwater/analysis/script"
	"headwater/graph/snapshot"
	"headwater/ingest/sql"
)

// checkWrites adds the tables that the SQL of a definition fills without creating them, and that the database lacks.
func (v *summarizer) checkWrites(a *account) {
	var tables []snapshot.Node
	for _, c := range a.contents[1:] { // those derived from SQL
		for i := range c.Writes {
			to := v.find(c.Writes[i].Name)
			// A table that is new in a repository may come with a migration that has not been deployed yet.
			if to != snapshot.None && c.Writes[i].Lifecycle == "" && v.lacksTarget(to) &&
				(a.isRoutine() || v.listedAt[to] != 0) && a.onlyFills(tableName(v.snapshot, to)) {
				tables = append(tables, to)
			}
		}
	}
	v.noteMissing("writes", tables)
}

// lacksTarget reports whether a database catalog covers the schema of a table, and has either removed the table or
// never listed it while no second job could create it. A catalog that has been disconnected covers nothing.
func (v *Survey) lacksTarget(table snapshot.Node) bool {
	s := v.snapshot
	isUnlisted := v.isDropped[table] || v.listedAt[table] == 0 && len(s.Writers(table)) == 1
	return isUnlisted && v.schemas[schemaOf(s.Name(table))]
}

// onlyFills reports whether an account's SQL writes a table with this result of tableName, and never creates it.
func (a *account) onlyFills(table string) (fills bool) {
	if a.Content.Facts.Kind == "DBT" {
		return false
	}
	found := sql.Analyze(a.Content.SQL, sql.Options{Dialect: a.Content.Dialect})
	is := func(t *sql.Table) bool { return t != nil && strings.EqualFold("."+t.Name, table) }
	for _, t := range found.Targets {
		if is(t.Table) && script.Creates(t) {
			return false
		}
		fills = fills || is(t.Table)
	}
	creates := func(c sql.Change) bool { return c.Verb == "CREATE" && is(c.Table) }
	return fills && !slices.ContainsFunc(found.Changes, creates)
}
