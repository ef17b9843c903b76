package tags

import (
	"cmp"

	"headwater/graph"
)

// Name returns the name of a node with marks, as it was last read. It serves while the node's region is missing.
func (x *Index) Name(id graph.ID) (graph.Name, bool) {
	if x == nil {
		return graph.Name{}, false
	}
	name, path := x.names[id.Base()], x.paths[id]
	return name.Of(path), !name.IsZero() && id.IsColumn() == (path != "")
}

// keepNames records the names of the nodes with marks. Those that could not be read come from the previous index.
func (p *propagation) keepNames(previous *Index) {
	x := p.index
	x.names, x.paths = map[graph.ID]graph.Name{}, map[graph.ID]string{}
	for id := range x.marks {
		s := p.stores[id.Base()]
		name := s.name
		if id.IsColumn() {
			name.Column = cmp.Or(s.spellingOf(id), s.dropped[id])
		}
		if old, ok := previous.Name(id); ok && (name.Name == "" || id.IsColumn() && name.Column == "") {
			name = old
		}
		if name.Name != "" {
			x.names[id.Base()], x.paths[id] = name.Of(""), name.Column
		}
	}
}
