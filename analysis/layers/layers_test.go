package layers

import (
	"bytes"
	"encoding/csv"
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"testing"

	"headwater/analysis/report"
	"headwater/graph"
	"headwater/graph/snapshot"
	"headwater/graph/view"
	"headwater/internal/testkit/snapshottest"
)

// check checks a snapshot with the preset that fits, and with the SQL of some data stores.
func check(t *testing.T, s *snapshot.Snapshot, o Options, sql map[string]string) *report.Report {
	o.Scheme = Detect(s)
	o.Definitions = func(stores []snapshot.Node) (map[snapshot.Node]Definition, error) {
		definitions := map[snapshot.Node]Definition{}
		for _, n := range stores {
			if d, ok := Define(sql[s.Name(n).Name], "spark"); ok {
				definitions[n] = d
			}
		}
		return definitions, nil
	}
	r, err := Check(t.Context(), s, o)
	if err != nil {
		t.Fatal(err)
	}
	return r
}

func TestCheck(t *testing.T) {
	var g snapshottest.Graph
	for _, chain := range []string{
		"crm.users ODS.users_tmp ODS.users dwd.users dws.users ads.users", "ODS.users dwd.ads_quick", "ads.users dwd.feedback dws.users", "dwd.users dws.copy",
		"dwd.users dws.other", "a b c d e f g",
	} {
		names := strings.Fields(chain)
		for i := range names[1:] {
			g.Flow(names[i], names[i+1])
		}
	}
	g.Flow("calendar", "dwd.users")
	g.Store("calendar").Facts.Tags = []graph.Tag{{Name: graph.SeedTag}}
	g.Flow("ODS.users", "ODS.archive")
	sql := map[string]string{"dws.copy": "SELECT id FROM dwd.users", "dws.other": "select u.id as k from dwd.users u"}
	s, o := g.Build(), Options{MaxChain: 5, MaxViews: 4, MaxInputs: 6, MaxLeaves: 2}
	var got []string
	for _, row := range snapshottest.Rows(t, check(t, s, o, sql)) {
		got = append(got, fmt.Sprint(row.Name, ": ", row.Reason, " ", len(row.Path), len(row.Mentions)))
	}
	if want := []string{
		"dwd.feedback: Belongs to layer dwd but reads from a later layer: ads.users. 2 1",
		"dws.other: Has the same inputs as dws.copy and equivalent SQL. 0 1",
		"dwd.ads_quick: Belongs to layer ads but reads ODS.users without going through dwd and dws. 2 1",
		"g: Is 6 steps downstream of a; the limit is 5. 7 1",
	}; !slices.Equal(got, want) {
		t.Errorf("got\n%s", strings.Join(got, "\n"))
	}
	s.Gaps = []view.Gap{{Region: "us"}}
	if rows := snapshottest.Rows(t, check(t, s, o, sql), "redundant", "backward"); len(rows) != 1 {
		t.Errorf("with a gap: %v", rows)
	}
}

func TestPathsInLayers(t *testing.T) {
	for _, c := range []struct {
		name, chain string
		scheme      Scheme
		want        []int8
	}{
		{"named_after_tables", "/in/dwd_trips ods_trips dwd_trips /out/ods_trips", presets["ods"], []int8{noLayer, 0, 1, noLayer}},
		{"without_tables", "/lake/ods_trips /lake/dwd_trips", presets["ods"], []int8{0, 1}},
		{"by_their_own_pattern", "/in/trips a.csv dwd_trips", Scheme{{Patterns: []string{"in/*", "*.csv"}}, {Patterns: []string{"dwd_*"}}}, []int8{0, 0, 1}},
	} {
		var g snapshottest.Graph
		names := strings.Fields(c.chain)
		for _, name := range names {
			if store := g.Store(name); strings.ContainsAny(name, "/.") {
				store.Facts.Kind = "FILE"
			}
		}
		s := g.Build()
		layers := c.scheme.assign(s)
		for i, name := range names {
			if got := layers[s.Find(g.Store(name).ID)]; got != c.want[i] {
				t.Errorf("%s: %s is in layer %d, want %d", c.name, name, got, c.want[i])
			}
		}
	}
}

func TestWithoutLayersNothingIsCompliant(t *testing.T) {
	var g snapshottest.Graph
	g.Flow("orders", "dim_orders")
	if page, err := check(t, g.Build(), Options{MaxChain: 9}, nil).Select(report.Query{}); err != nil || page.Complete {
		t.Errorf("got %v, %v", page, err)
	}
}

func TestDefine(t *testing.T) {
	const base = "CREATE TABLE x AS SELECT a, sum(b) AS s FROM t WHERE c > 1 GROUP BY a"
	for _, c := range []struct {
		a, b string
		same bool
	}{
		{base, "create view y as with q as (select * from t) select SUM(q.b) total, a -- note\n from q where c>1 group by a", true},
		{base, strings.Replace(base, "> 1", "> 2", 1), false},
		{base, strings.Replace(base, "sum", "max", 1), false},
		{base, base + " HAVING sum(b) > 0", false},
		{base, base + " LIMIT 5", false},
		{base, strings.Replace(base, "CREATE TABLE x AS", "INSERT INTO x", 1), false},
		{"SELECT a FROM t", "SELECT DISTINCT a FROM t", false},
		{"SELECT a FROM t WHERE k = 'A'", "SELECT a FROM t WHERE k = 'a'", false},
		{"SELECT * FROM t", "SELECT * EXCEPT (a) FROM t", false},
		{"SELECT t.* FROM t JOIN u ON t.k = u.k", "SELECT u.* FROM t JOIN u ON t.k = u.k", false},
		{"SELECT t.a FROM t JOIN u ON t.k = u.k", "SELECT t.a FROM t LEFT JOIN u ON t.k = u.k", false},
		{"SELECT a FROM t UNION SELECT a FROM u", "SELECT a FROM t UNION ALL SELECT a FROM u", false},
		{"SELECT a FROM t EXCEPT SELECT a FROM u", "SELECT a FROM u EXCEPT SELECT a FROM t", false},
		{"SELECT a FROM t", "SELECT a FROM t TABLESAMPLE (1 PERCENT)", false},
		{"SELECT a FROM t QUALIFY rank() OVER (ORDER BY b) = 1", "SELECT a FROM t QUALIFY rank() OVER (ORDER BY b DESC) = 1", false},
		{"not SQL", "not SQL", false},
	} {
		a, okA := Define(c.a, "databricks")
		b, okB := Define(c.b, "databricks")
		if same := okA && okB && a == b; same != c.same {
			t.Errorf("%s\n%s\nare the same: %t", c.a, c.b, same)
		}
	}
}

// The rules find the rows that dbt-project-evaluator expects in its own project, with that project's settings.
func TestProjectEvaluator(t *testing.T) {
	var models []struct {
		Name, Folder string
		Parents      [][2]string
	}
	if err := json.Unmarshal(snapshottest.Input(t, "governance/layers/graph.json"), &models); err != nil {
		t.Fatal(err)
	}
	// The graph lacks what the YAML says: which models are tables, the latest version of one, and the sources that nothing reads.
	tables := []string{"dim_model_7", "fct_model_6", "report_1", "report_2", "all_days"}
	names := map[string]string{"int_model_5": "marts.int_model_5_v2"}
	var g snapshottest.Graph
	g.Store("source_1.table_4")
	g.Store("source_1.raw_table_5")
	for _, m := range models {
		folder, _, _ := strings.Cut(m.Folder, "/")
		names[m.Name] = folder + "." + m.Name
	}
	for _, m := range models {
		if strings.Contains(m.Folder, "to_exclude") || strings.HasPrefix(m.Folder, "_package") {
			continue
		}
		if model := g.Store(names[m.Name]); !slices.Contains(tables, m.Name) {
			model.Facts.Kind = "VIEW"
		}
		for _, p := range m.Parents {
			if p[0] == "model" {
				p[1] = names[p[1]]
			}
			g.Flow(p[1], names[m.Name])
		}
	}
	s := g.Build()
	r := check(t, s, Options{MaxChain: 10, MaxViews: 2, MaxInputs: 2, MaxLeaves: 2}, nil)
	short := func(name string) string {
		if folder, rest, _ := strings.Cut(name, "."); !strings.HasPrefix(folder, "source") {
			return strings.Replace(rest, "_v", ".v", 1)
		}
		return name
	}
	// The columns are those of the subject, of the nodes that the reason names, and of the count.
	for _, c := range []struct{ kind, file, subject, others, count string }{
		{"chained-views", "chained_views_dependencies", "child", "parent", "distance"},
		{"direct-join-to-source", "direct_join_to_source", "child", "parent", ""},
		{"model-fan-out", "model_fanout", "parent", "leaf_children", ""},
		{"source-fan-out", "source_fanout", "parent", "model_children", ""},
		{"multiple-sources", "multiple_sources_joined", "child", "source_parents", ""},
		{"rejoin", "rejoining_of_upstream_concepts", "child", "parent parent_and_child", ""},
		{"root-model", "root_models", "child", "", ""},
		{"staging-on-staging", "staging_dependent_on_staging", "child", "parent", ""},
		{"many-inputs", "too_many_joins", "resource_name", "", "join_count"},
		{"unused-source", "unused_sources", "parent", "", ""},
	} {
		file := bytes.TrimPrefix(snapshottest.Input(t, "governance/layers/expected/test_fct_"+c.file+".csv"), []byte("\uFEFF"))
		records, err := csv.NewReader(bytes.NewReader(file)).ReadAll()
		if err != nil {
			t.Fatal(err)
		}
		var got, want []string
		describe := func(facts []string) string {
			return fmt.Sprint(facts[0], slices.Compact(slices.Sorted(slices.Values(facts[1:]))))
		}
		for _, record := range records[1:] {
			var facts []string
			for column := range strings.FieldsSeq(c.subject + " " + c.others + " " + c.count) {
				facts = append(facts, strings.Split(record[slices.Index(records[0], column)], ", ")...)
			}
			want = append(want, describe(facts))
		}
		for _, row := range snapshottest.Rows(t, r, c.kind) {
			facts := []string{short(row.Name)}
			for _, id := range row.Mentions {
				if c.others != "" {
					facts = append(facts, short(s.Name(s.Find(id)).Name))
				}
			}
			if c.count != "" {
				facts = append(facts, fmt.Sprint(row.Cells[1].Number))
			}
			got = append(got, describe(facts))
		}
		slices.Sort(got)
		slices.Sort(want)
		if t.Logf("%s: %q", c.kind, got); !slices.Equal(got, want) {
			t.Errorf("want %q", want)
		}
	}
}
