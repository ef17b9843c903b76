package main

import (
	"context"
	"errors"
	"fmt"
	"os"
	"slices"
	"strings"
	"time"

	"headwater/graph"
	"headwater/graph/pebble"
	"headwater/graph/plan"
	"headwater/graph/view"
	"headwater/graph/walk"
	"headwater/ingest/derive"
	"headwater/internal/columntype"
)

const nestedFields, nestedCopies = 2000, 100

// nested measures what nested columns cost: in stored flows, and for walks over the flat tables of the same store.
func (r *suite) nested(ctx context.Context) (err error) {
	dir, err := r.copyPlatform(ctx)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, os.RemoveAll(dir)) }()
	var fields []string
	for i := range nestedFields {
		fields = append(fields, fmt.Sprintf("f%d:string", i))
	}

	began := time.Now()
	refusal := columntype.Check("c", strings.Repeat("struct<a:", 100_000)+"int"+strings.Repeat(">", 100_000))
	took := time.Since(began)
	r.check(refusal != nil && took < time.Second, "refused within 1s", "a type of 100,000 levels: %s", took)

	return withStore(ctx, dir, func(s *pebble.Store, before view.View) error {
		plain, err := addCopies(ctx, s, "plain", "string")
		if err != nil {
			return err
		}
		wide, err := addCopies(ctx, s, "wide", "struct<"+strings.Join(fields, ",")+">")
		if err != nil {
			return err
		}
		r.check(plain > 0 && wide <= 2*plain, "at most twice as many",
			"%d copies: %d flows for a struct of %d fields, %d for a plain column",
			nestedCopies, wide, nestedFields, plain)

		after, err := s.View(ctx, view.At{})
		if err != nil {
			return err
		}
		return errors.Join(r.walkField(ctx, after), r.compareFlatWalks(ctx, before, after), after.Close())
	})
}

// addCopies adds a table with a column of a type, and a chain of jobs that copy it. It returns the number of new flows.
func addCopies(ctx context.Context, s *pebble.Store, prefix, typ string) (int, error) {
	mark, err := s.Applied(ctx)
	if err != nil {
		return 0, err
	}
	mark.Position++
	batch, state := plan.Batch{Region: region, Mark: mark}, plan.NewState()
	deriver := derive.Deriver{Naming: derive.Naming{{Tables: []derive.TableRule{{Namespace: "lake"}}}}}
	schema := columntype.Paths([]graph.Field{{Path: "packed", Type: typ}})
	for i := range nestedCopies + 1 {
		script := fmt.Sprintf("create table %s%d as select packed from %[1]s%[3]d", prefix, i, i-1)
		if i == 0 {
			script = fmt.Sprintf("create table %s0 (packed %s)", prefix, typ)
		}
		job := graph.Name{Kind: graph.ProcessKind, Region: region, Namespace: prefix, Name: fmt.Sprint(i)}
		content, _ := deriver.Content(job, &graph.Content{SQL: script, Dialect: "spark"},
			func(graph.Name) ([]string, bool) { return schema, true }, nil)
		d := graph.Delta{Subject: job, Origin: "task", Time: 1, Content: *content}
		planned, err := plan.LoadAndPlan(ctx, s, state, &d)
		if err != nil {
			return 0, err
		}
		batch.Add(planned)
	}
	before, _ := s.FlowStats()
	err = s.Apply(ctx, batch)
	after, _ := s.FlowStats()
	return after.Flows - before.Flows, err
}

// walkField follows one field through all copies.
func (r *suite) walkField(ctx context.Context, v view.View) error {
	field := graph.Name{Kind: graph.DataStoreKind, Region: region, Namespace: "lake", Name: "wide0"}.Of("packed.f7")
	began := time.Now()
	q := walk.LineageQuery{Root: field.ID(), Granularity: graph.Columns, Depth: walk.Unlimited}
	a, err := walk.Lineage(ctx, v, q)
	if err == nil {
		r.check(len(a.Edges) == nestedCopies, "all", "a field is followed through %d copies in %s", len(a.Edges),
			time.Since(began).Round(time.Microsecond))
	}
	return err
}

// compareFlatWalks times the same walks over flat columns in two states of a store, in turn. The first has no nested
// paths, so it does not look for any.
func (r *suite) compareFlatWalks(ctx context.Context, views ...view.View) error {
	p, options := r.platform(r.Tasks), walk.WalkOptions{Granularity: graph.Columns, Depth: walk.Unlimited}
	var total [2]time.Duration
	for i := range 40 {
		seeds := []walk.Seed{{ID: tableID(p.Table(i * r.Tasks / 800))}}
		var times [2][]time.Duration
		for run := range 20 * r.Runs {
			began := time.Now()
			if _, err := walk.Walk(ctx, views[run%2], seeds, options, discard); err != nil {
				return err
			}
			times[run%2] = append(times[run%2], time.Since(began))
		}
		// Other processes move a median by more than the difference that is measured.
		total[0], total[1] = total[0]+slices.Min(times[0]), total[1]+slices.Min(times[1])
	}
	ratio := float64(total[1]) / float64(total[0])
	r.check(ratio <= 1.05, "at most 1.05", "walks over flat columns take %.3f times as long beside nested ones", ratio)
	return nil
}
