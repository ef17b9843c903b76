package openlineage

import (
	"fmt"
	"strings"
	"testing"

	"headwater/graph"
	"headwater/ingest"
	"headwater/internal/problem"
)

func contentOf(t *testing.T, runFacets, jobFacets, input, output string) *graph.Content {
	t.Helper()
	d := Decode(ingest.Message{Region: "eu", Body: fmt.Appendf(nil, `{"eventTime": "2026-03-01T00:00:00Z",
		"run": {"runId": "r", "facets": {%s}}, "job": {"namespace": "etl", "name": "j", "facets": {%s}},
		"inputs": [{"namespace": "db", "name": %q}], "outputs": [{"namespace": "db", "name": %q}]}`,
		runFacets, jobFacets, input, output)})
	if len(d.Rejected) > 0 {
		t.Fatal(d.Rejected)
	}
	return &d.Deltas[0].Content
}

func TestExtractionErrorsAreADoubt(t *testing.T) {
	for _, c := range []struct {
		facet, job string
		want       bool
	}{
		{`{"totalTasks": 2, "failedTasks": 1, "errors": []}`, "", true},
		{`{"errors": [{"errorMessage": "no parser"}]}`, "", true},
		{`{"totalTasks": 2, "failedTasks": 0, "errors": []}`, "", false},
		{`{"failedTasks": null, "errors": null}`, "", false},
		{`{"failedTasks": 1}`, `"sql": {"query": "insert into b select x from a"}`, false},
	} {
		tags := contentOf(t, `"extractionError": `+c.facet, c.job, "a", "b").Facts.Tags
		got := len(tags) == 1 && problem.OfTag(tags[0].Value, nil).Code() == problem.ExtractionFailed
		if got != c.want {
			t.Errorf("%s %s: got the tags %v", c.facet, c.job, tags)
		}
	}
}

func TestSnapshotsKeepTheirInputsApart(t *testing.T) {
	for mode, want := range map[string]string{"COMPLETE_SNAPSHOT": "s1>o1 s2>o2", "ACCUMULATIVE": "all>o1 all>o2"} {
		facet := fmt.Sprintf(`"jobType": {"processingType": "STREAMING", "integration": "KAFKA_STREAMS",
			"emissionPattern": {"eventTrigger": "PERIODIC", "eventContentMode": %q, "windowDuration": 300}}`, mode)
		var flows []string
		for _, w := range graph.Fold(contentOf(t, "", facet, "s1", "o1"), contentOf(t, "", facet, "s2", "o2")).Writes {
			if w.Lineage == nil || !w.Lineage.Complete {
				flows = append(flows, "all>"+w.Name.Name)
				continue
			}
			for _, in := range w.Lineage.Inputs {
				flows = append(flows, in.Name.Name+">"+w.Name.Name)
			}
		}
		if got := strings.Join(flows, " "); got != want {
			t.Errorf("%s: got %s, want %s", mode, got, want)
		}
	}
}
