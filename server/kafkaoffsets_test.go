package server

import (
	"bytes"
	"errors"
	"fmt"
	"log/slog"
	"math/rand/v2"
	"net/http"
	"net/http/httptest"
	"sync"
	"time"

	"github.com/twmb/franz-go/pkg/kadm"
	"github.com/twmb/franz-go/pkg/kgo"

	"headwater/graph"
	"headwater/internal/testkit/longtest"
)

func (r *kafkaRegion) backUp() []byte {
	w := httptest.NewRecorder()
	r.region.serveBackup(w, httptest.NewRequest(http.MethodGet, "/api/v1/backup", nil))
	return w.Body.Bytes()
}

// restore replaces the region by one from an archive.
func (r *kafkaRegion) restore(archive []byte) {
	r.stop()
	r.config.Data = r.t.TempDir()
	_, err := Restore(r.t.Context(), RestoreConfig{r.config}, bytes.NewReader(archive), slog.New(slog.DiscardHandler))
	r.check(err)
	r.start()
}

// grow gives the topics of a stopped region a number of partitions.
func (r *kafkaRegion) grow(partitions int32) {
	grown, err := r.admin().UpdatePartitions(r.t.Context(), int(partitions), r.events, r.traces)
	r.check(errors.Join(err, grown.Error()))
	for _, topic := range []string{r.events, r.traces} {
		r.await("the partitions exist", func() bool {
			ends, err := r.admin().ListEndOffsets(r.t.Context(), topic)
			return err == nil && ends.Error() == nil && len(ends[topic]) == int(partitions)
		})
	}
}

func (r *kafkaRegion) wantJobs(want int) {
	r.t.Helper()
	r.await(fmt.Sprint("the graph has ", want, " jobs"), func() bool {
		jobs := 0
		for record, err := range r.region.Store.Contributions(r.t.Context(), graph.Key{}) {
			r.check(err)
			if record.Subject.Namespace == "jobs" && record.Origin == "openlineage" {
				jobs++
			}
		}
		return jobs == want
	})
}

// testRandomRestores backs up and restores while producers send. Each round uses a partition that was empty before.
func testRandomRestores(r *kafkaRegion) {
	const producers, perProducer = 2, 10
	rounds, random := longtest.Size(20, 2), rand.New(rand.NewPCG(1, 2))
	r.stop()
	r.grow(int32(rounds + 2))
	r.start()
	client, jobs := r.client(), 1

	// underLoad calls f once a random number of the producers' events have been sent.
	underLoad := func(partitions int32, f func()) {
		var sending sync.WaitGroup
		defer sending.Wait()
		sent := make(chan struct{}, producers*perProducer)
		for range producers {
			records := make([]*kgo.Record, perProducer)
			for i := range records {
				jobs++
				event := eventOf(fmt.Sprintf("j%dx", jobs), fmt.Sprint("a", jobs), fmt.Sprint("b", jobs))
				records[i] = &kgo.Record{Topic: r.events, Partition: random.Int32N(partitions), Value: []byte(event)}
			}
			sending.Go(func() {
				for _, record := range records {
					if err := client.ProduceSync(r.t.Context(), record).FirstErr(); err != nil {
						r.t.Error(err)
					}
					sent <- struct{}{}
				}
			})
		}
		for range random.IntN(cap(sent)) {
			<-sent
		}
		f()
	}

	var archives [][]byte
	for round := range int32(rounds) {
		underLoad(round+2, func() { archives = append(archives, r.backUp()) })
		underLoad(round+3, func() {})
		r.wantJobs(jobs)
		underLoad(round+3, func() { r.restore(archives[random.IntN(len(archives))]) })
		r.wantJobs(jobs)
	}
	r.t.Logf("%d restores, %d events", rounds, jobs)
}

func testNewFolder(r *kafkaRegion) {
	r.stop()
	r.config.Data = r.t.TempDir()
	r.start()
	r.wantJobs(1)
}

// testResetAppliesOnce resets the group to the end of a partition, which then stays quiet.
func testResetAppliesOnce(r *kafkaRegion) {
	archive := r.backUp()
	r.produce(r.events, 0, []byte(eventOf("second", "c", "d")))
	r.wantJobs(2)
	r.stop()
	admin, group := r.admin(), "headwater-"+r.config.Region+"-"+r.events
	r.check(admin.CommitAllOffsets(r.t.Context(), group, offsetIn(r.events, 2)))
	r.start()
	r.await("the region has committed", func() bool {
		committed, _ := admin.FetchOffsets(r.t.Context(), group)
		return committed[r.events][0].Metadata != ""
	})
	r.restore(archive)
	r.wantJobs(2)
}

func testQuietPartition(r *kafkaRegion) {
	r.stop()
	r.grow(2)
	r.send(0, 1)
	r.start()
	r.wantRead(1)
	r.stop()
	r.grow(3)
	r.send(1, 1)
	r.send(2, 1)
	r.start()
	r.wantRead(2)
}

// testSpansInMemory restores what a crash would leave while a span waits for the rest of its trace.
func testSpansInMemory(r *kafkaRegion) {
	r.check(r.region.Traces.Flush(r.t.Context()))
	r.produce(r.traces, 0, r.span("waiting"))
	r.wantMetric("headwater_trace_spans_total", 2)
	r.region.Traces.AddLog([]byte(`{"service": "desk", "task": "tidy"}`), time.Now())
	r.check(r.region.Traces.Report(r.t.Context()))
	r.restore(r.backUp())
	r.wantMetric("headwater_trace_spans_total", 1)
}

// testOnlyGroupOffsets starts without positions for traces, as after an upgrade.
func testOnlyGroupOffsets(r *kafkaRegion) {
	r.stop()
	r.grow(2)
	r.send(0, 2)
	r.send(1, 4)
	r.config.Data = r.t.TempDir()
	r.start()
	r.wantMetric("headwater_trace_spans_total", 6)
}

func testCompaction(r *kafkaRegion) {
	r.stop()
	altered, err := r.admin().AlterTopicConfigs(r.t.Context(), []kadm.AlterConfig{
		{Name: "cleanup.policy", Value: new("compact")}, {Name: "min.cleanable.dirty.ratio", Value: new("0")},
	}, r.events)
	r.check(err)
	r.check(altered[0].Err)

	// Only the last message of a key stays, once a message that is weeks newer has closed their segment.
	const tasks = 5
	client := r.client()
	for i := range tasks + 1 {
		record := &kgo.Record{Topic: r.events, Key: []byte("dag"), Value: []byte(eventOf("task", "c", "d"))}
		if i == tasks {
			record.Timestamp = time.Now().AddDate(0, 1, 0)
		}
		r.check(client.ProduceSync(r.t.Context(), record).FirstErr())
	}
	r.await("the topic is compacted", func() bool {
		reader, err := r.cluster.Client(kgo.ConsumeTopics(r.events))
		r.check(err)
		defer reader.Close()
		first := reader.PollRecords(r.t.Context(), 1).Records()
		return len(first) > 0 && first[0].Offset == tasks
	})
	r.start()
	r.wantMetric("headwater_kafka_messages_skipped_total", tasks-1)
	r.wantLog("compacted messages", r.events)
}

func testTombstones(r *kafkaRegion) {
	r.produce(r.events, 0, nil)
	r.produce(r.events, 0, []byte(eventOf("second", "c", "d")))
	r.wantJobs(2)
	if dead := r.region.Node.Stats.Dead.Load(); dead != 0 {
		r.t.Errorf("%d dead letters", dead)
	}
}
