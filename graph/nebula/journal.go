package nebula

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"iter"
	"math/rand/v2"
	"slices"
	"sync"

	"github.com/klauspost/compress/zstd"

	"headwater/graph"
)

// A journal lists the blobs from which the directory can be rebuilt: the chunks of a checkpoint, and of the local writes of all
// batches since. It is stored as JSON, with the progress and in the directory. A journal is not modified.
type journal struct {
	// Batch is the last one that is included.
	Batch int64 `json:"batch"`
	// Runs are applied in order. Obsolete runs have been replaced by a checkpoint, and are being deleted.
	Runs     []chunkRun `json:"runs,omitempty"`
	Obsolete []chunkRun `json:"obsolete,omitempty"`
	// CheckpointBytes is the size of the checkpoint, and Bytes that of the batches.
	CheckpointBytes int64 `json:"checkpointBytes,omitempty"`
	Bytes           int64 `json:"bytes,omitempty"`
	// Model is the modelVersion that the progress of the model refers to, or 0 if that is not known.
	Model int64 `json:"model,omitempty"`
}

// A chunkRun is the chunks with the numbers from From to before To, of a writer or a checkpoint. No number is used twice.
type chunkRun struct {
	ID   int64 `json:"id"`
	From int64 `json:"from"`
	To   int64 `json:"to"`
}

func (r chunkRun) blob(number int64) graph.ID {
	return hashID('j', toBytes(uint64(r.ID)), toBytes(uint64(number)))
}

func (r chunkRun) blobs() (ids []graph.ID) {
	for number := r.From; number < r.To; number++ {
		ids = append(ids, r.blob(number))
	}
	return ids
}

func (j journal) String() string {
	b, _ := json.Marshal(j) // numbers can be encoded
	return string(b)
}

func parseJournal(s string) (j journal, err error) {
	if s != "" && json.Unmarshal([]byte(s), &j) != nil {
		return j, fmt.Errorf("journal %.100q: %w", s, graph.ErrFormat)
	}
	return j, nil
}

const (
	// chunkOverhead is what a chunk counts as in addition to its bytes, so that many small batches cause a checkpoint too.
	chunkOverhead = 1 << 10
	// maxRuns is the number of runs from which on a checkpoint is due. Each restart adds one.
	maxRuns = 32
	// obsoletePerBatch is the number of obsolete chunks that a batch deletes.
	obsoletePerBatch = 5000
	// chunksPerRead is the number of chunks that are read together. A large one has a megabyte.
	chunksPerRead = 32
)

// needsCheckpoint reports whether the batches take more space than a checkpoint would. So checkpoints at most double what is
// written to the journal.
func (j *journal) needsCheckpoint(least int64) bool {
	return j.Bytes > max(j.CheckpointBytes, least) || len(j.Runs) > maxRuns
}

// extendJournal sets the journal after a batch, and adds the statements that store it.
func (e *engine) extendJournal(ctx context.Context, w *statementWriter, p *writePlan, chunks [][]byte) error {
	j := e.journal
	j.Batch, j.Runs, j.Obsolete = int64(p.ordinal), slices.Clone(j.Runs), slices.Clone(j.Obsolete)
	j.Model = e.model.version.Load()
	// Only what the last batch has listed as obsolete is deleted, because a rebuild may have to go back to that batch.
	for n := 0; n < obsoletePerBatch && len(j.Obsolete) > 0; n++ {
		r := &j.Obsolete[0]
		w.delete(rowKey{table: blobTable, src: r.blob(r.From)})
		if r.From++; r.From >= r.To {
			j.Obsolete = j.Obsolete[1:]
		}
	}
	writer := e.writer.Load()
	if n := len(j.Runs); n == 0 || j.Runs[n-1].ID != writer {
		j.Runs = append(j.Runs, chunkRun{ID: writer})
	}
	for _, chunk := range chunks {
		r, compressed := &j.Runs[len(j.Runs)-1], compress(chunk)
		w.insertBlob(r.blob(r.To), compressed)
		r.To++
		j.Bytes += int64(len(compressed)) + chunkOverhead
	}
	if p.checkpoint = e.checkpoint.Load(); p.checkpoint != nil {
		whole, err := e.isWhole(ctx, p.checkpoint)
		if err != nil {
			return fmt.Errorf("check a checkpoint: %w", err)
		}
		if whole {
			j.adopt(p.checkpoint)
		} else {
			j.Obsolete = append(j.Obsolete, p.checkpoint.run)
		}
	}
	p.journal = j
	return nil
}

// A checkpoint has all rows of the directory as of a batch.
type checkpoint struct {
	run   chunkRun
	bytes int64
	// replaces is the journal as of this batch. It is nil if writing the checkpoint has failed.
	replaces *journal
}

// adopt replaces the beginning of the journal by a checkpoint.
func (j *journal) adopt(c *checkpoint) {
	replaced := c.replaces.Runs
	rest := j.Runs[len(replaced):]
	if n := len(replaced); n > 0 && j.Runs[n-1].To > replaced[n-1].To { // the writer has gone on
		rest = j.Runs[n-1:]
		rest[0].From = replaced[n-1].To
	}
	j.Runs, j.Obsolete = append([]chunkRun{c.run}, rest...), append(j.Obsolete, replaced...)
	j.CheckpointBytes, j.Bytes = c.bytes, j.Bytes-c.replaces.Bytes
}

// isWhole reports whether the space has all chunks of a checkpoint. It may have lost some since they were written.
func (e *engine) isWhole(ctx context.Context, c *checkpoint) (bool, error) {
	for ids := range slices.Chunk(c.run.blobs(), chunksPerRead) {
		rs, err := e.pool.run(ctx, findVertices(&tables[blobTable]), map[string]any{"ids": vidTexts(ids)})
		if err != nil || len(rs.GetRows()) < len(ids) {
			return false, err
		}
	}
	return c.replaces != nil, nil
}

// writeCheckpoint writes a checkpoint while batches go on, and leaves it to the next batch, which adopts or deletes it.
func (e *engine) writeCheckpoint(ctx context.Context) error {
	c := &checkpoint{run: chunkRun{ID: -rand.Int64()}} // writers are positive
	defer e.checkpoint.Store(c)
	stored, err := e.dir.Checkpoint([]byte(privateJournal), func(chunk []byte) error {
		var w statementWriter
		compressed := compress(chunk)
		w.insertBlob(c.run.blob(c.run.To), compressed)
		c.run.To++
		c.bytes += int64(len(compressed))
		return e.pool.send(ctx, w.statements()...)
	})
	if err != nil {
		return err
	}
	replaces, err := parseJournal(string(stored))
	if err == nil {
		c.replaces = &replaces
	}
	return err
}

// readJournal yields the chunks of the journal in order.
func (e *engine) readJournal(ctx context.Context) iter.Seq2[[]byte, error] {
	return func(yield func([]byte, error) bool) {
		for _, r := range e.journal.Runs {
			for ids := range slices.Chunk(r.blobs(), chunksPerRead) {
				chunks, err := e.readChunks(ctx, ids...)
				if err == nil && slices.ContainsFunc(chunks, func(c []byte) bool { return c == nil }) {
					err = errors.New("a part of the journal is missing, so the space is damaged; restore a backup into a new space")
				}
				if err != nil {
					yield(nil, err)
					return
				}
				for _, chunk := range chunks {
					if !yield(chunk, nil) {
						return
					}
				}
			}
		}
	}
}

// readChunks reads compressed blobs; those that do not exist are nil. It is for opening a store, and does not check the space.
func (e *engine) readChunks(ctx context.Context, ids ...graph.ID) ([][]byte, error) {
	chunks, err := newEngine(e.pool, tables).blobs(ctx, ids)
	for i := 0; err == nil && i < len(chunks); i++ {
		if chunks[i] != nil {
			chunks[i], err = decompress(chunks[i])
		}
	}
	return chunks, err
}

// The compressor adds a checksum. Neither fails with these options, nor starts goroutines for single buffers.
var (
	compressor = sync.OnceValue(func() *zstd.Encoder {
		w, _ := zstd.NewWriter(nil, zstd.WithEncoderLevel(zstd.SpeedFastest), zstd.WithZeroFrames(true), zstd.WithEncoderConcurrency(2),
			zstd.WithWindowSize(1<<20))
		return w
	})
	decompressor = sync.OnceValue(func() *zstd.Decoder {
		r, _ := zstd.NewReader(nil, zstd.WithDecoderConcurrency(1))
		return r
	})
)

func compress(b []byte) []byte { return appendCompressed(nil, b) }

// appendCompressed appends b as one frame. The compressor would grow the result in small steps, which takes a third of
// its time, so room for the usual size is made first.
func appendCompressed(to, b []byte) []byte {
	return compressor().EncodeAll(b, slices.Grow(to, len(b)*3/4))
}

// decompress returns a slice that is not nil, or an error.
func decompress(b []byte) ([]byte, error) {
	plain, err := decompressor().DecodeAll(b, []byte{})
	if err != nil {
		return nil, fmt.Errorf("compressed chunk: %w: %w", err, graph.ErrFormat)
	}
	return plain, nil
}
