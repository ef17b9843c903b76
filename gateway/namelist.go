package gateway

import (
	"encoding/binary"
	"iter"

	"headwater/graph"
)

// A nameList stores names in a few bytes more than their text, where a graph.Name takes 72. It is only appended to, so
// a copy can be read while the original grows. The zero value is empty.
type nameList struct {
	// text has, for each name, the index of its prefix, the length of its last part, and that part.
	text []byte
	// prefixes are the distinct names without their last part.
	prefixes []graph.Name
	indexes  map[graph.Name]int
}

func (l *nameList) add(names ...graph.Name) {
	if l.indexes == nil {
		l.indexes = map[graph.Name]int{}
	}
	for _, n := range names {
		prefix := n
		prefix.Name = ""
		index, ok := l.indexes[prefix]
		if !ok {
			index = len(l.prefixes)
			l.indexes[prefix], l.prefixes = index, append(l.prefixes, prefix)
		}
		l.text = binary.AppendUvarint(binary.AppendUvarint(l.text, uint64(index)), uint64(len(n.Name)))
		l.text = append(l.text, n.Name...)
	}
}

// all iterates over the names in the order in which they were added.
func (l nameList) all() iter.Seq[graph.Name] { return l.since(nameList{}) }

// since iterates over the names that were added after a copy of the list was made.
func (l nameList) since(earlier nameList) iter.Seq[graph.Name] {
	return func(yield func(graph.Name) bool) {
		for rest := l.text[len(earlier.text):]; len(rest) > 0; {
			index, i := binary.Uvarint(rest)
			length, j := binary.Uvarint(rest[i:])
			n := l.prefixes[index]
			n.Name, rest = string(rest[i+j:][:length]), rest[i+j:][length:]
			if !yield(n) {
				return
			}
		}
	}
}
