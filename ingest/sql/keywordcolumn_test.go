//go:build unix

package sql

import (
	"fmt"
	"maps"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"headwater/internal/testkit/dbtest"
	"headwater/internal/testkit/longtest"
)

// In these expressions, queries and writes, W is the name of an integer column of the tables t(W, a1) and u(W, a2).
var (
	keywordExpressions = []string{
		"W", "t.W", "(W)", "-W", "W + 1", "W - a1", "W * a1", "a1 * W", "W < a1", "a1 = W", "W || 'x'", "W::text",
		"W is null", "W isnull", "W is distinct from a1", "a1 is distinct from W", "not W = 1", "W in (1, 2)",
		"W not in (1, 2)", "a1 in (W, 2)", "W between 1 and 2", "a1 between W and 2", "a1 between 1 and W",
		"'x' like W::text", "(W, a1)", "row(W, a1)", "array[W, a1]", "(array[1])[W]", "(array[1])[W:a1]",
		"case W when 1 then a1 end", "case a1 when W then 1 end", "case when a1 = 1 then W else 0 end",
		"case when a1 = 1 then 0 else W end", "cast(W as text)", "abs(W)", "abs(W - 1)", "coalesce(W, a1)",
		"coalesce(a1, W)", "concat(W is null, a1)", "concat(a1, W in (1))", "concat(W not between 1 and 2)",
		"(W is null)", "count(distinct W)", "array_agg(W order by a1)", "array_agg(a1 order by W desc)",
		"first_value(W ignore nulls) over ()", "substring('x' from W for a1)", "substring(W from 2)",
		"trim(W from 'x')", "position(W in 'x')", "extract(year from W)", "overlay(W placing 'x' from 1)",
		"W at time zone 'utc'", "W like 'x'", "W similar to 'x'", "W[1]", "count(*) filter (where W > 0)",
		"sum(a1) over (partition by W order by a1)", "sum(a1) over (order by W rows unbounded preceding)",
		"sum(a1) over (order by W range unbounded preceding)", "mode() within group (order by W)",
	}
	keywordQueries = []string{
		"select W from t", "select W, a1 from t", "select a1, W from t", "select W a3 from t",
		"select distinct W from t", "select distinct on (W) a1 from t", "select a1 as W from t", "select a1 W from t",
		"select a1 W, 1 a3 from t", "select a1 from t where W = 1", "select a1 from t where a1 = W order by 1",
		"select a1 from t where a1 = W and a1 > 0", "select 1 a3 from t group by W", "select a1 from t order by W",
		"select a1 from t group by a1, W having W > 0", "select a1 from t group by rollup (W, a1)",
		"select a1 from t order by W nulls first, a1", "select a1 from t order by a1, W limit 1",
		"select a1 from t join u using (W)", "select a1 from t join (select a2 from u) q on W = a2",
		"select a1 from t join (select a2 from u) q on a2 = W left join (select 1) r on true",
		"select W from (select a1 from t) q (W)", "with q (W) as (select a1 from t) select W from q",
		"select (select W) a3 from t", "select (select W union select a1) a3 from t",
		"select a3 from t, lateral (values (W)) q (a3)",
	}
	keywordWrites = []string{
		"insert into t (W, a1) select a2, 1 from u", "insert into t (a1, W) select 1, a2 from u",
		"insert into t (W) select a2 from u returning W", "update t set W = a1", "update t set a1 = 1, W = a1",
		"update t set a1 = W where a1 > 0", "update t set (W, a1) = (a1, 1)", "delete from t where W = 1",
		"insert into t select * from u on conflict (W) do update set W = excluded.a1",
		"merge into t using u on a1 = a2 when matched then update set W = a2",
		"merge into t using u on a1 = a2 when not matched then insert (W) values (a2)",
		"create table v (W int, a3 int); select * from v", "create table v (a3 int, W varchar(9)); select * from v",
		"create view v (W) as select a1 from t", "alter table t drop column W; select * from t",
		"alter table t drop W; select * from t", "alter table t rename W to a3; select * from t",
		"create table v (a3 int); alter table v add W int; select * from v",
	}
)

// A keywordUse is a statement in which a word takes the place of W.
type keywordUse struct{ statement, word string }

func (u keywordUse) bare() string   { return strings.ReplaceAll(u.statement, "W", u.word) }
func (u keywordUse) quoted() string { return strings.ReplaceAll(u.statement, "W", `"`+u.word+`"`) }

// TestKeywordsAsColumns uses every word that the parser knows as the name of a column. If quotes around the word make
// no difference to an engine, the lineage must be that of an ordinary name.
func TestKeywordsAsColumns(t *testing.T) {
	queries := slices.Clone(keywordQueries)
	for _, e := range keywordExpressions {
		queries = append(queries, "select "+e+" as a3 from t")
	}
	for _, engine := range []struct {
		dialect    string
		statements []string
		// judge prints "alike" and the index for each use that the engine reads alike with and without quotes.
		judge func(*testing.T, []keywordUse) string
	}{
		{"postgres", slices.Concat(queries, keywordWrites), askPostgres},
		{"duckdb", queries, askDuckDB},
	} {
		t.Run(engine.dialect, func(t *testing.T) {
			t.Parallel()

			// The engine is slower than the analyzer, so it only gets the suspects. The first use tests the judge.
			control := keywordUse{queries[0], "plain"}
			uses := append([]keywordUse{control}, suspectUses(t, engine.dialect, engine.statements)...)
			answer := engine.judge(t, uses)
			alike := regexp.MustCompile(`alike (\d+)`).FindAllStringSubmatch(answer, -1)
			if len(alike) == 0 || alike[0][1] != "0" {
				t.Fatalf("the engine did not accept an ordinary name:\n%.2000s", answer)
			}

			misread := map[string][]string{}
			for _, match := range alike[1:] {
				i, _ := strconv.Atoi(match[1])
				misread[uses[i].statement] = append(misread[uses[i].statement], uses[i].word)
			}
			for _, statement := range slices.Sorted(maps.Keys(misread)) {
				t.Errorf("%s: misread if W is one of %v", statement, misread[statement])
			}
		})
	}
}

// suspectUses returns the uses of keywords whose lineage is not that of an ordinary name. The other columns have names
// that sort before all keywords, so that sources keep their order.
func suspectUses(t *testing.T, dialect string, statements []string) (uses []keywordUse) {
	lineage := func(u keywordUse) string {
		tables := testCatalog{"t": {u.word, "a1"}, "u": {u.word, "a2"}}
		a := Analyze(u.bare(), Options{Dialect: dialect, Catalog: tables})
		return lineageText(a, a.Targets)
	}
	words := parserWords(t)
	for k, statement := range statements {
		want := lineage(keywordUse{statement, "plain"})
		if !strings.Contains(want, "<-") || strings.Contains(want, "warning") || strings.Contains(want, "unresolved") {
			t.Fatalf("%s is not understood with an ordinary name:\n%s", statement, want)
		}
		for i, word := range words {
			u := keywordUse{statement, word}
			if longtest.Includes(i+k, 8) && lineage(u) != strings.ReplaceAll(want, "plain", word) {
				uses = append(uses, u)
			}
		}
	}
	return uses
}

// parserWords returns the words that the source of the parser has in capitals. Its vocabulary lists only some of them.
func parserWords(t *testing.T) []string {
	files, _ := filepath.Glob("syntax/*.go")
	commentOrWord := regexp.MustCompile(`// .*|\b[A-Z][A-Z_0-9]+\b`)
	words := map[string]bool{}
	for _, file := range files {
		if strings.HasSuffix(file, "_test.go") {
			continue
		}
		source, err := os.ReadFile(file)
		if err != nil {
			t.Fatal(err)
		}
		for _, match := range commentOrWord.FindAllString(string(source), -1) {
			if match[0] != '/' {
				words[strings.ToLower(match)] = true
			}
		}
	}
	if !words["select"] {
		t.Fatal("the source of the parser was not found")
	}
	return slices.Sorted(maps.Keys(words))
}

// usesTable returns a table uses(i, word, bare, quoted) for a FROM clause.
func usesTable(uses []keywordUse) string {
	rows := make([]string, len(uses))
	for i, u := range uses {
		rows[i] = fmt.Sprintf("(%d, '%s', $q$%s$q$, $q$%s$q$)", i, u.word, u.bare(), u.quoted())
	}
	return "(values " + strings.Join(rows, ",\n") + ") uses (i, word, bare, quoted)"
}

// askDuckDB compares the syntax trees of queries, without their offsets.
func askDuckDB(t *testing.T, uses []keywordUse) string {
	duckdb, err := exec.LookPath("duckdb")
	if err != nil {
		t.Skip("skipped: duckdb is not installed")
	}
	return engineOutput(t, exec.Command(duckdb, "-bail", "-csv", ":memory:"), `
		create macro tree(q) as regexp_replace(json_serialize_sql(q), '"query_location\w*":\d+', '', 'g');
		select 'alike ' || i from `+usesTable(uses)+`
		where tree(bare) = tree(quoted) and tree(bare) like '{"error":false%' order by i;`)
}

// postgresMeaning defines a function that returns the plan of a statement, or null if it fails. DDL only has to run.
// The function undoes its changes. It first checks the syntax, which needs no tables and rules out most uses.
const postgresMeaning = `create function meaning(word text, q text) returns text language plpgsql as $f$
	declare plan text;
	begin
		execute format('do $d$ begin return; %s; end $d$', q);
		execute format('create table t (%1$I int unique, a1 int); create table u (%1$I int, a2 int)', word);
		if q ~ '^(create|alter)' then
			execute q;
			plan := '';
		else
			execute 'explain (verbose, format json) ' || q into plan;
		end if;
		raise 'undo';
	exception when others then return plan;
	end $f$;`

// askPostgres compares the plans of statements.
func askPostgres(t *testing.T, uses []keywordUse) (answer string) {
	db := dbtest.StartPostgres(t).Postgres("postgres")
	dbtest.Execute(t, db, postgresMeaning)
	query := `select string_agg('alike ' || i, ' ' order by i) from ` + usesTable(uses) + `, meaning(word, bare) plan
		where case when plan is not null then plan = meaning(word, quoted) end`
	if err := db.QueryRow(query).Scan(&answer); err != nil {
		t.Fatal(err)
	}
	return answer
}

// engineOutput runs a program with a script as its input.
func engineOutput(t *testing.T, cmd *exec.Cmd, script string) string {
	cmd.Stdin = strings.NewReader(script)
	out, err := cmd.CombinedOutput()
	if err != nil {
		t.Fatalf("%s: %v\n%.2000s", cmd.Path, err, out)
	}
	return string(out)
}
