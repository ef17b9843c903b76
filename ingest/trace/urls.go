package trace

import (
	"context"
	"slices"
	"strings"
	"time"

	"headwater/graph"
	"headwater/graph/view"
	"headwater/ingest/application"
	"headwater/internal/cluster/tracelink"
)

// maxURLSearches is the number of endpoints whose URLs one report looks for, and maxURLs how many it finds for an address.
const maxURLSearches, maxURLs = 100, 100

// matchURLs finds the URLs that pages read and that fit a route, although their values do not look like identifiers:
// /posts/hello for /posts/{slug}. The endpoints take turns.
func (f *flows) matchURLs(ctx context.Context, v view.View, now time.Time) error {
	var due []*operationFlows
	for _, s := range f.services {
		for _, o := range s.operations {
			if len(o.addresses) > 0 && !o.outdated() && strings.Contains(o.operation.Name, "{") {
				due = append(due, o)
			}
		}
	}
	slices.SortFunc(due, func(a, b *operationFlows) int { return a.searched.Compare(b.searched) })
	for _, o := range due[:min(len(due), maxURLSearches)] {
		var urls []application.Store
		for _, address := range o.addresses {
			found, err := findURLs(ctx, v, address)
			if err != nil {
				return err
			}
			urls = append(urls, found...)
		}
		o.stale = o.stale || !slices.Equal(urls, o.urls)
		o.urls, o.searched = urls, now
	}
	return nil
}

// findURLs returns the endpoints that are known only by URL, are read, and fit an address. An address that begins with a
// placeholder would fit too many.
func findURLs(ctx context.Context, v view.View, address application.Store) (urls []application.Store, err error) {
	prefix, _, ok := strings.Cut(address.Name, "{")
	if !ok || strings.Count(prefix, "/") < 2 || strings.HasPrefix(address.Namespace, graph.ServiceScheme) {
		return nil, nil
	}
	page, err := v.Search(ctx, view.SearchQuery{Text: prefix, DataStores: true, Namespace: address.Namespace, Limit: maxURLs})
	if err != nil || len(page.IDs) == 0 {
		return nil, err
	}
	var fitting []graph.Name
	_, err = v.Nodes(ctx, page.IDs, view.WantBrief, func(n view.Node) error {
		if n.Name.Name != address.Name && tracelink.FitsRoute(n.Name.Name, address.Name) {
			fitting = append(fitting, n.Name)
		}
		return nil
	})
	if err != nil {
		return nil, err
	}
	slices.SortFunc(fitting, graph.Name.Compare)
	readers := view.FlowQuery{Layer: graph.TableLayer, Dir: graph.Downstream}
	for _, n := range fitting {
		read := false
		_, err := v.Flows(ctx, []graph.ID{n.ID()}, readers, func(flows []view.Flow) error {
			read = read || len(flows) > 0
			return nil
		})
		if err != nil {
			return nil, err
		}
		if read {
			urls = append(urls, application.Store{Namespace: n.Namespace, Name: n.Name})
		}
	}
	return urls, nil
}
