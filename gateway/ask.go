package gateway

// regionNames returns the names of the regions in the catalog, sorted.
func (g *Gateway) regionNames() (names []string) {
	state, _ := g.Catalog.Now()
	for r := range state.Regions() {
		names = append(names, r.Name)
	}
	return names
}
