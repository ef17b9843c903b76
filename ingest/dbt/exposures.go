package dbt

import (
	"cmp"
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"
)

var (
	// referenceCall matches ref(…), source(…) and metric(…), and referenceArgument one of their arguments with its keyword, if any.
	referenceCall     = regexp.MustCompile(`(?s)^[\s{]*(ref|source|metric)\s*\((.*)\)[\s}]*$`)
	referenceArgument = regexp.MustCompile(`^\s*(?:(\w+)\s*=\s*)?(?:'([^']*)'|"([^"]*)"|([\d.]+))\s*(?:,|$)`)
)

// A reference is a call in a YAML file: ref('model'), ref('package', 'model', v=2), source('source', 'table') or metric('metric').
type reference struct {
	// name is source.table for a source, and ends in the version for a model that has one.
	function, pkg, name string
}

// parseReference returns the zero value if the text is no such call, or computes its arguments.
func parseReference(text string) reference {
	call := referenceCall.FindStringSubmatch(text)
	if call == nil {
		return reference{}
	}
	var names []string
	version := ""
	for rest := call[2]; strings.TrimSpace(rest) != ""; {
		m := referenceArgument.FindStringSubmatch(rest)
		if m == nil {
			return reference{}
		}
		if value := m[2] + m[3] + m[4]; m[1] == "v" || m[1] == "version" {
			version = "_v" + value
		} else {
			names = append(names, value)
		}
		rest = rest[len(m[0]):]
	}
	switch function := call[1]; {
	case function == "source" && len(names) == 2:
		return reference{function, "", names[0] + "." + names[1]}
	case function != "source" && len(names) == 1:
		return reference{function, "", names[0] + version}
	case function != "source" && len(names) == 2:
		return reference{function, names[0], names[1] + version}
	}
	return reference{}
}

// resolveExposures sets the dependencies and the problems of the exposures that were read from YAML files. It can be called again
// when the manifest has more nodes.
func (m *Manifest) resolveExposures() {
	packages := map[string]bool{}
	for _, nodes := range []map[string]Node{m.Nodes, m.Sources} {
		for _, n := range nodes {
			packages[n.PackageName] = true
		}
	}
	searched := append([]string{m.Metadata.ProjectName}, slices.Sorted(maps.Keys(packages))...)

	for id, x := range m.Exposures {
		if x.file == "" {
			continue
		}
		x.DependsOn.Nodes, x.Problems = nil, nil
		for _, call := range x.calls {
			reason := "is not understood"
			if r := parseReference(call); r.name != "" {
				node, found := m.resolve(r, searched)
				x.DependsOn.Nodes = append(x.DependsOn.Nodes, node)
				if found {
					continue
				}
				reason = "is not in the project, or is disabled"
			}
			reason = fmt.Sprintf("the exposure %s depends on %s, which %s", x.Name, strings.Join(strings.Fields(call), " "), reason)
			x.Problems = append(x.Problems, Problem{x.file, reason})
		}
		m.Exposures[id] = x
	}
}

// resolve returns the ID of the node that a reference means in the first of some packages that has one. If none has, it returns
// the ID that the node would have in the project, so that a comparison of revisions finds a model that is gone.
func (m *Manifest) resolve(r reference, packages []string) (id string, found bool) {
	kinds := []string{r.function}
	if r.function == "ref" {
		kinds, r.name = []string{"model", "seed", "snapshot"}, cmp.Or(m.Latest[r.name], r.name)
	}
	if r.pkg != "" {
		packages = []string{r.pkg}
	}
	for _, pkg := range packages {
		for _, kind := range kinds {
			id := join(kind, pkg, r.name)
			if m.Nodes[id].Name != "" || m.Sources[id].Name != "" || m.Metrics[id].value != nil {
				return id, true
			}
		}
	}
	return join(kinds[0], packages[0], r.name), false
}
