package scrub

import (
	"bytes"
	"errors"
	"fmt"
	"io/fs"
	"log/slog"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"headwater/graph"
	"headwater/graph/pebble"
	"headwater/graph/plan"
	"headwater/graph/view"
	"headwater/ingest/redact"
	"headwater/internal/testkit/graphtest"
	"headwater/region/bus"
	"headwater/region/log"
)

const secret = "Pl4nted"

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

func open(t *testing.T, dir string) (f Folder, closeFolder func()) {
	t.Helper()
	f = Folder{Dir: dir, Region: "eu", Logger: slog.New(slog.DiscardHandler)}
	must(t, Install(dir))
	var err error
	f.Store, err = pebble.Open(filepath.Join(dir, graphDir), pebble.Options{Region: "eu", Log: f.Logger})
	must(t, err)
	f.Log, err = log.Open(filepath.Join(dir, logDir), log.Options{Log: f.Logger})
	must(t, err)
	return f, func() { must(t, errors.Join(f.Log.Close(), f.Store.Close())) }
}

// store stores deltas as a release without redaction did.
func (f Folder) store(t *testing.T, deltas ...graph.Delta) {
	_, err := f.Log.Append(t.Context(), [][]graph.Delta{deltas})
	must(t, err)
	graphtest.Feed(t, f.Store, deltas...)
}

func users(password string) graph.Name {
	return graph.Name{Kind: graph.DataStoreKind, Region: "eu", Namespace: "kafka://u:" + password + "@k:9092", Name: "users"}
}

// run returns one of a job that has a password in its name, its SQL, its input and a facet.
func run(at int64, password string) graph.Delta {
	job := graph.Name{Kind: graph.ProcessKind, Region: "eu", Namespace: "https://u:" + password + "@jobs", Name: "load"}
	return graph.Delta{
		Subject: job, Origin: "openlineage", Run: fmt.Sprint(at), State: graph.Completed, Time: at,
		Content:  graph.Content{SQL: fmt.Sprintf("select %d, aes_encrypt(a, '%s')", at, password), Reads: []graph.Dataset{{Name: users(password)}}},
		Observed: []graph.Observation{{Name: job, Facets: []byte(`{"config": {"password": "` + password + `"}}`)}},
	}
}

func TestSecretsLeaveTheFolder(t *testing.T) {
	dir := t.TempDir()
	f, closeFolder := open(t, dir)
	f.store(t, run(10, secret+"1"), run(20, secret+"2"))
	mark := graph.Mark{Position: 2, Revision: 2}
	followed, stored := bus.NewEntry(bus.Cursor{Epoch: "first"}, mark, 1, nil)
	_, err := f.Log.Append(t.Context(), [][]graph.Delta{nil})
	must(t, errors.Join(err, f.Store.Apply(t.Context(), plan.Batch{Region: "eu", Mark: mark, Stream: []plan.StreamEntry{stored}})))
	must(t, f.Log.AddDeadLetter(log.DeadLetter{Offset: 1, Reason: "bad", Source: "topic", Body: []byte(`{"password": "` + secret + `"}`)}))
	copied, err := f.Copy(t.Context())
	if closeFolder(); err != nil || !copied {
		t.Fatal(copied, err)
	}
	// A crash has interrupted the installation.
	must(t, os.RemoveAll(filepath.Join(dir, graphDir)))
	must(t, os.Rename(filepath.Join(dir, completeDir, graphDir), filepath.Join(dir, graphDir)))

	f, closeFolder = open(t, dir)
	defer closeFolder()
	if needed, err := Needed(f.Log); needed || err != nil {
		t.Errorf("needed again: %t, %v", needed, err)
	}
	// A gateway takes it for the same region, and reads it again.
	head, err := bus.LastCursor(t.Context(), f.Store)
	must(t, err)
	if _, err := bus.ReadAfter(t.Context(), f.Store, followed.Cursor(), bus.Head{Cursor: head}); head.Epoch != "first" || !errors.Is(err, bus.ErrExpired) {
		t.Errorf("the stream is at %v, and a follower gets %v", head, err)
	}
	dump, err := f.Store.Dump()
	must(t, err)
	var all []byte
	for chunk, err := range dump.Chunks(t.Context()) {
		must(t, err)
		all = append(all, chunk...)
	}
	must(t, dump.Close())
	letter, err := f.Log.DeadLetter("1.0")
	must(t, err)
	all = append(all, letter.Body...)
	must(t, filepath.WalkDir(dir, func(path string, _ fs.DirEntry, _ error) error {
		b, _ := os.ReadFile(path) // folders have nothing
		all = append(all, b...)
		return nil
	}))
	if bytes.Contains(bytes.ToLower(all), []byte(strings.ToLower(secret))) {
		t.Error("the folder has a secret")
	}

	// Both names have become one, which has all runs, and to which the old IDs lead.
	v, err := f.Store.View(t.Context(), view.At{})
	must(t, err)
	defer v.Close()
	var jobs []graph.ID
	for _, password := range []string{secret + "1", secret + "2"} {
		id, err := v.Resolve(t.Context(), users(password).ID())
		must(t, err)
		_, err = v.Flows(t.Context(), []graph.ID{id}, view.FlowQuery{Layer: graph.UseLayer, Dir: graph.Downstream}, func(flows []view.Flow) error {
			jobs = append(jobs, flows[0].To)
			return nil
		})
		must(t, err)
	}
	var got []string
	_, err = v.Contributions(t.Context(), jobs, func(c plan.Version) error {
		got = append(got, fmt.Sprint(len(c.Record.Runs), " ", c.Content.SQL))
		return nil
	})
	if want := "[2 select 20, aes_encrypt(a, '***')]"; err != nil || len(jobs) != 2 || fmt.Sprint(got) != want {
		t.Errorf("%d readers report %s, want %s; %v", len(jobs), got, want, err)
	}
}

func TestGraphWithoutItsLogIsSearched(t *testing.T) {
	for want, d := range map[error]graph.Delta{nil: redact.Delta(run(10, secret)), errNoLog: run(10, secret)} {
		f, closeFolder := open(t, t.TempDir())
		graphtest.Feed(t, f.Store, d)
		copied, err := f.Copy(t.Context())
		must(t, f.Log.Advance(1)) // as the region does
		if needed, _ := Needed(f.Log); copied || !errors.Is(err, want) || needed != (want != nil) {
			t.Errorf("copied: %t, %v, want %v; still needed: %t", copied, err, want, needed)
		}
		closeFolder()
	}
}

func TestWhatIsNotCopied(t *testing.T) {
	clean := graph.Delta{Subject: graph.Name{Kind: graph.ProcessKind, Region: "eu", Namespace: "jobs", Name: "a"}, Origin: "o", Time: 1}
	clean.Content.SQL = "select 1"
	for name, c := range map[string]struct {
		applied, pending graph.Delta
		remote           bool
		want             error
	}{
		"no_secrets":       {applied: clean, pending: clean},
		"pending_secrets":  {applied: clean, pending: run(10, secret), want: errPending},
		"secrets_in_space": {applied: run(10, secret), pending: clean, remote: true, want: errRemote},
	} {
		t.Run(name, func(t *testing.T) {
			f, closeFolder := open(t, t.TempDir())
			defer closeFolder()
			f.Remote = c.remote
			f.store(t, c.applied)
			_, err := f.Log.Append(t.Context(), [][]graph.Delta{{c.pending}})
			must(t, err)
			copied, err := f.Copy(t.Context())
			if needed, _ := Needed(f.Log); copied || !errors.Is(err, c.want) || needed != (c.want != nil) {
				t.Errorf("copied: %t, %v; still needed: %t", copied, err, needed)
			}
		})
	}
}
