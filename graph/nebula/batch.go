package nebula

import (
	"strconv"

	"headwater/graph"
	"headwater/graph/plan"
)

// A batch collects changes of rows, and keeps the net effect on each row.
type batch struct {
	ops []op
	at  map[rowKey]int
	buf []byte // encoded values of all rows
}

// An op is the effect of a batch on one row. firstAdd and lastAdd say whether its first and its last change add the
// row; if they do not, they remove it.
type op struct {
	key               rowKey
	firstAdd, lastAdd bool
	// isWritten is set by planWrites if the batch inserts the row, or keeps one that older snapshots still see.
	isWritten bool
	// buf[from:to] has the values of the row except opened. content is its value if that may be long.
	from, to int
	content  []byte
}

// newBatch returns a batch with room for some number of rows.
func newBatch(rows int) *batch {
	return &batch{ops: make([]op, 0, rows), at: make(map[rowKey]int, rows), buf: make([]byte, 0, usualValueBytes*rows)}
}

// usualValueBytes is about the average length of the encoded values of a row.
const usualValueBytes = 48

// net returns whether the batch adds a row that did not exist, or removes one that did. Both are false if nothing
// changes.
func (o *op) net() (adds, closes bool) { return o.firstAdd && o.lastAdd, !o.firstAdd && !o.lastAdd }

func (b *batch) op(k rowKey, add bool) *op {
	i, ok := b.at[k]
	if !ok {
		i = len(b.ops)
		b.at[k] = i
		b.ops = append(b.ops, op{key: k, firstAdd: add})
	}
	b.ops[i].lastAdd = add
	return &b.ops[i]
}

// writes reports whether the op of a row has isWritten set.
func (b *batch) writes(k rowKey) bool {
	i, ok := b.at[k]
	return ok && b.ops[i].isWritten
}

// add adds a row with the given values.
func (b *batch) add(k rowKey, content []byte, values ...value) {
	o := b.op(k, true)
	o.content, o.from = content, len(b.buf)
	for _, v := range values {
		b.buf = append(v.append(b.buf), ',')
	}
	o.to = len(b.buf)
}

// addWithBlob adds a row, and a blob with its content.
func (b *batch) addWithBlob(k rowKey, content []byte, values ...value) {
	b.add(k, nil, values...)
	b.add(rowKey{table: blobTable, src: k.blob()}, content)
}

// remove removes a row.
func (b *batch) remove(k rowKey) { b.op(k, false) }

// removeWithBlob removes a row and its blob.
func (b *batch) removeWithBlob(k rowKey) {
	b.remove(k)
	b.remove(rowKey{table: blobTable, src: k.blob()})
}

// A value is a short value of a row.
type value struct {
	text string
	n    int64
	kind valueKind
}

type valueKind uint8

const (
	intValue valueKind = iota
	boolValue
	textValue
)

func number(n int64) value { return value{n: n} }
func text(s string) value  { return value{text: s, kind: textValue} }

func boolean(t bool) value {
	v := value{kind: boolValue}
	if t {
		v.n = 1
	}
	return v
}

func (v *value) append(b []byte) []byte {
	switch v.kind {
	case textValue:
		return appendQuoted(b, v.text)
	case boolValue:
		return strconv.AppendBool(b, v.n == 1)
	}
	// nGQL has no literal for the smallest int64; none of our numbers is that small.
	return appendInt(b, v.n)
}

// change adds the parts and facts of a change. The store has turned its other rows into parts.
func (b *batch) change(c *plan.Change) {
	for h, part := range c.PutParts {
		b.add(rowKey{table: blobTable, src: partID(c.Key, h)}, part)
	}
	for _, h := range c.DropParts {
		b.remove(rowKey{table: blobTable, src: partID(c.Key, h)})
	}
	for i := range c.Facts {
		e, by := &c.Facts[i], contributionID(c.Key)
		if e.OldFacts != nil {
			k, _, _ := factsKey(e, e.OldFacts, e.OldFrom, by)
			b.removeWithBlob(k)
		}
		if e.Facts != nil {
			k, facts, digest := factsKey(e, e.Facts, e.From, by)
			b.addWithBlob(k, facts, text(contributionText(c.Key)), number(int64(e.Rank)), number(digest), number(e.From))
		}
	}
}

// factsKey returns the key of a row of reported facts, the facts' encoding, and its hash.
func factsKey(e *plan.FactsEdit, f *graph.Facts, from int64, by graph.ID) (k rowKey, facts []byte, digest int64) {
	facts = graph.AppendFacts(nil, f)
	digest = rankOf(facts)
	h := append([]byte{e.Rank}, strconv.FormatInt(digest, 16)...)
	h = strconv.AppendInt(append(h, ' '), from, 16)
	return rowKey{table: factsTable, src: e.Node, dst: by, rank: rankOf(h)}, facts, digest
}

// forget removes the rows that have expired.
func (b *batch) forget(x *plan.Expired) {
	for _, name := range x.Names {
		b.remove(rowKey{table: nodeTable, src: name.ID()})
	}
	for _, o := range x.Observed {
		if k := (facetKey{o.Node, o.Name}); o.Facet == nil {
			b.remove(k.partitionRow(o.Time))
		} else {
			b.removeWithBlob(k.facetRow(observation{o.Time, o.Facet}))
		}
	}
}
