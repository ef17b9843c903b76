package pebble

import (
	"bytes"
	"encoding/binary"
	"strings"

	"headwater/graph"
	"headwater/graph/internal/packed"
)

// Every key begins with the byte of its space. IDs are 24 bytes and numbers big-endian, so that keys sort like them.
//
//	M name                                    metadata: format, region, mark
//	c subject origin                        → record of a contribution
//	C subject origin 00 row                 → row of the archive of a long record
//	b subject origin 00 hash                → content of a part
//	F name side subject origin              → flows, columns and mentions (package packed); the name has 16 bytes
//	K name                                  → how many contributions refer to each of its columns
//	p name rank facts-hash ^from subject origin → facts
//	n id                                    → name; for columns, by their path only
//	a from to subject origin                  aliases; A is the reverse
//	l name                                  → deletions
//	s name facet                            → time, JSON: observed facets
//	g name partition                        → time when the partition was created
//	w text 00 id                              search: complete texts
//	t suffix 00 id                          → search: the text before the suffix
//	v end-of-word 00 start-of-word            search: all words, by each of their suffixes
//	o column-hash column                      search: columns by their path
//	z revision                              → the nodes that it changed
//	y sequence                              → entry of the region's change stream
//	d sequence                              → edits of that entry
//
// Format 3 has the spaces f, k, x and W instead of F and K: see convert.go.
// With a remote store the spaces n, c, e, h, j, q, r and u have other contents: see RemoteStore.
const (
	spaceMeta         = 'M'
	spaceRecord       = 'c'
	spaceArchive      = 'C'
	spacePart         = 'b'
	spacePacked       = 'F'
	spaceColumnCounts = 'K'
	spaceFacts        = 'p'
	spaceName         = 'n'
	spaceAlias        = 'a'
	spaceAliasReverse = 'A'
	spaceDeletions    = 'l'
	spaceObserved     = 's'
	spacePartition    = 'g'
	spaceText         = 'w'
	spaceSuffix       = 't'
	spaceWord         = 'v'
	spaceColumn       = 'o'
	spaceChange       = 'z'
	spaceStream       = 'y'
	spaceEdits        = 'd'
	spaceLists        = 'e'
	spaceLocalEntry   = 'h'
	spaceCopy         = 'q'
	spaceUnnamed      = 'j'
	spacePrivate      = 'r'
	spaceLogCopy      = 'u'
)

// An ID begins with the base that a data store shares with its columns.
const idLen, baseLen = len(graph.ID{}), 16

// A key is built by appending to it.
type key []byte

// inSpace begins a key in a space.
func inSpace(b byte) key { return append(make(key, 0, 96), b) }

func (k key) id(id graph.ID) key { return append(k, id[:]...) }

func (k key) contribution(by graph.Key) key { return append(k.id(by.Subject), by.Origin...) }

func (k key) byte(b byte) key { return append(k, b) }

func (k key) u64(v uint64) key { return binary.BigEndian.AppendUint64(k, v) }

// text appends a string and a terminating 0. Names contain no 0 (graph.Name checks it); if one did, it would be
// replaced, and the order of keys would stay the same.
func (k key) text(s string) key {
	if strings.IndexByte(s, 0) >= 0 {
		s = strings.ReplaceAll(s, "\x00", "\uFFFD")
	}
	return append(append(k, s...), 0)
}

// base appends the part of an ID that a data store shares with its columns.
func (k key) base(id graph.ID) key { return append(k, id[:baseLen]...) }

func recordKey(k graph.Key) key { return inSpace(spaceRecord).contribution(k) }

func partPrefix(k graph.Key) key { return inSpace(spacePart).id(k.Subject).text(k.Origin) }

// packedKey appends the rest of the key of a packed row to its space.
func packedKey(space key, node graph.ID, side packed.Side, by graph.Key) key {
	return space.base(node).byte(byte(side)).contribution(by)
}

// renameKey is the contribution of the reverse alias that a rename leaves.
var renameKey = graph.Key{Origin: "rename"}

// cutID splits an ID off the beginning of b.
func cutID(b []byte) (graph.ID, []byte) {
	var id graph.ID
	n := copy(id[:], b)
	return id, b[n:]
}

// cutBase splits the base of an ID off the beginning of b.
func cutBase(b []byte) (id graph.ID, rest []byte) {
	n := copy(id[:baseLen], b)
	return id, b[n:]
}

// cutContribution decodes the contribution at the end of a key.
func cutContribution(b []byte) graph.Key {
	subject, origin := cutID(b)
	return graph.Key{Subject: subject, Origin: string(origin)}
}

// cutText splits a terminated string off the beginning of b.
func cutText(b []byte) (string, []byte) {
	text, rest, _ := bytes.Cut(b, []byte{0})
	return string(text), rest
}

// prefixEnd returns the first key after all keys with a prefix, or nil if there is none.
func prefixEnd(prefix []byte) []byte {
	end := bytes.Clone(prefix)
	for i := len(end) - 1; i >= 0; i-- {
		if end[i]++; end[i] != 0 {
			return end[:i+1]
		}
	}
	return nil
}
