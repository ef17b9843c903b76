// Package application names what applications consist of: services, their endpoints, and pages. Traces, page definitions
// and API definitions use these names, so that what they report about one endpoint is about one node.
//
//	service   PROCESS    service://shop           orders
//	endpoint  DATASTORE  service://shop/orders    GET /orders/{id}
//	page      DATASTORE  https://www.shop.example /orders/{id}
//
// An application ("shop") groups services. OpenTelemetry calls it service.namespace.
//
// [NewDecoder] decodes definitions of pages and APIs, and HAR files. docs/integrations/applications.md describes the formats.
package application

import (
	"cmp"
	"net/url"
	"strings"

	"headwater/graph"
)

// The kinds of the nodes, as in graph.Facts.Kind.
const (
	KindApplication = "APPLICATION"
	KindService     = "SERVICE"
	KindEndpoint    = "ENDPOINT"
	KindAPI         = "API"
	KindPage        = "PAGE"
)

// A Service is a service as a region reports it. Application may be empty.
type Service struct {
	Region      string `json:"-"`
	Application string `json:"application,omitempty"`
	Name        string `json:"name"`
}

// noApplication stands in for the application of services that have none.
const noApplication = "default"

// Process returns the name of the service as a process.
func (s Service) Process() graph.Name {
	return graph.Name{Kind: graph.ProcessKind, Region: s.Region, Namespace: graph.ServiceScheme + cmp.Or(s.Application, noApplication), Name: s.Name}
}

// Parent returns the name of the service's application as a process, or the zero name if it has none.
func (s Service) Parent() graph.Name {
	if s.Application == "" {
		return graph.Name{}
	}
	return graph.Name{Kind: graph.ProcessKind, Region: s.Region, Namespace: "application", Name: s.Application}
}

// Endpoint returns the name of one of the service's endpoints. The operation is an HTTP method and a route, such as
// "GET /orders/{id}", or the full name of an RPC method.
func (s Service) Endpoint(operation string) graph.Name {
	return graph.Name{Kind: graph.DataStoreKind, Region: s.Region, Namespace: graph.ServiceScheme + cmp.Or(s.Application, noApplication) + "/" + s.Name, Name: operation}
}

// Of returns the application of a service or an endpoint. It returns "" for other nodes, and for services without one.
func Of(n graph.Name) string {
	rest, ok := strings.CutPrefix(n.Namespace, graph.ServiceScheme)
	if name, _, _ := strings.Cut(rest, "/"); ok && name != noApplication {
		return name
	}
	return ""
}

// HTTPOperation returns the name of an HTTP operation within its service. The method may be empty.
func HTTPOperation(method, route string) string {
	if method == "" {
		return route
	}
	return strings.ToUpper(method) + " " + route
}

// Page returns the name of the page at a URL, or false if u is not an absolute URL. IDs in the path, and placeholders
// such as {orderId} or :id, are replaced by {id}. The query does not count, nor does the fragment unless it is a path:
// many pages that render in the browser have URLs such as https://www.shop.example/#/orders/42.
func Page(region, u string) (graph.Name, bool) {
	origin, path, ok := splitURL(u)
	return graph.Name{Kind: graph.DataStoreKind, Region: region, Namespace: origin, Name: graph.FoldPlaceholders(Route(FoldPath(path)))}, ok
}

// Address returns the name under which clients know an endpoint whose service they do not know: its URL without query,
// with IDs in the path replaced by {id} as in [Page]. It returns false if u is not an absolute URL.
func Address(region, method, u string) (graph.Name, bool) {
	n, ok := Page(region, u)
	n.Name = HTTPOperation(method, n.Name)
	return n, ok
}

// splitURL splits an absolute URL into scheme and host, in lower case and without a default port, and the decoded path.
func splitURL(s string) (origin, path string, ok bool) {
	u, err := url.Parse(s)
	if err != nil || u.Host == "" || u.Scheme == "" {
		return "", "", false
	}
	host := strings.ToLower(u.Host)
	switch u.Scheme {
	case "http":
		host = strings.TrimSuffix(host, ":80")
	case "https":
		host = strings.TrimSuffix(host, ":443")
	}
	path = cmp.Or(u.Path, "/")
	if route := strings.TrimPrefix(u.Fragment, "!"); strings.HasPrefix(route, "/") {
		path = strings.TrimSuffix(path, "/") + "/#" + route
	}
	return strings.ToLower(u.Scheme) + "://" + host, path, true
}
