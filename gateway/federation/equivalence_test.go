package federation

import (
	"context"
	"fmt"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"pgregory.net/rapid"

	"headwater/gateway/border"
	"headwater/gateway/catalog"
	"headwater/graph"
	"headwater/graph/pebble"
	"headwater/graph/view"
	"headwater/internal/testkit/graphtest"
)

// A comparison has regions with random data, and a single store to which the same data was reported. compare_test.go
// has what it compares.
type comparison struct {
	t       *rapid.T
	random  *graphtest.Random
	regions []string
	stores  map[string]view.Store
	feeders map[string]*graphtest.Feeder
	index   *border.Index

	single       *graphtest.Model
	singleFeeder graphtest.Feeder
}

// newComparison returns empty regions and a catalog that joins some of their names.
func newComparison(t *rapid.T, engine func(region string) view.Store, regions int) *comparison {
	c := &comparison{
		t: t, random: graphtest.NewRandom(rapid.Uint64().Draw(t, "seed")),
		stores: map[string]view.Store{}, feeders: map[string]*graphtest.Feeder{},
		single: graphtest.NewModel("all"), singleFeeder: graphtest.Feeder{Region: "all"},
	}
	state := catalog.New()
	for i := range regions {
		name := fmt.Sprintf("r%d", i)
		c.regions = append(c.regions, name)
		c.stores[name] = engine(name)
		c.feeders[name] = &graphtest.Feeder{Region: name}
		state = apply(t, state, setRegion(name))
	}
	region := func(label string) string { return rapid.SampledFrom(c.regions).Draw(t, label) }
	for _, namespace := range []string{"hive://meta:9083", "s3://lake", "kafka://broker:9092", "postgres://db:5432"} {
		if rapid.Bool().Draw(t, "rule for "+namespace) {
			state = apply(t, state, setNamespace(namespace, region(namespace)))
		}
	}
	for i := range rapid.IntRange(0, 4).Draw(t, "aliases") {
		name := func(label string) catalog.Name {
			c.random.Region = region(fmt.Sprint(label, i))
			n := c.random.Table()
			return catalog.Name{Region: n.Region, Namespace: n.Namespace, Name: n.Name}
		}
		alias := catalog.SetAlias{Alias: catalog.Alias{From: name("from"), To: name("to")}}
		if next, _, err := state.Apply(command(state, alias)); err == nil { // otherwise it would close a cycle
			state = next
		}
	}
	c.index = border.New(state)
	for _, c.random.Region = range c.regions {
		c.index.Add(c.random.Names()...)
	}
	return c
}

// failer is what testing.TB and rapid.T have in common.
type failer interface {
	Helper()
	Fatal(args ...any)
}

// apply returns a catalog after changes.
func apply(t failer, state *catalog.State, changes ...catalog.Change) *catalog.State {
	t.Helper()
	for _, change := range changes {
		next, _, err := state.Apply(command(state, change))
		if err != nil {
			t.Fatal(err)
		}
		state = next
	}
	return state
}

func command(s *catalog.State, c catalog.Change) catalog.Command {
	return catalog.Command{ID: fmt.Sprint("c", s.Seq()), Who: "test", Change: c}
}

func setRegion(name string) catalog.Change {
	return catalog.SetRegion{Region: catalog.Region{Name: name, Addresses: []string{name + ":1"}}}
}

func setNamespace(namespace, region string) catalog.Change {
	return catalog.SetNamespaceRule{NamespaceRule: catalog.NamespaceRule{Namespace: namespace, Region: region}}
}

func newFederation(t failer, regions []Region, index *border.Index) *Federation {
	t.Helper()
	f, err := New(Options{
		Regions:     func() []Region { return regions },
		BorderIndex: func() *border.Index { return index },
	})
	if err != nil {
		t.Fatal(err)
	}
	return f
}

// reportRandom reports one random delta.
func (c *comparison) reportRandom() {
	region := c.regions[c.random.IntN(len(c.regions))]
	c.random.Region = region
	d := c.random.Delta()
	c.report(region, d, d)
}

// report reports a delta to a region, and to the single store what it should mean.
func (c *comparison) report(region string, reported, expected graph.Delta) {
	if err := c.feeders[region].Feed(context.Background(), []view.Store{c.stores[region]}, reported); err != nil {
		c.t.Fatal(err)
	}
	if err := c.singleFeeder.Feed(context.Background(), []view.Store{c.single}, expected); err != nil {
		c.t.Fatal(err)
	}
}

// readers returns the federation of the regions, and the single store with the catalog's aliases.
func (c *comparison) readers() (federation, single view.Reader) {
	var regions []Region
	joined := &graphtest.FederatedModel{All: c.single, Aliases: c.index, ExtraNames: map[graph.ID]graph.Name{}}
	for _, name := range c.regions {
		store := c.stores[name]
		regions = append(regions, Region{Name: name, Reader: store, Mark: func() graph.Mark {
			m, _ := store.Applied(context.Background())
			return m
		}})
		joined.Regions = append(joined.Regions, store)
		c.random.Region = name
		for _, n := range c.random.Names() {
			joined.ExtraNames[n.ID()] = n
		}
	}
	return newFederation(c.t, regions, c.index), joined
}

// compareWalk compares the answers to one random walk.
func (c *comparison) compareWalk(federation, single view.Reader) {
	c.random.Region = c.regions[c.random.IntN(len(c.regions))]
	query, answers, err := graphtest.RandomWalkQuery(context.Background(), c.random, federation, single)
	if err != nil {
		c.t.Fatal(err)
	}
	if answers[0] != answers[1] {
		diff := cmp.Diff(strings.Split(answers[1], "\n"), strings.Split(answers[0], "\n"))
		c.t.Fatalf("%s\n(-single store +federation):\n%s", query, diff)
	}
}

// A federation answers as a single store with the data of all regions.
func TestFederationMatchesSingleStore(t *testing.T) {
	engines := map[string]func(t *testing.T) func(region string) view.Store{
		"model": func(*testing.T) func(string) view.Store {
			return func(region string) view.Store { return graphtest.NewModel(region) }
		},
		"pebble": func(t *testing.T) func(string) view.Store {
			return func(region string) view.Store {
				s, err := pebble.Open(t.TempDir(), pebble.Options{Region: region})
				if err != nil {
					t.Fatal(err)
				}
				return s
			}
		},
	}
	walks := 0
	for name, engine := range engines {
		t.Run(name, func(t *testing.T) {
			rapid.Check(t, func(rt *rapid.T) {
				c := newComparison(rt, engine(t), rapid.SampledFrom([]int{1, 2, 3, 7}).Draw(rt, "regions"))
				defer func() {
					for _, s := range c.stores {
						if err := s.Close(); err != nil {
							t.Error(err)
						}
					}
				}()
				for round := range 3 {
					for range rapid.IntRange(1, 20).Draw(rt, "deltas") {
						c.reportRandom()
					}
					federation, single := c.readers()
					for range 8 {
						c.compareWalk(federation, single)
						walks++
					}
					if round == 2 {
						c.compareNodes(federation, single)
						c.compareSearch(federation, single)
						c.compareConcurrentWalks(federation, single)
					}
				}
			})
		})
	}
	t.Logf("%d walks compared", walks)
}
