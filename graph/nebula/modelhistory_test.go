package nebula

import (
	"context"
	"errors"
	"fmt"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"

	"headwater/gateway/api"
	"headwater/graph"
	"headwater/ingest/declared"
	"headwater/internal/testkit/graphtest"
	"headwater/internal/testkit/longtest"
	"headwater/internal/testkit/nebulatest"
	"headwater/region"
	"headwater/region/log"
)

// A testRegion is a region on a store, so that jobs are joined, flows removed and reused names told apart as in a
// server. Its model is updated only when the test asks for it.
type testRegion struct {
	*testStore
	t    *testing.T
	log  *log.Log
	node *region.Node
	stop func()
}

func startRegion(t *testing.T, p *testStore) *testRegion {
	t.Helper()
	events, err := log.Open("log", log.Options{FS: vfs.NewMem(), Log: p.opts.Log, CacheBytes: 4 << 20})
	must(t, err)
	r := &testRegion{testStore: p, t: t, log: events}
	r.start()
	t.Cleanup(func() {
		r.stop()
		must(t, events.Close())
	})
	return r
}

func (r *testRegion) start() {
	node, err := region.New(r.store, r.log, region.Options{
		Region: r.opts.Region, Jobs: true, Lifetimes: true, Retention: -1, MinFree: -1, Log: r.opts.Log,
	})
	must(r.t, err)
	ctx, cancel := context.WithCancel(context.Background())
	done := make(chan error, 1)
	go func() { done <- node.Run(ctx) }()
	r.node, r.stop = node, sync.OnceFunc(func() {
		cancel()
		if err := <-done; err != nil && !errors.Is(err, context.Canceled) {
			r.t.Error(err)
		}
	})
}

// whileStopped calls f between a stop and a start of the region.
func (r *testRegion) whileStopped(f func()) {
	r.settle()
	r.stop()
	f()
	r.start()
}

func (r *testRegion) send(d graph.Delta) {
	_, err := r.node.Append(r.t.Context(), [][]graph.Delta{{d}})
	must(r.t, err)
}

func (r *testRegion) settle() {
	ctx, cancel := context.WithTimeout(r.t.Context(), time.Minute)
	defer cancel()
	if err := r.node.WaitSettled(ctx, r.node.Receipt()); err != nil {
		r.t.Fatalf("the region does not settle: %v", err)
	}
}

// checkModel compares the model with the answers of GraphQL.
func (r *testRegion) checkModel() {
	t := r.t
	t.Helper()
	r.settle()
	handler, err := api.New(api.Options{Reader: r.node, Timeout: longtest.QueryTimeout})
	must(t, err)
	var names []graph.ID
	for name, err := range r.store.Names(t.Context()) {
		must(t, err)
		names = append(names, name.ID())
	}
	checkSameLines(t, "GraphQL", factsOfModel(r.modelRows(t)).lines(), factsOfGraphQL(t, handler, names).lines())
}

// checkAgainstRestore compares all rows of the model with those of a new space into which the graph is restored.
func (p *testStore) checkAgainstRestore(t *testing.T) {
	t.Helper()
	restored := openOnFakeServer(t, modes["topology"], func(o *Options) { o.Local.Import = true })
	importFrom(t, restored.store.Store, p.store.Store)
	checkSameLines(t, "that of a restored graph", p.modelRows(t), restored.modelRows(t))
}

// interruptRound runs a round of the model in which all statements fail after the first n.
func (p *testStore) interruptRound(t *testing.T, n int) {
	ctx, cancel := context.WithCancel(t.Context())
	defer cancel()
	var sent atomic.Int64
	p.server.SetFaults(func(uint64, string) nebulatest.Fault {
		switch over := sent.Add(1) - int64(n); {
		case over <= 0:
			return nebulatest.Fault{}
		case over == 1:
			return nebulatest.Fault{Kind: nebulatest.PartialWrite}
		}
		cancel() // a read would be retried
		return nebulatest.Fault{Kind: nebulatest.Refuse}
	})
	_ = p.store.e.updateModel(ctx, p.store.Store) // it fails, unless the round is shorter
	p.server.SetFaults(nil)
}

// A modelHistory draws reports and declarations that often change what names resolve to.
type modelHistory struct {
	*graphtest.Random
	// flows are some that have been reported, and declarations those that have been made.
	flows        [][2]graph.Name
	declarations []graph.Declaration
}

func (h *modelHistory) next() graph.Delta {
	h.Now += int64(5 * time.Minute) // so most reports replace earlier ones, and some are late
	switch h.IntN(10) {
	case 0, 1, 2:
		return h.aliases()
	case 3, 4, 5:
		if d := h.declaration(); declared.Check(&d) == nil {
			h.declarations = append(h.declarations, d)
			return declared.Delta(d, h.Now)
		}
	}
	d := h.Delta()
	for _, out := range d.Content.Writes {
		out.Lineage.EachSource(func(s *graph.Source) {
			h.flows = append(h.flows, [2]graph.Name{s.Name.DataStore(), out.Name})
		})
		for _, in := range d.Content.Reads {
			h.flows = append(h.flows, [2]graph.Name{in.Name, out.Name})
		}
	}
	return d
}

// aliases replaces the aliases of a table. They are among so few names that they form chains, cycles and conflicts.
func (h *modelHistory) aliases() graph.Delta {
	names := h.Names()[:6]
	table := graph.Dataset{Name: names[h.IntN(len(names))]}
	for range h.IntN(3) {
		table.Aliases = append(table.Aliases, graph.Alias{From: names[h.IntN(len(names))], To: table.Name})
	}
	content := graph.Content{Writes: []graph.Dataset{table}}
	return graph.Delta{Subject: table.Name, Origin: "openlineage", Time: h.Now, Content: content}
}

func (h *modelHistory) declaration() graph.Declaration {
	switch n := h.IntN(10); {
	case n < 3 && len(h.declarations) > 0:
		d := h.declarations[h.IntN(len(h.declarations))]
		d.Action = []graph.DeclarationAction{graph.Remove, graph.Withdraw}[h.IntN(2)]
		return d
	case n < 5 && len(h.flows) > 0:
		flow := h.flows[max(0, len(h.flows)-1-h.IntN(10))]
		return graph.Declaration{Kind: graph.FlowDeclaration, Action: graph.Remove, From: flow[0], Of: flow[1]}
	case n == 5:
		return graph.Declaration{Kind: graph.FlowDeclaration, From: h.Table().Of("id"), Of: h.Table().Of("ts")}
	case n == 6:
		return graph.Declaration{Kind: graph.OwnerDeclaration, Of: h.Table(), Value: "ann"}
	}
	return graph.Declaration{Kind: graph.JobDeclaration, From: h.Process(), Of: h.Process()}
}

func TestModelEqualsGraphQL(t *testing.T) {
	for seed := range uint64(longtest.Sizes(300, 12, 3)) {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			t.Parallel()
			h := modelHistory{Random: graphtest.NewRandom(seed)}
			r := startRegion(t, openOnFakeServer(t, modes[[]string{"topology", "cache"}[seed%2]], func(o *Options) {
				o.stepNodes = 3 + h.IntN(10)
			}))
			for range 50 {
				for range 1 + h.IntN(3) {
					r.send(h.next())
				}
				switch h.IntN(14) {
				case 0, 1: // the round runs while the graph changes
					must(t, r.store.e.updateModel(t.Context(), r.store.Store))
				case 2, 3:
					r.settle()
					r.interruptRound(t, h.IntN(40))
				case 4:
					r.whileStopped(func() {
						r.interruptRound(t, h.IntN(40))
						r.Crash(t, graphtest.NewRandom(h.Uint64()).Rand)
					})
				case 5:
					r.whileStopped(func() {
						cut, lost := r.server.Sync(r.opts.Space), h.Uint64()
						r.modelRows(t)
						cut(func(partition int) bool { return lost>>partition&1 == 1 })
						r.Reopen(t, 0)
					})
				case 6, 7:
					r.whileStopped(func() {
						r.interruptRound(t, h.IntN(40))
						mustClose(t, r.takeOver(t))
						if h.IntN(2) == 0 { // the second writing of inherited changes must not be needed
							r.store.e.settledAt = time.Now().Add(time.Hour)
						}
					})
				default:
					r.checkModel()
				}
			}
			r.checkModel()
			r.checkAgainstRestore(t)
		})
	}
}
