package term

import (
	"context"
	"errors"
	"io"
	"maps"
	"net/http"
	"strings"
	"testing"
	"testing/synctest"
	"time"
)

// copies is a network on which the copy "up" answers, "refusing" answers with an error, and all others are silent.
type copies struct{}

func (copies) RoundTrip(r *http.Request) (*http.Response, error) {
	respond := func(status int, body string) (*http.Response, error) {
		return &http.Response{StatusCode: status, Body: io.NopCloser(strings.NewReader(body))}, nil
	}
	switch r.URL.Host + r.URL.Path {
	case "up" + Path:
		return respond(http.StatusOK, `{"id": "a", "end": 7}`)
	case "refusing" + Path:
		return respond(http.StatusConflict, "another region\n")
	}
	<-r.Context().Done()
	return nil, r.Context().Err()
}

var client = Client{HTTP: &http.Client{Transport: copies{}}, Scheme: "http://"}

func TestAskAllTellsSilenceFromRefusal(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		began := time.Now()
		answers := client.AskAll(t.Context(), []string{"silent", "up", "refusing", "frozen"}, Request{Region: "eu"})
		if took := time.Since(began); took != askTimeout {
			t.Errorf("two silent copies took %v, want %v", took, askTimeout)
		}
		if a := answers[0]; a.Address != "silent" || !errors.Is(a.Err, ErrUnreachable) {
			t.Errorf("got %+v", a)
		}
		if a := answers[1]; a.Err != nil || a.ID != "a" || a.End != 7 {
			t.Errorf("got %+v", a)
		}
		if err := answers[2].Err; err == nil || err.Error() != "another region" {
			t.Errorf("a refusal gives %v", err)
		}
	})
}

func TestSilentCopyDoesNotDelayAWatch(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		const interval = 300 * time.Millisecond
		ctx, cancel := context.WithTimeout(t.Context(), 3*time.Second-time.Millisecond)
		defer cancel()
		next := func() ([]string, Request) { return []string{"silent", "up"}, Request{} }
		got := map[string]int{}
		err := client.Watch(ctx, interval, next, func(a Answer) error {
			if ctx.Err() == nil {
				got[a.Address]++
			}
			return nil
		})
		if want := map[string]int{"up": 10, "silent": 1}; !maps.Equal(got, want) || err != nil {
			t.Errorf("got the answers %v and %v, want %v", got, err, want)
		}

		stop := errors.New("stop")
		if err := client.Watch(t.Context(), interval, next, func(Answer) error { return stop }); err != stop {
			t.Errorf("got %v, want the error of the callback", err)
		}
	})
}
