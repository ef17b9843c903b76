package dbt

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	"go.yaml.in/yaml/v3"
)

// A Check is something that reads models, but makes no table: a test, or a part of a semantic model.
type Check struct {
	// Name describes it. SQL is a query that reads the same columns.
	Name, SQL string
	Path      string
	Line      int
}

// A checked is a model or a column in a YAML file, or a part of a semantic model.
type checked struct {
	Name      yaml.Node `yaml:"name"`
	Expr      string    `yaml:"expr"`
	Tests     []any     `yaml:"tests"`
	DataTests []any     `yaml:"data_tests"`
	Columns   []checked `yaml:"columns"`
}

// addDeclaredChecks adds the checks in a YAML file, if they are asked for.
func (p *project) addDeclaredChecks(file string, document *yaml.Node) {
	if !p.options.Checks {
		return
	}
	var y struct {
		Models, Seeds, Snapshots []checked
		Semantic                 []struct {
			Model                          string
			Entities, Dimensions, Measures []checked
		} `yaml:"semantic_models"`
	}
	_ = document.Decode(&y) // readProperties reports malformed files
	if p.testedModels == nil {
		p.testedModels = map[Check][]string{}
	}
	add := func(name string, at *checked, model, expression string) {
		if model != "" && expression != "" {
			query := fmt.Sprintf("select 1 from %s where (%s) is null", model, expression)
			p.Manifest.Checks = append(p.Manifest.Checks, Check{Name: name, SQL: query, Path: file, Line: at.Name.Line})
		}
	}
	addTests := func(model string, c *checked, column string) {
		for _, test := range slices.Concat(c.Tests, c.DataTests) {
			first := len(p.Manifest.Checks)
			name, args, enabled := testCall(test)
			if isOff(p.expand(p.own, enabled)) {
				continue
			}
			name = fmt.Sprintf("the test %s of %s", name[strings.LastIndexByte(name, '.')+1:], model)
			add(name, c, model, cmp.Or(column, textOf(args["column_name"]), textOf(args["expression"])))
			add(name, c, referred(textOf(args["to"])), textOf(args["field"]))
			combined, _ := args["combination_of_columns"].([]any)
			for _, part := range combined {
				add(name, c, model, textOf(part))
			}
			for _, check := range p.Manifest.Checks[first:] {
				p.testedModels[check] = []string{model, referred(textOf(args["to"]))}
			}
		}
	}
	for _, m := range slices.Concat(y.Models, y.Seeds, y.Snapshots) {
		addTests(m.Name.Value, &m, "")
		for _, c := range m.Columns {
			addTests(m.Name.Value, &c, quote(c.Name.Value))
		}
	}
	for _, s := range y.Semantic {
		for i, parts := range [][]checked{s.Entities, s.Dimensions, s.Measures} {
			for _, c := range parts {
				add([]string{"the entity ", "the dimension ", "the measure "}[i]+c.Name.Value, &c, referred(s.Model), cmp.Or(c.Expr, c.Name.Value))
			}
		}
	}
}

// dropChecksOfDisabled removes the tests that name a disabled model, which dbt disables too.
func (p *project) dropChecksOfDisabled() {
	disabled := map[string]bool{}
	for file := range p.Manifest.Disabled {
		disabled[stem(file)] = true
	}
	for _, n := range p.Manifest.Nodes { // a project may have one variant of a model for each adapter
		delete(disabled, n.Name)
	}
	p.Manifest.Checks = slices.DeleteFunc(p.Manifest.Checks, func(c Check) bool {
		return slices.ContainsFunc(p.testedModels[c], func(model string) bool { return disabled[model] })
	})
}

// addSettingChecks adds checks for the columns that the configuration of a node names, if they are asked for.
func (p *project) addSettingChecks(n *node) {
	if !p.options.Checks {
		return
	}
	add := func(setting string, expressions ...string) {
		for _, e := range expressions {
			if literal(e) != "" && e != "all" {
				query := fmt.Sprintf("select 1 from %s where (%s) is null", p.relationOf(n), e)
				p.Manifest.Checks = append(p.Manifest.Checks, Check{Name: "the " + setting + " of " + n.VersionedName(), SQL: query, Path: n.path, Line: 1})
			}
		}
	}
	var settings []string
	switch {
	case n.ResourceType == "snapshot":
		settings = []string{"unique_key", "updated_at", "check_cols"}
	case n.Config.Materialized == "incremental":
		settings = []string{"unique_key", "partition_by", "cluster_by"}
	case n.Config.Materialized == "table":
		settings = []string{"partition_by", "cluster_by"}
	}
	for _, setting := range settings {
		v := n.config.At(setting)
		add(setting, textsOf(firstOf(dictOf(v).At("field"), v))...)
	}
	if dictOf(n.config.At("contract")).At("enforced") == true {
		for _, column := range slices.Sorted(maps.Keys(n.Columns)) {
			outer, _, _ := strings.Cut(column, ".")
			outer = strings.Trim(outer, "\"`")
			add("contract", p.quote(outer))
			n.Contract = append(n.Contract, outer)
		}
	}
}

// testCall returns the name and the arguments of a test, and its setting enabled.
func testCall(test any) (name string, args map[string]any, enabled string) {
	args, _ = test.(map[string]any)
	name = cmp.Or(textOf(test), textOf(args["test_name"]))
	if len(args) == 1 {
		name = slices.Collect(maps.Keys(args))[0]
		args, _ = args[name].(map[string]any)
	}
	config, _ := args["config"].(map[string]any)
	enabled = cmp.Or(textOf(config["enabled"]), textOf(args["enabled"]))
	if nested, ok := args["arguments"].(map[string]any); ok {
		args = nested
	}
	return name, args, enabled
}

// referred returns the model in ref('model'), or an empty string.
func referred(call string) string {
	if r := parseReference(call); r.function == "ref" {
		return r.name
	}
	return ""
}
