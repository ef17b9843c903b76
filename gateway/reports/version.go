package reports

import (
	"encoding/binary"
	"hash/crc32"
	"math"
	"slices"
	"strconv"

	"headwater/analysis/report"
	"headwater/internal/keysort"
	"headwater/internal/noderows"
)

// versionOf hashes the rows of a report with their positions.
func versionOf(r *report.Report) string {
	var order []uint32
	if r.Rows != nil {
		order = make([]uint32, r.Rows.Len())
	}
	for i := range order {
		order[i] = uint32(i)
	}

	// A snapshot is read much faster in the order of its nodes, which is the same on all servers.
	if rows, ok := r.Rows.(noderows.Rows); ok {
		keysort.Sort(order, func(row uint32) (uint64, uint32) {
			n, _ := rows.Key(int(row))
			return 0, uint32(n + 1)
		})
	}

	// Processors compute these two checksums much faster than a hash of 64 bits.
	const chunkSize = 256
	high, low := crc32.NewIEEE(), crc32.New(crc32.MakeTable(crc32.Castagnoli))
	var text []byte
	for chunk := range slices.Chunk(order, chunkSize) {
		text = text[:0]
		for column := range r.Columns {
			for _, row := range chunk {
				cell := r.Rows.Cell(int(row), column)
				text = append(binary.LittleEndian.AppendUint64(text, math.Float64bits(cell.Number)), cell.Text...)
			}
		}
		for _, row := range chunk {
			subject := r.Rows.Subject(int(row))
			text = binary.LittleEndian.AppendUint32(text, row)
			text = append(append(append(text, subject.Node[:]...), subject.Kind...), subject.Name...)
		}
		_, _ = high.Write(text)
		_, _ = low.Write(text)
	}
	return strconv.FormatUint(uint64(high.Sum32())<<32|uint64(low.Sum32()), 36)
}
