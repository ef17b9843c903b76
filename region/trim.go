package region

import (
	"time"

	"headwater/graph"
)

// A syncer is a store that applies batches without an fsync each.
type syncer interface {
	// Durable returns the mark up to which a crash loses nothing.
	Durable() (graph.Mark, error)
	// Sync makes everything durable that was applied.
	Sync() (graph.Mark, error)
}

// trimPeriodically trims the log and the change stream until stop is closed. A store that receives little data would
// hold it in memory, and therefore in the log, for a long time. So it is synced now and then, but not often: a sync
// costs more than such writes.
func (n *Node) trimPeriodically(stop <-chan struct{}) {
	synced := time.Now()
	var cutLog, cutStream, flushed error // the last results
	report := func(what string, before, err error) error {
		if err != nil && before == nil {
			n.options.Log.Error(what+" failed; trying again", "region", n.options.Region, "err", err)
		}
		return err
	}
	for {
		select {
		case <-time.After(trimEvery):
		case <-stop:
			return
		}
		mode := whatIsDurable
		if time.Since(synced) > syncEvery {
			mode, synced = syncFirst, time.Now()
		}
		if err := n.trim(mode); mode == syncFirst || err != nil { // only a sync can show that it works again
			cutLog = report("cutting the log", cutLog, err)
		}
		cutStream = report("cutting the change stream", cutStream, n.trimStream(time.Now()))
		flushed = report("appending to the log", flushed, n.flushLogEdits())
	}
}

// A trimMode says how much trim does to remove entries.
type trimMode int

const (
	whatIsDurable trimMode = iota
	syncFirst
	// syncAndStop is for the last time before the node stops.
	syncAndStop
)

// trim removes entries from the log that the store has durably, and that are settled.
func (n *Node) trim(mode trimMode) (err error) {
	m := n.mark()
	if s, ok := n.store.(syncer); ok && mode != whatIsDurable {
		m, err = s.Sync()
	} else if ok {
		m, err = s.Durable()
	}
	if err != nil {
		return err
	}
	through := m.Position
	if n.options.Standbys != nil {
		through = n.options.Standbys.Trimmable(through)
	}
	settled, err := n.reconciler.Checkpoint(mode == syncAndStop, n.derivation.Save)
	if err != nil {
		return err
	}
	return n.log.Trim(min(through, settled))
}
