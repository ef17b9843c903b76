package leads

import (
	"context"
	"log/slog"
	"testing"
	"testing/synctest"
	"time"

	"headwater/graph"
	"headwater/graph/plan"
	"headwater/internal/doubt"
)

func table(name string) graph.Name {
	return graph.Name{Kind: graph.DataStoreKind, Region: "eu", Namespace: "hive://db:9083", Name: name}
}

func TestLargePartSaysWhatItDoesNotCover(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		p := newLazyPart("twins", func(context.Context) ([]doubt.Lead, int, error) { return nil, largePart, nil })
		go p.run(t.Context(), slog.New(slog.DiscardHandler))
		known := func() *doubt.Knowledge {
			k := &doubt.Knowledge{}
			p.addTo(t.Context(), k, "eu")
			return k
		}
		if k := known(); len(k.Parts) != 1 || len(k.Stale)+len(k.Always) > 0 {
			t.Fatalf("at first: %+v", k)
		}

		// It rests after its computation. Answers that were cached before must not be served.
		before := known().Stamp()
		p.invalidate(nil, []graph.Name{table("shop.orders")})
		k := known()
		listsOneTable := len(k.Stale) == 1 && len(k.Stale[0].Nodes) == 1 && len(k.Stale[0].Tables) == 1
		if len(k.Always) > 0 || !listsOneTable {
			t.Errorf("after a new table: %+v", k)
		}
		if k.Stamp() == before {
			t.Error("a new table leaves the stamp as it was")
		}
		p.invalidate(make([]graph.ID, maxStaleNodes), nil)
		if k := known(); len(k.Always) != 1 {
			t.Errorf("after many changes: %+v", k)
		}

		began := time.Now()
		if err := p.await(t.Context()); err != nil || time.Since(began) > 0 {
			t.Errorf("waiting took %s: %v", time.Since(began), err)
		}
		if k := known(); len(k.Stale)+len(k.Always) > 0 {
			t.Errorf("at last: %+v", k)
		}
	})
}

func TestOnlyNewNamesMakeTwinsStale(t *testing.T) {
	l := &Finder{twins: newLazyPart("twins", nil), compared: newComparedNames()}
	isStaleAfter := func(name string) bool {
		id := table(name).ID()
		clear(l.twins.changed)
		l.noteTwins(&plan.Batch{Changes: []plan.Change{{
			Names: []graph.Name{table(name)}, NameIDs: []graph.ID{id},
			Facts: []plan.FactsEdit{{Node: id, Facts: &graph.Facts{}}},
		}}})
		_, isStale := l.twins.changed[id]
		return isStale
	}
	for _, example := range "abcdefghij" { // the first tables of a schema describe it to other regions
		isStaleAfter("shop." + string(example))
	}
	if isStaleAfter("shop.orders") {
		t.Error("a table whose name is like no other casts a doubt")
	}
	if isStaleAfter("shop.orders") {
		t.Error("a further reader of a table casts a doubt on it")
	}
	if !isStaleAfter("orders") {
		t.Error("a new table is not compared with its namesake")
	}
}

func TestWhichAliasesMakeTwinsStale(t *testing.T) {
	orders, items := table("shop.orders").ID(), table("shop.items").ID()
	l := &Finder{twins: newLazyPart("twins", nil), compared: newComparedNames()}
	l.compared.unique = []uint64{orders.Prefix()}
	for _, c := range []struct {
		what, from   string
		to           graph.ID
		put, isStale bool
	}{
		{"a new name of a table without a twin", "first", orders, true, false},
		{"its end, which gives the schema an example", "first", orders, false, true},
		{"a name that has been a table", "first", orders, true, true},
		{"a new name of a possible twin", "second", items, true, true},
	} {
		from := table(c.from)
		clear(l.twins.changed)
		l.noteTwins(&plan.Batch{Changes: []plan.Change{{
			Names: []graph.Name{from}, NameIDs: []graph.ID{from.ID()},
			Aliases: []plan.AliasEdit{{From: from.ID(), To: c.to, Put: c.put}},
		}}})
		if isStale := len(l.twins.changed) > 0; isStale != c.isStale {
			t.Errorf("%s: stale is %v", c.what, isStale)
		}
	}
}
