package main

import (
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"net/http"
	"strings"
	"time"

	"headwater/graph"
	"headwater/ingest"
	"headwater/internal/mention"
)

// unreadFiles is the number of programs that mention tables of the platform.
const unreadFiles = 5000

// doubts measures lineage with and without its doubts, in turn.
func (r *suite) doubts(ctx context.Context) error {
	dir, err := r.buildPlatform(ctx, r.Tasks)
	if err != nil {
		return err
	}
	return r.withServer(ctx, dir, func(s *benchServer, c *client) error {
		roots, _, _, err := r.typicalRoots(ctx, s, 64)
		if err != nil {
			return err
		}
		if err := sendUnreadFiles(ctx, s, c); err != nil {
			return err
		}
		var bodies [2][][]byte
		for i, text := range []string{namesQuery, strings.Replace(namesQuery, "complete", "certain doubts { kind message files { path line } } complete", 1)} {
			for _, root := range roots {
				body, err := requestBody(text, nodeVariables(root))
				if err != nil {
					return err
				}
				bodies[i] = append(bodies[i], body)
			}
		}
		var p50 [2][]float64
		for range r.Runs + 1 { // the first run warms up the node caches
			for i := range bodies {
				took, _, err := c.measure(ctx, bodies[i], 1, time.Duration(r.Seconds)*time.Second)
				if err != nil {
					return err
				}
				p50[i] = append(p50[i], ms(percentile(took, 0.5)))
			}
		}
		without, with := median(p50[0][1:]), median(p50[1][1:])
		r.check(with <= 1.1*without, "at most 1.1 times", "p50 with doubts %.2f ms, without %.2f ms: %.2f times", with, without, with/without)
		return nil
	})
}

// sendUnreadFiles sends a source whose files each read two random tables and write a third.
func sendUnreadFiles(ctx context.Context, s *benchServer, c *client) error {
	var tables []string
	for name, err := range s.Store.Names(ctx) {
		if err != nil {
			return err
		}
		if name.Kind == graph.DataStoreKind && name.Column == "" {
			tables = append(tables, name.Name)
		}
	}
	random := rand.New(rand.NewPCG(1, 1))
	table := func() string { return tables[random.IntN(len(tables))] }
	unread := make([]ingest.Unread, unreadFiles)
	for i := range unread {
		text := fmt.Sprintf(`run("insert into %s select * from %s join %s using (id)")`, table(), table(), table())
		unread[i] = ingest.Unread{Where: fmt.Sprintf("jobs/%d.py", i), Reason: "it is not read", Mentions: mention.Find(text, mention.Program)}
	}
	body, err := json.Marshal(map[string]any{"kind": "folder", "items": []any{}, "unread": unread})
	if err != nil {
		return err
	}
	return c.send(ctx, http.MethodPut, "/api/v1/sources/programs", body, new(bytes.Buffer))
}
