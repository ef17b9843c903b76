package derive

import (
	"regexp"
	"strings"

	"headwater/graph"
)

// namesPartition matches the clause with which a statement names the partition that it writes.
var namesPartition = regexp.MustCompile(`(?i)^partition\s*\(`)

// Partitions returns the partitions that the SQL of a content writes, as far as it names them by constants.
func (d *Deriver) Partitions(subject graph.Name, c *graph.Content) (written []graph.Observation) {
	if !mayNamePartition(c.SQL) {
		return nil
	}
	a, names := d.Analyze(subject, c, nil)
	for _, t := range a.Targets {
		var parts []string
		for _, b := range t.Partitions {
			if b.Constant && b.Op == "=" && len(b.Values) == 1 {
				parts = append(parts, b.Column+"="+strings.Trim(b.Values[0], `'"`))
			}
		}
		if len(parts) == 0 || len(parts) < len(t.Partitions) || strings.ContainsAny(strings.Join(parts, ""), "${") {
			continue
		}
		if table, ok := names.written(t); ok {
			written = append(written, graph.Observation{Name: table, Partitions: []string{strings.Join(parts, "/")}})
		}
	}
	return written
}

// mayNamePartition is a quick test, since it runs for every completed run.
func mayNamePartition(text string) bool {
	for _, word := range [...]string{"partition", "PARTITION", "Partition"} {
		for rest := text; ; rest = rest[len(word):] {
			i := strings.Index(rest, word)
			if i < 0 {
				break
			}
			if rest = rest[i:]; namesPartition.MatchString(rest) {
				return true
			}
		}
	}
	return false
}
