package plan

import (
	"maps"
	"slices"

	"headwater/graph"
	"headwater/graph/codec"
)

// A transfer is a contribution on its way to another process.
type transfer struct {
	record Record
	hashes []uint64
	parts  []string
}

func codeTransfer(c *codec.Coder, t *transfer) {
	codec.List(c, &t.hashes, 1, (*codec.Coder).Uint)
	codec.List(c, &t.parts, 1, (*codec.Coder).String)
	codeRecord(c, &t.record)
}

// MarshalBinary encodes the record with the parts that have been loaded.
func (c *Contribution) MarshalBinary() ([]byte, error) {
	t := transfer{record: c.Record, hashes: slices.Sorted(maps.Keys(c.parts))}
	for _, hash := range t.hashes {
		t.parts = append(t.parts, string(c.parts[hash].bytes))
	}
	return graph.Encode(nil, &t, codeTransfer), nil
}

// UnmarshalBinary reverses MarshalBinary.
func (c *Contribution) UnmarshalBinary(b []byte) error {
	t, err := graph.Decode(slices.Clone(b), "contribution", codeTransfer)
	if err != nil {
		return err
	}
	parts := make(map[uint64][]byte, len(t.parts))
	for i := range min(len(t.hashes), len(t.parts)) {
		parts[t.hashes[i]] = []byte(t.parts[i])
	}
	*c = *NewContribution(t.record, parts)
	return nil
}
