package server

import (
	"cmp"
	"context"
	"crypto/tls"
	"crypto/x509"
	"crypto/x509/pkix"
	"errors"
	"io"
	"log/slog"
	"net"
	"net/http"
	"strings"
	"sync"
	"testing"
	"time"

	"headwater/ingest"
	"headwater/ingest/source"
	"headwater/ingest/trace"
	"headwater/region/standby"
	"headwater/region/term"
)

// A regionCopy is one of the copies of a region with failover.
type regionCopy struct {
	config RegionConfig
	stop   func()
}

// startCopies runs n copies with the settings of c. The first becomes the primary.
func startCopies(t *testing.T, c RegionConfig, n int) (copies []*regionCopy) {
	// The ports are those of other loopback addresses, where no other test takes them while a copy changes its role.
	for i := range n {
		l, err := net.Listen("tcp", net.JoinHostPort(copyHost(i).String(), "0"))
		if err != nil {
			t.Skipf("this system has only one loopback address: %v", err)
		}
		c.Failover = append(c.Failover, l.Addr().String())
		_ = l.Close()
	}
	c.FailoverAfter = Duration(time.Minute)
	for _, c.Listen = range c.Failover {
		c.Data = t.TempDir()
		one := &regionCopy{config: c}
		one.start(t)
		copies = append(copies, one)
	}
	return copies
}

func copyHost(i int) net.IP { return net.IPv4(127, 0, 44, byte(i+1)) }

func (c *regionCopy) start(t *testing.T) {
	ctx, cancel := context.WithCancel(context.Background())
	done := make(chan error, 1)
	go func() { done <- RunRegion(ctx, c.config, slog.New(slog.DiscardHandler), func(string) {}) }()
	c.stop = sync.OnceFunc(func() {
		cancel()
		if err := <-done; err != nil {
			t.Error(err)
		}
	})
	t.Cleanup(c.stop)
}

// awaitRole waits until the copy at a URL is ready in a role.
func awaitRole(t *testing.T, client *http.Client, url, role string) {
	t.Helper()
	eventually(t, url+" is the "+role, func() bool {
		res, err := client.Get(url + "/readyz?role=" + role)
		if err != nil {
			return false
		}
		defer res.Body.Close()
		return res.StatusCode == http.StatusOK && res.Header.Get(roleHeader) == role
	})
}

func TestRelayedClientsHaveTheirOwnRights(t *testing.T) {
	t.Parallel()
	members, programs := newAuthority(t, "members"), newAuthority(t, "programs")
	c := regionConfigForTest(t)
	c.TLS.Cert, c.TLS.Key = writeCertificate(t, members.issue(&x509.Certificate{
		IPAddresses: []net.IP{copyHost(0), copyHost(1)}, ExtKeyUsage: []x509.ExtKeyUsage{x509.ExtKeyUsageServerAuth, x509.ExtKeyUsageClientAuth},
	}))
	c.TLS.CA, c.ClientCA = members.file, programs.file
	copies := startCopies(t, c, 2)
	roots := x509.NewCertPool()
	roots.AddCert(members.cert)
	as := func(roles ...string) person {
		config := &tls.Config{RootCAs: roots}
		if roles != nil {
			config.Certificates = []tls.Certificate{programs.issue(&x509.Certificate{
				Subject: pkix.Name{CommonName: "airflow", Organization: roles}, ExtKeyUsage: []x509.ExtKeyUsage{x509.ExtKeyUsageClientAuth},
			})}
		}
		client := &http.Client{Transport: &http.Transport{TLSClientConfig: config}}
		t.Cleanup(client.CloseIdleConnections)
		return person{t, client, ""}
	}
	primary, standby := "https://"+copies[0].config.Listen, "https://"+copies[1].config.Listen
	awaitRole(t, as().client, primary, primaryRole)
	awaitRole(t, as().client, standby, standbyRole)

	for _, tc := range []struct {
		who  person
		path string
		want int
	}{
		{as("producer"), "/api/v1/lineage", http.StatusCreated},
		{as("reader"), "/api/v1/lineage", http.StatusForbidden},
		{as(), "/api/v1/lineage", http.StatusUnauthorized},
		{as("admin"), "/internal/region/v1/bus/follow", http.StatusServiceUnavailable},
		{as("admin"), "/%69nternal/region/v1/bus/follow", http.StatusServiceUnavailable},
	} {
		if status, body := tc.who.post(standby+tc.path, eventOf("j", "a", "b")); status != tc.want {
			t.Errorf("%s: %d %s, want %d", tc.path, status, body, tc.want)
		}
	}
	for url, want := range map[string]int{primary: http.StatusUnauthorized, standby: http.StatusServiceUnavailable} {
		request, _ := http.NewRequestWithContext(t.Context(), http.MethodPost, url+"/api/v1/lineage", strings.NewReader(eventOf("j", "a", "b")))
		request.Header.Set(clientHeader, `{"address": "192.0.2.1:1"}`)
		res, err := as("producer").client.Do(request)
		if err != nil {
			t.Fatal(err)
		}
		_ = res.Body.Close()
		if res.StatusCode != want {
			t.Errorf("a client that poses as a standby at %s: %s, want %d", url, res.Status, want)
		}
	}
}

func TestTracesOverGRPCAreRelayed(t *testing.T) {
	t.Parallel()
	c := regionConfigForTest(t)
	file, tokens := tokensForRoles(t)
	c.Tokens, c.Cluster = file, "cluster"
	url := "http://" + startCopies(t, c, 2)[1].config.Listen
	protocols := new(http.Protocols)
	protocols.SetUnencryptedHTTP2(true)
	client := &http.Client{Transport: &http.Transport{Protocols: protocols}}
	t.Cleanup(client.CloseIdleConnections)
	awaitRole(t, client, url, standbyRole)
	for role, want := range map[string]string{"reader": "7", "producer": "0"} {
		request, _ := http.NewRequestWithContext(t.Context(), http.MethodPost, url+trace.GRPCPath, strings.NewReader("\x00\x00\x00\x00\x00"))
		request.Header.Set("Content-Type", "application/grpc+proto")
		request.Header.Set("Authorization", "Bearer "+tokens[role])
		res, err := client.Do(request)
		if err != nil {
			t.Fatal(err)
		}
		_, _ = io.Copy(io.Discard, res.Body)
		_ = res.Body.Close()
		if got := cmp.Or(res.Header.Get("Grpc-Status"), res.Trailer.Get("Grpc-Status")); got != want {
			t.Errorf("%s: status %q, want %s", role, got, want)
		}
	}
}

// An operator can take over while there are no gateways.
func TestSourcesMoveWithTheRegion(t *testing.T) {
	t.Parallel()
	copies := startCopies(t, regionConfigForTest(t), 3)
	url := func(i int) string { return "http://" + copies[i].config.Listen }
	list := func(tasks ...int) source.ListingResponse {
		t.Helper()
		var l ingest.Listing
		for _, i := range tasks {
			l.Items = append(l.Items, ingest.Item{Where: "task", Body: []byte(`{"task": ` + taskJSON(i, 0) + "}")})
		}
		applied, err := source.SendListing(t.Context(), "repo", "folder", &l, source.LoadOptions{Server: url(2)})
		if err != nil {
			t.Fatal(err)
		}
		return applied
	}
	awaitRole(t, http.DefaultClient, url(0), primaryRole)
	awaitRole(t, http.DefaultClient, url(1), standbyRole)
	awaitRole(t, http.DefaultClient, url(2), standbyRole)
	list(1, 2, 3)

	copies[0].stop()
	command := copies[1].config
	command.Takeover = &standby.Takeover{}
	if err := RunRegion(t.Context(), command, slog.New(slog.DiscardHandler), func(string) { t.Error("the command serves") }); err != nil {
		t.Fatal(err)
	}
	copies[0].start(t)
	awaitRole(t, http.DefaultClient, url(1), primaryRole)
	awaitRole(t, http.DefaultClient, url(0), standbyRole)
	awaitRole(t, http.DefaultClient, url(2), standbyRole)
	if got := list(1, 2); got.Deleted != 1 {
		t.Errorf("after a task has left its source: %+v", got)
	}
}

func TestInvalidFailoverSettings(t *testing.T) {
	for want, change := range map[string]func(*RegionConfig){
		"is not an address": func(c *RegionConfig) { c.Failover = Words{"eu-1", "eu-2"} },
		"listed twice":      func(c *RegionConfig) { c.Failover = Words{"eu-1:1", "eu-1:1"} },
		"of all copies":     func(c *RegionConfig) { c.Failover = Words{"eu-1:1"} },
		"at least 1s":       func(c *RegionConfig) { c.FailoverAfter = 0 },
		"headwater region":  func(c *RegionConfig) { c.ServeGateways = false },
	} {
		c := regionConfigForTest(t)
		c.Failover = Words{"eu-1:1", "eu-2:1"}
		change(&c)
		if err := c.check(); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%v, want %q", err, want)
		}
	}
}

// The other standby lacks an event, and has either only promised the successor's term or also stored its roster.
func TestFormerPrimaryMakesUpForLostSuccessor(t *testing.T) {
	t.Parallel()
	for name, heard := range map[string]bool{"promised": false, "heard_of_roster": true} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			copies := startCopies(t, regionConfigForTest(t), 3)
			old, successor, other := copies[0], copies[1], copies[2]
			client := person{t, http.DefaultClient, ""}
			awaitReadyz(t, old.config.Listen, "for=failover", "503 [primary] no gateway")
			other.stop()
			status, body := client.post("http://"+old.config.Listen+"/api/v1/lineage", eventOf("j", "a", "b"))
			if status != http.StatusCreated {
				t.Fatal(status, body)
			}
			old.stop()
			successor.stop()

			takeOver := func(c RegionConfig) (term.Roster, error) {
				return standby.TakeOver(t.Context(), standby.Options{
					Region: c.Region, URL: "http://", Address: c.Listen, Dir: c.Data, Log: slog.New(slog.DiscardHandler),
				}, standby.Takeover{})
			}
			other.start(t)
			awaitReadyz(t, other.config.Listen, "", "503 [standby]")
			roster, err := takeOver(successor.config)
			if err != nil {
				t.Fatal(err)
			}
			if heard {
				q := term.Request{Region: roster.Region, From: term.State{Roster: roster}}
				term.Client{HTTP: http.DefaultClient, Scheme: "http://"}.Ask(t.Context(), other.config.Listen, q)
			}
			other.stop() // so that it does not give the successor time to start
			other.start(t)
			awaitReadyz(t, other.config.Listen, "", "503 [standby]")
			old.start(t)
			awaitReadyz(t, old.config.Listen, "", "503 [standby]")

			if _, err := takeOver(other.config); !errors.Is(err, standby.ErrContinues) {
				t.Fatal(err)
			}
			awaitReadyz(t, other.config.Listen, "", "200 [primary]")
			_, body = client.graphql("http://"+other.config.Listen, `{ node(of: {name: "b"}) { name } }`)
			if !strings.Contains(body, `"name":"b"`) {
				t.Errorf("the acknowledged event is missing: %s", body)
			}
		})
	}
}
