package nebula

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"time"

	"golang.org/x/sync/errgroup"

	"headwater/graph/pebble"
)

// Write implements pebble.RemoteStore. It leaves the writing to Commit.
func (e *engine) Write(context.Context) ([]pebble.LocalEntry, error) {
	return e.committedEntries(&e.plan), nil
}

// Commit implements pebble.Journal.
func (e *engine) Commit(ctx context.Context, chunks [][]byte) (private []pebble.LocalEntry, err error) {
	p := &e.plan
	if err := e.dir.SetPrivate([]pebble.LocalEntry{begunEntry(int64(p.ordinal))}); err != nil {
		return nil, err
	}
	e.unfinished = true
	var w statementWriter
	for _, id := range e.intents {
		w.delete(rowKey{table: blobTable, src: id})
	}
	// The intent is on its way while the rows are encoded. None is sent before it has arrived.
	var announcing errgroup.Group
	if len(e.pending)+len(p.deletes)+len(p.restores) > 0 {
		announcing.Go(func() (err error) {
			if p.intent, err = e.writeIntent(ctx, intentKey{e.writer.Load(), int64(p.ordinal), false}); err != nil {
				return fmt.Errorf("begin batch %d: %w", p.ordinal, err)
			}
			return nil
		})
	}
	var statements []statement
	if err = e.extendJournal(ctx, &w, p, chunks); err == nil {
		p.writeRows(&w, e.isDropped)
		statements = w.statements()
	}
	if err = cmp.Or(announcing.Wait(), err); err != nil {
		return nil, err
	}

	// The progress must follow all rows. graphd runs the statements of one text in order, which saves a small batch a request.
	p.position = position{batch: int64(p.ordinal), journal: p.journal.String(), sessions: e.pool.sessionIDs()}
	last, all := statement{Text: e.progressStatement(&p.position)}, statements
	if len(statements) == 1 {
		last, statements = statement{statements[0].Text + "; " + last.Text, statements[0].Params}, nil
	}

	if len(p.inserts) >= largeBatchRows {
		defer e.model.standBack()()
	}
	e.hidden.markDeleting(p.deletes)
	var logging errgroup.Group
	logging.Go(func() (err error) {
		p.redo, private, err = e.redo.with(p.ordinal, all, time.Now(), e.opts)
		return err
	})
	err = e.sendBatch(ctx, statements, last, len(p.deletes) > 0)
	if err := errors.Join(logging.Wait(), err); err != nil {
		return nil, fmt.Errorf("write rows of batch %d: %w", p.ordinal, err)
	}
	return append(private, pebble.LocalEntry{Key: []byte(privateJournal), Value: []byte(p.position.journal)}), nil
}

// sendBatch sends the rows of a batch, and then its last statement. A batch writes or deletes no row twice, so their order does not
// matter. After an error it begins again with the check and all rows, since storaged may have lost power, and with it what it had
// acknowledged.
func (e *engine) sendBatch(ctx context.Context, rows []statement, last statement, deletes bool) error {
	return e.pool.retry(ctx, func() error {
		if err := e.check(ctx); err != nil {
			return finalError{err} // it has been retried
		}
		err := e.pool.sendTogether(ctx, rows)
		if err == nil {
			err = e.pool.sendOnce(ctx, last)
		}
		if err != nil && deletes && uncertain(err) {
			return finalError{err} // a deletion may take effect later, so its row must stay hidden: plan the batch again
		}
		e.plan.late = e.plan.late || err != nil && uncertain(err)
		return err
	})
}

// writeRows adds the statements that delete and insert the planned rows, except for those of dropped tables.
func (p *writePlan) writeRows(w *statementWriter, isDropped func(rowKey) bool) {
	slices.SortFunc(p.deletes, func(a, b rowKey) int { return int(a.table) - int(b.table) })
	for _, k := range p.deletes {
		if !isDropped(k) {
			w.delete(k)
		}
	}
	maps.DeleteFunc(p.restores, func(k rowKey, _ []byte) bool { return isDropped(k) })
	p.restores.write(w)
	b := p.batch
	slices.SortFunc(p.inserts, func(i, j int) int { return cmp.Or(int(b.ops[i].key.table)-int(b.ops[j].key.table), i-j) })
	for _, i := range p.inserts {
		o := &b.ops[i]
		if o.key.table == blobTable {
			w.insertBlob(o.key.src, o.content)
			continue
		}
		w.beginRow(insertHeads[o.key.table])
		w.text = append(append(o.key.text(w.text), ":("...), b.buf[o.from:o.to]...)
		w.text = append(appendInt(w.text, int64(p.ordinal)), ')')
	}
}

// committedEntries returns the local entries to change when the batch is committed.
func (e *engine) committedEntries(p *writePlan) []pebble.LocalEntry {
	entries := make([]pebble.LocalEntry, 0, len(p.hides)+len(p.strays)+len(p.unhides)+len(p.deletes)+e.pendingEntries)
	for i := range e.pendingEntries {
		entries = append(entries, pebble.LocalEntry{Key: pendingEntryKey(i)})
	}
	for _, list := range [...][]rowKey{p.deletes, p.unhides} {
		for _, k := range list {
			entries = append(entries, pebble.LocalEntry{Key: hiddenEntryKey(k)})
		}
	}
	for _, list := range [...][]rowKey{p.hides, p.strays} {
		for _, k := range list {
			entries = append(entries, pebble.LocalEntry{Key: hiddenEntryKey(k), Value: toBytes(p.ordinal)})
		}
	}
	return append(entries, p.pinnedEntries()...)
}

// Committed implements pebble.RemoteStore.
func (e *engine) Committed() {
	p := &e.plan
	e.hidden.commit(p)
	e.commitPins(p)
	e.rowsWritten.Add(uint64(len(p.inserts)))
	e.last, e.journal, e.redo, e.intents, e.unfinished = p.ordinal, p.journal, p.redo, p.intent, p.late
	e.committed.Store(new(p.position))
	e.checkpoint.CompareAndSwap(p.checkpoint, nil)
	e.pendingEntries = 0
	clear(e.pending)
	e.plan = writePlan{}
}

// unsettledUntil returns the time until which an earlier write may still take effect, or the zero time if none can.
func (e *engine) unsettledUntil() time.Time {
	until := e.settledAt
	if lost := e.pool.lastLostWrite(); !lost.IsZero() && lost.Add(e.opts.settleTime).After(until) {
		until = lost.Add(e.opts.settleTime)
	}
	if time.Now().After(until) {
		return time.Time{}
	}
	return until
}
