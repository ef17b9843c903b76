package gateway

import (
	"context"
	"slices"

	"headwater/gateway/border"
	"headwater/gateway/catalog"
	"headwater/graph"
	"headwater/region/bus"
)

// NameFilter returns the filter for names in the regions' streams: those that the catalog may map to another region or
// to a global table, and one name of each namespace, so that it is known which namespaces several regions report.
func NameFilter(s *catalog.State) bus.Filter {
	f := bus.Filter{Namespaces: []string{border.GlobalNamespace}, OnePerNamespace: true}
	for r := range s.NamespaceRules() {
		if !r.Apart {
			f.Namespaces = append(f.Namespaces, r.Namespace)
		}
	}
	for r := range s.NamingRules() {
		f.Prefixes = append(f.Prefixes, bus.QualifiedName{Namespace: r.Namespace, Name: r.Prefix})
	}
	for a := range s.Aliases() {
		f.Names = append(f.Names, bus.QualifiedName{Namespace: a.From.Namespace, Name: a.From.Name})
	}
	return f
}

// lackingNames returns the single names that another filter lets through and f does not. It returns false if f lacks more than those.
func lackingNames(f, other bus.Filter) (lacking []bus.QualifiedName, ok bool) {
	namespace := func(name string) bool { return slices.Contains(f.Namespaces, name) }
	if other.OnePerNamespace && !f.OnePerNamespace {
		return nil, false
	}
	for _, name := range other.Namespaces {
		if !namespace(name) {
			return nil, false
		}
	}
	for _, p := range other.Prefixes {
		if !namespace(p.Namespace) && !slices.Contains(f.Prefixes, p) {
			return nil, false
		}
	}
	has := make(map[bus.QualifiedName]bool, len(f.Names))
	for _, n := range f.Names {
		has[n] = true
	}
	for _, n := range other.Names {
		if !has[n] && !namespace(n.Namespace) {
			lacking = append(lacking, n)
		}
	}
	return lacking, true
}

// checkNames asks the region how it spells the names that are unchecked, and for those of other regions. If that fails,
// they stay so until the next connection.
func (f *follower) checkNames(ctx context.Context) {
	f.mu.Lock()
	asked := slices.Clip(f.unchecked)
	f.mu.Unlock()
	if len(asked) == 0 {
		return
	}
	var names []graph.Name
	if _, err := f.link.Stream.Snapshot(ctx, bus.Filter{Names: asked, Outside: f.region.Name}, func(batch []graph.Name) error {
		names = append(names, batch...)
		return nil
	}); err != nil {
		return
	}
	f.mu.Lock()
	defer f.mu.Unlock()
	f.unchecked, f.savedCursor = f.unchecked[len(asked):], bus.Cursor{}
	f.appendNames(names...)
}
