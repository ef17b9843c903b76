package rollout

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"io"
	"net"
	"net/http"
	"strings"
	"time"

	"headwater/member"
	"headwater/region/term"
)

// The ports of the chart's pods.
const (
	httpPort = "8080"
	raftPort = "8090"
)

func addressOf(host string) string { return net.JoinHostPort(host, httpPort) }

// members talks to regions and gateways. It uses no proxy and keeps no connections, since pods come and go.
type members struct {
	http *http.Client
	// hasClusterToken is set if it can ask as a member of the cluster, with the token that new pods get.
	hasClusterToken bool
}

// askTimeout is how long a pod may take to say whether it is ready, and changeTimeout to make a change.
const (
	askTimeout    = 5 * time.Second
	changeTimeout = 30 * time.Second
)

func newMembers(clusterToken string) (m members, err error) {
	transport := &http.Transport{DisableKeepAlives: true}
	m = members{&http.Client{Transport: transport}, strings.TrimSpace(clusterToken) != ""}
	if m.hasClusterToken {
		transport.TLSClientConfig, err = member.TokenTLS(clusterToken)
	}
	return m, err
}

// An answer is what a pod that is ready says about itself.
type answer struct {
	primary bool
	// otherToken is set if it can't talk to a member with the new cluster token.
	otherToken bool
}

// ask asks the pod at an address. One that does not respond gets the zero answer.
func (m members) ask(ctx context.Context, address string) (a answer) {
	header, _ := m.get(ctx, "http://"+address+"/readyz") // it has its role whatever the status is
	a.primary = header.Get("Headwater-Role") == "primary"
	if header == nil || !m.hasClusterToken {
		return a
	}

	// Each side checks the other's token in the handshake. A second failure, of a pod that still responds without TLS,
	// rules out a restart.
	for range 2 {
		if _, err := m.get(ctx, "https://"+address+"/healthz"); err == nil || errors.Is(err, context.DeadlineExceeded) {
			return a
		}
	}
	_, err := m.get(ctx, "http://"+address+"/healthz")
	a.otherToken = err == nil
	return a
}

// get returns the header of a response, or nil if there is none, and an error with the text unless the status is 200.
func (m members) get(ctx context.Context, url string) (http.Header, error) {
	ctx, cancel := context.WithTimeout(ctx, askTimeout)
	defer cancel()
	request, err := http.NewRequestWithContext(ctx, http.MethodGet, url, nil)
	if err != nil {
		return nil, err
	}
	response, text, err := m.send(request)
	if err != nil {
		return nil, err
	}
	if response.StatusCode != http.StatusOK {
		err = errors.New(string(bytes.TrimSpace(text)))
	}
	return response.Header, err
}

func (m members) send(request *http.Request) (*http.Response, []byte, error) {
	response, err := m.http.Do(request)
	if err != nil {
		return nil, nil, err
	}
	defer func() { _ = response.Body.Close() }() // it is only read
	text, err := io.ReadAll(io.LimitReader(response.Body, 1<<20))
	return response, text, err
}

// checkFailover returns nil if the region would survive the loss of its primary, which is at an address.
func (m members) checkFailover(ctx context.Context, address string) error {
	_, err := m.get(ctx, "http://"+address+"/readyz?for=failover")
	return err
}

func (m members) copies() term.Client { return term.Client{HTTP: m.http, Scheme: "https://"} }

// errEarlierRelease means that the pods can't take part in a change of their number.
var errEarlierRelease = errors.New("the pods run an earlier release of Headwater. " +
	"Upgrade the image first, and change the number of replicas in a second upgrade")

// post sends a request of package membership to the pod at an address.
func (m members) post(ctx context.Context, address, path string, request any) error {
	ctx, cancel := context.WithTimeout(ctx, changeTimeout)
	defer cancel()
	body, err := json.Marshal(request)
	if err != nil {
		return err
	}
	q, err := http.NewRequestWithContext(ctx, http.MethodPost, "https://"+address+path, bytes.NewReader(body))
	if err != nil {
		return err
	}
	q.Header.Set("Content-Type", "application/json")
	response, text, err := m.send(q)
	switch {
	case err != nil || response.StatusCode == http.StatusAccepted:
		return err
	case response.StatusCode == http.StatusServiceUnavailable:
		return errors.New(string(bytes.TrimSpace(text)))
	}
	return errEarlierRelease
}
