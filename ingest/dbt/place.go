package dbt

import (
	"cmp"
	"encoding/json"
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"
)

// A Target is the database that a project is built in. All fields are empty if the project has no profile.
type Target struct {
	// Type is that of the adapter. Namespace is empty if the profile does not tell it.
	Type, Namespace, Database, Schema string
	// OwnNames is set if the project replaces generate_schema_name, which most do to use custom schemas as they are. A macro that
	// falls back on dbt's own does not count. It decides only where the macro can't be evaluated.
	OwnNames bool
	// Name is that of the target in the profile, which naming macros ask for.
	Name string
}

// TargetOf returns the target in the profiles.yml among the files of a project, which are those that Compile takes. It prefers
// one for production to the default.
func TargetOf(files map[string]string, env func(string) (string, bool)) (t Target) {
	var settings struct {
		Profile string `yaml:"profile"`
	}
	_ = unmarshalYAML([]byte(files[ProjectFile]), env, &settings) // Compile reports it
	for _, file := range slices.Sorted(maps.Keys(files)) {
		if strings.HasPrefix(file, PackageFolder+"/") {
			continue
		}
		t.OwnNames = t.OwnNames || strings.Contains(files[file], "macro generate_schema_name") &&
			!strings.Contains(files[file], "default__generate_schema_name(")
		var all profiles
		if !strings.HasSuffix("/"+file, "/profiles.yml") || unmarshalYAML([]byte(files[file]), env, &all) != nil {
			continue
		}
		profile := all[settings.Profile]
		for _, name := range []string{"prod", "production", profile.Target} {
			if output := profile.output(name); output != nil && t.Type == "" {
				t.Name, t.Type, t.Schema = name, output["type"], cmp.Or(output["schema"], output["dataset"])
				t.Database = cmp.Or(output["database"], output["dbname"], output["project"], output["catalog"])
				if namespace, _ := namespaceOf(output); namespace == "bigquery" || hasHost.MatchString(namespace) {
					t.Namespace = literal(namespace)
				}
			}
		}
	}
	return t
}

var hasHost = regexp.MustCompile(`://\w`)

// literal returns a setting, or an empty string if it is a template.
func literal(setting string) string {
	if strings.Contains(setting, "{") {
		return ""
	}
	return setting
}

// Place gives the nodes that Compile has returned the database and the schema that they have in a target. compiled is a
// manifest of dbt, or nil. Its nodes replace those that have not changed since, and it adds those of packages. The nodes that it
// lacks are named by the project's own macros, if it has any.
func (m *Manifest) Place(t Target, compiled *Manifest) {
	compiled = cmp.Or(compiled, &Manifest{})
	m.Metadata.AdapterType = compiled.Metadata.AdapterType
	for _, id := range slices.Sorted(maps.Keys(compiled.Nodes)) { // new models are beside the others
		if n := compiled.Nodes[id]; n.ResourceType == "model" && m.Nodes[id].Name != "" && m.Nodes[id].Schema == "" {
			t.Database, t.Schema = n.Database, n.Schema
		}
	}
	database, schema := literal(t.Database), cmp.Or(literal(t.Schema), m.Metadata.ProjectName)
	placed := Target{Type: t.Type, Database: database, Schema: schema, Name: t.Name}
	m.GuessedNames = map[string][]Problem{}
	for _, id := range slices.Sorted(maps.Keys(m.Nodes)) {
		n := m.Nodes[id]
		custom := literal(n.Schema)
		n.Database, n.Schema, n.Rendered = cmp.Or(literal(n.Database), database), schema, true
		c, ok := compiled.Nodes[id]
		same := strings.Join(strings.Fields(c.RawCode), " ") == strings.Join(strings.Fields(n.RawCode), " ")
		switch {
		case ok && same && cmp.Or(c.CompiledCode, c.CompiledSQL) != "":
			n = c
		case ok:
			n.Database, n.Schema, n.Alias, n.Tags, n.Columns = c.Database, c.Schema, c.Alias, c.Tags, c.Columns
		case literal(strings.Replace(n.TargetSchema, schemaVariable, schema, 1)) != "":
			n.Schema = strings.Replace(n.TargetSchema, schemaVariable, schema, 1)
		case custom != "" && t.OwnNames:
			n.Schema = custom
		case custom != "":
			n.Schema += "_" + custom
		}
		if !ok {
			if problems := m.namer.name(id, &n, placed); problems != nil {
				m.GuessedNames[id] = problems
			}
		}
		if !ok && literal(t.Schema) == "" && strings.Contains(n.Schema, schema) {
			m.GuessedSchema = schema
		}
		m.Nodes[id] = n
	}
	for id, n := range m.Sources {
		n.Database, n.Schema = cmp.Or(literal(n.Database), database), cmp.Or(literal(n.Schema), n.SourceName)
		n.Identifier = cmp.Or(literal(n.Identifier), n.Name)
		m.Sources[id] = n
	}
	for id, n := range compiled.Sources {
		if _, ok := m.Sources[id]; ok || n.PackageName != m.Metadata.ProjectName {
			m.Sources[id] = n
		}
	}
	m.placeDefinitions(compiled)
	for id, n := range compiled.Nodes {
		if n.PackageName != m.Metadata.ProjectName {
			m.Nodes[id] = n
		}
	}
	m.resolveExposures()
}

// StoredColumns returns the columns of a node's table in order, with their documentation, or nil if they are not all known. t
// is the table in the catalog, which may be empty.
func (n *Node) StoredColumns(t Table) (columns []TableColumn) {
	inOrder := func(a, b TableColumn) int { return cmp.Or(cmp.Compare(a.Index, b.Index), cmp.Compare(a.Name, b.Name)) }
	if columns = slices.SortedFunc(maps.Values(t.Columns), inOrder); columns == nil {
		for _, name := range SeedColumns(n.Header) {
			columns = append(columns, TableColumn{Name: name})
		}
	}
	documented := map[string]string{}
	for name, c := range n.Columns {
		documented[strings.ToLower(name)] = c.Description
	}
	for i := range columns {
		columns[i].Comment = cmp.Or(documented[strings.ToLower(columns[i].Name)], columns[i].Comment)
	}
	return columns
}

// profiles are the contents of a profiles.yml, by name.
type profiles map[string]profile

type profile struct {
	Target  string                    `yaml:"target"`
	Outputs map[string]map[string]any `yaml:"outputs"`
}

// output returns the settings of a target, or nil.
func (p profile) output(name string) (settings map[string]string) {
	if p.Outputs[name] != nil {
		settings = map[string]string{}
	}
	for k, v := range p.Outputs[name] {
		settings[k] = fmt.Sprint(v)
	}
	return settings
}

// SourceName returns a name for the project in one place, which differs between the builds of developers and of production.
func (a *Artifacts) SourceName(namespace, jobs string) string {
	var configured struct {
		Nodes map[string]struct{ Config struct{ Schema string } }
	}
	_ = json.Unmarshal(a.manifest, &configured) // it has been decoded before
	var schemas []string
	for id, n := range a.Manifest.Nodes {
		// A custom schema extends that of the target, unless the project has its own rule.
		custom := configured.Nodes[id].Config.Schema
		schema, extends := strings.CutSuffix(n.Schema, "_"+custom)
		if isTable(&n) && (extends || custom == "") {
			schemas = append(schemas, join(n.Database, schema))
		}
	}
	name := fmt.Sprintf("%s %s in %s", jobs, a.Manifest.Metadata.ProjectName, namespace)
	if len(schemas) > 0 {
		name += " " + slices.Min(schemas)
	}
	return name
}
