package reports

import (
	"context"
	"errors"
	"io/fs"
	"log/slog"
	"time"

	"headwater/gateway/feed"
	"headwater/graph/snapshot"
	"headwater/internal/cachefile"
)

const (
	// nodesVersion changes with the saved form of snapshot.Nodes, and with what is derived from a node.
	nodesVersion = 1
	// saveInterval is how often the nodes are saved at most.
	saveInterval = 10 * time.Minute
)

// Resuming returns a function for Sources.Scan that reads only the nodes which have changed since its last snapshot without gaps.
// It keeps these in a file too, unless that is empty, and resumes from there after a start. It must not be called concurrently.
func Resuming(f *feed.Feed, file string, log *slog.Logger) func(context.Context) (*snapshot.Snapshot, error) {
	var nodes *snapshot.Nodes
	var cursor string
	var savedAt time.Time
	return func(ctx context.Context) (*snapshot.Snapshot, error) {
		if nodes == nil && file != "" {
			saved := new(snapshot.Nodes)
			if at, err := cachefile.Read(file, nodesVersion, saved.Load); err == nil {
				nodes, cursor, savedAt = saved, at, time.Now()
			} else if !errors.Is(err, fs.ErrNotExist) {
				log.Warn("can't read the saved snapshot for reports; reading all nodes", "err", err)
			}
		}
		s, err := f.SnapshotAfter(ctx, nodes, cursor)
		if err != nil || s.Cursor == "" {
			return s, err
		}
		changed := s.Cursor != cursor
		nodes, cursor = s.Nodes(), s.Cursor
		if file != "" && changed && time.Since(savedAt) > saveInterval {
			savedAt = time.Now()
			if err := cachefile.Write(file, nodesVersion, cursor, nodes.Save); err != nil {
				log.Warn("can't save the snapshot for reports; the first one after a start takes longer", "err", err)
			}
		}
		return s, nil
	}
}
