package scan

import (
	"fmt"
	"path"
	"slices"
	"strings"

	"headwater/graph"
	"headwater/ingest"
	"headwater/ingest/naming"
	"headwater/ingest/redact"
	"headwater/internal/mention"
)

// guessNames records that the names of some tables in a file rest on a guess.
func (s *scanner) guessNames(file, reason string, names ...string) {
	reason = redact.Text(reason)
	if s.guessedNames[reason] == nil {
		s.guessedNames[reason] = &ingest.Unread{Where: file, Reason: reason, Extent: ingest.UnreadNames}
	}
	for u := s.guessedNames[reason]; u.Where != file && u.Where != "." && !strings.HasPrefix(file, u.Where+"/"); {
		u.Where = path.Dir(u.Where) // the folder of all files with this guess
	}
	var tables []mention.Table
	for _, name := range names {
		tables = append(tables, mention.Named(name, mention.Reads|mention.Writes))
	}
	s.guessedNames[reason].Mentions.Add(tables...)
}

// doubtDefaultSchemas records a guess for each table that SQL reads without a schema, if the folder only has it in another one than
// the default. The session may have a search path.
func (s *scanner) doubtDefaultSchemas() {
	made := map[mention.Word][]graph.Name{}
	for _, j := range s.jobs {
		for _, c := range j.scripts {
			for _, n := range c.tables {
				if word := mention.Named(n.Name, 0).Name; (c.defines(n) || slices.Contains(c.writes, n)) && !slices.Contains(made[word], n) {
					made[word] = append(made[word], n)
				}
			}
		}
	}
	for _, j := range s.jobs {
		for _, c := range j.scripts {
			for _, n := range c.reads {
				t, schema := mention.Named(n.Name, 0), graph.DefaultSchema(naming.PlatformOf(n.Namespace).Scheme)
				others := made[t.Name]
				if len(others) != 1 || others[0] == n || others[0].Namespace != n.Namespace || schema == "" || t.Schema != mention.Hash(schema) ||
					slices.Contains(c.writes, others[0]) || strings.Contains(strings.ToLower(c.SQL), schema) {
					continue
				}
				guess := fmt.Sprintf("tables without a schema in %s are in %s, although other files have some of them elsewhere (schema in %s)",
					path.Join(s.name, path.Dir(j.File)), schema, SettingsFile)
				s.guess("%s", guess)
				s.guessNames(j.File, guess, n.Name, others[0].Name)
			}
		}
	}
}
