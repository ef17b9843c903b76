package main

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"sync"
	"time"

	"headwater/internal/synthetic"
)

// A day has dayChanges changes and is replayed daySpeed times as fast.
const (
	dayChanges = 30_000
	daySpeed   = 100
)

// replay sends a day's changes to the regions of the split platform. It measures how long each takes to be visible in
// every gateway, and whether that grows during the day.
func (r *suite) replay(ctx context.Context) error {
	dirs, err := r.buildRegionStores(ctx)
	if err != nil {
		return err
	}
	p := r.platform(r.Tasks)
	p.Changing = 1000
	turn := 1 + int(time.Now().Unix()%1_000_000) // differs from earlier replays on the same stores
	return r.withCluster(dirs, 0, false, func(c *cluster, near map[string]string) error {
		homes := map[string]*client{}
		for name, address := range near {
			homes[name] = newClient("http://" + address)
			defer homes[name].close()
		}
		const parts, every = 5, 24 * time.Hour / dayChanges / daySpeed
		var mu sync.Mutex // guards both below
		var seen [parts][]time.Duration
		var failed []error
		var wg sync.WaitGroup
		busy := make(chan struct{}, 256)
		began := time.Now()
		sent := 0
		for ; sent < dayChanges; sent++ {
			select {
			case <-time.After(time.Until(began.Add(time.Duration(sent) * every))):
			case <-ctx.Done():
				wg.Wait()
				return ctx.Err()
			}
			if sent%(dayChanges/parts) == 0 {
				r.report("%d of %d changes sent after %s", sent, dayChanges, time.Since(began).Round(time.Second))
			}
			i := (sent*7919 + 1) % r.Tasks
			t, own := p.Task(i, turn), r.regionOfTask(i)
			added := ""
			if was := len(p.Task(i, 0).Inputs); was > 0 && len(t.Inputs) > was && sent%25 == 0 {
				added = t.Inputs[was].Name
			}
			r.runInRegion(&t, own)
			part := sent * parts / dayChanges
			busy <- struct{}{}
			wg.Go(func() {
				defer func() { <-busy }()
				var buf bytes.Buffer
				event := synthetic.AppendEvent(nil, t)
				err := homes[own].post(ctx, "/api/v1/lineage", event, &buf)
				if err != nil { // retry like producers: the server may have closed an idle connection
					err = homes[own].post(ctx, "/api/v1/lineage", event, &buf)
				}
				if acknowledged := time.Now(); err == nil && added != "" {
					out := t.Output
					for _, url := range c.URLs {
						if err = waitVisible(ctx, url, "UPSTREAM", out.Namespace, out.Name, added); err != nil {
							break
						}
					}
					mu.Lock()
					seen[part] = append(seen[part], time.Since(acknowledged))
					mu.Unlock()
				}
				if err != nil {
					mu.Lock()
					failed = append(failed, err)
					mu.Unlock()
				}
			})
		}
		wg.Wait()
		if len(failed) > 0 {
			return fmt.Errorf("%d of %d changes: %w", len(failed), sent, errors.Join(failed[:min(3, len(failed))]...))
		}
		took := time.Since(began)
		var p50, p99 []float64
		n := 0
		for _, s := range seen {
			n += len(s)
			p50, p99 = append(p50, ms(percentile(s, 0.5))), append(p99, ms(percentile(s, 0.99)))
		}
		r.report("%d changes in %s, a day at %.0f times the speed; %d samples",
			sent, took.Round(time.Second), (24*time.Hour).Seconds()/took.Seconds(), n)
		r.check(p50[parts-1] <= 2*p50[0]+1, "no growth: last p50 at most twice the first plus 1 ms",
			"visible in all %d gateways, by fifths of the day: p50 %.1f ms, p99 %.1f ms", len(c.URLs), p50, p99)
		return nil
	})
}

// runInRegion gives the tables of a task the namespaces of the split platform, and lets it start now.
func (r *suite) runInRegion(t *synthetic.Task, own string) {
	t.Start = time.Now().UTC()
	t.Output.Namespace += "-" + own
	for k := range t.Inputs {
		t.Inputs[k].Namespace += "-" + r.regionOfTable(t.Inputs[k].Name, own)
	}
}
