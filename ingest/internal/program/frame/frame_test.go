package frame

import (
	"slices"
	"strings"
	"testing"

	"headwater/internal/budget"
	"headwater/internal/problem"
)

// catalog knows the table k.
func catalog(f *Frame) []string {
	return map[bool][]string{true: {"a", "b"}}[f.op == tableOp && f.text == "k"]
}

func TestSelect(t *testing.T) {
	x, y, k := Table(1, "db.x", ""), Table(1, "db.y", ""), Table(1, "k", "")
	joined := x.Join(2, "JOIN", y, Infix(Ref(x, "id"), "=", Ref(y, "id")), nil)
	shared := x.Distinct(2)
	for _, c := range []struct {
		name  string
		frame *Frame
		want  string
	}{
		{"operations share a block", x.Filter(2, Parse("a > 1")).Group(3, "", []*Column{Named("a")}, []*Column{Call("sum", Named("b"))}),
			"SELECT a, sum(b) AS `sum(b)` FROM db.x WHERE (a > 1) GROUP BY a"},
		{"a computed column is read from another block", x.With(2, "c", Parse("a + 1")).Select(3, []*Column{Parse("c * 2 d")}),
			"WITH step AS (SELECT * EXCEPT (c), a + 1 AS c FROM db.x) SELECT c * 2 AS d FROM step"},
		{"known columns keep their order", k.With(2, "a", Parse("a + 1")).Rename(3, "b", "c").Rename(4, "none", "d"),
			"SELECT * REPLACE ( a + 1 AS a) RENAME ( b AS c) FROM k"},
		{"one side of a join loses a column", joined.Drop(3, []*Column{Ref(y, "id")}),
			"SELECT x.*, y.* EXCEPT (id) FROM db.x AS x JOIN db.y AS y ON x.id = y.id"},
		{"a column keeps its side", joined.Distinct(3).Select(4, []*Column{Ref(y, "id"), Named("*")}),
			"WITH step AS (SELECT DISTINCT *, y.id AS id__1 FROM db.x AS x JOIN db.y AS y ON x.id = y.id) SELECT id__1 AS id, * EXCEPT (id__1) FROM step"},
		{"a frame that is read twice is written once", shared.Combine(3, "UNION ALL", shared),
			"WITH step AS (SELECT DISTINCT * FROM db.x) SELECT * FROM step UNION ALL SELECT * FROM step"},
		{"a query has its views", Query(2, "with w as (select 1) select * from v, w -- end", []View{{"v", x}}),
			"WITH v AS (SELECT * FROM db.x) SELECT * FROM (with w as (select 1) select * from v, w -- end )"},
		{"a generator names its columns", x.Select(2, []*Column{Call("inline", Named("a")), Parse("json_tuple(j, 'k')")}),
			"SELECT inline(a), json_tuple(j, 'k') FROM db.x"},
		{"names and strings are quoted", x.Select(2, []*Column{Ref(nil, "`a.b`.order"), Operand(String(`it's`)).As("a`b")}),
			"SELECT `a.b`.`order`, 'it\\'s' AS `a``b` FROM db.x"},
	} {
		text, _ := Unmark(Select(c.frame, catalog, &budget.Budget{Limits: &budget.Program}).SQL)
		if got := strings.Join(strings.Fields(text), " "); got != c.want {
			t.Errorf("%s:\n got %s\nwant %s", c.name, got, c.want)
		}
	}
}

func TestLines(t *testing.T) {
	f := Table(3, "x", "").Filter(5, Named("a")).Select(9, []*Column{Named("b")})
	text, lines := Unmark(Mark(9, Select(f, catalog, &budget.Budget{Limits: &budget.Program}).SQL))
	if text != "SELECT\nb\nFROM x\nWHERE a" || !slices.Equal(lines, []int{9, 9, 3, 5}) {
		t.Errorf("%q is from the lines %v", text, lines)
	}
}

func TestColumnsAndDoubts(t *testing.T) {
	k, doubt := Table(1, "k", ""), Doubt{Line: 2, Reason: problem.Text("why")}
	f := k.With(2, "c", Unknown(doubt)).Join(3, "JOIN", k.Rename(3, "a", "z"), nil, []string{"b"}).Drop(4, []*Column{Named("A")})
	if got := f.Columns(catalog); !slices.Equal(got, []string{"b", "c", "z"}) || !slices.Equal(f.Doubts(), []Doubt{doubt}) {
		t.Errorf("columns %v, doubts %v", got, f.Doubts())
	}
	if got := Table(1, "x", "").With(2, "c", Named("a")).Columns(catalog); got != nil {
		t.Errorf("a table that is not known has the columns %v", got)
	}
}
