package earlier

import (
	"testing"
	"time"

	"headwater/graph"
)

func TestFormerNames(t *testing.T) {
	for _, path := range []string{"ssn", "address.city", "total (eur)", "price (until 2020)"} {
		renamed := Column(path, time.Unix(0, 0))
		if renamed == path || FormerColumn(renamed) != path || FormerColumn(path) != path {
			t.Errorf("%q becomes %q, and then %q", path, renamed, FormerColumn(renamed))
		}
	}
	if name := Table("work.stage", graph.Name{Namespace: "etl", Name: "fill"}); FormerTable(name) != "work.stage" {
		t.Errorf("%q was called %q", name, FormerTable(name))
	}
}
