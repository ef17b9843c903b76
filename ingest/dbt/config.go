package dbt

import (
	"slices"
	"strings"

	"headwater/ingest/internal/jinja"
)

// hookSettings are those with statements that run before and after a model.
var hookSettings = []string{"pre_hook", "post_hook"}

// configure sets one key of a configuration by dbt's rules: tags and hooks add up, some dictionaries are joined, and all else replaces.
func configure(config *jinja.Dict, key string, v jinja.Value) {
	switch key = strings.Replace(key, "-hook", "_hook", 1); key {
	case "tags", "pre_hook", "post_hook":
		v = jinja.NewList(slices.Concat(listOf(config.At(key)), listOf(v))...)
	case "meta", "column_types", "docs", "quoting", "contract":
		v = merged(config.At(key), v)
	case "project":
		key = "database"
	case "dataset":
		key = "schema"
	case "target_project":
		key = "target_database"
	case "target_dataset":
		key = "target_schema"
	}
	config.Set(key, v)
}

func configureAll(config, from *jinja.Dict) {
	for key, v := range from.All() {
		configure(config, textOf(key), v)
	}
}

// configureByPath applies what the ProjectFile of a package has for a node, from the outermost folder to the node itself.
func (p *project) configureByPath(config *jinja.Dict, k *pkg, n *node) {
	tree := dictOf(k.settings.At(n.ResourceType + "s"))
	for i := 0; tree != nil; i++ {
		for name, v := range tree.All() {
			key, marked := strings.CutPrefix(strings.TrimSpace(textOf(name)), "+")
			switch isHook := strings.HasSuffix(key, "hook"); {
			case !marked && (dictOf(v) != nil || v == nil): // a folder
			case isHook: // it is expanded when it runs
				configure(config, key, v)
			default:
				if text, ok := v.(string); ok && key == "enabled" {
					n.enabledBy = text
				}
				configure(config, strings.TrimSpace(key), p.expand(k, v))
			}
		}
		if i == len(n.fqn) {
			break
		}
		tree = dictOf(tree.At(n.fqn[i]))
	}
}

// configOf returns the configuration of a node. own is what its template sets, which may be nil. The root project has the last
// word about the nodes of packages.
func (p *project) configOf(n *node, own *jinja.Dict) *jinja.Dict {
	config := jinja.NewDict("enabled", true, "alias", nil, "schema", nil, "database", nil, "tags", jinja.NewList(), "meta", new(jinja.Dict),
		"materialized", strings.Replace(n.ResourceType, "model", "view", 1))
	p.configureByPath(config, n.pkg, n)
	for _, properties := range n.properties {
		for _, key := range []string{"meta", "tags", "group"} {
			if v := properties.At(key); v != nil {
				configure(config, key, p.expand(n.pkg, v))
			}
		}
		for key, v := range dictOf(properties.At("config")).All() {
			if text, ok := v.(string); ok && key == "enabled" {
				n.enabledBy = text
			}
			if !strings.HasSuffix(textOf(key), "hook") {
				v = p.expand(n.pkg, v)
			}
			configure(config, textOf(key), v)
		}
	}
	configureAll(config, own)
	if n.pkg != p.own {
		p.configureByPath(config, p.own, n)
	}
	return config
}

// A configObject is the variable config: a function that sets, with methods that get.
type configObject struct{ e *evaluation }

// Call implements jinja.Callable.
func (c configObject) Call(s *jinja.State, a jinja.Args) jinja.Value {
	if c.e.execute {
		return ""
	}
	// The copy ends a value that holds itself, and charges one that is huge because its parts are shared.
	set := func(key string, v jinja.Value) {
		configure(c.e.config, key, mapLeaves(s, v, func(leaf jinja.Value) jinja.Value { return leaf }))
	}
	for key, v := range dictOf(a.Get(0, "", nil)).All() {
		set(textOf(key), v)
	}
	for _, k := range a.Keywords {
		set(k.Name, k.Value)
	}
	return ""
}

// Attribute implements jinja.Object.
func (c configObject) Attribute(_ *jinja.State, name string) (jinja.Value, bool) {
	config := c.e.node.config
	if config == nil {
		config = c.e.config
	}
	switch name {
	case "get", "require", "meta_get", "meta_require":
		return jinja.Func(func(s *jinja.State, a jinja.Args) jinja.Value {
			key := s.Text(a.Get(0, "name", nil))
			return firstOf(config.At(key), dictOf(config.At("meta")).At(key), a.Get(1, "default", nil))
		}), true
	case "set":
		return jinja.Func(func(s *jinja.State, a jinja.Args) jinja.Value {
			return c.Call(s, jinja.Args{Keywords: []jinja.Keyword{{Name: s.Text(a.Get(0, "name", nil)), Value: a.Get(1, "value", nil)}}})
		}), true
	case "model":
		return c.e.builtin(name)
	}
	return config.Get(name)
}
