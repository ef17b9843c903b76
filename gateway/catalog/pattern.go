package catalog

import (
	"slices"
	"strings"

	"headwater/graph"
	"headwater/ingest/naming"
	"headwater/internal/wildcard"
)

// Matches reports whether the pattern matches a node with the given name and
// tags. Case is ignored if the system of the node's namespace ignores it.
func (p Pattern) Matches(n graph.Name, tags []string) bool {
	if p.Tag != "" && !slices.Contains(tags, p.Tag) {
		return false
	}
	if matches := p.matchesName(n); matches || n.Kind != graph.DataStoreKind {
		return matches
	}
	// The pattern may be written in another spelling than the name.
	p.Namespace, p.Name = naming.Pattern(p.Namespace, p.Name)
	p.Name = naming.NamePattern(n.Namespace, p.Name)
	return p.matchesName(n)
}

func (p Pattern) matchesName(n graph.Name) bool {
	ns, name := n.Folded()
	return (p.Namespace == "" || glob(foldLike(n, p.Namespace), ns)) &&
		(p.Name == "" || glob(foldLike(n, p.Name), name))
}

// foldLike folds the case of text if names in the namespace of n are folded.
func foldLike(n graph.Name, text string) string {
	n.Name = text
	_, folded := n.Folded()
	return folded
}

// glob reports whether text matches pattern, in which each * matches any
// number of characters.
func glob(pattern, text string) bool { return wildcard.Match(pattern, text) }

// matchesAll reports whether the pattern matches every node.
func (p Pattern) matchesAll() bool {
	return strings.Trim(p.Namespace, "*") == "" && strings.Trim(p.Name, "*") == "" && p.Tag == ""
}
