// Package journal records who has sent which reports, and when they arrived, in the state of a region's log:
//
//	sent/began                   since when arrivals are recorded; 0 if the region had no data before
//	sent/expired                 up to when they have been removed
//	sent/week/N/ TIME a          a byte for each report of the next key, which is 1 once it has been retracted
//	sent/week/N/ TIME b          the reports of one write of the log, compressed
//
// Intake adds one key for each write, in ascending order, and reads nothing. Contents and facets are stored where they
// first appear in a week, and later only as hashes. Reading therefore scans whole weeks; it is rare.
//
// The graph and the history of runs have their own copies of what they need of a content, since they look it up by job
// and the graph keeps it longer. Sharing one would save under a tenth of the disk, and cost a key for each content.
package journal

import (
	"encoding/binary"
	"strconv"
	"sync"
	"time"

	"github.com/cespare/xxhash/v2"
	"github.com/klauspost/compress/s2"

	"headwater/graph"
	"headwater/graph/codec"
	"headwater/ingest"
	"headwater/internal/cluster/undo"
)

const (
	beganKey, expiredKey, weekPrefix = "sent/began", "sent/expired", "sent/week/"
	maskSuffix, pageSuffix           = "a", "b"

	week = int64(7 * 24 * time.Hour)
	// maxStored bounds the memory for hashes to about 10 MB. Beyond it, blobs are stored again.
	maxStored = 400_000
)

func weekKey(t int64) string { return weekPrefix + strconv.FormatInt(10000+max(t, 0)/week, 10) + "/" }

func timeBytes(t int64) []byte { return binary.BigEndian.AppendUint64(nil, uint64(max(t, 0))) }

func timeKey(t int64) string { return weekKey(t) + string(timeBytes(t)) }

// A Report is a delta as it was logged.
type Report struct {
	graph.Delta
	// Sender has the system of the origin as its source, unless the report came from a named one.
	Sender undo.Sender
	// Namespace is that of the job which the report's event is about, or empty.
	Namespace string
	// Arrived and Index identify the report.
	Arrived int64
	Index   int

	// hashes has that of the content, and then those of the facets of each observation. 0 is for none.
	hashes []int64
	// page is only set while the report is being selected.
	page *page
}

// An ID identifies a report.
type ID struct {
	arrived int64
	index   int
}

// ID returns the ID of the report.
func (r *Report) ID() ID { return ID{r.Arrived, r.Index} }

// A page has the reports of one write.
type page struct {
	sender  undo.Sender
	blobs   []blob
	reports []Report
	// byHash indexes the blobs. It is nil until it is needed.
	byHash map[int64][]byte
}

type blob struct {
	hash  int64
	bytes []byte
}

func codePage(c *codec.Coder, p *page) {
	c.String(&p.sender.Client)
	c.String(&p.sender.Source)
	codec.List(c, &p.blobs, 1, func(c *codec.Coder, b *blob) {
		c.Fixed(&b.hash)
		c.Bytes(&b.bytes)
	})
	codec.List(c, &p.reports, 1, func(c *codec.Coder, r *Report) {
		graph.CodeName(c, &r.Subject)
		for _, s := range [...]*string{&r.Namespace, &r.Origin, &r.Run, &r.ParentRun} {
			c.String(s)
		}
		codec.Small(c, &r.State)
		c.Int64(&r.Time)
		codec.List(c, &r.hashes, 1, (*codec.Coder).Fixed)
		codec.List(c, &r.Observed, 1, func(c *codec.Coder, o *graph.Observation) {
			graph.CodeName(c, &o.Name)
			codec.Strings(c, &o.Partitions)
		})
		if len(r.hashes) != 1+len(r.Observed) {
			c.Fail()
		}
	})
}

// A Journal records who has sent each report to a region, and when. It is safe for concurrent use.
type Journal struct {
	began int64
	keeps func(origin string) bool

	// writing is held for reading from Record until the end of the write.
	writing sync.RWMutex

	mu sync.Mutex // guards the fields below
	// sealed is the time before which nothing arrives any more.
	sealed int64
	// last is the newest time of arrival. No two writes have the same.
	last int64
	// latestEvent is the newest time that a report has had.
	latestEvent int64
	// stored has the hashes of blobs that are durable in the week of last.
	stored   map[int64]struct{}
	hasBegun bool
}

// Open returns the journal in a state, which records the reports whose origins keeps accepts. If the state has none,
// it covers the time from began on.
func Open(s ingest.StateReader, began int64, keeps func(origin string) bool) *Journal {
	j := &Journal{began: began, keeps: keeps, stored: map[int64]struct{}{}}
	if b := s.Get(beganKey); len(b) == 8 {
		j.began, j.hasBegun = int64(binary.BigEndian.Uint64(b)), true
	}
	return j
}

// Since returns the time from which all arrivals are known. It is 0 if none is missing.
func (j *Journal) Since(s ingest.StateReader) int64 {
	if b := s.Get(expiredKey); len(b) == 8 {
		return max(j.began, int64(binary.BigEndian.Uint64(b)))
	}
	return j.began
}

// BeginWrite must precede Record, and EndWrite must follow once its transaction has been committed or has failed.
func (j *Journal) BeginWrite() { j.writing.RLock() }

// EndWrite ends what BeginWrite has begun.
func (j *Journal) EndWrite() { j.writing.RUnlock() }

// Seal waits for the writes in flight. Afterwards, no report is added with an arrival before a time.
func (j *Journal) Seal(t int64) {
	j.writing.Lock()
	defer j.writing.Unlock()
	j.mu.Lock()
	defer j.mu.Unlock()
	j.sealed = max(j.sealed, t)
}

// Record seals events, and adds their reports to a transaction. Call durable if that has been committed.
func (j *Journal) Record(s ingest.State, from undo.Sender, now int64, events [][]graph.Delta) (durable func()) {
	p := j.newPage(from, events)
	if len(p.reports) == 0 {
		return func() {}
	}

	j.mu.Lock()
	now = max(now, j.last+1, j.sealed)
	// Most blobs of earlier weeks never return, even if a replay sends all weeks on one day.
	latestEvent := max(j.latestEvent, p.reports[0].Time)
	if now/week != j.last/week || latestEvent/week != j.latestEvent/week || len(j.stored) > maxStored {
		j.stored = map[int64]struct{}{}
	}
	j.last, j.latestEvent = now, latestEvent
	stored, fresh, size := j.stored, p.blobs[:0], 0
	for _, b := range p.blobs {
		if _, ok := stored[b.hash]; !ok {
			fresh, size = append(fresh, b), size+len(b.bytes)
		}
	}
	if !j.hasBegun {
		s.Set(beganKey, timeBytes(j.began))
	}
	j.mu.Unlock()

	const usualReport = 256 // bytes
	p.blobs = fresh
	encoded := graph.Encode(make([]byte, 0, size+usualReport*len(p.reports)), &p, codePage)
	//lint:ignore SA1019 the stored format uses S2
	s.Set(timeKey(now)+pageSuffix, s2.Encode(nil, encoded))
	return func() {
		j.mu.Lock()
		defer j.mu.Unlock()
		j.hasBegun = true
		for _, b := range fresh {
			stored[b.hash] = struct{}{}
		}
	}
}

// newPage returns the page of some events, with each of their blobs once.
func (j *Journal) newPage(from undo.Sender, events [][]graph.Delta) page {
	p := page{sender: from, reports: make([]Report, 0, len(events))}
	seen := map[uint64]bool{}
	add := func(bytes []byte, hash uint64) int64 {
		if hash == 0 || len(bytes) == 0 {
			return 0
		}
		if !seen[hash] {
			seen[hash], p.blobs = true, append(p.blobs, blob{int64(hash), bytes})
		}
		return int64(hash)
	}
	for _, deltas := range events {
		for i := range deltas {
			d := &deltas[i]
			if d.Task != graph.Report || !j.keeps(d.Origin) {
				continue
			}
			hashes := append(make([]int64, 0, 1+len(d.Observed)), add(d.Seal()))
			for _, o := range d.Observed {
				hashes = append(hashes, add(o.Facets, xxhash.Sum64(o.Facets)))
			}
			p.reports = append(p.reports, Report{Delta: *d, Namespace: jobNamespace(d, deltas), hashes: hashes})
		}
	}
	return p
}

// jobNamespace returns the namespace of a delta's job, or else that of the first job in its event.
func jobNamespace(d *graph.Delta, event []graph.Delta) string {
	for i := 0; d.Subject.Kind != graph.ProcessKind; i++ {
		if i == len(event) {
			return ""
		}
		d = &event[i]
	}
	return d.Subject.Namespace
}

// Expire removes the weeks that have ended by a time.
func Expire(s ingest.State, t int64) {
	s.Scan(weekPrefix, weekKey(t), func(string, []byte) bool {
		s.DeleteRange(weekPrefix, weekKey(t))
		s.Set(expiredKey, timeBytes(t/week*week))
		return false
	})
}
