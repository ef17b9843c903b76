// Package layers checks the layers of a warehouse: which data stores may read which, and whether some are redundant.
package layers

import (
	"slices"
	"strings"

	"headwater/analysis/report"
	"headwater/graph/snapshot"
	"headwater/internal/identity/wildcard"
	"headwater/internal/parallel"
)

// A Layer has the data stores whose names match one of its patterns.
type Layer struct {
	Name string
	// Patterns match, ignoring case, the whole name or its rest after a dot or slash. * matches any text.
	Patterns []string
	// Optional is set if data may skip the layer.
	Optional bool
}

// A Scheme is a list of layers in the direction of the data.
type Scheme []Layer

// named returns a layer for the tables with some prefixes, and the schemas that are called after one of some words.
func named(name string, optional bool, prefixes, schemas string) Layer {
	l := Layer{Name: name, Optional: optional}
	for prefix := range strings.FieldsSeq(prefixes) {
		l.Patterns = append(l.Patterns, prefix+"_*")
	}
	for schema := range strings.FieldsSeq(schemas) {
		l.Patterns = append(l.Patterns, schema+".*", "*_"+schema+".*")
	}
	return l
}

var presets = map[string]Scheme{
	"ods": {
		named("ods", false, "ods", "ods"), named("dwd", false, "dwd", "dwd"),
		named("dws", false, "dws dwm dwt", "dws dwm dwt"), named("ads", false, "ads", "ads"),
	},
	"dbt": {
		named("staging", false, "stg", "staging stg"), named("intermediate", true, "int", "intermediate"),
		named("marts", false, "fct dim fact mart", "marts mart"),
	},
}

// PresetNames returns the names of the presets.
func PresetNames() []string { return []string{"ods", "dbt"} }

// Preset returns the preset with a name. It must not be modified.
func Preset(name string) (Scheme, bool) {
	s, ok := presets[name]
	return s, ok
}

// Detect returns the preset that the most data stores fit, or nil if none has data stores in two layers.
func Detect(s *snapshot.Snapshot) (best Scheme) {
	most := 0
	names := PresetNames()
	assigned := make([][]int8, len(names))
	parallel.For(len(names), func(i int) { assigned[i] = presets[names[i]].assign(s) })
	for i, name := range names {
		counts := make([]int, len(presets[name]))
		for _, layer := range assigned[i] {
			if layer != noLayer {
				counts[layer]++
			}
		}
		// The largest layer does not count: a prefix such as dim_ alone says little.
		fit := -slices.Max(counts)
		for _, n := range counts {
			fit += n
		}
		if fit > most {
			best, most = presets[name], fit
		}
	}
	return best
}

const noLayer = -1

// assign returns the index of each node's layer, or noLayer.
func (scheme Scheme) assign(s *snapshot.Snapshot) []int8 {
	layers := slices.Repeat([]int8{noLayer}, s.Len())
	if len(scheme) == 0 {
		return layers
	}
	all, hasTables := scheme.matcher(func(string) bool { return true }), false
	var paths []snapshot.Node
	for n := range s.DataStores() {
		if s.Kind(n) == "FILE" {
			paths = append(paths, n)
		} else if report.IsStorage(s.Kind(n)) {
			layers[n] = all.layerOf(strings.ToLower(s.Name(n).Name))
			hasTables = hasTables || layers[n] != noLayer
		}
	}

	// Where tables make up the layers, folders for landing and export are often named after one of them, without being in its layer.
	forPaths := scheme.matcher(func(pattern string) bool {
		isPrefixOrSchema := !strings.Contains(pattern, "/") && (strings.HasSuffix(pattern, "_*") || strings.HasSuffix(pattern, ".*"))
		return !hasTables || !isPrefixOrSchema
	})
	for _, n := range paths {
		layers[n] = forPaths.layerOf(strings.ToLower(s.Name(n).Name))
	}
	return layers
}

// A matcher has patterns in the order of their layers.
type matcher []pattern

type pattern struct {
	text  string // in lower case
	layer int8
	pairs pairSet
}

// A pairSet is a Bloom filter of the pairs of adjacent bytes in a text. A name can only match a pattern if it has all
// its pairs, which rules out most patterns at once.
type pairSet [2]uint64

func pairsOf(text string) (set pairSet) {
	for i := 1; i < len(text); i++ {
		if text[i-1] != '*' && text[i] != '*' {
			bit := 29*text[i-1] + text[i]
			set[bit/64%2] |= 1 << (bit % 64)
		}
	}
	return set
}

// matcher returns a matcher for some of the scheme's patterns.
func (scheme Scheme) matcher(keep func(pattern string) bool) (m matcher) {
	for i, l := range scheme {
		for _, p := range l.Patterns {
			if keep(p) {
				p = strings.ToLower(p)
				m = append(m, pattern{p, int8(i), pairsOf(p)})
			}
		}
	}
	return m
}

// layerOf returns the layer of a name in lower case. The shortest rest that matches decides, so the prefix of a table
// outranks its schema.
func (m matcher) layerOf(name string) int8 {
	has, possible := pairsOf(name), make([]*pattern, 0, 8)
	for i := range m {
		if p := &m[i]; p.pairs[0]&^has[0]|p.pairs[1]&^has[1] == 0 {
			possible = append(possible, p)
		}
	}
	for end := len(name); end >= 0 && len(possible) > 0; {
		end = strings.LastIndexAny(name[:end], "./")
		for _, p := range possible {
			if wildcard.Match(p.text, name[end+1:]) {
				return p.layer
			}
		}
	}
	return noLayer
}

func (scheme Scheme) String() string {
	var names []string
	for _, l := range scheme {
		names = append(names, l.Name)
	}
	return strings.Join(names, " → ")
}
