package main

import (
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"os"
	"runtime"
	"strings"
	"time"

	"headwater/gateway/search"
	"headwater/graph"
	"headwater/graph/view"
)

// searchQuery asks for what the page's search box shows.
const searchQuery = `query ($text: String!) { search(query: $text, first: 20) {
	nodes { id namespace name description ... on Column { path } } similar { id namespace name } indexing } }`

// searchesPerKind is how many searches of each kind are measured.
const searchesPerKind = 100

// search measures searches of several kinds, each for other tables of the platform.
func (r *suite) search(ctx context.Context) error {
	dir, err := r.copyPlatform(ctx)
	if err != nil {
		return err
	}
	defer func() { _ = os.RemoveAll(dir) }()
	s, err := startServer(dir, false)
	if err != nil {
		return err
	}
	began := time.Now() // the copy has no saved index, so the server has begun to build one
	return s.use(func(s *benchServer, c *client) error {
		if err := awaitWords(ctx, c); err != nil {
			return err
		}
		took := time.Since(began)

		// The first search also has heat computed, which would take a core from the others.
		if _, err := awaitReport(ctx, c, "heat"); err != nil {
			return err
		}
		if err := r.measureSearches(ctx, c); err != nil {
			return err
		}
		size, err := sizeOfIndex(ctx, s.Store)
		r.report("%d tasks: the index of words takes %.0f s to build, and %d MiB", r.Tasks, took.Seconds(), size>>20)
		return err
	})
}

// sizeOfIndex returns the bytes of an index with all nodes of a store. It builds its own, because the server fills its
// caches while it builds one.
func sizeOfIndex(ctx context.Context, store view.Reader) (size int64, err error) {
	v, err := store.View(ctx, view.At{})
	if err != nil {
		return 0, err
	}
	defer func() { err = errors.Join(err, v.Close()) }()

	index := search.NewIndex()
	add := func(n view.Node) error { index.Set(&n); return nil }
	for q := (view.SearchQuery{DataStores: true, Processes: true, Limit: 10_000}); ; {
		page, err := v.Search(ctx, q)
		if err == nil {
			_, err = v.Nodes(ctx, page.IDs, view.WantColumns|view.WantUncached, add)
		}
		if err != nil {
			return 0, err
		}
		if q.After = page.Next; q.After == "" {
			break
		}
	}
	with := heapInUse()
	runtime.KeepAlive(index)
	return with - heapInUse(), nil
}

// find returns how many nodes and similar names a search shows, and whether the index of words is still being built.
func find(ctx context.Context, c *client, text string) (found int, indexing bool, err error) {
	var answer struct {
		Search struct {
			Nodes, Similar []struct{ Name string }
			Indexing       bool
		}
	}
	err = c.ask(ctx, searchQuery, map[string]any{"text": text}, &answer)
	return len(answer.Search.Nodes) + len(answer.Search.Similar), answer.Search.Indexing, err
}

// awaitWords searches until the index of words is complete.
func awaitWords(ctx context.Context, c *client) error {
	return untilAvailable(100*time.Millisecond, func() error {
		_, indexing, err := find(ctx, c, "nothing has these words")
		if err == nil && indexing {
			return fmt.Errorf("%w: the words are being indexed", graph.ErrUnavailable)
		}
		return err
	})
}

// untilAvailable repeats a request, for at most an hour, while its answer is that something is unavailable.
func untilAvailable(pause time.Duration, ask func() error) error {
	for deadline := time.Now().Add(time.Hour); ; time.Sleep(pause) {
		if err := ask(); !errors.Is(err, graph.ErrUnavailable) || time.Now().After(deadline) {
			return err
		}
	}
}

// measureSearches reports the latency of each kind of search.
func (r *suite) measureSearches(ctx context.Context, c *client) error {
	random, platform := rand.New(rand.NewPCG(1, 2)), r.platform(r.Tasks)
	var all []time.Duration
	late := 0
	for _, kind := range searchKinds {
		var took []time.Duration
		for range searchesPerKind {
			table := platform.Table(random.IntN(r.Tasks))
			// A name is layer.subject_measure_number.
			words := strings.FieldsFunc(table.Name, func(r rune) bool { return r == '.' || r == '_' })
			text := kind.text(words, table.Name, table.Columns[random.IntN(len(table.Columns))], random)
			began := time.Now()
			found, _, err := find(ctx, c, text)
			switch took = append(took, time.Since(began)); {
			case errors.Is(err, graph.ErrUnavailable):
				late++
			case err != nil:
				return err
			case found == 0:
				return fmt.Errorf("%q finds nothing", text)
			}
		}
		r.report("%s: p50 %.1f ms, p95 %.1f ms", kind.name, ms(percentile(took, 0.5)), ms(percentile(took, 0.95)))
		all = append(all, took...)
	}
	p95 := ms(percentile(all, 0.95))
	r.report("all %d searches: p50 %.1f ms, p95 %.1f ms", len(all), ms(percentile(all, 0.5)), p95)
	r.checkLate(late)
	return nil
}

// checkLate fails the benchmark, without ending it, if some answers lacked a region that was too slow.
func (r *suite) checkLate(answers int) {
	if answers > 0 {
		r.check(false, "none", "answers among these that lacked a region: %d", answers)
	}
}

// searchKinds make the text of a search from the words and the name of a table, and one of its columns.
var searchKinds = []struct {
	name string
	text func(words []string, table, column string, random *rand.Rand) string
}{
	{"a name as it is typed", func(_ []string, table, _ string, random *rand.Rand) string { return table[:1+random.IntN(len(table))] }},
	{"two words as they are typed", func(words []string, _, _ string, random *rand.Rand) string {
		return words[2] + " " + words[1][:1+random.IntN(len(words[1]))]
	}},
	{"all words, in another order", func(words []string, _, _ string, random *rand.Rand) string {
		random.Shuffle(len(words), func(i, j int) { words[i], words[j] = words[j], words[i] })
		return strings.Join(words, " ")
	}},
	{"a qualified column", func(_ []string, table, column string, _ *rand.Rand) string { return table + "." + column }},
	{"a typing error", func(words []string, _, _ string, _ *rand.Rand) string {
		subject := words[1]
		return subject[:1] + subject[2:3] + subject[1:2] + subject[3:] + " " + words[2]
	}},
}
