package scan

import (
	"maps"
	"path"
	"slices"
	"strings"

	"headwater/ingest"
	"headwater/ingest/dbt"
	"headwater/internal/mention"
	"headwater/internal/problem"
)

// addAliases adds to the files of a project the tables of the models and sources that they mention, where these have other names.
func (s *scanner) addAliases(p *project) {
	tables := map[mention.Word][]string{}
	for _, nodes := range []map[string]dbt.Node{p.manifest.Nodes, p.manifest.Sources} {
		for _, n := range nodes {
			if word, table := mention.Hash(n.Name), p.ref(n.Table()).Name; n.ResourceType != "test" && mention.Named(table, 0).Name != word {
				tables[word] = append(tables[word], table)
			}
		}
	}
	for i := range s.listing.Unread {
		u := &s.listing.Unread[i]
		if !p.has(u.Where) {
			continue
		}
		var more []mention.Table
		for _, t := range u.Mentions.Tables {
			if t.Sure && t.Line == 0 { // it is from the lineage, and so the name of a table already
				continue
			}
			for _, name := range tables[t.Name] {
				table := mention.Named(name, t.Use)
				table.Line, table.Sure = t.Line, t.Sure
				more = append(more, table)
			}
		}
		if len(more) > 0 {
			u.Mentions.Add(more...)
		}
	}
}

// listDisabled adds the names of the models that a project has switched off. They cast no doubt, but explain why their tables are not
// found. Those that a variable would enable are listed already.
func (s *scanner) listDisabled(p *project) {
	listed := map[string]int{}
	for i, u := range s.listing.Unread {
		listed[u.Where] = i
	}
	var silent []string
	for _, file := range slices.Sorted(maps.Keys(p.manifest.Disabled)) {
		i, ok := listed[p.file(file)]
		if !ok {
			i, silent = len(s.listing.Unread), append(silent, p.file(file))
			s.listing.Unread = append(s.listing.Unread,
				ingest.Unread{Where: p.file(file)}.Because(problem.DisabledBySettings.New()))
		}
		for _, name := range []string{p.manifest.Disabled[file], strings.TrimSuffix(path.Base(file), path.Ext(file))} {
			s.listing.Unread[i].Mentions.Add(mention.Table{Name: mention.Hash(name), Use: mention.Defines})
		}
	}
	if len(silent) > 0 {
		s.guess("the dbt project %s was scanned without %s that its settings disable, such as %s (override with --var)",
			p.manifest.Metadata.ProjectName, plural(len(silent), "model"), silent[0])
	}
}
