package backup

import (
	"context"
	"errors"
	"io"
	"time"

	"headwater/graph"
	"headwater/graph/pebble"
	"headwater/region/log"
)

// A Snapshot is a region at one moment: a state of its graph, and its log from there on. It has every event that was acknowledged
// before it was taken. It must be closed before the store and the log.
type Snapshot struct {
	Header Header
	graph  *pebble.Dump
	log    *log.Dump
}

// TakeSnapshot returns a snapshot of a running region, which goes on meanwhile.
func TakeSnapshot(ctx context.Context, region string, store *pebble.Store, l *log.Log) (*Snapshot, error) {
	for ctx.Err() == nil {
		g, err := store.Dump()
		if err != nil {
			return nil, err
		}
		rest, err := l.Dump(g.Mark().Position)
		if err == nil {
			h := Header{Created: time.Now().UTC(), Region: region, Format: graph.FormatVersion, Mark: g.Mark(), Last: rest.Last()}
			return &Snapshot{h, g, rest}, nil
		}
		// If the log has just been trimmed, the graph has a newer state.
		if err = errors.Join(err, g.Close()); !errors.Is(err, log.ErrTrimmed) {
			return nil, err
		}
	}
	return nil, ctx.Err()
}

// Write writes the snapshot as an archive. If it fails, the archive ends with the reason.
func (s *Snapshot) Write(ctx context.Context, out io.Writer) error {
	w, err := NewWriter(out, s.Header)
	if err != nil {
		return err
	}
	if err = w.AddAll(Graph, s.graph.Chunks(ctx)); err == nil {
		err = w.AddAll(Log, s.log.Chunks())
	}
	if err != nil {
		_ = w.Fail(err) // this fails too if the reader has gone
		return err
	}
	return w.Close()
}

// Close releases the snapshot.
func (s *Snapshot) Close() error { return errors.Join(s.graph.Close(), s.log.Close()) }
