package federation

import "headwater/graph"

// Locate notes that ids are names of a region, so that the other regions need not be asked whether they have them.
func (v *federatedView) Locate(region string, ids []graph.ID) {
	v.mu.Lock()
	defer v.mu.Unlock()
	home := v.knownRegion(region)
	for _, id := range ids {
		if entry := v.entry(id).base; entry.home == nil {
			entry.home = home
		}
	}
	v.startEpoch()
}
