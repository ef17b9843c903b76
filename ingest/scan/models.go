package scan

import (
	"cmp"
	"path"
	"strings"

	"headwater/graph"
	"headwater/ingest"
	"headwater/ingest/internal/models"
	"headwater/ingest/metadata"
	"headwater/ingest/sql/syntax"
	"headwater/ingest/task"
	"headwater/ingest/task/parser"
)

// A modelSet is a project of dbt, SQLMesh or Dataform with its place in the folder and in a database.
type modelSet struct {
	models.Project
	// root is its folder, empty or with a slash at the end.
	root     string
	database task.Database
	// onlyFile, unless empty, is the file that all models come from.
	onlyFile string
}

// addModels describes the tables of a project in the catalog, and returns its jobs. rule is that of its main file.
func (s *scanner) addModels(p *modelSet, r rule) (jobs []*job) {
	s.locate(p, r)
	for _, guess := range p.Guesses {
		s.guess("%s", guess)
	}
	for _, problem := range p.Problems {
		s.listing.Problems = append(s.listing.Problems, ingest.Problem{Where: p.file(problem.Path), Reason: problem.Reason, Unread: true})
	}
	for i := range p.Models {
		m := &p.Models[i]
		if m.Table != "" {
			s.addTable(p.tableOf(m))
		}
		if m.Kind != models.Source && m.Kind != models.Seed {
			jobs = append(jobs, p.jobOf(s.name, m))
		}
		for _, h := range m.Hooks {
			hook := p.jobOf(s.name, &models.Model{File: m.File, Job: m.Job + "/" + h.Name, Kind: models.Script, Owners: m.Owners, Dialect: m.Dialect, SQL: h.SQL, Problem: h.Problem})
			hook.steps[0].Lines = []int{1}
			if m.Kind != models.Seed {
				hook.Parent = task.Name{Namespace: s.name, ID: p.root + m.Job}
			}
			jobs = append(jobs, hook)
		}
	}
	return jobs
}

// addTable adds a table to the catalog. A model says more about it than another project's source, which may still document columns.
func (s *scanner) addTable(t *table) {
	n := nameOf(t.Ref)
	other := s.catalog.described[n]
	switch {
	case other == nil:
	case t.Kind == "":
		t, other = other, t
		fallthrough
	default:
		t.Description = cmp.Or(t.Description, other.Description)
		if len(t.Columns) == 0 && other.Partial {
			t.Columns, t.Partial = other.Columns, true
		}
	}
	s.catalog.described[n] = t
}

// locate sets the dialect and the database of a project.
func (s *scanner) locate(p *modelSet, r rule) {
	p.Dialect = cmp.Or(r.Dialect, p.Dialect, dialectAt(mainNamespace(r.Namespaces)))
	if syntax.Lookup(p.Dialect) == nil {
		total := map[string]int{}
		var texts []string
		for i := range p.Models {
			if text := p.Models[i].SQL; text != "" {
				texts = append(texts, text)
			}
		}
		for i := 0; i < len(texts); i += len(texts)/sampleTexts + 1 {
			votes, _ := syntax.Votes(texts[i])
			for dialect, count := range votes {
				total[dialect] += count
			}
		}
		p.Dialect = electAndParse(total, texts, "snowflake", "bigquery", "postgres", "spark")
		s.guess("the dialect of the %s project %s is %s (--dialect)", p.Tool, p.Name, p.Dialect)
	}
	r.Dialect, p.database = p.Dialect, task.Database{Namespace: p.Namespace, Schema: p.Schema}
	if p.Database != "" {
		p.database.Schema = p.Database + "." + p.Schema
	}
	if syntax.Lookup(p.Platform) != nil {
		r.Dialect = p.Platform
	}
	if given, ok := s.given(&r, schemeOf(r.Dialect)); ok {
		p.database.Namespace = given.Namespace
	} else if p.database.Namespace == "" {
		p.database.Namespace = parser.StandIn(schemeOf(r.Dialect), s.name)
		s.guess("no file names the server of %s, so it is called %s (--namespace)", schemeOf(r.Dialect), p.database.Namespace)
	}
}

// file returns the path of a file of the project in the scanned folder.
func (p *modelSet) file(name string) string { return cmp.Or(p.onlyFile, path.Join(p.root, name)) }

func (p *modelSet) ref(table string) task.Ref {
	return refOf(nameOf(task.Ref{Namespace: p.database.Namespace, Name: table}))
}

func (p *modelSet) tableOf(m *models.Model) *table {
	t := &table{file: p.file(m.File)}
	t.DataStore = metadata.DataStore{
		Ref: p.ref(m.Table), Kind: string(m.Kind), Description: m.Description, Owners: m.Owners, Tags: m.Tags, Tests: []metadata.Test{},
		Location: m.Location, Partial: !m.Complete && len(m.Columns) > 0,
	}
	switch m.Kind {
	case models.Seed: // no task builds it, so nothing else tells it from a source
		t.Kind, t.Tags = string(models.Table), map[string]string{graph.SeedTag: ""}
		for name, value := range m.Tags {
			t.Tags[name] = value
		}
	case models.Script:
		t.Kind = string(models.Table)
	}
	for _, c := range m.Columns {
		t.Columns = append(t.Columns, metadata.Column(c))
	}
	for _, test := range m.Tests {
		t.Tests = append(t.Tests, metadata.Test(test))
	}
	return t
}

// jobOf returns the job that runs a model.
func (p *modelSet) jobOf(namespace string, m *models.Model) *job {
	j := &job{Task: task.Task{Namespace: namespace, ID: p.root + m.Job, Type: p.Tool, Description: m.Description, Owners: m.Owners}, added: m.Added}
	j.File, j.Template, j.Schedule = p.file(m.File), m.Template, m.Schedule
	step := task.Step{File: j.File, Type: p.Tool, SQL: m.SQL, Dialect: cmp.Or(m.Dialect, p.Dialect), Database: p.database, Lines: m.Lines}
	if strings.TrimSpace(m.SQL) == "" {
		step.SQL = ""
	}
	if m.Table != "" {
		step.Outputs = []task.Dataset{{Ref: p.ref(m.Table)}}
	}
	for _, parent := range m.Parents {
		step.Inputs = append(step.Inputs, task.Dataset{Ref: p.ref(parent)})
	}
	if m.Problem != "" {
		j.report(ingest.Problem{Reason: m.Problem})
	}
	j.steps = []task.Step{step}
	return j
}
