package jobname

import (
	"testing"

	"headwater/graph"
)

func TestUnnamedJobsAreToldApartByTheirOutputs(t *testing.T) {
	f := newFamily()
	for i, event := range []struct{ run, server, topic, want string }{
		{"1", "a", "x", "job"},
		{"2", "a", "y", "job y"},
		{"3", "b", "y", "job y b"},
		{"2", "", "", "job y"}, // only the start of a run has datasets
		{"1", "", "", "job"},
		{"4", "a", "y", "job y"},
	} {
		var c graph.Content
		if event.topic != "" {
			name := graph.Name{Kind: graph.DataStoreKind, Namespace: event.server, Name: event.topic}
			c.Writes = []graph.Dataset{{Name: name}}
		}
		next := newMember("job", event.run, int64(i), &c)
		if next.name = f.nameByOutputs(next); next.name != event.want {
			t.Errorf("event %d: got %q, want %q", i, next.name, event.want)
		}
		f.add(next, true)
	}
}
