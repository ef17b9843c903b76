// Package layers checks the layers of a warehouse: which data stores may read which, and whether some are redundant.
package layers

import (
	"slices"
	"strings"

	"headwater/analysis/report"
	"headwater/graph/snapshot"
	"headwater/internal/wildcard"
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
	for _, name := range PresetNames() {
		counts := make([]int, len(presets[name]))
		for _, layer := range presets[name].assign(s) {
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
	all, hasTables := scheme.folded(func(string) bool { return true }), false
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
	forPaths := scheme.folded(func(pattern string) bool {
		isPrefixOrSchema := !strings.Contains(pattern, "/") && (strings.HasSuffix(pattern, "_*") || strings.HasSuffix(pattern, ".*"))
		return !hasTables || !isPrefixOrSchema
	})
	for _, n := range paths {
		layers[n] = forPaths.layerOf(strings.ToLower(s.Name(n).Name))
	}
	return layers
}

// folded returns the scheme with some of its patterns, in lower case.
func (scheme Scheme) folded(keep func(pattern string) bool) Scheme {
	folded := slices.Clone(scheme)
	for i, l := range scheme {
		folded[i].Patterns = nil
		for _, p := range l.Patterns {
			if keep(p) {
				folded[i].Patterns = append(folded[i].Patterns, strings.ToLower(p))
			}
		}
	}
	return folded
}

// layerOf returns the layer of a name in lower case. The shortest rest that matches decides, so the prefix of a table outranks its
// schema.
func (scheme Scheme) layerOf(name string) int8 {
	for end := len(name); end >= 0; {
		end = strings.LastIndexAny(name[:end], "./")
		for i := range scheme {
			for _, p := range scheme[i].Patterns {
				if wildcard.Match(p, name[end+1:]) {
					return int8(i)
				}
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
