package scan

import (
	"slices"

	"headwater/ingest"
	"headwater/internal/mention"
)

// A mapping has what a file says about the tables of an ORM. The prefix and the classes are usually in different files.
type mapping struct {
	prefixes []string
	names    []mention.MappedName
}

// mappingOf returns that of a file which is not read. u has what it mentions.
func mappingOf(file, text string, u *ingest.Unread) (m mapping) {
	language, counts := languageOf(file)
	if counts {
		m.prefixes = mention.TablePrefixes(text)
	}
	if language == mention.Program && len(u.Mentions.Tables) > 0 {
		m.names = mention.MappedNames(text)
	}
	return m
}

// maxPrefixes is how many different prefixes of a repository count.
const maxPrefixes = 20

// addPrefixedTables adds to each file the tables that its classes have with the prefixes that any file sets.
func addPrefixedTables(unread []ingest.Unread, mappings []mapping) {
	var prefixes []string
	for _, m := range mappings {
		prefixes = append(prefixes, m.prefixes...)
	}
	prefixes = slices.Compact(slices.Sorted(slices.Values(prefixes)))
	for i, m := range mappings {
		for j := 0; m.names != nil && j < min(len(prefixes), maxPrefixes); j++ {
			unread[i].Mentions.Add(mention.WithPrefix(prefixes[j], m.names)...)
		}
	}
}
