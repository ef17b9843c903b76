package pebble_test

import (
	"log/slog"
	"strings"
	"testing"

	"headwater/graph/pebble"
	"headwater/graph/view"
	"headwater/internal/synthetic"
	"headwater/internal/testkit/graphtest"
)

func TestCheckpointAboveTheLimitIsNotLoaded(t *testing.T) {
	var log strings.Builder
	dir, o := t.TempDir(), pebble.Options{Region: "eu", Log: slog.New(slog.NewTextHandler(&log, nil))}
	s, err := pebble.Open(dir, o)
	if err != nil {
		t.Fatal(err)
	}
	p := &synthetic.Platform{Tasks: 1000, Seed: 1, Region: "eu"}
	if err := (&graphtest.Feeder{Region: "eu"}).Feed(t.Context(), []view.Store{s}, p.Delta(0, 0), p.Delta(1, 0)); err != nil {
		t.Fatal(err)
	}
	if err := s.Close(); err != nil {
		t.Fatal(err)
	}
	o.TopologyBytes = 100
	if s, err = pebble.Open(dir, o); err != nil {
		t.Fatal(err)
	}
	_, inMemory := s.FlowStats()
	if err := s.Close(); err != nil || inMemory || !strings.Contains(log.String(), "flows may take 100") {
		t.Errorf("flows in memory: %t, %v; the log has %s", inMemory, err, &log)
	}
}
