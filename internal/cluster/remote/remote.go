// Package remote lets a region name a data store of another region.
//
// A region stores only names of its own. To refer to the endpoint service://shop/prices GET /prices of the region us,
// it uses the remote name region://us/service://shop/prices GET /prices. Gateways resolve such a name without a rule,
// so it is on the border like any other, and the flows and aliases that use it need no further state.
package remote

import (
	"net/url"
	"strings"

	"headwater/graph"
	"headwater/ingest/naming"
)

const scheme = "region://"

// Namespace returns what other regions call a namespace of a region.
func Namespace(region, namespace string) string {
	return scheme + url.QueryEscape(region) + "/" + namespace
}

// Is reports whether a namespace has remote names.
func Is(namespace string) bool { return strings.HasPrefix(namespace, scheme) }

// IsAllowedIn reports whether remote names may refer to a namespace. Only a rule joins databases and files, so that no
// producer can change another region's tables by using a remote name.
func IsAllowedIn(namespace string) bool {
	return naming.PlatformOf(namespace).Dialect == "" && !naming.IsStorage(namespace)
}

// Target returns the name that a remote name refers to. It returns any other name unchanged, and false.
func Target(n graph.Name) (graph.Name, bool) {
	rest, ok := strings.CutPrefix(n.Namespace, scheme)
	if !ok || n.Kind != graph.DataStoreKind {
		return n, false
	}
	escaped, namespace, _ := strings.Cut(rest, "/")
	region, err := url.QueryUnescape(escaped)
	if err != nil || region == "" || namespace == "" || Is(namespace) {
		return n, false
	}
	n.Region, n.Namespace = region, namespace
	return n, true
}
