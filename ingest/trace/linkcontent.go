package trace

import (
	"slices"

	"headwater/graph"
	"headwater/ingest/application"
	"headwater/internal/cluster/remote"
	"headwater/internal/cluster/tracelink"
)

// called returns the endpoints that a call reaches: those that it is linked to, and the one that its spans name
// unless they replace it.
func (w *accessFlows) called(a access) (endpoints []application.Store) {
	for _, l := range w.end.connections().Links {
		endpoints = append(endpoints, linkedStore(l.To, application.KindEndpoint))
	}
	if a.store.Namespace != "" && (len(endpoints) == 0 || w.end.Answered != 0) {
		return append(endpoints, a.store)
	}
	return endpoints
}

// addLinkedCall adds a call that other regions answer. Their endpoints take the place of its address.
func (b *contentBuilder) addLinkedCall(a access, w *accessFlows) {
	address, kind := a.store.DataStore(b.region), b.operation.operation.Kind
	for _, l := range w.end.Links {
		endpoints := []graph.Name{linkedStore(l.To, "").DataStore(b.region)}
		if l.Joined { // a definition of an API, or a rule, may give the address a further meaning
			endpoints = append(endpoints, address)
		}
		for _, endpoint := range endpoints {
			b.read(endpoint)
			b.reads = append(b.reads, graph.Source{Name: endpoint})
			if l.Sends && kind != "" && kind != application.KindPage {
				out := b.write(endpoint, "")
				out.marks = append(out.marks, w.marks...)
			}
		}
		b.markable.add(endpoints[0])
		b.markable.addAddress(address, endpoints[0])
	}
}

// addTopicLinks adds the names that other regions have for a topic, and the topics from which messages arrive in it.
func (b *contentBuilder) addTopicLinks(a access, c tracelink.Connections) {
	topic := a.store.DataStore(b.region)
	if a.store.Writes {
		b.addAliases(&b.write(topic, kindTopic).Dataset, c.Aliases)
		return
	}
	b.addAliases(b.read(topic), c.Aliases)
	for _, l := range c.Links {
		if !l.Joined {
			from := linkedStore(l.To, "").DataStore(b.region)
			b.read(from)
			b.deliveries = append(b.deliveries, delivery{from, topic})
		}
	}
}

// A delivery is a flow that a broker makes, such as that from an exchange to a queue.
type delivery struct{ from, to graph.Name }

// addDeliveries adds the deliveries to the finished content, so that nothing else of the operation flows into them.
func (b *contentBuilder) addDeliveries() {
	for _, d := range b.deliveries {
		at := slices.IndexFunc(b.content.Writes, func(w graph.Dataset) bool { return w.Name == d.to })
		if at < 0 {
			at = len(b.content.Writes)
			b.content.Writes = append(b.content.Writes, newOutput(d.to, kindTopic).Dataset)
		}
		lineage := b.content.Writes[at].Lineage
		lineage.Inputs = append(lineage.Inputs, graph.Source{Name: d.from})
	}
}

func (b *contentBuilder) addAliases(to *graph.Dataset, aliases []tracelink.Name) {
	for _, n := range aliases {
		to.Aliases = append(to.Aliases, graph.Alias{From: linkedStore(n, "").DataStore(b.region), To: to.Name})
	}
}

// markable has the data stores that marks may name. An application does not know which region answers its call, so a
// name means the endpoint in each region that does.
type markable struct {
	// addresses are those of linked calls. They count if none of the names fits.
	names, addresses []graph.Name
	stores           map[graph.Name][]graph.Name
}

func (m *markable) add(store graph.Name) {
	name, _ := remote.Target(store)
	name.Region = store.Region
	m.names, m.stores[name] = withName(m.names, name), withName(m.stores[name], store)
}

func (m *markable) addAddress(address, store graph.Name) {
	m.addresses, m.stores[address] = withName(m.addresses, address), withName(m.stores[address], store)
}

// sources returns the columns that a mark names.
func (m *markable) sources(of mark) (sources []graph.Source) {
	s, ok := of.resolve(m.names)
	if !ok {
		s, _ = of.resolve(m.addresses)
	}
	for _, store := range m.stores[s.Name.DataStore()] {
		sources = append(sources, graph.Source{Name: store.Of(s.Name.Column), Kinds: s.Kinds})
	}
	return sources
}

func withName(list []graph.Name, n graph.Name) []graph.Name {
	if slices.Contains(list, n) {
		return list
	}
	return append(list, n)
}
