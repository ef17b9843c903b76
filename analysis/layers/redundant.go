package layers

import (
	"crypto/sha256"
	"encoding/binary"
	"fmt"
	"hash/maphash"
	"regexp"
	"slices"
	"strings"

	"headwater/analysis/report"
	"headwater/graph/snapshot"
	"headwater/ingest/sql"
	"headwater/internal/keysort"
)

// maxCompared is of how many data stores the SQL is compared.
const maxCompared = 10_000

// A Definition is the same for data stores whose SQL computes the same rows and columns from the same tables.
type Definition [sha256.Size]byte

// unmodelled matches what changes a result although the definitions of columns and rows do not have it.
var unmodelled = regexp.MustCompile(`(?i)\btablesample\b|\bset\s+[\w:.@]+\s*=|\bas\s+of\b|\bsystem_time\b|` +
	`\*\s*(except|exclude|replace|rename|ilike|apply)\b`)

// Define returns the definition of what the one write of a script computes. Formatting, aliases, CTEs, and the names and order of
// columns make no difference. It returns false if the script is not understood in full.
func Define(text, dialect string) (Definition, bool) {
	a := sql.Analyze(text, sql.Options{Dialect: dialect, Definitions: true})
	if len(a.Flows) != 1 || len(a.Targets) != 1 || a.TimedOut || unmodelled.MatchString(text) ||
		slices.ContainsFunc(a.Statements, func(s *sql.Statement) bool { return len(s.Warnings) > 0 }) {
		return Definition{}, false
	}
	t := a.Targets[0]
	if !slices.Contains([]string{"CREATE", "VIEW", "MATERIALIZED VIEW", "QUERY", "INSERT", "OVERWRITE", "REPLACE"}, t.Mode) {
		return Definition{}, false
	}
	definer := a.Definer(func(table *sql.Table, column string) string { return strings.ToLower(table.String() + "." + column) })
	var parts []string
	for i := range t.Outputs {
		parts = append(parts, definer.Column(t, i).Text)
	}
	slices.Sort(parts)
	for _, rule := range definer.Rows(t) {
		parts = append(parts, rule.Text)
	}
	// Appending gives other rows than replacing.
	return sha256.Sum256(fmt.Appendf(nil, "%q %t", parts, t.Mode == "INSERT")), true
}

// findRedundant finds data stores with the same inputs and definition. It returns how many with the same inputs were not compared.
func (c *checker) findRedundant() (uncompared int, err error) {
	s := c.graph
	type candidate struct {
		inputs uint64 // their hash
		node   snapshot.Node
	}
	var all []candidate
	var inputs []snapshot.Node
	var key []byte
	seed := maphash.MakeSeed()
	for n := range s.DataStores() {
		// What has several writers has no one definition.
		if inputs = s.Inputs(inputs, n); len(inputs) > 0 && report.IsStorage(s.Kind(n)) && Reporter(s, n) != snapshot.None {
			key = key[:0]
			for _, in := range inputs {
				key = binary.LittleEndian.AppendUint32(key, uint32(in))
			}
			all = append(all, candidate{maphash.Bytes(seed, key), n})
		}
	}
	keysort.Sort(all, func(c candidate) (uint64, uint32) { return c.inputs, 0 })
	byName := func(a, b snapshot.Node) int { return report.CompareNames(s, a, b) }
	var groups [][]snapshot.Node
	for from, to := 0, 0; from < len(all); from = to {
		var group []snapshot.Node
		for to = from; to < len(all) && all[to].inputs == all[from].inputs; to++ {
			group = append(group, all[to].node)
		}
		if slices.SortFunc(group, byName); len(group) > 1 {
			groups = append(groups, group)
		}
	}
	slices.SortFunc(groups, func(a, b []snapshot.Node) int { return byName(a[0], b[0]) })
	candidates := slices.Concat(groups...)
	definitions, err := c.Definitions(candidates[:min(len(candidates), maxCompared)])
	if err != nil {
		return 0, err
	}

	c.twins = map[snapshot.Node][]snapshot.Node{}
	for _, group := range groups {
		alike := map[Definition][]snapshot.Node{}
		for _, n := range group {
			if d, ok := definitions[n]; ok {
				alike[d] = append(alike[d], n)
			}
		}
		for _, twins := range alike {
			for _, n := range twins[1:] {
				c.twins[n], c.findings = twins, append(c.findings, finding{n, redundant, int32(len(twins) - 1)})
			}
		}
	}
	return max(len(candidates)-maxCompared, 0), nil
}

// Reporter returns the process or data store that reports all flows into a data store, or snapshot.None if there is no such one.
func Reporter(s *snapshot.Snapshot, n snapshot.Node) snapshot.Node {
	flows := s.Sources(n)
	if len(flows) == 0 || len(s.Writers(n)) > 1 || slices.ContainsFunc(flows, func(f snapshot.Flow) bool { return f.By != flows[0].By }) {
		return snapshot.None
	}
	return flows[0].By
}
