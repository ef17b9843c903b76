package scan

// This file chooses the current schema of SQL that has none.

import (
	"path"
	"slices"
	"strings"
	"sync"

	"headwater/graph"
	"headwater/ingest/naming"
	"headwater/ingest/task"
	"headwater/internal/problem"
)

// chooseSchemas gives a current schema to SQL that has none, if the tables that it does not qualify are all in one that other
// files name. It reports whether it has changed any step.
func (s *scanner) chooseSchemas() (changed bool) {
	known := map[task.Ref][]string{} // the schemas with a table, by its namespace and last part
	add := func(namespace, name string) {
		if dot := strings.LastIndexByte(name, '.'); dot > 0 && !naming.IsStorage(namespace) {
			at := task.Ref{Namespace: namespace, Name: strings.ToLower(name[dot+1:])}
			if !slices.Contains(known[at], name[:dot]) {
				known[at] = append(known[at], name[:dot])
			}
		}
	}
	for _, j := range s.jobs {
		for i := range j.steps {
			eachRef(&j.steps[i], func(r *task.Ref) { add(r.Namespace, r.Name) })
		}
		for _, script := range j.scripts {
			for _, n := range script.tables {
				add(n.Namespace, n.Name)
			}
		}
	}
	s.addDatabases(known)
	corroborated, schemas := s.corroboratedSchemas(known), map[*sequence]string{}
	inUse := sync.OnceValue(s.tablesInUse)
	for _, j := range s.jobs {
		changed = j.qualifyTables(known) || changed
		for _, script := range j.scripts {
			schema, folder := script.commonSchema(known), path.Dir(j.File)
			if q := script.sequence; script.isMigration() {
				if _, ok := schemas[q]; !ok {
					schemas[q] = q.commonSchema(known)
				}
				schema, folder = schemas[q], path.Dir(versionOf(j.File))
			}
			switch {
			case schema != "" && schema != hiveDefault:
				guess := problem.GuessedCurrentSchema.New(path.Join(s.name, folder), schema, SettingsFile)
				s.guess("%s", guess)
				s.guessCurrentSchema(script, j.File, guess, schema, known, corroborated[schema], inUse())
			case script.Database.Schema == "" && schemeOf(script.Dialect) == "hive" && slices.ContainsFunc(script.tables, isUnqualified):
				schema = hiveDefault
			case script.meansDbo(known):
				schema = dbo
			}
			for i := range j.steps {
				if step := &j.steps[i]; schema != "" && step.SQL != "" && step.Database == script.Database {
					step.Database.Schema, changed = schema, true
				}
			}
		}
	}
	return changed
}

// dbo is the current schema of SQL Server, unless a user has another.
const dbo = "dbo"

// meansDbo reports whether T-SQL without a current schema, or a migration beside it, leaves the schema out of a table
// that is also named with dbo.
func (c *script) meansDbo(known map[task.Ref][]string) bool {
	if c.Database.Schema != "" || schemeOf(c.Dialect) != "mssql" {
		return false
	}
	isInDbo := func(n graph.Name) bool {
		schemas := known[task.Ref{Namespace: n.Namespace, Name: strings.ToLower(n.Name)}]
		return isUnqualified(n) && containsFold(schemas, dbo)
	}
	scripts := []*script{c}
	if c.isMigration() {
		scripts = c.sequence.scripts
	}
	return slices.ContainsFunc(scripts, func(one *script) bool { return slices.ContainsFunc(one.tables, isInDbo) })
}

func isUnqualified(n graph.Name) bool {
	return !strings.Contains(n.Name, ".") && !naming.IsStorage(n.Namespace)
}

// isInPgCatalog reports whether a name is that of a system table, which PostgreSQL finds whatever the current schema is.
func isInPgCatalog(n graph.Name) bool {
	scheme := naming.PlatformOf(n.Namespace).Scheme
	return strings.HasPrefix(n.Name, "pg_") && (scheme == "postgres" || scheme == "redshift")
}

// commonSchema returns the one schema that has all known tables which the script does not qualify, or an empty string. Nearly all
// of them have to be known, but for those that it makes from queries: it may be the script for another version of the schema.
func (c *script) commonSchema(known map[task.Ref][]string) string {
	var common []string
	found, missing := 0, 0
	hasOwn := slices.ContainsFunc(c.tables, func(n graph.Name) bool { return isUnqualified(n) && !isInPgCatalog(n) })
	for _, n := range c.tables {
		schemas := known[task.Ref{Namespace: n.Namespace, Name: strings.ToLower(n.Name)}]
		switch {
		case !isUnqualified(n), hasOwn && isInPgCatalog(n):
		case slices.ContainsFunc(c.reads, func(o graph.Name) bool { return strings.HasSuffix(o.Name, "."+n.Name) }) && slices.Contains(c.writes, n):
			return "" // it is made from a table of the same name in that schema
		case len(schemas) == 0:
			if c.defines(n) || !slices.Contains(c.writes, n) {
				missing++
			}
		case found == 0:
			common, found = slices.Clone(schemas), 1
		default:
			common, found = slices.DeleteFunc(common, func(s string) bool { return !slices.Contains(schemas, s) }), found+1
		}
	}
	if len(common) != 1 || c.Database.Schema != "" || 2*missing > found {
		return ""
	}
	return common[0]
}
