// Package pattern matches nodes with the patterns of filters, notices and rules.
package pattern

import (
	"iter"
	"slices"
	"sync"

	"headwater/graph"
	"headwater/graph/view"
	"headwater/ingest/naming"
	"headwater/internal/identity/dated"
	"headwater/internal/identity/reported"
	"headwater/internal/identity/wildcard"
)

// A Pattern has the fields of a catalog.Pattern. Those that are empty match everything.
type Pattern struct{ Namespace, Name, Tag string }

// A Set matches nodes with several patterns. It is safe for concurrent use, and a nil Set is empty.
//
// How a pattern is spelled and folded depends on the platform of the node. Working that out takes far longer than
// matching, so it is done once for each platform.
type Set struct {
	patterns []Pattern
	// spelled has an index of the spellings of all patterns, by dialect.
	spelled sync.Map
}

// A dialect identifies the names for which patterns are spelled alike.
type dialect struct {
	isDataStore bool
	platform    string
	// folded is what becomes of foldProbe in these names.
	folded string
}

// foldProbe has all that graph.Name.Folded changes: case, and the name of a placeholder.
const foldProbe = "A{b}"

// spellings has a pattern as it was written and in its canonical form, both folded and without the tag.
type spellings [2]Pattern

// NewSet returns a set, which keeps the slice.
func NewSet(patterns ...Pattern) *Set { return &Set{patterns: patterns} }

// Matching yields, in order, the indexes of the patterns that match a node with a name and tags. Case is ignored if the system of
// the node's namespace ignores it.
func (s *Set) Matching(n graph.Name, tags []string) iter.Seq[int] {
	return func(yield func(int) bool) {
		if s == nil || len(s.patterns) == 0 {
			return
		}
		namespace, name := n.Folded()
		matches := func(p *Pattern) bool {
			return (p.Namespace == "" || wildcard.Match(p.Namespace, namespace)) && (p.Name == "" || dated.MatchWildcard(p.Name, name))
		}
		x := s.indexFor(n)
		for _, i := range x.candidates(name) {
			written, canonical, tag := &x.all[i][0], &x.all[i][1], s.patterns[i].Tag
			if (tag == "" || slices.Contains(tags, tag)) && (matches(written) || *canonical != *written && matches(canonical)) && !yield(i) {
				return
			}
		}
	}
}

// Matches reports whether any pattern matches.
func (s *Set) Matches(n graph.Name, tags []string) bool {
	for range s.Matching(n, tags) {
		return true
	}
	return false
}

// OfNode returns, in order, the indexes of the patterns that match a node with some tags by any of its names.
func (s *Set) OfNode(n *view.Node, tags []string) (found []int) {
	for name := range reported.Names(n) {
		for i := range s.Matching(name, tags) {
			found = append(found, i)
		}
	}
	slices.Sort(found)
	return slices.Compact(found)
}

// indexFor returns the index of all patterns as they are spelled for names like n.
func (s *Set) indexFor(n graph.Name) *index {
	fold := func(text string) string {
		_, folded := graph.Name{Kind: n.Kind, Namespace: n.Namespace, Name: text}.Folded()
		return folded
	}
	var d dialect
	if n.Kind == graph.DataStoreKind {
		d = dialect{true, naming.PlatformOf(n.Namespace).Scheme, fold(foldProbe)}
	}
	if x, ok := s.spelled.Load(d); ok {
		return x.(*index)
	}
	all := make([]spellings, len(s.patterns))
	for i, p := range s.patterns {
		namespace, name := p.Namespace, p.Name
		if d.isDataStore {
			namespace, name = naming.Pattern(namespace, name)
			name = naming.NamePattern(n.Namespace, name)
		}
		all[i] = spellings{{Namespace: fold(p.Namespace), Name: fold(p.Name)}, {Namespace: fold(namespace), Name: fold(name)}}
	}
	x := newIndex(all)
	s.spelled.Store(d, x)
	return x
}
