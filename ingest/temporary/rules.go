package temporary

import (
	"errors"
	"fmt"
	"regexp"
	"strings"

	"headwater/graph"
	"headwater/ingest"
	"headwater/ingest/naming"
)

// A Rule selects temporary tables. Case is ignored.
type Rule struct {
	// Namespace and Name are patterns in which * matches anything. An empty Namespace matches all.
	Namespace string `json:"namespace,omitempty" yaml:"namespace"`
	Name      string `json:"name,omitempty" yaml:"name"`
	// Match is a regular expression for the whole name, instead of Name.
	Match string `json:"match,omitempty" yaml:"match"`
	// Ignore ends lineage at the table. Otherwise it passes through.
	Ignore bool `json:"ignore,omitempty" yaml:"ignore"`
}

// Rules are compiled rules, of which the first that matches applies.
type Rules []compiledRule

type compiledRule struct {
	namespace, name *regexp.Regexp // namespace may be nil
	ignore          bool
}

// Compile returns an error if a rule is invalid.
func Compile(rules []Rule) (Rules, error) {
	compiled := make(Rules, len(rules))
	for i, r := range rules {
		var err error
		if compiled[i], err = r.compile(); err != nil {
			return nil, fmt.Errorf("rule %d: %w", i+1, err)
		}
	}
	return compiled, nil
}

func (r Rule) compile() (c compiledRule, err error) {
	if (r.Name == "") == (r.Match == "") {
		return c, errors.New("it needs either name, a pattern with *, or match, a regular expression")
	}
	glob := func(pattern string) string { return strings.ReplaceAll(regexp.QuoteMeta(pattern), `\*`, ".*") }
	whole := func(expression string) (*regexp.Regexp, error) {
		return regexp.Compile("(?is)^(?:" + expression + ")$")
	}
	if r.Namespace != "" {
		canonical, _ := naming.Pattern(r.Namespace, "")
		if c.namespace, err = whole(glob(r.Namespace) + "|" + glob(canonical)); err != nil {
			return c, fmt.Errorf("namespace: %w", err)
		}
	}
	if _, err := regexp.Compile(r.Match); err != nil {
		return c, fmt.Errorf("match: %w", err)
	}
	if c.name, err = whole(r.Match + glob(r.Name)); err != nil {
		return c, fmt.Errorf("name: %w", err)
	}
	if c.namespace == nil && c.name.MatchString("") {
		return c, errors.New("it would match all data stores")
	}
	c.ignore = r.Ignore
	return c, nil
}

// A treatment is what becomes of a data store.
type treatment uint8

const (
	keep treatment = iota
	pass
	ignore
)

// treat returns what the rules do with a name.
func (rules Rules) treat(n graph.Name) treatment {
	if len(rules) == 0 || n.Kind != graph.DataStoreKind || n.IsZero() {
		return keep
	}
	n = naming.Canonical(n)
	for _, r := range rules {
		switch {
		case !r.name.MatchString(n.Name) || r.namespace != nil && !r.namespace.MatchString(n.Namespace):
		case r.ignore:
			return ignore
		default:
			return pass
		}
	}
	return keep
}

// Match reports whether a rule applies to a name.
func (rules Rules) Match(n graph.Name) bool { return rules.treat(n) != keep }

// A tableSet has the temporary tables of a content by each of their names.
type tableSet map[graph.ID]temporaryTable

type temporaryTable struct {
	treatment treatment
	// name is the one under which it is remembered: that of the table rather than of its folder.
	name graph.Name
	// key is the name under which it is in the set.
	key graph.Name
}

// tablesOf returns the temporary tables of a content, or nil. A table's folder is temporary if the table is, and so is a table in a
// temporary folder that is known by that folder.
func (rules Rules) tablesOf(c *graph.Content) (set tableSet) {
	add := func(n graph.Name, t temporaryTable) {
		if t.treatment != keep {
			if set == nil {
				set = tableSet{}
			}
			t.key = n
			set[n.ID()] = t
		}
	}
	for _, list := range [...][]graph.Dataset{c.Reads, c.Writes} {
		for i := range list {
			d := &list[i]
			t := temporaryTable{treatment: rules.treat(d.Name), name: d.Name}
			for _, a := range d.Aliases {
				if a.From == d.Name {
					t = temporaryTable{treatment: max(t.treatment, rules.treat(a.To)), name: a.To}
				}
			}
			if t.treatment == keep && d.Facts.Kind == ingest.TemporaryKind {
				t.treatment = pass
			}
			add(d.Name, t)
			add(t.name, t)
			add(d.RenamedFrom, temporaryTable{treatment: rules.treat(d.RenamedFrom), name: d.RenamedFrom})
		}
	}
	if len(rules) == 0 {
		return set
	}
	var last graph.Name
	for i := range c.Writes {
		c.Writes[i].Lineage.EachSource(func(s *graph.Source) {
			if n := s.Name.DataStore(); n != last {
				if last = n; set[n.ID()].treatment == keep {
					add(n, temporaryTable{treatment: rules.treat(n), name: n})
				}
			}
		})
	}
	return set
}
