package tags

import (
	"context"
	"iter"
	"maps"
	"slices"
	"strings"

	"headwater/graph"
	"headwater/graph/view"
	"headwater/internal/identity/nametext"
	"headwater/internal/identity/reported"
)

// Namesakes returns the nodes that are named after a neighbour with restricted tags, with these tags. They are:
//
//   - a process whose name has that of a tagged data store which it reads or writes, like INSERT hr.salaries of a query log
//   - a process whose name has those of a tagged column and its data store, like the test not_null_users_email
//   - a column that is named by an expression over a tagged one, like count(email)
//   - a column that the copies of a data store have lost with a tagged one, and that their history may show
//
// They need not have the tags themselves. Names are searched, so it does not matter who has made them.
func (x *Index) Namesakes() iter.Seq2[graph.ID, []string] {
	if x == nil {
		return func(func(graph.ID, []string) bool) {}
	}
	return maps.All(x.namesakes)
}

// NamedIn returns the restricted tags of the data stores whose full names are words in the name of a process. It is for processes
// that have no flows any more, and so are no Namesakes.
//
// Deprecated: It misses most spellings of a name. Search for [Index.Spellings] instead.
func (x *Index) NamedIn(process string) (tags []string) {
	if x == nil || len(x.tables) == 0 {
		return nil
	}
	for word := range strings.FieldsFuncSeq(strings.ToLower(process), separatesNames) {
		// A file may follow its namespace.
		for more := true; more; _, word, more = strings.Cut(word, "/") {
			tags = append(tags, x.tables[word]...)
		}
	}
	return tags
}

func separatesNames(r rune) bool { return r == ' ' || r == ',' || r == '#' }

// nameKey returns the word by which NamedIn finds a data store.
func nameKey(name string) string {
	name = strings.ToLower(name)
	return strings.TrimPrefix(name[strings.LastIndexFunc(name, separatesNames)+1:], "/")
}

// findNamesakes finds the namesakes of all marks so far, which are those of the restricted tags.
func (p *propagation) findNamesakes(ctx context.Context, previous *Index) error {
	x := p.index
	x.namesakes, x.tables = map[graph.ID][]string{}, map[string][]string{}
	marked := map[graph.ID][]graph.ID{} // by data store
	for id := range x.marks {
		if id.Base().Kind() == graph.DataStoreKind {
			marked[id.Base()] = append(marked[id.Base()], id)
		}
	}
	p.keepSpellings(previous)
	stores := slices.SortedFunc(maps.Keys(marked), graph.ID.Compare)
	if err := p.expand(ctx, slices.Clone(stores)); err != nil { // tags that stay have not done so
		return err
	}

	for _, id := range stores {
		s := p.stores[id]
		for _, name := range s.spellings {
			if marks := x.marks[id]; len(marks) > 0 {
				x.tables[nameKey(name)] = withTags(x.tables[nameKey(name)], marks)
			}
		}
		for _, target := range s.targets {
			for _, c := range p.stores[target].columns {
				if strings.ContainsAny(c.Path, "( ") {
					p.compareName(target.Column(c.Path), c.Path, marked[id], true)
				}
			}
		}
	}
	for _, id := range stores {
		if err := p.findLostCopies(ctx, id); err != nil {
			return err
		}
	}
	for batch := range slices.Chunk(stores, batchSize) {
		if err := p.compareProcesses(ctx, batch, marked); err != nil {
			return err
		}
	}

	// Like marks, they are not withdrawn while their cause may be in a gap.
	if len(x.Gaps) > 0 && previous != nil {
		for id, tags := range previous.namesakes {
			if x.namesakes[id] == nil {
				x.namesakes[id] = tags
			}
		}
	}
	return nil
}

// findLostCopies adds the dropped columns of a data store to the namesakes of each table that was copied from it with SELECT *.
// The schema of a copy is derived from its source, so the column is missing there too and cannot be tagged.
func (p *propagation) findLostCopies(ctx context.Context, source graph.ID) error {
	dropped := p.stores[source].dropped
	seen := map[graph.ID]bool{source: true}
	for frontier := []graph.ID{source}; len(dropped) > 0 && len(frontier) > 0; {
		if err := p.expand(ctx, slices.Clone(frontier)); err != nil {
			return err
		}
		var next []graph.ID
		for _, id := range frontier {
			for _, target := range p.stores[id].targets {
				if !seen[target] && target.Kind() == graph.DataStoreKind && p.mayBeCopy(target, id) {
					seen[target], next = true, append(next, target)
				}
			}
		}
		for _, id := range next {
			for column, path := range dropped {
				if lost, marks := id.Column(path), p.index.marks[column]; len(marks) > 0 && p.stores[id].pathOf(lost) == "" {
					p.index.namesakes[lost] = withTags(p.index.namesakes[lost], marks)
				}
			}
		}
		frontier = next
	}
	return nil
}

// mayBeCopy reports whether a data store has most of the columns in the schema of another. SELECT * EXCEPT leaves some out.
func (p *propagation) mayBeCopy(id, of graph.ID) bool {
	shared, missing := 0, 0
	for _, c := range p.stores[of].columns {
		switch {
		case c.Ordinal == 0:
		case p.stores[id].pathOf(id.Column(c.Path)) != "":
			shared++
		default:
			missing++
		}
	}
	return shared > missing
}

// compareProcesses finds the namesakes among the processes that read or write some data stores.
func (p *propagation) compareProcesses(ctx context.Context, stores []graph.ID, marked map[graph.ID][]graph.ID) error {
	uses := map[graph.ID][]graph.ID{} // the data stores of each process
	for _, dir := range []graph.Direction{graph.Upstream, graph.Downstream} {
		gaps, err := p.view.Flows(ctx, stores, view.FlowQuery{Layer: graph.UseLayer, Dir: dir, FromDeleted: true}, func(flows []view.Flow) error {
			for _, f := range flows {
				uses[f.To] = append(uses[f.To], f.From)
			}
			return nil
		})
		p.index.Gaps = append(p.index.Gaps, gaps...)
		if err != nil {
			return err
		}
	}
	gaps, err := p.view.Nodes(ctx, slices.SortedFunc(maps.Keys(uses), graph.ID.Compare), view.WantBrief, func(n view.Node) error {
		for _, store := range uses[n.ID] {
			for name := range reported.Names(&n) {
				p.compareName(n.ID, name.Name, marked[store], false)
			}
		}
		return nil
	})
	p.index.Gaps = append(p.index.Gaps, gaps...)
	return err
}

// compareName makes a node a namesake if its name tells of the marked nodes of one data store. An expression needs no more than
// the name of a column for that.
func (p *propagation) compareName(node graph.ID, name string, marked []graph.ID, isExpression bool) {
	if len(marked) == 0 {
		return
	}
	s := p.stores[marked[0].Base()]
	hasStore := slices.ContainsFunc(s.spellings, func(spelling string) bool { return nametext.Contains(name, spelling) })
	if !hasStore && !isExpression {
		return
	}
	for _, id := range marked {
		var tells bool
		if id.IsColumn() {
			tells = nametext.Contains(name, s.pathOf(id)) || nametext.Contains(name, s.dropped[id])
		} else {
			tells = hasStore || slices.ContainsFunc(s.columns, func(c graph.Field) bool { return nametext.Contains(name, c.Path) })
		}
		if tells {
			p.index.namesakes[node] = withTags(p.index.namesakes[node], p.index.marks[id])
		}
	}
}

// withTags adds the names of some marks to a sorted set.
func withTags(tags []string, marks []Mark) []string {
	for _, m := range marks {
		if i, found := slices.BinarySearch(tags, m.Name); !found {
			tags = slices.Insert(tags, i, m.Name)
		}
	}
	return tags
}
