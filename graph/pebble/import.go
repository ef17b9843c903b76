package pebble

import (
	"context"
	"encoding/binary"
	"errors"
	"fmt"
	"iter"
	"math"

	"github.com/cockroachdb/pebble/v2"

	"headwater/graph"
	"headwater/graph/plan"
)

// metaImport has the number of chunks that have been imported, or importDone, followed by the ID of their dump.
var metaImport = append(inSpace(spaceMeta), "import"...)

const importDone = math.MaxUint64

// importProgress returns the contents of metaImport. id is empty if nothing was imported.
func (s *Store) importProgress() (id string, chunks uint64, err error) {
	b, err := s.get(metaImport)
	if err != nil || len(b) < 8 {
		return "", 0, err
	}
	return string(b[8:]), binary.BigEndian.Uint64(b), nil
}

// checkImport returns an error if an import was interrupted, unless the store is opened to continue it.
func (s *Store) checkImport() error {
	id, chunks, err := s.importProgress()
	if err == nil && id != "" && chunks != importDone && !s.opts.Import {
		return errors.New("it has only a part of a graph, since a restore was interrupted: run that again")
	}
	return err
}

// Import fills an empty store with the chunks of a [Dump] and gives it the dump's mark. The store must have been opened with
// Options.Import. id identifies the dump. If Import is interrupted, even by a crash, a call with the same id continues it.
func (s *Store) Import(ctx context.Context, id string, mark graph.Mark, chunks iter.Seq2[[]byte, error]) error {
	begun, done, err := s.importProgress()
	switch {
	case err != nil:
		return err
	case !s.opts.Import || id == "":
		return errors.New("import a graph: it needs Options.Import and an id")
	case begun == id && done == importDone:
		return nil
	case begun != id && (begun != "" || s.mark != graph.Mark{}):
		return errors.New("import a graph: the store is not empty")
	}
	setProgress := func(a *applier, n uint64) {
		a.set(append(a.newKey(spaceMeta), metaImport[1:]...), append(key(nil).u64(n), id...)...)
	}
	var n uint64
	for chunk, err := range chunks {
		if err != nil {
			return err
		}
		if n++; n <= done {
			continue
		}
		var c importedChunk
		if err := eachWrite(chunk, c.add); err != nil {
			return fmt.Errorf("import chunk %d: %w", n, err)
		}
		if err := s.rewrite(ctx, c.batch, func(a *applier) error {
			setProgress(a, n)
			return c.write(a)
		}); err != nil {
			return fmt.Errorf("import chunk %d: %w", n, err)
		}
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	if err := s.apply(ctx, plan.Batch{Mark: mark}, func(a *applier) error {
		setProgress(a, importDone)
		return nil
	}); err != nil {
		return err
	}
	return s.flush()
}

// An importedChunk is a chunk of a dump, decoded.
type importedChunk struct {
	batch plan.Batch
	parts map[uint64][]byte // of the record that follows
	// The rest has no place in a batch.
	names        []graph.Name
	observations []Observation
	changeLog    [][2][]byte // keys and values, also of the edits of the change stream
}

// add decodes one row.
func (c *importedChunk) add(_ pebble.InternalKeyKind, k, v []byte) error {
	id, rest := cutID(k[1:])
	switch space := k[0]; {
	case space == spacePart && len(rest) > 8:
		if c.parts == nil {
			c.parts = map[uint64][]byte{}
		}
		c.parts[binary.BigEndian.Uint64(rest[len(rest)-8:])] = v
	case space == spaceRecord:
		record, err := plan.DecodeRecord(v)
		if err != nil {
			return err
		}
		p, err := plan.Restore(plan.NewContribution(record, c.parts))
		c.batch.Add(p)
		c.parts = nil
		return err
	case space == spaceName:
		n, err := graph.DecodeName(v)
		c.names = append(c.names, n)
		return err
	case space == spaceObserved && len(v) > 8:
		c.observations = append(c.observations, Observation{id, string(rest), int64(binary.BigEndian.Uint64(v)), v[8:]})
	case space == spacePartition && len(v) == 8:
		c.observations = append(c.observations, Observation{id, string(rest), int64(binary.BigEndian.Uint64(v)), nil})
	case space == spaceDeletions:
		deletions, err := plan.DecodeDeletions(v)
		c.batch.Changes = append(c.batch.Changes, plan.Change{Deletions: []plan.DeletionsEdit{{Node: id, Deletions: deletions}}})
		return err
	case (space == spaceChange || space == spaceEdits) && len(k) == 9:
		c.changeLog = append(c.changeLog, [2][]byte{k, v})
	case space == spaceStream && len(k) == 9:
		c.batch.Stream = append(c.batch.Stream, plan.StreamEntry{Sequence: binary.BigEndian.Uint64(k[1:]), Value: v})
	default:
		return fmt.Errorf("row of space %q with a key of %d bytes: %w", space, len(k), graph.ErrFormat)
	}
	return nil
}

// write writes what is not in the batch, after the batch.
func (c *importedChunk) write(a *applier) error {
	for i := range c.names {
		id, known := c.names[i].ID(), len(a.newNames)
		if err := a.name(&c.names[i], id); err != nil {
			return err
		}
		if a.remote != nil && len(a.newNames) > known {
			a.dropCopy(id) // contributions come first, so none mentions this name
		}
	}
	for _, o := range c.observations {
		if a.remote != nil {
			a.noteObserved(o.Node)
			a.remote.info.Observations = append(a.remote.info.Observations, o)
			continue
		}
		k, v := o.row()
		a.set(append(a.newKey(k[0]), k[1:]...), v...)
	}
	for _, row := range c.changeLog {
		a.set(append(a.newKey(row[0][0]), row[0][1:]...), row[1]...)
	}
	return nil
}
