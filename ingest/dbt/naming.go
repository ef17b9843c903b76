package dbt

import (
	"cmp"
	"errors"
	"fmt"
	"maps"
	"path"
	"regexp"
	"slices"
	"strings"

	"github.com/nikolalohinski/gonja/v2/exec"
)

// A namer evaluates the macros with which a project names its tables: generate_database_name, generate_schema_name and
// generate_alias_name.
type namer struct {
	renderer *renderer
	// files has the file of each macro of the project.
	files map[string]string
	// nodes has the argument node of these macros, by the ID of the node.
	nodes map[string]map[string]any
}

// versionedName matches the file of one version of a model, without its extension.
var versionedName = regexp.MustCompile(`^(.+)_v(\w+)$`)

// describeNode returns what naming macros see of a node.
func (p *project) describeNode(n *Node, config map[string]any) map[string]any {
	name := n.Name
	var version any
	if m := versionedName.FindStringSubmatch(name); m != nil {
		if r := p.resources[m[1]]; r != nil && r.latest() != "" {
			name, version = m[1], m[2]
		}
	}

	// The path begins below the folder of all models, seeds or snapshots.
	_, relative, _ := strings.Cut(n.OriginalFilePath, "/")
	for _, folder := range slices.Concat(p.ModelPaths, p.SourcePaths, p.SeedPaths, p.DataPaths, p.SnapshotPaths) {
		if rest, ok := strings.CutPrefix(n.OriginalFilePath, path.Clean(folder)+"/"); ok {
			relative = rest
		}
	}
	fqn := []any{p.Name}
	for folder := range strings.SplitSeq(path.Dir(relative), "/") {
		if folder != "." {
			fqn = append(fqn, folder)
		}
	}
	fqn = append(fqn, name)
	if version != nil {
		fqn = append(fqn, fmt.Sprint("v", version))
	}

	// dbt's configuration has these keys even if nothing sets them.
	all := map[string]any{"alias": nil, "schema": nil, "database": nil, "meta": map[string]any{}, "tags": []any{}, "enabled": true,
		"materialized": strings.Replace(n.ResourceType, "model", "view", 1)}
	maps.Copy(all, config)
	if tag, ok := all["tags"].(string); ok {
		all["tags"] = []any{tag}
	}
	return map[string]any{
		"name": name, "alias": name, "version": version, "fqn": fqn, "path": relative, "original_file_path": n.OriginalFilePath,
		"resource_type": n.ResourceType, "package_name": p.Name, "unique_id": join(n.ResourceType, p.Name, n.Name),
		"config": all, "unrendered_config": config, "meta": all["meta"], "tags": all["tags"],
	}
}

// databaseVariable is what macros get for the database of a target that names none.
const databaseVariable = "${database}"

// name sets the parts of a node's name for which the project has a macro. A part whose macro can't be evaluated stays as it is, and
// the macro is returned as a problem.
func (m *namer) name(id string, n *Node, t Target) (problems []Problem) {
	if m == nil || m.nodes[id] == nil {
		return nil
	}
	node := m.nodes[id]
	config := node["config"].(map[string]any)
	database := cmp.Or(t.Database, databaseVariable)
	context := m.renderer.environment.Context
	context.Set("__node", partialObject{m.renderer, "node", node})
	context.Set("target", partialObject{m.renderer, "target", map[string]any{
		"name": cmp.Or(t.Name, "prod"), "type": t.Type, "schema": t.Schema, "dataset": t.Schema,
		"database": database, "dbname": database, "project": database, "catalog": database,
	}})
	defer context.Set("target", target)

	for _, part := range []struct {
		key   string
		value *string
	}{{"database", &n.Database}, {"schema", &n.Schema}, {"alias", &n.Alias}} {
		// dbt's own macro dispatches to the last two. A snapshot with target_schema or target_database bypasses them all.
		usual := "generate_" + part.key + "_name"
		macros := []string{usual, t.Type + "__" + usual, "default__" + usual}
		i := slices.IndexFunc(macros, func(macro string) bool { return m.files[macro] != "" })
		if i < 0 || n.ResourceType == "snapshot" && config["target_"+part.key] != nil {
			continue
		}
		value, err := m.call(macros[i], stringOf(config[part.key]))
		isNone := value == "" || value == "None" || value == databaseVariable
		switch {
		case err == nil && isNone && part.key == "database":
			*part.value = ""
			continue
		case err == nil && isNone:
			err = errors.New("it returns no name")
		case err == nil && strings.Contains(value, databaseVariable):
			err = errors.New("it needs the database of the target, which no profile names")
		case err == nil:
			*part.value = value
			continue
		}
		problems = append(problems, Problem{m.files[macros[i]], fmt.Sprintf("the macro %s could not be evaluated: %v", macros[i], err)})
	}
	return problems
}

// call returns the result of a naming macro for the current node. custom is the name in its configuration, which may be a template.
func (m *namer) call(macro, custom string) (name string, err error) {
	if strings.Contains(custom, "{") {
		if custom, err = m.evaluate(custom); err != nil {
			return "", err
		}
	}
	if custom == "" {
		return m.evaluate("{{ " + macro + "(none, __node) }}")
	}
	m.renderer.environment.Context.Set("__custom", custom)
	return m.evaluate("{{ " + macro + "(__custom, __node) }}")
}

// evaluate expands a template to a name. It returns an error if anything that the template uses is not known.
func (m *namer) evaluate(template string) (string, error) {
	out, err := m.renderer.render("", template)
	switch {
	case err != nil:
		return "", errors.New(strings.TrimPrefix(err.Error(), "line 1: ")) // that is the line of the call
	case len(out.missing) > 0:
		return "", errors.New("it needs " + out.missing[0].what)
	case len(out.standIns) > 0:
		return "", errors.New("it needs the macro " + slices.Min(slices.Collect(maps.Values(out.standIns))))
	case out.unsetEnv != "":
		return "", errors.New("it needs the environment variable " + out.unsetEnv)
	}
	name := strings.TrimSpace(out.sql)
	if strings.ContainsAny(name, "?\n") {
		return "", errors.New("its result is no name")
	}
	return name, nil
}

// A partialObject has some of the attributes that dbt gives it. Reading another one counts as a missing value.
type partialObject struct {
	r          *renderer
	name       string
	attributes map[string]any
}

// GetAttribute implements exec.AttributeGetter.
func (o partialObject) GetAttribute(name string) (*exec.Value, bool) {
	value, ok := o.attributes[name]
	if !ok {
		value = o.r.unknown(o.name+"."+name, "")
	}
	return exec.AsValue(value), true
}

// GetItem implements exec.ItemGetter.
func (o partialObject) GetItem(key any) (*exec.Value, bool) { return o.GetAttribute(fmt.Sprint(key)) }
