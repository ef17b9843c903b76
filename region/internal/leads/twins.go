package leads

import (
	"context"
	"slices"

	"headwater/graph"
	"headwater/graph/plan"
	"headwater/graph/view"
	"headwater/ingest/naming"
	"headwater/internal/doubt"
	"headwater/region/internal/fault"
)

// findTwins returns the leads for the data stores that are probably there twice, and how many it has compared.
func (l *Finder) findTwins(ctx context.Context) (twins []doubt.Lead, work int, err error) {
	l.setCompared(nil)
	var names []graph.Name
	compared := newComparedNames()
	jobSpaces := map[string]bool{} // a scan names its tasks, and the servers that it does not know, after its source
	err = l.inBackgroundView(ctx, func(v view.View) error {
		yield := l.Pace()
		for name, err := range l.Store.Names(ctx) {
			if err != nil {
				return err
			}
			if name.Kind == graph.ProcessKind {
				jobSpaces[name.Namespace] = true
			}
			if yield(ctx); !isDataStore(name) {
				continue
			}
			id := name.ID()
			compared.words = append(compared.words, doubt.LastWord(name))
			if node, err := v.Resolve(ctx, id); err != nil {
				return err
			} else if node == id {
				names, compared.unique = append(names, name), append(compared.unique, id.Prefix())
				compared.schemas.Add(name)
			} else if len(compared.aliases) < maxLaterNames {
				compared.aliases[id.Prefix()] = name
			}
		}
		pairs := doubt.ServerPairs(names)
		compared.notePairs(pairs, names)
		work, twins = len(names), doubt.OfTwins(names, standInsOf(jobSpaces))
		compared.finish(twins, pairs)
		listed := map[[2]graph.ID]bool{}
		for _, t := range twins {
			listed[t.Twins], listed[[2]graph.ID{t.Twins[1], t.Twins[0]}] = true, true
		}
		for _, p := range pairs {
			more, err := p.Twins(ctx, v)
			if err != nil {
				return err
			}
			twins = append(twins, slices.DeleteFunc(more, func(t doubt.Lead) bool { return listed[t.Twins] })...)
		}
		return nil
	})
	if err != nil {
		return nil, 0, err
	}
	l.schemas.Store(compared.schemas.Part(l.schemas.Load(), standInsOf(jobSpaces)))
	l.setCompared(compared)

	// A name stays stored when nothing reports it any more. And what two catalogs of one platform list is there twice.
	exists, listedBy := map[graph.ID]bool{}, map[graph.ID]string{}
	var ids []graph.ID
	for _, t := range twins {
		ids = append(ids, t.Twins[:]...)
	}
	ids = graph.SortedSet(ids)
	err = l.inBackgroundView(ctx, func(v view.View) error {
		platforms := map[graph.ID]string{}
		_, err := v.Nodes(ctx, ids, view.WantUncached, func(store view.Node) error {
			exists[store.ID], platforms[store.ID] = store.Deleted == 0, doubt.PlatformOf(store.Name.Namespace)
			return nil
		})
		for i := 0; i < len(ids) && err == nil; i++ {
			var listed bool
			if listed, err = isInCatalog(ctx, v, ids[i]); listed {
				listedBy[ids[i]] = platforms[ids[i]]
			}
		}
		return err
	})
	return slices.DeleteFunc(twins, func(t doubt.Lead) bool {
		a, b := t.Twins[0], t.Twins[1]
		return !exists[a] || !exists[b] || listedBy[a] != "" && listedBy[a] == listedBy[b]
	}), work, err
}

func (l *Finder) setCompared(c *comparedNames) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.compared = c
}

// isInCatalog reports whether the catalog of a database lists a data store.
func isInCatalog(ctx context.Context, v view.View, id graph.ID) (bool, error) {
	contributions, err := view.StoredContributions(ctx, v, id)
	if fault.IsDamaged(err) {
		return false, nil
	}
	for _, stored := range contributions {
		if graph.AuthorityOf(stored.Record.Origin, "") != graph.ByState {
			continue
		}
		if current, err := stored.At(plan.Forever); err == nil && current.Content != nil {
			return true, nil
		}
	}
	return false, err
}

// standInsOf returns a function that reports whether a namespace is one that the scan of some sources would make up.
func standInsOf(sources map[string]bool) func(namespace string) bool {
	known := map[string]bool{}
	return func(namespace string) bool {
		is, ok := known[namespace]
		if !ok {
			for source := range sources {
				is = is || namespace == naming.StandIn(doubt.PlatformOf(namespace), source)
			}
			known[namespace] = is
		}
		return is
	}
}

func isDataStore(n graph.Name) bool { return n.Kind == graph.DataStoreKind && n.Column == "" }
