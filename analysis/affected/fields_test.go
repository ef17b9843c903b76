package affected

import (
	"slices"
	"strings"
	"testing"

	"headwater/analysis/internal/jobtest"
	"headwater/graph"
	"headwater/graph/view"
)

func TestChangesOfFields(t *testing.T) {
	g := jobtest.New(t)
	for _, script := range []string{
		"create table raw (member struct<email:string,city:string>, props string)",
		"create table copy as select member as buyer, props from raw",
		"create table direct as select member.email as address from raw",
		"create table mails as select buyer.email as address from copy",
		"create table cities as select buyer.city as city from copy",
		"create table scores as select score(buyer) as n from copy",
		"create table pages as select get_json_object(props, '$.page') as page from copy",
		"create table packed as select named_struct('a', props) as s, map('a', props) as m from other",
		"create table again as select s, m from packed",
		"create table by_key as select s['a'] as x, m['a'] as y from again",
		"create table by_dot as select s.a as x, m.a as y from again",
		"create table homes (addr struct<city:string,zip:string>, phone string)",
		"create table wider as select struct(addr.*, phone) as a from homes",
		"create table zips as select a.zip from wider",
		"create table towns as select a.city from wider",
		"create table typed (u struct<k:int>, m map<string,int>, j string)",
		"create table subscripts as select u['k'] as x, m.k as y, get_json_object(j, '$.k') as z from typed",
		"create table namesake as select t.u.k as x from typed t where get_json_object(j, '$.k') > 1",
	} {
		g.Define(script, script)
	}
	for _, c := range []struct {
		root   string
		change Change
		want   string
	}{
		{"raw#member.email", Data, "copy direct mails scores"},
		{"raw#member.email", Drop, "copy direct! mails! scores"},
		{"raw#member.city", Rename, "cities! copy scores"},
		{"raw#member", Data, "cities copy direct mails scores"},
		{"copy#buyer", Drop, "cities! mails! scores!"},
		{"copy#props.page", Drop, "pages"},
		{"packed#s.a", Drop, "again by_dot! by_key!"},
		{"packed#m.a", Drop, "again by_dot by_key"},
		{"homes#addr.city", Drop, "towns! wider"},
		{"homes#addr.city", Rename, "towns! wider"},
		{"typed#u.k", Drop, "namesake! subscripts!"},
		{"typed#m.k", Drop, "subscripts"},
		{"typed#j.k", Drop, "namesake subscripts"},
		{"copy#props", Drop, "pages!"},
	} {
		name := jobtest.Table(c.root)
		root := view.Node{ID: name.ID(), Name: name, Column: &graph.Field{Path: name.Column}}
		r, err := Analyze(t.Context(), g.Now(), Options{Roots: []view.Node{root}, Change: c.change, SQL: g.Deriver})
		if err != nil {
			t.Fatal(err)
		}
		var got []string
		for _, e := range r.Entries {
			got = append(got, e.Name.Name+map[Effect]string{Breaks: "!"}[e.Effect])
		}
		slices.Sort(got)
		if strings.Join(got, " ") != c.want {
			t.Errorf("change %d of %s affects %s, want %s", c.change, c.root, got, c.want)
		}
	}
}
