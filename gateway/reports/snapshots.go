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
	nodesVersion = 2
	// saveInterval is how often the nodes are saved at most.
	saveInterval = 10 * time.Minute
)

// Resuming returns a function for Sources.Scan that applies the changes since its last snapshot without gaps. It saves
// the nodes in a file, unless that is empty, and resumes from there after a start. It must not be called concurrently.
func Resuming(f *feed.Feed, file string, log *slog.Logger) func(context.Context) (*snapshot.Snapshot, error) {
	var next func(context.Context) (*snapshot.Snapshot, error)
	var savedCursor string
	var savedAt time.Time
	return func(ctx context.Context) (*snapshot.Snapshot, error) {
		if next == nil && file != "" {
			saved := new(snapshot.Nodes)
			if at, err := cachefile.Read(file, nodesVersion, saved.Load); err == nil {
				next, savedCursor, savedAt = f.Snapshots(feed.WholeGraph, saved, at), at, time.Now()
			} else if !errors.Is(err, fs.ErrNotExist) {
				log.Warn("can't read the saved snapshot for reports; reading all nodes", "err", err)
			}
		}
		if next == nil {
			next = f.Snapshots(feed.WholeGraph, nil, "")
		}
		s, err := next(ctx)
		if err != nil || s.Cursor == "" {
			return s, err
		}
		if file != "" && s.Cursor != savedCursor && time.Since(savedAt) > saveInterval {
			savedCursor, savedAt = s.Cursor, time.Now()
			if err := cachefile.Write(file, nodesVersion, s.Cursor, s.Nodes().Save); err != nil {
				log.Warn("can't save the snapshot for reports; the first one after a start takes longer", "err", err)
			}
		}
		return s, nil
	}
}
