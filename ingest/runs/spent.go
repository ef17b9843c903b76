package runs

import (
	"cmp"
	"encoding/binary"
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"time"

	"headwater/graph"
	"headwater/graph/codec"
	"headwater/ingest"
)

// Spent sums up the runs of a process.
type Spent struct {
	// Cost is what runs or the definition of their task report. Seconds is the duration of the runs without a cost.
	Cost, Seconds float64
	// Wrote is set if a run has completed or a stream has reported, and for a data store if it has got partitions.
	Wrote bool `json:",omitempty"`
}

// afterEvents sorts after whatever follows an ID in a key: a time and a hash.
var afterEvents = strings.Repeat("\xff", 8+4+1)

// lookBack is how long before the time of a question a run may have started for its whole duration to count.
const lookBack = week

// ReadSpent returns, for each of some processes or data stores, the sum of its runs that have ended from one time through another. It reads
// the events of all IDs from the least to the greatest, in one pass for each week, so the processes should be neighbours.
func ReadSpent(s ingest.StateReader, ids []graph.ID, from, through int64) (_ []Spent, err error) {
	if len(ids) == 0 {
		return nil, nil
	}
	type key struct {
		process int
		run     string
	}
	type span struct {
		process    int
		start, end int64
		// cost is the last that was reported, at costTime.
		cost     float64
		costTime int64
	}
	processes := make(map[string]int, len(ids))
	for i, id := range ids {
		processes[string(id[:idBytes])] = i
	}
	least, greatest := slices.MinFunc(ids, graph.ID.Compare), slices.MaxFunc(ids, graph.ID.Compare)
	scan := func(prefix string, f func(process int, rest string, value []byte)) {
		s.Scan(prefix+string(least[:idBytes]), prefix+string(greatest[:idBytes])+afterEvents, func(key string, value []byte) bool {
			if i, ok := processes[key[len(prefix):][:idBytes]]; ok {
				f(i, key[len(prefix)+idBytes:], value)
			}
			return err == nil
		})
	}

	spent := make([]Spent, len(ids))
	var spans []span
	index := make(map[key]int, len(ids))
	var e event // e and c escape to the heap, so all events share them
	var c codec.Coder
	for t := max(from-lookBack, 0) / week * week; t <= through; t += week {
		scan(weekKey(t), func(process int, rest string, value []byte) {
			e, c = event{time: int64(^binary.BigEndian.Uint64([]byte(rest[:8])))}, codec.Decoder(value)
			if e.code(&c, ids[process].Kind()); !c.Done() {
				err = fmt.Errorf("an event in the history of %s: %w", ids[process], graph.ErrFormat)
			}
			wrote := len(e.partitions) > 0 || ids[process].Kind() == graph.ProcessKind && (e.state == graph.Completed || e.streaming)
			spent[process].Wrote = spent[process].Wrote || wrote && e.time >= from && e.time <= through
			if ids[process].Kind() != graph.ProcessKind {
				return
			}
			at, known := index[key{process, e.run}]
			if !known {
				at, index[key{process, e.run}] = len(spans), len(spans)
				spans = append(spans, span{process: process, start: e.time})
			}
			run := &spans[at]
			if run.start = min(run.start, e.time); e.ends() {
				run.end = max(run.end, e.time)
			}
			if e.cost != 0 && e.time >= run.costTime {
				run.cost, run.costTime = e.cost, e.time
			}
		})
	}
	defined := make([]float64, len(ids))
	scan(planPrefix, func(process int, _ string, value []byte) {
		var p storedPlan
		if json.Unmarshal(value, &p) == nil {
			defined[process] = p.Cost
		}
	})

	for _, run := range spans {
		switch cost := cmp.Or(run.cost, defined[run.process]); {
		case run.end == 0 || run.end < from || run.end > through:
		case cost > 0:
			spent[run.process].Cost += cost
		default:
			spent[run.process].Seconds += time.Duration(run.end - run.start).Seconds()
		}
	}
	return spent, err
}
