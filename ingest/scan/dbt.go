package scan

import (
	"cmp"
	"maps"
	"path"
	"regexp"
	"slices"
	"strings"

	"headwater/ingest"
	"headwater/ingest/dashboard"
	"headwater/ingest/dbt"
	"headwater/ingest/metadata"
	"headwater/ingest/redact"
	"headwater/ingest/sql/syntax"
	"headwater/ingest/task"
	"headwater/internal/problem"
)

// A project is one of dbt: its source, its artifacts, or both.
type project struct {
	modelSet
	hasSource bool
	// inner are the roots of projects within it. shared has the files outside of its folder that it uses.
	inner  []string
	shared map[string]bool
	// scripts has the files of SQL in its folder that are not dbt's.
	scripts map[string]bool
	// manifest is nil if it can't be read.
	manifest *dbt.Manifest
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
	return p.shared[file] || !p.scripts[file] &&
		strings.HasPrefix(file, p.root) && !slices.ContainsFunc(p.inner, func(root string) bool { return strings.HasPrefix(file, root) }) &&
		(hasExtension(file, ".sql", ".yml", ".yaml", ".csv") || strings.HasPrefix(file, p.root+dbt.PackageFolder+"/") ||
			hasExtension(file, ".py") && strings.HasPrefix(file, p.root+"models/"))
}

// findProjects returns the projects of dbt, without their installed packages.
func (s *scanner) findProjects() (projects []*project) {
	roots := dbt.Roots(s.byName[dbt.ProjectFile])
	for _, root := range roots {
		p := &project{modelSet: modelSet{root: root}, hasSource: true, shared: map[string]bool{}, scripts: map[string]bool{}}
		for _, other := range roots {
			if other != root && strings.HasPrefix(other, root) {
				p.inner = append(p.inner, other)
			}
		}
		for _, file := range dbt.SharedFiles(s.dbtFiles(), root) {
			p.shared[file] = true
		}
		for _, file := range dbt.Scripts(s.dbtFiles(), root) {
			p.scripts[file] = true
		}
		projects = append(projects, p)
	}
	for _, file := range s.byName["manifest.json"] {
		root := strings.TrimSuffix(file, "manifest.json")
		if text, _, _ := s.all.text(file); !strings.Contains(text, `"dbt_schema_version"`) {
			continue
		}
		switch i := slices.IndexFunc(roots, func(around string) bool { return strings.HasPrefix(root, around) }); {
		case i < 0:
			projects = append(projects, &project{modelSet: modelSet{root: root, onlyFile: file}})
		case !slices.ContainsFunc(roots, func(around string) bool { return dbt.TargetFolder(s.dbtFiles(), around) == root }):
			s.guess("%s was ignored because it is a copy, for example from a docs site; dbt writes target/manifest.json", file)
		}
	}
	return projects
}

func (s *scanner) dbtFiles() dbt.Files {
	return dbt.Files{Paths: s.all.Paths, Text: func(file string) (string, error) {
		text, _, err := s.all.text(file)
		return text, err
	}}
}

// readProjects returns the jobs of the projects, and adds their tables to the catalog.
func (s *scanner) readProjects(projects []*project) (jobs []*job) {
	if len(projects) > 0 && s.progress != nil {
		s.progress("compiling dbt projects", 0, len(projects))
	}
	all := s.buildProjects(projects)
	for _, p := range projects {
		built := &dbt.Built{Root: p.root}
		if i := slices.IndexFunc(all, func(b *dbt.Built) bool { return b.Root == p.root }); i >= 0 && p.hasSource {
			built = all[i]
		} else if p.hasSource {
			continue // it is a package of another
		} else if artifacts, err := dbt.ReadFrom(p.root, s.all.content); err != nil {
			built.Err = err
		} else {
			built.Artifacts, built.Notes = *artifacts, []string{p.onlyFile + " was scanned as a dbt project, although the project's source files are missing"}
		}
		if built.Err != nil {
			s.listing.Problems = append(s.listing.Problems,
				ingest.Problem{Where: strings.TrimSuffix(p.root, "/"), Unread: true}.Because(problem.Of(built.Err)))
			continue
		}
		p.manifest, p.Project = &built.Manifest, built.Project()
		p.Guesses = built.Notes
		s.listing.Description = strings.TrimSpace(s.listing.Description + "\n\n" + redact.Text(p.manifest.Overview()))
		jobs = append(jobs, s.addModels(&p.modelSet, s.settings.of(p.root+dbt.ProjectFile))...)
		jobs = append(jobs, s.addExposures(p)...)
		s.addMetrics(p)
		s.guessDbtNames(p)
		s.placeScripts(p)
	}
	return jobs
}

// buildProjects expands the templates of all projects.
func (s *scanner) buildProjects(projects []*project) []*dbt.Built {
	return dbt.Build(s.ctx, s.dbtFiles(), func(root string) dbt.Options {
		r := s.settings.of(root + dbt.ProjectFile)
		// The environment of this process may have secrets, which templates would put into SQL.
		env := func(name string) (string, bool) { value, ok := r.Variables[name]; return value, ok }
		o := dbt.Options{
			Env: env, Variables: r.Variables, Adapter: cmp.Or(r.Dialect, dialectAt(mainNamespace(r.Namespaces))),
			Schema: r.Schema, ReadArtifact: s.all.Read, PreferSource: s.repeated,
		}
		if i := slices.IndexFunc(projects, func(p *project) bool { return p.hasSource && p.root == root }); i >= 0 {
			o.Columns = projects[i].columnsOf
		}
		return o
	})
}

// placeScripts lets the scripts of a project run in its database, unless the settings or their syntax point to another.
func (s *scanner) placeScripts(p *project) {
	for _, f := range s.files {
		if !p.scripts[f.path] {
			continue
		}
		given := s.settings.of(f.path)
		votes, _ := syntax.Votes(f.text)
		if given.Dialect == "" && mainNamespace(given.Namespaces) == "" && votes[syntax.Elect(votes).Name]-votes[p.Dialect] < decisive {
			s.settings.implied[f.path] = rule{Namespaces: List{p.database.Namespace}, Dialect: p.Dialect, Schema: p.database.Schema}
		}
	}
}

// aboutQualifier matches the name of a setting or a macro that decides only the schema or the database.
var aboutQualifier = regexp.MustCompile(`^(\w*generate_)?(schema|database)`)

// guessDbtNames records the names of tables that do not follow from a project.
func (s *scanner) guessDbtNames(p *project) {
	m := p.manifest
	if m.GuessedSchema != "" {
		guess := problem.GuessedDbtSchema.New(p.Name, m.GuessedSchema, SettingsFile)
		var tables []string
		for _, n := range m.Nodes {
			if n.ResourceType != "test" && strings.Contains(n.Schema, m.GuessedSchema) {
				tables = append(tables, p.ref(n.Table()).Name)
			}
		}
		s.guess("%s", guess)
		s.guessQualifiers(p.file(dbt.ProjectFile), guess, tables...)
	}

	// A macro may fail differently for each model, and a variable may be in the settings of many. Only the first is reported.
	reasons := map[problem.Value]problem.Value{}
	for _, id := range slices.Sorted(maps.Keys(m.GuessedNames)) {
		n, ok := m.Nodes[id]
		if !ok {
			n = m.Sources[id]
		}
		for _, found := range m.GuessedNames[id] {
			subject := found.Detail.Arg(0)
			key := subject
			switch found.Detail.Code() {
			case problem.NameSettingFailed:
				key = found.Detail.Arg(1)
			case problem.SourceNameFailed:
				key = found.Detail.Arg(2)
			}
			if reasons[key].IsZero() {
				reasons[key] = found.Why()
				s.guess("the dbt project %s may use different table names, because %s (run dbt parse to get the real names)", p.Name, found.Reason)
			}
			file, table := p.file(found.Path), p.ref(n.Table()).Name
			if aboutQualifier.MatchString(subject.String()) {
				s.guessQualifiers(file, reasons[key], table)
			} else {
				s.guessNames(file, reasons[key], table)
			}
		}
	}
}

// addExposures describes the dashboards and applications that a project lists, and returns their jobs.
func (s *scanner) addExposures(p *project) (jobs []*job) {
	for _, id := range slices.Sorted(maps.Keys(p.manifest.Exposures)) {
		x, file := p.manifest.Exposures[id], p.file(dbt.ProjectFile)
		ref := task.Ref{Namespace: "dbt://" + cmp.Or(x.PackageName, p.Name), Name: cmp.Or(x.Label, x.Name)}
		t := &table{file: file, isExposure: true, DataStore: metadata.DataStore{
			Ref: ref, Kind: cmp.Or(x.Type, "dashboard"), Description: x.Description, URL: x.URL, Owners: x.Owner.Names(), Tags: map[string]string{},
		}}
		for _, tag := range x.Tags {
			t.Tags[tag] = ""
		}
		s.catalog.described[nameOf(ref)] = t

		j := &job{Task: task.Task{Namespace: s.name, ID: p.root + id, Type: p.Tool, Owners: x.Owner.Names(), Settings: task.Settings{File: file}}}
		j.steps = []task.Step{{Outputs: []task.Dataset{{Ref: ref}}}}
		for _, in := range p.manifest.Inputs(&x, p.database.Namespace) {
			if in.Namespace == p.database.Namespace {
				in = p.ref(in.Name)
			}
			j.steps[0].Inputs = append(j.steps[0].Inputs, task.Dataset{Ref: in})
		}
		for _, found := range x.Problems {
			j.Report(found.Why().Edit(redact.Text))
			s.listing.Problems = append(s.listing.Problems,
				ingest.Problem{Where: p.file(found.Path)}.Because(found.Why()))
		}
		jobs = append(jobs, j)
	}
	return jobs
}

// addMetrics adds the metrics of a project.
func (s *scanner) addMetrics(p *project) {
	for _, m := range p.manifest.ListMetrics(p.database.Namespace, p.Dialect) {
		file := p.file(cmp.Or(m.File, dbt.ProjectFile))
		if m.URL = s.link(file, 0); len(m.Owners) == 0 {
			m.Owners = s.owners.of(s.prefix + file)
		}
		for _, reason := range m.Summarize(dashboard.Metric).Reported() {
			s.listing.Problems = append(s.listing.Problems,
				ingest.Problem{Where: file}.Because(problem.OfMetric.New(m.ID, reason)))
		}
		s.reports = append(s.reports, ingest.Item{Where: file, Body: m.Message(dashboard.Metric)})
	}
}
