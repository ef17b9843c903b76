//go:build unix

package main

import (
	"context"
	"crypto/tls"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"math/rand/v2"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"testing"

	"headwater/demo"
	"headwater/graph/nebula"
	"headwater/internal/longtest"
	"headwater/internal/nebulatest"
	"headwater/server"
)

func TestEmptyFolderTakesOverTheSpace(t *testing.T) {
	t.Parallel()
	store := spaceForTest(t)
	former := openRegion(t, regionConfig(t.TempDir(), store))
	former.fill(t)
	c := regionConfig(t.TempDir(), store)
	if _, err := server.OpenRegion(t.Context(), c, slog.New(slog.DiscardHandler)); err == nil || !strings.Contains(err.Error(), "--take-over") {
		t.Fatalf("without the flag: %v", err)
	}
	post(t, former.url, "[]")
	c.TakeOver = true
	openRegion(t, c).wantFilled(t)
	eventually(t, "the former writer stops", func() bool { return (&member{url: former.url}).get("/healthz") == "" })
	if err := former.stop(); !errors.Is(err, nebula.ErrFenced) {
		t.Errorf("the former writer ended with %v", err)
	}
}

// While events arrive, the primary is killed and its folder deleted. Its standby takes over with the log, and rebuilds the rest from
// the space.
func TestDeletedFoldersWithStandby(t *testing.T) {
	t.Parallel()
	addresses, err := demo.FreeAddresses(5)
	if err != nil {
		t.Fatal(err)
	}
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
		return run(t.Context(), []string{"admin", "--server", g.url, "region", "set", "eu", primary.address}, io.Discard, io.Discard) == 0
	})

	l := &ledger{t: t, gateway: client{server: g.url}}
	var clients sync.WaitGroup
	defer clients.Wait()
	ctx, cancel := context.WithCancel(t.Context())
	defer cancel()
	for producer := range 4 {
		clients.Go(func() { l.produce(ctx, producer, machines) })
	}
	random := rand.New(rand.NewPCG(1, 2))
	for term, rounds := 1, longtest.Size(10, 2); !t.Failed(); term++ {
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

func TestTLSToNebulaGraph(t *testing.T) {
	t.Parallel()
	files := certificates(t)
	pair, err := tls.LoadX509KeyPair(files.Cert, files.Key)
	if err != nil {
		t.Fatal(err)
	}
	graphd, err := nebulatest.Start(nebulatest.Options{TLS: &tls.Config{Certificates: []tls.Certificate{pair}, ClientAuth: tls.RequireAnyClientCert}})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(graphd.Close)
	c := regionConfig(t.TempDir(), "nebula://"+graphd.Addr()+"/space")
	c.StoreCA, c.StoreCert, c.StoreKey = certificates(t).CA, files.Cert, files.Key
	if _, err := server.OpenRegion(t.Context(), c, slog.New(slog.DiscardHandler)); err == nil || !strings.Contains(err.Error(), "unknown authority") {
		t.Fatalf("with another CA: %v", err)
	}
	c.StoreCA = files.CA
	post(t, openRegion(t, c).url, "["+copyEvent("load", "raw.a", "dm.c")+"]")
}
