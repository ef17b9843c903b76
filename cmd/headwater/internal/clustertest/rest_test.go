package clustertest

import (
	"fmt"
	"io"
	"math/rand/v2"
	"net/http"
	"testing"
	"time"

	"headwater/internal/testkit/longtest"
)

func mustSettle(t *testing.T, base string, event int) {
	t.Helper()
	client := http.Client{Timeout: time.Minute}
	res, err := client.Get(base + "/graphql?wait=settled&query=%7B__typename%7D")
	if err != nil {
		t.Fatalf("after event %d: %v", event, err)
	}
	defer res.Body.Close()
	body, _ := io.ReadAll(res.Body)
	if res.StatusCode != http.StatusOK {
		t.Fatalf("after event %d: %s", event, body)
	}
}

// Conclusions change the aliases and drops that others rest on. They must not undo each other for ever.
func TestConclusionsComeToRest(t *testing.T) {
	for seed := range uint64(longtest.Size(40, 6)) {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			base, random := serveForTest(t), rand.New(rand.NewPCG(seed, 1))
			for n := range longtest.Size(100, 50) {
				post(t, base, randomEvent(random, n))
				mustSettle(t, base, n)
			}
		})
	}
}

func TestConclusionsComeToRestAcrossRegions(t *testing.T) {
	for seed := range uint64(longtest.Size(8, 1)) {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			c := startFeedCluster(t)
			c.random = rand.New(rand.NewPCG(seed, 2))
			for range longtest.Size(25, 12) {
				c.send(t, 4, c.regions...)
				mustSettle(t, c.gateways[0].url, c.sent)
			}
		})
	}
}
