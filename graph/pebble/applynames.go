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
	if a.remote != nil {
		return a.remoteName(n, id)
	}
	have, ok := a.names[id]
	if !ok && a.exists.hasName(id) {
		b, err := a.get(a.newKey(spaceName).id(id))
		if err != nil {
			return err
		}
		if ok = b != nil; ok {
			if have, err = graph.DecodeName(b); err != nil {
				return err
			}
		}
	}
	switch {
	case !ok:
		a.setReadable(a.newKey(spaceName).id(id), graph.AppendName(nil, n))
		a.indexText(view.SearchText(*n), id)
		a.newNames = append(a.newNames, id)
	case have != *n:
		return fmt.Errorf("names %s and %s share the id %s", have, n, id)
	}
	if _, kept := a.names[id]; kept {
		return nil
	}
	// Copies, since the strings of a delta share the memory of the whole event.
	a.names[id] = graph.Name{Kind: n.Kind, Region: strings.Clone(n.Region), Namespace: strings.Clone(n.Namespace),
		Name: strings.Clone(n.Name)}
	return nil
}

// column writes a column. All columns with the same path share one name row and its search entries, so that a column
// with a known path costs one write. If two paths have the same hash, the one that sorts first is kept.
func (a *applier) column(path string, id graph.ID) error {
	if _, ok := a.columns[id]; !ok {
		a.set(append(a.newKey(spaceColumn), id[16:]...).id(id))
		a.columns[id] = struct{}{}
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
