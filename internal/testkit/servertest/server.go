package servertest

import (
	"log/slog"

	"context"
	"testing"
	"time"

	"headwater/demo"
	"headwater/internal/testkit/longtest"
	"headwater/server"
)

// Serve runs a server until the test ends, and returns its URL. change may alter its settings.
func Serve(t testing.TB, change ...func(*server.RegionConfig)) string {
	t.Helper()
	c := server.DefaultRegionConfig()
	c.Listen, c.Data, c.MinFree, c.Cache = "127.0.0.1:0", t.TempDir(), -1, 8<<20
	c.Timeout = server.Duration(longtest.QueryTimeout)
	for _, f := range change {
		f(&c)
	}
	s, err := server.OpenRegion(t.Context(), c, slog.New(slog.DiscardHandler))
	if err != nil {
		t.Fatal(err)
	}
	return Start(t, s.Run)
}

// Start runs a server until the test ends.
func Start(t testing.TB, run func(context.Context, func(url string)) error) string {
	t.Helper()
	url, stop, err := Started(run)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		if err := stop(); err != nil {
			t.Errorf("stop the server: %v", err)
		}
	})
	return url
}

// Started runs a server until stop is called, which returns its error.
func Started(run func(ctx context.Context, ready func(url string)) error) (url string, stop func() error, err error) {
	ctx, cancel := context.WithCancel(context.Background())
	ready, done := make(chan string, 1), make(chan error, 1)
	go func() { done <- run(ctx, func(url string) { ready <- url }) }()
	select {
	case err := <-done:
		cancel()
		return "", nil, err
	case url := <-ready:
		return url, func() error { cancel(); return <-done }, nil
	}
}

// Demo runs a demo until stop is called.
func Demo(t *testing.T, d *demo.Demo) (base string, stop func() error) {
	t.Helper()
	ctx, cancel := context.WithCancel(context.Background())
	up, done := make(chan string, 1), make(chan error, 1)
	d.Listen, d.Log, d.Ready = "127.0.0.1:0", t.Output(), func(base string) { up <- base }
	if d.Now == nil {
		d.Now = time.Now
	}
	go func() { done <- d.Run(ctx) }()
	ended := false
	stop = func() error {
		cancel()
		if ended {
			return nil
		}
		ended = true
		return <-done
	}
	t.Cleanup(func() {
		if err := stop(); err != nil {
			t.Error(err)
		}
	})
	select {
	case base = <-up:
	case err := <-done:
		ended = true
		t.Fatalf("the demo stopped: %v", err)
	}
	Settle(t, base) // the demo is ready before its tags have been propagated
	return base, stop
}
