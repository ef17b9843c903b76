package pebble

import (
	"context"
	"io"
	"math/rand/v2"
	"slices"
	"testing"

	"github.com/cockroachdb/pebble/v2/vfs"

	"headwater/internal/testkit/graphtest"
)

// openWith opens a new store with a block cache of the given size.
func openWith(t testing.TB, cache int64) *Store {
	t.Helper()
	s, err := Open(t.TempDir(), Options{Region: "local", CacheBytes: cache})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		if err := s.Close(); err != nil {
			t.Error(err)
		}
	})
	return s
}

// A testStore implements graphtest.TestStore. Its short lists are treated like long ones.
type testStore struct {
	store *Store
	fs    *vfs.MemFS
	old   []byte // an earlier checkpoint
	// holdsConversion leaves the steps of a conversion, which are small, to the test.
	holdsConversion bool
}

const testDir = "data"

func openTestStore(t testing.TB, memory bool) graphtest.TestStore {
	t.Helper()
	p := &testStore{fs: vfs.NewCrashableMem()}
	p.open(t, Options{OnDisk: !memory})
	t.Cleanup(func() { p.close(t) })
	return p
}

func (p *testStore) open(t testing.TB, o Options) {
	t.Helper()
	o.Region, o.CacheBytes, o.FactsBytes, o.MemTableBytes, o.FS = "local", 8<<20, 1<<20, 256<<10, p.fs
	s, err := open(context.Background(), testDir, o, conversionPace{stepNames: 2, isHeld: p.holdsConversion})
	if err != nil {
		t.Fatal(err)
	}
	if s.topology != nil {
		s.topology.SetListLimits(3, 4)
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
func (p *testStore) Reopen(t testing.TB, how int) {
	t.Helper()
	p.close(t)
	if !p.store.opts.OnDisk {
		name := p.fs.PathJoin(testDir, checkpointName)
		b := readFile(t, p.fs, name)
		old := p.old
		switch {
		case p.old == nil || how == 0:
			p.old, old = b, b
		case how == 2:
			old = nil
		case how == 3:
			old = slices.Clone(b)
			old[len(old)/2] ^= 1
		}
		writeFile(t, p.fs, name, old)
	}
	p.open(t, Options{OnDisk: p.store.opts.OnDisk})
}

// Crash implements graphtest.TestStore.
func (p *testStore) Crash(t testing.TB, r *rand.Rand) {
	t.Helper()
	crashed := p.fs.CrashClone(vfs.CrashCloneCfg{UnsyncedDataPercent: r.IntN(101), RNG: r})
	p.close(t)
	p.fs = crashed
	p.open(t, Options{OnDisk: p.store.opts.OnDisk})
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

func readFile(t testing.TB, fs vfs.FS, name string) []byte {
	t.Helper()
	f, err := fs.Open(name)
	if err != nil {
		t.Fatal(err)
	}
	b, err := io.ReadAll(f)
	if err == nil {
		err = f.Close()
	}
	if err != nil {
		t.Fatal(err)
	}
	return b
}

func writeFile(t testing.TB, fs vfs.FS, name string, b []byte) {
	t.Helper()
	f, err := fs.Create(name, vfs.WriteCategoryUnspecified)
	if err != nil {
		t.Fatal(err)
	}
	if _, err = f.Write(slices.Clone(b)); err == nil { // a vfs.File may modify what it is given
		err = f.Close()
	}
	if err != nil {
		t.Fatal(err)
	}
}

func TestEngine(t *testing.T) {
	graphtest.Suite{Open: openTestStore}.Run(t)
}
