package dbt

import (
	"cmp"
	"slices"

	"headwater/ingest/internal/jinja"
)

// describe returns what templates see of a node.
func (n *node) describe() *jinja.Dict {
	var version jinja.Value
	if n.Version != "" {
		version = n.Version
	}
	config, columns, parents := n.config, new(jinja.Dict), jinja.NewList()
	var references []reference
	if n.isPlaced {
		references = slices.Concat(n.references, referencesIn(n.text))
	}
	if config == nil {
		config = n.project.configOf(n, nil)
	}
	for _, c := range n.documentedColumns() {
		columns.Set(textOf(c.At("name")), merged(jinja.NewDict("description", "", "meta", new(jinja.Dict), "tags", jinja.NewList(), "data_type", nil), c))
	}
	for _, r := range references {
		if parent := n.project.resolve(n.pkg, r); parent != nil && !slices.Contains(parents.Items, jinja.Value(parent.id)) {
			parents.Items = append(parents.Items, parent.id)
		}
	}
	return jinja.NewDict(
		"name", n.Name, "alias", cmp.Or(n.Alias, n.Name), "identifier", cmp.Or(n.Identifier, n.Alias, n.Name), "schema", n.Schema,
		"database", cmp.Or(n.Database, databaseVariable), "source_name", n.SourceName, "version", version, "fqn", jinja.Strings(n.fqn),
		"path", n.file.relative, "original_file_path", n.OriginalFilePath, "resource_type", n.ResourceType, "package_name", n.PackageName,
		"unique_id", n.id, "config", config.Clone(), "unrendered_config", config.Clone(), "meta", merged(config.At("meta")),
		"tags", jinja.Strings(n.Tags), "group", config.At("group"), "description", n.Description, "columns", columns, "language", n.Language,
		"raw_code", n.RawCode, "raw_sql", n.RawCode, "depends_on", jinja.NewDict("nodes", parents, "macros", jinja.NewList()),
	)
}

// graphOf returns the variable graph, which has all nodes once they have been parsed.
func (p *project) graphOf() *jinja.Dict {
	if p.graph == nil {
		nodes, sources := new(jinja.Dict), new(jinja.Dict)
		for _, n := range p.nodes {
			if n.ResourceType == "source" {
				sources.Set(n.id, n.describe())
			} else {
				nodes.Set(n.id, n.describe())
			}
		}
		p.graph = jinja.NewDict("nodes", nodes, "sources", sources, "exposures", new(jinja.Dict), "metrics", new(jinja.Dict), "groups", new(jinja.Dict))
	}
	return p.graph
}
