package embedded

import (
	"context"
	"encoding/json"
	"errors"
	"io"
	"net"
	"net/http"
	"net/http/httptest"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"headwater/graph"
	"headwater/graph/plan"
	"headwater/internal/testkit/freeport"
	"headwater/internal/testkit/graphtest"
	"headwater/region/bus"
)

// A scripted stream is implemented by the functions of a test.
type scripted struct {
	follow   func(ctx context.Context, emit func([]bus.Entry) error) error
	snapshot func(emit func([]graph.Name) error) (bus.Cursor, error)
}

func (s scripted) Follow(ctx context.Context, _ bus.Cursor, _ bus.Filter, emit func([]bus.Entry) error) error {
	return s.follow(ctx, emit)
}

func (s scripted) Snapshot(_ context.Context, _ bus.Filter, emit func([]graph.Name) error) (bus.Cursor, error) {
	return s.snapshot(emit)
}

// serveOn serves h and returns a client for it.
func serveOn(t *testing.T, h http.Handler) *Client {
	s := httptest.NewServer(h)
	t.Cleanup(func() {
		s.CloseClientConnections()
		s.Close()
	})
	return &Client{URL: s.URL + "/", HTTP: s.Client()}
}

func follow(c *Client, emit func([]bus.Entry) error) error {
	ctx, cancel := context.WithTimeout(context.Background(), 20*time.Second)
	defer cancel()
	return c.Follow(ctx, bus.Cursor{}, bus.Filter{}, emit)
}

func TestSilenceTimeout(t *testing.T) {
	c := serveOn(t, Handler(scripted{follow: func(ctx context.Context, emit func([]bus.Entry) error) error {
		if err := emit([]bus.Entry{{Heartbeat: true}}); err != nil {
			return err
		}
		<-ctx.Done()
		return ctx.Err()
	}}, quiet))
	c.SilenceTimeout = 50 * time.Millisecond
	heartbeats := 0
	err := follow(c, func(e []bus.Entry) error { heartbeats += len(e); return nil })
	if !errors.Is(err, bus.ErrSilent) || heartbeats != 1 {
		t.Errorf("after %d heartbeats: %v, want ErrSilent after one", heartbeats, err)
	}
}

func TestIdleHeartbeats(t *testing.T) {
	model := graphtest.NewModel("eu")
	s := New(Options{Store: model, Head: func() (bus.Head, <-chan struct{}) { return bus.Head{}, nil },
		IdleInterval: time.Millisecond})
	c := serveOn(t, Handler(s, quiet))
	c.SilenceTimeout = 10 * time.Second
	heartbeats := 0
	enough := errors.New("enough")
	err := follow(c, func(e []bus.Entry) error {
		if heartbeats += len(e); heartbeats == 5 {
			return enough
		}
		return nil
	})
	if !errors.Is(err, enough) {
		t.Errorf("after %d heartbeats: %v", heartbeats, err)
	}
}

func TestErrorsOverHTTP(t *testing.T) {
	want := &bus.CursorError{Reason: bus.ErrDiverged,
		Cursor: bus.Cursor{Epoch: "x", Sequence: 1 << 60, Hash: 1<<64 - 1}, Oldest: 7,
		Newest: bus.Cursor{Epoch: "y", Sequence: 9, Hash: 3}}
	for _, reason := range []error{bus.ErrDiverged, bus.ErrExpired} {
		want.Reason = reason
		c := serveOn(t, Handler(scripted{follow: func(context.Context, func([]bus.Entry) error) error { return want }},
			quiet))
		var got *bus.CursorError
		if err := follow(c, nil); !errors.As(err, &got) || !errors.Is(err, reason) {
			t.Fatalf("%v was received as %v", want, err)
		}
		if diff := cmp.Diff(want.Error(), got.Error()); diff != "" {
			t.Error(diff)
		}
	}
	c := serveOn(t, Handler(scripted{snapshot: func(emit func([]graph.Name) error) (bus.Cursor, error) {
		return bus.Cursor{}, errors.Join(emit([]graph.Name{{Kind: graph.DataStoreKind, Name: "n"}}),
			errors.New("the disk is gone"))
	}}, quiet))
	names := 0
	_, err := c.Snapshot(context.Background(), bus.Filter{}, func(n []graph.Name) error { names += len(n); return nil })
	if err == nil || !strings.Contains(err.Error(), "the disk is gone") || names != 1 {
		t.Errorf("after %d names: %v", names, err)
	}
}

func TestSlowFollowerBlocksNobody(t *testing.T) {
	const rounds = 300
	model := graphtest.NewModel("eu")
	var mu sync.Mutex
	head, moved := bus.Head{Cursor: bus.Cursor{Epoch: "x"}}, make(chan struct{})
	c := serveOn(t, Handler(New(Options{Store: model, Head: func() (bus.Head, <-chan struct{}) {
		mu.Lock()
		defer mu.Unlock()
		return head, moved
	}}), quiet))
	touched := make([]uint64, 10_000)
	write := func() {
		mu.Lock()
		defer mu.Unlock()
		e := bus.Entry{Epoch: "x", Sequence: head.Cursor.Sequence + 1,
			Mark: graph.Mark{Position: head.Mark.Position + 1, Revision: 1}, Touched: touched}
		e.Hash = e.HashAfter(head.Cursor.Hash)
		head.Cursor, head.Mark = e.Cursor(), e.Mark
		if err := model.Apply(context.Background(),
			plan.Batch{Mark: e.Mark, Stream: []plan.StreamEntry{{Sequence: e.Sequence,
				Value: bus.AppendEntry(nil, &e)}}}); err != nil {
			t.Error(err)
		}
		close(moved)
		moved = make(chan struct{})
	}
	ctx, cancel := context.WithTimeout(context.Background(), 20*time.Second)
	defer cancel()
	enough := errors.New("enough")
	until := func(last uint64, first func()) func([]bus.Entry) error {
		var once sync.Once
		return func(entries []bus.Entry) error {
			once.Do(first)
			if entries[len(entries)-1].Sequence >= last {
				return enough
			}
			return nil
		}
	}
	began, release := make(chan struct{}), make(chan struct{})
	slow := make(chan error, 1)
	go func() {
		slow <- c.Follow(ctx, bus.Cursor{}, bus.Filter{}, until(rounds, func() { close(began); <-release }))
	}()
	<-began
	for range rounds { // 24 MB, more than the connection buffers
		write()
	}
	if err := c.Follow(ctx, bus.Cursor{}, bus.Filter{}, until(rounds, func() {})); !errors.Is(err, enough) {
		t.Errorf("fast follower: %v", err)
	}
	close(release)
	if err := <-slow; !errors.Is(err, enough) {
		t.Errorf("slow follower: %v", err)
	}
}

func TestInvalidRequest(t *testing.T) {
	c := serveOn(t, Handler(scripted{}, quiet))
	for path, want := range map[string]int{FollowPath: http.StatusBadRequest, SnapshotPath: http.StatusBadRequest,
		"/other": http.StatusNotFound} {
		r, err := c.HTTP.Post(strings.TrimSuffix(c.URL, "/")+path, "application/json", strings.NewReader("{"))
		if err != nil {
			t.Fatal(err)
		}
		if err := r.Body.Close(); err != nil || r.StatusCode != want {
			t.Errorf("%s: %d, %v, want %d", path, r.StatusCode, err, want)
		}
	}
}

func TestInvalidResponse(t *testing.T) {
	for name, c := range map[string]struct {
		body string
		want error
	}{
		"truncated header":  {"\x00\x00", io.ErrUnexpectedEOF},
		"truncated frame":   {"\x00\x00\x00\x09eabc", io.ErrUnexpectedEOF},
		"empty":             {"", io.EOF},
		"kind":              {"\x00\x00\x00\x00q", bus.ErrFormat},
		"size":              {"\xff\xff\xff\xffe", bus.ErrFormat},
		"truncated entries": {"\x00\x00\x00\x02eab", bus.ErrFormat},
		"empty entry":       {"\x00\x00\x00\x04e\x00\x00\x00\x00", bus.ErrFormat},
	} {
		client := serveOn(t, http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
			_,
				_ = io.WriteString(w, c.body)
		}))
		if err := follow(client, func([]bus.Entry) error { return nil }); !errors.Is(err, c.want) {
			t.Errorf("%s: %v, want %v", name, err, c.want)
		}
	}
	client := serveOn(t, http.HandlerFunc(func(w http.ResponseWriter,
		_ *http.Request) {
		http.Error(w, "not you", http.StatusForbidden)
	}))
	if err := follow(client, nil); err == nil || !strings.Contains(err.Error(), "403 Forbidden: not you") {
		t.Errorf("refused with %v", err)
	}
	var refused *net.OpError
	if err := follow(&Client{URL: "http://" + freeport.Address(t)}, nil); !errors.As(err, &refused) {
		t.Errorf("without a server: %v", err)
	}
}

func FuzzFrames(f *testing.F) {
	var fr frameEncoder
	entries, _ := fr.entries([]bus.Entry{{Epoch: "x", Sequence: 1, Touched: []uint64{1}}})
	f.Add(append([]byte(nil), entries...))
	f.Fuzz(func(t *testing.T, b []byte) {
		kind, body, err := readFrame(strings.NewReader(string(b)), nil)
		if err != nil || kind != entriesFrame {
			return
		}
		got, err := decodeEntries(body)
		if err != nil {
			return
		}
		again, err := fr.entries(got)
		if err != nil {
			t.Fatal(err)
		}
		same, err := decodeEntries(again[5:])
		if diff := cmp.Diff(got, same); err != nil || diff != "" {
			t.Errorf("%v\n%s", err, diff)
		}
	})
}

func TestCursorJSON(t *testing.T) {
	c := bus.Cursor{Epoch: "x", Sequence: 1<<64 - 1, Hash: 1<<64 - 3}
	b, err := json.Marshal(request{Cursor: c})
	var back request
	if err = errors.Join(err, json.Unmarshal(b, &back)); err != nil || back.Cursor != c {
		t.Errorf("%v: %+v became %+v", err, c, back.Cursor)
	}
}
