package plan

import (
	"cmp"
	"fmt"
	"hash/crc64"
	"slices"

	"headwater/graph"
	"headwater/graph/codec"
	"headwater/internal/jobs/variation"
)

// The archive of a record is a set of numbered rows. The first are pages of runs, oldest first. The others are
// markers, one for each run ID, parent, part and content in these pages. A few look-ups thus show whether a delta has
// anything to do with an archived run.

// An ArchiveReader is a store that keeps the older runs of long records apart. Its methods return nil for a row that
// does not exist.
type ArchiveReader interface {
	// ArchiveRow returns the value of an ArchiveEdit.
	ArchiveRow(k graph.Key, row uint64) ([]byte, error)
	// Part returns the binary form of a part.
	Part(k graph.Key, hash uint64) ([]byte, error)
}

// An ArchiveEdit replaces a row in the archive of a record, or removes the row if Value is nil.
type ArchiveEdit struct {
	Key   graph.Key
	Row   uint64
	Value []byte
}

const (
	// pageRuns is the most runs that a page holds.
	pageRuns = 256
	// markerBit sets the rows of markers apart from those of pages.
	markerBit = 1 << 63
)

// markerValue is the value of every marker.
var markerValue = []byte{1}

// A page has the runs and the ended spans in one row of an archive, or in several together.
type page struct {
	runs  []Run
	spans []graph.VariantSpan
}

func codePage(c *codec.Coder, p *page) {
	codeRuns(c, &p.runs)
	if len(p.spans) > 0 || c.Decoding() && len(c.Buffer()) > 0 {
		v := &graph.Variation{Spans: p.spans}
		graph.CodeVariation(c, &v)
		p.spans = v.Spans
	}
}

func codeRuns(c *codec.Coder, runs *[]Run) {
	before := &Run{}
	codec.List(c, runs, 1, func(c *codec.Coder, r *Run) {
		codeRun(c, r, before)
		before = r
	})
}

// Whole returns the record with its archived runs, given a function that reads the rows of its archive.
func (r *Record) Whole(read func(row uint64) ([]byte, error)) (Record, error) {
	if !r.IsHead() {
		return *r, nil
	}
	archived, err := r.readPages(read)
	if err != nil {
		return Record{}, err
	}
	return r.with(archived), nil
}

// readPages returns all that the archive of a head has.
func (r *Record) readPages(read func(row uint64) ([]byte, error)) (all page, _ error) {
	var runs [][]Run
	for row := range uint64(r.Archived.Pages) {
		b, err := read(row)
		if err != nil {
			return page{}, err
		}
		p, err := graph.Decode(b, "page of runs", codePage)
		if err != nil {
			return page{}, fmt.Errorf("read the older runs of %s: %w", r.Subject, err)
		}
		runs, all.spans = append(runs, p.runs), append(all.spans, p.spans...)
	}

	// The list leaves room for the runs of the head.
	own := r.Runs[r.copies():]
	all.runs = slices.Concat(append(runs, own)...)
	all.runs = all.runs[:len(all.runs)-len(own)]
	return all, nil
}

// with returns the whole record of a head, given the result of readPages.
func (r *Record) with(archived page) Record {
	whole := *r
	whole.Runs, whole.Archived = append(archived.runs, r.Runs[r.copies():]...), Archived{}
	whole.Variation = variation.Join(archived.spans, r.Variation)
	return whole
}

// hashRunID returns the hash in the marker of a run's ID, or 0 if it has none.
func hashRunID(id string) uint64 {
	if id == "" {
		return 0
	}
	return crc64.Checksum([]byte(id), shapeTable)
}

// hashPart returns the hash in the marker of a part. Several parts may fold to a content that is not stored as one, so
// it differs from the hash of an equal content.
func hashPart(hash uint64) uint64 { return ^hash }

// markersOf returns the rows of the markers of some runs, sorted.
func markersOf(runs []Run) (rows []uint64) {
	add := func(hash uint64) {
		if hash != 0 {
			rows = append(rows, hash|markerBit)
		}
	}
	for i := range runs {
		run := &runs[i]
		add(hashRunID(run.ID))
		add(run.Parent)
		add(run.ContentHash)
		for _, p := range run.Parts {
			add(hashPart(p.Hash))
		}
	}
	slices.Sort(rows)
	return slices.Compact(rows)
}

// An archive is that of one record as a State sees it: the stored rows, with the changes that have been planned.
type archive struct {
	key graph.Key
	// store is nil if the store keeps whole records. The archive then only exists in memory.
	store ArchiveReader
	// rows has those that have been read or changed, and edits the changes that no batch has yet.
	rows  map[uint64][]byte
	edits []ArchiveEdit
	pages int
	// restored has what was archived while the state has the whole record, in which it may have changed since.
	restored page
	// streak counts the deltas since the whole record was last needed.
	streak int
	// shared is the record that all refreshes of the current batch point to, or nil if there are none.
	shared *Record
}

func (a *archive) read(row uint64) (value []byte, err error) {
	value, known := a.rows[row]
	if known || a.store == nil {
		return value, nil
	}
	if value, err = a.store.ArchiveRow(a.key, row); err == nil {
		a.rows[row] = value
	}
	return value, err
}

func (a *archive) write(row uint64, value []byte) {
	a.rows[row] = value
	if a.store != nil {
		a.edits = append(a.edits, ArchiveEdit{a.key, row, value})
	}
}

// has reports whether any of some hashes has a marker.
func (a *archive) has(hashes ...uint64) (bool, error) {
	for _, hash := range hashes {
		if hash == 0 {
			continue
		}
		if value, err := a.read(hash | markerBit); value != nil || err != nil {
			return value != nil, err
		}
	}
	return false, nil
}

// without returns what a page has beyond another. ok is false if it lacks or has changed anything of the other.
func (p page) without(old page) (rest page, ok bool) {
	if len(old.runs) > len(p.runs) || !sameRuns(old.runs, p.runs[:len(old.runs)]) {
		return page{}, false
	}
	rest.runs = p.runs[len(old.runs):]
	unmatched := slices.SortedFunc(slices.Values(old.spans), variation.Compare)
	for _, span := range p.spans {
		if len(unmatched) > 0 && sameSpan(unmatched[0], span) {
			unmatched = unmatched[1:]
		} else {
			rest.spans = append(rest.spans, span)
		}
	}
	return rest, len(unmatched) == 0
}

func sameSpan(a, b graph.VariantSpan) bool {
	return a.Shape == b.Shape && a.From == b.From && a.To == b.To && a.Without.Equal(b.Without)
}

// put archives what lies before a cut. That of a head is added, and that of a whole record replaces all.
func (a *archive) put(p page) {
	old := a.restored.runs
	if rest, ok := p.without(a.restored); ok {
		old, p = nil, rest
	}
	a.restored = page{}
	for ; len(old) > 0 && a.pages > 0; a.pages-- {
		a.write(uint64(a.pages-1), nil)
	}

	addPage := func(p page) {
		a.write(uint64(a.pages), graph.Encode(nil, &p, codePage))
		a.pages++
	}
	for runs := range slices.Chunk(p.runs, pageRuns) {
		addPage(page{runs: runs})
	}
	if len(p.spans) > 0 {
		addPage(page{spans: p.spans})
	}
	difference(markersOf(old), markersOf(p.runs), cmp.Compare[uint64], func(row uint64, isNew bool) {
		if isNew {
			a.write(row, markerValue)
		} else {
			a.write(row, nil)
		}
	})
}
