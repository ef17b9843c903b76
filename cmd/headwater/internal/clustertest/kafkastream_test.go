package clustertest

import (
	"fmt"
	"math/rand/v2"
	"strings"
	"sync"
	"testing"
	"time"

	"headwater/demo"
	"headwater/internal/testkit/kafkatest"
	"headwater/internal/testkit/longtest"
	"headwater/server"
)

// A crossing is a table of the region us that a job in eu reads. Gateways learn that from eu's change stream.
type crossing struct {
	number int
	since  time.Time
}

// A crossingsTest reports crossings and queries them.
type crossingsTest struct {
	us, eu   string
	gateways []string

	mu             sync.Mutex // guards the fields below
	known          []crossing
	complete, gaps int
	short          []string
}

// report reports n more crossings, and returns once both regions have applied them.
func (c *crossingsTest) report(t *testing.T, n int) {
	t.Helper()
	c.mu.Lock()
	first := len(c.known)
	c.mu.Unlock()
	var us, eu []string
	for i := range n {
		job := func(region, reads, writes string) string {
			return fmt.Sprintf(`{"eventType":"COMPLETE","eventTime":"2026-03-01T00:00:00Z","run":{"runId":"00000000-0000-4000-8000-%012d"},"job":{"namespace":"jobs-%s","name":"copy%[1]d"},
"inputs":[{"namespace":%[3]q,"name":"t%[1]d"}],"outputs":[{"namespace":%[4]q,"name":"t%[1]d"}]}`, first+i, region, reads, writes)
		}
		us, eu = append(us, job("us", "shop", "lake")), append(eu, job("eu", "lake", "mart"))
	}
	post(t, c.us, "["+strings.Join(us, ",")+"]")
	post(t, c.eu, "["+strings.Join(eu, ",")+"]")
	c.mu.Lock()
	defer c.mu.Unlock()
	for i := range n {
		c.known = append(c.known, crossing{first + i, time.Now()})
	}
}

// settled is how long a gateway may need until it has a crossing, or takes the region for lost: the lease, and as much
// again for a busy machine.
const settled = 2 * time.Second

// query queries a random crossing at a random gateway. The answer must be complete or have a gap.
func (c *crossingsTest) query(t *testing.T) (complete bool) {
	t.Helper()
	c.mu.Lock()
	n := len(c.known)
	for n > 0 && time.Since(c.known[n-1].since) < settled {
		n--
	}
	c.mu.Unlock()
	if n == 0 {
		return false
	}
	// Half of the queries are about the newest.
	number := rand.IntN(n)
	if number%2 == 0 {
		number = n - 1 - number%min(n, 100)
	}
	g := rand.IntN(len(c.gateways))
	var a struct {
		Lineage struct {
			Complete bool
			Gaps     []struct{ Region, Reason string }
			Nodes    []struct{ Node struct{ Namespace string } }
		}
	}
	began := time.Now()
	code := ask(t, c.gateways[g], fmt.Sprintf(`{ lineage(of: {namespace: "lake", name: "t%d"}, direction: DOWNSTREAM) { complete gaps { region reason } nodes { node { namespace } } } }`, number), nil, &a)
	c.mu.Lock()
	defer c.mu.Unlock()
	switch {
	case code != "" || !a.Lineage.Complete && len(a.Lineage.Gaps) > 0:
		c.gaps++
	case len(a.Lineage.Nodes) != 2:
		c.short = append(c.short, fmt.Sprintf("g%d, table %d, reported %s before: %+v", g+1, number, began.Sub(c.known[number].since).Round(time.Millisecond), a.Lineage))
	default:
		c.complete++
		return true
	}
	return false
}

// TestAnswersWhileKafkaRestarts checks that gateways that follow regions over Kafka give complete answers while it is
// down, and none that is short without a gap.
func TestAnswersWhileKafkaRestarts(t *testing.T) {
	t.Parallel()
	b := kafkatest.Start(t)
	c := &crossingsTest{}
	for name, url := range map[string]*string{"us": &c.us, "eu": &c.eu} {
		*url = serveForTest(t, func(o *server.RegionConfig) { o.ServeGateways, o.Region, o.Kafka = true, name, b.Address })
	}
	cluster, err := demo.OpenGateways(t.Context(), demo.GatewayOptions{Dir: t.TempDir(), Kafka: b.Address, Cache: true,
		Regions: map[string]string{"us": strings.TrimPrefix(c.us, "http://"), "eu": strings.TrimPrefix(c.eu, "http://")},
		Owners:  map[string]string{"shop": "us", "lake": "us", "mart": "eu"}})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		if err := cluster.Close(); err != nil {
			t.Error(err)
		}
	})
	for _, g := range cluster.Gateways {
		c.gateways = append(c.gateways, g.URL())
	}
	c.report(t, 10)
	eventually(t, "an answer is complete", func() bool { return c.query(t) })
	stop := make(chan struct{})
	var clients sync.WaitGroup
	for range 3 {
		clients.Go(func() {
			for {
				select {
				case <-stop:
					return
				case <-time.After(time.Duration(longtest.Sizes(5, 5, 25)) * time.Millisecond):
					c.query(t)
				}
			}
		})
	}
	allComplete := func() bool {
		for range 10 {
			if !c.query(t) {
				return false
			}
		}
		return true
	}
	// Without pauses, producers take all the processor time that there is.
	pause := time.Duration(longtest.Sizes(0, 0, 1)) * time.Second
	for range longtest.Size(5, 1) {
		b.Kill()
		for began := time.Now(); time.Since(began) < 2*settled; {
			c.report(t, 500) // the stream has much to catch up with
			time.Sleep(pause)
		}
		eventually(t, "answers are complete while Kafka is down", allComplete)
		if err := b.Restart(); err != nil {
			t.Fatal(err)
		}
		for began := time.Now(); time.Since(began) < settled; {
			c.report(t, 10)
			time.Sleep(pause / 10)
		}
		eventually(t, "answers are complete after the restart", allComplete)
	}
	close(stop)
	clients.Wait()
	t.Logf("%d crossings; %d answers were complete, %d had gaps, %d were short without one", len(c.known), c.complete, c.gaps, len(c.short))
	for _, a := range c.short[:min(5, len(c.short))] {
		t.Errorf("a short answer without a gap: %s", a)
	}
}
