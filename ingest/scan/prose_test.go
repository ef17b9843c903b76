package scan

import (
	"slices"
	"testing"

	"headwater/internal/mention"
)

func TestProseOfBrokenYAMLNamesNoTables(t *testing.T) {
	const text = "# tolls\n- description: Counts trips\n- description: >\n    All\n\n    ships\n  name: [fares\n"
	found := new(account).mentionsOfBroken("s.yml", text)
	for name, want := range map[string]bool{"tolls": false, "trips": false, "ships": false, "fares": true} {
		if got := slices.ContainsFunc(found.Tables, mention.Named(name, 0).Matches); got != want {
			t.Errorf("%s is mentioned: %t", name, got)
		}
	}
}
