package main

import (
	"bytes"
	"compress/gzip"
	"context"
	"errors"
	"fmt"
	"io"
	"maps"
	"math/rand/v2"
	"slices"
	"strings"
	"sync/atomic"
	"time"

	"golang.org/x/sync/errgroup"
)

// frontendClients is how many clients ask at once, and zipfExponent how much they prefer the most popular roots.
const frontendClients, zipfExponent = 8, 1.1

var frontendReaders = [...]string{"unrestricted", "restricted"}

// frontendGains is how many times the rate of the baseline each of frontendReaders requires.
var frontendGains = [...]float64{3, 6}

// A frontendRate is the result for one of frontendReaders.
type frontendRate struct {
	// perProcessorSecond counts all that the servers have used, also for intake. hits is a percentage.
	perSecond, perProcessorSecond, hits float64
}

// frontend measures what the web UI and services ask a gateway while events arrive. Options.Baseline may lack some of
// the fields, so the two are compared with the queries that it can answer.
func (r *suite) frontend(ctx context.Context) error {
	program, err := r.program(ctx)
	if err != nil {
		return err
	}
	var theirs []frontendRate
	var theirFields map[string]bool
	if r.Baseline != "" {
		if err := r.withSite(ctx, r.Baseline, func(s *site) (err error) {
			if theirFields, err = s.schemaFields(ctx); err == nil {
				theirs, err = s.frontendRates(ctx, theirFields, "baseline, ")
			}
			return err
		}); err != nil {
			return err
		}
	}

	return r.withSite(ctx, program, func(s *site) error {
		fields, err := s.schemaFields(ctx)
		if err == nil && theirs != nil {
			err = s.compareFrontend(ctx, theirFields, theirs)
		}
		if err == nil && fields["Query.nodes"] {
			err = s.measureBatch(ctx)
		}
		if err != nil {
			return err
		}
		ours, err := s.frontendRates(ctx, fields, "")
		for i, rate := range ours {
			who := frontendReaders[i]
			r.check(rate.hits >= 90, "at least 90%", "%s: %.1f%% of repeated requests hit", who, rate.hits)
		}
		return err
	})
}

// compareFrontend sends the queries for the baseline's fields, and checks the rates against the baseline's.
func (s *site) compareFrontend(ctx context.Context, fields map[string]bool, theirs []frontendRate) error {
	ours, err := s.frontendRates(ctx, fields, "the baseline's queries, ")
	for i, rate := range ours {
		ratio := rate.perSecond / theirs[i].perSecond
		s.check(ratio >= frontendGains[i], fmt.Sprintf("at least %.0f times", frontendGains[i]),
			"%s: %.1f times the rate of the baseline, %.1f times by processor time",
			frontendReaders[i], ratio, rate.perProcessorSecond/theirs[i].perProcessorSecond)
	}
	return err
}

// frontendRates measures the queries, as far as they have some fields, for each of frontendReaders.
func (s *site) frontendRates(ctx context.Context, fields map[string]bool, prefix string) ([]frontendRate, error) {
	mix, err := s.requestMix(fields)
	if err != nil {
		return nil, err
	}
	rates := make([]frontendRate, len(frontendReaders))
	for i, c := range []client{*s.admin, *s.reader} {
		c.gzip = true
		label := prefix + frontendReaders[i]
		s.log("%s: asking each of %d requests once", label, len(mix)*s.Roots)
		if err := errors.Join(s.awaitIdle(ctx), s.warmUp(ctx, &c, mix)); err != nil {
			return nil, err
		}
		measure := func() (err error) {
			rates[i], err = s.measureMix(ctx, &c, mix, label)
			return err
		}
		if _, err := s.usageOf(ctx, label, measure, s.processes...); err != nil {
			return nil, err
		}
	}
	return rates, nil
}

// warmUp sends each request once, so that all later ones are repeated. It fails if more than a few get errors.
func (s *site) warmUp(ctx context.Context, c *client, mix []requestKind) error {
	g, ctx := errgroup.WithContext(ctx)
	g.SetLimit(frontendClients)
	var failed atomic.Int64
	for root := range s.Roots {
		for _, kind := range mix {
			g.Go(func() error {
				var answer bytes.Buffer
				if err := c.post(ctx, "/graphql", kind.bodies[root], &answer); err != nil {
					return err
				}
				text := answer.Bytes()
				if compressed, err := gzip.NewReader(&answer); err == nil {
					text, _ = io.ReadAll(io.LimitReader(compressed, 300))
				}
				if !bytes.HasPrefix(text, []byte(`{"data":`)) && failed.Add(1) > int64(s.Roots/10) {
					return fmt.Errorf("%s: %.300s", kind.name, text)
				}
				return nil
			})
		}
	}
	return g.Wait()
}

// measureMix sends all kinds of requests equally often, while events arrive.
func (s *site) measureMix(ctx context.Context, c *client, mix []requestKind, label string) (frontendRate, error) {
	before, err := s.admin.metrics(ctx, "headwater_answers_")
	if err != nil {
		return frontendRate{}, err
	}
	s.log("%s: measuring", label)
	began, used, sent := time.Now(), processorTimeOf(s.processes...), s.sent
	end := began.Add(time.Duration(s.Seconds) * time.Second)
	counts, took := make([]atomic.Int64, len(mix)), make([]atomic.Int64, len(mix))
	g, running := errgroup.WithContext(ctx)
	g.Go(func() error { return s.sendEvents(running, end) })
	for n := range frontendClients {
		g.Go(func() error {
			roots := rand.NewZipf(rand.New(rand.NewPCG(1, uint64(n))), zipfExponent, 1, uint64(s.Roots-1))
			var answer bytes.Buffer
			for kind := n % len(mix); time.Now().Before(end); kind = (kind + 1) % len(mix) {
				asked := time.Now()
				if err := c.post(running, "/graphql", mix[kind].bodies[roots.Uint64()], &answer); err != nil {
					return err
				}
				counts[kind].Add(1)
				took[kind].Add(int64(time.Since(asked)))
			}
			return nil
		})
	}
	if err := g.Wait(); err != nil {
		return frontendRate{}, err
	}
	seconds, used := time.Since(began).Seconds(), processorTimeOf(s.processes...)-used
	after, err := s.admin.metrics(ctx, "headwater_answers_")

	// Report the rate, where the time has gone, and why requests have missed.
	var requests float64
	var means, reasons []string
	for i, kind := range mix {
		requests += float64(counts[i].Load())
		mean := time.Duration(took[i].Load() / max(1, counts[i].Load()))
		means = append(means, fmt.Sprintf("%s %.1f", kind.name, ms(mean)))
	}
	share := func(metric string) float64 { return 100 * (after[metric] - before[metric]) / requests }
	for _, metric := range slices.Sorted(maps.Keys(after)) {
		if reason, ok := strings.CutPrefix(metric, `computed_total{reason="`); ok && share(metric) > 0 {
			reasons = append(reasons, fmt.Sprintf("; %s %.2f%%", strings.TrimSuffix(reason, `"}`), share(metric)))
		}
	}
	rate := frontendRate{requests / seconds, requests / used.Seconds(), share("cached_total")}
	s.report("%s: %.0f requests/s, %.0f for each second of the servers' processor time, beside %d events/s",
		label, rate.perSecond, rate.perProcessorSecond, (s.sent-sent)/s.Seconds)
	s.report("%s: hits %.1f%%, including %.1f%% with a part read again%s",
		label, rate.hits, share("rechecked_total"), strings.Join(reasons, ""))
	s.report("%s: mean milliseconds of %s", label, strings.Join(means, ", "))
	return rate, err
}

// measureBatch compares a batch of look-ups with one request after the other. None is answered from the cache.
func (s *site) measureBatch(ctx context.Context) error {
	const size = 1000
	var single, batch []float64
	for run := range s.Runs {
		refs, unique := s.refs(run*size, size), fmt.Sprint(" # ", run)
		began := time.Now()
		if err := s.admin.ask(ctx, lookUpQuery(refs, true)+unique, nil, new(any)); err != nil {
			return err
		}
		batch, began = append(batch, ms(time.Since(began))), time.Now()
		for i := range refs {
			if err := s.admin.ask(ctx, lookUpQuery(refs[i:i+1], false)+unique, nil, new(any)); err != nil {
				return err
			}
		}
		single = append(single, ms(time.Since(began)))
	}
	ratio := median(single) / median(batch)
	s.check(ratio >= 10, "at least 10 times", "%d look-ups: %.0f ms as a batch, %.0f ms as requests, ratio %.1f",
		size, median(batch), median(single), ratio)
	return nil
}
