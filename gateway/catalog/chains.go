package catalog

import "strings"

// A change of one alias or naming rule can only lengthen the chains that pass through it. This file finds them, so that
// the others need not be followed again.

// chainsEnd reports whether checkChain accepts all aliases that lead to a name whose own chain it has accepted.
func (s *State) chainsEnd(at Name) bool {
	key := at.key()
	namespace, name := at.Graph().Folded()

	// Only a naming rule changes a name on its way from one alias to the next.
	var renamed []string
	mayBeRenamed := false
	for r := range s.NamingRules() {
		renamed = append(renamed, r.Namespace)
		mayBeRenamed = mayBeRenamed || foldNamespace(r.ToNamespace) == namespace
	}
	if !mayBeRenamed {
		renamed = nil
	}

	for i := range s.aliases {
		a := s.aliases[i].value
		mayLead := mayFoldAlike(a.To.Name, name)
		for j := 0; j < len(renamed) && !mayLead; j++ {
			mayLead = mayFoldAlike(a.To.Namespace, renamed[j])
		}
		if !mayLead || s.nextStop(a.To, key) != key {
			continue
		}
		if s.checkChain(a.From) != nil || !s.chainsEnd(a.From) {
			return false
		}
	}
	return true
}

// nextStop applies rules to a name until it has a key, has an alias, or is resolved. It returns the key it has then.
func (s *State) nextStop(n Name, key string) string {
	for range maxResolveSteps {
		_, isAlias := findRow(s.aliases, n.key())
		next, ok := s.resolveOnce(n)
		if isAlias || !ok || n.key() == key {
			break
		}
		n = next
	}
	return n.key()
}

// mayFoldAlike returns false if two texts certainly differ after graph.Name.Folded. It is much quicker than folding.
func mayFoldAlike(a, b string) bool {
	const caseBit = 'a' - 'A'
	for i := range min(len(a), len(b)) {
		if a[i] >= '{' || b[i] >= '{' { // a placeholder, or not ASCII
			return true
		}
		if a[i]|caseBit != b[i]|caseBit {
			return false
		}
	}
	return len(a) == len(b)
}

// isChained reports whether any naming rule may apply just before or after another.
func (s *State) isChained(r NamingRule) bool {
	for i := range s.naming {
		if other := &s.naming[i].value; r.mayLeadTo(other) || other.mayLeadTo(&r) {
			return true
		}
	}
	return false
}

// mayLeadTo reports whether another rule may apply to the results of a rule.
func (r NamingRule) mayLeadTo(next *NamingRule) bool {
	if !mayFoldAlike(r.ToNamespace, next.Namespace) {
		return false
	}
	toNamespace, toPrefix := NamingRule{Namespace: r.ToNamespace, Prefix: r.ToPrefix}.folded()
	namespace, prefix := next.folded()
	return namespace == toNamespace && (strings.HasPrefix(prefix, toPrefix) || strings.HasPrefix(toPrefix, prefix))
}
