package nebula

import (
	"bytes"
	"context"
	"encoding/gob"
	"fmt"
	"io"
	"slices"
	"strconv"
	"time"

	"headwater/graph"
	"headwater/graph/pebble"
)

// Private entries of the directory. There is a redo log for batches, and one for the steps of the model. The key of an entry
// continues with an ordinal; its value is the time, followed by the statements.
const (
	privateJournal   = "J"
	privateRedo      = "R"
	privateModelRedo = "M"
	// privateBegun has the last batch that the directory has begun. It tells a crash in that batch from an older copy.
	privateBegun = "B"
	// privateSessions has the sessionList of the last process.
	privateSessions = "N"
	// privateModelState has the modelState. The keys of the model's queue and of resolutions continue with an ID.
	privateModelState = "S"
	privateModelQueue = "Q"
	privateResolution = "A"
)

// A redoLog lists the last batches, whose statements the directory keeps. NebulaGraph does not sync its disk by default, and
// loses the last seconds of writes in a power cut. The region's own log cannot repair that: each partition goes back to a batch
// of its own, and the others have deleted rows that planning from there would need. A redoLog is not modified.
type redoLog struct {
	prefix  string
	batches []redoBatch // consecutive
	bytes   int
	// notBefore is when a repair may begin again: a statement of an earlier one may still take effect until then.
	notBefore time.Time
}

type redoBatch struct {
	ordinal uint64
	at      int64 // in nanoseconds since 1970
	bytes   int
}

func (r *redoLog) key(ordinal uint64) []byte { return append([]byte(r.prefix), toBytes(ordinal)...) }

// with returns the log after a batch, and the entries that store it. Batches are dropped beyond Options.redoTime and RedoBytes.
func (r redoLog) with(ordinal uint64, statements []statement, now time.Time, o *Options) (redoLog, []pebble.LocalEntry, error) {
	value, err := appendStatements(toBytes(uint64(now.UnixNano())), statements)
	if err != nil {
		return r, nil, err
	}
	entries := []pebble.LocalEntry{{Key: r.key(ordinal), Value: value}}
	for len(r.batches) > 0 && (int64(r.bytes+len(value)) > o.RedoBytes || r.batches[0].at < now.Add(-o.redoTime).UnixNano()) {
		entries = append(entries, pebble.LocalEntry{Key: r.key(r.batches[0].ordinal)})
		r.bytes, r.batches = r.bytes-r.batches[0].bytes, r.batches[1:]
	}
	// This may overwrite what a failed attempt has appended, which nothing refers to.
	r.bytes, r.batches = r.bytes+len(value), append(r.batches, redoBatch{ordinal, now.UnixNano(), len(value)})
	return r, entries, nil
}

// appendStatements appends a compressed gob stream of lists of statements. Each list has one, so that the buffers stay
// small and are reused.
func appendStatements(to []byte, statements []statement) ([]byte, error) {
	var plain bytes.Buffer
	encoder := gob.NewEncoder(&plain)
	for list := range slices.Chunk(statements, 1) {
		plain.Reset()
		if err := encoder.Encode(list); err != nil {
			return nil, err
		}
		to = appendCompressed(to, plain.Bytes())
	}
	return to, nil
}

// parseStatements returns the statements of all lists in what appendStatements has appended.
func parseStatements(compressed []byte) (statements []statement, _ error) {
	plain, err := decompress(compressed)
	if err != nil {
		return nil, err
	}
	for decoder := gob.NewDecoder(bytes.NewReader(plain)); ; {
		var list []statement
		if err := decoder.Decode(&list); err == io.EOF {
			return statements, nil
		} else if err != nil {
			return nil, fmt.Errorf("%w: %w", err, graph.ErrFormat)
		}
		statements = append(statements, list...)
	}
}

// loadPrivate reads the private entries of the directory.
func (e *engine) loadPrivate() error {
	for n, err := range e.dir.Private([]byte(privateJournal), nil) {
		if err == nil {
			e.journal, err = parseJournal(string(n.Value))
		}
		if err != nil {
			return err
		}
	}
	for n, err := range e.dir.Private([]byte(privateBegun), nil) {
		if err != nil {
			return err
		}
		if e.begun, err = strconv.ParseInt(string(n.Value), 10, 64); err != nil {
			return fmt.Errorf("last batch of the directory: %w", graph.ErrFormat)
		}
	}
	return e.redo.load(e.dir, privateRedo)
}

func begunEntry(batch int64) pebble.LocalEntry {
	return pebble.LocalEntry{Key: []byte(privateBegun), Value: strconv.AppendInt(nil, batch, 10)}
}

// load reads which batches the directory has under a prefix.
func (r *redoLog) load(dir pebble.Directory, prefix string) error {
	*r = redoLog{prefix: prefix}
	for n, err := range dir.Private([]byte(prefix), nil) {
		if err != nil {
			return err
		}
		if len(n.Key) != 8 || len(n.Value) < 8 {
			return fmt.Errorf("entry of the redo log: %w", graph.ErrFormat)
		}
		r.batches = append(r.batches, redoBatch{fromBytes(n.Key), int64(fromBytes(n.Value)), len(n.Value)})
		r.bytes += len(n.Value)
	}
	return nil
}

// replay sends the statements of a redo log from an ordinal on, in order, until one fails.
func (e *engine) replay(ctx context.Context, prefix string, from uint64) error {
	for n, err := range e.dir.Private([]byte(prefix), toBytes(from)) {
		if err != nil {
			return err
		}
		statements, err := parseStatements(n.Value[8:])
		if err != nil {
			return fmt.Errorf("entry %d of the redo log: %w", fromBytes(n.Key), err)
		}
		if err := e.pool.sendOnce(ctx, statements...); err != nil {
			return err
		}
	}
	return nil
}

// repair sends the statements of all batches again that a partition may have lost. They go to all partitions, in order, which
// leaves those that have lost nothing as they were. Nothing must be read meanwhile.
func (e *engine) repair(ctx context.Context, s *survey) error {
	// The partition's last batch is included if possible, as it may have only that of a failed attempt.
	from := uint64(s.oldest().batch)
	if !slices.ContainsFunc(e.redo.batches, func(b redoBatch) bool { return b.ordinal <= min(from+1, e.last) }) {
		return fmt.Errorf("the space is older than the region's directory: a partition has batch %d, the directory batch %d, and "+
			"the batches between are too old to be written again. If the whole space was restored from a snapshot, start on an "+
			"empty directory with --take-over; otherwise restore a backup into a new space", from, e.last)
	}
	if time.Now().Before(e.redo.notBefore) {
		return finalError{fmt.Errorf("%w; the repair was interrupted, and continues at %s", errLost, e.redo.notBefore.Format(time.RFC3339))}
	}
	e.opts.Log.Warn("NebulaGraph has lost recent writes; writing them again. Set wal_sync at storaged to prevent that",
		"region", e.opts.Region, "has", from, "needs", e.last)
	if err := e.replay(ctx, privateRedo, from); err != nil {
		if uncertain(err) { // a late deletion could remove a row that a later batch has written again
			e.redo.notBefore = time.Now().Add(e.opts.settleTime)
		}
		return err
	}
	e.checkpointDue.Store(true) // checkpoints are not in the redo log
	e.opts.Log.Info("the space in NebulaGraph is repaired", "region", e.opts.Region)
	return nil
}
