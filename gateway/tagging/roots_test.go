package tagging

import (
	"context"
	"testing"

	"headwater/gateway/feed"
	"headwater/graph/view"
	"headwater/internal/cluster/call"
	"headwater/region/bus"
	"headwater/region/cdc"
)

type emptyRegion struct{ cdc.Source }

func (emptyRegion) Head(context.Context) (bus.Cursor, error) { return bus.Cursor{}, nil }

func TestRegionCountsAsReadUntilTheSettingsChange(t *testing.T) {
	var gaps []view.Gap
	f := &feed.Feed{Graph: func() (*feed.Graph, error) {
		return &feed.Graph{
			Regions: map[string]feed.Region{"eu": {Source: emptyRegion{}}},
			Ask:     func(context.Context, func(context.Context, *call.Client) error) []view.Gap { return gaps },
		}, nil
	}}
	var r roots
	for i, step := range []struct {
		missing    bool
		restricted []string
		whole      bool
	}{{true, nil, false}, {false, nil, true}, {true, nil, true}, {true, []string{"pii"}, false}, {false, []string{"pii"}, true}} {
		if gaps = nil; step.missing {
			gaps = []view.Gap{{Region: "eu"}}
		}
		if err := r.begin(t.Context(), f, nil, settings{restricted: step.restricted}); err != nil || r.whole != step.whole {
			t.Errorf("step %d: whole is %t, %v", i, r.whole, err)
		}
	}
}
