//go:build unix

package clustertest

import (
	"context"
	"fmt"
	"strings"
	"sync"
	"syscall"
	"testing"
	"time"
)

// produceWithoutRetries sends events to a copy until stop is called. Any that is not acknowledged fails the test.
func (s *site) produceWithoutRetries(m *machine, name string) (stop func()) {
	ctx, cancel := context.WithCancel(s.t.Context())
	var running sync.WaitGroup
	running.Go(func() {
		for i := 0; ctx.Err() == nil; i++ {
			table := fmt.Sprint(name, "_", i)
			event := fmt.Sprintf(`{"eventTime": %q, "job": {"namespace": "jobs", "name": %q},
				"inputs": [{"namespace": "db", "name": "hub"}], "outputs": [{"namespace": "db", "name": %[2]q}]}`,
				time.Now().Format(time.RFC3339), table)
			var answer struct{ Receipt string }
			if err := send(context.Background(), "http://"+m.address+"/api/v1/lineage", event, &answer); err != nil {
				s.t.Errorf("%s at %s: %v", table, m.address, err)
			} else {
				s.noteReceipt(table, answer.Receipt, false)
			}
			time.Sleep(20 * time.Millisecond)
		}
	})
	stop = func() {
		cancel()
		running.Wait()
	}
	s.t.Cleanup(stop)
	return stop
}

// awaitHandoverReady returns the primary once it could hand over.
func (s *site) awaitHandoverReady() *machine {
	primary := s.copies[s.settle()]
	for _, m := range s.copies {
		s.await("a takeover would work", func() bool {
			return strings.HasPrefix((&member{url: "http://" + m.address}).get("/readyz?for=failover"), "ok")
		})
	}
	return primary
}

func TestHandoverFailsNoRequest(t *testing.T) {
	t.Parallel()
	s := startSiteWith(t, time.Hour) // only a handover can replace the primary
	t.Cleanup(func() {
		for _, m := range s.copies {
			if t.Failed() {
				t.Logf("%s:\n%s", m.address, m.output())
			}
		}
	})
	for round := range 2 {
		primary := s.awaitHandoverReady()
		stops := map[*machine]func(){}
		for i, m := range s.copies {
			stops[m] = s.produceWithoutRetries(m, fmt.Sprintf("t%d_%d", round, i))
		}
		s.awaitIntake()

		began := time.Now()
		_ = primary.process.Signal(syscall.SIGTERM)
		primary.awaitOutput(t, "handed over")
		stops[primary]()
		s.awaitIntake()
		t.Logf("intake was back after %s", time.Since(began).Round(100*time.Millisecond))
		<-primary.exited
		s.logs.WriteString(primary.output())
		s.start(primary)
		for _, stop := range stops {
			stop()
		}
	}
	if terms := s.verify(); terms != 2 {
		t.Errorf("%d takeovers, want 2", terms)
	}
}

func TestPrimaryWithFullDiskIsReplaced(t *testing.T) {
	t.Parallel()
	s := startSiteWith(t, time.Hour)
	primary := s.awaitHandoverReady()
	stop := s.produceWithoutRetries(primary, "before")
	s.awaitIntake()
	stop()

	// The first copy is the primary, and only the last one has room.
	full := "region --min-free 1000000GiB --failover-after 1h --failover " + strings.Join(s.listed, ",")
	s.kill(s.copies[1])
	s.copies[1].run(t, full)
	s.kill(primary)
	primary.run(t, full)
	primary.awaitOutput(t, "handed over")
	stop = s.produceWithoutRetries(primary, "after")
	s.awaitIntake()
	stop()
	if terms := s.verify(); terms != 1 || s.settle() != 2 {
		t.Errorf("copy %d is the primary after %d takeovers, want copy 2 after one", s.settle(), terms)
	}
}
