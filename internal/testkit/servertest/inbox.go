package servertest

import (
	"cmp"
	"crypto/hmac"
	"crypto/sha256"
	"encoding/base64"
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"sync"
	"testing"

	"headwater/gateway/notify"
)

// An Inbox is a webhook that checks signatures.
type Inbox struct {
	URL string
	// Config is a file of settings with the inbox as the receiver hook.
	Config string

	Mu       sync.Mutex // guards the fields below
	Messages []notify.Message
	// Arrived, unless nil, is called with each message before it is answered.
	Arrived func(notify.Message)
}

// NewInbox runs an inbox until the test ends.
func NewInbox(t *testing.T) *Inbox {
	in, dir := &Inbox{}, t.TempDir()
	s := httptest.NewServer(http.HandlerFunc(func(_ http.ResponseWriter, r *http.Request) {
		body, err := io.ReadAll(r.Body)
		if err != nil {
			return // the sender was killed
		}
		mac := hmac.New(sha256.New, []byte("the secret"))
		fmt.Fprintf(mac, "%s.%s.%s", r.Header.Get("Webhook-Id"), r.Header.Get("Webhook-Timestamp"), body)
		var m notify.Message
		if json.Unmarshal(body, &m) != nil || r.Header.Get("Webhook-Signature") != "v1,"+base64.StdEncoding.EncodeToString(mac.Sum(nil)) {
			t.Errorf("a message is invalid or not signed: %s", body)
		}
		in.Mu.Lock()
		defer in.Mu.Unlock()
		if in.Messages = append(in.Messages, m); in.Arrived != nil {
			in.Arrived(m)
		}
	}))
	t.Cleanup(s.Close)
	in.URL, in.Config = s.URL, filepath.Join(dir, "settings.yaml")
	secret := filepath.Join(dir, "secret")
	config := fmt.Sprintf("notifyInterval: 100ms\nnotify: [{name: hook, kind: webhook, url: %q, secretFile: %q}]\n", s.URL+"/private", secret)
	if err := cmp.Or(os.WriteFile(secret, []byte("the secret\n"), 0o600), os.WriteFile(in.Config, []byte(config), 0o600)); err != nil {
		t.Fatal(err)
	}
	return in
}

// Next waits for the next message, and checks its title, in which * matches anything.
func (in *Inbox) Next(t *testing.T, title string) (m notify.Message) {
	t.Helper()
	Eventually(t, "a message: "+title, func() bool {
		in.Mu.Lock()
		defer in.Mu.Unlock()
		if len(in.Messages) == 0 {
			return false
		}
		m, in.Messages = in.Messages[0], in.Messages[1:]
		return true
	})
	if ok, _ := filepath.Match(title, m.Title); !ok {
		t.Fatalf("got %q %q, want %q", m.Title, m.Lines, title)
	}
	return m
}
