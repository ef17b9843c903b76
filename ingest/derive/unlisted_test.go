package derive_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/cockroachdb/datadriven"

	"headwater/graph"
	"headwater/ingest/derive"
)

// TestStars prints how the scripts in testdata/stars.txt use whole tables, none of which has a schema.
func TestStars(t *testing.T) {
	d := &derive.Deriver{Naming: derive.Naming{{Tables: []derive.TableRule{{Namespace: "db"}}}}}
	datadriven.RunTest(t, "testdata/stars.txt", func(t *testing.T, c *datadriven.TestData) string {
		job := graph.Name{Kind: graph.ProcessKind, Namespace: "jobs", Name: "job"}
		derived, _ := d.Content(job, &graph.Content{SQL: c.Input, Dialect: c.Cmd}, nil, nil)
		var out strings.Builder
		for _, w := range graph.Fold(derived).Writes {
			for i := 0; w.Lineage != nil && i < len(w.Lineage.Inputs); i++ {
				switch s := &w.Lineage.Inputs[i]; {
				case s.IsStar():
					fmt.Fprintf(&out, "%s < %s by name: %s\n", w.Name.Name, s.Name.Name, s.Expression)
				case s.KeepsFields:
					fmt.Fprintf(&out, "%s < %s by table\n", w.Name.Name, s.Name.Name)
				case s.Name.Column == "":
					fmt.Fprintf(&out, "%s < %s (%s)\n", w.Name.Name, s.Name.Name, s.Kinds)
				}
			}
		}
		return out.String()
	})
}
