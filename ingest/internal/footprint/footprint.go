// Package footprint limits the memory that decoded messages take until they are in the log.
package footprint

import (
	"cmp"
	"sync/atomic"

	"headwater/graph"
	"headwater/ingest"
	"headwater/internal/budget"
	"headwater/internal/columntype"
)

// About how many bytes a dataset, a source and a smaller part take in memory besides their texts.
const perDataset, perSource, perPart = 400, 128, 64

// Check returns an error if the deltas of one message exceed a limit.
func Check(deltas []graph.Delta) error {
	nodes, columns := 0, 0
	for i := range deltas {
		c := &deltas[i].Content
		nodes += 1 + len(c.Reads) + len(c.Writes) + len(c.Processes)
		for _, list := range [...][]graph.Dataset{c.Reads, c.Writes} {
			for j := range list {
				if _, err := columntype.Fields(list[j].Facts.Columns); err != nil {
					return err
				}
				n := len(list[j].Facts.Columns)
				if l := list[j].Lineage; l != nil {
					n = max(n, len(l.Columns))
				}
				columns += n
			}
		}
	}
	return cmp.Or(budget.Nodes.Check(nodes), budget.Columns.Check(columns), budget.Lineage.Check(of(deltas)))
}

// of estimates the bytes of deltas. A text that several parts share counts for each, as it does once they are encoded.
func of(deltas []graph.Delta) (n int) {
	for i := range deltas {
		c := &deltas[i].Content
		n += perDataset + len(c.SQL) + facts(&c.Facts) + datasets(c.Reads) + datasets(c.Writes)
		for j := range c.Processes {
			n += 2*perSource + name(&c.Processes[j].From) + name(&c.Processes[j].To)
		}
		for j := range deltas[i].Observed {
			n += perSource + len(deltas[i].Observed[j].Facets)
		}
	}
	return n
}

func datasets(list []graph.Dataset) (n int) {
	for i := range list {
		d := &list[i]
		n += perDataset + name(&d.Name) + facts(&d.Facts)
		if d.Lineage == nil {
			continue
		}
		n += sources(d.Lineage.Inputs)
		for _, c := range d.Lineage.Columns {
			n += perPart + len(c.Column) + sources(c.Inputs)
		}
	}
	return n
}

func sources(list []graph.Source) (n int) {
	for i := range list {
		n += perSource + name(&list[i].Name) + len(list[i].Expression)
	}
	return n
}

func facts(f *graph.Facts) (n int) {
	for i := range f.Columns {
		n += perPart + len(f.Columns[i].Path) + len(f.Columns[i].Type) + len(f.Columns[i].Description)
	}
	for i := range f.Tags {
		n += perPart + len(f.Tags[i].Name) + len(f.Tags[i].Value) + len(f.Tags[i].Column)
	}
	return n + len(f.Description)
}

func name(n *graph.Name) int { return len(n.Namespace) + len(n.Name) + len(n.Column) }

// A Batch counts by how much messages that are held together have grown in decoding. Each is within the limits of its decoder,
// but a small one may become megabytes. The zero value is ready for use, also by several goroutines.
type Batch struct{ growth atomic.Int64 }

// Add counts the result for a message of some bytes.
func (b *Batch) Add(size int, d *ingest.Decoded) {
	if growth := of(d.Deltas) - 2*size; growth > 0 {
		b.growth.Add(int64(growth))
	}
}

// Err returns an error once the batch has grown by more than a limit. No further message should be added then.
func (b *Batch) Err(limit *budget.Limit) error { return limit.Check(int(b.growth.Load())) }
