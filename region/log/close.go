package log

import (
	"context"
	"errors"
	"time"

	"github.com/cockroachdb/pebble/v2"
)

const (
	// minShrink is the size of the write-ahead logs from which Close removes them.
	minShrink = 4 << 20
	// shrinkTimeout limits the wait for a flush, which Pebble retries for ever if the disk is full.
	shrinkTimeout = 5 * time.Second
)

// Close completes the requests that are queued and closes the log.
func (l *Log) Close() error {
	l.mu.Lock()
	l.closed = true
	l.mu.Unlock()
	l.wakeWriter()
	<-l.done
	l.dbMu.Lock()
	defer l.dbMu.Unlock()
	if l.dbClosed {
		return nil
	}
	l.dbClosed = true
	if wal := l.db.Metrics().WAL; wal.PhysicalSize+wal.ObsoletePhysicalSize < minShrink {
		return l.db.Close()
	}
	return l.shrinkAndClose()
}

// shrinkAndClose closes the database without the files that only have trimmed entries, and without write-ahead logs,
// which the next start would have to replay.
func (l *Log) shrinkAndClose() error {
	flushed, err := l.db.AsyncFlush()
	if err != nil {
		return errors.Join(err, l.db.Close())
	}
	select {
	case <-flushed:
	case <-time.After(shrinkTimeout):
		return l.db.Close()
	}

	// The flush has made the last Trim durable.
	first, _ := l.Bounds()
	trimmed := pebble.KeyRange{Start: offsetKey(entryPrefix, 0), End: offsetKey(entryPrefix, first)}
	if err := errors.Join(l.db.Excise(context.Background(), trimmed), l.db.Close()); err != nil {
		return err
	}

	// Pebble keeps used write-ahead logs for reuse, and only deletes them when it opens the database.
	db, err := l.openDB()
	if err != nil {
		return err
	}
	return db.Close()
}
