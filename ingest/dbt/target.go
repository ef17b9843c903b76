package dbt

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"path"
	"regexp"
	"slices"
	"strings"

	"headwater/ingest/internal/jinja"
	"headwater/ingest/sql/syntax"
	"headwater/internal/identity/dbttarget"
	"headwater/internal/problem"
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
func TargetOf(files map[string]string, env func(string) (string, bool)) Target {
	p := newProject(context.Background(), filesOf(files), "", Options{Env: env})
	var t Target
	if p.open() == nil {
		t, _ = p.readProfile()
	}
	for file, text := range files {
		t.OwnNames = t.OwnNames || !strings.HasPrefix(file, PackageFolder+"/") && strings.Contains(text, "macro generate_schema_name") &&
			!strings.Contains(text, fallbackOnDbt)
	}
	return t
}

const fallbackOnDbt = "default__generate_schema_name("

var hasHost = regexp.MustCompile(`://\w`)

// readProfile returns the target of the project, with all of its settings. Profiles are often kept beside the deployment, so that
// file counts which is nearest to the project and has its profile.
func (p *project) readProfile() (t Target, settings map[string]string) {
	files := slices.DeleteFunc(slices.Clone(p.files.Paths), func(file string) bool {
		return path.Base(file) != "profiles.yml" || strings.Contains("/"+file, "/"+PackageFolder+"/")
	})
	distance := func(file string) int {
		way := relativeTo(p.Root, file)
		return 100*strings.Count(way, "../") + strings.Count(way, "/")
	}
	slices.SortStableFunc(files, func(a, b string) int { return distance(a) - distance(b) })
	for _, file := range files {
		text, _ := p.files.Text(file)
		profiles, _ := jinja.FromYAML(text) // a profile is optional
		profile := dictOf(dictOf(profiles).At(textOf(p.expand(p.own, p.own.settings.At("profile")))))
		outputs := dictOf(profile.At("outputs"))
		var likeProduction []string
		targets := 0
		for name := range outputs.All() {
			targets++
			if dbttarget.IsProduction(textOf(name)) {
				likeProduction = append(likeProduction, textOf(name))
			}
		}
		byDefault := []string{textOf(p.expand(p.own, profile.At("target"))), "default"}
		for _, name := range slices.Concat([]string{"prod", "production"}, likeProduction, byDefault) {
			if output := dictOf(outputs.At(name)); output != nil {
				if targets > 1 && name != "prod" && name != "production" && p.compiled == nil {
					p.Notes = append(p.Notes, fmt.Sprintf("table names are based on the dbt target %s in %s (to use another target, run dbt parse --target NAME)", name, file))
				}
				settings = map[string]string{}
				for key, v := range output.All() {
					settings[textOf(key)] = literal(p.expand(p.own, v))
				}
				return targetIn(name, settings), settings
			}
		}
	}
	return t, nil
}

func targetIn(name string, output map[string]string) Target {
	t := Target{Name: name, Type: output["type"], Schema: cmp.Or(output["schema"], output["dataset"])}
	t.Database = cmp.Or(output["database"], output["dbname"], output["project"], output["catalog"])
	if file, isGiven := output["path"]; t.Type == "duckdb" {
		file, _, _ = strings.Cut(strings.TrimPrefix(strings.TrimPrefix(file, "md:"), "motherduck:"), "?")
		if t.Schema = cmp.Or(t.Schema, "main"); !isGiven || file == ":memory:" {
			file = "memory"
		}
		if file != "" {
			t.Database = cmp.Or(t.Database, stem(file))
		}
	}
	if namespace, _ := namespaceOf(maps.Clone(output)); namespace == "bigquery" || hasHost.MatchString(namespace) {
		t.Namespace = namespace
	}
	return t
}

// chooseTarget sets the target. Without a profile, the type of the database may still follow from other files.
func (p *project) chooseTarget() {
	p.Target, p.profile = p.readProfile()
	if literal(p.Target.Schema) == "" && p.options.Schema != "" {
		p.Target.Schema = p.options.Schema
		if database, schema, ok := strings.Cut(p.options.Schema, "."); ok {
			p.Target.Database, p.Target.Schema = database, schema
		}
	}
	compiled := cmp.Or(p.compiled, &Manifest{})
	if given := p.options.Adapter; given != "" && dialectOf(given) != dialectOf(p.Target.Type) {
		p.Target.Type = given
	}
	p.Target.Type = cmp.Or(compiled.Metadata.AdapterType, p.Target.Type)
	if p.Target.Type == "" && !p.shortNames {
		p.Target.Type = cmp.Or(p.requiredAdapter(), adapterInName.FindString(strings.ToLower(textOf(p.own.settings.At("profile")))))
		p.Target.Type = cmp.Or(p.Target.Type, p.onlyAdapter())
	}
	p.Manifest.Metadata.AdapterType = p.Target.Type
	p.setTarget(p.Target)
}

var (
	adapterPackage = regexp.MustCompile(`\bdbt[-_]([a-z]+)`)
	// adapterInName matches one in the name of a profile.
	adapterInName = regexp.MustCompile(`snowflake|bigquery|redshift|postgres|databricks|duckdb|clickhouse|trino|athena`)
)

// requiredAdapter returns the only one among the requirements of Python in or around the project, or an empty string.
func (p *project) requiredAdapter() string {
	for folder := p.Root; ; folder = folderAt(folder, "..") {
		var found []string
		for _, name := range []string{"requirements.txt", "pyproject.toml", "Pipfile", "Dockerfile"} {
			if !p.files.has(folder + name) {
				continue
			}
			text, _ := p.files.Text(folder + name)
			for _, m := range adapterPackage.FindAllStringSubmatch(text, -1) {
				if dialectOf(m[1]) != "" && !slices.Contains(found, m[1]) {
					found = append(found, m[1])
				}
			}
		}
		if len(found) == 1 {
			return found[0]
		} else if len(found) > 1 || folder == "" {
			return ""
		}
	}
}

// onlyAdapter returns the type that all targets in the project's own profiles.yml have, or an empty string.
func (p *project) onlyAdapter() (only string) {
	file := p.Root + "profiles.yml"
	if !p.files.has(file) {
		return ""
	}
	text, _ := p.files.Text(file)
	profiles, _ := jinja.FromYAML(text) // a profile is optional
	for _, profile := range dictOf(profiles).All() {
		for _, output := range dictOf(dictOf(profile).At("outputs")).All() {
			kind := literal(p.expand(p.own, dictOf(output).At("type")))
			if kind == "" || only != "" && kind != only {
				return ""
			}
			only = kind
		}
	}
	return only
}

// likelyAdapter returns the type of database for whose macros templates are expanded, if none is known.
func (p *project) likelyAdapter() string {
	const sample = 200
	total := map[string]int{}
	files := p.filesOf(p.own, "models", ".sql")
	for i := 0; i < len(files) && !p.shortNames; i += len(files)/sample + 1 {
		text, _ := p.files.Text(files[i].path)
		votes, _ := syntax.Votes(text)
		for dialect, count := range votes {
			total[dialect] += count
		}
	}
	if name := syntax.Elect(total).Name; slices.Contains([]string{"bigquery", "snowflake", "redshift", "duckdb", "spark", "trino", "clickhouse"}, name) {
		return name
	}
	return "postgres"
}

// setTarget sets what templates see of a target. Without a schema, the name of the project is taken for it.
func (p *project) setTarget(t Target) {
	database, schema := cmp.Or(literal(t.Database), databaseVariable), cmp.Or(literal(t.Schema), p.own.name)
	adapter := cmp.Or(t.Type, textOf(p.target.At("type")))
	if adapter == "" {
		adapter = p.likelyAdapter()
	}
	name := cmp.Or(t.Name, "prod")
	p.target = jinja.NewDict("name", name, "target_name", name, "type", adapter, "schema", schema, "dataset", schema, "database", database,
		"dbname", database, "project", database, "catalog", database, "threads", 1, "profile_name", textOf(p.own.settings.At("profile")))
	for _, key := range []string{"warehouse", "role", "user", "account", "host", "location", "path", "external_root"} { // never a secret
		if v := p.profile[key]; v != "" {
			p.target.Set(key, v)
		}
	}
}

// A targetObject is the variable target. What it lacks is unknown.
type targetObject struct{ settings *jinja.Dict }

// Attribute implements jinja.Object.
func (t targetObject) Attribute(_ *jinja.State, name string) (jinja.Value, bool) {
	if name == "get" {
		return jinja.Func(func(s *jinja.State, a jinja.Args) jinja.Value {
			return firstOf(t.settings.At(s.Text(a.Get(0, "", nil))), a.Get(1, "", nil))
		}), true
	}
	return firstOf(t.settings.At(name), &jinja.Unknown{What: problem.Text("target." + name), Text: fmt.Sprintf("${%s}", name)}), true
}
