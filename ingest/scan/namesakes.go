package scan

import (
	"slices"

	"headwater/graph"
	"headwater/ingest"
	"headwater/internal/mention"
	"headwater/internal/problem"
)

// ruleOutNamesakes completes the lists of tables that stay distinct under any guess of a schema or a database. These
// are the tables with the guess, and their namesakes that are upstream or downstream of them.
func (s *scanner) ruleOutNamesakes() {
	if !slices.ContainsFunc(s.listing.Unread, func(u ingest.Unread) bool { return u.Qualifier != nil }) {
		return
	}
	byWord := map[mention.Word][]graph.Name{}
	for n := range s.tables() {
		word := mention.Named(n.Name, 0).Name
		byWord[word] = append(byWord[word], n)
	}
	sources := s.sourcesOfTables()

	// A namesake that has a doubt about its writer already needs no second one.
	isReported := map[mention.Table]bool{}
	for _, u := range s.guessedNames {
		for _, t := range u.Mentions.Tables {
			isReported[t] = u.Detail.Code() == problem.NamedWithoutRef || isReported[t]
		}
	}
	for _, u := range s.listing.Unread {
		q := u.Qualifier
		if q == nil {
			continue
		}
		given := slices.Sorted(slices.Values(q.Distinct))
		for _, t := range u.Mentions.Tables {
			guessed := guessedAmong(byWord[t.Name], t, given)
			for _, n := range byWord[t.Name] {
				isRelated := func(g graph.Name) bool {
					return isMadeOf(g, n, sources, map[graph.Name]bool{}) ||
						isMadeOf(n, g, sources, map[graph.Name]bool{})
				}
				if isReported[mention.Named(n.Name, mention.Writes)] || slices.ContainsFunc(guessed, isRelated) {
					q.Distinct = append(q.Distinct, mention.Hash(n.Name))
				}
			}
		}
		slices.Sort(q.Distinct)
		q.Distinct = slices.Compact(q.Distinct)
	}
}

// guessedAmong returns the namesakes that a guess is about: those whose full names it gives, or else the only one that
// matches its mention.
func guessedAmong(namesakes []graph.Name, t mention.Table, given []mention.Word) (guessed []graph.Name) {
	var matching []graph.Name
	for _, n := range namesakes {
		if _, found := slices.BinarySearch(given, mention.Hash(n.Name)); found {
			guessed = append(guessed, n)
		} else if t.Matches(mention.Named(n.Name, 0)) {
			matching = append(matching, n)
		}
	}
	if guessed == nil && len(matching) == 1 {
		return matching
	}
	return guessed
}

// sourcesOfTables returns the direct upstream tables of each table that SQL writes.
func (s *scanner) sourcesOfTables() map[graph.Name][]graph.Name {
	sources := map[graph.Name][]graph.Name{}
	for _, j := range s.jobs {
		for _, c := range j.scripts {
			var declared reach
			declared.addSteps(c.Step)
			for _, n := range declared.writes {
				sources[n] = slices.Concat(sources[n], declared.reads, c.reads)
			}
		}
		for w := range j.derivedWrites {
			w.Lineage.EachSource(func(from *graph.Source) {
				if n := from.Name.DataStore(); !slices.Contains(sources[w.Name], n) {
					sources[w.Name] = append(sources[w.Name], n)
				}
			})
		}
	}
	return sources
}

// guessQualifiers records that the schema or the database of some tables is a guess, which matters only to namesakes.
func (s *scanner) guessQualifiers(file string, reason problem.Value, names ...string) *ingest.Qualifier {
	u := guessIn(s.guessedQualifiers, file, reason, mention.Reads|mention.Writes, names)
	if u.Qualifier == nil {
		u.Qualifier = &ingest.Qualifier{}
	}
	for _, name := range names {
		u.Qualifier.Distinct = append(u.Qualifier.Distinct, mention.Hash(name))
	}
	return u.Qualifier
}
