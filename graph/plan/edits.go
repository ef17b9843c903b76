package plan

import (
	"fmt"
	"slices"
	"strings"
	"sync"

	"headwater/graph"
	"headwater/graph/codec"
)

// Edits describe changes for consumers outside of headwater. All IDs are those of names as they were reported: aliases
// have not been applied. [StreamEntry] has their binary form.
type Edits struct {
	// Flows are the flows that were added, replaced or removed, in order.
	Flows []EditedFlow
	// Nodes are the data stores and processes whose facts, columns, deletion or existence may have changed.
	Nodes []graph.ID
	// Aliases are the aliases and renames that were added or removed. To is zero if the former target is unknown.
	Aliases []EditedAlias
	// Schemas are the data stores for which they themselves, or a writer, report other columns than before.
	Schemas []EditedSchema
}

// The parts of [Edits].
type (
	// An EditedFlow is a flow of one contribution, in the direction of the data.
	EditedFlow struct {
		Contribution graph.Key
		Layer        graph.Layer
		From         graph.ID
		To           graph.Target
		Removed      bool
	}
	// An EditedAlias leads from one name to another.
	EditedAlias struct{ From, To graph.ID }
	// An EditedSchema is valid since From, in nanoseconds since 1970.
	EditedSchema struct {
		Node graph.ID
		From int64
	}
)

// editsVersion is the first byte of the binary form.
const editsVersion = 1

// An editsBuffer is the memory that EncodeEdits reuses.
type editsBuffer struct {
	edits   Edits
	encoded []byte
}

var editsBuffers = sync.Pool{New: func() any { return new(editsBuffer) }}

// EncodeEdits returns the binary form of the edits that changes make. It is never empty.
func EncodeEdits(changes []Change) []byte {
	b := editsBuffers.Get().(*editsBuffer)
	defer editsBuffers.Put(b)
	e := &b.edits
	*e = Edits{e.Flows[:0], e.Nodes[:0], e.Aliases[:0], e.Schemas[:0]}
	for i := range changes {
		if c := &changes[i]; c.Visible() {
			e.addFlows(c)
			e.addNodes(c)
			e.addAliases(c)
		}
	}
	slices.SortFunc(e.Nodes, graph.ID.Compare)
	e.Nodes = slices.Compact(e.Nodes)
	b.encoded = e.append(b.encoded[:0])
	return slices.Clone(b.encoded)
}

// addFlows adds the difference between the old and the new flows of a change.
func (e *Edits) addFlows(c *Change) {
	for i := range c.Flows {
		edit := &c.Flows[i]
		if edit.Row.Dir != graph.Downstream {
			continue // the same flows, seen from their other ends
		}
		add := func(to graph.Target, removed bool) {
			e.Flows = append(e.Flows, EditedFlow{c.Key, edit.Row.Layer, edit.Row.Node, to, removed})
		}
		for before, after := edit.OldTargets, edit.Targets; len(before)+len(after) > 0; {
			switch order := firstOf(before, after, func(a, b graph.Target) int { return a.ID.Compare(b.ID) }); {
			case order < 0:
				add(before[0], true)
				before = before[1:]
			case order > 0:
				add(after[0], false)
				after = after[1:]
			default:
				if before[0] != after[0] {
					add(after[0], false)
				}
				before, after = before[1:], after[1:]
			}
		}
	}
}

// addNodes adds the nodes and schemas that a change affects.
func (e *Edits) addNodes(c *Change) {
	add := func(id graph.ID) {
		// The columns of a data store are adjacent.
		if id = id.Base(); len(e.Nodes) == 0 || e.Nodes[len(e.Nodes)-1] != id {
			e.Nodes = append(e.Nodes, id)
		}
	}
	add(c.Key.Subject)
	for i := range c.Columns {
		add(c.Columns[i].Column)
	}
	for i := range c.Index {
		add(c.Index[i].Node)
	}
	for i := range c.Deletions {
		add(c.Deletions[i].Node)
	}
	for i := range c.Facts {
		f := &c.Facts[i]
		if add(f.Node); f.changesSchema() {
			e.Schemas = append(e.Schemas, EditedSchema{f.Node, f.From})
		}
	}
}

// changesSchema reports whether the edit has a schema with other paths or types than before. What readers report is no
// schema: they may have read only some columns.
func (f *FactsEdit) changesSchema() bool {
	if f.Rank > RankWriter || f.Facts == nil || len(f.Facts.Columns) == 0 {
		return false
	}
	return f.OldFacts == nil || !slices.EqualFunc(f.Facts.Columns, f.OldFacts.Columns, func(a, b graph.Field) bool {
		return a.Type == b.Type && strings.EqualFold(a.Path, b.Path)
	})
}

// addAliases adds the aliases and renames of a change.
func (e *Edits) addAliases(c *Change) {
	for _, a := range c.Aliases {
		e.Aliases = append(e.Aliases, EditedAlias{a.From, a.To})
	}
	for _, edit := range c.Deletions {
		// The old deletions are not known. A rename among them can only be gone if the contribution lost something.
		if len(edit.Deletions) == 0 || len(c.DropParts) > 0 || slices.ContainsFunc(c.Index, func(x IndexEdit) bool { return !x.Put }) {
			e.Aliases = append(e.Aliases, EditedAlias{From: edit.Node})
		}
		for _, d := range edit.Deletions {
			if !d.RenamedTo.IsZero() {
				e.Aliases = append(e.Aliases, EditedAlias{edit.Node, d.RenamedTo.ID()})
			}
		}
	}
}

// MarshalBinary implements encoding.BinaryMarshaler.
func (e *Edits) MarshalBinary() ([]byte, error) { return e.append(nil), nil }

func (e *Edits) append(dst []byte) []byte {
	c := codec.Encoder(append(dst, editsVersion))
	e.code(&c)
	return c.Buffer()
}

// UnmarshalBinary implements encoding.BinaryUnmarshaler.
func (e *Edits) UnmarshalBinary(b []byte) error {
	if len(b) > 0 && b[0] == editsVersion {
		c := codec.Decoder(b[1:])
		if e.code(&c); c.Done() {
			return nil
		}
	}
	return fmt.Errorf("edits of %d bytes: %w", len(b), graph.ErrFormat)
}

// The bits of the byte that begins a flow. The bits below them are its layer.
const (
	flowRemoved = 1 << (iota + 3)
	flowCoarse
	flowOfNextContribution
	flowFromNextNode
)

func (e *Edits) code(c *codec.Coder) {
	var ids recentIDs
	var last EditedFlow
	codec.List(c, &e.Flows, 3, func(c *codec.Coder, f *EditedFlow) {
		head := [1]byte{byte(f.Layer) | bitIf(f.Removed, flowRemoved) | bitIf(f.To.Coarse, flowCoarse) |
			bitIf(f.Contribution != last.Contribution, flowOfNextContribution) | bitIf(f.From != last.From, flowFromNextNode)}
		if c.Array(head[:]); c.Decoding() {
			f.Layer, f.Removed, f.To.Coarse = graph.Layer(head[0]%flowRemoved), head[0]&flowRemoved != 0, head[0]&flowCoarse != 0
		}
		if head[0]&flowOfNextContribution != 0 {
			ids.code(c, &f.Contribution.Subject)
			c.Interned(&f.Contribution.Origin)
		} else if c.Decoding() {
			f.Contribution = last.Contribution
		}
		if head[0]&flowFromNextNode != 0 {
			ids.code(c, &f.From)
		} else if c.Decoding() {
			f.From = last.From
		}
		ids.code(c, &f.To.ID)
		codec.Small(c, &f.To.Kinds)
		last.Contribution, last.From = f.Contribution, f.From
	})
	codec.List(c, &e.Nodes, 1, ids.code)
	codec.List(c, &e.Aliases, 2, func(c *codec.Coder, a *EditedAlias) {
		ids.code(c, &a.From)
		ids.code(c, &a.To)
	})
	codec.List(c, &e.Schemas, 2, func(c *codec.Coder, s *EditedSchema) {
		ids.code(c, &s.Node)
		c.Int64(&s.From)
	})
}

func bitIf(set bool, bit byte) byte {
	if set {
		return bit
	}
	return 0
}

// recentIDs is a direct-mapped cache of the first 16 bytes of IDs, which the encoder and the decoder fill alike. Edits
// repeat the same few data stores, which then take one byte each.
type recentIDs [recentSlots][16]byte

// The byte that begins an ID has its slot, and these bits.
const (
	recentSlots = 1 << (iota + 6)
	idIsRecent
	idHasColumn = recentSlots
)

func (r *recentIDs) code(c *codec.Coder, id *graph.ID) {
	slot := id[15] % recentSlots
	head := [1]byte{slot | bitIf(r[slot] == [16]byte(id[:16]), idIsRecent) | bitIf(id.ColumnHash() != 0, idHasColumn)}
	c.Array(head[:])
	slot = head[0] % recentSlots
	if head[0]&idIsRecent == 0 {
		c.Array(id[:16])
		r[slot] = [16]byte(id[:16])
	} else if c.Decoding() {
		copy(id[:], r[slot][:])
	}
	if head[0]&idHasColumn != 0 {
		c.Array(id[16:])
	}
}
