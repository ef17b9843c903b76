package kafka

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	"github.com/twmb/franz-go/pkg/kadm"
	"github.com/twmb/franz-go/pkg/kgo"

	"headwater/graph"
	"headwater/internal/testkit/bustest"
	"headwater/internal/testkit/graphtest"
	"headwater/region/bus"
	"headwater/region/bus/embedded"
)

// A fixture is a region and a topic.
type fixture struct {
	t       *testing.T
	options Options
	region  *bustest.Region
}

func newRig(t *testing.T) *fixture {
	return &fixture{t, open(t), bustest.NewRegion(t, func() bustest.Store { return graphtest.NewModel("eu") })}
}

// apply applies n entries.
func (g *fixture) apply(n int) {
	for range n {
		g.region.Apply([]graph.Name{{Kind: graph.DataStoreKind, Region: "eu", Namespace: "pg",
			Name: fmt.Sprint(len(g.region.Batches()))}})
	}
}

// follow returns the entries after a cursor up to a sequence.
func (g *fixture) follow(c bus.Cursor, until uint64) (entries []bus.Entry, duplicates int, err error) {
	g.t.Helper()
	ctx, cancel := context.WithTimeout(context.Background(), 20*time.Second)
	defer cancel()
	enough := errors.New("enough")
	s := &Stream{Options: g.options}
	if g.region != nil {
		s.From = embedded.New(embedded.Options{Store: g.region.Store(), Head: g.region.Head})
	}
	err = s.Follow(ctx, c, bus.Filter{All: true}, func(received []bus.Entry) error {
		for i := range received {
			switch v := bus.Check(c, &received[i], true); v {
			case bus.Next:
				entries, c = append(entries, received[i]), received[i].Cursor()
			case bus.Duplicate:
				duplicates++
			case bus.Heartbeat:
			default:
				g.t.Errorf("received entry %s after %s: %s", received[i].Cursor(), c, v)
			}
		}
		if c.Sequence >= until {
			return enough
		}
		return nil
	})
	if errors.Is(err, enough) {
		err = nil
	}
	return entries, duplicates, err
}

// records lists the records of the partition as kind, generation, sequence and chunk.
func (g *fixture) records() []string {
	g.t.Helper()
	ctx, cancel := context.WithTimeout(context.Background(), 20*time.Second)
	defer cancel()
	q, err := openPartition(ctx, &g.options)
	if err != nil {
		g.t.Fatal(err)
	}
	defer q.close()
	q.seek(q.start)
	var list []string
	for at := q.start; at < q.end; {
		received, err := q.poll(ctx, 100)
		if err != nil {
			g.t.Fatal(err)
		}
		for _, k := range received {
			r, err := decodeRecord(&g.options, k)
			if err != nil {
				g.t.Fatal(err)
			}
			if r.kind != heartbeatRecord {
				list = append(list, fmt.Sprintf("%c%d:%d.%d", r.kind, r.generation, r.cursor.Sequence, r.chunk))
			}
			at = k.Offset + 1
		}
	}
	return list
}

// send writes records, as an interrupted publisher could have.
func (g *fixture) send(records ...record) {
	g.t.Helper()
	client, err := g.options.Cluster.Client(kgo.RecordPartitioner(kgo.ManualPartitioner()))
	if err != nil {
		g.t.Fatal(err)
	}
	defer client.Close()
	for _, r := range records {
		k := &kgo.Record{Topic: g.options.Topic, Partition: g.options.Partition, Key: []byte(g.options.Region),
			Value: r.encode()}
		if err := client.ProduceSync(context.Background(), k).FirstErr(); err != nil {
			g.t.Fatal(err)
		}
	}
}

func (g *fixture) mustFollow(c bus.Cursor, until uint64) []bus.Entry {
	g.t.Helper()
	entries, _, err := g.follow(c, until)
	if err != nil {
		g.t.Fatal(err)
	}
	return entries
}

func TestPublisherResumes(t *testing.T) {
	g := newRig(t)
	for range 3 {
		g.apply(2)
		p := publish(g.region, g.options)
		g.mustFollow(bus.Cursor{}, uint64(len(g.region.Batches())))
		p.shutdown(t)
	}
	want := "g1:0.0 e1:1.0 e1:2.0 e1:3.0 e1:4.0 e1:5.0 e1:6.0"
	if got := strings.Join(g.records(), " "); got != want {
		t.Errorf("the topic holds %s, want %s", got, want)
	}
}

func TestIncompleteEntryIsRepublished(t *testing.T) {
	g := newRig(t)
	g.apply(1)
	p := publish(g.region, g.options)
	first := g.mustFollow(bus.Cursor{}, 1)[0]
	p.shutdown(t)
	var names []graph.Name
	for i := range 30_000 {
		names = append(names, graph.Name{Kind: graph.DataStoreKind, Region: "eu", Namespace: strings.Repeat("long", 12),
			Name: fmt.Sprintf("%05d", i)})
	}
	g.region.Apply(names)
	large := g.region.Entries(2)[0]
	chunks := splitEntry(1, &large, first.Hash)
	if len(chunks) != 3 {
		t.Fatalf("%d chunks, want 3", len(chunks))
	}
	g.send(chunks[:2]...)
	p = publish(g.region, g.options)
	if diff := cmp.Diff(g.region.Entries(1), g.mustFollow(bus.Cursor{}, 2)); diff != "" {
		t.Errorf("%.1000s", diff)
	}
	p.shutdown(t)
	want := "g1:0.0 e1:1.0 e1:2.0 e1:2.1 e1:2.0 e1:2.1 e1:2.2"
	if got := strings.Join(g.records(), " "); got != want {
		t.Errorf("the topic holds %s, want %s", got, want)
	}
	if diff := cmp.Diff(g.region.Entries(2), g.mustFollow(first.Cursor(), 2)); diff != "" {
		t.Errorf("from the second on: %.1000s", diff)
	}
}

func TestDuplicateRecords(t *testing.T) {
	g := newRig(t)
	g.apply(10)
	p := publish(g.region, g.options)
	g.mustFollow(bus.Cursor{}, 10)
	p.shutdown(t)
	written := g.region.Entries(1)
	for i := 5; i < 10; i++ {
		g.send(splitEntry(1, &written[i], written[i-1].Hash)...)
	}
	g.apply(5)
	p = publish(g.region, g.options)
	defer p.shutdown(t)
	written = g.region.Entries(1)
	for at := 0; at < 15; at++ {
		c := bus.Cursor{}
		if at > 0 {
			c = written[at-1].Cursor()
		}
		entries, _, err := g.follow(c, 15)
		if diff := cmp.Diff(written[at:], entries); err != nil || diff != "" {
			t.Errorf("from %d: %v\n%s", at, err, diff)
		}
	}
}

func TestNewGeneration(t *testing.T) {
	g := newRig(t)
	g.apply(6)
	p := publish(g.region, g.options)
	old := g.mustFollow(bus.Cursor{}, 6)
	p.shutdown(t)
	g.region.Restart(4, 0)
	g.region.Apply([]graph.Name{{Kind: graph.DataStoreKind, Region: "eu", Namespace: "pg", Name: "other"}})
	p = publish(g.region, g.options)
	written := g.region.Entries(1)
	// The new generation may not have been published yet.
	if _, _, err := g.follow(old[5].Cursor(), 100); !errors.Is(err, bus.ErrDiverged) {
		t.Errorf("from the old generation: %v, want ErrDiverged", err)
	}
	g.apply(3)
	if diff := cmp.Diff(g.region.Entries(6), g.mustFollow(written[4].Cursor(), 8)); diff != "" {
		t.Errorf("after the beginning of the new generation:\n%s", diff)
	}
	if _, _, err := g.follow(old[5].Cursor(), 100); !errors.Is(err, bus.ErrDiverged) {
		t.Errorf("from the old generation: %v, want ErrDiverged", err)
	}
	p.shutdown(t)
	want := "g1:0.0 e1:1.0 e1:2.0 e1:3.0 e1:4.0 e1:5.0 e1:6.0 g2:5.0 e2:6.0 e2:7.0 e2:8.0"
	if got := strings.Join(g.records(), " "); got != want {
		t.Errorf("the topic holds %s, want %s", got, want)
	}
}

func TestLateRecordsOfReplacedPublisher(t *testing.T) {
	g := newRig(t)
	g.apply(6)
	p := publish(g.region, g.options)
	old := g.mustFollow(bus.Cursor{}, 6)
	p.shutdown(t)
	g.region.Restart(4, 0)
	g.apply(1)
	p = publish(g.region, g.options)
	cursor := g.region.Entries(5)[0].Cursor()
	g.apply(1)
	g.mustFollow(cursor, 6)
	p.shutdown(t)
	g.send(splitEntry(1, &old[5], old[4].Hash)...) // was still in flight
	g.apply(1)
	p = publish(g.region, g.options)
	defer p.shutdown(t)
	if diff := cmp.Diff(g.region.Entries(6), g.mustFollow(cursor, 7)); diff != "" {
		t.Error(diff)
	}
}

func TestEmptiedTopic(t *testing.T) {
	g := newRig(t)
	g.apply(6)
	p := publish(g.region, g.options)
	written := g.mustFollow(bus.Cursor{}, 6)
	p.shutdown(t)
	administrate(t, &g.options.Cluster, func(ctx context.Context, admin *kadm.Client) error {
		ends, err := admin.ListEndOffsets(ctx, g.options.Topic)
		if err == nil {
			_, err = admin.DeleteRecords(ctx, ends.Offsets())
		}
		return err
	})
	g.region.Trim(3)
	g.apply(1)
	p = publish(g.region, g.options)
	defer p.shutdown(t)
	if _, _, err := g.follow(written[4].Cursor(), 7); !errors.Is(err, bus.ErrExpired) {
		t.Errorf("%v, want ErrExpired", err)
	}

	// The publisher begins a generation at the start of the stream, finds that trimmed, and begins another at the head.
	// Entry 8 must come after that, or it is not published.
	atHead := func(record string) bool { return strings.HasSuffix(record, ":7.0") }
	for deadline := time.Now().Add(time.Minute); !slices.ContainsFunc(g.records(), atHead); {
		if time.Now().After(deadline) {
			t.Fatalf("no generation begins at entry 7: %s", g.records())
		}
	}
	g.apply(1)
	if diff := cmp.Diff(g.region.Entries(8), g.mustFollow(g.region.Entries(7)[0].Cursor(), 8)); diff != "" {
		t.Error(diff)
	}
	if first := g.records()[0]; first < "g8" {
		t.Errorf("the topic begins with %s, want a later generation", first)
	}
}

func TestCursorAheadOfTopic(t *testing.T) {
	g := newRig(t)
	g.apply(3)
	p := publish(g.region, g.options)
	g.mustFollow(bus.Cursor{}, 3)
	p.shutdown(t)
	g.apply(3)
	ahead := g.region.Entries(6)[0].Cursor()
	type result struct {
		entries []bus.Entry
		err     error
	}
	done := make(chan result, 1)
	go func() {
		entries, _, err := g.follow(ahead, 8)
		done <- result{entries, err}
	}()
	g.apply(2)
	p = publish(g.region, g.options)
	defer p.shutdown(t)
	got := <-done
	if diff := cmp.Diff(g.region.Entries(7), got.entries); got.err != nil || diff != "" {
		t.Errorf("%v\n%s", got.err, diff)
	}
}

func TestCursorNeverPublished(t *testing.T) {
	g := newRig(t)
	g.apply(3)
	p := publish(g.region, g.options)
	g.mustFollow(bus.Cursor{}, 3)
	p.shutdown(t)
	g.apply(3)
	lost := g.region.Entries(6)[0].Cursor()
	for _, batches := range []int{3, 2} { // as long as the topic, and shorter
		g.region.Restart(batches, 0)
		p = publish(g.region, g.options)
		if _, _, err := g.follow(lost, 100); !errors.Is(err, bus.ErrDiverged) {
			t.Errorf("a region of %d: from %s: %v, want ErrDiverged", batches, lost, err)
		}
		p.shutdown(t)
	}
}

func TestExpiredCursor(t *testing.T) {
	g := newRig(t)
	g.apply(20)
	p := publish(g.region, g.options)
	defer p.shutdown(t)
	written := g.mustFollow(bus.Cursor{}, 20)
	ctx, cancel := context.WithTimeout(context.Background(), 20*time.Second)
	defer cancel()
	q, err := openPartition(ctx, &g.options)
	if err != nil {
		t.Fatal(err)
	}
	offset, err := q.search(ctx, 1, 11)
	q.close()
	if err != nil {
		t.Fatal(err)
	}
	administrate(t, &g.options.Cluster, func(ctx context.Context, admin *kadm.Client) error {
		offsets := kadm.Offsets{}
		offsets.AddOffset(g.options.Topic, g.options.Partition, offset, -1)
		_, err := admin.DeleteRecords(ctx, offsets)
		return err
	})
	for _, c := range []bus.Cursor{{}, written[0].Cursor(), written[8].Cursor()} {
		var cursorErr *bus.CursorError
		if _, _, err := g.follow(c, 20); !errors.Is(err, bus.ErrExpired) || !errors.As(err, &cursorErr) ||
			cursorErr.Oldest != 11 {
			t.Errorf("from %s: %v, want ErrExpired, entries from 11 on", c, err)
		}
	}
	if diff := cmp.Diff(written[10:], g.mustFollow(written[9].Cursor(), 20)); diff != "" {
		t.Errorf("from the oldest retained entry:\n%s", diff)
	}
}

func TestWrongPartition(t *testing.T) {
	g := newRig(t)
	g.apply(1)
	p := publish(g.region, g.options)
	g.mustFollow(bus.Cursor{}, 1)
	p.shutdown(t)
	g.options.Region = "us"
	if _, _, err := g.follow(bus.Cursor{}, 1); err == nil ||
		!strings.Contains(err.Error(), `belongs to region "eu", not "us"`) {
		t.Errorf("Follow as another region: %v", err)
	}
	g.options.Partition = 5
	if _, _, err := g.follow(bus.Cursor{}, 1); err == nil || !strings.Contains(err.Error(), "no partition 5") {
		t.Errorf("Follow of a missing partition: %v", err)
	}
	if _, _, err := (&fixture{t: t}).follow(bus.Cursor{}, 1); err == nil ||
		!strings.Contains(err.Error(), "are required") {
		t.Errorf("Follow without options: %v", err)
	}
}
