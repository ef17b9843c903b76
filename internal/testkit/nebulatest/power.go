package nebulatest

import (
	"fmt"
	"maps"
	"slices"
)

// Sync notes what the partitions of a space have now. The function that it returns cuts the power of a storaged without wal_sync:
// the partitions that lose selects go back to that state. Unlike the real thing, this makes no statement fail.
func (s *Server) Sync(space string) (cut func(lose func(partition int) bool)) {
	s.store.mu.RLock()
	defer s.store.mu.RUnlock()
	sp := s.store.spaces[space]
	synced := make([]partition, len(sp.partitions))
	for i := range synced {
		synced[i] = sp.partitions[i].clone()
	}
	return func(lose func(int) bool) {
		s.store.mu.Lock()
		defer s.store.mu.Unlock()
		for i := range synced {
			if lose(i) {
				sp.partitions[i] = synced[i].clone()
			}
		}
	}
}

func (p *partition) clone() partition {
	c := partition{vertices: maps.Clone(p.vertices), out: maps.Clone(p.out), in: maps.Clone(p.in)}
	for _, records := range [...]map[recordKey][]record{c.out, c.in} {
		for k, list := range records {
			records[k] = slices.Clone(list)
		}
	}
	return c
}

// Rows returns all rows of a tag or an edge type as sorted lines: the ID or "from->to", and the values. An edge that has only one
// of its two records begins with "half".
func (s *Server) Rows(space, table string) (lines []string) {
	s.store.mu.RLock()
	defer s.store.mu.RUnlock()
	format := func(key string, row []value) string {
		for _, v := range row {
			if v.kind == isString {
				key += fmt.Sprintf(" %q", v.s)
			} else {
				key += fmt.Sprint(" ", v.i)
			}
		}
		return key
	}
	type edge struct {
		line string
		rank int64
	}
	records := map[edge]int{}
	for _, p := range s.store.spaces[space].partitions {
		for k, row := range p.vertices {
			if k.schema == table {
				lines = append(lines, format(k.vid, row))
			}
		}
		for i, all := range [...]map[recordKey][]record{p.out, p.in} {
			for k, list := range all {
				for _, r := range list {
					if ends := [2]string{k.vid, r.other}; k.schema == table {
						records[edge{format(ends[i]+"->"+ends[1-i], r.row), r.rank}]++
					}
				}
			}
		}
	}
	for e, n := range records {
		if n < 2 {
			e.line = "half " + e.line
		}
		lines = append(lines, e.line)
	}
	slices.Sort(lines)
	return lines
}
