package border

import (
	"slices"

	"headwater/graph"
)

// AddFrom adds names from the stream of a region. A name of another region among them is one that the region has
// learned: a job of which it has a part, or a table that contradicts one of its aliases.
func (x *Index) AddFrom(region string, names ...graph.Name) {
	x.Add(names...)
	for _, n := range names {
		if n.Region != region {
			x.addHolder(region, n)
		}
	}
}

func (x *Index) addHolder(region string, n graph.Name) {
	id := n.ID()
	x.mu.Lock()
	defer x.mu.Unlock()
	holders := slices.Clone(x.holders[id]) // readers may hold the old list
	if len(holders) == 0 {
		holders = []string{n.Region}
	}
	if n.Kind == graph.ProcessKind && !slices.Contains(holders, region) {
		holders = append(holders, region)
		slices.Sort(holders[1:])
	}
	if len(holders) > len(x.holders[id]) {
		x.position++
		x.holders[id] = holders
		x.changes.Add(x.position, []uint64{prefix(id)})
		x.hasHolders.Store(true)
	}
}

// Holders returns the regions that may have reports under a name which several regions store, its own region first. It
// returns nil for all other names. The caller must not modify the list.
func (x *Index) Holders(id graph.ID) []string {
	if !x.hasHolders.Load() {
		return nil
	}
	x.mu.RLock()
	defer x.mu.RUnlock()
	return x.holders[id]
}

// Held returns the names of one kind that have Holders.
func (x *Index) Held(kind graph.Kind) (ids []graph.ID) {
	x.mu.RLock()
	defer x.mu.RUnlock()
	for id := range x.holders {
		if id.Kind() == kind {
			ids = append(ids, id)
		}
	}
	return ids
}
