package fresh

import (
	"slices"
	"testing"

	"headwater/graph"
	"headwater/graph/plan"
	"headwater/graph/view"
)

// knownNames is a store that has some names.
type knownNames struct {
	view.Store
	known []graph.ID
}

func (s knownNames) Lacks(id graph.ID) bool { return !slices.Contains(s.known, id) }

func table(name string) graph.Name {
	return graph.Name{Kind: graph.DataStoreKind, Region: "eu", Namespace: "db", Name: name}
}

// notes is a Follower that records its calls.
type notes map[graph.ID]string

func (n notes) Add(node *view.Node)                      { n[node.ID] += "added " + node.Facts.Description }
func (n notes) Refer(name graph.ID, _ []plan.ColumnEdit) { n[name] = max(n[name], "referred") }
func (n notes) Change(name graph.ID)                     { n[name] = "was changed" }

func (n notes) Relink(name graph.ID) { n[name] = "was relinked" }

func TestStepTellsHowEachNameIsConcerned(t *testing.T) {
	id := func(name string) graph.ID { return table(name).ID() }
	c := plan.Change{Key: graph.Key{Subject: id("subject"), Origin: "test"}}
	for _, name := range []string{"subject", "new", "read", "described", "alias", "target", "dropped"} {
		c.Names, c.NameIDs = append(c.Names, table(name)), append(c.NameIDs, id(name))
		c.Index = append(c.Index, plan.IndexEdit{Node: id(name), Put: true})
	}
	for _, name := range []string{"new", "described"} {
		c.Facts = append(c.Facts, plan.FactsEdit{Node: id(name), Facts: &graph.Facts{Description: "text"}})
	}
	c.Aliases = []plan.AliasEdit{{From: id("alias"), To: id("target"), Put: true}}
	c.Deletions = []plan.DeletionsEdit{{Node: id("dropped")}}

	b, got := &plan.Batch{Changes: []plan.Change{c}}, notes{}
	names := NamesOf(b, knownNames{known: []graph.ID{id("read"), id("described")}})
	if err := (Step{Batch: b, Names: names}).Tell(t.Context(), got); err != nil {
		t.Fatal(err)
	}
	for name, want := range map[string]string{
		"subject": "added ", "new": "added text", "read": "referred", "described": "was changed",
		"alias": "was relinked", "target": "was relinked", "dropped": "was relinked",
	} {
		if got[id(name)] != want {
			t.Errorf("%s: got %q, want %q", name, got[id(name)], want)
		}
	}
	if NamesOf(b, struct{ view.Store }{}).Has(id("new")) {
		t.Error("a name is fresh although the store can't tell")
	}
}

func TestFullQueueDropsSteps(t *testing.T) {
	q, large := NewQueue(), Step{Batch: &plan.Batch{Changes: make([]plan.Change, maxQueued/2)}}
	for range 2 {
		for range 5 {
			q.Add(large)
		}
		<-q.Added()
		if n := len(q.Take()); n != 2 {
			t.Errorf("%d steps were kept, want 2", n)
		}
	}
}
