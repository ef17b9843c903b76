package dbt

import (
	"cmp"
	"encoding/json"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"headwater/ingest/sql"
)

// TestCompile_public compiles public packages from the sources in their manifests, and compares the lineage with that of the SQL that dbt
// has compiled.
func TestCompile_public(t *testing.T) {
	root := cmp.Or(os.Getenv("HEADWATER_INPUTS"), "../../../shared/inputs")
	folders, _ := filepath.Glob(filepath.Join(root, "dbt/fivetran_dbt_*/docs"))
	if len(folders) == 0 {
		t.Skip("there are no inputs")
	}
	equal, problems := 0, 0
	for _, folder := range folders {
		a, err := Read(folder)
		if err != nil {
			t.Fatal(err)
		}
		m, err := Compile(sourceOf(a, readMacros(t, folder), strings.TrimPrefix(filepath.Base(filepath.Dir(folder)), "fivetran_dbt_")), os.LookupEnv)
		if err != nil {
			t.Fatal(err)
		}
		tables := newPublicTables(a)
		for _, id := range slices.Sorted(maps.Keys(m.Nodes)) {
			n := m.Nodes[id]
			got, want := tables.lineage(n.CompiledCode), tables.lineage(ownQuery(a.Manifest.Nodes[id].CompiledCode))
			switch {
			case n.Problem != "":
				problems++
				t.Logf("%s: %s", n.Name, n.Problem)
			case got != want:
				t.Errorf("%s: got\n%s\nwant\n%s", n.Name, got, want)
			default:
				equal++
			}
		}
	}
	if t.Logf("%d models have the same lineage, %d have problems", equal, problems); equal < 104 {
		t.Errorf("only %d models have the same lineage", equal)
	}
}

// A macroSource is a macro in a manifest.
type macroSource struct {
	PackageName      string `json:"package_name"`
	OriginalFilePath string `json:"original_file_path"`
	SQL              string `json:"macro_sql"`
}

// readMacros returns the macros in a manifest.
func readMacros(t *testing.T, folder string) map[string]macroSource {
	b, err := os.ReadFile(filepath.Join(folder, "manifest.json"))
	if err != nil {
		t.Fatal(err)
	}
	var manifest struct{ Macros map[string]macroSource }
	if err := json.Unmarshal(b, &manifest); err != nil {
		t.Fatal(err)
	}
	return manifest.Macros
}

// sourceOf returns the files of a package and of those that it uses.
func sourceOf(a *Artifacts, macros map[string]macroSource, project string) map[string]string {
	files := map[string]string{ProjectFile: "name: " + project}
	for _, n := range a.Manifest.Nodes {
		if n.PackageName == project && n.ResourceType == "model" {
			files[n.OriginalFilePath] = n.RawCode
		}
	}
	for _, id := range slices.Sorted(maps.Keys(macros)) {
		switch m := macros[id]; m.PackageName {
		case project:
			files[m.OriginalFilePath] += m.SQL + "\n"
		case "dbt", "dbt_postgres":
		default:
			files[PackageFolder+"/"+m.PackageName+"/"+m.OriginalFilePath] += m.SQL + "\n"
		}
	}
	return files
}

// publicTables are the tables of a manifest.
type publicTables struct {
	names   map[string]string   // in templates, by the name in the database
	columns map[string][]string // by the name in templates
}

func newPublicTables(a *Artifacts) publicTables {
	tables := publicTables{make(map[string]string), make(map[string][]string)}
	add := func(name string, n Node, t Table) {
		tables.names[n.Table()] = name
		columns := slices.SortedFunc(maps.Values(t.Columns), func(a, b TableColumn) int { return a.Index - b.Index })
		for _, c := range columns {
			tables.columns[name] = append(tables.columns[name], c.Name)
		}
	}
	for id, n := range a.Manifest.Sources {
		add(n.SourceName+"."+n.Name, n, a.Catalog.Sources[id])
	}
	for id, n := range a.Manifest.Nodes {
		if n.ResourceType == "model" {
			add(n.Name, n, a.Catalog.Nodes[id])
			tables.names["__dbt__cte__"+n.Name] = n.Name
		}
	}
	for _, n := range a.Manifest.Nodes {
		if n.ResourceType == "model" && tables.columns[n.Name] == nil {
			for _, o := range sql.Analyze(n.CompiledCode, sql.Options{Dialect: "postgres", Catalog: tables}).Targets[0].Outputs {
				tables.columns[n.Name] = append(tables.columns[n.Name], o.Name)
			}
		}
	}
	return tables
}

// Columns implements sql.Catalog.
func (t publicTables) Columns(table []string) ([]string, bool) {
	columns := t.columns[t.name(strings.Join(table, "."))]
	return columns, columns != nil
}

func (t publicTables) name(table string) string { return cmp.Or(t.names[table], table) }

// lineage returns the tables that a query reads, and its columns with their sources.
func (t publicTables) lineage(query string) string {
	a := sql.Analyze(query, sql.Options{Dialect: "postgres", Catalog: t})
	var lines []string
	for _, in := range a.Inputs {
		lines = append(lines, "reads "+t.name(in.String()))
	}
	for _, target := range a.Targets {
		for _, o := range target.Outputs {
			var sources []string
			for _, s := range o.Sources {
				if s.Table != nil {
					sources = append(sources, fmt.Sprintf("%s.%s (%v)", t.name(s.Table.String()), s.Column, s.Kinds))
				}
			}
			slices.Sort(sources)
			lines = append(lines, o.Name+" from "+strings.Join(sources, ", "))
		}
	}
	slices.Sort(lines)
	return strings.ToLower(strings.Join(slices.Compact(lines), "\n"))
}

var ephemeral = regexp.MustCompile(`^(?:\s|--.*\n|/\*(?s:.*?)\*/)*(?:(?i)with|,)\s+__dbt__cte__\w+ as \(`)

// ownQuery returns compiled SQL without the ephemeral models that dbt has added at its start.
func ownQuery(query string) string {
	added := false
	for {
		at := ephemeral.FindStringIndex(query)
		if at == nil {
			break
		}
		added = true
		depth, i := 1, at[1]
		for ; depth > 0; i++ {
			switch query[i] {
			case '(':
				depth++
			case ')':
				depth--
			}
		}
		query = query[i:]
	}
	if rest, ok := strings.CutPrefix(strings.TrimSpace(query), ","); ok && added {
		return "with " + rest
	}
	return query
}
