package openlineage

import (
	"testing"
	"time"

	"headwater/graph"
	"headwater/ingest"
)

func TestAirflowUpstreamTasks(t *testing.T) {
	for task, want := range map[string]string{
		`{"task_id": "eu.load", "upstream_task_ids": "['extract', 'eu.stage']"}`: "night.v2.extract night.v2.eu.stage ",
		`{"task_id": "eu.load", "upstream_task_ids": "[]"}`:                      "",
		`{"task_id": "other", "upstream_task_ids": "['extract']"}`:               "",
		`{"task_id": 7, "upstream_task_ids": null}`:                              "",
	} {
		d := Decode(ingest.Message{Received: time.Now(), Body: []byte(`{"eventType": "COMPLETE", "eventTime": "2026-03-01T02:00:00Z",
			"job": {"namespace": "airflow", "name": "night.v2.eu.load"}, "run": {"runId": "r", "facets": {"airflow": {"task": ` + task + `}}}}`)})
		if len(d.Deltas) != 1 || len(d.Rejected) > 0 {
			t.Fatalf("%s: %+v", task, d)
		}
		got := ""
		for _, f := range d.Deltas[0].Content.Processes {
			if f.Kinds == graph.Control && f.To == d.Deltas[0].Subject {
				got += f.From.Name + " "
			}
		}
		if got != want {
			t.Errorf("%s: got %q, want %q", task, got, want)
		}
	}
}
