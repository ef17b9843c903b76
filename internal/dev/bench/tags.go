package main

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"time"

	"headwater/access"
	"headwater/graph"
	"headwater/graph/view"
	"headwater/server"
)

// tagReach is how many columns the tag has to reach.
const tagReach = 10_000

// tags measures how fast a tag spreads, and what a policy for it costs a reader.
func (r *suite) tags(ctx context.Context) error {
	dir, err := r.copyPlatform(ctx)
	if err != nil {
		return err
	}
	defer func() { _ = os.RemoveAll(dir) }()
	config := server.DefaultRegionConfig()
	config.Answers, config.Tokens = 0, filepath.Join(dir, "tokens")
	adminSecret, readerSecret, err := writeTokens(config.Tokens)
	if err != nil {
		return err
	}
	s, err := start(config, dir)
	if err != nil {
		return err
	}
	return s.use(func(s *benchServer, c *client) error {
		c.token = adminSecret
		if err := r.spreadTag(ctx, s, c); err != nil {
			return err
		}
		bodies, err := r.smallQueries(ctx, s)
		if err != nil {
			return err
		}
		if err := c.ask(ctx, `mutation { setPolicy(tag: "pii", groups: ["privacy"]) { __typename } }`, nil, new(any)); err != nil {
			return err
		}
		for _, who := range [][2]string{{"an admin", adminSecret}, {"a restricted reader", readerSecret}} {
			c.token = who[1]
			took, err := r.measureWarm(ctx, c, bodies)
			if err != nil {
				return err
			}
			r.report("small queries of %s under a policy: p50 %.2f ms, p99 %.2f ms", who[0], ms(percentile(took, 0.5)), ms(percentile(took, 0.99)))
			if took, err = r.searchNames(ctx, c); err != nil {
				return err
			}
			r.report("searches of %s under a policy: p50 %.2f ms, p95 %.2f ms", who[0], ms(percentile(took, 0.5)), ms(percentile(took, 0.95)))
		}
		return nil
	})
}

// searchNames returns how long it takes to search for the beginnings of names, the second time.
func (r *suite) searchNames(ctx context.Context, c *client) (took []time.Duration, err error) {
	err = awaitWords(ctx, c)
	for i := 0; i < 2*searchesPerKind && err == nil; i++ {
		name, began := r.platform(r.Tasks).Table(i%searchesPerKind*7919%r.Tasks).Name, time.Now()
		if _, _, err = find(ctx, c, name[:len(name)/2]); i >= searchesPerKind {
			took = append(took, time.Since(began))
		}
	}
	return took, err
}

// writeTokens writes a file with the tokens of an admin and of a reader, and returns their secrets.
func writeTokens(file string) (adminSecret, readerSecret string, err error) {
	adminSecret, admin, err := access.NewToken("admin", []access.Role{access.Admin}, nil, 24*time.Hour)
	if err != nil {
		return "", "", err
	}
	readerSecret, reader, err := access.NewToken("reader", []access.Role{access.Reader}, nil, 24*time.Hour)
	if err != nil {
		return "", "", err
	}
	return adminSecret, readerSecret, access.WriteTokens(file, []access.Token{admin, reader})
}

// spreadTag defines the tag pii, waits for the scan that this starts, and measures how long it takes from the declaration of
// the tag on one column until `tagged` has all that it reaches.
func (r *suite) spreadTag(ctx context.Context, s *benchServer, c *client) error {
	column, reach, err := r.columnToTag(ctx, s)
	if err != nil {
		return err
	}
	began := time.Now()
	if err := c.ask(ctx, `mutation { defineTag(name: "pii", level: "confidential") { __typename } }`, nil, new(any)); err != nil {
		return err
	}
	if _, err := awaitTagged(ctx, c, 0); err != nil {
		return err
	}
	r.report("%d tasks: the scan after the first definition of a tag takes %.1f s", r.Tasks, time.Since(began).Seconds())

	began = time.Now()
	const declare = `mutation ($of: NodeRef!) { declare(changes: [{kind: TAG, of: $of, value: "pii"}]) { position } }`
	if err := c.ask(ctx, declare, nodeVariables(column), new(any)); err != nil {
		return err
	}
	count, err := awaitTagged(ctx, c, reach)
	if err != nil {
		return err
	}
	took := time.Since(began)
	r.check(count >= tagReach, "10,000", "a tag on one column reaches %d columns in %.2f s", count, took.Seconds())
	return nil
}

// awaitTagged asks until `tagged` is complete and has at least some places, and returns their number.
func awaitTagged(ctx context.Context, c *client, places int) (int, error) {
	ctx, cancel := context.WithTimeout(ctx, 15*time.Minute)
	defer cancel()
	for ; ; time.Sleep(10 * time.Millisecond) {
		var answer struct {
			Tagged struct {
				TotalCount int
				Complete   bool
			}
		}
		err := c.ask(ctx, `{ tagged(tag: "pii", first: 1) { totalCount complete } }`, nil, &answer)
		if err != nil && !errors.Is(err, graph.ErrUnavailable) {
			return 0, fmt.Errorf("wait for %d tagged columns: %w", places, err)
		}
		if err == nil && answer.Tagged.Complete && answer.Tagged.TotalCount >= places {
			return answer.Tagged.TotalCount, nil
		}
	}
}

// columnToTag returns a column whose values reach at least tagReach columns, itself included, and their number. It tries the
// first columns of the sources that have many readers, the least read first. In a small platform it returns the last.
func (r *suite) columnToTag(ctx context.Context, s *benchServer) (column graph.ID, reach int, err error) {
	v, err := s.Store.View(ctx, view.At{})
	if err != nil {
		return column, 0, err
	}
	defer func() { err = errors.Join(err, v.Close()) }()
	q := view.FlowQuery{Layer: graph.ColumnLayer, Dir: graph.Downstream, Kinds: graph.DirectKinds}
	for source := 250; source > 0 && reach < tagReach; source-- {
		table := r.platform(r.Tasks).Table(-source)
		column = tableID(table).Column(table.Columns[0])
		visited := map[graph.ID]bool{column: true}
		for frontier := []graph.ID{column}; len(frontier) > 0; {
			var next []graph.ID
			if _, err := v.Flows(ctx, frontier, q, func(flows []view.Flow) error {
				for _, f := range flows {
					if !visited[f.To] {
						visited[f.To], next = true, append(next, f.To)
					}
				}
				return nil
			}); err != nil {
				return column, 0, err
			}
			frontier = slices.SortedFunc(slices.Values(next), graph.ID.Compare)
		}
		reach = len(visited)
	}
	return column, reach, nil
}
