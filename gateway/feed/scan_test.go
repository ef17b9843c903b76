package feed

import (
	"context"
	"strings"
	"testing"

	"headwater/graph"
	"headwater/graph/plan"
	"headwater/graph/view"
	"headwater/region/cdc"
)

// A panickingRegion has one name, and panics when that is looked up.
type panickingRegion struct{ cdc.Source }

func (panickingRegion) Scan(_ context.Context, _ []graph.Layer, emit func(*cdc.Batch) error) error {
	return emit(&cdc.Batch{Entries: []cdc.Entry{{Edits: plan.Edits{Nodes: []graph.ID{{1}}}}}})
}

func (panickingRegion) View(context.Context, view.At) (view.View, error) { panic("broken lookup") }

func TestPanicInLookupFailsOnlyTheScan(t *testing.T) {
	var r panickingRegion
	f := &Feed{Graph: func() (*Graph, error) { return &Graph{Reader: r, Regions: map[string]Region{"eu": {Source: r}}}, nil }}
	if _, err := f.Snapshot(t.Context()); err == nil || !strings.Contains(err.Error(), "broken lookup") {
		t.Errorf("got %v", err)
	}
}
