package api

import (
	"context"
	"fmt"
	"net/http/httptest"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"headwater/access"
	"headwater/gateway/cache"
	"headwater/internal/doubt"
	"headwater/internal/testkit/graphtest"
)

// TestSourcesAreTracked keeps resolvers from reading something that can change without the cache's knowledge.
func TestSourcesAreTracked(t *testing.T) {
	session := []string{"session.go", "restricted.go", "responsecache.go", "exchange.go"}
	allowed := map[string][]string{
		`\.sources\.[A-Z]|\.allSources\b|\.tagIndex\b|\.curation\b`: append(session, "curation.go"),
		`\.knowledge\(`:         {"doubts.go", "pending.go", "reachdoubts.go", "rootcause.go", "runlineage.go"},
		`access\.FromContext\(`: {"admission.go"},
		// These measure durations, or have called session.untracked.
		`time\.(Now|Since|Until)\(`: append(session, "admission.go", "api.go", "catalog.go", "inventory.go",
			"notifications.go", "reports.go", "search.go", "sqlbudget.go", "sqlchain.go", "undo.go"),
	}
	files, _ := filepath.Glob("*.go")
	for _, file := range files {
		if strings.HasPrefix(file, "tracked") || strings.HasSuffix(file, "_test.go") {
			continue
		}
		source, err := os.ReadFile(file)
		if err != nil {
			t.Fatal(err)
		}
		for pattern, except := range allowed {
			if use := regexp.MustCompile(pattern).Find(source); use != nil && !slices.Contains(except, file) {
				t.Errorf("%s has %s; use a method in trackedsources.go", file, use)
			}
		}
	}
}

func TestCachedAnswerIsChecked(t *testing.T) {
	store := graphtest.NewModel("eu")
	graphtest.Feed(t, store, samplePlatform()...)
	reader := &gatedReader{Reader: store, gate: make(chan struct{})}
	close(reader.gate)
	responses, err := cache.New(1 << 20)
	if err != nil {
		t.Fatal(err)
	}
	defer responses.Close()

	var elsewhere, near bool // where work is pending
	var refusal error
	var reason string
	find := func(_ context.Context, q doubt.PendingQuery) (doubt.PendingNodes, error) {
		return doubt.PendingNodes{All: near || elsewhere && q.Everything}, nil
	}
	known := &doubt.Knowledge{Backlogs: []doubt.Backlog{{Region: "eu", Find: find}}}
	h, err := New(Options{
		Reader: reader, Cache: responses, Uncached: func(why string) { reason = why },
		Authorize: func(context.Context, string) error { return refusal },
		Doubts:    func(context.Context) *doubt.Knowledge { return known },
	})
	if err != nil {
		t.Fatal(err)
	}
	check := func(when, wantReason, want string) {
		t.Helper()
		graphtest.Feed(t, store, samplePlatform()...) // only the position moves
		w := httptest.NewRecorder()
		reason = ""
		query := fmt.Sprintf(`{ lineage(of: {id: %q}, depth: 99) { doubts { kind } } }`, sales.ID())
		h.ServeHTTP(w, graphqlRequest(query))
		responses.Wait()
		if reason != wantReason || !strings.Contains(w.Body.String(), want) {
			t.Errorf("%s: got %s for the reason %q, want %s for %q", when, w.Body, reason, want, wantReason)
		}
	}
	check("at first", "new", "[]")
	check("without pending work", "", "[]")
	elsewhere = true
	check("with work elsewhere", "", "[]")
	near = true
	check("with work nearby", "pending", "PENDING")
	near = false
	check("after the work", "", "[]")
	refusal = access.Refuse(access.ErrForbidden, "no")
	check("without the right", "error", "FORBIDDEN")
}
