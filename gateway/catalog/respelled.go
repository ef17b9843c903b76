package catalog

import (
	"slices"

	"headwater/graph"
	"headwater/ingest/naming"
	"headwater/ingest/redact"
)

// A Resolver applies the rules of a State to names in any spelling. The State itself keeps rules as they were written,
// because replicas of different versions must agree on it.
type Resolver struct{ rules State }

// Resolver returns a resolver for the aliases, naming rules and namespace rules.
func (s *State) Resolver() *Resolver {
	var rules State
	for a := range s.Aliases() {
		a.From, a.To = nameOf(naming.Typed(a.From.Graph())), nameOf(naming.Typed(a.To.Graph()))
		if a.From.key() != a.To.key() {
			rules.aliases = append(rules.aliases, row[*Alias]{a.From.key(), &a})
		}
	}
	sortRows(rules.aliases)
	var namingRules []NamingRule
	for r := range s.NamespaceRules() {
		namespace, database := naming.Prefix(r.Namespace, "")
		if database == "" {
			rules.namespaces = withRow(rules.namespaces, foldNamespace(namespace), r)
		} else if !r.Apart {
			namingRules = append(namingRules, NamingRule{Namespace: r.Namespace, ToNamespace: r.Namespace, ToRegion: r.Region})
		}
	}
	for _, r := range slices.AppendSeq(namingRules, s.NamingRules()) {
		to := r.spelling().Respelled()
		r.Namespace, r.Prefix, r.ToNamespace, r.ToPrefix = to.Namespace, to.Prefix, to.ToNamespace, to.ToPrefix
		if r.Namespace != r.ToNamespace || r.Prefix != r.ToPrefix || r.ToRegion != "" {
			rules.naming = withRow(rules.naming, r.key(), r)
		}
	}
	return &Resolver{rules}
}

// Resolve is like State.Resolve. It returns a canonical name, or n itself if no rule applies.
func (r *Resolver) Resolve(n graph.Name) graph.Name {
	if n.Kind != graph.DataStoreKind || len(r.rules.aliases)+len(r.rules.naming)+len(r.rules.namespaces) == 0 {
		return n
	}
	path := append(make([]graph.Name, 0, 4), naming.Respell(redact.Name(n.DataStore())))
	for range maxResolveSteps {
		at := nameOf(path[len(path)-1])
		to, ok := r.rules.resolveOnce(at)
		if !ok {
			break
		}
		// Rules that were written in different spellings may form a cycle, whose names are all one.
		next := naming.Respell(to.Graph())
		if i := slices.Index(path, next); i >= 0 {
			path = append(path, slices.MinFunc(path[i:], graph.Name.Compare))
			break
		}
		path = append(path, next)
	}
	if last := path[len(path)-1]; last != path[0] {
		return last.Of(n.Column)
	}
	return n
}

// needless reports whether a rule has nothing to add to a name. Only those of a Resolver can apply to their own results.
func (r NamingRule) needless(n Name) bool {
	return (r.Prefix != r.ToPrefix || r.ToRegion == n.Region) && r.spelling().Needless(n.Name)
}

func (r NamingRule) spelling() naming.Rule {
	return naming.Rule{Namespace: r.Namespace, Prefix: r.Prefix, ToNamespace: r.ToNamespace, ToPrefix: r.ToPrefix}
}
