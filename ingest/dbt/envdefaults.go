package dbt

import (
	"fmt"
	"slices"
	"strings"
)

// An envDefault is the value that env_var returns for a variable that is not set.
type envDefault struct{ name, value string }

// noteEnvDefaults adds a note for each default that is in the name of a database or a schema. Such a default is often
// that for development. The names in a manifest are real.
func (p *project) noteEnvDefaults() {
	if p.compiled != nil {
		return
	}
	words := func(name string) string { return "_" + strings.ToLower(name) + "_" }
	var notes []string
	for d := range p.envDefaults {
		hasIt := func(n *node) bool { return strings.Contains(words(n.Database)+words(n.Schema), words(d.value)) }
		if slices.ContainsFunc(p.nodes, hasIt) {
			const note = "table names in the dbt project %s use %s, the default of the environment variable %s " +
				"(set the production value with --var %[3]s=VALUE)"
			notes = append(notes, fmt.Sprintf(note, p.own.name, d.value, d.name))
		}
	}
	slices.Sort(notes)
	p.Notes = append(p.Notes, notes...)
}
