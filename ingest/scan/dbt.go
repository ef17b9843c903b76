package scan

import (
	"cmp"
	"errors"
	"io/fs"
	"maps"
	"path"
	"regexp"
	"slices"
	"strings"

	"headwater/graph"
	"headwater/ingest"
	"headwater/ingest/dashboard"
	"headwater/ingest/dbt"
	"headwater/ingest/metadata"
	"headwater/ingest/redact"
	"headwater/ingest/sql"
	"headwater/ingest/sql/syntax"
	"headwater/ingest/task"
	"headwater/ingest/task/parser"
)

// A project is one of dbt: its source, its artifacts, or both.
type project struct {
	// root is its folder, empty or with a slash at the end. artifacts is the folder that may have them.
	root, artifacts string
	hasSource       bool
	// inner are the roots of projects within it.
	inner []string

	rule     rule
	dialect  string
	database task.Database
	manifest *dbt.Manifest
	catalog  dbt.Catalog
	// bySQLName has the IDs of the nodes by what SQL that was not compiled by dbt calls them, in lower case.
	bySQLName map[string]string

	jobs     []*job
	tables   []*table
	problems []ingest.Problem
}

// isArtifact reports whether a file has the name of one that dbt writes.
func isArtifact(file string) bool {
	return path.Base(file) == "manifest.json" || path.Base(file) == "catalog.json"
}

// has reports whether a file is dbt's. Scripts and configurations in the folder of a project are not.
func (p *project) has(file string) bool {
	if !p.hasSource {
		return strings.TrimSuffix(file, path.Base(file)) == p.root && (isArtifact(file) || path.Base(file) == "run_results.json")
	}
	return strings.HasPrefix(file, p.root) && !slices.ContainsFunc(p.inner, func(root string) bool { return strings.HasPrefix(file, root) }) &&
		(hasExtension(file, ".sql", ".yml", ".yaml", ".csv") || strings.HasPrefix(file, p.root+dbt.PackageFolder+"/") ||
			hasExtension(file, ".py") && strings.HasPrefix(file, p.root+"models/"))
}

// findProjects returns the projects of dbt, without their installed packages.
func (s *scanner) findProjects() (projects []*project) {
	for _, file := range s.byName[dbt.ProjectFile] {
		if root := strings.TrimSuffix(file, dbt.ProjectFile); !strings.Contains("/"+root, "/"+dbt.PackageFolder+"/") {
			projects = append(projects, &project{root: root, artifacts: root + "target/", hasSource: true})
		}
	}
	for _, p := range projects {
		for _, other := range projects {
			if other != p && strings.HasPrefix(other.root, p.root) {
				p.inner = append(p.inner, other.root)
			}
		}
	}
	for _, file := range s.byName["manifest.json"] {
		root := strings.TrimSuffix(file, "manifest.json")
		if text, _, _ := s.all.text(file); strings.Contains(text, `"dbt_schema_version"`) {
			if i := slices.IndexFunc(projects, func(p *project) bool { return p.root == root }); i >= 0 {
				projects[i].artifacts = root
			} else if slices.ContainsFunc(projects, func(p *project) bool { return p.hasSource && strings.HasPrefix(root, p.root) }) {
				s.guess("%s is a copy, such as that of a site of docs, and is not used; dbt writes target/manifest.json", file)
			} else {
				projects = append(projects, &project{root: root, artifacts: root})
			}
		}
	}
	return projects
}

// readProjects returns the jobs of the projects, and adds their tables to the catalog.
func (s *scanner) readProjects(projects []*project) (jobs []*job) {
	s.each("compiling dbt projects", len(projects), func(i int) {
		if p := projects[i]; s.compile(p) != nil {
			p.manifest = nil
		}
	})
	for _, p := range projects {
		if p.manifest != nil {
			s.locate(p)
			s.addNodes(p)
		}
		for _, t := range p.tables {
			// A model says more about a table than another project's source.
			if n := nameOf(t.Ref); s.catalog.described[n] == nil || t.Kind != "" {
				s.catalog.described[n] = t
			}
		}
		jobs, s.listing.Problems = append(jobs, p.jobs...), append(s.listing.Problems, p.problems...)
	}
	return jobs
}

// compile sets the manifest of a project. What dbt has compiled counts for the models that have not changed since.
func (s *scanner) compile(p *project) (err error) {
	defer func() {
		if err != nil {
			p.problems = append(p.problems, ingest.Problem{Where: strings.TrimSuffix(p.root, "/"), Reason: err.Error(), Unread: true})
		}
	}()
	p.rule = s.settings.of(p.root + dbt.ProjectFile)
	artifacts, err := dbt.ReadFrom(p.artifacts, s.all.Read)
	switch {
	case err == nil:
		p.manifest, p.catalog = &artifacts.Manifest, artifacts.Catalog
	case !errors.Is(err, fs.ErrNotExist):
		return err
	}
	if !p.hasSource {
		return err
	}
	files := map[string]string{}
	for _, file := range s.all.Paths {
		if p.has(file) && hasExtension(file, ".sql", ".yml", ".yaml", ".csv", ".py") {
			text, _, err := s.all.text(file)
			if hasExtension(file, ".csv") {
				text, _, _ = strings.Cut(text, "\n")
			}
			if files[strings.TrimPrefix(file, p.root)] = strings.Clone(text); err != nil {
				p.problems = append(p.problems, ingest.Problem{Where: file, Reason: err.Error(), Unread: true})
			}
		}
	}
	for _, file := range s.byName["profiles.yml"] { // profiles are often kept beside the deployment
		if text, _, err := s.all.text(file); err == nil && !p.has(file) {
			files["~/"+file] = text
		}
	}
	// The environment of this process may have secrets, which templates would put into SQL.
	env := func(name string) (string, bool) { value, ok := p.rule.Variables[name]; return value, ok }
	source, err := dbt.CompileWith(files, env, p.rule.Variables)
	if err != nil {
		return err
	}
	target := dbt.TargetOf(files, env)
	p.dialect, p.database.Namespace = target.Type, target.Namespace
	if p.manifest != nil && s.repeated {
		for id, own := range source.Nodes {
			if n, ok := p.manifest.Nodes[id]; ok && own.Problem == "" {
				n.CompiledCode, n.CompiledSQL = "", ""
				p.manifest.Nodes[id] = n
			}
		}
	}
	source.Place(target, p.manifest)
	for _, problem := range source.Problems {
		p.problems = append(p.problems, ingest.Problem{Where: p.root + problem.Path, Reason: problem.Reason, Unread: true})
	}
	p.manifest = source
	return nil
}

// locate sets the dialect and the database of a project.
func (s *scanner) locate(p *project) {
	name := p.manifest.Metadata.ProjectName
	p.dialect = cmp.Or(p.rule.Dialect, p.manifest.Metadata.AdapterType, p.dialect, dialectAt(mainNamespace(p.rule.Namespaces)))
	if syntax.Lookup(p.dialect) == nil {
		total := map[string]int{}
		var texts []string
		for _, id := range slices.Sorted(maps.Keys(p.manifest.Nodes)) {
			texts = append(texts, p.manifest.Nodes[id].CompiledCode)
			votes, _ := syntax.Votes(texts[len(texts)-1])
			for dialect, count := range votes {
				total[dialect] += count
			}
		}
		p.dialect = electAndParse(total, texts, "snowflake", "bigquery", "postgres", "spark")
		s.guess("the dialect of the dbt project %s is %s (--dialect)", name, p.dialect)
	}
	p.rule.Dialect = p.dialect
	if given, ok := s.given(&p.rule, schemeOf(p.dialect)); ok {
		p.database.Namespace = given.Namespace
	} else if p.database.Namespace == "" {
		p.database.Namespace = parser.StandIn(schemeOf(p.dialect), s.name)
		s.guess("no file names the server of %s, so it is called %s (--namespace)", schemeOf(p.dialect), p.database.Namespace)
	}
	if p.manifest.GuessedSchema != "" {
		s.guess("no profile names the schema of the dbt project %s, so it is called %s (dbt parse writes a manifest with it)", name, p.manifest.GuessedSchema)
	}

	// A macro may fail differently for each model. Only its first error is reported.
	reasons := map[string]string{}
	for _, id := range slices.Sorted(maps.Keys(p.manifest.GuessedNames)) {
		n := p.manifest.Nodes[id]
		for _, macro := range p.manifest.GuessedNames[id] {
			which, _, _ := strings.Cut(macro.Reason, ":")
			reasons[which] = cmp.Or(reasons[which], macro.Reason)
			s.guess("the dbt project %s may have other names for its tables, since %s (dbt parse writes a manifest with them)", name, reasons[which])
			s.guessNames(p.root+macro.Path, reasons[which], p.ref(&n).Name)
		}
	}
}

// addNodes adds the tables and the jobs of a project.
func (s *scanner) addNodes(p *project) {
	m := p.manifest
	p.bySQLName = map[string]string{}
	for id, n := range m.Sources {
		p.bySQLName[strings.ToLower(n.SourceName+"."+n.Name)] = id
	}
	for _, id := range slices.Sorted(maps.Keys(m.Nodes)) {
		if n := m.Nodes[id]; slices.Contains([]string{"model", "seed", "snapshot"}, n.ResourceType) {
			p.bySQLName[strings.ToLower(n.Name)] = id
		}
	}
	for name, latest := range m.Latest {
		p.bySQLName[strings.ToLower(name)] = p.bySQLName[strings.ToLower(latest)]
	}
	for _, id := range slices.Sorted(maps.Keys(m.Sources)) {
		n := m.Sources[id]
		p.addTable(&n, "", p.catalog.Sources[id])
	}
	for _, id := range slices.Sorted(maps.Keys(m.Nodes)) {
		n := m.Nodes[id]
		if !p.isTable(&n) {
			continue
		}
		kind := "TABLE"
		if materialized := cmp.Or(n.Config.Materialized, "view"); n.ResourceType == "model" && (materialized == "view" || materialized == "ephemeral") {
			kind = materialized
		}
		p.addTable(&n, kind, p.catalog.Nodes[id])
		if n.ResourceType != "seed" {
			p.jobs = append(p.jobs, p.modelJob(s.name, &n))
		}
	}
	s.addMetrics(p)
	for _, id := range slices.Sorted(maps.Keys(m.Exposures)) {
		x := m.Exposures[id]
		ref := task.Ref{Namespace: "dbt://" + cmp.Or(x.PackageName, m.Metadata.ProjectName), Name: cmp.Or(x.Label, x.Name)}
		p.tables = append(p.tables, &table{file: p.file(""), DataStore: metadata.DataStore{
			Ref: ref, Kind: cmp.Or(x.Type, "dashboard"), Description: x.Description, URL: x.URL, Owners: x.Owner.Names(),
		}})
		j := &job{Task: task.Task{Namespace: s.name, ID: p.root + id, Type: "dbt", Owners: x.Owner.Names(), Settings: task.Settings{File: p.file("")}}}
		j.steps = []task.Step{{Inputs: p.datasets(x.DependsOn.Nodes, false), Outputs: []task.Dataset{{Ref: ref}}}}
		for _, problem := range x.Problems {
			j.Problems = append(j.Problems, redact.Text(problem.Reason))
			p.problems = append(p.problems, ingest.Problem{Where: p.root + problem.Path, Reason: problem.Reason})
		}
		p.jobs = append(p.jobs, j)
	}
}

// addMetrics adds the metrics of a project.
func (s *scanner) addMetrics(p *project) {
	for _, m := range p.manifest.ListMetrics(p.database.Namespace, p.dialect) {
		file := p.file(m.File)
		if m.URL = s.link(file, 0); len(m.Owners) == 0 {
			m.Owners = s.owners.of(s.prefix + file)
		}
		for _, reason := range m.Summarize(dashboard.Metric).Problems {
			p.problems = append(p.problems, ingest.Problem{Where: file, Reason: "the metric " + m.ID + ": " + reason})
		}
		s.reports = append(s.reports, ingest.Item{Where: file, Body: m.Message(dashboard.Metric)})
	}
}

// isTable reports whether a node has a table of its own. dbt makes an ephemeral model a part of the SQL of others; without dbt it
// stays a step.
func (p *project) isTable(n *dbt.Node) bool {
	return slices.Contains([]string{"model", "seed", "snapshot", "source"}, n.ResourceType) && (n.Config.Materialized != "ephemeral" || p.hasSource)
}

// file returns the path of a file of the project, or that of the project's main file if it has no such one.
func (p *project) file(name string) string {
	switch {
	case !p.hasSource:
		return p.root + "manifest.json"
	case name == "":
		return p.root + dbt.ProjectFile
	}
	return p.root + name
}

func (p *project) ref(n *dbt.Node) task.Ref {
	return refOf(nameOf(task.Ref{Namespace: p.database.Namespace, Name: n.Table()}))
}

func (p *project) addTable(n *dbt.Node, kind string, stored dbt.Table) {
	t := &table{file: p.file(n.OriginalFilePath)}
	t.DataStore = metadata.DataStore{Ref: p.ref(n), Kind: kind, Description: n.Description, Owners: p.manifest.Owners(n), Tags: map[string]string{}}
	for _, tag := range n.Tags {
		t.Tags[tag] = ""
	}
	if n.ResourceType == "seed" { // no task builds it, so nothing else tells it from a source
		t.Tags[graph.SeedTag] = ""
	}
	for _, c := range n.StoredColumns(stored) {
		t.Columns = append(t.Columns, metadata.Column{Name: c.Name, Type: c.Type, Description: c.Comment})
	}
	p.tables = append(p.tables, t)
}

// datasets returns the tables of some nodes, also those behind ephemeral models.
func (p *project) datasets(ids []string, bySQLName bool) (list []task.Dataset) {
	ids = slices.Clone(ids)
	for i := 0; i < len(ids); i++ {
		n, ok := p.manifest.Nodes[ids[i]]
		if !ok {
			n = p.manifest.Sources[ids[i]]
		}
		switch metric, isMetric := p.manifest.MetricStore(ids[i]); {
		case slices.Contains(ids[:i], ids[i]):
		case isMetric:
			list = append(list, task.Dataset{Ref: metric})
		case !p.isTable(&n) || n.Config.Materialized == "ephemeral" && !bySQLName && len(n.DependsOn.Nodes) > 0:
			ids = append(ids, n.DependsOn.Nodes...)
		case bySQLName && n.SourceName != "":
			list = append(list, task.Dataset{Ref: p.ref(&n), SQLName: n.SourceName + "." + n.Name})
		case bySQLName:
			list = append(list, task.Dataset{Ref: p.ref(&n), SQLName: n.Name})
		default:
			list = append(list, task.Dataset{Ref: p.ref(&n)})
		}
	}
	return list
}

// reference matches ref('model'), ref('package', 'model') and source('source', 'table').
var reference = regexp.MustCompile(`\b(ref|source)\(\s*['"]([^'"]+)['"]\s*(?:,\s*['"]([^'"]+)['"]\s*)?[,)]`)

// modelJob returns the job that makes the table of a model or a snapshot.
func (p *project) modelJob(namespace string, n *dbt.Node) *job {
	id := p.root + cmp.Or(n.OriginalFilePath, n.Name)
	if n.PackageName != p.manifest.Metadata.ProjectName && p.manifest.Metadata.ProjectName != "" {
		id = p.root + dbt.PackageFolder + "/" + n.PackageName + "/" + n.OriginalFilePath
	}
	if strings.TrimSuffix(path.Base(id), path.Ext(id)) != n.Name { // a file may have several snapshots
		id += "/" + n.Name
	}
	j := &job{Task: task.Task{Namespace: namespace, ID: id, Type: "dbt", Description: n.Description, Owners: p.manifest.Owners(n)}}
	if j.File = p.file(n.OriginalFilePath); n.ResourceType == "snapshot" {
		j.added = dbt.SnapshotColumns
	}
	step := task.Step{File: j.File, Dialect: p.dialect, Database: p.database, Lines: n.Lines, Outputs: []task.Dataset{{Ref: p.ref(n)}}}
	if n.Language != "python" {
		step.SQL = cmp.Or(n.CompiledCode, n.CompiledSQL)
	}
	if n.Language != "python" && n.ResourceType == "model" {
		j.Template = n.RawCode
	}
	switch {
	case n.Problem != "":
		j.report(ingest.Problem{Reason: n.Problem})
	case step.SQL == "":
		j.report(ingest.Problem{Reason: "the manifest has no SQL for " + n.Name + "; dbt compile writes it"})
	}
	if !n.Rendered {
		step.Inputs = p.datasets(n.DependsOn.Nodes, false)
		j.steps = []task.Step{step}
		return j
	}
	var ids []string
	for _, t := range sql.Analyze(step.SQL, sql.Options{Dialect: p.dialect}).Inputs {
		ids = append(ids, p.bySQLName[strings.ToLower(t.String())])
	}
	if n.Problem != "" {
		for _, m := range reference.FindAllStringSubmatch(n.RawCode, -1) {
			name := cmp.Or(m[3], m[2])
			if m[1] == "source" {
				name = m[2] + "." + m[3]
			}
			ids = append(ids, p.bySQLName[strings.ToLower(name)])
		}
	}
	step.Inputs, step.Outputs[0].SQLName = p.datasets(ids, true), n.Name
	j.steps = []task.Step{step}
	return j
}
