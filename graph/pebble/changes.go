package pebble

import (
	"context"
	"encoding/binary"
	"fmt"
	"iter"
	"slices"

	"github.com/cockroachdb/pebble/v2"

	"headwater/graph"
	"headwater/graph/plan"
)

// A Change says which contribution made a revision, and which nodes it may have changed.
type Change struct {
	Revision, Position uint64
	Contribution       graph.Key
	Nodes              []graph.ID
}

// Changes yields the changes after a revision, in order. Only the last Options.KeepChanges are kept: if the first one
// does not directly follow the given revision, earlier ones are missing.
func (s *Store) Changes(ctx context.Context, after uint64) iter.Seq2[Change, error] {
	return func(yield func(Change, error) bool) {
		err := scanFrom(s.db, inSpace(spaceChange), key(nil).u64(after+1), func(rest, v []byte) (bool, error) {
			c := Change{Revision: binary.BigEndian.Uint64(rest)}
			if err := c.decode(v); err != nil {
				return false, err
			}
			return yield(c, nil), ctx.Err()
		})
		if err != nil {
			yield(Change{}, err)
		}
	}
}

// changedNodes is c.Nodes with those that only history mentions, which may have begun or ceased to exist.
func changedNodes(c *plan.Change) []graph.ID {
	nodes := c.Nodes()
	for _, e := range c.Index {
		if at, ok := slices.BinarySearchFunc(nodes, e.Node, graph.ID.Compare); !ok {
			nodes = slices.Insert(nodes, at, e.Node)
		}
	}
	return nodes
}

func (c *Change) encode() []byte {
	b := binary.BigEndian.AppendUint64([]byte{graph.FormatVersion}, c.Position)
	b = binary.AppendUvarint(b, uint64(len(c.Nodes)))
	for _, n := range c.Nodes {
		b = append(b, n[:]...)
	}
	return append(key(b).id(c.Contribution.Subject), c.Contribution.Origin...)
}

func (c *Change) decode(b []byte) error {
	bad := fmt.Errorf("change %d of %d bytes: %w", c.Revision, len(b), graph.ErrFormat)
	if len(b) < 9 || b[0] != graph.FormatVersion {
		return bad
	}
	c.Position = binary.BigEndian.Uint64(b[1:])
	n, size := binary.Uvarint(b[9:])
	if size <= 0 || n > uint64(len(b)) || len(b) < 9+size+(int(n)+1)*idLen {
		return bad
	}
	b = b[9+size:]
	for range n {
		var id graph.ID
		id, b = cutID(b)
		c.Nodes = append(c.Nodes, id)
	}
	c.Contribution = cutContribution(b)
	return nil
}

// ChangedSubjects implements view.RowReader.
func (r *rows) ChangedSubjects(ctx context.Context, emit func(graph.ID) (bool, error)) error {
	return r.iterate(inSpace(spaceChange), (*pebble.Iterator).Last, func(it *pebble.Iterator) (bool, error) {
		v, err := it.ValueAndErr()
		if err != nil {
			return false, err
		}
		var c Change
		if err := c.decode(v); err != nil {
			return false, err
		}
		if more, err := emit(c.Contribution.Subject); err != nil || !more {
			return false, err
		}
		return it.Prev(), ctx.Err()
	})
}
