package pebble

import (
	"bytes"
	"cmp"
	"context"
	"encoding/binary"
	"iter"
	"maps"
	"slices"

	"github.com/cockroachdb/pebble/v2"

	"headwater/graph"
	"headwater/graph/plan"
)

// A Rewrite replaces names and texts in all that a graph has, also in its history.
type Rewrite struct {
	// Delta rewrites a report. Stored names, contents and partitions are passed to it as parts of one. It must treat a name alike
	// wherever that occurs, and keep its kind.
	Delta func(graph.Delta) graph.Delta
	// Facet rewrites the JSON of an observed facet.
	Facet func(name string, value []byte) []byte
	// Stream, unless it is zero, is the only entry of the change stream.
	Stream plan.StreamEntry
}

// Rewritten is like Chunks with a rewrite, and reports whether that changes anything, for which it reads the dump.
//
// Nodes that get the same name become one, with the runs of all. The former ID of a data store resolves to it, as after a rename.
func (d *Dump) Rewritten(ctx context.Context, r Rewrite) (chunks iter.Seq2[[]byte, error], changes bool, err error) {
	w := &dumpRewriter{Rewrite: r, moved: map[graph.ID]graph.Name{}, targets: map[graph.ID]bool{}, stays: map[graph.Key]bool{}}
	if err := w.write(d.Chunks(ctx), &chunker{emit: func([]byte) error { return nil }}); err != nil {
		return nil, false, err
	}
	return chunksOf(func(c *chunker) error { return w.write(d.Chunks(ctx), c) }), w.changes, nil
}

// A dumpRewriter rewrites the rows of a dump. Its result is right from the second pass on: names follow the rows that have their IDs.
type dumpRewriter struct {
	Rewrite
	// moved has the new names of the nodes whose IDs change, and targets the IDs of these.
	moved   map[graph.ID]graph.Name
	targets map[graph.ID]bool
	// stays has the contributions that keep their keys.
	stays   map[graph.Key]bool
	changes bool

	// The rest belongs to one pass.
	out *chunker
	// parts are those of the record that follows.
	parts map[uint64][]byte
	// contributions and rows are those of targets. They are held back, since several may become one.
	contributions map[graph.Key]*rewrittenContribution
	rows          map[string][]byte
}

type rewrittenContribution struct {
	record plan.Record
	parts  map[uint64][]byte
}

func (w *dumpRewriter) write(chunks iter.Seq2[[]byte, error], out *chunker) error {
	w.out, w.parts, w.contributions, w.rows = out, map[uint64][]byte{}, map[graph.Key]*rewrittenContribution{}, map[string][]byte{}
	for chunk, err := range chunks {
		if err == nil {
			err = eachWrite(chunk, w.row)
		}
		if err != nil {
			return err
		}
	}
	if err := w.releaseContributions(); err != nil {
		return err
	}
	for _, k := range slices.Sorted(maps.Keys(w.rows)) {
		out.set([]byte(k), w.rows[k])
	}
	for id, name := range w.moved {
		if id.Kind() == graph.DataStoreKind {
			out.set(inSpace(spaceDeletions).id(id), plan.AppendDeletions(nil, plan.Deletions{{Dropped: 1, RenamedTo: name}}))
		}
	}
	if w.Stream.Sequence > 0 {
		out.set(inSpace(spaceStream).u64(w.Stream.Sequence), w.Stream.Value)
	}
	return nil
}

func (w *dumpRewriter) name(n graph.Name) graph.Name {
	next := w.Delta(graph.Delta{Subject: n}).Subject
	w.changes = w.changes || next != n
	return next
}

func (w *dumpRewriter) origin(origin string) string {
	next := w.Delta(graph.Delta{Origin: origin}).Origin
	w.changes = w.changes || next != origin
	return next
}

func (w *dumpRewriter) id(id graph.ID) graph.ID {
	if name, ok := w.moved[id.Base()]; ok {
		return id.WithBase(name.ID())
	}
	return id
}

// row rewrites a row; keys.go has their forms.
func (w *dumpRewriter) row(_ pebble.InternalKeyKind, k, v []byte) error {
	space := k[0]
	id, rest := cutID(k[1:])
	switch space {
	case spacePart:
		w.parts[binary.BigEndian.Uint64(k[len(k)-8:])] = v
		return nil
	case spaceRecord:
		return w.contribution(v)
	case spaceStream, spaceEdits:
		return nil
	}
	if err := w.releaseContributions(); err != nil { // they come first
		return err
	}

	switch space {
	case spaceName:
		n, err := graph.DecodeName(v)
		if err != nil {
			return err
		}
		if next := w.name(n); next.ID() != id && next != n {
			w.moved[id], w.targets[next.ID()] = next, true
			n = next
		}
		w.out.set(inSpace(space).id(w.id(id)), graph.AppendName(nil, &n))

	case spaceDeletions:
		deletions, err := plan.DecodeDeletions(v)
		if err != nil {
			return err
		}
		for i := range deletions {
			deletions[i].RenamedTo = w.name(deletions[i].RenamedTo)
		}
		// The deletions of a node that already has the new name count, since reports have used that name since.
		k = inSpace(space).id(w.id(id))
		if _, moved := w.moved[id]; !moved || w.rows[string(k)] == nil {
			w.set(w.id(id), k, plan.AppendDeletions(nil, deletions))
		}

	case spaceObserved, spacePartition:
		o := Observation{Node: w.id(id), Name: string(rest), Time: int64(binary.BigEndian.Uint64(v))}
		if space == spaceObserved {
			o.Facet = w.Facet(o.Name, v[8:])
		} else {
			o.Name = w.Delta(graph.Delta{Observed: []graph.Observation{{Partitions: []string{o.Name}}}}).Observed[0].Partitions[0]
		}
		key, value := o.row()
		w.changes = w.changes || o.Name != string(rest) || !bytes.Equal(value, v)
		if bytes.Compare(value, w.rows[string(key)]) > 0 { // values begin with their time
			w.set(o.Node, key, value)
		}

	case spaceChange:
		var c Change
		if err := c.decode(v); err != nil {
			return err
		}
		c.Contribution = graph.Key{Subject: w.id(c.Contribution.Subject), Origin: w.origin(c.Contribution.Origin)}
		for i := range c.Nodes {
			c.Nodes[i] = w.id(c.Nodes[i])
		}
		w.out.set(k, c.encode())

	default:
		w.out.set(k, v)
	}
	return w.out.endGroup()
}

// set writes a row of a node, or holds it back.
func (w *dumpRewriter) set(node graph.ID, k, v []byte) {
	if w.targets[node] {
		w.rows[string(k)] = v
	} else {
		w.out.set(k, v)
	}
}

// contribution rewrites a record, and the parts before it.
func (w *dumpRewriter) contribution(stored []byte) error {
	r, err := plan.DecodeRecord(stored)
	if err != nil {
		return err
	}
	c := &rewrittenContribution{parts: map[uint64][]byte{}}
	contents, hashes := map[uint64]*graph.Content{}, map[uint64]uint64{} // by the new hash; the new by the old
	for hash, part := range w.parts {
		content, err := graph.DecodeContent(part)
		if err != nil {
			return err
		}
		d := w.Delta(graph.Delta{Content: content})
		hashes[hash] = hash
		if !bytes.Equal(graph.AppendContent(nil, &d.Content), graph.AppendContent(nil, &content)) {
			part, hashes[hash] = d.Seal()
			w.changes = true
		}
		c.parts[hashes[hash]], contents[hashes[hash]] = part, &d.Content
	}
	clear(w.parts)

	before := r.Key()
	r.Subject, r.Origin = w.name(r.Subject), w.origin(r.Origin)
	// A job that reports under the new name has replaced the one under the old name. That deletion must not end both.
	if last := len(r.Runs) - 1; r.Key() != before && last >= 0 && r.Runs[last].Deletes && w.stays[r.Key()] {
		r.Runs = r.Runs[:last]
	}
	for i := range r.Runs {
		rehash(&r.Runs[i], hashes, contents)
	}
	for i, b := range r.Bindings {
		r.Bindings[i].Name, r.Bindings[i].To = w.name(b.Name), w.name(b.To)
	}
	for i, removal := range r.Removals {
		r.Removals[i].From, r.Removals[i].To = w.id(removal.From), w.id(removal.To)
	}
	c.record = r

	if r.Key() != before {
		w.targets[r.Subject.ID()] = true
	} else {
		w.stays[before] = true
	}
	if !w.targets[r.Subject.ID()] {
		return w.writeContribution(c)
	}
	if other := w.contributions[r.Key()]; other != nil {
		c.merge(other)
	}
	w.contributions[r.Key()] = c
	return nil
}

// rehash gives a run the new hashes of its parts, and that of their content.
func rehash(run *plan.Run, hashes map[uint64]uint64, contents map[uint64]*graph.Content) {
	if !slices.ContainsFunc(run.Parts, func(p plan.Part) bool { return hashes[p.Hash] != p.Hash }) {
		return
	}
	var parts []plan.Part
	for _, p := range run.Parts { // in the order of Last
		p.Hash = hashes[p.Hash]
		if i := slices.IndexFunc(parts, func(o plan.Part) bool { return o.Hash == p.Hash }); i >= 0 {
			p.First = min(p.First, parts[i].First)
			parts = slices.Delete(parts, i, i+1)
		}
		parts = append(parts, p)
	}
	slices.SortFunc(parts, func(a, b plan.Part) int { return cmp.Or(cmp.Compare(a.Last, b.Last), cmp.Compare(a.Hash, b.Hash)) })
	run.Parts = parts
	if run.ContentHash != 0 {
		var folded []*graph.Content
		for _, p := range parts {
			folded = append(folded, contents[p.Hash])
		}
		whole := graph.Fold(folded...)
		run.ContentHash = graph.HashContent(graph.AppendContent(nil, whole), whole)
	}
}

// merge adds the runs of another contribution that has got the same key. Of a run that both have, the later report counts.
func (c *rewrittenContribution) merge(o *rewrittenContribution) {
	r := &c.record
	for _, run := range o.record.Runs {
		i := slices.IndexFunc(r.Runs, func(own plan.Run) bool {
			return own.ID == run.ID && own.Deletes == run.Deletes && (run.ID != "" || own.Start == run.Start)
		})
		if i < 0 {
			r.Runs = append(r.Runs, run)
		} else if run.End > r.Runs[i].End {
			r.Runs[i] = run
		}
	}
	slices.SortFunc(r.Runs, func(a, b plan.Run) int { return cmp.Or(cmp.Compare(a.Start, b.Start), cmp.Compare(a.ID, b.ID)) })
	r.Bindings, r.Removals = append(r.Bindings, o.record.Bindings...), append(r.Removals, o.record.Removals...)
	maps.Copy(c.parts, o.parts)
}

func (w *dumpRewriter) writeContribution(c *rewrittenContribution) error {
	k := c.record.Key()
	for _, hash := range allParts(&c.record).hashes {
		w.out.set(partPrefix(k).u64(hash), c.parts[hash])
	}
	w.out.set(recordKey(k), plan.AppendRecord(nil, &c.record))
	return w.out.endGroup()
}

// releaseContributions writes those that have been held back.
func (w *dumpRewriter) releaseContributions() error {
	for k, c := range w.contributions {
		delete(w.contributions, k)
		if err := w.writeContribution(c); err != nil {
			return err
		}
	}
	return nil
}
