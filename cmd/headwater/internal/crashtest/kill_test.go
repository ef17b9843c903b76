package crashtest

import (
	"bufio"
	"bytes"
	"context"
	"fmt"
	"io"
	"log/slog"
	"math/rand/v2"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"sync"
	"testing"
	"time"

	"headwater/graph"
	"headwater/internal/testkit/graphtest"
	"headwater/internal/testkit/longtest"
	"headwater/region/log"
	"headwater/server"

	"headwater/internal/testkit/servertest"
)

// startServer starts a server process and returns its URL. store is the URL of a NebulaGraph, or empty.
func startServer(t *testing.T, data, store string, flags ...string) (*exec.Cmd, string) {
	t.Helper()
	cmd := servertest.Command(t, append([]string{"serve", "--listen", "127.0.0.1:0", "--min-free", "0", "--cache", "8MiB", "--data", data}, flags...)...)
	if store != "" {
		cmd.Args = append(cmd.Args, "--store", store, "--init")
	}
	stderr, err := cmd.StderrPipe()
	if err != nil {
		t.Fatal(err)
	}
	if err := cmd.Start(); err != nil {
		t.Fatal(err)
	}
	var output strings.Builder
	for lines := bufio.NewScanner(stderr); lines.Scan(); {
		output.WriteString(lines.Text() + "\n")
		if _, rest, ok := strings.Cut(lines.Text(), "graphql="); ok {
			url, _, _ := strings.Cut(rest, "/graphql")
			go func() { _, _ = io.Copy(io.Discard, stderr) }()
			return cmd, url
		}
	}
	_ = cmd.Process.Kill()
	t.Fatalf("the server did not start: %s", output.String())
	return nil, ""
}

// A jobRun identifies the run that one event of the test reports. Each event has a job of its own.
type jobRun struct{ job, run string }

// runEvent returns the n-th event: its run, and its body.
func runEvent(n int) (jobRun, string) {
	r := jobRun{job: fmt.Sprintf("job_%d", n), run: fmt.Sprintf("00000000-0000-4000-8000-%012d", n)}
	return r, fmt.Sprintf(`{"eventType":"COMPLETE","eventTime":"2026-03-01T00:00:00Z","run":{"runId":%q},"job":{"namespace":"kill","name":%q},
"inputs":[{"namespace":"db","name":"t%d"},{"namespace":"db","name":"hub"}],
"outputs":[{"namespace":"db","name":"t%d","facets":{"columnLineage":{"fields":{"x":{"inputFields":[{"namespace":"db","name":"t%d","field":"x","transformations":[{"type":"DIRECT","subtype":"IDENTITY"}]}]}}}}}]}`,
		r.run, r.job, n%97, (n+1)%97, n%97)
}

func TestKilledServers(t *testing.T) {
	killServers(t, longtest.Sizes(50, 8, 3), "")
}

func TestKilledServersWithNebulaGraph(t *testing.T) {
	nebula := startNebula(t)
	killServers(t, longtest.Sizes(5, 2, 1), "nebula://"+nebula.Addr()+"/killed")
}

// killServers repeatedly kills a server while clients send events, and then checks that every acknowledged event was
// applied exactly once.
func killServers(t *testing.T, rounds int, store string) {
	t.Helper()
	data := t.TempDir()
	random := rand.New(rand.NewPCG(1, 2))
	var mu sync.Mutex // guards random, acked, sent and n
	var acked []jobRun
	sent, n := 0, 0
	for round := range rounds {
		cmd, url := startServer(t, data, store)
		ctx, cancel := context.WithCancel(context.Background())
		var clients sync.WaitGroup
		for range 4 {
			clients.Go(func() {
				for ctx.Err() == nil {
					mu.Lock()
					size := 1 + random.IntN(20)
					var events []jobRun
					var bodies []string
					for range size {
						a, body := runEvent(n)
						n++
						events, bodies = append(events, a), append(bodies, body)
					}
					sent += size
					mu.Unlock()
					res, err := http.Post(url+"/api/v1/lineage/batch", "application/json", bytes.NewBufferString("["+strings.Join(bodies, ",")+"]"))
					if err != nil {
						return
					}
					_, err = io.Copy(io.Discard, res.Body)
					_ = res.Body.Close()
					if err == nil && res.StatusCode == http.StatusOK {
						mu.Lock()
						acked = append(acked, events...)
						mu.Unlock()
					}
				}
			})
		}
		mu.Lock()
		uptime := time.Duration(10+random.IntN(190)) * time.Millisecond
		mu.Unlock()
		time.Sleep(uptime)
		if err := cmd.Process.Kill(); err != nil {
			t.Fatalf("round %d: %v", round, err)
		}
		_ = cmd.Wait() // the error is that it was killed
		cancel()
		clients.Wait()
	}
	checkKilled(t, data, store, acked)
	t.Logf("%d rounds, %d events sent, %d acknowledged", rounds, sent, len(acked))
}

// checkKilled opens the data of the killed servers, waits until everything is applied, and looks for the acknowledged
// events.
func checkKilled(t *testing.T, data, store string, acked []jobRun) {
	t.Helper()
	cmd, url := startServer(t, data, store)
	// A request times out if applying the log takes too long.
	status := http.StatusGatewayTimeout
	for range 20 {
		res, err := http.Post(url+"/api/v1/lineage/batch?wait=applied", "application/json", strings.NewReader("[]"))
		if err != nil {
			t.Fatal(err)
		}
		_ = res.Body.Close()
		if status = res.StatusCode; status != http.StatusGatewayTimeout {
			break
		}
	}
	if status != http.StatusOK {
		t.Fatalf("waiting until all events are applied: status %d", status)
	}
	if err := cmd.Process.Signal(os.Interrupt); err != nil {
		t.Fatal(err)
	}
	if err := cmd.Wait(); err != nil {
		t.Fatalf("the last server did not stop cleanly: %v", err)
	}
	eventLog, err := log.Open(filepath.Join(data, "log"), log.Options{})
	if err != nil {
		t.Fatal(err)
	}
	dead, err := eventLog.DeadLetters("", 10)
	if err != nil || len(dead) > 0 {
		t.Errorf("dead letters: %+v, %v", dead, err)
	}
	if err := eventLog.Close(); err != nil {
		t.Fatal(err)
	}
	checkAcknowledged(t, data, store, acked)
}

// checkAcknowledged opens the graph of a stopped server and looks for the acknowledged events.
func checkAcknowledged(t *testing.T, data, storeURL string, acked []jobRun) {
	t.Helper()
	c := server.DefaultRegionConfig()
	c.Data, c.Store = data, storeURL
	store, _, err := server.OpenStore(t.Context(), &c, slog.New(slog.DiscardHandler))
	if err != nil {
		t.Fatal(err)
	}
	defer func() {
		if err := store.Close(); err != nil {
			t.Error(err)
		}
	}()
	ctx := context.Background()
	runs := map[jobRun]int{}
	records := 0
	for r, err := range store.Contributions(ctx, graph.Key{}) {
		if err != nil {
			t.Fatal(err)
		}
		records++
		for _, run := range r.Runs {
			runs[jobRun{r.Subject.Name, run.ID}]++
			if len(run.Parts) != 1 {
				t.Errorf("run %s has %d parts, want 1", run.ID, len(run.Parts))
			}
		}
	}
	wrong := 0
	for _, a := range acked {
		if runs[a] != 1 {
			wrong++
		}
	}
	if wrong > 0 || len(acked) == 0 {
		t.Errorf("%d of %d acknowledged events were lost or applied twice", wrong, len(acked))
	}
	// Each event makes one revision, so a second one would mean that an event was applied twice.
	mark, err := store.Applied(ctx)
	if err != nil {
		t.Fatal(err)
	}
	if int(mark.Revision) != records {
		t.Errorf("%d revisions for %d events, want one for each", mark.Revision, records)
	}
	model, err := graphtest.Rebuild(ctx, store, "local")
	if err != nil {
		t.Fatal(err)
	}
	if err := graphtest.CompareFlows(ctx, store, model); err != nil {
		t.Error(err)
	}
}
