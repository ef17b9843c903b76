package catalog

import (
	"fmt"
	"slices"
	"strings"
	"unicode/utf8"

	"headwater/graph"
)

// SetNamespaceRule adds or replaces the rule of a namespace.
type SetNamespaceRule struct {
	NamespaceRule
	// Was is the region that the current rule assigns the namespace to, empty
	// if there is no rule or it is Apart. The change is refused if that is not
	// so, so that nobody reassigns a namespace by accident.
	Was string `json:"was,omitempty"`
}

// RemoveNamespaceRule removes the rule of a namespace.
type RemoveNamespaceRule struct {
	Namespace string `json:"namespace"`
}

// SetAlias adds an alias or changes what it resolves to.
type SetAlias struct{ Alias }

// RemoveAlias removes an alias.
type RemoveAlias struct {
	From Name `json:"from"`
}

// SetNamingRule adds or replaces a naming rule. Rules are identified by region,
// namespace and prefix.
type SetNamingRule struct{ NamingRule }

// RemoveNamingRule removes a naming rule.
type RemoveNamingRule struct {
	Region    string `json:"region,omitempty"`
	Namespace string `json:"namespace"`
	Prefix    string `json:"prefix,omitempty"`
}

func (SetNamespaceRule) kind() string    { return "namespace.set" }
func (RemoveNamespaceRule) kind() string { return "namespace.remove" }
func (SetAlias) kind() string            { return "alias.set" }
func (RemoveAlias) kind() string         { return "alias.remove" }
func (SetNamingRule) kind() string       { return "naming.set" }
func (RemoveNamingRule) kind() string    { return "naming.remove" }

func (c SetNamespaceRule) apply(d *draft) error {
	if err := checkNamespace(c.Namespace); err != nil {
		return err
	}
	switch {
	case c.Apart && c.Region != "":
		return refused("namespace %q: it is either apart or owned by region %q, not both", c.Namespace, c.Region)
	case !c.Apart && c.Region == "":
		return refused("namespace %q: set a region or apart", c.Namespace)
	case !c.Apart:
		if err := d.checkRegion(c.Region); err != nil {
			return err
		}
	}
	key := foldNamespace(c.Namespace)
	old, ok := getRow(d.namespaces, key)
	updated := c.NamespaceRule
	switch {
	case ok && old == updated:
		return nil
	case !ok && c.Was != "":
		return refused("namespace %q has no rule, so %q cannot be its previous region (was)", c.Namespace, c.Was)
	case ok && old.Region != updated.Region && old.Region != c.Was:
		return refused("namespace %q belongs to region %q; to reassign it, give that as its previous region (was)",
			c.Namespace, old.Region)
	}
	d.namespaces = withRow(d.namespaces, key, updated)
	d.recordSet(c.Namespace, old, ok, updated)
	return d.recheckRules()
}

func (c RemoveNamespaceRule) apply(d *draft) error {
	key := foldNamespace(c.Namespace)
	old, ok := getRow(d.namespaces, key)
	if !ok {
		return refused("namespace %q has no rule", c.Namespace)
	}
	d.namespaces = withoutRow(d.namespaces, key)
	d.record(c.Namespace, old, nil)
	return d.recheckRules()
}

func (c SetNamingRule) apply(d *draft) error {
	for _, ns := range [...]string{c.Namespace, c.ToNamespace} {
		if err := checkNamespace(ns); err != nil {
			return err
		}
	}
	for _, p := range [...]string{c.Prefix, c.ToPrefix} {
		if len(p) > graph.MaxName || !utf8.ValidString(p) || strings.ContainsRune(p, 0) {
			return refused("naming rule %s: invalid prefix %.40q", c.NamingRule, p)
		}
	}
	for _, r := range [...]string{c.Region, c.ToRegion} {
		if r != "" {
			if err := d.checkRegion(r); err != nil {
				return err
			}
		}
	}
	old, ok := getRow(d.naming, c.key())
	if ok && old == c.NamingRule {
		return nil
	}
	d.naming = withRow(d.naming, c.key(), c.NamingRule)
	d.recordSet(c.NamingRule.String(), old, ok, c.NamingRule)
	if d.isChained(c.NamingRule) {
		if err := d.checkNamingCycles(); err != nil {
			return err
		}
	}
	return d.recheckRules()
}

func (c RemoveNamingRule) apply(d *draft) error {
	r := NamingRule{Region: c.Region, Namespace: c.Namespace, Prefix: c.Prefix}
	old, ok := getRow(d.naming, r.key())
	if !ok {
		return refused("there is no naming rule %s", r)
	}
	d.naming = withoutRow(d.naming, r.key())
	d.record(r.String(), old, nil)
	return d.recheckRules()
}

// recheckRules restores invariants 6 and 7 of State, or refuses the command,
// after a change of rules that may concern any name.
func (d *draft) recheckRules() error {
	if err := d.checkAliases(); err != nil {
		return err
	}
	owners, err := d.indexMembers(slices.Collect(d.Tables())...)
	d.memberships = owners
	return err
}

func (c SetAlias) apply(d *draft) error {
	for _, n := range [...]Name{c.From, c.To} {
		if err := d.checkName(n); err != nil {
			return err
		}
	}
	if c.From.key() == c.To.key() {
		return refused("%s cannot be an alias of itself", c.From)
	}
	old, ok := getRow(d.aliases, c.From.key())
	if ok && *old == c.Alias {
		return nil
	}
	before := d.resolvedKey(c.From)
	d.aliases = withRow(d.aliases, c.From.key(), &c.Alias)
	d.recordSet(c.From.String(), old, ok, c.Alias)
	return d.recheckAlias(c.From, before)
}

func (c RemoveAlias) apply(d *draft) error {
	old, ok := getRow(d.aliases, c.From.key())
	if !ok {
		return refused("%s is not an alias", c.From)
	}
	before := d.resolvedKey(c.From)
	d.aliases = withoutRow(d.aliases, c.From.key())
	d.record(c.From.String(), old, nil)
	return d.recheckAlias(c.From, before)
}

// recheckAlias is recheckRules after a change of the alias of from, which
// resolved to the key before. Only one member can have resolved to that key, so
// only that one may have to move. The aliases that lead to from are checked
// too.
func (d *draft) recheckAlias(from Name, before string) error {
	if err := d.checkChain(from); err != nil {
		return err
	}
	if !d.chainsEnd(from) {
		return d.checkAliases() // it names the first alias whose chain is too long
	}
	o, ok := getRow(d.memberships, before)
	if !ok {
		return nil
	}
	updated := d.resolvedKey(o.member)
	if updated == before {
		return nil
	}
	if other, taken := getRow(d.memberships, updated); taken {
		return refused("%s", collision(other, o))
	}
	d.memberships = withRow(withoutRow(d.memberships, before), updated, o)
	return nil
}

// checkName refuses an invalid name of a data store, and one in an unknown
// region.
func (s *State) checkName(n Name) error {
	if err := n.Graph().Check(); err != nil {
		return refused("%s: %v", n, err)
	}
	return s.checkRegion(n.Region)
}

// checkNamespace refuses an invalid namespace.
func checkNamespace(ns string) error {
	err := graph.Name{Kind: graph.DataStoreKind, Namespace: ns, Name: "x"}.Check()
	if err != nil {
		return refused("namespace %.40q: %v", ns, err)
	}
	return nil
}

func (a Alias) String() string { return fmt.Sprintf("%s → %s", a.From, a.To) }
