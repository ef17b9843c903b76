package tracelink

import (
	"net"
	"net/netip"
	"slices"
	"strings"

	"headwater/graph"
)

// authority returns the host and port in the namespace of an address. The scheme and its default port do not count,
// because TLS often ends before the server. The namespace of a service is returned as it is.
func authority(namespace string) string {
	if strings.HasPrefix(namespace, graph.ServiceScheme) {
		return namespace
	}
	_, host, _ := strings.Cut(namespace, "://")
	return strings.TrimSuffix(strings.TrimSuffix(host, ":80"), ":443")
}

// publicDomains are the top-level domains that count as public, besides those of countries. The full list would not do:
// in Kubernetes, orders.shop and orders.prod are a service and its namespace.
var publicDomains = strings.Fields("com net org edu gov biz info cloud aws example")

// sharedSpace has the addresses of RFC 6598, which many clusters give to their pods.
var sharedSpace = netip.MustParsePrefix("100.64.0.0/10")

// IsGlobal reports whether the host in a namespace is the same server from every region. If in doubt it returns false,
// since span IDs still connect such ends.
func IsGlobal(namespace string) bool {
	_, host, _ := strings.Cut(strings.ToLower(namespace), "://")
	if end := strings.IndexAny(host, ",/"); end >= 0 {
		host = host[:end]
	}
	if name, _, err := net.SplitHostPort(host); err == nil {
		host = name
	}
	if ip, err := netip.ParseAddr(strings.Trim(host, "[]")); err == nil {
		return ip.IsGlobalUnicast() && !ip.IsPrivate() && !sharedSpace.Contains(ip.Unmap())
	}
	labels := strings.Split(strings.TrimSuffix(host, "."), ".")
	domain := labels[len(labels)-1]
	isCountry := len(domain) == 2 && len(labels) > 2
	return len(labels) > 1 && !slices.Contains(labels, "svc") && (isCountry || slices.Contains(publicDomains, domain))
}

// FitsRoute reports whether a path has the segments of a route, with any values for its placeholders.
func FitsRoute(path, route string) bool {
	if strings.Count(path, "/") != strings.Count(route, "/") {
		return false // most routes of a host end here, without an allocation
	}
	return slices.EqualFunc(strings.Split(path, "/"), strings.Split(route, "/"), func(segment, pattern string) bool {
		before, _, varies := strings.Cut(pattern, "{")
		after := pattern[strings.LastIndexByte(pattern, '}')+1:]
		return segment == pattern || varies && strings.HasPrefix(segment, before) && strings.HasSuffix(segment, after)
	})
}

// WithoutValues returns the path of a call without the values that a route has placeholders for. The two are compared
// from the end, since a proxy may have removed a prefix.
func WithoutValues(path, route string) string {
	if !strings.Contains(route, "{") {
		return path
	}
	patterns, segments := strings.Split(strings.TrimSuffix(route, "/"), "/"), strings.Split(path, "/")
	for r, p := len(patterns)-1, len(segments)-1; r > 0 && p > 0; r, p = r-1, p-1 {
		if strings.Contains(patterns[r], "{") {
			segments[p] = graph.FoldPlaceholders(patterns[r])
		} else if patterns[r] != segments[p] {
			break
		}
	}
	return strings.Join(segments, "/")
}

// An addressBook finds endpoints by the addresses under which they are called.
type addressBook struct {
	// exact has the endpoints by authority and route.
	exact map[[2]string][]*matchedEnd
	// patterns has the routes with placeholders, by authority and by what comes before the first placeholder's segment.
	patterns map[[2]string][]string
}

func (b *addressBook) add(address Name, e *matchedEnd) {
	host, route := authority(address.Namespace), graph.FoldPlaceholders(address.Name)
	key := [2]string{host, route}
	// A route that begins with a placeholder would fit too many paths.
	if prefix, _, varies := strings.Cut(route, "{"); varies && strings.Count(prefix, "/") > 1 && b.exact[key] == nil {
		start := [2]string{host, prefix[:strings.LastIndexByte(prefix, '/')]}
		b.patterns[start] = append(b.patterns[start], route)
	}
	b.exact[key] = append(b.exact[key], e)
}

// find returns the endpoints that serve an address. As in routers, the routes with the longest literal prefix win.
func (b *addressBook) find(address Name) []*matchedEnd {
	host, path := authority(address.Namespace), graph.FoldPlaceholders(address.Name)
	found := b.exact[[2]string{host, path}]
	for prefix := path; found == nil && strings.Contains(prefix, "/"); {
		prefix = prefix[:strings.LastIndexByte(prefix, '/')]
		for _, route := range b.patterns[[2]string{host, prefix}] {
			if FitsRoute(path, route) {
				found = append(found, b.exact[[2]string{host, route}]...)
			}
		}
	}
	return found
}
