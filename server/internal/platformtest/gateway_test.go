package platformtest

import (
	"fmt"
	"log/slog"
	"testing"

	gatewaycatalog "headwater/gateway/catalog"
	"headwater/internal/testkit/freeport"
	"headwater/internal/testkit/longtest"
	"headwater/internal/testkit/servertest"
	"headwater/server"
)

// A cluster is a gateway with its regions.
type cluster struct {
	t       *testing.T
	config  server.GatewayConfig
	gateway *server.Gateway
	url     string
	stop    func()
	regions []*site
}

func newGateway(t *testing.T) *cluster {
	t.Helper()
	addresses := freeport.Addresses(t, 2)
	g := &cluster{t: t, config: server.DefaultGatewayConfig()}
	c := &g.config
	c.Name, c.Listen, c.Raft, c.Data = "g", addresses[0], addresses[1], t.TempDir()
	c.First.List = []gatewaycatalog.Peer{{Name: c.Name, Address: c.Raft, URL: "http://" + c.Listen}}
	c.Timeout = server.Duration(longtest.QueryTimeout)
	g.start()
	return g
}

func (g *cluster) start() {
	g.t.Helper()
	g.gateway = &server.Gateway{Config: g.config, Logger: slog.New(slog.DiscardHandler)}
	if err := g.gateway.Open(); err != nil {
		g.t.Fatal(err)
	}
	g.url, g.stop = run(g.t, g.gateway.Run)
}

// addRegion starts a region, which keeps its address when it restarts.
func (g *cluster) addRegion(name string) *site {
	g.t.Helper()
	address := freeport.Addresses(g.t, 1)
	s := newSite(g.t, func(c *server.RegionConfig) { c.Region, c.ServeGateways, c.Listen = name, true, address[0] })
	mutate(g.t, g.url, `setRegion(name: %q, addresses: [%q])`, name, address[0])
	g.regions = append(g.regions, s)
	return s
}

// mutate makes a change, once the server accepts it.
func mutate(t *testing.T, url, call string, arguments ...any) {
	t.Helper()
	call = fmt.Sprintf(call, arguments...)
	until(t, func() string {
		if code := servertest.Ask(t, url, "mutation { "+call+" { __typename } }", nil, nil); code != "" {
			return call + ": " + code
		}
		return ""
	})
}
