package usage

import (
	"context"
	"hash/crc32"
	"slices"
	"strings"
	"time"

	"headwater/graph"
	"headwater/graph/codec"
	"headwater/graph/view"
	"headwater/ingest"
)

// A Count sums up the reads of a data store.
type Count struct {
	// Reads counts queries. Of Partial among them, not all columns are known.
	Reads, Partial int
	// Last is the time of the last one, in nanoseconds since 1970.
	Last int64
	// Users has the hashes of their users, sorted; at most MaxUsers for a day.
	Users []uint32
	// Columns are sorted by their paths, which are in lower case.
	Columns []ColumnCount
}

// A ColumnCount counts the queries that have read a column.
type ColumnCount struct {
	Path  string
	Reads int
}

// The limits of the count of a day.
const (
	MaxUsers   = 1000
	maxColumns = 2000
)

func codeCount(c *codec.Coder, v *Count) {
	c.Int(&v.Reads)
	c.Int(&v.Partial)
	c.Int64(&v.Last)
	codec.List(c, &v.Users, 1, codec.Small[uint32])
	codec.List(c, &v.Columns, 2, func(c *codec.Coder, column *ColumnCount) {
		c.String(&column.Path)
		c.Int(&column.Reads)
	})
}

// Add adds another count.
func (c *Count) Add(o *Count) {
	c.Reads, c.Partial, c.Last = c.Reads+o.Reads, c.Partial+o.Partial, max(c.Last, o.Last)
	for _, user := range o.Users {
		if i, found := slices.BinarySearch(c.Users, user); !found {
			c.Users = slices.Insert(c.Users, i, user)
		}
	}
	for _, column := range o.Columns {
		i, found := slices.BinarySearchFunc(c.Columns, column.Path, func(c ColumnCount, path string) int { return strings.Compare(c.Path, path) })
		if !found {
			c.Columns = slices.Insert(c.Columns, i, ColumnCount{Path: column.Path})
		}
		c.Columns[i].Reads += column.Reads
	}
}

// Cover records that a log covers a namespace at a time, so that a table without reads was not read.
func Cover(s ingest.State, namespace string, at time.Time) {
	if key := ingest.DayKey(logPrefix, at) + namespace; s.Get(key) == nil {
		s.Set(key, []byte{1})
	}
}

// Record counts a read, and reports whether it is the table's first on that day.
func Record(s ingest.State, r *Read) (first bool) {
	key := ingest.DayKey(tablePrefix, r.Time) + idKey(r.Table)
	stored := s.Get(key)
	var count Count
	if stored != nil {
		count, _ = graph.Decode(stored, "count", codeCount) // a damaged one begins again; queries report it until then
	}
	one := Count{Reads: 1, Last: r.Time.UnixNano()}
	if r.User != "" && len(count.Users) < MaxUsers {
		one.Users = []uint32{crc32.ChecksumIEEE([]byte(strings.ToLower(r.User)))}
	}
	if r.Partial || len(count.Columns) > maxColumns {
		one.Partial = 1
	}
	if len(count.Columns) <= maxColumns {
		one.Columns = make([]ColumnCount, len(r.Columns))
		for i, path := range r.Columns {
			one.Columns[i] = ColumnCount{path, 1}
		}
	}
	count.Add(&one)
	s.Set(key, graph.Encode(make([]byte, 0, len(stored)+16), &count, codeCount))
	return stored == nil
}

func (s *Store) counts(q *Question, days []time.Time, a *Answer) error {
	keys := idKeys(q.Names)
	for _, t := range days {
		date := t.Format(time.DateOnly)
		if slices.ContainsFunc(q.Names, func(n graph.Name) bool { return s.State.Get(ingest.DayKey(logPrefix, t)+n.Namespace) != nil }) {
			a.day(date)
		}
		for _, key := range keys {
			if stored := s.State.Get(ingest.DayKey(tablePrefix, t) + key); stored != nil {
				count, err := graph.Decode(stored, "count", codeCount)
				if err != nil {
					return err
				}
				a.day(date).Add(&count)
			}
		}
	}
	return nil
}

// A View counts the queries that a database has answered from a materialized view.
type View struct {
	Name    graph.Name
	Queries int
	// Last is the time of the last one, in nanoseconds since 1970.
	Last int64
}

func codeView(c *codec.Coder, v *View) {
	graph.CodeName(c, &v.Name)
	c.Int(&v.Queries)
	c.Int64(&v.Last)
}

// RecordView counts that a materialized view was chosen for a query.
func RecordView(s ingest.State, name graph.Name, at time.Time) {
	key := ingest.DayKey(viewPrefix, at) + idKey(name)
	var v View
	if stored := s.Get(key); stored != nil {
		v, _ = graph.Decode(stored, "view", codeView) // a damaged one begins again
	}
	s.Set(key, graph.Encode(nil, &View{name, v.Queries + 1, max(v.Last, at.UnixNano())}, codeView))
}

// views lists the materialized views that were chosen, and those of the graph that were not, although a log covers them.
func (s *Store) views(ctx context.Context, days []time.Time, a *Answer) error {
	byID, namespaces := map[string]View{}, map[string]bool{}
	for _, t := range days {
		if err := s.scan(ctx, ingest.DayKey(viewPrefix, t), func(id string, value []byte) error {
			v, err := graph.Decode(value, "view", codeView)
			byID[id] = View{v.Name, v.Queries + byID[id].Queries, max(v.Last, byID[id].Last)}
			namespaces[v.Name.Namespace] = true
			return err
		}); err != nil {
			return err
		}
	}
	for namespace := range namespaces {
		page, err := s.Graph.Search(ctx, view.SearchQuery{DataStores: true, Namespace: namespace, Type: "MATERIALIZED_VIEW", Limit: MaxList})
		if err != nil {
			return err
		}
		a.Cut = a.Cut || page.Next != ""
		if _, err := s.Graph.Nodes(ctx, page.IDs, view.WantBrief, func(n view.Node) error {
			if id := idKey(n.Name); byID[id].Queries == 0 {
				byID[id] = View{Name: n.Name}
			}
			return nil
		}); err != nil {
			return err
		}
	}
	for _, v := range byID {
		a.Views = append(a.Views, v)
	}
	return nil
}
