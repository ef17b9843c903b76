package policy

import (
	"context"
	"slices"
	"strings"

	"headwater/graph"
	"headwater/graph/plan"
	"headwater/graph/view"
	"headwater/internal/identity/nametext"
	"headwater/internal/identity/reported"
)

// The secrets of a data store or process are what is hidden of it and of its neighbours: the nodes that its contributions name,
// what a process reads and writes, and what a data store is made from and by. A nil *secrets has none.
//
// A text of the node most likely means these neighbours. So their names count anywhere in it, even if visible nodes have them too.
type secrets struct {
	// view, unless it is nil, finds all other hidden names.
	view *View
	// words are the hidden names, in lower case.
	words []string
	// whole is set if a neighbour is hidden as a whole, or may be. SQL and facets may then tell of it in ways that no search finds: by its
	// location, its partitions or its owner.
	whole bool
	// all is set if the node itself is hidden, or if a region is missing, so that the neighbours are not known.
	all bool
}

func (s *secrets) any() bool { return s != nil && (s.all || s.whole || len(s.words) > 0) }

// shortWord is the length up to which a name counts only as a word of its own. Otherwise a column ip would be found in "description".
const shortWord = 3

// mentionedIn reports whether a text may have a hidden name in it.
func (s *secrets) mentionedIn(text string) bool {
	if s == nil || text == "" {
		return false
	}
	folded := strings.ToLower(text)
	return s.all || slices.ContainsFunc(s.words, func(word string) bool {
		if len(word) > shortWord {
			return strings.Contains(folded, word)
		}
		return containsWord(folded, word)
	}) || s.view.Text(text) != text
}

// containsWord reports whether a text in lower case has a word with no letter next to it. The n of \n is none.
func containsWord(text, word string) bool {
	isLetter := func(i int) bool {
		return i >= 0 && i < len(text) && 'a' <= text[i] && text[i] <= 'z' && (i == 0 || text[i-1] != '\\')
	}
	for from := 0; ; from++ {
		i := strings.Index(text[from:], word)
		if i < 0 {
			return false
		}
		if from += i; !isLetter(from-1) && !isLetter(from+len(word)) {
			return true
		}
	}
}

// prose returns a text that people have written, or graph.Withheld.
func (s *secrets) prose(text string) string {
	if s.mentionedIn(text) {
		return graph.Withheld
	}
	return text
}

// output returns SQL or a text that a program has written, or graph.Withheld.
func (s *secrets) output(text string) string {
	if s != nil && s.whole && text != "" {
		return graph.Withheld
	}
	return s.prose(text)
}

// field returns a visible column without the texts that tell secrets. The type of a struct lists its fields.
func (s *secrets) field(c graph.Field) graph.Field {
	shown := graph.Field{Path: c.Path, Type: c.Type, Description: s.prose(c.Description), Ordinal: c.Ordinal}
	if strings.ContainsAny(c.Type, "<({") {
		shown.Type = s.prose(c.Type)
	} else if s != nil { // it may be the row type of a table
		shown.Type = s.view.Text(c.Type)
	}
	return shown
}

// label returns the name of a run, a partition or a test, or a pseudonym. Different ones remain different.
func (v *View) label(text string, s *secrets) string {
	if s.mentionedIn(text) {
		return v.set.pseudonym([]byte(text))
	}
	return text
}

// addName adds the last part of a name or a path, which every way to write it has.
func (s *secrets) addName(name string) {
	name = strings.TrimRight(name, "./")
	// Quotes are escaped in many ways, so the name is sought by its longest part without any.
	longest := ""
	for part := range strings.FieldsFuncSeq(strings.ToLower(name[strings.LastIndexAny(name, "./")+1:]), func(r rune) bool { return strings.ContainsRune("\"'`]\\", r) }) {
		if len(part) > len(longest) {
			longest = part
		}
	}
	if longest != "" && !slices.Contains(s.words, longest) {
		s.words = append(s.words, longest)
	}
}

// addNode adds what is hidden of a data store or process, for which learn has been called.
func (s *secrets) addNode(v *View, id graph.ID) {
	n, whole := v.loadedNode(id), v.hides(id)
	if s.whole = s.whole || whole; n == nil {
		s.whole = s.whole || v.set.partly[id] // the names of its columns are not known
		return
	}
	if whole {
		for name := range reported.Names(n) {
			s.addName(nametext.Stem(name.Name))
		}
	}
	for _, c := range n.AllColumns() {
		if whole || v.hides(id.Column(c.Path)) {
			s.addName(c.Path)
		}
	}
	for _, t := range n.Facts.Tags { // a tag may be all that is known of a column
		if t.Column != "" && v.hides(id.Column(t.Column)) {
			s.addName(t.Column)
		}
	}
}

// secretsOf returns the secrets of some data stores and processes of the inner view.
func (v *View) secretsOf(ctx context.Context, nodes []graph.ID) (map[graph.ID]*secrets, error) {
	found := make(map[graph.ID]*secrets, len(nodes))
	var missing []graph.ID
	v.mu.Lock()
	for _, id := range nodes {
		if found[id] = v.secrets[id]; found[id] == nil {
			missing = append(missing, id)
		}
	}
	v.mu.Unlock()
	if missing = graph.SortedSet(missing); len(missing) == 0 {
		return found, nil
	}
	hasSQL := map[graph.ID]bool{}
	neighbours, gaps, err := v.neighbours(ctx, missing, hasSQL)
	if err != nil {
		return nil, err
	}
	for _, id := range missing {
		s := &secrets{view: v, all: len(gaps) > 0 || v.hides(id)}
		// SQL without lineage, such as CREATE INDEX or what could not be parsed, may be about anything.
		s.whole = hasSQL[id] && !slices.ContainsFunc(neighbours[id], func(n graph.ID) bool { return n.Kind() == graph.DataStoreKind })
		for _, other := range graph.SortedSet(append(neighbours[id], id)) {
			s.addNode(v, other)
		}
		found[id] = s
	}
	v.mu.Lock()
	defer v.mu.Unlock()
	for _, id := range missing {
		v.secrets[id] = found[id]
	}
	return found, nil
}

// Secrets returns two tests for the texts that the inner view has of a process: whether the reader must not see its SQL
// or other output of a program, and whether that holds for a name or a sentence.
func (v *View) Secrets(ctx context.Context, subject graph.ID) (inSQL, inProse func(text string) bool, err error) {
	_, inner := v.Unrestricted(subject)
	found, err := v.secretsOf(ctx, inner)
	if err != nil {
		return nil, nil, err
	}
	s := found[inner[0]]
	return func(text string) bool { return s.output(text) != text }, s.mentionedIn, nil
}

// neighbours returns those of some data stores and processes, and calls learn for all. It adds those that report SQL to hasSQL.
func (v *View) neighbours(ctx context.Context, nodes []graph.ID, hasSQL map[graph.ID]bool) (map[graph.ID][]graph.ID, []view.Gap, error) {
	names := map[graph.ID][]graph.ID{} // neither the keys nor the values are resolved yet
	gaps, err := v.inner.Contributions(ctx, nodes, func(c plan.Version) error {
		subject := c.Record.Subject.ID()
		hasSQL[subject] = hasSQL[subject] || c.Content != nil && c.Content.SQL != ""
		names[subject] = append(names[subject], v.namesIn(&c)...)
		return nil
	})
	if err != nil {
		return nil, nil, err
	}
	// Flows add the members of global tables, and what others report about a data store.
	add := func(f view.Flow) { names[f.From] = append(names[f.From], f.To.Base(), f.Contribution.Subject) }
	processes := slices.DeleteFunc(slices.Clone(nodes), func(id graph.ID) bool { return id.Kind() != graph.ProcessKind })
	stores := slices.DeleteFunc(slices.Clone(nodes), func(id graph.ID) bool { return id.Kind() == graph.ProcessKind })
	for dir, from := range map[graph.Direction][]graph.ID{graph.Upstream: nodes, graph.Downstream: processes} {
		more, err := v.inner.Flows(ctx, from, view.FlowQuery{Layer: graph.UseLayer, Dir: dir, FromDeleted: true}, func(flows []view.Flow) error {
			for _, f := range flows {
				add(f)
			}
			return nil
		})
		if gaps = append(gaps, more...); err != nil {
			return nil, nil, err
		}
	}
	more, err := view.TableFlows(ctx, v.inner, stores, graph.Upstream, add)
	if gaps = append(gaps, more...); err != nil {
		return nil, nil, err
	}

	all := slices.Clone(nodes)
	for name, others := range names {
		all = append(append(all, name), others...)
	}
	resolved, more, err := v.resolveAll(ctx, graph.SortedSet(all))
	if err != nil {
		return nil, nil, err
	}
	neighbours := map[graph.ID][]graph.ID{}
	for name, others := range names {
		for _, other := range others {
			neighbours[resolved[name]] = append(neighbours[resolved[name]], resolved[other])
		}
	}
	return neighbours, append(gaps, more...), nil
}

// namesIn returns the IDs of all names of data stores and processes in a contribution, and of what the catalog makes of them.
func (v *View) namesIn(c *plan.Version) (ids []graph.ID) {
	seen := map[graph.Name]bool{{}: true}
	add := func(n graph.Name, _ bool) {
		if n = n.DataStore(); !seen[n] {
			seen[n], ids = true, append(ids, n.ID(), v.set.byCatalog(n))
		}
	}
	add(c.Record.Subject, false)
	if c.Content == nil {
		return ids
	}
	c.Content.EachName(c.Record.Subject, add)
	for _, variant := range c.Record.Variants() {
		ids = append(append(ids, variant.Reads...), variant.Writes...)
	}
	for _, d := range slices.Concat(c.Content.Reads, c.Content.Writes) {
		d.Overruled.EachSource(func(s *graph.Source) { add(s.Name, false) })
	}
	if d := c.Content.Declaration; d != nil {
		add(d.Of, false)
		add(d.From, false)
	}
	return ids
}
