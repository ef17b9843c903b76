package dbt

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"headwater/ingest/internal/jinja"
	"headwater/ingest/sql/syntax"
	"headwater/internal/problem"
)

// A relation is a table in a template. Its text is its name in SQL. Parts that are not known are empty.
type relation struct {
	project                      *project
	database, schema, identifier string
	// kind is table, view or cte. text, unless empty, replaces the parts in SQL.
	kind, text string
}

func (p *project) relationOf(n *node) *relation {
	r := &relation{project: p, database: n.Database, schema: n.Schema, identifier: cmp.Or(n.Identifier, n.Alias, n.Name), kind: "table"}
	switch n.Config.Materialized {
	case "view":
		r.kind = "view"
	case "ephemeral":
		r.kind = "cte"
	}
	if !n.isPlaced && n.ResourceType != "source" {
		r.database, r.schema = literal(p.target.At("database")), textOf(p.target.At("schema"))
	}
	if p.shortNames {
		r.text = join(n.SourceName, n.VersionedName())
	}
	return r
}

// path returns the name without quotes.
func (r *relation) path() string { return cmp.Or(r.text, join(r.database, r.schema, r.identifier)) }

func (r *relation) String() string {
	return cmp.Or(r.text, join(r.project.quote(r.database), r.project.quote(r.schema), r.project.quote(r.identifier)))
}

// Attribute implements jinja.Object.
func (r *relation) Attribute(_ *jinja.State, name string) (jinja.Value, bool) {
	switch name {
	case "identifier", "name", "table":
		return r.identifier, true
	case "schema", "dataset":
		return r.schema, true
	case "database", "project":
		return cmp.Or(r.database, databaseVariable), true
	case "type":
		return r.kind, true
	case "is_table", "is_view", "is_cte", "is_materialized_view":
		return name == "is_"+r.kind, true
	case "path", "quote_policy", "include_policy":
		return r, true
	case "quote":
		return returns(r), true
	case "render":
		return returns(r.String()), true
	case "without_identifier":
		return returns(&relation{project: r.project, database: r.database, schema: r.schema}), true
	case "information_schema":
		return jinja.Func(func(s *jinja.State, a jinja.Args) jinja.Value {
			return &relation{project: r.project, database: r.database, schema: "information_schema", identifier: textOf(a.Get(0, "view_name", nil))}
		}), true
	case "get":
		return jinja.Func(func(s *jinja.State, a jinja.Args) jinja.Value {
			if a.Get(0, "", nil) == "metadata" {
				return jinja.NewDict("type", "BaseRelation")
			}
			return s.Attribute(r, s.Text(a.Get(0, "", nil)))
		}), true
	case "include", "replace_path", "incorporate":
		return jinja.Func(r.changed), true
	}
	return nil, false
}

// changed returns a copy with the parts in the arguments: a name replaces a part, and false leaves it out.
func (r *relation) changed(s *jinja.State, a jinja.Args) jinja.Value {
	changed := *r
	for i, part := range []*string{&changed.database, &changed.schema, &changed.identifier} {
		name := []string{"database", "schema", "identifier"}[i]
		switch v := firstOf(dictOf(a.Get(-1, "path", nil)).At(name), a.Get(i, name, nil)); {
		case v == false || v == databaseVariable:
			*part = ""
		case v != nil && v != true:
			*part, changed.text = s.Text(v), ""
		}
	}
	return &changed
}

// newRelation returns the table that the arguments name. It is taken to exist.
func (e *evaluation) newRelation(s *jinja.State, a jinja.Args) jinja.Value {
	r := (&relation{project: e.project, kind: "table"}).changed(s, a).(*relation)
	if e.project.shortNames {
		r.text = join(r.schema, r.identifier)
	}
	return r
}

var (
	plainName    = regexp.MustCompile(`^[\pL_][\pL\d_]*$`)
	reservedName = regexp.MustCompile(`(?i)^(all|and|as|between|case|default|distinct|else|end|from|group|having|in|is|join|like|limit|not|null|on|or|order|select|then|union|user|using|when|where)$`)
)

// quote returns a name in SQL. It has no quotes where it needs none, since these decide about its case.
func quote(name string) string { return quoteWith(name, `"`) }

func quoteWith(name, mark string) string {
	const longestReserved = len("distinct")
	isPlain := strings.Trim(name, "abcdefghijklmnopqrstuvwxyz_") == "" || plainName.MatchString(name)
	if isPlain && (len(name) > longestReserved || !reservedName.MatchString(name)) || strings.ContainsAny(name, "\"`[$") {
		return name
	}
	return mark + name + mark
}

// quote is quote for the dialect of the project. Backticks are quotes in all that the parser knows.
func (p *project) quote(name string) string {
	if p.shortNames || slices.Contains([]string{"postgres", "redshift", "snowflake", "duckdb", "trino", "tsql", "oracle"}, p.dialect()) {
		return quote(name)
	}
	return quoteWith(name, "`")
}

// adapterDialects has those of the adapters that are called differently.
var adapterDialects = map[string]string{
	"fabric": "tsql", "synapse": "tsql", "sqlserver": "tsql", "athena": "trino", "glue": "spark", "fabricspark": "spark",
	"materialize": "postgres", "risingwave": "postgres", "greenplum": "postgres", "timescaledb": "postgres", "singlestore": "mysql", "tidb": "mysql",
}

// dialectOf returns that of an adapter, or an empty string.
func dialectOf(adapter string) string {
	if d := syntax.Lookup(cmp.Or(adapterDialects[adapter], adapter)); d != nil && adapter != "" {
		return d.Name
	}
	return ""
}

func (p *project) dialect() string { return dialectOf(p.Target.Type) }

// A reference is a call of ref, source or metric.
type reference struct {
	// name is source.table for a source, and ends in the version for a model that has one.
	function, pkg, name string
}

func (e *evaluation) ref(s *jinja.State, a jinja.Args) jinja.Value {
	name := a.Get(max(0, len(a.List)-1), "model_name", a.Get(-1, "name", nil))
	if _, isRelation := name.(*relation); isRelation {
		return name
	}
	r := reference{function: "ref", name: s.Text(name)}
	if len(a.List) > 1 {
		r.pkg = textOf(a.List[0])
	}
	if version := textOf(firstOf(a.Get(-1, "v", nil), a.Get(-1, "version", nil))); version != "" {
		r.name += "_v" + strings.ReplaceAll(version, ".", "_")
	}
	return e.refer(r, &relation{project: e.project, schema: r.pkg, identifier: r.name})
}

func (e *evaluation) source(s *jinja.State, a jinja.Args) jinja.Value {
	source, table := s.Text(a.Get(0, "source_name", nil)), s.Text(a.Get(1, "table_name", nil))
	return e.refer(reference{function: "source", name: source + "." + table}, &relation{project: e.project, schema: source, identifier: table})
}

// refer records a reference, and returns its table. guess is taken if there is no such node.
func (e *evaluation) refer(r reference, guess *relation) jinja.Value {
	p := e.project
	e.references = append(e.references, r)
	if !e.execute {
		return guess
	}
	if n := p.resolve(e.node.pkg, r); n != nil {
		return p.relationOf(n)
	}
	if r.pkg == "" && !p.disabled[r.name] && len(e.needs) == 0 && !strings.Contains(r.name, markStart) {
		e.dangling = r.name
	}
	e.hidesTables = true
	switch guess.kind = "table"; {
	case p.shortNames:
		guess.text = r.name
	case r.function == "source":
		guess.database = literal(p.target.At("database"))
		e.need(problem.NeedSource.New(withoutMarks(r.name)))
	case r.pkg != "" && p.packageNamed(r.pkg) == nil && p.mesh[r.pkg] == nil:
		e.need(problem.NeedProject.New(r.pkg))
	default:
		guess.schema = ""
		e.need(problem.NeedModel.New(withoutMarks(r.name)))
	}
	return guess
}

// resolve returns the node that a reference in a package means, or nil. That of the root project comes first, then its own.
func (p *project) resolve(from *pkg, r reference) *node {
	key := r.name
	if r.function == "source" {
		key = "source " + r.name
	}
	candidates := p.byName[key]
	for _, k := range p.packages {
		if k.builtBy != nil {
			candidates = append(slices.Clip(candidates), k.builtBy.byName[key]...)
		}
	}
	if other := p.mesh[r.pkg]; other != nil && other != p {
		candidates = append(slices.Clip(candidates), other.byName[key]...)
	}
	for _, pkg := range []string{p.own.name, from.name, ""} {
		for _, n := range candidates {
			if want := cmp.Or(r.pkg, pkg); n.PackageName == want || want == "" {
				return n
			}
		}
	}
	return nil
}

var (
	// referenceCall matches ref(…), source(…) and metric(…), and referenceArgument one of their arguments with its keyword, if any.
	referenceCall     = regexp.MustCompile(`(?s)^[\s{]*(ref|source|metric)\s*\((.*)\)[\s}]*$`)
	referenceArgument = regexp.MustCompile(`^\s*(?:(\w+)\s*=\s*)?(?:'([^']*)'|"([^"]*)"|([\d.]+))\s*(?:,|$)`)
	anyReference      = regexp.MustCompile(`(?s)\{#.*?#\}|\b(?:ref|source)\s*\([^()]*\)`)
)

// referencesIn returns those in a template that have only literals as arguments.
func referencesIn(template string) (all []reference) {
	for _, call := range anyReference.FindAllString(template, -1) {
		if r := parseReference(call); r.name != "" {
			all = append(all, r)
		}
	}
	return all
}

// parseReference returns the zero value if the text is no such call, or computes its arguments.
func parseReference(text string) reference {
	call := referenceCall.FindStringSubmatch(text)
	if call == nil {
		return reference{}
	}
	var names []string
	version := ""
	for rest := call[2]; strings.TrimSpace(rest) != ""; {
		m := referenceArgument.FindStringSubmatch(rest)
		if m == nil {
			return reference{}
		}
		if value := m[2] + m[3] + m[4]; m[1] == "v" || m[1] == "version" {
			version = fmt.Sprint("_v", strings.ReplaceAll(value, ".", "_"))
		} else {
			names = append(names, value)
		}
		rest = rest[len(m[0]):]
	}
	switch function := call[1]; {
	case function == "source" && len(names) == 2:
		return reference{function, "", names[0] + "." + names[1]}
	case function != "source" && len(names) == 1:
		return reference{function, "", names[0] + version}
	case function != "source" && len(names) == 2:
		return reference{function, names[0], names[1] + version}
	}
	return reference{}
}
