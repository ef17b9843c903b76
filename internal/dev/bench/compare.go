package main

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"runtime"
	"strconv"
	"time"

	"github.com/jackc/pgx/v5"

	"headwater/graph"
	"headwater/graph/view"
	"headwater/graph/walk"
)

// hops is the depth of all queries here. The recursive SQL and idsQuery have the same.
const hops = 3

// comparePostgres runs the same queries in PostgreSQL and headwater: everything within three hops downstream of a node.
func (r *suite) comparePostgres(ctx context.Context, db *pgx.Conn) error {
	dir, roots, err := r.debian(ctx)
	if err != nil {
		return err
	}
	if dir != "" {
		packages := rootGroup{"packages", roots, true}
		if err := r.compareSystems(ctx, db, dir, "package graph of Debian", packages); err != nil {
			return err
		}
	}
	if dir, err = r.buildPlatform(ctx, r.Tasks); err != nil {
		return err
	}
	p := r.platform(r.Tasks)
	roots = nil // the tables with most readers come first
	for i := range 60 {
		roots = append(roots, tableID(p.Table(-1-i)))
	}
	const most = 11 // as many as for Debian's graph
	return r.compareSystems(ctx, db, dir, fmt.Sprintf("platform of %d tasks", r.Tasks),
		rootGroup{"tables with most readers", roots[:most], true},
		rootGroup{"tables with fewer readers", roots[most:], false})
}

// A rootGroup is a group of nodes to query. required is set if the requirement for GraphQL over HTTP applies: small
// answers spend most of their time in HTTP itself.
type rootGroup struct {
	name     string
	roots    []graph.ID
	required bool
}

// A system is one of those that are compared.
type system struct {
	name  string
	query func(q *testQuery) error
	// count returns the number of nodes in the last answer. Its time is not measured.
	count func() int
}

// A testQuery is a query that all systems run.
type testQuery struct {
	root  graph.ID
	index int32 // the root in the csr and in PostgreSQL
	want  int   // number of nodes in the answer
	body  []byte
	took  map[*system][]float64 // in milliseconds
}

func (r *suite) compareSystems(ctx context.Context, db *pgx.Conn, dir, name string, groups ...rootGroup) error {
	n := 0
	count := func() int { return n }
	sql := &system{name: "PostgreSQL", count: count}
	plain := &system{name: "plain search", count: count}
	engine := &system{name: "engine", count: count}
	sql.query = func(q *testQuery) (err error) {
		n, err = queryPostgres(ctx, db, q.index)
		return err
	}
	var cached, static, uncached *system
	queries := make([][]*testQuery, len(groups))
	var all []*testQuery
	edges := 0
	err := r.withServerCache(dir, true, func(s *benchServer, c *client) (err error) {
		v, err := s.Store.View(ctx, view.At{})
		if err != nil {
			return err
		}
		defer func() { _ = v.Close() }() // closing after reading cannot lose anything
		adjacent, err := tableAdjacency(ctx, v, s.Store.Names(ctx))
		if err != nil {
			return err
		}
		if err := loadEdges(ctx, db, adjacent); err != nil {
			return err
		}
		edges = len(adjacent.targets)
		seen, queue := make([]bool, len(adjacent.ids)), make([]uint32, 0, len(adjacent.ids))
		plain.query = func(q *testQuery) error {
			n = adjacent.search(uint32(q.index), hops, seen, queue)
			return nil
		}
		engine.query = func(q *testQuery) error {
			sum, err := walk.Walk(ctx, v, []walk.Seed{{ID: q.root}}, walk.WalkOptions{Depth: hops}, discard)
			n = sum.Nodes
			return err
		}
		for i, g := range groups {
			for _, root := range g.roots {
				number, ok := adjacent.index[root]
				if !ok {
					continue
				}
				q := &testQuery{root: root, index: int32(number), took: map[*system][]float64{}}
				q.want = adjacent.search(number, hops, seen, queue)
				if q.want == 1 {
					continue // feeds nothing
				}
				if q.body, err = requestBody(idsQuery, nodeVariables(root)); err != nil {
					return err
				}
				queries[i] = append(queries[i], q)
			}
			all = append(all, queries[i]...)
		}
		answers := map[string][]byte{} // by query
		cachedConn, err := newRawConn(c.url)
		if err != nil {
			return err
		}
		defer func() { err = errors.Join(err, cachedConn.conn.Close()) }()
		cached = newHTTPSystem(cachedConn, answers)
		handler := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			queryBody, err := io.ReadAll(r.Body)
			if err != nil {
				panic(http.ErrAbortHandler)
			}
			answer := answers[string(queryBody)]
			w.Header().Set("Content-Length", strconv.Itoa(len(answer)))
			_, _ = w.Write(answer) // the client notices a short body
		}))
		defer handler.Close()
		staticConn, err := newRawConn(handler.URL)
		if err != nil {
			return err
		}
		defer func() { err = errors.Join(err, staticConn.conn.Close()) }()
		static = newHTTPSystem(staticConn, answers)
		return r.measureInTurn(all, sql, plain, engine, cached, static)
	})
	if err != nil {
		return err
	}
	if err := r.withServerCache(dir, false, func(_ *benchServer, c *client) (err error) {
		w, err := newRawConn(c.url)
		if err != nil {
			return err
		}
		defer func() { err = errors.Join(err, w.conn.Close()) }()
		uncached = newHTTPSystem(w, map[string][]byte{})
		return r.measureInTurn(all, uncached)
	}); err != nil {
		return err
	}
	r.report("%s: %d edges", name, edges)
	for i, g := range groups {
		r.reportGroup(g, queries[i], sql, plain, engine, cached, static, uncached)
	}
	return nil
}

func (r *suite) reportGroup(g rootGroup, queries []*testQuery, sql, plain, engine, cached, static, uncached *system) {
	reached := 0
	for _, q := range queries {
		reached += q.want
	}
	r.report("%s: %d queries, %d hops downstream, %d nodes on average; PostgreSQL: median %.3f ms",
		g.name, len(queries), hops, reached/max(1, len(queries)), medianOf(queries, sql))
	compare := func(s *system, what string) (times float64, text string) {
		times = medianOf(queries, sql) / medianOf(queries, s)
		return times, fmt.Sprintf("%s: median %.4f ms, %.0f times as fast as PostgreSQL (mean ratio %.0f)",
			what, medianOf(queries, s), times, meanRatio(queries, sql, s))
	}
	info := func(s *system, what string) {
		_, text := compare(s, what)
		r.report("  %s", text)
	}
	check := func(s *system, least float64, what string) {
		times, text := compare(s, what)
		r.check(times >= least, fmt.Sprintf("at least %.0f", least), "  %s", text)
	}
	info(plain, "plain breadth-first search over arrays")
	check(engine, 100, "in process")
	info(static, "over HTTP, static answers")
	const served = "GraphQL over HTTP, with cache (the default)"
	if g.required {
		check(cached, 20, served)
	} else {
		info(cached, served)
	}
	info(uncached, "GraphQL over HTTP, without cache")
}

// newHTTPSystem returns a system that sends GraphQL queries over w. It adds the answers to answers, by request body.
func newHTTPSystem(w *rawConn, answers map[string][]byte) *system {
	var queryBody, answer []byte
	return &system{name: w.host, query: func(q *testQuery) (err error) {
		queryBody = q.body
		answer, err = w.post("/graphql", q.body)
		return err
	}, count: func() int {
		if checkAnswer(answer) != nil {
			return 0
		}
		if answers[string(queryBody)] == nil {
			answers[string(queryBody)] = bytes.Clone(answer)
		}
		return bytes.Count(answer, []byte(`"id":`))
	}}
}

// measureInTurn runs all queries on each system, several times. In each turn a system runs them twice, and only the
// second time counts, with warm processor caches. Alternating between the systems spreads temporary slowness of the
// machine over all of them.
func (r *suite) measureInTurn(all []*testQuery, systems ...*system) error {
	for round := range r.Runs + 1 { // the first warms up
		for _, s := range systems {
			runtime.GC() // don't measure the garbage of the previous system
			for pass := range 2 {
				for _, q := range all {
					began := time.Now()
					err := s.query(q)
					d := ms(time.Since(began))
					if err != nil {
						return fmt.Errorf("%s: %w", s.name, err)
					}
					if n := s.count(); n != q.want {
						return fmt.Errorf("%s: %d nodes instead of %d", s.name, n, q.want)
					}
					if round > 0 && pass > 0 {
						q.took[s] = append(q.took[s], d)
					}
				}
			}
		}
	}
	return nil
}

// medianOf returns the median of the queries' medians.
func medianOf(queries []*testQuery, s *system) float64 {
	var took []float64
	for _, q := range queries {
		took = append(took, median(q.took[s]))
	}
	return median(took)
}

func meanRatio(queries []*testQuery, a, b *system) float64 {
	sum := 0.0
	for _, q := range queries {
		sum += median(q.took[a]) / median(q.took[b])
	}
	return sum / float64(max(1, len(queries)))
}
