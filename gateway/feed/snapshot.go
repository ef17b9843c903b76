package feed

import (
	"context"
	"slices"
	"strings"
	"time"

	"headwater/gateway/border"
	"headwater/graph/plan"
	"headwater/graph/snapshot"
	"headwater/graph/view"
	"headwater/region/cdc"
)

// Snapshot scans all regions into a snapshot. Unlike Scan it makes no events, and does not count as an export.
func (f *Feed) Snapshot(ctx context.Context) (*snapshot.Snapshot, error) {
	began := time.Now()
	var sink snapshotSink
	if _, err := f.scan(ctx, Selection{outline: true}, &sink); err != nil {
		return nil, err
	}
	s := sink.builder.Build()
	s.Time, s.Gaps = began, sink.gaps
	slices.SortFunc(s.Gaps, func(a, b view.Gap) int { return strings.Compare(a.Region, b.Region) })
	return s, nil
}

// A snapshotSink adds a scan to a snapshot.
type snapshotSink struct {
	builder snapshot.Builder
	gaps    []view.Gap
}

func (s *snapshotSink) gap(region, reason string) error {
	s.gaps = append(s.gaps, view.Gap{Region: region, Reason: reason})
	return nil
}

func (s *snapshotSink) nodes(nodes []*view.Node) error {
	for _, n := range nodes {
		s.builder.AddNode(n)
	}
	return nil
}

func (s *snapshotSink) flows(c *flowConverter, flows []plan.EditedFlow) error {
	for i := range flows {
		f := &flows[i]
		sources, targets, _ := c.ends(f)
		by := c.resolve(f.Contribution.Subject)
		for _, from := range sources {
			for _, to := range targets {
				s.builder.AddFlow(f.Layer, f.From.WithBase(c.resolve(from.ID)), f.To.ID.WithBase(c.resolve(to.ID)), by, f.To.Coarse)
			}
		}
	}
	return nil
}

func (s *snapshotSink) columnEnds(c *flowConverter, ends []cdc.ColumnEnd) {
	for _, e := range ends {
		t := c.table(e.Column.Base())
		if t == nil {
			s.builder.AddColumn(e.Column.WithBase(c.resolve(e.Column.Base())), e.Read, e.Written)
			continue
		}
		add := func(members []border.Member, read, written bool) {
			for i := 0; i < len(members) && (read || written); i++ {
				s.builder.AddColumn(e.Column.WithBase(c.resolve(members[i].ID)), read, written)
			}
		}
		add(t.ReadBy(c.region), e.Read, false)
		add(t.WrittenBy(c.region), false, e.Written)
	}
}
