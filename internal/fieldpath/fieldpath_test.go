package fieldpath

import (
	"fmt"
	"testing"

	"headwater/graph"
)

func TestCarry(t *testing.T) {
	for _, c := range []struct {
		path, from, to, want string
		exact                bool
	}{
		{"a.x.y", "a", "b", "b.x.y", true},
		{"a.x.y", "a.x", "b", "b.y", true},
		{"a.x", "a", "b.inner", "b.inner.x", true},
		{"a.v.v.v.v", "a", "b", "b.v.v.v.v", true},
		{"a.old.old.old.x", "a", "a.old", "a.old.old.old", false},
	} {
		if got, exact := new(Carrier).Carry(c.path, c.from, c.to); got != c.want || exact != c.exact {
			t.Errorf("%+v: got %s, %v", c, got, exact)
		}
	}
}

func TestCyclesEnd(t *testing.T) {
	const branches = 8
	var c Carrier
	seen := map[string]bool{}
	for queue := []string{"a.x"}; len(queue) > 0; queue = queue[1:] {
		for i := range branches {
			to := fmt.Sprint("a.f", i)
			path, _ := c.Carry(queue[0], "a", to)
			if !Within(to+queue[0][1:], path) || len(seen) > MaxGrown+branches {
				t.Fatalf("after %d paths, %s arrives as %s", len(seen), queue[0], path)
			}
			if !seen[path] {
				seen[path], queue = true, append(queue, path)
			}
		}
	}
}

func TestFilter(t *testing.T) {
	var f Filter
	f.Add("id")
	f.Add("Member.geo.city")
	for i := range 1000 { // it grows
		f.Add(fmt.Sprint("wide.f", i))
	}
	for path, want := range map[string]bool{"member": true, "member.geo.city": true, "id": false, "geo": false} {
		if got := f.Has(graph.ID{}.Column(path).ColumnHash()); got != want {
			t.Errorf("%s: got %v", path, got)
		}
	}
}

func TestIsKeyIn(t *testing.T) {
	for expression, want := range map[string]bool{`Props->>'city'`: true, `"props.city"`: false, "": false} {
		if got := IsKeyIn("props.city", expression); got != want {
			t.Errorf("%s: got %v", expression, got)
		}
	}
}
