package affected

import (
	"fmt"
	"slices"
	"testing"

	"headwater/graph"
)

func TestTiesGoByNameAndAllOwnersAreTold(t *testing.T) {
	scripts := []string{tables}
	for i := range 4 {
		fill := fmt.Sprintf("INSERT INTO out%d SELECT c FROM t", i)
		scripts = append(scripts, fill, fill)
	}
	m := newModel(t, append(scripts, "CREATE VIEW all_four AS SELECT * FROM out3, out1, out0, out2")...)
	for id, n := range m.nodes {
		if id.Kind() == graph.ProcessKind {
			n.Facts.Owners = []string{"owner of " + n.Name.Name}
			m.nodes[id] = n
		}
	}
	var got []string
	for _, e := range m.analyze(t.Context(), t, "t", Options{Change: Data, TaskOwners: true}).Entries {
		got = append(got, fmt.Sprint(e.Name.Name, " by ", m.nodes[e.Task()].Name.Name, " ", e.Reason(), " ", e.Owners))
	}
	want := []string{
		"out0 by 1 has rows that depend on t [owner of 1 owner of 2]", "out1 by 3 has rows that depend on t [owner of 3 owner of 4]",
		"out2 by 5 has rows that depend on t [owner of 5 owner of 6]", "out3 by 7 has rows that depend on t [owner of 7 owner of 8]",
		"all_four by 9 has rows that depend on out0 [owner of 9]",
	}
	if !slices.Equal(got, want) {
		t.Errorf("got %q", got)
	}
}

func TestAPathBeginsWithThatOfTheNodeBefore(t *testing.T) {
	for i := range 8 { // the search meets the two middle tables in the order of their IDs
		m := newModel(t, tables,
			fmt.Sprintf("CREATE VIEW a%d AS SELECT c FROM t", i), fmt.Sprintf("CREATE VIEW b%d AS SELECT c FROM t", i),
			fmt.Sprintf("CREATE VIEW m AS SELECT c FROM a%d UNION SELECT c FROM b%[1]d", i),
			"CREATE VIEW n AS SELECT c FROM m")
		entries := m.analyze(t.Context(), t, "t", Options{Change: Data}).Entries
		if before, last := entries[2].Path(), entries[3].Path(); !slices.Equal(before, last[:3]) {
			t.Errorf("with a%d, the path to m is %v, and that to n is %v", i, before, last)
		}
	}
}
