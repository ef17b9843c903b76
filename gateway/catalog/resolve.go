package catalog

import (
	"fmt"
	"strings"

	"headwater/graph"
)

// Limits on how often a name may be replaced.
const (
	maxAliasChain   = 32 // names in a chain that begins with an alias
	maxNamingChain  = 10 // naming rules that follow each other
	maxResolveSteps = maxAliasChain + 3*maxNamingChain
)

// Resolve returns the name of the data store that n refers to. It applies the
// first of these that matches, repeatedly until none does: the alias of the
// name, a naming rule, the rule of the namespace. Among naming rules, one for
// the name's region wins over one for any region, then the one with the longest
// prefix. The column is kept. Processes resolve to themselves.
func (s *State) Resolve(n graph.Name) graph.Name {
	if n.Kind != graph.DataStoreKind || len(s.aliases)+len(s.naming)+len(s.namespaces) == 0 {
		return n
	}
	at := nameOf(n)
	for range maxResolveSteps { // invariant 6 of State: it ends sooner
		next, ok := s.resolveOnce(at)
		if !ok {
			break
		}
		at = next
	}
	n.Region, n.Namespace, n.Name = at.Region, at.Namespace, at.Name
	return n
}

// MovesNamesTo reports whether names that other regions report can resolve to names of a region.
func (s *State) MovesNamesTo(region string) bool {
	for r := range s.NamespaceRules() {
		if !r.Apart && r.Region == region {
			return true
		}
	}
	for r := range s.NamingRules() {
		if r.ToRegion == region {
			return true
		}
	}
	for a := range s.Aliases() {
		if a.To.Region == region {
			return true
		}
	}
	return false
}

// resolveOnce applies one rule to a name, or returns false if none matches.
func (s *State) resolveOnce(n Name) (Name, bool) {
	if a, ok := getRow(s.aliases, n.key()); ok {
		return a.To, true
	}
	ns, name := n.Graph().Folded()
	for _, region := range [...]string{n.Region, ""} {
		if r, ok := s.namingRuleFor(region, ns, name); ok && !r.needless(n) {
			to := Name{n.Region, r.ToNamespace, r.ToPrefix + name[len(r.Prefix):]}
			if r.ToRegion != "" {
				to.Region = r.ToRegion
			}
			return to, true
		}
	}
	if r, ok := getRow(s.namespaces, ns); ok && !r.Apart && r.Region != n.Region {
		n.Region = r.Region
		return n, true
	}
	return n, false
}

// namingRuleFor returns the naming rule of the given region (empty: any region)
// with the longest matching prefix. Its Prefix is folded, as the arguments must
// be.
func (s *State) namingRuleFor(region, namespace, name string) (NamingRule, bool) {
	var best NamingRule
	found := false
	if len(s.naming) == 0 {
		return best, false
	}
	for r := range rowsWithPrefix(s.naming, join(region, namespace, "")) {
		_, r.Prefix = r.folded()
		if len(name) > len(r.Prefix) && strings.HasPrefix(name, r.Prefix) &&
			(!found || len(r.Prefix) > len(best.Prefix)) {
			best, found = r, true
		}
	}
	return best, found
}

// checkChain refuses a name that resolves to itself after some steps, or needs
// too many.
func (s *State) checkChain(n Name) error {
	path, at := []string{n.String()}, n
	for range maxAliasChain - 1 {
		next, ok := s.resolveOnce(at)
		if !ok {
			return nil
		}
		at = next
		path = append(path, at.String())
		if at.key() == n.key() {
			return refused("alias cycle: %s", strings.Join(path, " → "))
		}
	}
	return refused("more than %d aliases in a row: %s → …; use the final name",
		maxAliasChain-1, strings.Join(path[:4], " → "))
}

// checkAliases refuses rules under which names would form a cycle. It is enough
// to follow the aliases: checkNamingCycles has excluded cycles of naming rules,
// and a namespace rule never applies twice in a row, so every cycle contains an
// alias.
func (s *State) checkAliases() error {
	for a := range s.Aliases() {
		if err := s.checkChain(a.From); err != nil {
			return err
		}
	}
	return nil
}

// checkNamingCycles refuses naming rules that might apply to their own results,
// directly or through other rules. It compares only namespaces and prefixes, so
// it also refuses some rules that would terminate, but it can name the rules of
// the cycle.
func (s *State) checkNamingCycles() error {
	const unvisited, onPath, done = 0, 1, 2
	state := make([]int, len(s.naming))
	inNamespace := map[string][]int{}
	for i := range s.naming {
		namespace := foldNamespace(s.naming[i].value.Namespace)
		inNamespace[namespace] = append(inNamespace[namespace], i)
	}
	var path []string
	var visit func(i int) error
	visit = func(i int) error {
		r := s.naming[i].value
		path = append(path, r.String())
		defer func() { path = path[:len(path)-1] }()
		if state[i] == onPath {
			return refused("naming rule cycle: %s", strings.Join(path, " → "))
		}
		if len(path) > maxNamingChain {
			return refused("more than %d naming rules in a row: %s", maxNamingChain, strings.Join(path, " → "))
		}
		if state[i] == done {
			return nil
		}
		state[i] = onPath
		for _, j := range inNamespace[foldNamespace(r.ToNamespace)] {
			if r.mayLeadTo(&s.naming[j].value) {
				if err := visit(j); err != nil {
					return err
				}
			}
		}
		state[i] = done
		return nil
	}
	for i := range s.naming {
		if state[i] == unvisited {
			if err := visit(i); err != nil {
				return err
			}
		}
	}
	return nil
}

// A membership records that a data store is a member of a global table.
type membership struct {
	table  string
	member Name
}

// TableOf returns the global table that a data store belongs to. n may be any
// name that resolves to the data store.
func (s *State) TableOf(n graph.Name) (Table, bool) {
	if o, ok := getRow(s.memberships, nameOf(s.Resolve(n)).key()); ok && n.Kind == graph.DataStoreKind {
		return s.Table(o.table)
	}
	return Table{}, false
}

// resolvedKey returns the key of the name that m resolves to.
func (s *State) resolvedKey(m Name) string { return nameOf(s.Resolve(m.Graph())).key() }

// indexMembers returns the memberships of the given tables, sorted by resolved
// key. It refuses members that resolve to the same data store.
func (s *State) indexMembers(tables ...Table) (list[*membership], error) {
	n := 0
	for _, t := range tables {
		n += len(t.Members)
	}
	rows := make(list[*membership], 0, n)
	for _, t := range tables {
		for _, m := range t.Members {
			rows = append(rows, row[*membership]{s.resolvedKey(m.Name), &membership{t.Name, m.Name}})
		}
	}
	sortRows(rows)
	var collisions []string
	for i := 1; i < len(rows); i++ {
		if rows[i].key == rows[i-1].key {
			collisions = append(collisions, collision(rows[i-1].value, rows[i].value))
		}
	}
	if len(collisions) > 0 {
		return nil, refused("%s", joinReasons(collisions))
	}
	return rows, nil
}

// collision describes two members that resolve to the same data store.
func collision(a, b *membership) string {
	where := fmt.Sprintf("twice in global table %q", a.table)
	if a.table != b.table {
		where = fmt.Sprintf("in two global tables, %q and %q", a.table, b.table)
	}
	if a.member.key() == b.member.key() {
		return fmt.Sprintf("%s would be %s", a.member, where)
	}
	return fmt.Sprintf("%s and %s resolve to the same data store, which would be %s", a.member, b.member, where)
}
