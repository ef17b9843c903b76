package temporary

import (
	"cmp"
	"slices"
	"time"

	"headwater/graph"
	"headwater/graph/codec"
	"headwater/ingest"
)

// keyPrefix precedes the day on which a key was last used. Then follows t and the ID of a table, or r and a run.
const keyPrefix = "temporary/"

// keptDays is for how many days after its last use a table is remembered.
const keptDays = 2

// Expire is the ingest.Expiry of temporary tables.
func Expire(s ingest.State, now time.Time) ingest.Expired {
	ingest.ExpireDays(s, keyPrefix, now.AddDate(0, 0, -keptDays))
	return ingest.Expired{}
}

// A memory is the state on one day.
type memory struct {
	state ingest.State
	// days are the prefixes of keys, today's first.
	days [keptDays + 1]string
}

func newMemory(s ingest.State, now time.Time) memory {
	m := memory{state: s}
	for age := range m.days {
		m.days[age] = ingest.DayKey(keyPrefix, now.AddDate(0, 0, -age))
	}
	return m
}

// get returns a value, and moves it to today.
func (m *memory) get(key string) []byte {
	for age, day := range m.days {
		if value := m.state.Get(day + key); value != nil {
			if age > 0 {
				m.state.Set(day+key, nil)
				m.set(key, value)
			}
			return value
		}
	}
	return nil
}

func (m *memory) set(key string, value []byte) { m.state.Set(m.days[0]+key, value) }

// A table is what is remembered of the temporary tables that have had one name.
type table struct {
	// writes are sorted by time. The only output of each has all its sources, or is dropped.
	writes []graph.Delta
	// waiting are reports that have read it before the write was known.
	waiting []graph.Delta
}

// maxReports limits the writes and the waiting reports of a table. The oldest give way.
const maxReports = 200

func codeTable(c *codec.Coder, t *table) {
	codeDelta := func(c *codec.Coder, d *graph.Delta) {
		var encoded []byte
		if !c.Decoding() {
			encoded = graph.AppendDelta(nil, d)
		}
		if c.Bytes(&encoded); c.Decoding() {
			var err error
			if *d, err = graph.DecodeDelta(encoded); err != nil {
				c.Fail()
			}
			*d = unsealed(*d)
		}
	}
	codec.List(c, &t.writes, 1, codeDelta)
	codec.List(c, &t.waiting, 1, codeDelta)
}

// unsealed returns a copy of a report that may be changed.
func unsealed(d graph.Delta) graph.Delta {
	return graph.Delta{
		Subject: d.Subject, Origin: d.Origin, Run: d.Run, ParentRun: d.ParentRun, State: d.State, Time: d.Time,
		Content: d.Content, Observed: d.Observed,
	}
}

func tableKey(name graph.Name) string {
	id := name.ID()
	return "t" + string(id.Bytes())
}

// isTableKey reports whether a whole key of the state is that of a table.
func isTableKey(key string) bool { return key[len(keyPrefix+"20060102/")] == 't' }

// table returns what is remembered of a table. If that is damaged it is nothing, and its readers are marked as incomplete.
func (m *memory) table(name graph.Name) table {
	if stored := m.get(tableKey(name)); stored != nil {
		if t, err := graph.Decode(stored, "temporary table", codeTable); err == nil {
			return t
		}
	}
	return table{}
}

func (m *memory) setTable(name graph.Name, t table) {
	t.writes, t.waiting = t.writes[max(0, len(t.writes)-maxReports):], t.waiting[max(0, len(t.waiting)-maxReports):]
	m.set(tableKey(name), graph.Encode(nil, &t, codeTable))
}

// maxLifetime is for how long before a write the rows of another process count as being in the same table.
const maxLifetime = int64(24 * time.Hour)

// add adds a write or a drop. It replaces an earlier event of its run.
func (t *table) add(d graph.Delta) {
	t.writes = slices.DeleteFunc(t.writes, func(old graph.Delta) bool {
		return old.Key() == d.Key() && old.Run == d.Run && (d.Run != "" || old.Time == d.Time) || old.Time < d.Time-2*maxLifetime
	})
	if d.State != graph.Failed && d.State != graph.Aborted {
		t.writes = append(t.writes, d)
		slices.SortStableFunc(t.writes, func(a, b graph.Delta) int { return cmp.Compare(a.Time, b.Time) })
	}
}

// instant is more than the nanoseconds that are added to a report to order what follows from it.
const instant = int64(time.Microsecond)

// at returns the writes whose rows the table had at a time: those since it was last dropped or replaced, and of each process only
// the last run.
func (t *table) at(time int64) (writes []graph.Delta) {
	for _, d := range slices.Backward(t.writes) {
		lifecycle := d.Content.Writes[0].Lifecycle
		switch {
		case d.Time > time || d.Time > time-instant && lifecycle == graph.LifecycleDrop:
			continue
		case lifecycle == graph.LifecycleDrop || len(writes) > 0 && d.Time < writes[0].Time-maxLifetime:
			return writes
		case !slices.ContainsFunc(writes, func(later graph.Delta) bool {
			return later.Key() == d.Key() && (d.ParentRun == "" || later.ParentRun != d.ParentRun)
		}):
			writes = append(writes, d)
		}
		if lifecycle == "CREATE" || lifecycle == "OVERWRITE" || lifecycle == "TRUNCATE" || lifecycle == graph.LifecycleRecreate {
			break
		}
	}
	return writes
}

// columns returns the columns of the table at a time, as far as they are known.
func (t *table) columns(time int64) (paths []string) {
	for _, d := range t.at(time) {
		w := &d.Content.Writes[0]
		if len(w.Facts.Schema()) > len(paths) {
			paths = paths[:0]
			for _, f := range w.Facts.Columns {
				paths = append(paths, f.Path)
			}
		}
	}
	return paths
}
