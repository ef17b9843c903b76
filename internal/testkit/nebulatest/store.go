package nebulatest

import (
	"encoding/binary"
	"maps"
	"slices"
	"strings"
	"sync"

	"github.com/cespare/xxhash/v2"
)

// A store is the storage of a cluster: metad and storaged.
type store struct {
	cluster
	heartbeat uint64
	sessions  sessions
	tick      uint64 // number of statements; accessed atomically

	mu     sync.RWMutex // guards spaces; a write holds it for one partition at a time
	spaces map[string]*space
}

// A partition holds some records of a space. An edge has two records, one with its source and one with its destination,
// which may be in different partitions.
type partition struct {
	vertices map[recordKey][]value
	out, in  map[recordKey][]record
}

// A recordKey is a vertex and one of its tags, or an edge type.
type recordKey struct{ schema, vid string }

// A record is an edge as stored with one of its ends. Its row has the columns that the edge type had when it was
// written.
type record struct {
	rank  int64
	other string
	row   []value
}

func (p *partition) init() {
	p.vertices = map[recordKey][]value{}
	p.out, p.in = map[recordKey][]record{}, map[recordKey][]record{}
}

// dropSchema deletes the records of a tag or an edge type.
func (p *partition) dropSchema(name string) {
	maps.DeleteFunc(p.vertices, func(k recordKey, _ []value) bool { return k.schema == name })
	for _, records := range [...]map[recordKey][]record{p.out, p.in} {
		maps.DeleteFunc(records, func(k recordKey, _ []record) bool { return k.schema == name })
	}
}

func compareRecords(a, b record) int {
	switch {
	case a.rank < b.rank:
		return -1
	case a.rank > b.rank:
		return 1
	}
	return strings.Compare(a.other, b.other)
}

// insertRecord inserts a record in the order of rank and other end. With keep set, an existing one is not replaced.
func insertRecord(records map[recordKey][]record, k recordKey, r record, keep bool) {
	list := records[k]
	at, found := len(list), false
	if at > 0 && compareRecords(list[at-1], r) >= 0 {
		at, found = slices.BinarySearchFunc(list, r, compareRecords)
	}
	switch {
	case !found:
		records[k] = slices.Insert(list, at, r)
	case !keep:
		list[at] = r
	}
}

// deleteRecord deletes a record if it exists.
func deleteRecord(records map[recordKey][]record, k recordKey, r record) {
	list := records[k]
	at, found := slices.BinarySearchFunc(list, r, compareRecords)
	if !found {
		return
	}
	if len(list) == 1 {
		delete(records, k)
		return
	}
	records[k] = slices.Delete(list, at, at+1)
}

// partitionOf returns the partition of a vertex. For IDs of eight bytes it is the same as in NebulaGraph.
func (sp *space) partitionOf(vid string) int {
	if len(vid) == 8 {
		return int(binary.LittleEndian.Uint64([]byte(vid)) % uint64(len(sp.partitions)))
	}
	return int(xxhash.Sum64String(vid) % uint64(len(sp.partitions)))
}

// vertexID returns a vertex ID as it is stored: without trailing NULs.
func (sp *space) vertexID(vid string) (string, error) {
	if len(vid) > sp.vidLen {
		return "", errorf(codeExecution,
			"Storage Error: The VID must be a 64-bit integer or a string fitting space vertex id length limit.")
	}
	return strings.TrimRight(vid, "\x00"), nil
}
