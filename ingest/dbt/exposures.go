package dbt

import (
	"cmp"
	"slices"
	"strings"

	"headwater/ingest/internal/jinja"
	"headwater/internal/problem"
)

// addExposure adds one from a YAML file, without its dependencies.
func (p *project) addExposure(k *pkg, file string, entry *jinja.Dict) {
	at := func(key string) jinja.Value { return p.expand(k, entry.At(key)) }
	config := dictOf(at("config"))
	if isOff(config.At("enabled")) {
		return
	}
	x := Exposure{
		Name: prose(at("name")), Label: prose(at("label")), Type: prose(at("type")), URL: literal(at("url")), PackageName: k.name,
		Description: prose(at("description")), Owner: p.ownerOf(k, entry), file: relativeTo(p.Root, file), calls: textsOf(entry.At("depends_on")),
		Tags: tagsIn(jinja.NewList(slices.Concat(listOf(at("tags")), listOf(config.At("tags")))...)),
	}
	p.Manifest.Exposures[join("exposure", k.name, x.Name)] = x
}

// resolveExposures sets the dependencies and the problems of the exposures. It can be called again when the manifest has more nodes.
func (p *project) resolveExposures() {
	m := &p.Manifest
	for id, x := range m.Exposures {
		x.DependsOn.Nodes, x.Problems = nil, nil
		for _, call := range x.calls {
			code := problem.ExposureReferenceInvalid
			if r := parseReference(call); r.name != "" {
				node, found := p.idOf(p.packageNamed(x.PackageName), r)
				x.DependsOn.Nodes = append(x.DependsOn.Nodes, node)
				if found {
					continue
				}
				code = problem.ExposureReferenceMissing
			}
			reason := code.New(x.Name, strings.Join(strings.Fields(call), " "))
			x.Problems = append(x.Problems, Problem{Path: x.file}.Because(reason))
		}
		m.Exposures[id] = x
	}
}

// idOf returns the ID of what a reference means. If there is nothing, it returns the ID that this would have in the project, so that
// a comparison of revisions finds a model that is gone.
func (p *project) idOf(from *pkg, r reference) (id string, found bool) {
	m := &p.Manifest
	if n := p.resolve(from, r); n != nil && r.function != "metric" {
		if n.project != p {
			m.addForeign(n)
		}
		return n.id, true
	}

	// Metrics are only in the manifest, and so are the nodes of packages that are not installed.
	kind := strings.Replace(r.function, "ref", "model", 1)
	id = join(kind, cmp.Or(r.pkg, from.name), r.name)
	if m.Metrics[id].value != nil {
		return id, true
	}
	for _, nodes := range []map[string]Node{m.Nodes, m.Sources} {
		for other, n := range nodes {
			if other == join(kind, cmp.Or(r.pkg, n.PackageName), r.name) && (!found || other < id) {
				id, found = other, true
			}
		}
	}
	return id, found
}
