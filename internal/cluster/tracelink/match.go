package tracelink

import (
	"maps"
	"slices"
	"strings"
	"time"

	"headwater/graph"
)

// Rules are what people have decided about names. They outrank what addresses suggest.
type Rules struct {
	// Resolve returns the name that the catalog gives a data store.
	Resolve func(graph.Name) graph.Name
	// Apart has the namespaces that mean another server in each region.
	Apart map[string]bool
}

func (r Rules) node(n Name) graph.ID { return r.Resolve(n.Graph()).ID() }
func (r Rules) moves(n Name) bool    { return r.node(n) != n.Graph().ID() }

// A matchedEnd is an end with the connections that it should have. Its name has its region.
type matchedEnd struct {
	End
	wanted Connections
	expiry time.Duration
}

func (e *matchedEnd) region() string { return e.Name.Region }

// route returns the endpoint that the end's addresses lead to.
func (e *matchedEnd) route() Name { return Name{e.region(), e.Name.Namespace, e.Route} }

type endID struct {
	region string
	key    Key
}

// A matcher computes the connections of all ends in one round.
//
//  1. A link that a span has shown stays until its region lets it expire.
//  2. Other links, and all aliases, follow from the present ends and links, so a guess ends when spans correct it.
//  3. Connections to a region that does not answer stay as they are. Those to a region that was removed end.
type matcher struct {
	rules  Rules
	offers map[string]*Offer
	ends   map[endID]*matchedEnd
	// endpoints has them by name and by route.
	endpoints map[Name][]*matchedEnd
	addresses addressBook
	// services has the region and namespace of each service with an endpoint.
	services map[[2]string]bool
}

// newMatcher returns a matcher for the offers of those regions that have answered.
func newMatcher(regions []string, offers map[string]*Offer, rules Rules) *matcher {
	m := &matcher{
		rules: rules, offers: offers, ends: map[endID]*matchedEnd{}, endpoints: map[Name][]*matchedEnd{},
		addresses: addressBook{map[[2]string][]*matchedEnd{}, map[[2]string][]string{}},
		services:  map[[2]string]bool{},
	}
	for region, offer := range offers {
		for _, end := range offer.Ends {
			e := &matchedEnd{End: end, expiry: offer.Expiry}
			e.Name.Region, m.ends[endID{region, end.Key}] = region, e
			for _, l := range end.Connections.Links {
				if slices.Contains(regions, l.To.Region) && (l.Seen != 0 || offers[l.To.Region] == nil) {
					e.wanted.AddLink(l, e.expiry)
				}
			}
			for _, alias := range end.Connections.Aliases {
				if slices.Contains(regions, alias.Region) && offers[alias.Region] == nil {
					e.wanted.addAlias(alias)
				}
			}
			if e.Role == Endpoint {
				m.addEndpoint(e)
			}
		}
	}
	return m
}

func (m *matcher) addEndpoint(e *matchedEnd) {
	m.services[[2]string{e.region(), e.Name.Namespace}] = true
	m.endpoints[e.Name] = append(m.endpoints[e.Name], e)
	if route := e.route(); route != e.Name {
		m.endpoints[route] = append(m.endpoints[route], e)
	}
	for _, address := range e.Addresses {
		m.addresses.add(address, e)
	}
}

// matchSpans links the ends that have seen the same span. found has what each region knows of the others' samples.
func (m *matcher) matchSpans(found map[string][]Found) {
	// The samples count too: a busy region has soon forgotten a span, but both sides tend to sample the same ones.
	seenBy := map[SpanHash][]endID{}
	for region, offer := range m.offers {
		for _, f := range found[region] {
			seenBy[f.Span] = append(seenBy[f.Span], endID{region, f.End})
		}
		for key, samples := range offer.Samples {
			for _, s := range samples {
				seenBy[s.Span] = append(seenBy[s.Span], endID{region, key})
			}
		}
	}

	for id, e := range m.ends {
		for _, s := range m.offers[id.region].Samples[id.key] {
			for _, otherID := range seenBy[s.Span.Counterpart()] {
				switch other := m.ends[otherID]; {
				case other == nil || otherID.region == id.region:
				case e.Role == Caller || e.Role == Consumer:
					e.wanted.AddLink(Link{To: other.Name, Seen: s.Seen}, e.expiry)
				default:
					other.wanted.AddLink(Link{To: e.Name, Seen: s.Seen}, other.expiry)
				}
			}
		}
	}
}

// matchCalls links the remaining callers by address, and makes the addresses aliases of their endpoints.
func (m *matcher) matchCalls() {
	callers := map[Name][]*matchedEnd{}
	for _, e := range m.ends {
		if e.Role == Caller {
			callers[e.Name] = append(callers[e.Name], e)
		}
	}
	aliases := map[Name]map[Name]bool{} // the routes that each address leads to
	for address, ends := range callers {
		// An address that has a meaning in its own region keeps it.
		serving := m.addresses.find(address)
		if address.Namespace == "" || m.rules.moves(address) ||
			m.services[[2]string{address.Region, address.Namespace}] ||
			slices.ContainsFunc(serving, func(e *matchedEnd) bool { return e.region() == address.Region }) {
			continue
		}
		m.linkByAddress(address, ends, serving)

		// An alias applies to all callers, but localhost may be another server for each of them.
		if slices.ContainsFunc(ends, func(e *matchedEnd) bool { return len(e.wanted.Links) == 0 }) {
			continue
		}
		for _, e := range ends {
			m.collectAliases(e, aliases)
		}
	}

	for address, routes := range aliases {
		for route := range routes {
			if len(routes) == 1 {
				for _, endpoint := range m.endpoints[route] {
					endpoint.wanted.addAlias(address)
				}
			}
		}
	}
	for _, ends := range callers {
		for _, e := range ends {
			m.describeCalls(e)
		}
	}
}

// linkByAddress links those callers of an address that no span has linked, to the endpoints that serve it.
func (m *matcher) linkByAddress(address Name, callers, serving []*matchedEnd) {
	namesService := strings.HasPrefix(address.Namespace, graph.ServiceScheme)
	if m.rules.Apart[address.Namespace] || !namesService && !IsGlobal(address.Namespace) {
		return
	}

	// If several regions serve the address, the spans of other callers may show which of them this region reaches.
	reached := map[string]bool{}
	var unlinked []*matchedEnd
	for _, e := range callers {
		linked := false
		for _, l := range e.wanted.Links {
			if l.Seen != 0 {
				linked, reached[l.To.Region] = true, true
			}
		}
		if !linked {
			unlinked = append(unlinked, e)
		}
	}
	for _, endpoint := range serving {
		if len(reached) == 0 || reached[endpoint.region()] {
			for _, e := range unlinked {
				e.wanted.AddLink(Link{To: endpoint.route()}, e.expiry)
			}
		}
	}
}

// collectAliases adds the routes that a caller's address leads to.
func (m *matcher) collectAliases(caller *matchedEnd, aliases map[Name]map[Name]bool) {
	for _, l := range caller.wanted.Links {
		route, address := l.To, caller.Name
		if known := m.endpoints[l.To]; known != nil {
			route = known[0].route()
		}
		if route.Name == "" {
			continue
		}
		address.Name = WithoutValues(address.Name, route.Name)
		if aliases[address] == nil {
			aliases[address] = map[Name]bool{}
		}
		aliases[address][route] = true
	}
}

// describeCalls sets Sends and Joined in the links of a caller.
func (m *matcher) describeCalls(caller *matchedEnd) {
	for i := range caller.wanted.Links {
		l := &caller.wanted.Links[i]
		if m.offers[l.To.Region] == nil {
			continue
		}
		l.Sends, l.Joined = false, m.rules.moves(caller.Name)
		for _, endpoint := range m.endpoints[l.To] {
			l.Sends = l.Sends || endpoint.Takes
			l.Joined = l.Joined || endpoint.route() == l.To && slices.Contains(endpoint.wanted.Aliases, caller.Name)
		}
	}
}

// matchTopics makes one node of each topic that regions share.
func (m *matcher) matchTopics() {
	topics := map[Name][]*matchedEnd{}
	for _, e := range m.ends {
		if e.Role == Consumer || e.Role == Producer {
			topics[e.Name.in("")] = append(topics[e.Name.in("")], e)
		}
	}
	for topic, ends := range topics {
		// The node is that of the first region, so aliases form no cycle even if some are out of date.
		sharing := m.regionsSharing(topic, ends)
		for _, e := range ends {
			if len(sharing) > 0 && e.region() == sharing[0] {
				for _, other := range sharing[1:] {
					e.wanted.addAlias(topic.in(other))
				}
			}
			for i := range e.wanted.Links {
				l := &e.wanted.Links[i]
				l.Joined = len(sharing) > 0 && l.To.in("") == topic || m.rules.node(l.To) == m.rules.node(e.Name)
			}
		}
	}
}

// regionsSharing returns the regions in which a name means the same topic although no rule joins them, sorted.
func (m *matcher) regionsSharing(topic Name, ends []*matchedEnd) []string {
	if !IsGlobal(topic.Namespace) || m.rules.Apart[topic.Namespace] {
		return nil
	}
	sharing, produces, consumes := map[string]bool{}, map[string]bool{}, map[string]bool{}
	for _, e := range ends {
		if m.rules.moves(e.Name) {
			return nil
		}
		if e.Role == Producer {
			produces[e.region()] = true
		} else {
			consumes[e.region()] = true
		}
		for _, l := range e.wanted.Links {
			if l.To.in("") == topic {
				sharing[e.region()], sharing[l.To.Region] = true, true
			}
		}
	}

	// Two regions that each produce and consume may be two deployments, whose DNS leads to a broker of their own.
	for from := range produces {
		for to := range consumes {
			if !consumes[from] || !produces[to] {
				sharing[from], sharing[to] = true, true
			}
		}
	}
	return slices.Sorted(maps.Keys(sharing))
}

// updates returns what each region must change.
func (m *matcher) updates() map[string][]Update {
	updates := map[string][]Update{}
	for id, e := range m.ends {
		if !e.wanted.Equal(&e.Connections) {
			updates[id.region] = append(updates[id.region], Update{id.key, e.wanted})
		}
	}
	return updates
}
