package region

import (
	"testing"

	"github.com/cockroachdb/pebble/v2/vfs"

	"headwater/graph"
	"headwater/graph/view"
	"headwater/ingest/declared"
)

func TestReportThatItsOwnAliasOvertakesStaysRetired(t *testing.T) {
	reports := reportsOf("1 one: s1 > t0", "2 two: s2 > t1", "3 two: s3 > t1")
	reports[0].Content.Writes[0].Aliases = []graph.Alias{{From: table("t1"), To: table("t0")}}
	join := graph.Declaration{Kind: graph.JobDeclaration, Of: reports[0].Subject, From: reports[1].Subject}
	r := start(t, vfs.NewMem(), "data", reconciling())
	want := func(lineage string) {
		t.Helper()
		r.settle()
		if got := r.describe("t1", view.At{}); got != lineage {
			t.Errorf("got %q, want %q", got, lineage)
		}
	}
	r.append(append(reports, declared.Delta(join, reports[2].Time))...)
	want("t1 < s3")

	join.Action = graph.Withdraw
	r.append(declared.Delta(join, reports[2].Time+1))
	want("t1 < s1 s3")
}
