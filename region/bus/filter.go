package bus

import (
	"slices"
	"strings"

	"headwater/graph"
	"headwater/internal/cluster/remote"
	"headwater/internal/identity/earlier"
)

// A Filter selects the names that a follower receives; the zero value selects none. It only affects Entry.Names:
// followers receive every entry, with all touched nodes. Names are compared case-insensitively where their system does.
type Filter struct {
	// All selects every name.
	All bool `json:"all,omitempty"`
	// Namespaces selects all names of a namespace, Prefixes those of a namespace that begin with a prefix, Names single
	// ones with the earlier tables that have had them.
	Namespaces []string        `json:"namespaces,omitempty"`
	Prefixes   []QualifiedName `json:"prefixes,omitempty"`
	Names      []QualifiedName `json:"names,omitempty"`
	// OnePerNamespace additionally selects one arbitrary name of each namespace, so that the follower knows all
	// namespaces. It may be another one after reconnecting.
	OnePerNamespace bool `json:"each,omitempty"`
	// Outside, unless empty, selects the names that refer to another region than this one. Only these include processes.
	Outside string `json:"outside,omitempty"`
}

// A QualifiedName is a name, or a prefix of names, in a namespace.
type QualifiedName struct {
	Namespace string `json:"namespace"`
	Name      string `json:"name"`
}

// foldedName returns the folded name of a data store.
func foldedName(n graph.Name) QualifiedName {
	var p QualifiedName
	p.Namespace, p.Name = n.Folded()
	return p
}

func (p QualifiedName) folded() QualifiedName {
	return foldedName(graph.Name{Kind: graph.DataStoreKind, Namespace: p.Namespace, Name: p.Name})
}

// A Matcher applies a Filter. It belongs to one follower and is not safe for concurrent use.
type Matcher struct {
	all        bool
	outside    string
	namespaces map[string]bool
	// prefixes has the sorted prefixes of each namespace; none is a prefix of another.
	prefixes map[string][]string
	names    map[QualifiedName]bool
	// seen has the namespaces of which a name was selected. It is nil unless OnePerNamespace is set.
	seen map[string]bool
}

// Matcher returns a new Matcher for the filter.
func (f *Filter) Matcher() *Matcher {
	m := &Matcher{
		all: f.All, outside: f.Outside,
		namespaces: map[string]bool{}, prefixes: map[string][]string{}, names: map[QualifiedName]bool{},
	}
	if f.OnePerNamespace {
		m.seen = map[string]bool{}
	}
	for _, ns := range f.Namespaces {
		m.namespaces[QualifiedName{Namespace: ns}.folded().Namespace] = true
	}
	for _, p := range f.Names {
		m.names[p.folded()] = true
	}
	for _, p := range f.Prefixes {
		p = p.folded()
		m.prefixes[p.Namespace] = append(m.prefixes[p.Namespace], p.Name)
	}
	for ns, list := range m.prefixes {
		slices.Sort(list)
		shortest := list[:1]
		for _, s := range list[1:] {
			if !strings.HasPrefix(s, shortest[len(shortest)-1]) {
				shortest = append(shortest, s)
			}
		}
		m.prefixes[ns] = shortest
	}
	return m
}

// Match reports whether a name is selected.
func (m *Matcher) Match(n graph.Name) bool {
	if m.outside != "" && (n.Region != m.outside || remote.Is(n.Namespace)) {
		return true
	}
	if m.all || n.Kind == graph.ProcessKind {
		return n.Kind != graph.ProcessKind
	}
	p := foldedName(n)
	if m.seen != nil && !m.seen[p.Namespace] {
		m.seen[p.Namespace] = true
		return true
	}
	if m.namespaces[p.Namespace] || m.names[p] {
		return true
	}
	if former := earlier.FormerTable(n.Name); former != n.Name && m.names[QualifiedName{n.Namespace, former}.folded()] {
		return true
	}
	list := m.prefixes[p.Namespace]
	// If any prefix matches, it is the last one that does not sort after the name.
	i, found := slices.BinarySearch(list, p.Name)
	return found || i > 0 && strings.HasPrefix(p.Name, list[i-1])
}

// FilterNames removes the names that are not selected from an entry.
func (m *Matcher) FilterNames(e *Entry) {
	if !m.all {
		e.Names = slices.DeleteFunc(e.Names, func(n graph.Name) bool { return !m.Match(n) })
	}
}

// IsEmpty reports whether the filter selects no names.
func (f *Filter) IsEmpty() bool {
	return !f.All && f.Outside == "" && !f.OnePerNamespace && len(f.Namespaces)+len(f.Prefixes)+len(f.Names) == 0
}
