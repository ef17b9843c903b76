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

// A frontendRate is the result for one of frontendReaders.
type frontendRate struct {
	// perProcessorSecond counts all that the servers have used, also for intake. hits is a percentage.
	perSecond, perProcessorSecond, hits float64
}

// frontend measures what the web UI and services ask a gateway while events arrive, and the same with Options.Baseline.
func (r *suite) frontend(ctx context.Context) error {
	program, err := r.program(ctx)
	if err != nil {
		return err
	}
	ours, err := r.frontendRates(ctx, program, "")
	if err != nil {
		return err
	}
	for i, who := range frontendReaders {
		r.check(ours[i].hits >= 90, "at least 90%", "%s: %.1f%% of repeated requests hit", who, ours[i].hits)
	}
	if r.Baseline == "" {
		return nil
	}

	theirs, err := r.frontendRates(ctx, r.Baseline, "baseline, ")
	if err != nil {
		return err
	}
	for i, who := range frontendReaders {
		ratio := ours[i].perSecond / theirs[i].perSecond
		r.check(ratio >= 5, "at least 5 times", "%s: %.1f times the rate of the baseline, %.1f times by processor time",
			who, ratio, ours[i].perProcessorSecond/theirs[i].perProcessorSecond)
	}
	return nil
}

func (r *suite) frontendRates(ctx context.Context, program, label string) (rates []frontendRate, err error) {
	err = r.withSite(ctx, program, func(s *site) error {
		mix, hasBatches, err := s.requestMix(ctx)
		if err == nil && hasBatches {
			err = s.measureBatch(ctx)
		}
		if err != nil {
			return err
		}
		for i, c := range []client{*s.admin, *s.reader} {
			c.gzip = true
			s.log("%s: asking each of %d requests once", label+frontendReaders[i], len(mix)*s.Roots)
			if err := errors.Join(s.awaitIdle(ctx), s.warmUp(ctx, &c, mix)); err != nil {
				return err
			}
			measure := func() error {
				rate, err := s.measureMix(ctx, &c, mix, label+frontendReaders[i])
				rates = append(rates, rate)
				return err
			}
			if _, err := s.usageOf(ctx, label+frontendReaders[i], measure, s.processes...); err != nil {
				return err
			}
		}
		return nil
	})
	return rates, err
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
