package gateway

// This file tells queries whether the names of a region are current.

import (
	"context"
	"errors"
	"fmt"
	"time"
)

// Missing implements federation.Names.
func (f *follower) Missing() string {
	f.mu.Lock()
	defer f.mu.Unlock()
	switch silence := time.Since(f.lastContact); {
	case !f.complete:
		f.retryNow()
		if replaced, ok := errors.AsType[*replacedError](f.err); ok {
			return replaced.Error()
		}
		return "its names are not in the border index yet"
	case f.lastContact.IsZero():
		f.retryNow()
		return "has not been heard from yet"
	case silence > f.g.o.Lease:
		f.retryNow()
		return fmt.Sprintf("has not been heard from for %s", silence.Round(time.Second))
	}
	return ""
}

// Silence returns for how long the region has given no sign of life.
func (f *follower) Silence() time.Duration {
	f.mu.Lock()
	defer f.mu.Unlock()
	return min(time.Since(f.lastContact), time.Since(f.made))
}

// Wait implements federation.Names. It gives up after a lease.
func (f *follower) Wait(ctx context.Context, revision uint64) error {
	var expired <-chan time.Time // most calls need not wait
	for {
		f.mu.Lock()
		reached := f.complete && f.connected && f.indexedRevision >= revision
		progress, err := f.progress, f.err
		if !f.connected {
			f.retryNow()
		}
		f.mu.Unlock()
		if reached {
			return nil
		}
		if expired == nil {
			expired = time.After(f.g.o.Lease)
		}
		select {
		case <-progress:
			continue
		case <-expired:
		case <-ctx.Done():
		}
		if err == nil {
			err = errors.New("it is late")
		}
		return fmt.Errorf("its change stream: %w", err)
	}
}

// retryNow lets the follower try at once to reach the region, since somebody needs it.
func (f *follower) retryNow() {
	select {
	case f.retry <- struct{}{}:
	default:
	}
}
