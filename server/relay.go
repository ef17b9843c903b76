package server

import (
	"cmp"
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

	"headwater/access"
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
	// Again is set by the second copy that relays the request.
	Again bool `json:"again,omitempty"`
}

// relayConnections is how many idle connections a standby keeps to the primary.
const relayConnections = 64

// A relay passes the requests of clients on to the primary, which authenticates them.
type relay struct {
	peers   term.Client
	auth    *access.Authenticator
	members *tls.Config
	logger  *slog.Logger
}

var errStandby = errors.New("this is a standby; use its primary")

// toPrimaryOf returns a handler that relays to whichever primary a standby follows.
func (y relay) toPrimaryOf(s *standby.Standby) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		address, following, err := s.Primary()
		if strings.HasPrefix(r.URL.Path, memberPaths) {
			err = errStandby
		}
		if err != nil {
			refuseUnavailable(w, r, err)
			return
		}
		y.to(following, address).ServeHTTP(w, r)
	})
}

// clientOf returns the value of clientHeader with which a request is relayed. One that has reached a primary during its
// handover is relayed a second time, but none a third time, so requests can't go in circles.
func (y relay) clientOf(r *http.Request) (string, error) {
	header := r.Header.Get(clientHeader)
	if header == "" {
		return describeClient(r), nil
	}
	var c relayedClient
	err := cmp.Or(checkMembers(y.auth, y.members), member.CheckRequest(r, y.members), json.Unmarshal([]byte(header), &c))
	if err != nil || c.Again {
		return "", errStandby
	}
	c.Again = true
	b, err := json.Marshal(c)
	return string(b), err
}

// to returns a handler that relays to an address, and cuts its requests off when following ends.
func (y relay) to(following context.Context, address string) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		client, err := y.clientOf(r)
		if err != nil {
			refuseUnavailable(w, r, err)
			return
		}

		// A primary that hangs must not hold the client, whose next attempt may reach the new one.
		ctx, cancel := context.WithCancel(r.Context())
		defer cancel()
		defer context.AfterFunc(following, cancel)()
		proxy := httputil.ReverseProxy{
			Transport: y.peers.HTTP.Transport, ErrorLog: slog.NewLogLogger(y.logger.Handler(), slog.LevelDebug),
			Rewrite: func(p *httputil.ProxyRequest) {
				p.Out.URL.Scheme, p.Out.URL.Host = strings.TrimSuffix(y.peers.Scheme, "://"), address
				p.Out.Header.Set(clientHeader, client)
			},
			ModifyResponse: func(response *http.Response) error {
				response.Header.Del(roleHeader) // the standby has named its own
				if response.Header.Get("Cache-Control") != "" {
					w.Header().Del("Cache-Control")
				}
				return nil
			},
			ErrorHandler: func(w http.ResponseWriter, r *http.Request, err error) {
				refuseUnavailable(w, r, fmt.Errorf("the primary at %s has not answered, and may or may not have the request: %w", address, err))
			},
		}
		proxy.ServeHTTP(w, declineUpgrade(r).WithContext(ctx))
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
