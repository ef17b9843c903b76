package notify

import (
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"
	"unicode/utf8"

	"headwater/gateway/catalog"
	"headwater/internal/testkit/freeport"
)

// messageAbout returns the message about a failure of a job, with as many consequences as are listed.
func messageAbout(name, evidence string) Message {
	cause := fact(catalog.FailedRun, name)
	cause.Evidence = evidence
	g := &group{Finding: Finding{Cause: cause}, rules: []string{"shop"}}
	for i := range maxListed {
		cause.Detail = fmt.Sprint(i)
		g.Facts = append(g.Facts, cause)
	}
	m := describe(g, "chat", "incident", cause.Since)
	m.Link = "https://lineage.example/" + m.Link
	return m
}

func newReceiver(t *testing.T, kind Kind, url, secret string) *Receiver {
	t.Helper()
	r, err := NewReceiver("chat", kind, url, secret)
	if err != nil {
		t.Fatal(err)
	}
	return r
}

func TestSignatures(t *testing.T) {
	// The example of Standard Webhooks' reference libraries.
	hook := newReceiver(t, Webhook, "http://127.0.0.1", "whsec_"+"MfKQ9r8GKYqrTwjUPD8ILPZIo2LaLaSw")
	got := webhookSignature(hook.secret, "msg_p5jXN8AQM9LWM0D4loKWxJek", "1614265330", []byte(`{"test": 2432232314}`))
	if want := "v1,g0hM9SsE+OTPJTGt/tmIKtSyZlE3uFJELVlNIOLJ1OE="; got != want {
		t.Errorf("webhook: got %s, want %s", got, want)
	}
	// printf '' | openssl dgst -sha256 -hmac $'100\ndemo' -binary | base64
	lark := larkMessage(messageAbout("load", "failed"), "100", []byte("demo"))
	if lark["timestamp"] != "100" || lark["sign"] != "jquNHnVOwmDRfw+vqTIrY5dooJAgi5EcRtLsQE4wfXg=" {
		t.Errorf("lark: got %v", lark)
	}
}

// eachText calls f with each string in JSON, and the object that has it.
func eachText(value any, in object, f func(in object, text string)) {
	switch v := value.(type) {
	case string:
		f(in, v)
	case []any:
		for _, e := range v {
			eachText(e, in, f)
		}
	case object:
		for _, e := range v {
			eachText(e, v, f)
		}
	}
}

func TestNamesStayText(t *testing.T) {
	const name = "<!channel> <at id=all></at> *EVIL* [a](http://x)\n\u202e"
	for _, filler := range []string{"", `"`, "&", "表"} {
		m := messageAbout(name+strings.Repeat(filler, 4000), strings.Repeat(filler, 10000))
		for _, kind := range []Kind{Slack, Lark} {
			body, _, err := newReceiver(t, kind, "http://127.0.0.1", "").encode([]Message{m}, time.Now())
			var payload any
			if err != nil || json.Unmarshal(body, &payload) != nil || len(body) > 20_000 {
				t.Fatalf("%s: %d bytes, %v", kind, len(body), err)
			}
			found := 0
			eachText(payload, nil, func(in object, text string) {
				if !strings.Contains(text, "EVIL") {
					return
				}
				found++
				plain := in["type"] == "plain_text" || in["tag"] == "plain_text" || in["mrkdwn"] == false
				if !plain || strings.ContainsAny(text, "\u202e\ufffd") || strings.Contains(text, "x)\n") ||
					kind == Slack && (strings.Contains(text, "<") || utf8.RuneCountInString(text) > maxSlackText) {
					t.Errorf("%s: %.300v", kind, in)
				}
			})
			if found < 2 {
				t.Errorf("%s: the name is missing from %s", kind, body)
			}
		}
	}
}

func TestAnswersOfReceivers(t *testing.T) {
	for _, c := range []struct {
		kind             Kind
		status           int
		retryAfter, body string
		want             *sendError
	}{
		{Slack, 200, "", "ok", nil},
		{Slack, 400, "", "invalid_blocks", &sendError{"answered 400 Bad Request: invalid_blocks", true, 0}},
		{Slack, 410, "", "channel_is_archived", &sendError{"answered 410 Gone: channel_is_archived", false, 0}},
		{Slack, 429, "30", "rate_limited", &sendError{"answered 429 Too Many Requests: rate_limited", false, 30 * time.Second}},
		{Slack, 404, "", "private_token", &sendError{"answered 404 Not Found", false, 0}},
		{Lark, 200, "", `{"code":0,"msg":"success","data":{}}`, nil},
		{Lark, 200, "", `{"StatusCode":0,"StatusMessage":"success"}`, nil},
		{Lark, 200, "", `{"code":11232,"msg":"frequency limited"}`, &sendError{"answered with code 11232: too many messages", false, 0}},
		{Lark, 400, "", `{"code":9499,"msg":"Bad Request"}`, &sendError{"answered with code 9499: bad request, or too many", true, 0}},
		{Lark, 200, "", `{"code":19001,"msg":"private_token is invalid"}`, &sendError{"answered with code 19001", false, 0}},
		{Lark, 200, "", `<html>`, &sendError{"the response did not come from Lark", false, 0}},
		{Webhook, 204, "", "", nil},
		{Webhook, 307, "", "", &sendError{"answered 307 Temporary Redirect", false, 0}},
		{Webhook, 503, "Fri, 01 Jan 2100 00:00:00 GMT", "POST /private_token", &sendError{"answered 503 Service Unavailable", false, maxRetryAfter}},
	} {
		server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
			w.Header().Set("Retry-After", c.retryAfter)
			w.Header().Set("Location", "/elsewhere")
			w.WriteHeader(c.status)
			_, _ = io.WriteString(w, c.body)
		}))
		r := newReceiver(t, c.kind, server.URL+"/private_token", map[Kind]string{Webhook: "secret"}[c.kind])
		got := r.send(t.Context(), []Message{messageAbout("load", "failed")}, time.Now())
		if server.Close(); fmt.Sprint(got) != fmt.Sprint(c.want) {
			t.Errorf("%s answers %d %s: got %v, want %v", c.kind, c.status, c.body, got, c.want)
		}
	}
}

// TestRealAlertmanager needs the program alertmanager or prometheus-alertmanager in PATH.
func TestRealAlertmanager(t *testing.T) {
	program, err := exec.LookPath("alertmanager")
	if err != nil {
		if program, err = exec.LookPath("prometheus-alertmanager"); err != nil {
			t.Skip("skipped: no Alertmanager")
		}
	}
	forwarded := make(chan string, 100)
	hook := httptest.NewServer(http.HandlerFunc(func(_ http.ResponseWriter, r *http.Request) {
		body, _ := io.ReadAll(r.Body)
		forwarded <- string(body)
	}))
	defer hook.Close()
	dir := t.TempDir()
	config := fmt.Sprintf("route: {receiver: hook, group_wait: 1s, group_interval: 1s}\nreceivers: [{name: hook, webhook_configs: [{url: %q}]}]\n", hook.URL)
	if err := os.WriteFile(filepath.Join(dir, "config.yml"), []byte(config), 0o600); err != nil {
		t.Fatal(err)
	}
	address := freeport.Address(t)
	cmd := exec.Command(program, "--config.file="+filepath.Join(dir, "config.yml"), "--storage.path="+dir,
		"--web.listen-address="+address, "--cluster.listen-address=")
	if err := cmd.Start(); err != nil {
		t.Fatal(err)
	}
	defer func() { _, _ = cmd.Process.Kill(), cmd.Wait() }()

	r := newReceiver(t, Alertmanager, "http://"+address, "")
	m := messageAbout("load <b>", "failed")
	m.Since = m.Since.Add(-time.Hour)
	for began := time.Now(); ; time.Sleep(20 * time.Millisecond) {
		if err := r.send(t.Context(), []Message{m}, time.Now()); err == nil {
			break
		} else if err.rejected || time.Since(began) > 30*time.Second {
			t.Fatal(err.reason)
		}
	}
	want := func(status string) {
		t.Helper()
		select {
		case body := <-forwarded:
			var got struct {
				Alerts []struct {
					Status, GeneratorURL string
					Labels               map[string]string
				}
			}
			if err := json.Unmarshal([]byte(body), &got); err != nil || len(got.Alerts) != 1 || got.Alerts[0].Status != status ||
				got.Alerts[0].GeneratorURL != m.Link || got.Alerts[0].Labels["name"] != "load <b>" {
				t.Fatalf("got %s, want one alert that is %s", body, status)
			}
		case <-time.After(30 * time.Second):
			t.Fatalf("Alertmanager has forwarded no alert that is %s", status)
		}
	}
	want("firing")
	// A repeat is not forwarded. The end is sent as if most of alertLinger had passed.
	for _, again := range []Message{m, m.resolved(time.Now(), "")} {
		if err := r.send(t.Context(), []Message{again}, time.Now().Add(time.Second-alertLinger)); err != nil {
			t.Fatal(err.reason)
		}
	}
	want("resolved")
}

func TestAlertsReachEveryMemberOfACluster(t *testing.T) {
	arrived, urls := make(chan string, 3), ""
	for _, status := range []int{http.StatusBadGateway, http.StatusOK, http.StatusOK} {
		member := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			arrived <- r.URL.Path
			w.WriteHeader(status)
		}))
		defer member.Close()
		urls += member.URL + "\n"
	}
	failure := newReceiver(t, Alertmanager, urls, "").send(t.Context(), []Message{messageAbout("load", "failed")}, time.Now())
	if failure != nil || len(arrived) != 3 || <-arrived != alertsPath {
		t.Errorf("got %v after %d requests", failure, len(arrived))
	}
}

func TestAlertmanagerGetsThePasswordOfItsURL(t *testing.T) {
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if user, password, _ := r.BasicAuth(); user != "ann" || password != "s3cret" {
			w.WriteHeader(http.StatusUnauthorized)
		}
	}))
	defer server.Close()
	r := newReceiver(t, Alertmanager, "http://ann:s3cret@"+server.Listener.Addr().String(), "")
	if err := r.send(t.Context(), []Message{messageAbout("load", "failed")}, time.Now()); err != nil {
		t.Error(err)
	}
}
