package api

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"slices"
	"time"

	"headwater/graph"
	"headwater/graph/view"
	"headwater/ingest/application"
)

// mapDays is the default number of days of a service map.
const mapDays = 7

// A serviceMap collects the edges of a ServiceMap of the schema.
type serviceMap struct {
	from, to string // the first and the last day
	handled  map[graph.ID]*application.Usage
	edges    map[serviceUse]*application.Usage
	names    map[graph.ID]string // of services and data stores
}

// A serviceUse is an edge of the map.
type serviceUse struct {
	from, to graph.ID
	use      ServiceUse
}

// ServiceMap implements the GraphQL field Query.serviceMap.
func (q *query) ServiceMap(ctx context.Context, of, from, to *string) (*ServiceMap, error) {
	last := sessionOf(ctx).now().UTC()
	var err error
	if to != nil {
		if last, err = parseTime("to", *to); err != nil {
			return nil, err
		}
	}
	first := last.AddDate(0, 0, 1-mapDays)
	if from != nil {
		if first, err = parseTime("from", *from); err != nil {
			return nil, err
		}
	}
	if first.After(last) {
		return nil, badInput("from: must not be after to")
	}
	m := serviceMap{from: first.UTC().Format(time.DateOnly), to: last.UTC().Format(time.DateOnly),
		handled: map[graph.ID]*application.Usage{}, edges: map[serviceUse]*application.Usage{}, names: map[graph.ID]string{}}
	s := sessionOf(ctx)
	v, err := s.view(ctx, view.At{})
	if err != nil {
		return nil, err
	}
	readCtx, cancel := s.readContext(ctx)
	defer cancel()
	services, gaps, err := application.Services(readCtx, v, slices.Sorted(maps.Keys(v.Marks()))...)
	if err != nil {
		return nil, fmt.Errorf("service map: %w", err)
	}
	more, err := m.add(readCtx, v, services, of)
	if err != nil {
		return nil, fmt.Errorf("service map: %w", err)
	}
	result := &ServiceMap{}
	gaps = append(gaps, more...)
	var processes, stores []graph.ID
	for id := range m.handled {
		processes = append(processes, id)
	}
	edges := slices.SortedFunc(maps.Keys(m.edges), func(a, b serviceUse) int {
		return cmp.Or(cmp.Compare(m.names[a.from], m.names[b.from]), cmp.Compare(m.names[a.to], m.names[b.to]), cmp.Compare(a.use, b.use), a.to.Compare(b.to))
	})
	for _, e := range edges {
		if _, isService := m.handled[e.to]; !isService {
			if e.to.Kind() == graph.ProcessKind {
				processes = append(processes, e.to) // of another application
			} else {
				stores = append(stores, e.to)
			}
		}
		result.Edges = append(result.Edges, &ServiceMapEdge{From: e.from.String(), To: e.to.String(), Use: e.use, Traffic: m.traffic(m.edges[e])})
	}
	processes, stores = m.sorted(processes), m.sorted(stores)
	list, more, err := newNodeList(readCtx, s, v, selected(ctx).at("services", "service"), processes)
	if err != nil {
		return nil, fmt.Errorf("service map: %w", err)
	}
	gaps = append(gaps, more...)
	for _, id := range processes {
		usage := m.handled[id]
		if usage == nil {
			usage = new(application.Usage)
		}
		result.Services = append(result.Services, &ServiceTraffic{Service: &process{list.get(id, nil)}, Handled: m.traffic(usage)})
	}
	if list, more, err = newNodeList(readCtx, s, v, selected(ctx).at("dataStores"), stores); err != nil {
		return nil, fmt.Errorf("service map: %w", err)
	}
	for _, id := range stores {
		result.DataStores = append(result.DataStores, &dataStore{list.get(id, nil)})
	}
	result.Gaps = s.gapPointers(v.gaps, gaps, more)
	result.Complete = len(result.Gaps) == 0
	result.Doubts, result.Certain, err = s.doubts(ctx, v, basis{complete: result.Complete, gaps: gapValues(result.Gaps)})
	return result, err
}

// add adds the operations of services: those of one application, or all if it is nil.
func (m *serviceMap) add(ctx context.Context, v view.View, services map[application.Service][]application.Traffic, of *string) ([]view.Gap, error) {
	// Endpoints count as their service.
	endpoints := map[[2]string]graph.ID{}
	var ids []graph.ID
	for s, operations := range services {
		process := s.Process()
		endpoints[[2]string{s.Region, s.Endpoint("").Namespace}] = process.ID()
		m.names[process.ID()] = process.String()
		for _, t := range operations {
			for _, a := range t.Accesses {
				for _, store := range a.Stores {
					ids = append(ids, store.DataStore(s.Region).ID())
				}
			}
		}
	}
	// Names are resolved, since the same data store may be known under several.
	resolved := map[graph.ID]graph.ID{}
	gaps, err := v.Nodes(ctx, graph.SortedSet(ids), view.WantBrief, func(n view.Node) error {
		to := n.ID
		if service, ok := endpoints[[2]string{n.Name.Region, n.Name.Namespace}]; ok {
			to = service
		}
		resolved[n.ID], m.names[n.ID] = to, n.Name.String()
		for _, alias := range n.Aliases {
			resolved[alias.ID()] = to
		}
		return nil
	})
	if err != nil {
		return nil, err
	}
	for s, operations := range services {
		if of != nil && s.Application != *of {
			continue
		}
		by := s.Process().ID()
		for _, t := range operations {
			if m.within(&t.Usage) || m.handled[by] == nil {
				merge(m.handled, by, &t.Usage)
			}
			for _, a := range t.Accesses {
				if !m.within(&a.Usage) {
					continue
				}
				for _, store := range a.Stores {
					to, ok := resolved[store.DataStore(s.Region).ID()]
					if !ok {
						continue // a region that does not respond has it; see gaps
					}
					use := ServiceUseReads
					if store.Writes {
						use = ServiceUseWrites
					} else if store.Kind == application.KindEndpoint {
						use = ServiceUseCalls
					}
					merge(m.edges, serviceUse{by, to, use}, &a.Usage)
				}
			}
		}
	}
	return gaps, nil
}

// sorted returns the IDs without duplicates, sorted by name.
func (m *serviceMap) sorted(ids []graph.ID) []graph.ID {
	ids = graph.SortedSet(ids)
	slices.SortStableFunc(ids, func(a, b graph.ID) int { return cmp.Compare(m.names[a], m.names[b]) })
	return ids
}

// within reports whether there are calls in the time range.
func (m *serviceMap) within(u *application.Usage) bool {
	return slices.ContainsFunc(u.Days, func(d application.Day) bool { return m.from <= d.Date && d.Date <= m.to })
}

// merge adds numbers to those under a key.
func merge[K comparable](all map[K]*application.Usage, key K, u *application.Usage) {
	have := all[key]
	if have == nil {
		have = &application.Usage{FirstSeen: u.FirstSeen, LastSeen: u.LastSeen}
		all[key] = have
	}
	if u.FirstSeen.Before(have.FirstSeen) {
		have.FirstSeen = u.FirstSeen
	}
	if u.LastSeen.After(have.LastSeen) {
		have.LastSeen = u.LastSeen
	}
	have.Days = append(have.Days, u.Days...)
}

// traffic sums up the days in the time range.
func (m *serviceMap) traffic(u *application.Usage) *Traffic {
	t := &Traffic{FirstSeen: u.FirstSeen.UTC().Format(time.RFC3339Nano), LastSeen: u.LastSeen.UTC().Format(time.RFC3339Nano)}
	var latencies application.Histogram
	first := m.to
	errors := 0.0
	for _, d := range u.Days {
		if m.from <= d.Date && d.Date <= m.to {
			first = min(first, d.Date)
			t.Calls += d.Calls
			errors += d.Errors
			latencies.Merge(d.Latencies)
		}
	}
	if t.Calls > 0 {
		t.ErrorRate, t.CallsPerDay = errors/t.Calls, t.Calls/float64(daysBetween(first, m.to))
	}
	t.P50, t.P99 = latencies.Quantile(0.5), latencies.Quantile(0.99)
	return t
}

// daysBetween returns the number of days from one date to another, both included.
func daysBetween(first, last string) int {
	a, errA := time.Parse(time.DateOnly, first)
	b, errB := time.Parse(time.DateOnly, last)
	if errA != nil || errB != nil {
		return 1
	}
	return int(b.Sub(a)/(24*time.Hour)) + 1
}
