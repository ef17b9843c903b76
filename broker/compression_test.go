package broker

import (
	"strings"
	"testing"

	"github.com/twmb/franz-go/pkg/kgo"

	"headwater/internal/testkit/kafkatest"
)

func TestMessagesHaveTheChosenCodec(t *testing.T) {
	if err := new(Compression).Set("brotli"); err == nil {
		t.Error("an unknown codec is accepted")
	}
	c := Cluster{Addresses: []string{kafkatest.Start(t).Address}}
	for name, want := range map[string]kgo.CompressionCodecType{
		"": kgo.CodecSnappy, "None": kgo.CodecNone, "gzip": kgo.CodecGzip, "lz4": kgo.CodecLz4, "zstd": kgo.CodecZstd,
	} {
		topic := "codec" + name
		if err := c.Compression.Set(name); err != nil {
			t.Fatal(err)
		}
		if err := c.EnsureTopic(t.Context(), Topic{Name: topic, Partitions: 1}); err != nil {
			t.Fatal(err)
		}
		client, err := c.Client(kgo.ConsumeTopics(topic))
		if err != nil {
			t.Fatal(err)
		}
		t.Cleanup(client.Close)
		message := &kgo.Record{Topic: topic, Value: []byte(strings.Repeat("change ", 1000))}
		if err := client.ProduceSync(t.Context(), message).FirstErr(); err != nil {
			t.Fatal(err)
		}
		read := client.PollRecords(t.Context(), 1)
		if read.NumRecords() != 1 {
			t.Fatal(read.Err())
		}
		if got := kgo.CompressionCodecType(read.Records()[0].Attrs.CompressionType()); got != want {
			t.Errorf("%q: got the codec %d, want %d", name, got, want)
		}
	}
}
