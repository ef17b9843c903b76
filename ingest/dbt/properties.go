package dbt

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"go.yaml.in/yaml/v3"

	"headwater/ingest/internal/jinja"
	"headwater/internal/budget"
	"headwater/internal/usertext"
)

// propertyFolders are the kinds of folders in which dbt looks for YAML files and doc blocks.
const propertyFolders = "models seeds snapshots macros analyses tests"

// addDocs adds the doc blocks of a package.
func (p *project) addDocs(k *pkg) {
	for _, file := range p.filesOf(k, propertyFolders+" docs", ".md") {
		text, _ := p.text(file.path) // a block that is missing shows where it is used
		blocks, _ := jinja.Blocks(text, "docs")
		for _, b := range blocks {
			k.docs[b.Name] = b.Body
		}
	}
}

// readProperties reads the YAML files of a package. It returns the nodes that they define, and adds the entries about others to
// described, by kind and name.
func (p *project) readProperties(k *pkg, described map[string]*jinja.Dict) (nodes []*node) {
	for _, file := range p.filesOf(k, propertyFolders, ".yml", ".yaml") {
		text, ok := p.read(file.path)
		if !ok || p.ctx.Err() != nil {
			continue
		}
		root, document, err := parseProperties(text)
		if err != nil {
			p.report(file.path, err)
		}
		for _, kind := range []string{"model", "seed", "snapshot"} {
			for _, entry := range entries(root, kind+"s") {
				name := textOf(p.expand(k, entry.At("name")))
				if key := propertyKey(kind, name); described[key] == nil {
					described[key] = entry
				}
				if relation := textOf(entry.At("relation")); kind == "snapshot" && relation != "" {
					n := p.newNode(k, kind, name, file)
					n.text = "select * from {{ " + strings.Trim(relation, "{} ") + " }}"
					n.RawCode = n.text
					nodes = append(nodes, n)
				}
			}
		}
		for _, source := range entries(root, "sources") {
			nodes = append(nodes, p.sourceNodes(k, file, source, described)...)
		}
		for _, g := range entries(root, "groups") {
			name := textOf(g.At("name"))
			p.Manifest.Groups[join("group", k.name, name)] = Group{Name: name, Owner: p.ownerOf(k, g)}
		}
		for _, x := range entries(root, "exposures") {
			p.addExposure(k, file.path, x)
		}
		if k == p.own {
			p.addDefinitions(relativeTo(p.Root, file.path), text)
			p.addDeclaredChecks(relativeTo(p.Root, file.path), document)
		}
	}
	return nodes
}

// propertyKey returns that of the entry for a node. dbt takes an entry under models for a seed or a snapshot, too.
func propertyKey(kind, name string) string {
	if kind == "source" {
		return "source " + name
	}
	return name
}

// parseProperties parses a YAML file. What is right in it counts even if there is an error.
func parseProperties(text string) (root *jinja.Dict, document *yaml.Node, err error) {
	defer budget.Catch(&err)
	document = new(yaml.Node)
	if err := budget.YAML(text); err != nil {
		return nil, document, err
	}
	if err := usertext.ExplainYAML(text, budget.UnmarshalYAML(text, document)); err != nil {
		return nil, new(yaml.Node), plainYAMLError(err)
	}
	var lists struct{ Models, Seeds, Snapshots, Sources, Exposures, Groups []yaml.Node }
	if wrong, ok := errors.AsType[*yaml.TypeError](document.Decode(&lists)); ok && !strings.Contains(wrong.Errors[0], "already defined") {
		err = plainYAMLError(usertext.ExplainYAML(text, wrong))
	}
	return dictOf(jinja.FromNode(document)), document, err
}

// entries returns the dictionaries in a list below a key.
func entries(d *jinja.Dict, key string) (list []*jinja.Dict) {
	items, _ := d.At(key).(*jinja.List)
	for i := 0; items != nil && i < len(items.Items); i++ {
		if entry := dictOf(items.Items[i]); entry != nil {
			list = append(list, entry)
		}
	}
	return list
}

// sourceNodes returns the tables of a source. One that overrides that of a package has none of its own.
func (p *project) sourceNodes(k *pkg, file resourceFile, source *jinja.Dict, described map[string]*jinja.Dict) (nodes []*node) {
	name := textOf(p.expand(k, source.At("name")))
	if other := textOf(source.At("overrides")); other != "" {
		described[propertyKey("source", other+"."+name)] = source
		return nil
	}
	shared := merged(source)
	for _, key := range []string{"description", "identifier", "columns", "tests", "data_tests"} {
		shared.Set(key, nil)
	}
	for _, table := range entries(source, "tables") {
		n := p.newNode(k, "source", textOf(p.expand(k, table.At("name"))), file)
		n.SourceName, n.properties, n.fqn = name, []*jinja.Dict{shared, table}, slices.Insert(n.fqn, len(n.fqn)-1, name)
		nodes = append(nodes, n)
	}
	return nodes
}

// applyProperties gives nodes their entries, and makes the files of a model's versions these versions.
func applyProperties(nodes []*node, described map[string]*jinja.Dict) {
	byFile := map[string][]*node{}
	for _, n := range nodes {
		if n.ResourceType != "source" {
			byFile[n.Name] = append(byFile[n.Name], n)
		} else if override := described[propertyKey("source", n.PackageName+"."+n.SourceName)]; override != nil {
			n.properties = append(n.properties, merged(override, jinja.NewDict("description", nil)))
			for _, table := range entries(override, "tables") {
				if table.At("name") == n.Name {
					n.properties = append(n.properties, table)
				}
			}
		}
	}
	for name, entry := range described {
		latest := latestVersion(entry)
		for _, version := range entries(entry, "versions") {
			v := textOf(version.At("v"))
			files := byFile[cmp.Or(textOf(version.At("defined_in")), name+"_v"+v)]
			if files == nil && v == latest {
				files = byFile[name]
			}
			for _, n := range files {
				n.Name, n.Version, n.isLatest, n.properties = name, v, v == latest, []*jinja.Dict{entry, version}
				n.fqn = append(n.fqn[:len(n.fqn)-1], name, "v"+v)
			}
		}
	}
	for _, n := range nodes {
		if entry := described[n.Name]; n.properties == nil && entry != nil {
			n.properties = []*jinja.Dict{entry}
		}
	}
}

// latestVersion returns the version of a model that a ref without one means, or an empty string.
func latestVersion(model *jinja.Dict) (latest string) {
	if given := textOf(model.At("latest_version")); given != "" {
		return given
	}
	for _, version := range entries(model, "versions") {
		v := textOf(version.At("v"))
		x, _ := strconv.ParseFloat(v, 64) // versions that are no numbers are compared as text
		y, _ := strconv.ParseFloat(latest, 64)
		if cmp.Or(cmp.Compare(x, y), strings.Compare(v, latest)) > 0 {
			latest = v
		}
	}
	return latest
}

// property returns the expanded value that the last entry of a node has for one of some keys.
func (p *project) property(n *node, keys ...string) jinja.Value {
	for _, entry := range slices.Backward(n.properties) {
		for _, key := range keys {
			if v := entry.At(key); v != nil && v != "" {
				return p.expand(n.pkg, v)
			}
		}
	}
	return nil
}

// documentedColumns returns the entries of the columns of a node. A version has those of its model, unless it excludes them.
func (n *node) documentedColumns() (columns []*jinja.Dict) {
	for _, entry := range n.properties {
		var own []*jinja.Dict
		for _, c := range entries(entry, "columns") {
			if c.At("name") != nil {
				own = append(own, c)
				continue
			}
			included, excluded := textsOf(c.At("include")), textsOf(c.At("exclude"))
			all := included == nil || included[0] == "all" || included[0] == "*"
			columns = slices.DeleteFunc(columns, func(inherited *jinja.Dict) bool {
				name := textOf(inherited.At("name"))
				return slices.Contains(excluded, name) || !all && !slices.Contains(included, name)
			})
		}
		columns = append(columns, own...)
	}
	return columns
}

// document sets the description and the columns of a node.
func (p *project) document(n *node) {
	n.Description, n.Columns = prose(p.property(n, "description")), map[string]Column{}
	for _, c := range n.documentedColumns() {
		at := func(d *jinja.Dict, key string) jinja.Value { return p.expand(n.pkg, d.At(key)) }
		name, config := textOf(at(c, "name")), dictOf(c.At("config"))
		n.Columns[name] = Column{
			Name: name, Description: prose(at(c, "description")), DataType: literal(at(c, "data_type")),
			Tags: tagsIn(jinja.NewList(slices.Concat(listOf(at(c, "tags")), listOf(at(config, "tags")))...)),
			Meta: plainMeta(merged(at(c, "meta"), at(config, "meta"))),
		}
	}
	n.addSeedTypes(plainMeta(dictOf(n.config.At("column_types"))))
}

// addSeedTypes adds the setting column_types to the columns of a seed.
func (n *Node) addSeedTypes(types map[string]any) {
	for name, typ := range types {
		if c := n.Columns[name]; n.ResourceType == "seed" && c.DataType == "" {
			c.Name, c.DataType = name, literal(typ)
			n.Columns[c.Name] = c
		}
	}
}

// prose returns an expanded description.
func prose(v jinja.Value) string {
	if u, ok := v.(*jinja.Unknown); ok {
		return u.Text
	}
	return withoutMarks(textOf(v))
}

// doc is the function of that name. A block that is missing leaves its name.
func (e *evaluation) doc(s *jinja.State, a jinja.Args) jinja.Value {
	name, p := s.Text(a.Get(len(a.List)-1, "", nil)), e.project
	for _, k := range append([]*pkg{e.node.pkg}, p.packages...) {
		if body, ok := k.docs[name]; ok && (len(a.List) < 2 || a.List[0] == k.name) {
			return strings.TrimSpace(s.Text(e.expand(body)))
		}
	}
	return fmt.Sprintf("(the doc block %s is missing)", name)
}

func (p *project) ownerOf(k *pkg, entry *jinja.Dict) Owner {
	owner := dictOf(p.expand(k, entry.At("owner")))
	return Owner{Name: literal(owner.At("name")), Email: plain(owner.At("email"))}
}
