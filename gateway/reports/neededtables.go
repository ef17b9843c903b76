package reports

import (
	"context"
	"slices"

	"headwater/analysis/report"
	"headwater/graph"
	"headwater/graph/snapshot"
	"headwater/graph/view"
	"headwater/ingest/application"
	"headwater/internal/need"
)

// addNeededTables adds the tables to wanted that feed nothing, but that can't be dropped: a service writes them, or an
// object of another table needs them, such as a foreign key.
func (in *Input) addNeededTables(ctx context.Context, s *snapshot.Snapshot, wanted map[snapshot.Node]bool) error {
	isService := func(task snapshot.Node) bool { return s.Kind(task) == application.KindService }
	var ends []graph.ID
	for n := range s.DataStores() {
		switch {
		case len(s.Targets(n)) > 0 || !report.IsStorage(s.Kind(n)):
		case slices.ContainsFunc(s.Writers(n), isService):
			wanted[n] = true
		case s.Platform(n) == "postgres" || s.Platform(n) == "mysql": // only their scans list such objects
			ends = append(ends, s.ID(n))
		}
	}

	isOfOther := func(n need.Need) bool { return n.Kind != need.Test && !n.IsOwn }
	for batch := range slices.Chunk(ends, batchSize) {
		err := in.Read(ctx, func(v view.View) ([]view.Gap, error) {
			finder := need.NewFinder(v, nil)
			err := finder.EachStore(ctx, batch, func(n *view.Node) {
				if slices.ContainsFunc(need.Held(n, ""), isOfOther) {
					wanted[s.Find(n.ID)] = true
				}
			})
			return finder.Gaps, err
		})
		if err != nil {
			return err
		}
	}
	return nil
}
