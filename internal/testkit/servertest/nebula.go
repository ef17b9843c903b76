package servertest

import (
	"context"
	"crypto/rand"
	"fmt"
	"log/slog"
	"os"
	"testing"

	"headwater/graph/nebula"
	"headwater/internal/testkit/nebulatest"
)

// StartNebula starts a fake NebulaGraph server for a test.
func StartNebula(t testing.TB) *nebulatest.Server {
	t.Helper()
	s, err := nebulatest.Start(nebulatest.Options{})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(s.Close)
	return s
}

// NewSpace returns the URL of a new space: in the NebulaGraph at HEADWATER_NEBULA (host:port), or else in a fake one.
func NewSpace(t testing.TB) string {
	t.Helper()
	address := os.Getenv("HEADWATER_NEBULA")
	if address == "" {
		return "nebula://" + StartNebula(t).Addr() + "/space"
	}
	url := fmt.Sprintf("nebula://root:nebula@%s/headwater_%s", address, rand.Text())
	DropAfterTest(t, url)
	return url
}

// DropAfterTest drops a space when the test ends.
func DropAfterTest(t testing.TB, url string) {
	t.Cleanup(func() {
		o, err := nebula.ParseURL(url)
		if o.Region, o.Log = "any", slog.New(slog.DiscardHandler); err == nil {
			err = nebula.Drop(context.Background(), o)
		}
		if err != nil {
			t.Error(err)
		}
	})
}
