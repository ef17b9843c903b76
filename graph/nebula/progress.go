package nebula

import (
	"cmp"
	"context"
	"encoding/binary"
	"fmt"
	"math/rand/v2"
	"slices"

	"headwater/graph"
)

// rowLayout is the version of the rows' format.
const rowLayout = graph.FormatVersion<<8 | 3

// verticesByPartition returns a vertex in each partition, in order. near has eight bytes, and their IDs resemble it. NebulaGraph
// takes an ID of eight bytes for a little-endian number, and the remainder of that for the partition.
func verticesByPartition(near string, parts int) []string {
	base := binary.LittleEndian.Uint64([]byte(near))
	base -= base % uint64(parts)
	vids := make([]string, parts)
	for i := range vids {
		vids[i] = string(binary.LittleEndian.AppendUint64(nil, base+uint64(i)))
	}
	return vids
}

// anchors returns the vertices at which the progress of each partition is stored.
func anchors(parts int) []string { return verticesByPartition("a_anchor", parts) }

// A position is the state of a space after a batch.
type position struct {
	// batch is the ordinal, or fenceBatch.
	batch int64
	// journal lists the chunks from which the directory can be rebuilt.
	journal string
	// sessions are those of the writer, which the next one ends.
	sessions sessionList
}

// fenceBatch is the batch of a writer that has only announced itself, to stop the one before.
const fenceBatch = -1

// A progress is what a writer has recorded in one partition. A partition keeps writes in order and can only lose the newest, so it
// has all rows that were sent before its progress.
type progress struct {
	position
	// writer is the rank of the edge: a counter in the upper half, and a random lower half in case two processes take the same.
	// The highest in the space is that of its owner.
	writer         int64
	part           int
	folder, region string
	layout         int64
}

// nextWriter returns a number for the writer after one.
func nextWriter(after int64) int64 { return (after>>32+1)<<32 | int64(rand.Uint32()) }

// progressStatement returns the statement that records a position of the current writer in all partitions.
func (e *engine) progressStatement(at *position) string {
	sessions := at.sessions.String()
	var w statementWriter
	for i, anchor := range e.pool.anchors {
		w.row(insertHeads[progressTable], edgeText(anchor, anchor, e.writer.Load()), number(int64(i)), text(e.dir.ID),
			text(e.opts.Region), number(rowLayout), text(at.journal), text(sessions), number(at.batch))
	}
	return joinTexts(w.statements())
}

// joinTexts joins statements without parameters.
func joinTexts(statements []statement) (text string) {
	for i, s := range statements {
		if i > 0 {
			text += "; "
		}
		text += s.Text
	}
	return text
}

// A survey is the progress of all writers in all partitions.
type survey struct {
	rows []progress // the newest writer first
	// parts has the newest position of each partition. It is the zero value if the partition has none.
	parts []progress
}

// survey reads the progress.
func (e *engine) survey(ctx context.Context) (s survey, err error) {
	rs, err := e.pool.run(ctx, tables[progressTable].probe(e.pool.anchors), nil)
	if err != nil {
		return s, fmt.Errorf("read the progress of the space: %w", err)
	}
	for _, row := range rs.GetRows() {
		v := row.Values[2:]
		p := progress{writer: v[0].GetIVal(), part: int(v[1].GetIVal()), folder: string(v[2].GetSVal()),
			region: string(v[3].GetSVal()), layout: v[4].GetIVal(), position: position{journal: string(v[5].GetSVal()), batch: v[7].GetIVal()}}
		p.sessions, err = parseSessionList(v[6].GetSVal())
		if err != nil || p.part < 0 || p.part >= len(e.pool.anchors) {
			return s, fmt.Errorf("progress of partition %d: %w", p.part+1, graph.ErrFormat)
		}
		s.rows = append(s.rows, p)
	}
	slices.SortFunc(s.rows, func(a, b progress) int { return cmp.Compare(b.writer, a.writer) })
	s.parts = make([]progress, len(e.pool.anchors))
	for _, p := range slices.Backward(s.rows) {
		if p.batch != fenceBatch {
			s.parts[p.part] = p
		}
	}
	return s, nil
}

// owner returns a row of the newest writer, or the zero value if the space is empty.
func (s *survey) owner() progress {
	if len(s.rows) == 0 {
		return progress{}
	}
	return s.rows[0]
}

// oldest returns the progress of the partition that is furthest behind: what all of them have.
func (s *survey) oldest() progress {
	return slices.MinFunc(s.parts, func(a, b progress) int { return cmp.Or(cmp.Compare(a.batch, b.batch), cmp.Compare(b.writer, a.writer)) })
}

// newestBatch returns the last batch that any partition has.
func (s *survey) newestBatch() int64 {
	return slices.MaxFunc(s.parts, func(a, b progress) int { return cmp.Compare(a.batch, b.batch) }).batch
}

// lacks reports whether a partition is behind a position. It may have the same ordinal, but of an attempt that failed.
func (s *survey) lacks(want *position) bool {
	return want.batch > 0 && slices.ContainsFunc(s.parts, func(p progress) bool {
		return p.batch < want.batch || p.batch == want.batch && p.journal != want.journal
	})
}
