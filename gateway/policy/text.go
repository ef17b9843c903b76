package policy

import (
	"slices"

	"headwater/graph"
	"headwater/graph/view"
	"headwater/internal/fieldpath"
	"headwater/internal/identity/nametext"
	"headwater/internal/identity/reported"
)

// addTerms adds all ways to refer to what is hidden of a data store or process.
func (s *hiddenSet) addTerms(id graph.ID) {
	names, columns := s.index.Spellings(id)
	var own []nametext.Term
	for _, name := range names {
		terms := []nametext.Term{{Key: nametext.Key(name), Stem: name}}
		if id.Kind() == graph.DataStoreKind {
			terms = nametext.OfStore(name)
		}
		for _, t := range terms {
			if !slices.Contains(own, t) { // all dates have the same
				own = append(own, t)
			}
		}
	}
	if s.nodes[id] {
		s.terms.Add(own...)
	}

	// A column that is only hidden along with its table or its struct often has an everyday word as its name.
	for _, path := range columns {
		isInside := s.nodes[id]
		for outer := range fieldpath.Outers(path) {
			isInside = isInside || s.nodes[id.Column(outer)]
		}
		if s.nodes[id.Column(path)] {
			s.terms.Add(nametext.OfColumn(path, nametext.InIdentifiers, own)...)
		} else if isInside {
			s.terms.Add(nametext.OfColumn(path, nametext.Alone, nil)...)
		}
	}
}

// Text returns a text, or graph.Withheld if it mentions a hidden node by any of its names. It is for texts that do not
// come from the view, such as those in the catalog. v may be nil.
func (v *View) Text(text string) string {
	if v == nil || text == "" {
		return text
	}
	isWithheld, known := v.texts.Load(text)
	if !known {
		isWithheld = v.mentions(text, nametext.Alone)
		v.texts.Store(text, isWithheld)
	}
	if isWithheld.(bool) {
		return graph.Withheld
	}
	return text
}

// mentions reports whether a text has a hidden name with at least some reach. All free text passes through it. A name
// that a visible data store or column has too is no secret. v.mu must not be held.
func (v *View) mentions(text string, reach nametext.Reach) bool {
	v.mu.Lock()
	v.searched[text] = struct{}{}
	v.mu.Unlock()
	for found, within := range v.set.terms.Find(text) {
		if found.Reach >= reach && !v.isPublic(found) && !v.isPublic(within) {
			return true
		}
	}
	return false
}

// isNamesake reports whether any name of a process mentions something hidden.
func (v *View) isNamesake(n *view.Node) bool {
	for name := range reported.Names(n) {
		if v.mentions(name.Name, nametext.InJobNames) {
			return true
		}
	}
	return false
}

// maxHomonyms is how many results of a search isPublic examines. Equal names come first.
const maxHomonyms = 50

// isPublic reports whether a term refers to a visible data store or column. In doubt, it does not.
func (v *View) isPublic(term nametext.Term) bool {
	if _, ok := v.set.public.Load(term.Key); ok {
		return true
	}
	if _, ok := v.private.Load(term.Key); ok {
		return false
	}
	for _, q := range []view.SearchQuery{{Columns: true}, {DataStores: true}} {
		q.Text, q.Limit = term.Stem, maxHomonyms
		page, err := v.inner.Search(v.opened, q)
		if err != nil {
			break
		}
		nodes, _, _ := v.existing(v.opened, page.IDs, view.WantBrief) // there are none after an error
		if slices.ContainsFunc(nodes, func(n view.Node) bool { return hasKey(&n, term.Key) }) {
			v.set.public.Store(term.Key, true)
			return true
		}
	}
	v.private.Store(term.Key, true)
	return false
}

// hasKey reports whether one of the terms of a data store or column has a key.
func hasKey(n *view.Node, key string) bool {
	for name := range reported.Names(n) {
		terms := nametext.OfStore(name.Name)
		if name.Column != "" {
			terms = nametext.OfColumn(name.Column, nametext.Alone, terms)
		}
		if slices.ContainsFunc(terms, func(t nametext.Term) bool { return t.Key == key }) {
			return true
		}
	}
	return false
}
