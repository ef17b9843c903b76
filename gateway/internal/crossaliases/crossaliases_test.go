package crossaliases

import (
	"slices"
	"strings"
	"testing"

	"headwater/graph"
	"headwater/internal/cluster/shared"
)

// An alias is written as its region, its name, > if it is the region's own or ~ if it is learned, and its target. No
// rule covers the name x.
func TestLessons(t *testing.T) {
	for title, c := range map[string]struct{ aliases, want string }{
		"a chain":               {"1a>b 2b>c", ""},
		"the same in both":      {"1a>b 2a>b", ""},
		"a fork in one region":  {"1a>b 1a>c", ""},
		"a fork":                {"1a>b 2a>c", "1a~1c 2a~2b"},
		"a fork that is known":  {"1a>b 1a~c 2a>c 2a~b", ""},
		"a fork that is gone":   {"1a>b 1a~c 2a~b", "1a~ 2a~"},
		"a cycle":               {"1a>b 2b>a", "1b~1a 2a~2b"},
		"tables without a rule": {"1a>x 2a>x", "1a~2x 2a~1x"},
	} {
		stored := map[graph.ID]shared.Aliases{}
		for _, text := range strings.Fields(c.aliases) {
			from := graph.Name{Kind: graph.DataStoreKind, Region: text[:1], Name: text[1:2]}
			a, to := stored[from.ID()], from
			a.From, to.Name = from, text[3:]
			if text[2] == '>' {
				a.Own = append(a.Own, to)
			} else {
				a.Learned = append(a.Learned, to)
			}
			stored[from.ID()] = a
		}
		lessons := Lessons(stored, func(n graph.Name) graph.Name {
			if n.Name != "x" {
				n.Region = "1"
			}
			return n
		})
		var got []string
		for _, a := range slices.Concat(lessons["1"], lessons["2"]) {
			text := a.From.Region + a.From.Name + "~"
			for _, to := range a.Learned {
				text += to.Region + to.Name
			}
			got = append(got, text)
		}
		if strings.Join(got, " ") != c.want {
			t.Errorf("%s: got %v, want %s", title, got, c.want)
		}
	}
}
