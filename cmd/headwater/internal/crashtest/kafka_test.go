package crashtest

import (
	"flag"
	"math/rand/v2"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/twmb/franz-go/pkg/kgo"

	"headwater/broker"
	"headwater/internal/testkit/kafkatest"
	"headwater/internal/testkit/longtest"
	"headwater/region/log"
)

// TestKilledWhileReadingKafka also takes larger numbers, like -kafka.events 200000.
var kafkaEvents = flag.Int("kafka.events", longtest.Sizes(20_000, 10_000, 3000), "how many events go through Kafka")

// poisonEvery is how often a message in Kafka is no event.
const poisonEvery = 500

// produceEvents writes n messages to a new topic, keyed as OpenLineage's clients do, and returns the events among them.
func produceEvents(t *testing.T, b *kafkatest.Broker, topic string, n int) (events []jobRun) {
	t.Helper()
	cluster := broker.Cluster{Addresses: []string{b.Address}}
	if err := cluster.EnsureTopic(t.Context(), broker.Topic{Name: topic, Partitions: 6}); err != nil {
		t.Fatal(err)
	}
	client, err := cluster.Client(kgo.DefaultProduceTopic(topic))
	if err != nil {
		t.Fatal(err)
	}
	defer client.Close()
	for i := range n {
		event, body := runEvent(i)
		if i%poisonEvery == 0 {
			body = body[:len(body)/2]
		} else {
			events = append(events, event)
		}
		client.Produce(t.Context(), &kgo.Record{Key: []byte("run:kill/" + event.job), Value: []byte(body)}, func(_ *kgo.Record, err error) {
			if err != nil {
				t.Error(err)
			}
		})
	}
	if err := client.Flush(t.Context()); err != nil {
		t.Fatal(err)
	}
	return events
}

// TestKilledWhileReadingKafka repeatedly kills a server that reads events from Kafka, and then checks that each message was
// accepted exactly once.
func TestKilledWhileReadingKafka(t *testing.T) {
	b := kafkatest.Start(t)
	n := *kafkaEvents
	events := produceEvents(t, b, "lineage", n)
	data := t.TempDir()
	random := rand.New(rand.NewPCG(3, 4))
	began, kills, position := time.Now(), 0, 0
	for position <= n {
		cmd, url := startServer(t, data, "", "--from-kafka", b.Address+"/lineage")
		for until := position + 1 + random.IntN(min(8000, n*4/5)); position < min(until, n+1); time.Sleep(5 * time.Millisecond) {
			position = metric(t, url, "headwater_log_position")
		}
		time.Sleep(time.Duration(random.IntN(100)) * time.Millisecond)
		if err := cmd.Process.Kill(); err != nil {
			t.Fatal(err)
		}
		_ = cmd.Wait() // the error is that it was killed
		kills++
	}
	t.Logf("%d messages in %s, with %d kills", n, time.Since(began).Round(time.Millisecond), kills)
	cmd, url := startServer(t, data, "", "--from-kafka", b.Address+"/lineage")
	eventually(t, "all events are applied", func() bool {
		res, err := http.Post(url+"/api/v1/lineage/batch?wait=applied", "application/json", strings.NewReader("[]"))
		if err != nil {
			t.Fatal(err)
		}
		_ = res.Body.Close()
		return res.StatusCode == http.StatusOK
	})
	for metric(t, url, `headwater_kafka_lag{brokers="`+b.Address+`",topic="lineage"}`) != 0 {
		time.Sleep(50 * time.Millisecond)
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
	// The first entry has the offsets at which the partitions begin, and each message has one more.
	if _, last := eventLog.Bounds(); int(last) != n+1 {
		t.Errorf("the log has %d entries for %d messages", last, n)
	}
	dead, err := eventLog.DeadLetters("", n)
	if want := (n + poisonEvery - 1) / poisonEvery; err != nil || len(dead) != want {
		t.Errorf("%d dead letters, %v, want %d", len(dead), err, want)
	}
	for _, d := range dead {
		if !strings.HasPrefix(d.Source, "Kafka topic lineage, partition ") || !strings.Contains(d.Reason, "truncated") {
			t.Errorf("dead letter of %q: %q", d.Source, d.Reason)
		}
	}
	if err := eventLog.Close(); err != nil {
		t.Fatal(err)
	}
	checkAcknowledged(t, data, "", events)
}
