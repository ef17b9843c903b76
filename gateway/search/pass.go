package search

import (
	"context"
	"math"
	"slices"

	"headwater/graph"
)

// The order of kinds of nodes among equal scores.
const (
	dataStoresFirst = iota
	columnsSecond
	processesLast
)

// matches says how each entry, or each column, matches a query. Millions of them do so in only a few different ways, which are numbered.
// So each combination is scored once.
type matches struct {
	// of has the number of the way for each. Way 0 has no term.
	of      []uint32
	ways    []candidate
	numbers map[candidate]uint32
	// next has for each way the ways that it becomes with hits in the name, and in the description. 0 is not known yet.
	next [][2]uint32
	hits hits
}

func newMatches(n int) *matches {
	return &matches{of: make([]uint32, n), ways: []candidate{{}}, numbers: map[candidate]uint32{{}: 0}, next: [][2]uint32{{}}}
}

// add adds the hits of a word to what a posting refers to.
func (m *matches) add(p posting, h hits) {
	if h != m.hits {
		m.hits = h
		clear(m.next)
	}
	way := &m.of[p>>postingBits]
	if next := m.next[*way][p&inDescription]; next != 0 {
		*way = next
		return
	}
	c := m.ways[*way]
	if p&inDescription != 0 {
		c.description |= h.terms(atStart)
	} else {
		c.name |= h
	}
	next, ok := m.numbers[c]
	if !ok {
		next, m.ways, m.next = uint32(len(m.ways)), append(m.ways, c), append(m.next, [2]uint32{})
		m.numbers[c] = next
	}
	m.next[*way][p&inDescription], *way = next, next
}

// A pass is one search of an index.
type pass struct {
	query            *Query
	entries, columns *matches
	// lengths has for each way of columns the least length of their paths.
	lengths []uint16
	// contexts has the distinct hits of the classes' contexts. contextOf has the position there for each class, or -1 if the
	// request does not select it.
	contexts  []hits
	contextOf []int
	ofColumns hits
	// scores are by way of the entries, and then by context.
	scores [][]*scores
}

// scores are those of the entries that match in one way, and of their columns.
type scores struct {
	// own is 0 if the entries do not match.
	own uint8
	// columns has a score for each way of columns, or is nil if all are 0. No column comes before bound plus the length of the entry.
	columns []uint8
	bound   uint32
}

// newPass reads the postings for a request. It returns nil if a term is nowhere.
func (x *Index) newPass(r *Request, columns bool) *pass {
	q := r.Query
	p := &pass{query: q, ofColumns: q.matchText(columnContext), contextOf: slices.Repeat([]int{-1}, len(x.classes))}
	anywhere := p.ofColumns
	for i := range x.classes {
		if class := &x.classes[i]; i != replaced && r.filters(class, "") {
			h := q.matchText(contextOf(class))
			if p.contextOf[i] = slices.Index(p.contexts, h); p.contextOf[i] < 0 {
				p.contextOf[i], p.contexts, anywhere = len(p.contexts), append(p.contexts, h), anywhere|h
			}
		}
	}
	byHits := map[hits][]uint32{}
	for i, letters := range x.letters {
		if !q.mayMatch(letters) {
			continue
		}
		if h := q.matchWord(x.words[i].text, letters); h != 0 {
			byHits[h], anywhere = append(byHits[h], uint32(i)), anywhere|h
		}
	}
	if !q.covers(anywhere.inName()) {
		return nil
	}

	p.entries, p.columns = newMatches(len(x.entries)), newMatches(len(x.columns))
	for h, numbers := range byHits {
		for _, number := range numbers {
			for _, at := range x.words[number].postings {
				if at&inColumn == 0 {
					p.entries.add(at, h)
				} else if columns {
					p.columns.add(at, h)
				}
			}
		}
	}
	p.scores, p.lengths = make([][]*scores, len(p.entries.ways)), slices.Repeat([]uint16{maxLength}, len(p.columns.ways))
	for i, way := range p.columns.of {
		p.lengths[way] = min(p.lengths[way], x.columns[i].length)
	}
	return p
}

// score computes the scores for a way of entries and a context.
func (p *pass) score(way uint32, context int) *scores {
	c := p.entries.ways[way]
	c.context = p.contexts[context]
	s := &scores{own: uint8(p.query.score(c)), bound: math.MaxUint32}
	for i, column := range p.columns.ways {
		column.dataStore, column.context, column.isColumn = c.name, c.context|p.ofColumns, true
		if score := p.query.score(column); score > 0 {
			if s.columns == nil {
				s.columns = make([]uint8, len(p.columns.ways))
			}
			s.columns[i], s.bound = uint8(score), min(s.bound, newOrder(score, columnsSecond, p.lengths[i]))
		}
	}
	return s
}

// search returns the first matches of a request. It knows no tags, and ignores Request.Selects.
func (x *Index) search(ctx context.Context, r *Request, limit int) ([]Rank, error) {
	x.mu.RLock()
	defer x.mu.RUnlock()
	filter := &r.Filter
	all := !filter.DataStores && !filter.Columns && !filter.Processes
	p := x.newPass(r, all || filter.Columns)
	if p == nil {
		return nil, nil
	}
	found := best{after: r.After, limit: limit, last: Rank{order: math.MaxUint32}}
	for i, way := range p.entries.of {
		context := p.contextOf[x.classOf[i]]
		if context < 0 {
			continue
		}
		if p.scores[way] == nil {
			p.scores[way] = make([]*scores, len(p.contexts))
		}
		s := p.scores[way][context]
		if s == nil {
			if err := ctx.Err(); err != nil {
				return nil, err
			}
			s = p.score(way, context)
			p.scores[way][context] = s
		}
		e := &x.entries[i]
		if s.own > 0 {
			kind, wanted := uint32(dataStoresFirst), filter.DataStores
			if (graph.ID{e.id[0]}).Kind() == graph.ProcessKind {
				kind, wanted = processesLast, filter.Processes
			}
			if all || wanted {
				found.add(newOrder(int(s.own), kind, e.length), &e.id, [8]byte{})
			}
		}
		// The first comparison saves reading the entry.
		if s.columns == nil || s.bound > found.last.order || !found.admits(s.bound+uint32(e.length), &e.id) {
			continue
		}
		for _, number := range x.columnsOf(i) {
			if score := s.columns[p.columns.of[number]]; score > 0 {
				column := &x.columns[number]
				found.add(newOrder(int(score), columnsSecond, column.length+e.length), &e.id, column.hash)
			}
		}
	}
	return found.sorted(), nil
}
