package nebula

import (
	"context"
	"fmt"
	"log/slog"
	"os"
	"strings"
	"testing"
	"time"

	client "github.com/vesoft-inc/nebula-go/v3"
	"go.uber.org/goleak"

	"headwater/graph/internal/packed"
	"headwater/internal/testkit/longtest"
	"headwater/internal/testkit/nebulatest"
)

func TestMain(m *testing.M) {
	longtest.CollectLessOften()
	goleak.VerifyTestMain(m, goleak.Cleanup(func(code int) {
		if address := os.Getenv("HEADWATER_NEBULA"); address != "" {
			o := Options{Addresses: []string{address}, Region: "eu", Log: slog.New(slog.DiscardHandler)}
			if err := dropSpaces(o); err != nil {
				fmt.Fprintln(os.Stderr, err)
				code = 1
			}
		}
		os.Exit(code)
	}))
}

// startFakeServer starts a fake server for the duration of a test, and returns options for a space that does not exist
// yet.
func startFakeServer(t testing.TB, o nebulatest.Options) (*nebulatest.Server, Options) {
	t.Helper()
	s, err := nebulatest.Start(o)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(s.Close)
	return s, Options{
		Addresses: []string{s.Addr()}, Password: o.Password, User: "root", Space: "test", Region: "eu", Init: true,
		Timeout: 10 * time.Second, Log: slog.New(slog.DiscardHandler),
		pollInterval: time.Millisecond, readyTimeout: 20 * time.Second, heartbeat: -1,
	}
}

// realServer returns options for the NebulaGraph at HEADWATER_NEBULA (host:port), with a space that is dropped after
// the test. It returns false if the variable is not set.
func realServer(t testing.TB) (o Options, ok bool) {
	t.Helper()
	address := os.Getenv("HEADWATER_NEBULA")
	if address == "" {
		return o, false
	}
	name := strings.ToLower(strings.NewReplacer("/", "_", "=", "_").Replace(t.Name()))
	o = Options{
		Addresses: []string{address}, User: "root", Password: "nebula", Region: "eu", Init: true,
		Space: fmt.Sprintf("headwater_%s_%d", name, os.Getpid()), Log: slog.New(slog.DiscardHandler), heartbeat: -1,
	}
	if len(o.Space) > 60 {
		o.Space = o.Space[:50] + fmt.Sprint(os.Getpid())
	}
	t.Cleanup(func() {
		p, err := dial(context.Background(), &o)
		if err != nil {
			t.Error(err)
			return
		}
		defer p.close()
		if _, err := p.runOnce(context.Background(), false, "DROP SPACE IF EXISTS "+o.Space, nil); err != nil {
			t.Error(err)
		}
	})
	return o, true
}

// onEach runs a test on a fake server and, if there is one, on a real server.
func onEach(t *testing.T, f func(t *testing.T, o Options)) {
	t.Run("fake", func(t *testing.T) {
		_, o := startFakeServer(t, nebulatest.Options{})
		f(t, o)
	})
	t.Run("real", func(t *testing.T) {
		o, ok := realServer(t)
		if !ok {
			t.Skip("HEADWATER_NEBULA is not set")
		}
		f(t, o)
	})
}

func dialForTest(t testing.TB, o Options) *pool {
	t.Helper()
	p, err := dial(t.Context(), &o)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(p.close)
	return p
}

func mustRun(t testing.TB, p *pool, text string, params map[string]any) *client.ResultSet {
	t.Helper()
	rs, err := p.run(t.Context(), text, params)
	if err != nil {
		t.Fatalf("%s: %v", text, err)
	}
	return rs
}

// resultRows returns the rows of a result as text.
func resultRows(rs *client.ResultSet) []string {
	var out []string
	for _, row := range rs.AsStringTable()[1:] {
		out = append(out, strings.Join(row, " "))
	}
	return out
}

// The rows of random histories are short. With this limit, about half of them are in the space.
func init() { packed.MaxLocalRow = 24 }
