package main

import (
	"context"
	"errors"
	"fmt"
	"runtime"
	"strconv"
	"strings"
	"time"

	"headwater/graph"
	"headwater/graph/view"
	"headwater/graph/walk"
	"headwater/internal/synthetic"
)

// regionOfTask returns the region that runs a task and has its table.
func (r *suite) regionOfTask(index int) string {
	return "r" + strconv.Itoa(min(r.Regions-1, index*r.Regions/r.Tasks))
}

// regionOfTable returns the region of a table that a task in the region own reads or writes.
func (r *suite) regionOfTable(table, own string) string {
	index, err := strconv.Atoi(table[strings.LastIndexByte(table, '_')+1:])
	if err == nil && !strings.HasPrefix(table, "src.") {
		return r.regionOfTask(index)
	}
	return own
}

// splitDelta returns the delta of a task in the split platform. The namespace of each table ends with the region that
// writes it; external sources belong to the region that reads them. The names are reported as nodes of the region
// reports. crossing is the number of inputs from other regions, flows that of all inputs.
func (r *suite) splitDelta(p *synthetic.Platform, i int, reports string) (delta graph.Delta, crossing, flows int) {
	d := p.Delta(i, 0)
	own := r.regionOfTask(i)
	name := func(n graph.Name) graph.Name {
		n.Region, n.Namespace = reports, n.Namespace+"-"+r.regionOfTable(n.Name, own)
		return n
	}
	d.Subject.Region = reports
	for k := range d.Content.Reads {
		d.Content.Reads[k].Name = name(d.Content.Reads[k].Name)
		flows++
		if !strings.HasSuffix(d.Content.Reads[k].Name.Namespace, own) {
			crossing++
		}
	}
	sources := func(list []graph.Source) {
		for k := range list {
			list[k].Name = name(list[k].Name)
		}
	}
	for k := range d.Content.Writes {
		w := &d.Content.Writes[k]
		w.Name = name(w.Name)
		sources(w.Lineage.Inputs)
		for c := range w.Lineage.Columns {
			sources(w.Lineage.Columns[c].Inputs)
		}
	}
	return d, crossing, flows
}

// buildSplitStores builds the split platform twice: in a single store, and in one store for each region.
func (r *suite) buildSplitStores(ctx context.Context) (single string, regions map[string]string, err error) {
	p := r.platform(r.Tasks)
	crossing, flows := 0, 0
	single = fmt.Sprintf("split-%d-%d-single", r.Tasks, r.Regions)
	single, err = r.buildStore(ctx, single, r.Tasks, func(i int) graph.Delta {
		d, c, n := r.splitDelta(p, i, region)
		crossing, flows = crossing+c, flows+n
		return d
	})
	if err != nil {
		return "", nil, err
	}
	if flows > 0 {
		r.report("%.1f%% of the inputs of tasks are in another region", 100*float64(crossing)/float64(flows))
	}
	regions, err = r.buildRegionStores(ctx)
	return single, regions, err
}

// buildRegionStores returns the data folder of each region of the split platform.
func (r *suite) buildRegionStores(ctx context.Context) (regions map[string]string, err error) {
	p, tasks := r.platform(r.Tasks), map[string][]int{}
	for i := range r.Tasks {
		tasks[r.regionOfTask(i)] = append(tasks[r.regionOfTask(i)], i)
	}
	regions = map[string]string{}
	for name, mine := range tasks {
		dir := fmt.Sprintf("split-%d-%d-%s", r.Tasks, r.Regions, name)
		regions[name], err = r.buildRegionStore(ctx, dir, name, len(mine), func(i int) graph.Delta {
			d, _, _ := r.splitDelta(p, mine[i], name)
			return d
		})
		if err != nil {
			return nil, err
		}
	}
	return regions, nil
}

// heapInUse returns the size of live objects in bytes. Three collections are needed: pools release their content in the
// second one, and what that refers to is freed in the third.
func heapInUse() int64 {
	for range 3 {
		runtime.GC()
	}
	var m runtime.MemStats
	runtime.ReadMemStats(&m)
	return int64(m.HeapAlloc)
}

// regions compares a platform in several regions with the same platform in one: it measures the start of gateways, the
// size of their border index, and the latency of queries.
func (r *suite) regions(ctx context.Context) error {
	single, dirs, err := r.buildSplitStores(ctx)
	if err != nil {
		return err
	}
	var alone, split, near, far []time.Duration
	var names []graph.Name
	if err := r.withServer(ctx, single, func(s *benchServer, c *client) error {
		if names, err = r.typicalSplitRoots(ctx, s, 64); err != nil {
			return err
		}
		if near, err = r.measureQueries(ctx, c, minimalQuery, names); err != nil {
			return err
		}
		alone, err = r.measureQueries(ctx, c, namesQuery, names)
		return err
	}); err != nil {
		return err
	}
	var building, restarts []float64
	for range r.Runs {
		before := heapInUse()
		began := time.Now()
		if err := r.withCluster(dirs, 0, false, func(c *cluster, _ map[string]string) error {
			building = append(building, time.Since(began).Seconds())
			if len(building) < r.Runs {
				return nil
			}
			n := c.Names()
			r.report("border index: %d names; heap of regions, gateways and index: %d MiB", n, (heapInUse()-before)>>20)
			gateway := newClient(c.URLs[0])
			defer gateway.close()
			if far, err = r.measureQueries(ctx, gateway, minimalQuery, names); err != nil {
				return err
			}
			if split, err = r.measureQueries(ctx, gateway, namesQuery, names); err != nil {
				return err
			}
			for range r.Runs {
				took, err := c.Restart()
				if err != nil {
					return err
				}
				if got := c.Names(); got != n {
					return fmt.Errorf("after a restart the gateway has %d names instead of %d", got, n)
				}
				restarts = append(restarts, took.Seconds())
			}
			return nil
		}); err != nil {
			return err
		}
	}
	r.report("first start of regions and gateways, with building the border index: %s s", spread(building, "%.2f"))
	r.report("restart of a gateway: %s s", spread(restarts, "%.3f"))
	one, many := ms(percentile(alone, 0.5)), ms(percentile(split, 0.5))
	round := ms(percentile(far, 0.5)) - ms(percentile(near, 0.5))
	r.report("round trip, by the smallest query: %.2f ms (p50 over regions %.2f ms, single store %.2f ms)",
		round, ms(percentile(far, 0.5)), ms(percentile(near, 0.5)))
	r.check(many <= 3*one+roundTrips*round, fmt.Sprintf("at most 3 times as long plus %d round trips", roundTrips),
		"%d queries for 3 hops: p50 over regions %.2f ms, single store %.2f ms, ratio %.1f; p99 %.2f and %.2f ms",
		len(names), many, one, many/one, ms(percentile(split, 0.99)), ms(percentile(alone, 0.99)))
	return nil
}

// roundTrips is how many requests in sequence a typical query needs: most cross a border twice.
const roundTrips = 3

// minimalQuery needs a single round trip.
const minimalQuery = `query($of: NodeRef!) { lineage(of: $of, depth: 0) { root { id } complete } }`

// typicalSplitRoots returns tables of the split platform whose lineage has about 200 nodes.
func (r *suite) typicalSplitRoots(ctx context.Context, s *benchServer, want int) (names []graph.Name, err error) {
	v, err := s.Store.View(ctx, view.At{})
	if err != nil {
		return nil, err
	}
	defer func() { err = errors.Join(err, v.Close()) }()
	p := r.platform(r.Tasks)
	for i := 0; i < r.Tasks && len(names) < want; i++ {
		k := (i * 7919) % r.Tasks
		d, _, _ := r.splitDelta(p, k, region)
		name := d.Content.Writes[0].Name
		a, err := walk.Lineage(ctx, v, threeHops(name.ID()))
		if err != nil {
			return nil, err
		}
		if n := len(a.Nodes); a.Complete() && n >= 160 && n <= 260 {
			names = append(names, name)
		}
	}
	if len(names) == 0 {
		return nil, errors.New("the platform is too small: no answer has about 200 nodes")
	}
	return names, nil
}

// measureQueries queries each name in turn with one client.
func (r *suite) measureQueries(ctx context.Context, c *client, query string, names []graph.Name) (
	[]time.Duration, error,
) {
	var bodies [][]byte
	for _, n := range names {
		body, err := requestBody(query, tableVariables(n.Namespace, n.Name))
		if err != nil {
			return nil, err
		}
		bodies = append(bodies, body)
	}
	if _, _, err := c.measure(ctx, bodies, 1, time.Second); err != nil {
		return nil, err
	}
	took, _, err := c.measure(ctx, bodies, 1, time.Duration(r.Seconds)*time.Second)
	return took, err
}

// cache measures a mix of repeated queries with and without the answer cache, with a round trip of 10 ms between
// gateway and regions.
func (r *suite) cache(ctx context.Context) error {
	dirs, err := r.buildRegionStores(ctx)
	if err != nil {
		return err
	}
	p := r.platform(r.Tasks)
	var bodies [][]byte
	for i := range 64 {
		d, _, _ := r.splitDelta(p, (i*7919)%r.Tasks, region)
		n := d.Content.Writes[0].Name
		text := namesQuery
		if i%4 == 0 {
			text = idsQuery
		}
		body, err := requestBody(text, tableVariables(n.Namespace, n.Name))
		if err != nil {
			return err
		}
		bodies = append(bodies, body)
	}
	var rates [2]float64
	var p50 [2]float64
	for i, cache := range []bool{false, true} {
		if err := r.withCluster(dirs, 10*time.Millisecond, cache, func(c *cluster, _ map[string]string) error {
			gateway := newClient(c.URLs[0])
			defer gateway.close()
			if _, _, err := gateway.measure(ctx, bodies, 8, 2*time.Second); err != nil {
				return err
			}
			took, _, err := gateway.measure(ctx, bodies, 8, time.Duration(r.Seconds)*time.Second)
			if err != nil {
				return err
			}
			rates[i], p50[i] = float64(len(took))/float64(r.Seconds), ms(percentile(took, 0.5))
			return nil
		}); err != nil {
			return err
		}
	}
	r.check(rates[1] >= 10*rates[0], "at least 10 times",
		"8 clients, 10 ms round trip to regions: %.0f queries/s with cache, %.0f without, ratio %.0f; p50 %.2f and %.2f ms",
		rates[1], rates[0], rates[1]/rates[0], p50[1], p50[0])
	return nil
}
