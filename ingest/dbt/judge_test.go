package dbt

import (
	"cmp"
	"fmt"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"reflect"
	"slices"
	"strings"
	"testing"

	"headwater/ingest/internal/models"
	"headwater/ingest/naming"
	"headwater/ingest/sql"
)

// TestBuild_likeDbt compares what Build makes of the projects in some folders with what dbt has left in their target folders. The
// variable HEADWATER_DBT_PROJECTS lists others than that in testdata, whose manifest is shortened from that of dbt 1.10.
// Lineage is compared for the models that dbt has compiled.
func TestBuild_likeDbt(t *testing.T) {
	for _, folder := range filepath.SplitList(cmp.Or(os.Getenv("HEADWATER_DBT_PROJECTS"), "testdata/ferry")) {
		for _, built := range Build(t.Context(), filesIn(t, folder), func(string) Options { return Options{} }) {
			judge, err := Read(filepath.Join(folder, built.Root, "target"))
			if err != nil {
				t.Logf("%s has no artifacts: %v", built.Root, err)
				continue
			}
			t.Run(judge.Manifest.Metadata.ProjectName, func(t *testing.T) { compareWithDbt(t, built, judge) })
		}
	}
}

func filesIn(t *testing.T, folder string) Files {
	files := Files{Text: func(file string) (string, error) {
		b, err := os.ReadFile(filepath.Join(folder, file))
		return string(b), err
	}}
	if err := fs.WalkDir(os.DirFS(folder), ".", func(file string, d fs.DirEntry, err error) error {
		if err == nil && d.Type().IsRegular() {
			files.Paths = append(files.Paths, file)
		}
		return err
	}); err != nil {
		t.Fatal(err)
	}
	slices.Sort(files.Paths)
	return files
}

func compareWithDbt(t *testing.T, built *Built, judge *Artifacts) {
	judge.Catalog, judge.Manifest.project = Catalog{}, built.Manifest.project // so that ephemeral models count
	own := map[string]models.Model{}
	for _, m := range built.Project().Models {
		own[m.ID] = m
	}
	tables := &judgedTables{sql: map[string]string{}, columns: map[string][]string{}, dialect: judge.Manifest.Metadata.AdapterType, other: map[string]string{}}
	for id, n := range judge.Manifest.Nodes {
		tables.sql[strings.ToLower(n.Table())], tables.other["__dbt__cte__"+strings.ToLower(n.Alias)] = ownQuery(n.CompiledCode), strings.ToLower(n.Table())
		if n.ResourceType == "seed" {
			tables.columns[strings.ToLower(n.Table())] = SeedColumns(built.Manifest.Nodes[id].Header)
		}
	}

	for _, m := range own {
		tables.other[strings.ToLower(m.Location)] = strings.ToLower(m.Table)
	}

	var all, equal, compiled, sameLineage, doubted int
	for _, want := range judge.Project().Models {
		n := judge.Manifest.Nodes[want.ID]
		if want.Kind == models.Script || n.OriginalFilePath == "" && want.Kind != models.Source { // one of another project
			continue
		}
		got := own[want.ID]
		delete(own, want.ID)
		differences := 0
		for _, c := range []struct {
			what      string
			got, want any
		}{
			{"table", got.Table, want.Table}, {"description", got.Description, want.Description}, {"tags", got.Tags, want.Tags},
			{"owners", got.Owners, want.Owners}, {"tests", got.Tests, want.Tests}, {"columns", documented(got), documented(want)},
			{"parents", graphSet(built.Manifest.Nodes[want.ID].DependsOn.Nodes), graphSet(n.DependsOn.Nodes)},
		} {
			if !reflect.DeepEqual(c.got, c.want) {
				differences++
				t.Logf("%s: %s:\n got  %v\n want %v", want.ID, c.what, c.got, c.want)
			}
		}
		if all++; differences == 0 {
			equal++
		}
		if want.SQL == "" {
			continue
		}
		compiled++
		for _, id := range n.DependsOn.Nodes { // several may have one alias
			parent := judge.Manifest.Nodes[id]
			tables.other["__dbt__cte__"+strings.ToLower(parent.Alias)] = strings.ToLower(parent.Table())
		}
		switch got, want, problem := tables.lineage(got.SQL), tables.lineage(ownQuery(want.SQL)), got.Problem; {
		case slices.Equal(got, want):
			if sameLineage++; !problem.IsZero() {
				t.Logf("%s is right, with a doubt: %s", n.Name, problem)
			}
		case !problem.IsZero():
			doubted++
			t.Logf("%s differs, with a doubt: %s", n.Name, problem)
		default:
			t.Errorf("%s differs without a doubt:\n only here %v\n only dbt  %v", n.Name, without(got, want), without(want, got))
		}
	}
	for _, id := range slices.Sorted(maps.Keys(own)) {
		if own[id].Kind != models.Script {
			all++
			t.Logf("dbt lacks %s", id)
		}
	}
	t.Logf("RESULT %d of %d nodes are equal; %d of %d have the same lineage, and %d a doubt", equal, all, sameLineage, compiled, doubted)
	if 100*equal < 99*all {
		t.Error("less than 99% of the nodes are equal")
	}
}

func graphSet(ids []string) []string { return slices.Compact(slices.Sorted(slices.Values(ids))) }

func without(a, b []string) []string {
	return slices.DeleteFunc(slices.Clone(a), func(s string) bool { return slices.Contains(b, s) })
}

// documented returns what is said about columns. Only the source has the first line and the types of a seed.
func documented(m models.Model) (list []string) {
	for _, c := range m.Columns {
		if m.Kind == models.Seed {
			c.Type = ""
		}
		if c.Type+c.Description != "" || len(c.Tags) > 0 {
			if c.Name = strings.ToLower(c.Name); !m.Complete || m.Kind == models.Seed {
				list = append(list, fmt.Sprint(c))
			}
		}
	}
	slices.Sort(list)
	return list
}

// judgedTables has the columns that follow from dbt's SQL. other has the tables that it names otherwise: ephemeral models and files.
type judgedTables struct {
	sql, other map[string]string
	columns    map[string][]string
	dialect    string
}

func (j *judgedTables) name(table string) string {
	if table = strings.ToLower(naming.DataSet(table)); j.other[table] != "" {
		return j.other[table]
	}
	return table
}

// Columns implements sql.Catalog.
func (j *judgedTables) Columns(table []string) ([]string, bool) {
	name := j.name(strings.Join(table, "."))
	columns, known := j.columns[name]
	if !known && j.sql[name] != "" {
		j.columns[name] = nil
		for _, target := range sql.Analyze(j.sql[name], sql.Options{Dialect: j.dialect, Catalog: j}).Targets {
			for _, o := range target.Outputs {
				columns = append(columns, o.Name)
			}
		}
		if slices.Contains(columns, "*") {
			columns = nil
		}
		j.columns[name] = columns
	}
	return columns, columns != nil
}

// lineage returns the columns of a query, and the flows into them.
func (j *judgedTables) lineage(query string) (lines []string) {
	for _, target := range sql.Analyze(query, sql.Options{Dialect: j.dialect, Catalog: j}).Targets {
		for _, o := range target.Outputs {
			lines = append(lines, strings.ToLower(o.Name))
			for _, s := range o.Sources {
				if s.Table != nil && s.Table.Kind != sql.FunctionTable {
					lines = append(lines, strings.ToLower(j.name(s.Table.String())+"#"+s.Column+"→"+o.Name))
				}
			}
		}
	}
	return graphSet(lines)
}
