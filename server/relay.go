package server

import (
	"context"
	"crypto/tls"
	"crypto/x509"
	"encoding/json"
	"errors"
	"fmt"
	"log/slog"
	"net/http"
	"net/http/httputil"
	"strings"

	"headwater/graph"
	"headwater/member"
	"headwater/region/standby"
	"headwater/region/term"
)

// clientHeader marks a request that a standby relays to the primary, and has a relayedClient in JSON. The primary believes it on
// the connections of members only.
const clientHeader = "Headwater-Client"

// memberPaths begins the paths that only members of the cluster may use.
const memberPaths = "/internal/"

// A relayedClient is what the connection to a standby has shown about a client. Its token is in the request.
type relayedClient struct {
	Address string `json:"address"`
	// Chains are its verified certificates, in DER.
	Chains [][][]byte `json:"chains,omitempty"`
}

// relayConnections is how many idle connections a standby keeps to the primary.
const relayConnections = 64

// newRelay returns the handler with which a standby passes the requests of clients on to the primary, which authenticates them.
func newRelay(s *standby.Standby, peers term.Client, logger *slog.Logger) http.Handler {
	unavailable := func(w http.ResponseWriter, r *http.Request, err error) {
		if r.URL.Path == "/readyz" { // it answers in plain text
			http.Error(w, err.Error(), http.StatusServiceUnavailable)
			return
		}
		refuse(w, r, fmt.Errorf("%w: %w", graph.ErrUnavailable, err))
	}
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		address, following, err := s.Primary()
		if r.Header.Get(clientHeader) != "" || strings.HasPrefix(r.URL.Path, memberPaths) {
			err = errors.New("this is a standby; use its primary")
		}
		if err != nil {
			unavailable(w, r, err)
			return
		}

		// A primary that hangs must not hold the client, whose next attempt may reach the new one.
		ctx, cancel := context.WithCancel(r.Context())
		defer cancel()
		defer context.AfterFunc(following, cancel)()
		proxy := httputil.ReverseProxy{
			Transport: peers.HTTP.Transport, ErrorLog: slog.NewLogLogger(logger.Handler(), slog.LevelDebug),
			Rewrite: func(p *httputil.ProxyRequest) {
				p.Out.URL.Scheme, p.Out.URL.Host = strings.TrimSuffix(peers.Scheme, "://"), address
				p.Out.Header.Set(clientHeader, describeClient(p.In))
			},
			ModifyResponse: func(response *http.Response) error {
				response.Header.Del(roleHeader) // the standby has named its own
				return nil
			},
			ErrorHandler: func(w http.ResponseWriter, r *http.Request, err error) {
				unavailable(w, r, fmt.Errorf("the primary at %s has not answered, and may or may not have the request: %w", address, err))
			},
		}
		proxy.ServeHTTP(w, r.WithContext(ctx))
	})
}

// describeClient returns the value of clientHeader for a request.
func describeClient(r *http.Request) string {
	c := relayedClient{Address: r.RemoteAddr}
	if r.TLS != nil {
		for _, chain := range r.TLS.VerifiedChains {
			var raw [][]byte
			for _, certificate := range chain {
				raw = append(raw, certificate.Raw)
			}
			c.Chains = append(c.Chains, raw)
		}
	}
	b, _ := json.Marshal(c) // it has only strings and bytes
	return string(b)
}

// asClient returns a relayed request as its client has sent it to the standby, so that it does not get the standby's rights.
func asClient(r *http.Request, members *tls.Config) (*http.Request, error) {
	if err := member.CheckRequest(r, members); err != nil {
		return nil, err
	}
	var c relayedClient
	if err := json.Unmarshal([]byte(r.Header.Get(clientHeader)), &c); err != nil {
		return nil, err
	}
	state := &tls.ConnectionState{}
	for _, raw := range c.Chains {
		var chain []*x509.Certificate
		for _, der := range raw {
			certificate, err := x509.ParseCertificate(der)
			if err != nil {
				return nil, err
			}
			chain = append(chain, certificate)
		}
		if len(chain) > 0 {
			state.VerifiedChains = append(state.VerifiedChains, chain)
		}
	}
	r = r.WithContext(r.Context())
	r.RemoteAddr, r.TLS = c.Address, state
	return r, nil
}

// producerProtocols returns the protocols of a server that takes events. OTLP exporters speak gRPC, which needs HTTP/2, also
// without TLS.
func producerProtocols() *http.Protocols {
	p := new(http.Protocols)
	p.SetHTTP1(true)
	p.SetHTTP2(true)
	p.SetUnencryptedHTTP2(true)
	return p
}
