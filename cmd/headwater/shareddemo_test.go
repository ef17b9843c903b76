package main

import (
	"context"
	"fmt"
	"io"
	"os"
	"sync"
	"testing"
	"time"

	"headwater/demo"
	"headwater/internal/testkit/servertest"
)

// stopSharedDemo is replaced when the demo starts.
var stopSharedDemo = func() error { return nil }

var startSharedDemo = sync.OnceValues(func() (string, error) {
	url, stop, err := servertest.Started(func(ctx context.Context, ready func(string)) error {
		d := demo.Demo{Listen: "127.0.0.1:0", Out: io.Discard, Log: os.Stderr, Now: time.Now, Ready: ready}
		return d.Run(ctx)
	})
	if err == nil {
		stopSharedDemo = stop
	}
	return url, err
})

// sharedDemo returns the URL of a demo for the tests that change nothing in it.
func sharedDemo(t *testing.T) string {
	t.Helper()
	url, err := startSharedDemo()
	if err != nil {
		t.Fatal(err)
	}
	return url
}

// withSharedDemo stops the demo after the tests.
type withSharedDemo struct{ *testing.M }

func (m withSharedDemo) Run() int {
	code := m.M.Run()
	if err := stopSharedDemo(); err != nil {
		fmt.Fprintln(os.Stderr, "stop the shared demo:", err)
		return 1
	}
	return code
}
