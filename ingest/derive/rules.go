package derive

import (
	"fmt"
	"path"
	"strings"

	"headwater/ingest/sql/syntax"
)

// Naming has rules for naming the tables of SQL, for cases in which the events of a process do not. The first rule that
// matches the process applies.
type Naming []Rule

// A Rule applies to the SQL of some processes.
type Rule struct {
	// Jobs is a pattern (see path.Match) for the namespace of processes; empty matches all.
	Jobs string
	// Dialect is used for SQL that is reported without one. If empty, the dialect is guessed.
	Dialect string
	// Catalog and Database are the current ones at the start of a script.
	Catalog, Database string
	// Tables has rules for naming tables. The first that matches applies.
	Tables []TableRule
}

// A TableRule names the tables of a catalog, or of any if Catalog is empty.
type TableRule struct {
	Catalog   string
	Namespace string
	// Name is a template with {catalog}, {database} and {table}. By default it is the known parts, joined by dots.
	Name string
}

// Check returns an error if a rule is invalid.
func (n Naming) Check() error {
	for i, r := range n {
		if _, err := path.Match(r.Jobs, ""); err != nil {
			return fmt.Errorf("sql rule %d: jobs: %q: %w", i+1, r.Jobs, err)
		}
		if r.Dialect != "" && syntax.Lookup(r.Dialect) == nil {
			return fmt.Errorf("sql rule %d: dialect: %q is not known", i+1, r.Dialect)
		}
		for j, t := range r.Tables {
			if t.Namespace == "" {
				return fmt.Errorf("sql rule %d: table rule %d: namespace is needed", i+1, j+1)
			}
			rest := strings.NewReplacer("{catalog}", "", "{database}", "", "{table}", "").Replace(t.Name)
			if strings.ContainsAny(rest, "{}") {
				return fmt.Errorf("sql rule %d: table rule %d: name: %q: "+
					"only {catalog}, {database} and {table} can be filled in", i+1, j+1, t.Name)
			}
		}
	}
	return nil
}

// rule returns the rule for the processes of a namespace.
func (n Naming) rule(namespace string) Rule {
	for _, r := range n {
		if ok, _ := path.Match(r.Jobs, namespace); ok || r.Jobs == "" {
			return r
		}
	}
	return Rule{}
}

// Within returns the rules for the processes of one namespace, or of any if it is empty, with another current catalog
// and database. Nil leaves them unchanged.
func (n Naming) Within(namespace string, catalog, database *string) Naming {
	rule := n.rule(namespace)
	if namespace == "" && len(n) > 0 {
		rule = n[0]
	}
	rule.Jobs = ""
	if catalog != nil {
		rule.Catalog = *catalog
	}
	if database != nil {
		rule.Database = *database
	}
	return Naming{rule}
}

func (r *Rule) dialect(said string) string {
	if syntax.Lookup(said) != nil {
		return said
	}
	return r.Dialect
}
