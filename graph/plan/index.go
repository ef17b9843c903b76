package plan

import (
	"encoding/binary"
	"maps"
	"slices"

	"headwater/graph"
)

// A nameSet collects the names that versions of a contribution mention.
type nameSet struct {
	cache *graph.IDCache
	seen  map[graph.ID]bool // names and columns
	nodes map[graph.ID]bool // data stores and processes, and whether they are written
	names []graph.Name
	ids   []graph.ID
}

// nameSet returns an empty set that reuses memory. Only one may be in use.
func (w *planMemory) nameSet() *nameSet {
	x := &w.names
	if len(x.seen) > 1<<12 {
		x.seen = nil // clearing a map takes time in proportion to the largest size it ever had
	}
	if x.seen == nil {
		x.seen, x.nodes = map[graph.ID]bool{}, map[graph.ID]bool{}
	}
	clear(x.seen)
	clear(x.nodes)
	x.cache = &w.IDCache
	return x
}

// add adds the names that a version mentions. Names and nodes that are new to the set are also added to c, unless that
// is nil.
func (m *nameSet) add(con *Contribution, version []uint64, c *Change) error {
	content, err := con.fold(version)
	if err != nil {
		return err
	}
	if c != nil && c.Names == nil { // they are collected in memory that is reused, and then get exactly what they need
		c.Names, c.NameIDs = m.names[:0], m.ids[:0]
		defer func() {
			m.names, m.ids = c.Names, c.NameIDs
			c.Names, c.NameIDs = append([]graph.Name(nil), m.names...), append([]graph.ID(nil), m.ids...)
		}()
	}
	var last graph.ID
	addName := func(n graph.Name, writes bool) {
		id := m.cache.ID(n)
		if id == last && !writes {
			return
		}
		last = id
		if !m.seen[id] {
			m.seen[id] = true
			if c != nil {
				c.Names, c.NameIDs = append(c.Names, n.Normalized()), append(c.NameIDs, id)
				if n.Kind == graph.ProcessKind && n.Region != con.Record.Subject.Region {
					c.ForeignJobs = append(c.ForeignJobs, n)
				}
			}
		}
		base := id.Base()
		had, ok := m.nodes[base]
		if ok && (had || !writes) {
			return
		}
		m.nodes[base] = writes
		if c == nil {
			return
		}
		if !ok {
			c.Index = append(c.Index, IndexEdit{Node: base, Put: true})
		}
		if writes {
			c.Index = append(c.Index, IndexEdit{Node: base, Writes: true, Put: true})
		}
	}
	content.EachName(con.Record.Subject, addName)
	eachFieldName(content, addName)
	return nil
}

// A versionKey identifies a list of parts. Most have only one.
type versionKey struct {
	first  uint64
	others string
}

func keyOfVersion(hashes []uint64) versionKey {
	if len(hashes) == 0 {
		return versionKey{}
	}
	var others []byte
	for _, h := range hashes[1:] {
		others = binary.BigEndian.AppendUint64(others, h)
	}
	return versionKey{hashes[0], string(others)}
}

func versionSet(versions [][]uint64) map[versionKey]bool {
	set := make(map[versionKey]bool, len(versions))
	for _, v := range versions {
		set[keyOfVersion(v)] = true
	}
	return set
}

// indexAll sets the nodes that the contribution newly mentions or no longer mentions, in any version that is kept, and
// the names that are new.
func (c *Change) indexAll(old, next *Contribution) error {
	was, is := old.versions(true), next.versions(true)
	wasSet, isSet := versionSet(was), versionSet(is)
	gone := slices.ContainsFunc(was, func(v []uint64) bool { return !isSet[keyOfVersion(v)] }) ||
		len(next.Record.Runs) == 0 && len(old.Record.Runs) > 0
	if !gone && len(was) == len(is) {
		return nil
	}
	m := next.memory.nameSet()
	for _, v := range was {
		if err := m.add(old, v, nil); err != nil {
			return err
		}
	}
	var before map[graph.ID]bool
	if gone {
		m.addSubject(old)
		before = maps.Clone(m.nodes)
		clear(m.nodes)
	}
	for _, v := range is {
		if !gone && wasSet[keyOfVersion(v)] {
			continue
		}
		if err := m.add(next, v, c); err != nil {
			return err
		}
	}
	if gone {
		m.addSubject(next)
		c.Index = c.Index[:0]
		c.diffIndex(before, m.nodes, true)
		c.diffIndex(m.nodes, before, false)
	}
	c.sortIndex()
	return nil
}

// addSubject adds the subject of a contribution that has runs. It stays indexed even if none of them is effective.
func (m *nameSet) addSubject(con *Contribution) {
	id := m.cache.ID(con.Record.Subject)
	if _, ok := m.nodes[id]; !ok && len(con.Record.Runs) > 0 {
		m.nodes[id] = false
	}
}

// diffIndex adds an edit for each node that one set has and the other lacks.
func (c *Change) diffIndex(without, with map[graph.ID]bool, put bool) {
	for node, writes := range with {
		had, ok := without[node]
		if !ok {
			c.Index = append(c.Index, IndexEdit{Node: node, Put: put})
		}
		if writes && !had {
			c.Index = append(c.Index, IndexEdit{Node: node, Writes: true, Put: put})
		}
	}
}

func (c *Change) sortIndex() {
	slices.SortFunc(c.Index, func(a, b IndexEdit) int {
		switch order := a.Node.Compare(b.Node); {
		case order != 0:
			return order
		case a.Writes:
			return 1
		}
		return -1
	})
}

// indexNewest is indexAll for a delta that appends (see Record.appends). It compares with the version just before, and
// may therefore put entries that an older version has put already.
func (c *Change) indexNewest(old, next *Contribution) error {
	runs := next.Record.Runs
	run, before := &runs[len(runs)-1], old.Record.effectiveBefore(len(old.Record.Runs))
	if !run.effective() || run.ContentHash == before.ContentHash {
		return nil
	}
	if old.Record.hasSpans() && old.Record.hasContent(run.ContentHash) {
		return nil // a variant has returned
	}
	m := next.memory.nameSet()
	known := append(old.Record.siblingParts(before), before.hashes(Forever))
	old.Record.eachCarried(before.Start, func(i int) { known = append(known, old.Record.Runs[i].hashes(Forever)) })
	for _, v := range known {
		if err := m.add(old, v, nil); err != nil {
			return err
		}
	}
	if err := m.add(next, run.hashes(Forever), c); err != nil {
		return err
	}
	c.sortIndex()
	return nil
}

// indexLate is indexAll for a delta that takes no version away (see Record.onlyGains), given its run. It only compares
// with the newest version, and may therefore put entries that another has put already.
func (c *Change) indexLate(old, next *Contribution, run *Run) error {
	if !run.effective() || old.Record.hasContent(run.ContentHash) || !next.Record.hasContent(run.ContentHash) {
		return nil
	}
	m := next.memory.nameSet()
	if err := m.add(old, old.Record.effectiveBefore(len(old.Record.Runs)).hashes(Forever), nil); err != nil {
		return err
	}
	err := m.add(next, run.hashes(Forever), c)
	c.sortIndex()
	return err
}

// hasContent reports whether an effective run has a content hash.
func (r *Record) hasContent(hash uint64) bool {
	for i := range r.Runs {
		if r.Runs[i].ContentHash == hash && r.Runs[i].effective() {
			return true
		}
	}
	return false
}
