package gateway

import (
	"net/http"
	"testing"

	"headwater/gateway/catalog"
	"headwater/internal/testkit/freeport"
)

// net/http reads the environment once and never uses a proxy for loopback, so no request could show this.
func TestMembersAreNotReachedThroughAProxy(t *testing.T) {
	self := catalog.Peer{Name: "g1", Address: freeport.Address(t), URL: "http://127.0.0.1:1"}
	g, err := Open(Options{Catalog: catalog.Options{Self: self, InitialMembers: []catalog.Peer{self}}})
	if err != nil {
		t.Fatal(err)
	}
	defer g.Close()
	if g.o.HTTP.Transport.(*http.Transport).Proxy != nil {
		t.Error("the gateway obeys HTTPS_PROXY")
	}
}
