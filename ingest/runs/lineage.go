package runs

import (
	"cmp"
	"slices"

	"github.com/cespare/xxhash/v2"

	"headwater/graph"
	"headwater/ingest"
	"headwater/internal/jobs/runuse"
)

// maxLineageEvents is how many events of a process ReadLineage reads: five weeks of a run every five minutes.
const maxLineageEvents = 21_000

// A LineageQuery selects runs of a process.
type LineageQuery struct {
	// Oldest and Newest bound the events that are read. From and Through select the runs that overlap them.
	Oldest, Newest, From, Through int64
	// Run, unless empty, selects the run with this ID.
	Run string
	// SQL returns what the SQL of a content reads and writes.
	SQL func(subject graph.Name, c *graph.Content) (runuse.Set, error)
}

// ReadLineage returns runs of a process with their Uses, or nil if it has no runs at all.
func ReadLineage(s ingest.StateReader, id graph.ID, q LineageQuery) (*History, error) {
	events, cut, err := readEvents(s, id, q.Oldest, q.Newest, maxLineageEvents)
	if err != nil || len(events) == 0 {
		return nil, err
	}
	h := &History{}
	h.addEvents(id.Kind(), events)
	h.Runs = slices.DeleteFunc(h.Runs, func(r Run) bool {
		return r.Start > q.Through || r.End != 0 && r.End < q.From || q.Run != "" && r.ID != q.Run
	})
	l := lineageReader{LineageQuery: q, state: s, process: id, known: map[string]*runuse.Set{}}
	for i := range h.Runs {
		if h.Runs[i].Uses, err = l.usesOf(&h.Runs[i]); err != nil {
			return nil, err
		}
	}
	h.sort()
	h.joinEnds()
	return &History{Runs: h.Runs, Cut: cut && events[0].time > q.From}, nil
}

type lineageReader struct {
	LineageQuery
	state   ingest.StateReader
	process graph.ID
	// known caches the results of usesOf by the run's reports, which most runs share.
	known map[string]*runuse.Set
}

// A storedReport is a report in binary form, with a time in its week.
type storedReport struct {
	week  int64
	value []byte
}

// usesOf returns what the events of a run name, or nil if that is nothing.
func (l *lineageReader) usesOf(r *Run) (_ *runuse.Set, err error) {
	var reports []storedReport
	var key string
	for t := r.Start / week * week; t <= cmp.Or(r.End, l.Newest); t += week {
		prefix := lineageKey(t, reportKeys, l.process) + hashKey(xxhash.Sum64String(r.ID))
		l.state.Scan(prefix, prefix+afterEvents, func(_ string, value []byte) bool {
			reports, key = append(reports, storedReport{t, slices.Clone(value)}), key+string(value)
			return len(reports) <= maxReports
		})
	}
	if len(reports) > 0 && l.known[key] == nil {
		l.known[key], err = l.fold(reports)
	}
	return l.known[key], err
}

// maxReports is how many different events of one run are read.
const maxReports = 500

// fold adds up the reports of one run.
func (l *lineageReader) fold(reports []storedReport) (*runuse.Set, error) {
	uses := &runuse.Set{Partial: len(reports) > maxReports}
	var subject graph.Name
	var contents []*graph.Content
	for _, stored := range reports {
		r, err := graph.Decode(stored.value, "report of a run", codeReport)
		if err != nil {
			return nil, err
		}
		value := l.state.Get(lineageKey(stored.week, shapeKeys, l.process) + hashKey(r.shape))
		if value == nil { // its week has just expired
			uses.Partial = true
			continue
		}
		s, err := graph.Decode(value, "shape of a run", codeShape)
		if err != nil {
			return nil, err
		}
		c, err := graph.DecodeContent(s.content)
		if err != nil {
			return nil, err
		}
		c.SQL = fillDates(c.SQL, r.dates)
		subject, contents = s.subject, append(contents, &c)
		uses = uses.With(r.uses(&c, s.origin))
	}

	// One event may have the SQL, and another the data stores that its tables refer to.
	whole, analyzed := graph.Fold(contents...), map[string]bool{"": true}
	for _, c := range contents {
		if analyzed[c.SQL] {
			continue
		}
		analyzed[c.SQL], c.Reads, c.Writes = true, whole.Reads, whole.Writes
		bySQL, err := l.SQL(subject, c)
		if err != nil {
			return nil, err
		}
		uses = uses.With(&bySQL)
	}
	return uses, nil
}

// uses returns the data stores of the report's content, with their partitions.
func (r *report) uses(c *graph.Content, origin string) *runuse.Set {
	read, written := map[graph.ID][]string{}, map[graph.ID][]string{}
	for _, p := range r.partitions {
		read[p.store], written[p.store] = append(read[p.store], p.read...), append(written[p.store], p.written...)
	}
	uses := &runuse.Set{Systems: []string{graph.System(origin)}}
	for _, d := range c.Reads {
		uses.Reads = append(uses.Reads, runuse.Use{Name: d.Name, Partitions: read[d.Name.ID()]})
	}
	for _, d := range c.Writes {
		use := runuse.Use{Name: d.Name, Partitions: written[d.Name.ID()]}
		switch d.Lifecycle {
		case graph.LifecycleDrop:
			continue
		case "OVERWRITE", "CREATE", "TRUNCATE", graph.LifecycleRecreate:
			use.Mode = runuse.Replaces
		case "ALTER":
			use.Mode = runuse.Adds
		}
		uses.Writes = append(uses.Writes, use)
	}
	return uses
}
