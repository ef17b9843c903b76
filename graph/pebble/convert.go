package pebble

import (
	"bytes"
	"context"
	"errors"
	"slices"
	"time"

	"headwater/graph"
	"headwater/graph/plan"
	"headwater/internal/retry"
)

// A store of format 3 has no packed rows. It is converted in the background while it serves. These invariants hold:
//
//  1. Each data store and process has either its packed rows or its unpacked ones. It has packed ones if its ID sorts
//     before metaUnpacked, or if it has a marker.
//  2. Unpacked rows never change. A batch that edits a node first packs it, and sets its marker.
//  3. Each step is a batch, so it is atomic, and a journal has it. The last one deletes all markers, and the unpacked
//     rows of the directory.
//
// unpacked.go reads the rows of a directory, and remote_unpacked.go those of a remote store.

// The formats of a directory. One of format 3 has format 3.1 once a record has had an archive. Its first batch gives it
// format 4, which earlier releases refuse.
const unpackedFormat, archiveFormat, packedFormat = "3", "3.1", "4"

var (
	// metaUnpacked exists until all rows are packed.
	metaUnpacked = slices.Clip(append(inSpace(spaceMeta), "unpacked"...))
	// metaPacked, followed by the base of a node, is its marker.
	metaPacked = slices.Clip(append(inSpace(spaceMeta), "packed/"...))
)

// unpackedNodes is the ID from which on nodes may be unpacked, or the beginning of one. It is nil if all are packed.
type unpackedNodes []byte

func (u unpackedNodes) mayHave(base []byte) bool { return u != nil && bytes.Compare(base, u) >= 0 }

// A conversionPace says how many names a step packs, and whether the steps are left to a test.
type conversionPace struct {
	stepNames int
	isHeld    bool
}

// usualStepNames take as long to pack as a large batch takes to write.
const usualStepNames = 2000

// loadFormat finds out how far the directory has been converted.
func (s *Store) loadFormat() error {
	format, err := s.get(metaFormat)
	if err != nil {
		return err
	}
	if s.hasPackedFormat = string(format) == packedFormat; s.hasPackedFormat {
		s.unpacked, err = s.get(metaUnpacked)
		return err
	}
	mark, err := s.get(metaMark) // each batch writes it
	if mark != nil {
		s.unpacked = unpackedNodes{}
	}
	return err
}

// writeFormat adds to a batch how far the directory is converted with it.
func (a *applier) writeFormat() {
	a.set(a.copyKey(metaFormat), []byte(packedFormat)...)
	if u := a.packer.unpacked; u != nil {
		a.set(a.copyKey(metaUnpacked), u...)
	} else {
		a.delete(a.copyKey(metaUnpacked))
	}
}

// isUnpacked reports whether the data store or process of an ID has its unpacked rows.
func (r *rows) isUnpacked(id graph.ID) (bool, error) {
	if !r.unpacked.mayHave(id[:baseLen]) {
		return false, nil
	}
	marker, err := get(r.snap, metaPacked.base(id))
	return marker == nil, err
}

// pack returns the packed rows and counts of some sorted nodes, which are unpacked.
func (r *rows) pack(ctx context.Context, nodes []graph.ID) (all []storedRow, _ error) {
	if r.remote != nil {
		return r.packRemote(ctx, nodes)
	}
	for _, node := range nodes {
		made, err := r.packLocal(rangeOf(node[:baseLen]), unpackedPrefixes...)
		if err != nil {
			return nil, err
		}
		all = append(all, made...)
	}
	return all, nil
}

// packEdited packs the nodes that a batch edits, unless that has been done.
func (a *applier) packEdited(ctx context.Context, before *rows, b *plan.Batch) error {
	var edited, nodes []graph.ID
	for i := range b.Changes {
		for _, s := range a.packer.spansOf(&b.Changes[i]) {
			edited = append(edited, s.node)
		}
	}
	for _, node := range graph.SortedSet(edited) {
		switch isUnpacked, err := before.isUnpacked(node); {
		case err != nil:
			return err
		case isUnpacked:
			a.set(a.copyKey(metaPacked).base(node))
			if a.exists.hasName(node) {
				nodes = append(nodes, node)
			}
		}
	}
	made, err := before.pack(ctx, nodes)
	a.writeMade(made)
	return err
}

// writeMade writes the rows of nodes that have been packed.
func (a *applier) writeMade(made []storedRow) {
	for _, row := range made {
		if row.key[0] == spaceColumnCounts {
			a.addCounts(a.copyKey(row.key), row.value)
		} else {
			a.replacePacked(row.key, cutContribution(row.key[1+baseLen+1:]), nil, row.value, true)
		}
	}
}

// nextStep returns the nodes of the step that begins at an ID, and those of them that have a name.
func (r *rows) nextStep(from []byte) (step nodeRange, names []graph.ID, _ error) {
	step.from = from
	err := scanFrom(r.snap, inSpace(spaceName), from, func(k, _ []byte) (bool, error) {
		id, _ := cutID(k)
		if id.Kind() != 0 { // otherwise it is the path of a column
			names = append(names, id)
		}
		if len(names) == r.store.pace.stepNames {
			step.to = prefixEnd(id[:baseLen])
		}
		return step.to == nil, nil
	})
	return step, names, err
}

// packStep adds the next step to a batch.
func (a *applier) packStep(ctx context.Context, before *rows) error {
	step, names, err := before.nextStep(before.unpacked)
	if err != nil {
		return err
	}
	var made []storedRow
	if before.remote == nil {
		made, err = before.packLocal(step, unpackedPrefixes...)
	} else {
		_, err = before.readUnpacked(names, func(unpacked []graph.ID) (err error) {
			made, err = before.packRemote(ctx, unpacked)
			return err
		})
	}
	a.writeMade(made)
	a.packer.unpacked = step.to
	if step.to == nil {
		a.deletePrefixes(metaPacked, inSpace(spaceLists))
		a.deletePrefixes(unpackedPrefixes...)
	}
	return err
}

// convertNext runs one step, and reports whether it was the last.
func (s *Store) convertNext(ctx context.Context) (done bool, _ error) {
	err := s.rewrite(ctx, plan.Batch{}, func(a *applier) error {
		before := s.currentRows()
		err := errors.Join(a.packStep(ctx, before), before.Close())
		done = a.packer.unpacked == nil
		return err
	})
	return done && err == nil, err
}

const (
	// convertPause follows a step that has failed.
	convertPause = 10 * time.Second
	// closePatience is how long Close lets a step go on. An interrupted one delays the next process's deletions.
	closePatience = 5 * time.Second
)

// convert runs the remaining steps, until ctx ends.
func (s *Store) convert(ctx context.Context) {
	patient, cancel := context.WithCancel(context.WithoutCancel(ctx))
	defer cancel()
	defer context.AfterFunc(ctx, func() { time.AfterFunc(closePatience, cancel) })()

	log, began := s.opts.Log.With("region", s.opts.Region), time.Now()
	log.Info("converting the graph to format " + packedFormat + " in the background")
	for failing := false; ctx.Err() == nil; {
		done, err := s.convertNext(patient)
		if done {
			if err := s.freeUnpacked(ctx); err != nil && ctx.Err() == nil {
				log.Warn("freeing the disk space of the old rows failed; later compactions will free it", "err", err)
			}
			log.Info("converted the graph", "took", time.Since(began).Round(time.Millisecond))
			return
		}
		if err != nil && !failing && ctx.Err() == nil {
			log.Warn("converting the graph failed; trying again", "err", err)
		}
		if failing = err != nil; failing {
			retry.Sleep(ctx, convertPause)
		}
	}
}

// freeUnpacked makes the last step durable, and frees the disk space of the rows that it has deleted. A store that gets
// few events would do neither for a long time.
func (s *Store) freeUnpacked(ctx context.Context) error {
	if err := s.flush(); err != nil {
		return err
	}
	for _, prefix := range unpackedPrefixes {
		if err := s.db.Compact(ctx, prefix, prefixEnd(prefix), false); err != nil {
			return err
		}
	}
	return nil
}

// Converting reports whether some rows still have an earlier format. The store converts them in the background.
func (s *Store) Converting() bool {
	s.views.Lock()
	defer s.views.Unlock()
	return s.newest == nil || s.newest.unpacked != nil
}
