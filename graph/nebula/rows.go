package nebula

import (
	"crypto/sha256"
	"encoding/base64"
	"encoding/binary"
	"fmt"
	"math"
	"strconv"

	"github.com/cespare/xxhash/v2"

	"headwater/graph"
)

// Indexes in tables.
const (
	progressTable = iota
	nodeTable
	blobTable
	flowTables // the first of four, one for each layer
	_
	_
	_
	factsTable
	columnsTable
	contributorsTable
	writersTable
	observedTable
	partitionsTable
)

// flowTable returns the table for flows of a layer.
func flowTable(l graph.Layer) uint8 { return flowTables + uint8(l-graph.TableLayer) }

// A rowKey identifies a row: an edge by its ends and rank, a vertex by src only. It is derived from the row's contents,
// so that nothing else is ever written under the same key.
type rowKey struct {
	table    uint8
	src, dst graph.ID
	rank     int64
}

// rowKeyLen is the length of an encoded key.
const rowKeyLen = 1 + 2*len(graph.ID{}) + 8

func (k *rowKey) append(b []byte) []byte {
	b = append(append(append(b, k.table), k.src[:]...), k.dst[:]...)
	return binary.BigEndian.AppendUint64(b, uint64(k.rank))
}

func parseRowKey(b []byte) (k rowKey, err error) {
	if len(b) != rowKeyLen || int(b[0]) >= len(tables) {
		return k, fmt.Errorf("row key of %d bytes: %w", len(b), graph.ErrFormat)
	}
	k.table = b[0]
	b = b[1+copy(k.src[:], b[1:]):]
	b = b[copy(k.dst[:], b):]
	k.rank = int64(binary.BigEndian.Uint64(b))
	return k, nil
}

// text appends the row as it is named in statements.
func (k *rowKey) text(b []byte) []byte {
	b = appendVID(b, k.src)
	if tables[k.table].edge {
		b = append(appendVID(append(b, "->"...), k.dst), '@')
		b = appendInt(b, k.rank)
	}
	return b
}

// blob returns the vertex that has the long contents of the row.
func (k *rowKey) blob() graph.ID { return hashID('b', k.append(nil)) }

// hashID returns the ID of a vertex that is not a node. It has no kind, so that it differs from all IDs of nodes.
func hashID(kind byte, parts ...[]byte) (id graph.ID) {
	h := sha256.New()
	h.Write([]byte{kind})
	for _, p := range parts {
		h.Write(binary.BigEndian.AppendUint64(nil, uint64(len(p))))
		h.Write(p)
	}
	copy(id[:], h.Sum(nil))
	id[0] &= 0x3f
	return id
}

// contributionID returns the vertex of a contribution.
func contributionID(k graph.Key) graph.ID { return hashID('c', k.Subject[:], []byte(k.Origin)) }

// textID returns the vertex that represents the name of a facet or partition.
func textID(s string) graph.ID { return hashID('t', []byte(s)) }

// recordID returns the vertex that has a contribution's record, given the record's hash.
func recordID(k graph.Key, hash uint64) graph.ID { return keyedID('r', k, hash) }

// partID returns the vertex that has a part of a contribution, given the part's hash.
func partID(k graph.Key, hash uint64) graph.ID { return keyedID('p', k, hash) }

func keyedID(kind byte, k graph.Key, hash uint64) graph.ID {
	return hashID(kind, k.Subject[:], []byte(k.Origin), binary.BigEndian.AppendUint64(nil, hash))
}

// rankOf returns a hash as the rank of an edge. nGQL has no literal for the smallest int64.
func rankOf(b []byte) int64 { return max(int64(xxhash.Sum64(b)), -math.MaxInt64) }

// contributionText returns a contribution as rows store it.
func contributionText(k graph.Key) string { return vid(k.Subject) + k.Origin }

func parseContribution(s []byte) (k graph.Key, err error) {
	if len(s) < vidLen {
		return k, fmt.Errorf("contribution of %d bytes: %w", len(s), graph.ErrFormat)
	}
	k.Subject, err = parseVID(s[:vidLen])
	k.Origin = string(s[vidLen:])
	return k, err
}

// vidLen is the length of a vertex ID in NebulaGraph.
const vidLen = 32

// vid returns the name of a vertex in NebulaGraph: its ID as base64url, all 24 bytes of it.
func vid(id graph.ID) string { return base64.RawURLEncoding.EncodeToString(id[:]) }

func parseVID(s []byte) (id graph.ID, err error) {
	if len(s) != vidLen {
		return id, fmt.Errorf("invalid vertex id %q: %w", s, graph.ErrFormat)
	}
	if _, err := base64.RawURLEncoding.Decode(id[:], s); err != nil {
		return id, fmt.Errorf("invalid vertex id %q: %w", s, graph.ErrFormat)
	}
	return id, nil
}

// appendVID appends the name of a vertex as a literal.
func appendVID(b []byte, id graph.ID) []byte {
	b = append(b, '"')
	b = base64.RawURLEncoding.AppendEncode(b, id[:])
	return append(b, '"')
}

func appendInt(b []byte, n int64) []byte { return strconv.AppendInt(b, n, 10) }
