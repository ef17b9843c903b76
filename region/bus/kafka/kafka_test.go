package kafka

import (
	"context"
	"errors"
	"fmt"
	"os"
	"sync/atomic"
	"testing"
	"time"

	"github.com/twmb/franz-go/pkg/kadm"
	"github.com/twmb/franz-go/pkg/kfake"
	"go.uber.org/goleak"

	"headwater/broker"
	"headwater/internal/testkit/bustest"
	"headwater/internal/testkit/graphtest"
	"headwater/internal/testkit/kafkatest"
	"headwater/region/bus"
	"headwater/region/bus/embedded"
)

// The tests run against Apache Kafka, or without Java and Maven against a fake of it. testedBroker is nil then, and
// whyFake says what is missing.
var (
	testedBroker *kafkatest.Broker
	whyFake      error
)

func TestMain(m *testing.M) {
	testedBroker, whyFake = kafkatest.Open()
	code := m.Run()
	if testedBroker != nil {
		testedBroker.Close()
	}
	if err := goleak.Find(); err != nil && code == 0 {
		fmt.Fprintln(os.Stderr, err)
		code = 1
	}
	os.Exit(code)
}

// TestApacheKafka says whether the others have tested Apache Kafka.
func TestApacheKafka(t *testing.T) {
	if whyFake != nil {
		kafkatest.Unavailable(t, whyFake)
	}
}

var topics atomic.Int64

// open returns a cluster with a new topic of two partitions, and options for the second.
func open(t testing.TB) Options {
	t.Helper()
	o := Options{Topic: fmt.Sprintf("headwater-test-%d", topics.Add(1)), Replicas: 1, Partition: 1, Region: "eu"}
	if testedBroker != nil {
		o.Cluster.Addresses = []string{testedBroker.Address}
	} else {
		c, err := kfake.NewCluster(kfake.NumBrokers(1))
		if err != nil {
			t.Fatal(err)
		}
		t.Cleanup(c.Close)
		o.Cluster.Addresses = c.ListenAddrs()
	}
	if err := o.Cluster.EnsureTopic(t.Context(), broker.Topic{Name: o.Topic, Partitions: 2, Replicas: 1}); err != nil {
		t.Fatal(err)
	}
	return o
}

// administrate calls do with a client for the cluster.
func administrate(t testing.TB, c *broker.Cluster, do func(context.Context, *kadm.Client) error) {
	t.Helper()
	client, err := c.Client()
	if err != nil {
		t.Fatal(err)
	}
	defer client.Close()
	ctx, cancel := context.WithTimeout(context.Background(), 20*time.Second)
	defer cancel()
	if err := do(ctx, kadm.NewClient(client)); err != nil {
		t.Fatal(err)
	}
}

// A runningPublisher publishes the stream of a region until that restarts.
type runningPublisher struct {
	options Options
	stop    context.CancelFunc
	done    chan error
}

func publish(r *bustest.Region, o Options) *runningPublisher {
	p := &runningPublisher{options: o, done: make(chan error, 1)}
	var ctx context.Context
	ctx, p.stop = context.WithCancel(r.Context())
	from := embedded.New(embedded.Options{Store: r.Store(), Head: r.Head})
	go func() { p.done <- (&Publisher{Options: o, From: from}).Run(ctx) }()
	return p
}

// shutdown stops the publisher and waits until it has ended.
func (p *runningPublisher) shutdown(t testing.TB) {
	t.Helper()
	p.stop()
	if err := <-p.done; !errors.Is(err, context.Canceled) {
		t.Errorf("Publisher.Run returned %v", err)
	}
}

func (p *runningPublisher) stream(r *bustest.Region) bus.Stream {
	return &Stream{Options: p.options, From: embedded.New(embedded.Options{Store: r.Store(), Head: r.Head})}
}

func TestStream(t *testing.T) {
	published := map[*bustest.Region]*runningPublisher{}
	bustest.Run(t, bustest.Harness{
		MaxHistories: 10,
		Store:        func(testing.TB) bustest.Store { return graphtest.NewModel("eu") },
		Serve: func(t testing.TB, r *bustest.Region) bus.Stream {
			p := published[r]
			if p == nil {
				p = &runningPublisher{options: open(t)}
				t.Cleanup(func() { published[r].shutdown(t) })
			} else {
				p.shutdown(t)
			}
			p = publish(r, p.options)
			published[r] = p
			return p.stream(r)
		},
	})
}
