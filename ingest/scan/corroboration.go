package scan

import (
	"strings"

	"headwater/ingest/task"
	"headwater/internal/mention"
	"headwater/internal/problem"
)

// corroboration is the number of tables that must point to a guessed schema or database, and to no other. One match may
// be a coincidence. With this many, the guess is a doubt only for tables that also exist somewhere else.
const corroboration = 3

// hasRival reports whether a table also exists in another database than the given one.
func (g *databaseGuesser) hasRival(n localName, database string) bool {
	for other, tables := range g.tables {
		if _, has := tables[n]; has && other != database && isGuessable(other) && !g.copied[other][n] {
			return true
		}
	}
	return false
}

// countUnrivaled counts the unqualified tables of some units that exist in a database, and in no other.
func (g *databaseGuesser) countUnrivaled(units []*unit, database string) int {
	found := map[localName]bool{}
	for _, u := range units {
		for n := range g.bare[u] {
			if _, has := g.tables[database][n]; has && !g.hasRival(n, database) {
				found[n] = true
			}
		}
	}
	return len(found)
}

// doubtEdges records that the edges which a unit has to or from a table rest on a guess.
func (g *databaseGuesser) doubtEdges(u *unit, n localName, folder string, guess problem.Value) {
	if g.bare[u][n] {
		g.guessNames(folder, guess, n.schema+"."+n.name)
		return
	}
	g.guessUses(folder, guess, mention.Reads, n.schema+"."+n.name)
	for _, t := range u.outline.Tables {
		if t.Writes {
			written := u.nameToCreate(t.Reference)
			g.guessUses(folder, guess, mention.Writes, written.schema+"."+written.name)
		}
	}
}

// corroboratedSchemas returns the schemas in which enough tables are named both with and without their schema. known
// has the schemas of each table.
func (s *scanner) corroboratedSchemas(known map[task.Ref][]string) map[string]bool {
	seen, counts, corroborated := map[task.Ref]bool{}, map[string]int{}, map[string]bool{}
	for _, j := range s.jobs {
		for _, c := range j.scripts {
			for _, n := range c.tables {
				table := task.Ref{Namespace: n.Namespace, Name: strings.ToLower(n.Name)}
				if schemas := known[table]; len(schemas) == 1 && isUnqualified(n) && !seen[table] {
					seen[table] = true
					counts[schemas[0]]++
					corroborated[schemas[0]] = counts[schemas[0]] >= corroboration
				}
			}
		}
	}
	return corroborated
}

// addDatabases adds to known the databases of SQL Server's tables, under their names of two parts. It leaves out the
// tables that SQL still names without a database.
func (s *scanner) addDatabases(known map[task.Ref][]string) {
	var bare []task.Ref
	for _, j := range s.jobs {
		for _, c := range j.scripts {
			for _, n := range c.tables {
				database, local, _ := strings.Cut(n.Name, ".")
				table := task.Ref{Namespace: n.Namespace, Name: strings.ToLower(local)}
				switch {
				case !strings.HasPrefix(n.Namespace, "mssql:"), local == "":
				case strings.Contains(local, "."):
					known[table] = appendMissing(known[table], []string{database})
				default:
					bare = append(bare, task.Ref{Namespace: n.Namespace, Name: strings.ToLower(n.Name)})
				}
			}
		}
	}
	for _, table := range bare {
		delete(known, table)
	}
}
