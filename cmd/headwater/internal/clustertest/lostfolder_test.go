package clustertest

import (
	"context"
	"fmt"
	"math/rand/v2"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"testing"

	"headwater/internal/testkit/freeport"
	"headwater/internal/testkit/longtest"

	"headwater/internal/testkit/servertest"
)

// While events arrive, the primary is killed and its folder deleted. Its standby takes over with the log, and rebuilds the rest from
// the space.
func TestDeletedFoldersWithStandby(t *testing.T) {
	t.Parallel()
	addresses := freeport.Addresses(t, 5)
	dir, store := t.TempDir(), " --init --store "+spaceForTest(t)
	var machines []*machine
	for i := range 3 {
		machines = append(machines, &machine{address: addresses[i], dir: filepath.Join(dir, fmt.Sprint("eu", i))})
	}
	primary, standbys := machines[0], []*machine{machines[1], machines[2]}
	primary.run(t, "region"+store)
	primary.awaitOutput(t, "msg=serving")
	for _, s := range standbys {
		s.run(t, "standby --of "+primary.address)
	}
	g := &member{name: "g1", url: "http://" + addresses[3],
		args: fmt.Sprintf("gateway --listen %s --raft %s --data %s", addresses[3], addresses[4], filepath.Join(dir, "g1"))}
	g.start(t)
	t.Cleanup(func() { g.kill(t) })
	eventually(t, "the region is in the catalog", func() bool {
		return servertest.Command(t, "admin", "--server", g.url, "region", "set", "eu", primary.address).Run() == nil
	})

	l := &ledger{t: t, gateway: g.url}
	var clients sync.WaitGroup
	defer clients.Wait()
	ctx, cancel := context.WithCancel(t.Context())
	defer cancel()
	for producer := range 4 {
		clients.Go(func() { l.produce(ctx, producer, machines) })
	}
	random := rand.New(rand.NewPCG(1, 2))
	for term, rounds := 1, longtest.Sizes(10, 2, 1); !t.Failed(); term++ {
		primary.await(t, "two standbys follow", func() bool {
			return strings.Contains((&member{url: "http://" + primary.address}).get("/metrics"), "\nheadwater_standbys 2\n")
		})
		want := l.count() + 10 + random.IntN(50)
		primary.await(t, "the gateway has all acknowledged events", func() bool {
			got, _ := l.read(ctx)
			return got >= want
		})
		if term > rounds {
			break
		}
		old, chosen := primary, random.IntN(2)
		_ = old.process.Kill()
		<-old.exited
		if err := os.RemoveAll(old.dir); err != nil {
			t.Fatal(err)
		}
		primary, standbys[chosen] = standbys[chosen], old
		primary.term.Store(int64(term))
		primary.run(t, "takeover"+store)
		primary.awaitOutput(t, "msg=serving")
		old.run(t, "standby --of "+primary.address)
	}
	t.Logf("%d folders deleted, %d events acknowledged", len(l.ends), l.count())
}
