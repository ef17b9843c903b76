package dbt

import (
	"cmp"
	"errors"
	"slices"
	"strings"

	"headwater/ingest/internal/jinja"
	"headwater/internal/problem"
)

// databaseVariable is what templates get for the database of a target that names none.
const databaseVariable = "${database}"

// literal returns a setting that is a name, or an empty string if it is not known.
func literal(setting jinja.Value) string {
	if text := strings.TrimSpace(textOf(setting)); !strings.ContainsAny(text, "{"+markStart) {
		return text
	}
	return ""
}

// place names the tables for a target. compiled is a manifest of dbt, or nil. Its names count for the nodes that it has.
func (p *project) place(t Target, compiled *Manifest) {
	compiled = cmp.Or(compiled, &Manifest{})
	for _, n := range p.nodes { // new models are beside the others
		if c := compiled.Nodes[n.id]; c.ResourceType == "model" && n.config.At("schema") == nil && n.config.At("database") == nil {
			t.Database, t.Schema = c.Database, c.Schema
		}
	}
	p.setTarget(t)
	for _, n := range p.nodes {
		c, ok := compiled.Nodes[n.id]
		if !ok {
			c, ok = compiled.Sources[n.id]
		}
		switch {
		case ok:
			n.Database, n.Schema, n.Alias, n.Identifier = c.Database, c.Schema, c.Alias, c.Identifier
		case n.ResourceType == "source":
			p.placeSource(n)
		default:
			p.placeModel(n)
		}
		if !ok && literal(t.Schema) == "" && n.ResourceType != "source" && strings.Contains(n.Schema, p.own.name) {
			p.Manifest.GuessedSchema = p.own.name
		}
		n.fitName(textOf(p.target.At("type")))
		n.isPlaced = true
	}
}

// adaptersWithoutDatabase name tables by schema and identifier alone. Spark's does too, but its dialect is also that of Databricks.
var adaptersWithoutDatabase = []string{"clickhouse", "doris", "hive", "impala", "mariadb", "mysql", "mysql5", "starrocks", "teradata"}

// fitName removes the database of a node if the adapter leaves it out of SQL.
func (n *Node) fitName(adapter string) {
	if adapter == "clickhouse" && n.ResourceType == "source" && n.Schema == n.SourceName {
		n.Schema = cmp.Or(n.Database, n.Schema)
	}
	if slices.Contains(adaptersWithoutDatabase, adapter) {
		n.Database = ""
	}
}

func (p *project) placeSource(n *node) {
	n.Database = cmp.Or(n.Database, literal(p.target.At("database")))
	for _, keys := range [][]string{{"database", "project"}, {"schema", "dataset"}, {"identifier"}} {
		if err := notKnown(p.property(n, keys...)); err != nil {
			p.guessName(n, n.file.path, problem.SourceNameFailed.New(keys[0], n.SourceName, err))
		}
	}
}

// notKnown returns an error if a setting needs a value that is not known. The database of the target may be left out.
func notKnown(setting jinja.Value) error {
	if u, ok := setting.(*jinja.Unknown); ok {
		return problem.NameNeeds.New(u.What)
	}
	switch text := strings.TrimSpace(textOf(setting)); {
	case strings.Contains(text, markStart):
		return problem.NameNeedsValue.New(mark.ReplaceAllString(mark.FindString(text), "$2"))
	case text != databaseVariable && strings.Contains(text, databaseVariable):
		return problem.NameNeedsDatabase.New()
	}
	return nil
}

func (p *project) guessName(n *node, file string, reason problem.Value) {
	p.Manifest.GuessedNames[n.id] = append(p.Manifest.GuessedNames[n.id], Problem{Path: relativeTo(p.Root, file)}.
		Because(reason))
}

// placeModel names a model, a seed or a snapshot by dbt's rules, and then by the project's macros that replace them.
func (p *project) placeModel(n *node) {
	var described *jinja.Dict
	custom, schema := n.Schema, textOf(p.target.At("schema"))
	n.Database, n.Schema = cmp.Or(n.Database, literal(p.target.At("database"))), schema
	switch {
	case custom != "" && p.namingMacro(n, "schema") != nil && !p.extendsSchema:
		n.Schema = custom // most projects replace the macro to that end
	case custom != "":
		n.Schema += "_" + custom
	}
	for _, part := range []struct {
		key   string
		value *string
	}{{"database", &n.Database}, {"schema", &n.Schema}, {"alias", &n.Alias}} {
		// What a snapshot has as target_schema or target_database is taken as it is.
		setting, m := p.expand(n.pkg, n.config.At(part.key)), p.namingMacro(n, part.key)
		if whole := n.config.At("target_" + part.key); n.ResourceType == "snapshot" && whole != nil {
			setting, m = whole, nil
			*part.value = cmp.Or(literal(whole), *part.value)
		}
		if err := notKnown(setting); err != nil {
			p.guessName(n, n.file.path, problem.NameSettingFailed.New(part.key, err))
			setting = nil
		}
		if m == nil {
			continue
		}
		if described == nil {
			described = n.describe()
			described.Set("alias", n.Name)
		}
		name, err := p.callNamingMacro(n, m, setting, described)
		switch isNone := name == "" || name == "None" || name == databaseVariable; {
		case err == nil && isNone && part.key != "database":
			err = problem.NameEmpty.New()
		case err == nil && isNone:
			*part.value = ""
		case err == nil:
			*part.value = name
		}
		if err != nil {
			p.guessName(n, m.file, problem.NameMacroFailed.New(m.name, err))
		}
	}
}

// namingMacro returns the macro for a part of the name of a node, or nil. dbt's own one dispatches.
func (p *project) namingMacro(n *node, part string) *macro {
	usual := "generate_" + part + "_name"
	for _, m := range []*macro{n.pkg.macros[usual], p.own.macros[usual], p.own.macros[p.Target.Type+"__"+usual], p.own.macros["default__"+usual]} {
		if m != nil {
			return m
		}
	}
	return nil
}

// callNamingMacro returns an error if anything that the macro uses is not known.
func (p *project) callNamingMacro(n *node, m *macro, custom jinja.Value, described *jinja.Dict) (name string, err error) {
	e := p.newEvaluation(&node{project: p, pkg: n.pkg}, false)
	err = e.state.Try(func() {
		name = strings.TrimSpace(e.state.Text(m.Call(e.state, jinja.Args{List: []jinja.Value{custom, described}})))
	})
	if len(e.unknowns) > 0 && strings.Contains(name, markStart) {
		e.Assume(e.unknowns[0])
	}
	fault, _ := errors.AsType[*jinja.Error](err)
	switch {
	case len(e.needs) > 0:
		return "", problem.NameNeeds.New(e.needs[0])
	case fault != nil:
		return "", errors.New(fault.Reason)
	case strings.Contains(name, "\n"):
		return "", problem.NameInvalid.New()
	}
	return name, cmp.Or(err, notKnown(name))
}
