package sqlmesh

import (
	"cmp"
	"fmt"
	"path"
	"regexp"
	"slices"
	"strings"

	"headwater/ingest/internal/jinja"
	"headwater/ingest/internal/models"
	"headwater/ingest/naming"
	"headwater/internal/budget"
	"headwater/internal/problem"
)

// ConfigFiles are the names that the configuration of a project may have. Later ones override earlier ones.
var ConfigFiles = []string{"config.yml", "config.yaml", "sqlmesh.yml", "sqlmesh.yaml", "config.py"}

var configMarks = regexp.MustCompile(`(?m)^["']?model_defaults["']? *:|^(from|import) sqlmesh\b|^config\b.*=.*(?i:sqlmesh)`)

// IsConfig reports whether the text of one of the ConfigFiles is that of SQLMesh. Many other programs use these names too.
func IsConfig(text string) bool { return configMarks.MatchString(text) }

// These return a setting, or an empty value if it has another type.

func dict(v jinja.Value) *jinja.Dict {
	d, _ := v.(*jinja.Dict)
	return d
}

func text(v jinja.Value) string {
	switch v := v.(type) {
	case string, int, float64, bool:
		return fmt.Sprint(v)
	case *jinja.Unknown:
		return v.Text
	}
	return ""
}

// known is text, but is empty if a part is unknown.
func known(v jinja.Value) string {
	if unknownVariable.MatchString(text(v)) {
		return ""
	}
	return text(v)
}

// list takes a single value for a list of one.
func list(v jinja.Value) []jinja.Value {
	if l, ok := v.(*jinja.List); ok {
		return l.Items
	} else if v == nil {
		return nil
	}
	return []jinja.Value{v}
}

// environmentVariable returns a variable of the environment. Only those that the user states count, so that no secret gets into SQL.
func environmentVariable(stated map[string]string, name string, fallback jinja.Value) jinja.Value {
	if value, ok := stated[name]; ok {
		return value
	} else if fallback != nil {
		return fallback
	}
	return &jinja.Unknown{What: problem.Text(name), Text: "${" + name + "}"}
}

// A yamlHost is the jinja.Host of the templates in YAML.
type yamlHost struct{ *expander }

func (h yamlHost) Global(s *jinja.State, name string) (jinja.Value, bool) {
	if name != "env_var" && name != "user" {
		return h.expander.Global(s, name)
	}
	return jinja.Func(func(s *jinja.State, a jinja.Args) jinja.Value {
		return environmentVariable(h.reader.stated, s.Text(a.Get(0, "name", "USER")), a.Get(1, "default", nil))
	}), true
}

// readYAML returns the value of a file, which is a template.
func (r *reader) readYAML(text string) (jinja.Value, error) {
	template, err := jinja.Parse(text)
	if err == nil {
		text, _, err = jinja.NewState(yamlHost{r.newExpander()}).Render(template)
	}
	if err != nil {
		return nil, err
	}
	return jinja.FromYAML(text)
}

func (r *reader) readPythonConfig(text string) (v jinja.Value, err error) {
	defer budget.Catch(&err)
	if config := dict(parseModule(text, r.stated).names["config"]); config != nil {
		return config, nil
	}
	return nil, problem.PythonConfiguration.New()
}

// readConfig sets the configuration, and what the project takes from it.
func (r *reader) readConfig() {
	r.config = new(jinja.Dict)
	for _, file := range ConfigFiles {
		if !slices.Contains(r.files.Paths, file) {
			continue
		}
		r.configFile = file
		source, err := r.files.Read(file)
		var v jinja.Value
		if err == nil && file == "config.py" {
			v, err = r.readPythonConfig(source)
		} else if err == nil {
			v, err = r.readYAML(source)
		}
		if err != nil {
			r.fail(file, err)
		}
		for key, value := range dict(v).All() {
			r.config.Set(text(key), value)
		}
	}

	// A single gateway needs no name.
	r.gateways = new(jinja.Dict)
	var names []string
	for name, gateway := range dict(r.config.At("gateways")).All() {
		names = append(names, strings.ToLower(text(name)))
		r.gateways.Set(names[len(names)-1], gateway)
	}
	if connection := r.gateways.At("connection"); connection != nil || len(names) == 0 {
		r.gateways, names = jinja.NewDict("", r.config.At("gateways")), []string{""}
	}
	r.gateway = strings.ToLower(cmp.Or(r.stated["gateway"], known(r.config.At("default_gateway")), names[0]))
	if !slices.Contains(names, r.gateway) {
		r.gateway = names[0]
	}

	r.defaults = dict(r.config.At("model_defaults")).Clone()
	for key, value := range dict(dict(r.gateways.At(r.gateway)).At("model_defaults")).All() {
		r.defaults.Set(text(key), value)
	}
	connection := r.connection(r.gateway)
	p := r.project
	p.Name, p.Platform = known(r.config.At("project")), known(connection.At("type"))
	p.Dialect = cmp.Or(dialectName(r.defaults.At("dialect")), p.Platform)
	p.Namespace, p.Database = namespaceOf(connection), known(catalogOf(connection))
	if len(names) > 1 && r.stated["gateway"] != r.gateway {
		p.Guesses = append(p.Guesses, fmt.Sprintf("the SQLMesh project is assumed to use the gateway %s (override with --var gateway=NAME)", r.gateway))
	}
	if m := unknownVariable.FindStringSubmatch(text(catalogOf(connection))); m != nil {
		p.Guesses = append(p.Guesses, fmt.Sprintf("the SQLMesh project's catalog is unknown, so table names omit it (set it with --var %s=VALUE)", m[1]))
	}
}

// dialectName returns the name in a setting such as "duckdb, normalization_strategy=case_sensitive".
func dialectName(setting jinja.Value) string {
	name, _, _ := strings.Cut(known(setting), ",")
	return strings.ToLower(strings.TrimSpace(name))
}

func (r *reader) connection(gateway string) *jinja.Dict {
	return cmp.Or(dict(dict(r.gateways.At(gateway)).At("connection")), dict(r.config.At("default_connection")))
}

// variables returns those of the project for a gateway.
func (r *reader) variables(gateway string) map[string]jinja.Value {
	all := map[string]jinja.Value{"gateway": gateway}
	for _, owner := range []*jinja.Dict{r.config, dict(r.gateways.At(gateway))} {
		for key, value := range dict(owner.At("variables")).All() {
			name := strings.ToLower(text(key))
			if s, ok := value.(string); ok {
				value = withUnknowns(s)
			} else if value == jinja.Value(computed) {
				value = environmentVariable(nil, name, nil)
			}
			all[name] = value
		}
	}
	for name, value := range r.stated {
		all[strings.ToLower(name)] = constant(token{kind: wordToken, text: value})
	}
	return all
}

// catalogOf returns what precedes the schema in the names of tables, or nil. A database in memory has no name that others know.
func catalogOf(connection *jinja.Dict) jinja.Value {
	switch database := connection.At("database"); text(connection.At("type")) {
	case "mysql", "clickhouse", "starrocks", "doris":
		return nil
	case "duckdb", "motherduck":
		if file := path.Base(text(database)); text(database) != "" && file != ":memory:" {
			return strings.TrimSuffix(file, path.Ext(file))
		}
		for name := range dict(connection.At("catalogs")).All() {
			return name
		}
		return nil
	}
	for _, key := range []string{"catalog", "catalog_name", "project", "database", "db"} {
		if v := connection.At(key); v != nil {
			return v
		}
	}
	return nil
}

// namespaceOf returns the namespace of the tables behind a connection, or an empty string.
func namespaceOf(connection *jinja.Dict) string {
	setting := func(key string) string { return known(connection.At(key)) }
	switch kind, host := setting("type"), cmp.Or(setting("host"), setting("server_hostname"), setting("account")); {
	case kind == "bigquery":
		return kind
	case kind == "athena" && setting("region_name") != "":
		return "awsathena://athena." + setting("region_name") + ".amazonaws.com"
	case host == "" || kind == "":
		return ""
	default:
		schemes := map[string]string{"azuresql": "mssql", "fabric": "fabric-warehouse", "starrocks": "mysql", "doris": "mysql"}
		return naming.Server(cmp.Or(schemes[kind], kind), host, setting("port"))
	}
}

// ignored reports whether a file matches one of the ignore_patterns.
func (r *reader) ignored(file string) bool {
	return slices.ContainsFunc(list(r.config.At("ignore_patterns")), func(pattern jinja.Value) bool {
		// A pattern may match the end of the path. With ** it is about all that is in a folder.
		folder, name, deep := strings.Cut(text(pattern), "**")
		if matches, _ := path.Match(cmp.Or(strings.TrimPrefix(name, "/"), "*"), path.Base(file)); deep {
			return matches && strings.HasPrefix(file, folder)
		}
		parts := strings.Split(file, "/")
		matches, _ := path.Match(folder, path.Join(parts[max(0, len(parts)-1-strings.Count(folder, "/")):]...))
		return matches
	})
}

func (r *reader) fail(file string, err error) {
	r.project.Problems = append(r.project.Problems, models.Problem{Path: file, Reason: problem.Of(err)})
}
