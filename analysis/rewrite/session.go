package rewrite

import (
	"cmp"
	"maps"
	"regexp"
	"slices"
	"strings"

	"headwater/ingest/sql/syntax"
)

var (
	searchPath = regexp.MustCompile(`(?i)^set\s+(?:session\s+|local\s+)?(?:search_path|schema)\s*(?:to\b|=)?\s*['"]?(\w+)['"]?\s*$`)
	// These match the normal form of a statement.
	commits      = regexp.MustCompile(`(?i)^(commit|end)\b`)
	rollsBack    = regexp.MustCompile(`(?i)^(rollback|abort)\b`)
	dropOnCommit = regexp.MustCompile(`(?i)\bon commit drop\b`)
	// temporarySchema matches the qualifiers by which dialects name a temporary table.
	temporarySchema = regexp.MustCompile(`^(pg_temp|temp\.main|temp|global_temp|_?session)\.`)
)

// A lifetime tells what can end a temporary table, besides DROP.
type lifetime struct {
	uncommitted, dropOnCommit bool
	// ended is set once a transaction has ended that may have taken the table with it.
	ended bool
}

// followSession completes names by the current schema, and marks the tables that are temporary when a statement runs. It
// refuses a name that may be either a temporary or a permanent table.
func (s *script) followSession() *refusal {
	var current []string
	temporary := map[string]lifetime{}
	for _, st := range s.statements {
		if use, ok := st.Body.(*syntax.Use); ok {
			// Whether one name is a catalog or a schema differs by dialect; resolve tries the name without it as well.
			if current = texts(use.Name.Parts); use.Object == "CATALOG" {
				current = nil
			}
			if isDialect(s.dialect, "mysql", "doris", "hive", "snowflake") { // their temporary tables belong to a schema
				clear(temporary)
			}
		} else if m := searchPath.FindStringSubmatch(st.In(s.SQL)); m != nil {
			current = m[1:]
		}
		normal := tokens(s.SQL, s.dialect, st.Span)
		if commit, rollback := commits.MatchString(normal), rollsBack.MatchString(normal); commit || rollback {
			for name, l := range temporary {
				// After a rollback to a savepoint, the tables that remain are still uncommitted.
				l.ended = l.ended || l.dropOnCommit || rollback && l.uncommitted
				l.uncommitted = l.uncommitted && !commit
				temporary[name] = l
			}
		}

		// The query of CREATE does not see the table that it defines, so changes take effect after the statement.
		after := maps.Clone(temporary)
		var previous *source
		for _, src := range st.sources {
			if src.node == nil {
				continue
			}
			src.path = texts(src.node.Name.Parts)
			full := strings.ToLower(strings.Join(src.path, "."))
			name := temporarySchema.ReplaceAllString(full, "")
			if _, ok := temporary[name]; strings.HasPrefix(full, "pg_temp.") {
				src.temporary = true
			} else if !ok || strings.HasPrefix(full, "temp.") && !isDialect(s.dialect, "duckdb", "sqlite") ||
				strings.HasPrefix(full, "session.") && !isDialect(s.dialect, "db2") {
				name = full
			}
			l, known := temporary[name]
			switch {
			case src.renamedTo && previous != nil && previous.temporary:
				src.temporary = true
				after[name] = temporary[strings.ToLower(last(previous.path))]
			case src.temporary && src.written && !src.removed && (!known || src.defined || l.ended):
				after[name] = lifetime{uncommitted: true, dropOnCommit: dropOnCommit.MatchString(normal)}
			case known && (!src.defined || src.removed): // a permanent table can be created under the same name
				if l.ended && !strings.HasPrefix(name, "#") {
					return refuse(src.node.Start, "%s may be a permanent table here: the temporary one can end with its transaction", name)
				}
				if src.temporary = true; src.removed {
					delete(after, name)
				}
			}
			src.temporary = src.temporary || strings.HasPrefix(name, "#")
			if previous = src; len(src.path) == 1 {
				src.path = slices.Concat(current, src.path)
			}
		}
		temporary = after
	}
	return nil
}

// temporarySuffix is appended to the names of temporary tables if shadows have no suffix. They cannot move to another schema.
const temporarySuffix = "_shadow"

// temporaryName returns the name of a temporary table in shadow SQL. Under its own name, a statement would reach a permanent
// table of that name whenever the temporary one is missing, as it is after its CREATE has failed.
func (c *chain) temporaryName(s *script, src *source) (tableName, *refusal) {
	o := ShadowOptions{Suffix: cmp.Or(c.Suffix, temporarySuffix)}
	to := o.shadowName(s.dialect, s.nameOf(src.node))
	name := last(to.parts)
	switch {
	case hasVariable(name):
		return to, refuse(src.node.Start, "the table %s is only known when the task runs", last(src.path))
	case s.dialect.Name == "postgres" && len(name) > maxPostgresName:
		return to, refuse(src.node.Start, "the name of the shadow of %s is longer than %d bytes", last(src.path), maxPostgresName)
	case slices.ContainsFunc(s.sources(), func(o *source) bool { return strings.EqualFold(last(o.path), name) }):
		return to, refuse(src.node.Start, "the script uses the name %s already", name)
	}
	return to, nil
}
