package affected

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"headwater/graph"
	"headwater/graph/plan"
	"headwater/graph/view"
	"headwater/graph/walk"
	"headwater/ingest/derive"
)

// A model is a view of tasks with SQL, each of which is named after its position: 0, 1 …
type model struct {
	view.View
	deriver  *derive.Deriver
	nodes    map[graph.ID]view.Node
	flows    map[graph.Row][]view.Flow
	versions map[graph.ID][]plan.Version
	delay    time.Duration // of each read of flows
}

func tableName(name string) graph.Name {
	name, column, _ := strings.Cut(name, "#")
	return graph.Name{Kind: graph.DataStoreKind, Namespace: "db", Name: name, Column: column}
}

func newModel(t *testing.T, scripts ...string) *model {
	m := &model{
		deriver: &derive.Deriver{Naming: derive.Naming{{Tables: []derive.TableRule{{Namespace: "db"}}}}},
		nodes:   map[graph.ID]view.Node{}, flows: map[graph.Row][]view.Flow{}, versions: map[graph.ID][]plan.Version{},
	}
	for i, text := range scripts {
		name := graph.Name{Kind: graph.ProcessKind, Namespace: "jobs", Name: fmt.Sprint(i)}
		m.nodes[name.ID()] = view.Node{ID: name.ID(), Name: name}
		m.add(t, name, "task", &graph.Content{SQL: text, Dialect: "duckdb"})
	}
	return m
}

// add adds what an origin reports about a process, and what is derived from that.
func (m *model) add(t *testing.T, name graph.Name, origin string, content *graph.Content) {
	derived, _ := m.deriver.Content(name, content, func(n graph.Name) ([]string, bool) {
		columns, _, _ := view.ColumnPaths(t.Context(), m, n)
		return columns, len(columns) > 0
	}, nil)
	record := plan.Record{Subject: name, Origin: graph.DerivedOrigin(origin)}
	m.versions[name.ID()] = append(m.versions[name.ID()],
		plan.Version{Record: plan.Record{Subject: name, Origin: origin}, Content: content}, plan.Version{Record: record, Content: derived})
	for _, d := range slices.Concat(derived.Reads, derived.Writes) {
		if len(m.nodes[d.Name.ID()].Facts.Columns) == 0 {
			m.nodes[d.Name.ID()] = view.Node{ID: d.Name.ID(), Name: d.Name, Facts: d.Facts}
		}
	}
	m.addFlows(record, derived)
}

func (m *model) addFlows(record plan.Record, content *graph.Content) {
	for row, targets := range record.Derive(content, 0).Flows {
		for _, to := range targets {
			m.flows[row] = append(m.flows[row], view.Flow{From: row.Node, To: to.ID, Kinds: to.Kinds, Coarse: to.Coarse, Contribution: record.Key()})
		}
	}
}

func (m *model) Resolve(_ context.Context, id graph.ID) (graph.ID, error) { return id, nil }

func (m *model) Nodes(_ context.Context, ids []graph.ID, _ view.Want, emit func(view.Node) error) (_ []view.Gap, err error) {
	for _, id := range ids {
		if n, ok := m.nodes[id]; ok {
			err = cmp.Or(err, emit(n))
		}
	}
	return nil, err
}

func (m *model) Flows(_ context.Context, from []graph.ID, q view.FlowQuery, emit func([]view.Flow) error) (_ []view.Gap, err error) {
	time.Sleep(m.delay)
	for _, id := range from {
		flows := slices.Clone(m.flows[graph.Row{Layer: q.Layer, Dir: q.Dir, Node: id}])
		err = cmp.Or(err, emit(slices.DeleteFunc(flows, func(f view.Flow) bool { return q.CoarseOnly && !f.Coarse })))
	}
	return nil, err
}

func (m *model) Contributions(_ context.Context, subjects []graph.ID, emit func(plan.Version) error) (_ []view.Gap, err error) {
	for _, id := range subjects {
		for _, v := range m.versions[id] {
			err = cmp.Or(err, emit(v))
		}
	}
	return nil, err
}

func (m *model) analyze(ctx context.Context, t *testing.T, root string, o Options) *Result {
	t.Helper()
	name := tableName(root)
	o.Roots, o.SQL = []view.Node{{ID: name.ID(), Name: name}}, m.deriver
	r, err := Analyze(ctx, m, o)
	if err != nil {
		t.Fatal(err)
	}
	return r
}

// causes lists the entries by name. A question mark follows those in doubt.
func causes(r *Result) string {
	var list []string
	for _, e := range r.Entries {
		if list = append(list, e.Name.Name+" "+e.Cause().String()); e.Doubt() != "" {
			list[len(list)-1] += "?"
		}
	}
	slices.Sort(list)
	return strings.Join(list, ", ")
}

const tables = "CREATE TABLE t (id int, c int, country text); CREATE TABLE o (id int, c int); CREATE TABLE fixed (id int, c int, country text)"

func TestAnalyze(t *testing.T) {
	drop, rename := Options{Change: Drop}, Options{Change: Rename, To: "x"}
	japan := Options{Scope: []Condition{{Column: "country", Values: []string{"JP"}}}}
	for _, c := range []struct {
		name, root string
		options    Options
		scripts    string // separated by |
		want       string
	}{
		{"same name in another table", "t#c", drop, "CREATE VIEW v AS SELECT t.id, o.c FROM t JOIN o ON o.id = t.id", ""},
		{"named although nothing flows", "t#c", drop,
			"CREATE VIEW v AS WITH x AS (SELECT id, c FROM t) SELECT id FROM x", "v NAMES_COLUMN"},
		{"a constraint may have it", "t#c", drop,
			"INSERT INTO t (id) VALUES (1) ON CONFLICT ON CONSTRAINT k DO NOTHING", "1 NAMES_COLUMN?"},
		{"a constraint follows a new name", "t#c", rename,
			"INSERT INTO t (id) VALUES (1) ON CONFLICT ON CONSTRAINT k DO NOTHING", ""},
		{"the only column", "one#c", drop, "CREATE TABLE one (c int)|CREATE VIEW v AS SELECT c FROM one", "v NAMES_COLUMN"},
		{"a migration breaks only at its view", "t#country", drop, "CREATE TABLE z (k int); CREATE VIEW v AS SELECT country FROM t; " +
			"CREATE VIEW same AS SELECT id FROM t; CREATE VIEW apart AS SELECT id FROM o; CREATE VIEW w AS SELECT * FROM v", "v NAMES_COLUMN, w INPUT_BREAKS"},
		{"a job with a view breaks as a whole", "t#c", drop, "CREATE VIEW v AS SELECT c FROM t; INSERT INTO fixed (id) SELECT id FROM o",
			"fixed NAMES_COLUMN?, v NAMES_COLUMN"},
		{"using", "t#c", drop, "CREATE VIEW v AS SELECT t.id FROM t JOIN o USING (c)", "v NAMES_COLUMN"},
		{"exclude", "t#c", drop, "CREATE VIEW v AS SELECT * EXCLUDE (c) FROM t", "v NAMES_COLUMN"},
		{"order by", "t#c", rename, "CREATE VIEW v AS SELECT id FROM t ORDER BY c", "v NAMES_COLUMN"},
		{"natural join", "t#c", drop, "CREATE VIEW v AS SELECT country FROM t NATURAL JOIN o", "v ROWS"},
		{"natural join by it alone", "t#c", drop, "CREATE TABLE p (c int)|CREATE VIEW v AS SELECT id FROM t NATURAL JOIN p", "v NAMES_COLUMN?"},
		{"edits of the table", "t#c", drop, "DELETE FROM t WHERE c < 0|UPDATE t SET id = 1 WHERE c < 0|UPDATE t SET c = 1|" +
			"INSERT INTO t (id, c) VALUES (1, 2)|INSERT INTO t VALUES (1, 2, 'a')|UPDATE t SET id = c|DELETE FROM t WHERE id = 1",
			"1 NAMES_COLUMN, 2 NAMES_COLUMN, 3 NAMES_COLUMN, 4 NAMES_COLUMN, 5 COLUMN_COUNT, 6 NAMES_COLUMN"},
		{"values by position need no name", "t#c", rename, "INSERT INTO t VALUES (1, 2, 'a')|UPDATE t SET c = 1", "2 NAMES_COLUMN"},
		{"edit of a copy", "t#c", drop, "CREATE TABLE m AS FROM t|DELETE FROM m WHERE c < 0", "2 NAMES_COLUMN, m SCHEMA"},
		{"writers of a retired table", "t", drop, "INSERT INTO t SELECT id, c, 'a' FROM o|TRUNCATE t|DELETE FROM t",
			"1 INPUT_GONE, 2 INPUT_GONE, 3 INPUT_GONE"},
		{"list of aliases", "t#country", drop, "CREATE VIEW v AS SELECT a FROM t x(a, b, d)", "v COLUMN_COUNT?"},
		{"order by position", "t#c", drop, "CREATE VIEW v AS SELECT * FROM t ORDER BY 3", "v COLUMN_COUNT?"},
		{"compared star", "t#c", drop, "CREATE VIEW v AS SELECT id FROM o WHERE (id, id, 'a') IN (SELECT * FROM t)", "v COLUMN_COUNT?"},
		{"star in exists", "t#c", drop, "CREATE VIEW v AS SELECT id FROM o WHERE EXISTS (SELECT * FROM t)", ""},
		{"distinct star", "t#c", drop, "CREATE VIEW v AS SELECT count(*) n FROM (SELECT DISTINCT * FROM t) x", "v ROWS"},
		{"variable for a condition", "t#c", drop, "CREATE VIEW v AS SELECT id FROM t WHERE id > 0 AND ${more}", "v NAMES_COLUMN?"},
		{"variable for a value", "t#c", drop, "CREATE VIEW v AS SELECT id, ${n} AS n, '${m}' AS m FROM t WHERE id > ${n}", ""},
		{"values and a variable", "t#c", Options{}, "CREATE VIEW v AS SELECT id, ${column} AS x FROM t", "v ROWS?"},
		{"values and skipped text", "t#c", Options{}, "CREATE VIEW v AS SELECT id FROM t WHERE id > 0 what ever AND c > 0", "v ROWS?"},
		{"values decide a delete", "t#c", Options{}, "CREATE TABLE m AS FROM t|DELETE FROM m WHERE c < 0|CREATE VIEW v AS SELECT id FROM m",
			"m VALUES, v ROWS"},
		{"type passes functions", "t#c", Options{Change: Retype, To: "text"}, "CREATE VIEW a AS SELECT max(c) + 1 n FROM t|" +
			"CREATE VIEW b AS SELECT sum(CASE WHEN id > 0 THEN c END) n FROM t|CREATE VIEW d AS SELECT id FROM t WHERE c > 5",
			"a WRONG_TYPE, b WRONG_TYPE, d WRONG_TYPE"},
		{"scope ends at qualify", "t#c", japan, "CREATE VIEW a AS FROM t QUALIFY row_number() OVER (ORDER BY c) = 1|" +
			"CREATE VIEW b AS FROM a WHERE country = 'US'", "a ROWS, b ROWS"},
		{"filter above qualify", "t", japan, "CREATE VIEW v AS FROM (FROM t QUALIFY rank() OVER (ORDER BY c) = 1) WHERE country = 'US'", "v ROWS"},
		{"scope ends at an update", "t#c", japan, "CREATE TABLE m AS FROM t|UPDATE m SET country = 'US'|CREATE VIEW v AS FROM m WHERE country = 'US'",
			"m VALUES, v VALUES"},
		{"scope and times of a day", "t", Options{Scope: []Condition{{Column: "country", From: "2026-03-01", To: "2026-03-07"}}},
			"CREATE VIEW a AS FROM t WHERE country > '2026-03-07'|CREATE VIEW b AS FROM t WHERE country > '2026-03-08'", "a ROWS?"},
		{"no output", "t#c", drop, "SELECT max(c) FROM t", "1 NAMES_COLUMN"},
		{"view with columns", "t#c", drop, "CREATE VIEW v (x, y, z) AS SELECT * FROM t", "v COLUMN_COUNT"},
		{"by name loses a value", "t#c", drop, "INSERT INTO fixed BY NAME SELECT * FROM t", "fixed VALUES"},
		{"by name lacks the new name", "t#c", rename, "INSERT INTO fixed BY NAME SELECT * FROM t", "fixed COLUMN_COUNT"},
		{"both branches lose it", "t#c", drop, "CREATE VIEW a AS FROM t|CREATE VIEW b AS FROM a|CREATE VIEW u AS FROM t UNION ALL FROM b",
			"a SCHEMA, b SCHEMA, u SCHEMA"},
		{"new name collides", "t#country", Options{Change: Rename, To: "c2"},
			"CREATE TABLE p (k int, c2 int)|CREATE VIEW v AS SELECT c2 FROM (SELECT * FROM t) s JOIN p ON k = id", "v NAMES_COLUMN"},
		{"unknown schema", "x#c", drop, "CREATE VIEW a AS SELECT c FROM x|CREATE VIEW b AS SELECT * FROM x|CREATE VIEW d AS SELECT e FROM x",
			"a NAMES_COLUMN, b SCHEMA"},
		{"scope in a subquery", "t", japan, "CREATE VIEW v AS SELECT id FROM o WHERE id NOT IN (SELECT id FROM t WHERE country = 'US')", ""},
		{"scope and a second scan", "t", japan, "CREATE VIEW v AS SELECT id FROM t WHERE country = 'US' AND c > (SELECT avg(c) FROM t)", "v ROWS"},
		{"scope and an outer join", "t", japan, "CREATE VIEW v AS SELECT t.id FROM t LEFT JOIN o ON t.country = 'US'", "v ROWS"},
		{"scope follows a new name", "t", japan, "CREATE VIEW a AS SELECT country AS n, sum(c) s FROM t GROUP BY 1|CREATE VIEW b AS FROM a WHERE n = 'US'",
			"a ROWS"},
		{"scope ends at a query read twice", "t", japan,
			"CREATE VIEW a AS WITH s AS (FROM t) SELECT x.country, y.c FROM s x JOIN s y ON x.id = y.c|CREATE VIEW b AS FROM a WHERE country = 'US'",
			"a ROWS, b ROWS"},
		{"scope widens by a longer path", "t", japan, "CREATE VIEW s AS SELECT sum(c) n FROM t|CREATE VIEW s2 AS FROM s|" +
			"CREATE VIEW a AS SELECT country, c / n AS share FROM t, s2|CREATE VIEW b AS FROM a WHERE country = 'US'", "a ROWS, b ROWS, s ROWS, s2 ROWS"},
	} {
		m := newModel(t, append([]string{tables}, strings.Split(c.scripts, "|")...)...)
		if got := causes(m.analyze(t.Context(), t, c.root, c.options)); got != c.want {
			t.Errorf("%s: got %q, want %q", c.name, got, c.want)
		}
	}
}

func TestColumnsNamedLikePseudoColumnsOfOtherDialects(t *testing.T) {
	for _, column := range []string{"level", "uid", "today", "now", "rowid", "rownum"} {
		m := newModel(t, "CREATE TABLE m (id int, "+column+" int)", "CREATE VIEW v AS SELECT id FROM m WHERE "+column+" > 0")
		for _, versions := range m.versions {
			versions[0].Content.Dialect = "postgres"
		}
		if got := causes(m.analyze(t.Context(), t, "m#"+column, Options{Change: Drop})); got != "v NAMES_COLUMN" {
			t.Errorf("%s: got %q", column, got)
		}
	}
}

func TestEachAPIOfAServiceIsChecked(t *testing.T) {
	m := newModel(t, tables)
	service := graph.Name{Kind: graph.ProcessKind, Namespace: "service", Name: "club"}
	m.nodes[service.ID()] = view.Node{ID: service.ID(), Name: service, Facts: graph.Facts{Kind: "SERVICE"}}
	for api, text := range map[string]string{
		"set_c": "UPDATE t SET c = 1", "set_country": "UPDATE t SET country = 'a'", "by_c": "DELETE FROM t WHERE c = 1",
		"get_c": "SELECT c FROM t", "get_id": "SELECT id FROM t", "get_o": "SELECT c FROM o",
	} {
		name := tableName(api)
		content := &graph.Content{SQL: text, Dialect: "duckdb", Facts: graph.Facts{Kind: "SERVICE"}, Writes: []graph.Dataset{{Name: name}}}
		m.add(t, service, "api/"+api, content)
		m.addFlows(plan.Record{Subject: service, Origin: "api/" + api}, content)
		m.nodes[name.ID()] = view.Node{ID: name.ID(), Name: name, Facts: graph.Facts{Kind: "API"}}
	}
	for root, want := range map[string]string{
		"t#c":       "by_c NAMES_COLUMN, get_c NAMES_COLUMN, set_c NAMES_COLUMN",
		"t#country": "set_country NAMES_COLUMN",
	} {
		if got := causes(m.analyze(t.Context(), t, root, Options{Change: Drop})); got != want {
			t.Errorf("%s: got %q, want %q", root, got, want)
		}
	}
}

func TestEachBrokenWriterIsNamed(t *testing.T) {
	const insert = "INSERT INTO o SELECT id, c FROM t"
	m := newModel(t, tables, insert, insert, insert)
	for _, root := range []string{"t", "t#c"} {
		var tasks []string
		for _, e := range m.analyze(t.Context(), t, root, Options{Change: Drop}).Entries {
			tasks = append(tasks, m.nodes[e.Task()].Name.Name)
		}
		if slices.Sort(tasks); fmt.Sprint(tasks) != "[1 2 3]" {
			t.Errorf("%s: got the tasks %v, want each once", root, tasks)
		}
	}
}

func TestColumnsAreChecked(t *testing.T) {
	m, name := newModel(t, tables), tableName("t#c")
	for want, o := range map[string]Options{
		`t has no column "nation"`:    {Scope: []Condition{{Column: "nation", Values: []string{"JP"}}}},
		`t already has a column "id"`: {Change: Rename, To: "id"},
	} {
		o.Roots = []view.Node{{ID: name.ID(), Name: name}}
		if _, err := Analyze(t.Context(), m, o); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("got %v, want %s", err, want)
		}
	}
}

func chain(t *testing.T) *model {
	return newModel(t, tables, "CREATE VIEW a AS FROM t", "CREATE VIEW b AS FROM a", "CREATE VIEW c AS FROM b", "CREATE VIEW side AS FROM t")
}

func TestPriorityFlowsUpstream(t *testing.T) {
	r := chain(t).analyze(t.Context(), t, "t", Options{Priorities: map[graph.ID]int{tableName("b").ID(): 0, tableName("c").ID(): 2}})
	got := map[string]int{}
	for _, e := range r.Entries {
		got[e.Name.Name] = e.Priority
	}
	if want := "map[a:0 b:0 c:2 side:-1]"; fmt.Sprint(got) != want {
		t.Errorf("got %v, want %s", got, want)
	}
}

func TestDeadlineCutsTheResult(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		m := chain(t)
		m.delay = 4 * time.Second
		ctx, cancel := context.WithTimeout(t.Context(), 10*time.Second)
		defer cancel()
		if r := m.analyze(ctx, t, "t", Options{}); r.Cut != walk.CutDeadline || causes(r) != "a ROWS, side ROWS" {
			t.Errorf("got %q, cut by %q; want the first level and a cut", causes(r), r.Cut)
		}
	})
}

// A job of Flink declares the columns behind a connector, so that its star does not follow a change. It reads only those that it uses.
func TestDropBehindConnector(t *testing.T) {
	m := newModel(t)
	name := func(n string) graph.Name { return graph.Name{Kind: graph.ProcessKind, Namespace: "jobs", Name: n} }
	const source = "CREATE TABLE src (id INT, fee INT) WITH ('connector' = 'jdbc', 'url' = 'jdbc:mysql://db/desk', 'table-name' = 'loans');"
	for job, text := range map[string]string{
		"ddl":  "CREATE TABLE desk.loans (id int, fee int)",
		"star": source + "CREATE TABLE dst WITH ('connector' = 'kafka', 'topic' = 'all') AS SELECT * FROM src",
		"ids":  source + "CREATE TABLE dst WITH ('connector' = 'kafka', 'topic' = 'ids') AS SELECT id FROM src",
	} {
		m.nodes[name(job).ID()] = view.Node{ID: name(job).ID(), Name: name(job)}
		m.add(t, name(job), "task", &graph.Content{SQL: text, Database: graph.Database{Namespace: map[bool]string{true: "mysql://db:3306"}[job == "ddl"]}})
	}
	fee := graph.Name{Kind: graph.DataStoreKind, Namespace: "mysql://db:3306", Name: "desk.loans", Column: "fee"}
	r, err := Analyze(t.Context(), m, Options{Change: Drop, Roots: []view.Node{{ID: fee.ID(), Name: fee}}, SQL: m.deriver})
	if err != nil {
		t.Fatal(err)
	}
	if got := causes(r); got != "all NAMES_COLUMN" {
		t.Errorf("got %q", got)
	}
}

func TestMaxwellGoesOnWithoutAColumn(t *testing.T) {
	for kind, want := range map[string]string{"MAXWELL": "topic VALUES", "DATAX": "topic NAMES_COLUMN"} {
		m := newModel(t, tables)
		name := graph.Name{Kind: graph.ProcessKind, Namespace: "jobs", Name: "relay"}
		m.nodes[name.ID()] = view.Node{ID: name.ID(), Name: name, Facts: graph.Facts{Kind: kind}}
		m.nodes[tableName("topic").ID()] = view.Node{ID: tableName("topic").ID(), Name: tableName("topic")}
		columns := []graph.ColumnLineage{{Column: "t.c", Inputs: []graph.Source{{Name: tableName("t#c"), Kinds: graph.Identity}}}}
		content := &graph.Content{
			Reads:  []graph.Dataset{{Name: tableName("t")}},
			Writes: []graph.Dataset{{Name: tableName("topic"), Lineage: &graph.Lineage{Columns: columns}}},
		}
		record := plan.Record{Subject: name, Origin: "task"}
		m.versions[name.ID()] = []plan.Version{{Record: record, Content: content}}
		m.addFlows(record, content)
		if got := causes(m.analyze(t.Context(), t, "t#c", Options{Change: Drop})); got != want {
			t.Errorf("%s: got %q, want %q", kind, got, want)
		}
	}
}
