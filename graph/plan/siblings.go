package plan

import (
	"cmp"
	"encoding/binary"
	"hash/fnv"
	"slices"

	"headwater/graph"
)

// Runs of a subject that are parts of the same run are siblings, and add up. A Spark application that appends to a table
// from one source after the other reports each as a run of the same job, and an Airflow task that is mapped over a list has
// a run for each element. The next application, or run of the DAG, replaces them all.
//
// What siblings report together is a function of the set of their contents, so their order does not matter.

// maxSiblings is how many siblings with different contents count, the newest ones. Interactive applications, which may run
// for weeks, have more.
const maxSiblings = 64

// hashParent returns Run.Parent for a delta's run.
func hashParent(d *graph.Delta) uint64 {
	if d.ParentRun == "" {
		return 0
	}
	h := fnv.New64a()
	_, _ = h.Write([]byte(d.ParentRun))
	return h.Sum64()
}

// addsUp reports whether the run may have siblings.
func (r *Run) addsUp() bool { return r.Parent != 0 && r.ID != "" && !r.Streaming && !r.Deletes }

// isAlone reports whether no run but the one with an ID has a parent.
func (r *Record) isAlone(id string, parent uint64) bool {
	return parent == 0 || !slices.ContainsFunc(r.Runs, func(run Run) bool { return run.Parent == parent && run.ID != id })
}

// A sum collects the runs of one parent whose contents differ.
type sum struct {
	runs   []int
	hashes []uint64 // their content hashes
	hash   uint64   // combines hashes, whatever their order
}

// add adds a run by its index and its content hash, and returns the hash of the sum.
func (s *sum) add(run int, content uint64) uint64 {
	if content == 0 || slices.Contains(s.hashes, content) {
		return s.hash
	}
	s.runs, s.hashes, s.hash = append(s.runs, run), append(s.hashes, content), s.hash^content
	if len(s.runs) > maxSiblings {
		s.hash ^= s.hashes[0]
		s.runs, s.hashes = s.runs[1:], s.hashes[1:]
	}
	return s.hash
}

// siblings returns the effective runs that add up when the run at an index has ended, in an order that only depends on their
// contents. It returns nil if the run has no siblings.
func (r *Record) siblings(newest int) []int {
	parent := &r.Runs[newest]
	if !parent.addsUp() || !parent.effective() {
		return nil
	}
	var s sum
	for i := range r.Runs[:newest+1] {
		if run := &r.Runs[i]; run.Parent == parent.Parent && run.addsUp() && run.effective() {
			s.add(i, run.ContentHash)
		}
	}
	slices.SortFunc(s.runs, func(a, b int) int { return cmp.Compare(r.Runs[a].ContentHash, r.Runs[b].ContentHash) })
	return s.runs
}

// siblingParts returns the parts of each sibling of an effective run of the record.
func (r *Record) siblingParts(run *Run) (parts [][]uint64) {
	at := r.firstFrom(run.Start)
	for r.Runs[at].ID != run.ID || r.Runs[at].Deletes != run.Deletes {
		at++
	}
	for _, i := range r.siblings(at) {
		parts = append(parts, r.Runs[i].hashes(Forever))
	}
	return parts
}

// eachSibling calls f with the first run of each content among the runs that have one of several parents.
func (r *Record) eachSibling(parents map[uint64]bool, f func(i int)) {
	seen := map[[2]uint64]bool{}
	for i := range r.Runs {
		run := &r.Runs[i]
		if k := [2]uint64{run.Parent, run.ContentHash}; run.addsUp() && run.effective() && parents[run.Parent] && !seen[k] {
			seen[k] = true
			f(i)
		}
	}
}

// content returns what the contribution reports in a segment. It is shared and must not be modified.
func (c *Contribution) content(s *Segment) (*graph.Content, error) {
	if s.varies {
		return c.sumOfVariants(s)
	}
	key := binary.BigEndian.AppendUint64([]byte("sum"), s.contentHash)
	if whole := c.foldCache[string(key)]; whole != nil {
		return whole, nil
	}
	contents, _, err := c.contents(s)
	if err != nil || len(contents) == 1 {
		return contents[0], err
	}
	whole := graph.Sum(contents...)
	if c.foldCache == nil {
		c.foldCache = map[string]*graph.Content{}
	}
	c.foldCache[string(key)] = whole
	return whole, nil
}

// contents returns the contents that add up to that of a segment, and which of them is the newest.
func (c *Contribution) contents(s *Segment) (contents []*graph.Content, newest int, err error) {
	siblings := c.Record.siblings(s.newest)
	if len(siblings) == 0 {
		content, err := c.fold(s.newestParts)
		return []*graph.Content{content}, 0, err
	}
	contents = make([]*graph.Content, len(siblings))
	for i, run := range siblings {
		if run > siblings[newest] {
			newest = i
		}
		if contents[i], err = c.fold(c.Record.Runs[run].hashes(Forever)); err != nil {
			return contents, newest, err
		}
	}
	return contents, newest, nil
}
