package nebula

import (
	"math/rand/v2"
	"os"
	"testing"

	"github.com/cockroachdb/pebble/v2/vfs"

	"headwater/internal/testkit/graphtest"
	"headwater/internal/testkit/longtest"
	"headwater/internal/testkit/nebulatest"
)

// A mode says where a store reads flows from.
type mode struct {
	memory bool
	cache  int64
	copies int64
}

var modes = map[string]mode{
	"topology": {memory: true, cache: -1},
	"cache":    {cache: 64 << 10, copies: 4 << 10}, // so small that entries are often evicted
	"neither":  {cache: -1},
}

// A testStore is a store in a space of its own.
type testStore struct {
	store  *Store
	opts   Options
	server *nebulatest.Server // nil for a real one
	fs     *vfs.MemFS
}

// openTestStore opens a store on the real server, if there is one, or else on a fake server of its own.
func openTestStore(t testing.TB, m mode) *testStore {
	t.Helper()
	return openTestStoreWith(t, m, func(*Options) {})
}

func openTestStoreWith(t testing.TB, m mode, change func(*Options)) *testStore {
	t.Helper()
	if o, ok := realServer(t); ok {
		o.Space = takeSpace(t, o)
		return openOn(t, nil, o, m, change)
	}
	return openOnFakeServer(t, m, change)
}

// openOnFakeServer opens a store on a fake server of its own.
func openOnFakeServer(t testing.TB, m mode, change func(*Options)) *testStore {
	t.Helper()
	server, o := startFakeServer(t, nebulatest.Options{})
	return openOn(t, server, o, m, change)
}

func openOn(t testing.TB, server *nebulatest.Server, o Options, m mode, change func(*Options)) *testStore {
	t.Helper()
	p := &testStore{opts: o, server: server, fs: vfs.NewCrashableMem()}
	p.opts.Region, p.opts.HubRows, p.opts.settleTime = "local", 20, 1
	p.opts.OnDisk, p.opts.CacheBytes, p.opts.Local.CopyBytes = !m.memory, m.cache, m.copies
	p.opts.Local.CacheBytes, p.opts.Local.FactsBytes, p.opts.Local.MemTableBytes = 8<<20, 1<<20, 256<<10
	change(&p.opts)
	p.open(t)
	t.Cleanup(func() { p.close(t) })
	return p
}

func (p *testStore) open(t testing.TB) {
	t.Helper()
	p.opts.Local.FS = p.fs
	s, err := Open(t.Context(), "data", p.opts)
	if err != nil {
		t.Fatal(err)
	}
	p.store = s
}

func (p *testStore) close(t testing.TB) {
	t.Helper()
	if err := p.store.Close(); err != nil {
		t.Error(err)
	}
}

// Store implements graphtest.TestStore.
func (p *testStore) Store() graphtest.StreamStore { return p.store }

// Reopen implements graphtest.TestStore.
func (p *testStore) Reopen(t testing.TB, fault int) {
	t.Helper()
	p.close(t)
	if fault == 2 && !p.opts.OnDisk {
		if err := p.fs.Remove("data/topology"); err != nil {
			t.Fatal(err)
		}
	}
	p.open(t)
}

// Crash implements graphtest.TestStore.
func (p *testStore) Crash(t testing.TB, r *rand.Rand) {
	t.Helper()
	crashed := p.fs.CrashClone(vfs.CrashCloneCfg{UnsyncedDataPercent: r.IntN(101), RNG: r})
	p.close(t)
	p.fs = crashed
	p.open(t)
}

// Revisions implements graphtest.TestStore.
func (p *testStore) Revisions(t testing.TB, after uint64) []graphtest.Revision {
	t.Helper()
	var all []graphtest.Revision
	for c, err := range p.store.Changes(t.Context(), after) {
		if err != nil {
			t.Fatal(err)
		}
		all = append(all, graphtest.Revision(c))
	}
	return all
}

func TestEngine(t *testing.T) {
	for name, m := range modes {
		t.Run(name, func(t *testing.T) {
			e := graphtest.Suite{Open: func(t testing.TB, _ bool) graphtest.TestStore { return openTestStore(t, m) },
				Histories: longtest.Size(8, 4), Rounds: longtest.Size(125, 30), DiskEvery: 1}
			if os.Getenv("HEADWATER_NEBULA") != "" {
				e.Histories = 4 // each needs a space
			}
			if raceEnabled {
				e.Histories, e.Rounds = 4, min(e.Rounds, 60)
			}
			if m.memory {
				e.DiskEvery = 1 << 20
			}
			e.Run(t)
		})
	}
}
