package nebula

import (
	"compress/gzip"
	"encoding/json"
	"errors"
	"fmt"
	"log/slog"
	"os"
	"strings"
	"testing"

	"github.com/cockroachdb/pebble/v2/vfs"

	"headwater/graph"
	"headwater/graph/pebble"
	"headwater/graph/view"
	"headwater/internal/testkit/graphtest"
	"headwater/internal/testkit/longtest"
	"headwater/internal/testkit/nebulatest"
)

// loadFirstLayout fills a space and a directory as the last version with layout 1 did for some random batches, and returns a model
// of these. Some of the rows are hidden.
func loadFirstLayout(t *testing.T, o *Options) *graphtest.History {
	t.Helper()
	return loadLayout(t, o, 1)
}

func loadLayout(t *testing.T, o *Options, layout int) *graphtest.History {
	t.Helper()
	var recorded struct {
		Statements []struct {
			Text   string
			Params map[string][]byte
		}
		Files   map[string][]byte
		Batches [][][]byte
	}
	f, err := os.Open(fmt.Sprintf("testdata/layout%d.json.gz", layout))
	must(t, err)
	defer func() { must(t, f.Close()) }()
	unzipped, err := gzip.NewReader(f)
	must(t, err)
	must(t, json.NewDecoder(unzipped).Decode(&recorded))

	p := dialForTest(t, *o)
	_, err = p.ensureSpace(t.Context())
	must(t, err)
	for _, s := range recorded.Statements {
		params := map[string]any{}
		for name, v := range s.Params {
			params[name] = v
		}
		values, err := parameters(params)
		must(t, err)
		s.Text = strings.Replace(s.Text, "USE test;", "USE "+o.Space+";", 1)
		waitFor(t, "the schema", func() bool {
			if _, err = p.runOnce(t.Context(), true, s.Text, values); !schemaNotReady(err) && !errors.Is(err, graph.ErrUnavailable) {
				must(t, err)
			}
			return err == nil
		})
	}
	o.Region, o.HubRows, o.Local.FS = "local", 20, vfs.NewMem()
	must(t, o.Local.FS.MkdirAll("data", 0o755))
	for name, content := range recorded.Files {
		f, err := o.Local.FS.Create("data/"+name, vfs.WriteCategoryUnspecified)
		must(t, err)
		_, err = f.Write(content)
		must(t, errors.Join(err, f.Close()))
	}
	h := graphtest.NewHistory(0)
	for _, batch := range recorded.Batches {
		for _, encoded := range batch {
			d, err := graph.DecodeDelta(encoded)
			must(t, err)
			graphtest.Feed(t, h.Model, d)
			if layout == 1 {
				h.Model.ForgetScopes()
			}
		}
	}
	return h
}

func must(t testing.TB, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// checkMigrated opens the store, and compares it with the model before and after further batches and a takeover.
func checkMigrated(t *testing.T, h *graphtest.History, o Options) {
	t.Helper()
	s, err := Open(t.Context(), "data", o)
	must(t, err)
	checkEqual(t, h, s)
	for range 5 {
		d := h.Delta()
		graphtest.Feed(t, h.Model, d)
		graphtest.Feed(t, s, d)
	}
	for _, old := range firstTables {
		if _, err := s.e.pool.run(t.Context(), fmt.Sprintf(describeTable, old.kind(), old.name), nil); err == nil {
			t.Errorf("%s has not been dropped", old.name)
		}
	}
	mustClose(t, s)
	if left, err := o.Local.FS.List(""); err != nil || len(left) != 1 {
		t.Errorf("directories: %v, %v", left, err)
	}
	o.Local.FS, o.TakeOver = vfs.NewMem(), true
	s, err = Open(t.Context(), "data", o)
	must(t, err)
	checkEqual(t, h, s)
	mustClose(t, s)
}

func TestMigration(t *testing.T) {
	onEach(t, func(t *testing.T, o Options) {
		h := loadFirstLayout(t, &o)
		refused := o
		refused.Init = false
		if _, err := Open(t.Context(), "data", refused); err == nil || !strings.Contains(err.Error(), "start once with --init") {
			t.Fatalf("without Init: %v", err)
		}
		refused.Init, refused.Local.FS = true, vfs.NewMem()
		if _, err := Open(t.Context(), "data", refused); err == nil || !strings.Contains(err.Error(), "another directory") {
			t.Fatalf("with an empty directory: %v", err)
		}
		checkMigrated(t, h, o)
	})
}

// Each attempt is interrupted one step later than the one before.
func TestMigrationResumes(t *testing.T) {
	server, o := startFakeServer(t, nebulatest.Options{})
	h := loadFirstLayout(t, &o)
	o.Tries, o.settleTime = 1, 1
	for _, step := range []string{"INSERT EDGE internal_progress", "INSERT VERTEX claim", "FETCH PROP ON blob", "INSERT VERTEX internal_name",
		`\"batch\":2`, "DROP EDGE IF EXISTS says", "DROP TAG IF EXISTS claim"} {
		server.SetFaults(func(_ uint64, text string) nebulatest.Fault {
			if strings.Contains(text, step) && !strings.Contains(text, "_probe") {
				return nebulatest.Fault{Kind: nebulatest.PartialWrite}
			}
			return nebulatest.Fault{}
		})
		if _, err := Open(t.Context(), "data", o); !errors.Is(err, graph.ErrUnavailable) {
			t.Fatalf("interrupted at %s: %v", step, err)
		}
	}
	server.SetFaults(nil)
	checkMigrated(t, h, o)
}

// importFrom fills a store that is open for an import from another one.
func importFrom(t *testing.T, to, from *pebble.Store) {
	t.Helper()
	dump, err := from.Dump()
	must(t, err)
	must(t, errors.Join(to.Import(t.Context(), "test", dump.Mark(), dump.Chunks(t.Context())), dump.Close()))
}

func TestGraphMovesBetweenEngines(t *testing.T) {
	for seed := range uint64(longtest.Size(4, 1)) {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			openLocal := func(o pebble.Options) *pebble.Store {
				o.Region, o.MemTableBytes, o.Log = "local", 1<<20, slog.New(slog.DiscardHandler)
				s, err := pebble.Open("data", o)
				must(t, err)
				return s
			}
			check := func(h *graphtest.History, s view.Store) {
				t.Helper()
				checkEqual(t, h, s)
				feed(t, h, s, 20)
				checkEqual(t, h, s)
			}
			h, first := graphtest.NewHistory(seed), openLocal(pebble.Options{FS: vfs.NewMem()})
			feed(t, h, first, 60)

			p := openTestStoreWith(t, modes["topology"], func(o *Options) { o.Local.Import = true })
			importFrom(t, p.store.Store, first)
			must(t, first.Close())
			p.opts.Local.Import = false
			p.Reopen(t, 0)
			check(h, p.store)

			fs := vfs.NewMem()
			back := openLocal(pebble.Options{FS: fs, Import: true})
			importFrom(t, back, p.store.Store)
			must(t, back.Close())
			back = openLocal(pebble.Options{FS: fs})
			check(h, back)
			must(t, back.Close())
		})
	}
}
