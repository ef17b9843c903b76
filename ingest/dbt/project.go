package dbt

import (
	"cmp"
	"fmt"
	"maps"
	"path"
	"regexp"
	"slices"
	"strings"

	"go.yaml.in/yaml/v3"

	"headwater/internal/budget"
)

// ProjectFile is the name of the file in the root folder of every project.
const ProjectFile = "dbt_project.yml"

// PackageFolder is where dbt deps installs the packages of a project.
const PackageFolder = "dbt_packages"

// settings are the parts of dbt_project.yml that matter here.
type settings struct {
	Name          string         `yaml:"name"`
	ModelPaths    []string       `yaml:"model-paths"`
	SourcePaths   []string       `yaml:"source-paths"` // before dbt 1.0
	SeedPaths     []string       `yaml:"seed-paths"`
	DataPaths     []string       `yaml:"data-paths"` // before dbt 1.0
	SnapshotPaths []string       `yaml:"snapshot-paths"`
	MacroPaths    []string       `yaml:"macro-paths"`
	TestPaths     []string       `yaml:"test-paths"`
	Vars          map[string]any `yaml:"vars"`
	Models        map[string]any `yaml:"models"`
	Seeds         map[string]any `yaml:"seeds"`
	Snapshots     map[string]any `yaml:"snapshots"`
}

// properties are the contents of a YAML file beside the models.
type properties struct {
	Models    []resource `yaml:"models"`
	Seeds     []resource `yaml:"seeds"`
	Snapshots []resource `yaml:"snapshots"`
	Sources   []struct {
		resource `yaml:",inline"`
		Database string     `yaml:"database"`
		Schema   string     `yaml:"schema"`
		Tables   []resource `yaml:"tables"`
	} `yaml:"sources"`
	Exposures []struct {
		Exposure `yaml:",inline"`
		Depends  []string `yaml:"depends_on"`
	} `yaml:"exposures"`
	Groups []Group `yaml:"groups"`
}

// A resource is a model, seed, snapshot, source or table in a YAML file.
type resource struct {
	Name          string            `yaml:"name"`
	Identifier    string            `yaml:"identifier"`
	Description   string            `yaml:"description"`
	Group         string            `yaml:"group"`
	Meta          map[string]any    `yaml:"meta"`
	Config        map[string]any    `yaml:"config"`
	LatestVersion any               `yaml:"latest_version"`
	Versions      []struct{ V any } `yaml:"versions"`
}

// latest returns the version of a model that a ref without one means, or an empty string.
func (r *resource) latest() (version string) {
	if r.LatestVersion != nil {
		return fmt.Sprint(r.LatestVersion)
	}
	for _, each := range r.Versions {
		if v := fmt.Sprint(each.V); cmp.Or(len(v)-len(version), strings.Compare(v, version)) > 0 { // 10 is after 9
			version = v
		}
	}
	return version
}

// A project is being compiled.
type project struct {
	settings
	files     map[string]string
	renderer  *renderer
	manifest  *Manifest
	resources map[string]*resource // models, seeds and snapshots by name
	nodes     map[string]string    // files by the name of the model or seed
	added     map[string]bool      // whether the nodes of a file are in manifest. They are being added if it is false
	known     map[string][]string  // columns of tables, or nil
	sqlBytes  int                  // of all models so far
}

// Compile returns the manifest of a project from its source, as dbt compile does, but without a database. files has the contents of
// the project by their path below its root folder, and those of its packages in PackageFolder. Of seeds, only the first line is needed.
// env looks up environment variables.
//
// Models are named without database and schema in each other's SQL, and sources as source.table. Nodes whose template could not be
// expanded, or not completely, have a Problem.
func Compile(files map[string]string, env func(string) (string, bool)) (*Manifest, error) {
	return CompileWith(files, env, nil)
}

// CompileWith is Compile with variables that override those of the project, as dbt's --vars does.
func CompileWith(files map[string]string, env func(string) (string, bool), variables map[string]string) (*Manifest, error) {
	p := &project{files: files, resources: make(map[string]*resource), nodes: make(map[string]string), added: make(map[string]bool),
		known: make(map[string][]string)}
	if err := unmarshalYAML([]byte(files[ProjectFile]), env, &p.settings); err != nil {
		return nil, fmt.Errorf("%s: %w", ProjectFile, err)
	}
	p.manifest = &Manifest{
		Nodes: make(map[string]Node), Sources: make(map[string]Node), Exposures: make(map[string]Exposure), Groups: make(map[string]Group),
		Latest: make(map[string]string), Metrics: make(map[string]Definition), SemanticModels: make(map[string]Definition),
	}
	p.manifest.Metadata.ProjectName = p.Name
	vars := map[string]any{}
	maps.Copy(vars, p.variables())
	for name, value := range variables {
		vars[name] = value
	}
	p.renderer = newRenderer(vars, env, p.columns)
	p.renderer.packages[p.Name] = true
	p.manifest.namer = &namer{renderer: p.renderer, files: map[string]string{}, nodes: map[string]map[string]any{}}
	paths := slices.Sorted(maps.Keys(files))
	for _, file := range paths {
		if below(file, p.MacroPaths, "macros") && extension(file) == ".sql" {
			for _, m := range macroBlock.FindAllStringSubmatch(jinjaComment.ReplaceAllString(files[file], ""), -1) {
				p.manifest.namer.files[m[1]] = file
			}
			for _, err := range p.renderer.addMacros("", files[file]) {
				p.manifest.Problems = append(p.manifest.Problems, Problem{file, err.Error()})
			}
		}
	}
	for _, file := range paths {
		if folders := strings.Split(file, "/"); folders[0] == PackageFolder && len(folders) > 3 && folders[2] == "macros" {
			p.renderer.packages[folders[1]] = true
			_ = p.renderer.addMacros(folders[1], files[file]) // what is missing is rendered as a function
		}
	}
	for _, file := range paths {
		if ext := extension(file); (ext == ".yml" || ext == ".yaml") && p.kind(file) != "" {
			if err := p.addProperties(file, env); err != nil {
				p.manifest.Problems = append(p.manifest.Problems, Problem{file, err.Error()})
			}
			p.addDefinitions(file, files[file])
		}
	}
	for _, file := range paths {
		switch kind, ext := p.kind(file), extension(file); {
		case kind == "snapshot" && ext == ".sql":
			for _, m := range snapshotBlock.FindAllStringSubmatch(files[file], -1) {
				p.nodes[m[1]] = file
			}
		case kind != "" && (ext == ".sql" || ext == ".csv"):
			p.nodes[strings.TrimSuffix(path.Base(file), ext)] = file
		}
	}
	for name, r := range p.resources {
		if latest := name + "_v" + r.latest(); p.nodes[latest] != "" {
			p.manifest.Latest[name] = latest
		}
	}
	for _, file := range paths {
		p.addFile(file)
		p.addChecks(file, env)
	}
	p.manifest.resolveExposures()
	return p.manifest, nil
}

var jinjaComment = regexp.MustCompile(`(?s)\{#.*?#\}`)

// snapshotBlock matches a snapshot with its name and its template. A file may have several.
var snapshotBlock = regexp.MustCompile(`(?s)\{%-?\s*snapshot\s+(\w+)\s*-?%\}(.*?)\{%-?\s*endsnapshot\s*-?%\}`)

// variables returns the variables of the project, without those that are for packages.
func (p *project) variables() map[string]any {
	vars := maps.Clone(p.Vars)
	if own, ok := vars[p.Name].(map[string]any); ok {
		maps.Copy(vars, own)
	}
	return vars
}

// below reports whether a file is in one of some folders.
func below(file string, folders []string, usual string) bool {
	if len(folders) == 0 {
		folders = []string{usual}
	}
	return slices.ContainsFunc(folders, func(f string) bool { return strings.HasPrefix(file, path.Clean(f)+"/") })
}

// kind returns the type of the resources in the folder of a file, or "".
func (p *project) kind(file string) string {
	switch {
	case below(file, append(slices.Clone(p.ModelPaths), p.SourcePaths...), "models"):
		return "model"
	case below(file, append(slices.Clone(p.SeedPaths), p.DataPaths...), "seeds"):
		return "seed"
	case below(file, p.SnapshotPaths, "snapshots"):
		return "snapshot"
	}
	return ""
}

// addProperties adds the contents of a YAML file.
func (p *project) addProperties(file string, env func(string) (string, bool)) error {
	var y properties
	if err := unmarshalYAML([]byte(p.files[file]), env, &y); err != nil {
		return err
	}
	for _, list := range [][]resource{y.Models, y.Seeds, y.Snapshots} {
		for i := range list {
			p.resources[list[i].Name] = &list[i]
		}
	}
	for _, g := range y.Groups {
		p.manifest.Groups["group."+p.Name+"."+g.Name] = g
	}
	for _, s := range y.Sources {
		for _, t := range s.Tables {
			n := Node{ResourceType: "source", Database: s.Database, Schema: cmp.Or(s.Schema, s.Name), Name: t.Name, SourceName: s.Name,
				Identifier: cmp.Or(t.Identifier, t.Name), PackageName: p.Name, Description: t.Description}
			n.Meta = mergeMeta(s.Meta, s.Config, t.Meta, t.Config)
			p.manifest.Sources[join("source", p.Name, s.Name, t.Name)] = n
		}
	}
	for _, x := range y.Exposures {
		x.Exposure.PackageName = p.Name
		x.Exposure.file, x.Exposure.calls = file, x.Depends
		p.manifest.Exposures[join("exposure", p.Name, x.Name)] = x.Exposure
	}
	return nil
}

// mergeMeta returns the metadata of a resource: each argument is a meta or a config that has one. Later ones take precedence.
func mergeMeta(list ...map[string]any) map[string]any {
	merged := make(map[string]any)
	for _, m := range list {
		if inner, ok := m["meta"].(map[string]any); ok {
			m = inner
		}
		maps.Copy(merged, m)
	}
	return merged
}

// addNode adds a model, seed or snapshot with a template.
func (p *project) addNode(file, name, text string) {
	kind, ext := p.kind(file), extension(file)
	n := Node{ResourceType: kind, Name: name, PackageName: p.Name, OriginalFilePath: file, RawCode: p.files[file]}
	config := p.folderConfig(file, kind)
	if r := p.resources[name]; r != nil {
		n.Description = r.Description
		maps.Copy(config, r.Config)
		config["meta"] = mergeMeta(config, r.Meta, r.Config)
		config["group"] = cmp.Or(r.Group, stringOf(config["group"]))
	}
	switch {
	case kind == "seed" && ext == ".csv":
		header, _, _ := strings.Cut(text, "\n")
		n.Header = header
	case kind == "model" && ext == ".py":
		n.Language, n.Problem = "python", "the model is written in Python"
	case ext == ".sql" && (kind == "model" || kind == "snapshot"):
		out, err := p.renderer.render(n.Name, text)
		if exceeded := budget.ProjectSQL.Check(p.sqlBytes + len(out.sql)); exceeded != nil {
			err = fmt.Errorf("it %w", exceeded)
		} else {
			p.sqlBytes += len(out.sql)
		}
		if err != nil {
			n.Problem = "the template could not be expanded: " + err.Error()
			out.sql, out.lines = "", nil
		} else if len(out.missing) > 0 {
			var list []string
			for _, m := range out.missing {
				if !slices.Contains(list, m.what) {
					list = append(list, m.what)
				}
			}
			n.Problem = "the template needs " + strings.Join(list, ", ")
		}
		meta := mergeMeta(config, out.config)
		maps.Copy(config, out.config)
		config["meta"] = meta
		n.CompiledCode, n.Lines = out.sql, out.lines
		n.Settings = p.settingsOf(config, out.sources)
		for _, macro := range slices.Sorted(maps.Values(out.standIns)) {
			n.MissingMacros = append(n.MissingMacros, macro[strings.LastIndexByte(macro, '.')+1:])
		}
	default:
		return
	}
	if enabled, ok := config["enabled"].(bool); ok && !enabled {
		if name := p.renderer.unsetSwitch(text); name != "" {
			reason := fmt.Sprintf("the model is disabled, since the variable %[1]s has no value; give it one, as in --var %[1]s=true", name)
			p.manifest.Problems = append(p.manifest.Problems, Problem{file, reason})
		}
		if p.manifest.Disabled == nil {
			p.manifest.Disabled = map[string]string{}
		}
		p.manifest.Disabled[file] = cmp.Or(stringOf(config["alias"]), n.Name)
		return
	}
	n.Alias = cmp.Or(stringOf(config["alias"]), n.Name)
	n.Database, n.Schema, n.Group = stringOf(config["database"]), stringOf(config["schema"]), stringOf(config["group"])
	if kind == "snapshot" {
		n.Database, n.TargetSchema = cmp.Or(stringOf(config["target_database"]), n.Database), stringOf(config["target_schema"])
		if fromTarget.MatchString(text) {
			n.TargetSchema = strings.Replace(n.TargetSchema, target["schema"].(string), schemaVariable, 1)
		}
	}
	n.Config.Materialized = stringOf(config["materialized"])
	n.Meta, _ = config["meta"].(map[string]any)
	id := join(kind, p.Name, n.Name)
	p.manifest.Nodes[id], p.manifest.namer.nodes[id] = n, p.describeNode(&n, config)
}

// schemaVariable is the placeholder for the schema of the target, which fromTarget finds in the setting of a snapshot.
const schemaVariable = "${schema}"

var fromTarget = regexp.MustCompile(`target_schema\s*=[^,)]*\btarget\.schema\b`)

// settingsOf returns Node.Settings for a model that reads some sources.
func (p *project) settingsOf(config map[string]any, sources []string) (list []string) {
	for _, key := range []string{"pre_hook", "pre-hook", "post_hook", "post-hook", "unique_key", "incremental_strategy"} {
		if v, ok := config[key]; ok {
			list = append(list, key+" "+strings.Join(strings.Fields(fmt.Sprint(v)), " "))
		}
	}
	for _, name := range slices.Compact(slices.Sorted(slices.Values(sources))) {
		if s, ok := p.manifest.Sources[join("source", p.Name, name)]; !ok {
			list = append(list, "source "+name+" is not declared")
		} else if s.Table() != name {
			list = append(list, "source "+name+" is "+s.Table())
		}
	}
	return list
}

func stringOf(v any) string {
	s, _ := v.(string)
	return s
}

// folderConfig returns the configuration that dbt_project.yml has for the folder of a file.
func (p *project) folderConfig(file, kind string) map[string]any {
	config := make(map[string]any)
	tree := map[string]map[string]any{"model": p.Models, "seed": p.Seeds, "snapshot": p.Snapshots}[kind]
	folders := strings.Split(file, "/")
	names := append([]string{p.Name}, folders[1:]...)
	names[len(names)-1] = strings.TrimSuffix(names[len(names)-1], path.Ext(file))
	for i := 0; tree != nil; i++ {
		for k, v := range tree {
			if _, folder := v.(map[string]any); strings.HasPrefix(k, "+") || !folder {
				config[strings.TrimPrefix(k, "+")] = v
			}
		}
		if i == len(names) {
			break
		}
		tree, _ = tree[names[i]].(map[string]any)
	}
	return config
}

// unmarshalYAML parses a file of dbt, in which env_var is the only template that is expanded.
func unmarshalYAML(b []byte, env func(string) (string, bool), to any) (err error) {
	defer budget.Catch(&err)
	added := 0
	text := envVar.ReplaceAllStringFunc(string(b), func(ref string) string {
		m := envVar.FindStringSubmatch(ref)
		if v, ok := env(m[1]); ok {
			added += len(v)
			budget.YAMLText.Enforce(added)
			return v
		}
		return m[2]
	})
	if err := budget.YAML(text); err != nil {
		return err
	}
	return plainYAMLError(yaml.Unmarshal([]byte(text), to))
}

// extension returns the extension of a file in lower case.
func extension(file string) string { return strings.ToLower(path.Ext(file)) }
