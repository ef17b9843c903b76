package temporary

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"headwater/graph"
	"headwater/graph/view"
	"headwater/ingest/derive"
	"headwater/internal/testkit/graphtest"
	"headwater/internal/testkit/statetest"
)

func tableName(name string) graph.Name {
	return graph.Name{Kind: graph.DataStoreKind, Namespace: "db", Name: name}
}

func TestInvalidRules(t *testing.T) {
	for want, rule := range map[string]Rule{
		"rule 2: it needs either name":           {Name: "tmp_*", Match: "tmp_.*"},
		"rule 2: match: error parsing":           {Match: "a)|(b"},
		"rule 2: it would match all data stores": {Name: "*"},
	} {
		if _, err := Compile([]Rule{{Name: "a"}, rule}); err == nil || !strings.HasPrefix(err.Error(), want) {
			t.Errorf("%+v: got %v, want %q", rule, err, want)
		}
	}
}

func TestFirstRuleThatMatchesApplies(t *testing.T) {
	rules, err := Compile([]Rule{
		{Name: "tmp.scratch_*", Ignore: true}, {Name: "tmp.*"}, {Match: `.*_\d+`}, {Namespace: "sand*", Name: "*"},
	})
	if err != nil {
		t.Fatal(err)
	}
	for name, want := range map[graph.Name]treatment{
		tableName("tmp.scratch_a"): ignore,
		tableName("TMP.orders"):    pass,
		tableName("tmpXorders"):    keep,
		tableName("orders_17"):     pass,
		tableName("orders_17_old"): keep,
		{Kind: graph.DataStoreKind, Namespace: "sandbox", Name: "orders"}: pass,
		{Kind: graph.ProcessKind, Namespace: "db", Name: "tmp.orders"}:    keep,
	} {
		if got := rules.treat(name); got != want {
			t.Errorf("%s: got %d, want %d", name, got, want)
		}
	}
}

func TestAnonymize(t *testing.T) {
	got := Anonymize("SELECT TMP_9.a, tmp_99.b FROM x.tmp_9 JOIN tmp_2", []string{"tmp_2", "tmp_9"})
	if want := "SELECT temporary_1.a, tmp_99.b FROM x.temporary_1 JOIN temporary_2"; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}

// splice passes runs through a splicer. Each is written as MINUTE JOB INPUT OUTPUT. It returns the last report of each
// job that writes a table, as sorted lines.
func splice(t *testing.T, runs []string) (lines []string) {
	rules, err := Compile([]Rule{{Name: "tmp_*"}, {Name: "scratch_*", Ignore: true}})
	if err != nil {
		t.Fatal(err)
	}
	s := Splicer{Rules: rules, Graph: graphtest.NewModel("local"), Deriver: new(derive.Deriver)}
	s.FindTable = func(context.Context, view.View, graph.Name, string, []string) (graph.Name, bool, error) {
		return graph.Name{}, false, nil
	}

	state, last, began := statetest.Map{}, map[string]graph.Content{}, time.Now().Add(-time.Hour)
	for _, line := range runs {
		var minute time.Duration
		var job, input, output string
		if _, err := fmt.Sscan(line, &minute, &job, &input, &output); err != nil {
			t.Fatal(err)
		}
		deltas := []graph.Delta{{
			Subject: graph.Name{Kind: graph.ProcessKind, Namespace: "jobs", Name: job},
			Origin:  "openlineage", Run: line, State: graph.Completed, Time: began.Add(minute * time.Minute).UnixNano(),
			Content: graph.Content{
				Reads: []graph.Dataset{{Name: tableName(input)}}, Writes: []graph.Dataset{{Name: tableName(output)}},
			},
		}}
		if s.Concerns(deltas) {
			deltas = s.Splice(state, deltas)
		}
		for _, d := range deltas {
			last[d.Subject.Name] = d.Content
		}
	}

	for job, c := range last {
		for _, w := range c.Writes {
			line := job + ": " + w.Name.Name + " <-"
			c.InputsOf(&w).EachSource(func(s *graph.Source) { line += " " + s.Name.Name })
			if slices.Contains(c.Facts.Tags, incomplete) {
				line += " (incomplete)"
			}
			lines = append(lines, line)
		}
	}
	slices.Sort(lines)
	return lines
}

func TestSplicing(t *testing.T) {
	for name, c := range map[string]struct{ runs, want []string }{
		"permanent_tables": {[]string{"1 a src dst"}, []string{"a: dst <- src"}},
		"passes_through":   {[]string{"1 a src tmp_1", "2 b tmp_1 dst"}, []string{"b: dst <- src"}},
		"passes_through_several": {
			[]string{"1 a src tmp_1", "2 b tmp_1 tmp_2", "3 c tmp_2 dst"},
			[]string{"c: dst <- src"},
		},
		"ignored_table_ends_lineage": {[]string{"1 a src scratch_1", "2 b scratch_1 dst"}, []string{"b: dst <-"}},
		"unknown_write":              {[]string{"2 b tmp_1 dst"}, []string{"b: dst <- (incomplete)"}},
		"pipelines_share_a_name": {
			[]string{"1 a orders tmp_x", "2 b tmp_x sales", "11 a users tmp_x", "12 d tmp_x people"},
			[]string{"b: sales <- orders", "d: people <- users"},
		},
	} {
		t.Run(name, func(t *testing.T) {
			if got := splice(t, c.runs); !slices.Equal(got, c.want) {
				t.Errorf("got %q, want %q", got, c.want)
			}
			slices.Reverse(c.runs)
			if got := splice(t, c.runs); !slices.Equal(got, c.want) {
				t.Errorf("if the runs arrive in reverse order: got %q, want %q", got, c.want)
			}
		})
	}
}

func TestJobsNamedAfterATemporaryTableAreOne(t *testing.T) {
	got := splice(t, []string{
		"1 fill_tmp_1 src tmp_1", "2 copy_tmp_1 tmp_1 dst", "11 fill_tmp_2 src tmp_2", "12 copy_tmp_2 tmp_2 dst",
	})
	if len(got) != 1 || !strings.HasPrefix(got[0], "copy_{temporary} ") || !strings.HasSuffix(got[0], ": dst <- src") {
		t.Errorf("got %q, want one job", got)
	}
}
