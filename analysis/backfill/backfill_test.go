package backfill

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"

	"headwater/analysis/internal/jobtest"
	"headwater/graph"
	"headwater/graph/view"
)

// daily returns the SQL of a job that writes one day of a table.
func daily(table, from string) string {
	return "INSERT OVERWRITE TABLE " + table + " PARTITION (dt = '${ds}') SELECT sum(amount) AS amount FROM " + from
}

// planFor plans a correction of the table src on March 10 and 11. The jobs are called a, b and so on.
func planFor(t *testing.T, o Options, jobs ...string) *Plan {
	t.Helper()
	g := jobtest.New(t)
	for i, sql := range jobs {
		g.Define(string(rune('a'+i)), sql)
	}
	root := jobtest.Table("src")
	o.Roots, o.SQL, o.Column = []view.Node{{ID: root.ID(), Name: root}}, g.Deriver, "dt"
	o.Days.From, _ = ParseDay("2026-03-10")
	o.Days.To = o.Days.From + 1
	p, err := NewPlan(t.Context(), g.Now(), o)
	if err != nil {
		t.Fatal(err)
	}
	return p
}

// describe returns the wave, the job and the days of March of each step.
func describe(steps []*Step) (lines []string) {
	for _, s := range steps {
		days := strings.ReplaceAll(s.Runs.From.String()+".."+s.Runs.To.String(), "2026-03-", "")
		if s.Once {
			days = "once"
		}
		line := fmt.Sprint(s.Wave, " ", s.Name.Name, " ", days)
		if s.Sequential {
			line += " in order"
		}
		if s.UnknownWindow {
			line += " as a precaution"
		}
		lines = append(lines, line)
	}
	return lines
}

func TestPlans(t *testing.T) {
	const today, yesterday = " WHERE dt = '${ds}'", " WHERE dt = date_sub('${ds}', 1)"
	const week = " WHERE dt BETWEEN date_sub('${ds}', 6) AND '${ds}'"
	for name, c := range map[string]struct{ jobs, want []string }{
		"same_day":   {[]string{daily("x", "src"+today)}, []string{"1 a 10..11"}},
		"day_before": {[]string{daily("x", "src"+yesterday)}, []string{"1 a 11..12"}},
		"windows_add_up": {
			[]string{daily("x", "src"+week), daily("y", "x"+week)},
			[]string{"1 a 10..17", "2 b 10..23"},
		},
		"all_days_so_far": {[]string{daily("x", "src WHERE dt <= '${ds}'")}, []string{"1 a 10.."}},
		"unknown_window": {
			[]string{daily("x", "src WHERE dt >= trunc('${ds}', 'MM')"), daily("y", "x"+today)},
			[]string{"1 a 10.. as a precaution", "2 b 10.. as a precaution"},
		},
		"views_need_no_run": {
			[]string{"CREATE VIEW v AS SELECT amount, dt FROM src", daily("x", "v"+today)},
			[]string{"1 b 10..11"},
		},
		"rebuilt_table": {[]string{"CREATE TABLE x AS SELECT sum(amount) AS amount FROM src"}, []string{"1 a once"}},
		"running_total": {
			[]string{daily("x", "(SELECT amount FROM src"+today+" UNION ALL SELECT amount FROM x"+yesterday+") u")},
			[]string{"1 a 10.. in order"},
		},
		"waves_follow_the_longest_path": {
			[]string{
				daily("z", "(SELECT amount FROM src"+today+" UNION ALL SELECT amount FROM y"+today+") u"),
				daily("y", "x"+today), daily("x", "src"+today), daily("unrelated", "other"+today),
			},
			[]string{"1 c 10..11", "2 b 10..11", "3 a 10..11"},
		},
	} {
		t.Run(name, func(t *testing.T) {
			if got := describe(planFor(t, Options{}, c.jobs...).Steps); !slices.Equal(got, c.want) {
				t.Errorf("got %q, want %q", got, c.want)
			}
		})
	}
}

func TestOutputsThatDoNotChange(t *testing.T) {
	const today = " WHERE dt = '${ds}'"
	changing, replaces := daily("x", "src"+today)+"; ", daily("side", "other"+today)
	const adds = "INSERT INTO side PARTITION (dt = '${ds}') SELECT amount FROM extra" + today
	for want, jobs := range map[string][]string{
		"": {changing + replaces},
		"this job may overwrite what b writes to side":                             {changing + replaces, adds},
		"this job appends to side, so delete the rows from its earlier runs first": {changing + adds},
	} {
		if steps := planFor(t, Options{}, jobs...).Steps; len(steps) != 1 || steps[0].Doubt != want {
			t.Errorf("%q: got %+v, want one step with the doubt %q", jobs, *steps[0], want)
		}
	}
}

func TestPartOfAPlan(t *testing.T) {
	const today = " WHERE dt = '${ds}'"
	y := []view.Node{{ID: jobtest.Table("y").ID(), Name: jobtest.Table("y")}}
	for name, c := range map[string]struct {
		options       Options
		runs, skipped string
	}{
		"first": {Options{First: y}, "bc", "a"},
		"last":  {Options{Last: y}, "ab", "c"},
		"keep":  {Options{Keep: func(n *view.Node) bool { return n.Name.Name != "b" }}, "ac", "b"},
	} {
		names := func(steps []*Step) (all string) {
			for _, s := range steps {
				all += s.Name.Name
			}
			return all
		}
		p := planFor(t, c.options, daily("x", "src"+today), daily("y", "x"+today), daily("z", "y"+today))
		if names(p.Steps) != c.runs || names(p.Skipped) != c.skipped {
			t.Errorf("%s: it runs %q and skips %q", name, describe(p.Steps), describe(p.Skipped))
		}
	}
}

func TestDaysMustBeInOrder(t *testing.T) {
	_, err := NewPlan(t.Context(), jobtest.New(t).Now(), Options{Days: Range{From: 2, To: 1}})
	if _, ok := errors.AsType[*graph.BadInputError](err); !ok {
		t.Errorf("got %v", err)
	}
}
