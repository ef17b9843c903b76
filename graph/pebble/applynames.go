package pebble

import (
	"fmt"
	"strings"

	"headwater/graph"
	"headwater/graph/view"
)

// name writes a name and its search entries, unless the store has it. It returns an error if another name has the same
// ID.
func (a *applier) name(n *graph.Name, id graph.ID) error {
	if id.IsColumn() {
		return a.column(n.Column, id)
	}
	a.encoded = graph.AppendName(a.encoded[:0], n)
	sum := hash(a.encoded)
	have, known, err := a.nameHash(id, sum)
	switch {
	case err != nil:
		return err
	case known && have != sum:
		return fmt.Errorf("name %s and another name share the id %s", n, id)
	case known:
		return nil
	case a.remote != nil:
		a.set(a.newKey(spaceName).id(id), key(nil).u64(sum)...)
		a.remoteName(n, id)
	default:
		a.set(a.newKey(spaceName).id(id), a.encoded...)
	}
	a.indexText(view.SearchText(*n), id)
	a.newNames[id] = sum
	return nil
}

// nameHash returns the hash of the name that the store or the batch has under an ID. It only reads the store if the
// existence filter has another hash than the expected one.
func (a *applier) nameHash(id graph.ID, expected uint64) (sum uint64, known bool, _ error) {
	if sum, known = a.newNames[id]; known {
		return sum, true, nil
	}
	if sum, known = a.exists.nameHash(id); !known || sum == expected {
		return sum, known, nil
	}
	row, err := get(a.db, inSpace(spaceName).id(id))
	return a.exists.hashOf(row), row != nil, err
}

// columnPrint returns a hash of the ID of a column.
func columnPrint(id graph.ID) uint64 { return id.Prefix() ^ id.ColumnHash() }

// column writes a column. All columns with the same path share one name row and its search entries, so that a column
// with a known path costs one write. If two paths have the same hash, the one that sorts first is kept.
func (a *applier) column(path string, id graph.ID) error {
	if _, ok := a.columns[columnPrint(id)]; !ok {
		a.set(append(a.newKey(spaceColumn), id[16:]...).id(id))
		a.columns[columnPrint(id)] = struct{}{}
	}
	if _, ok := a.paths[path]; ok {
		return nil
	}
	a.exists.nested.Add(path)
	n := graph.Name{Kind: graph.DataStoreKind, Column: path}
	shared := pathID(id)
	k := a.newKey(spaceName).id(shared)
	b, err := a.get(k)
	if err != nil {
		return err
	}
	if b != nil {
		have, err := graph.DecodeName(b)
		if err != nil {
			return err
		}
		if have.Column < path {
			n = have
		}
	}
	a.setReadable(k, graph.AppendName(nil, &n))
	if b == nil {
		a.indexText(view.SearchText(n), shared)
	}
	a.paths[strings.Clone(path)] = struct{}{}
	return nil
}

// pathID returns the ID under which a column's path is stored.
func pathID(column graph.ID) graph.ID {
	var id graph.ID
	copy(id[16:], column[16:])
	return id
}

// Only the first maxTokens words of a name are indexed for search, and only suffixes that begin in the first maxWord
// bytes of a word, so that the index of a very long name stays small.
const (
	maxTokens = 64
	maxWord   = 128
)

// indexText writes the search entries of a name.
func (a *applier) indexText(text string, id graph.ID) {
	a.set(a.newKey(spaceText).text(text).id(id))
	starts := view.WordStarts(text)
	for _, at := range starts[:min(len(starts), maxTokens)] {
		word := view.FirstWord(text[at:])
		if _, ok := a.words[word]; !ok {
			for i := 1; i < len(word) && i < maxWord; i++ {
				a.set(append(a.newKey(spaceWord).text(word[i:]), word[:i]...))
			}
			a.words[strings.Clone(word)] = struct{}{}
		}
		if at > 0 {
			a.beginValue(a.newKey(spaceSuffix).text(text[at:]).id(id))
			a.buf = append(a.buf, text[:at]...)
			a.endValue()
		}
	}
}
