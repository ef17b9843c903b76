package server

import (
	"fmt"
	"io"
	"net/http"
	"strings"
	"testing"

	"headwater/region/standby"
	"headwater/region/term"
)

// awaitReadyz waits until the status, the roles and the body of the response to /readyz begin with a text.
func awaitReadyz(t *testing.T, address, query, want string) {
	t.Helper()
	eventually(t, query+" answers "+want, func() bool {
		res, err := http.Get("http://" + address + "/readyz?" + query)
		if err != nil {
			return false
		}
		defer res.Body.Close()
		body, _ := io.ReadAll(res.Body)
		return strings.HasPrefix(fmt.Sprintf("%d %s %s", res.StatusCode, res.Header.Values(roleHeader), body), want)
	})
}

func TestReadyForPurposeWithoutFailover(t *testing.T) {
	t.Parallel()
	s, _ := startRegion(t, regionConfigForTest(t))
	<-s.region.readiness.caughtUp
	plain, err := standby.Open(standby.Options{Region: "eu", Dir: t.TempDir(), Log: s.region.logger})
	if err != nil {
		t.Fatal(err)
	}
	defer plain.Close()
	handlers := []http.Handler{
		s.region.router, standbyRoutes(plain, "eu", nil, s.region.auth, nil),
		withGatewayPurposes(func(http.ResponseWriter, *http.Request) {}),
	}
	for purpose, want := range map[string]string{
		"events": "200 503 503 ", "queries": "200 503 200 ", "failover": "503 400 400 ",
		"writes": "400 400 400 ", "events&for=queries": "400 400 400 ",
	} {
		var got string
		for _, h := range handlers {
			got += respond(h, "/readyz?for="+purpose, "")[:4]
		}
		if got != want {
			t.Errorf("for=%s at serve, a standby and a gateway: %s, want %s", purpose, got, want)
		}
	}
}

func TestReadyForFailover(t *testing.T) {
	t.Parallel()
	c := regionConfigForTest(t)
	copies := startCopies(t, c, 3)
	primary, other := copies[0].config.Listen, copies[1].config.Listen
	awaitReadyz(t, other, "for=events&role=standby", "200 [standby] ok")
	awaitReadyz(t, other, "for=queries&role=primary", "503 [standby] the role")
	awaitReadyz(t, other, "for=failover", "503 [standby] no gateway")

	gateway := term.Client{HTTP: http.DefaultClient, Scheme: "http://"}
	gateway.Ask(t.Context(), primary, term.Request{Region: c.Region, Granted: term.Grant{To: "p"}, NoQuorum: true})
	_, text := person{t, http.DefaultClient, ""}.post("http://"+primary+"/readyz?for=failover", "")
	if strings.HasPrefix(text, "ok") {
		t.Errorf("with gateways that have no quorum: %s", text)
	}
	eventually(t, "the metric is 1", func() bool {
		gateway.Ask(t.Context(), primary, term.Request{Region: c.Region, Granted: term.Grant{To: "primary"}})
		_, metrics := person{t, http.DefaultClient, ""}.post("http://"+primary+"/metrics", "")
		return strings.Contains(metrics, "\nheadwater_failover_ready 1\n")
	})
	copies[2].stop()
	awaitReadyz(t, primary, "for=failover", "503 [primary] a takeover needs the standby at "+copies[2].config.Listen)
	awaitReadyz(t, primary, "", "200")
	copies[1].stop()
	awaitReadyz(t, primary, "for=queries", "503")
	_, text = person{t, http.DefaultClient, ""}.post("http://"+primary+"/readyz?for=events", "")
	if strings.HasPrefix(text, "ok") {
		t.Errorf("without a standby: %s", text)
	}
}
