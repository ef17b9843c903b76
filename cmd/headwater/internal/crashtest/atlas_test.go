package crashtest

import (
	"encoding/base64"
	"fmt"
	"testing"

	"github.com/twmb/franz-go/pkg/kgo"

	"headwater/broker"
	"headwater/internal/testkit/kafkatest"
)

// TestKilledBetweenPartsOfAtlasMessages sends two split messages, interleaved and out of order, and kills the server after each part.
func TestKilledBetweenPartsOfAtlasMessages(t *testing.T) {
	b := kafkatest.Start(t)
	cluster := broker.Cluster{Addresses: []string{b.Address}}
	if err := cluster.EnsureTopic(t.Context(), broker.Topic{Name: "ATLAS_HOOK", Partitions: 1}); err != nil {
		t.Fatal(err)
	}
	client, err := cluster.Client(kgo.DefaultProduceTopic("ATLAS_HOOK"))
	if err != nil {
		t.Fatal(err)
	}
	defer client.Close()
	data, order := t.TempDir(), []int{2, 0, 1}
	for round, i := range order {
		for _, to := range []string{"b", "c"} {
			text := base64.StdEncoding.EncodeToString([]byte(`{"type": "ENTITY_CREATE_V2", "entities": [` + atlasProcess("a", to) + `]}`))
			part := fmt.Sprintf(`{"msgId": %q, "msgCompressionKind": "NONE", "msgSplitIdx": %d, "msgSplitCount": 3, "message": %q}`,
				to, i, text[i*len(text)/3:(i+1)*len(text)/3])
			if err := client.ProduceSync(t.Context(), &kgo.Record{Value: []byte(part)}).FirstErr(); err != nil {
				t.Fatal(err)
			}
		}
		func() {
			cmd, url := startServer(t, data, "", "--from-kafka", b.Address+"/ATLAS_HOOK")
			defer func() { _, _ = cmd.Process.Kill(), cmd.Wait() }() // the error is that it was killed
			eventually(t, "the parts are read", func() bool { return metric(t, url, "headwater_log_position") >= 2*(round+1) })
			post(t, url, "[]")
			want := "NOT_FOUND"
			if round == len(order)-1 {
				want = "db.a@c"
			}
			if b, c := atlasSources(t, url, "db.b@c"), atlasSources(t, url, "db.c@c"); b != want || c != want {
				t.Errorf("after %d parts the sources are %q and %q, want %q", round+1, b, c, want)
			}
		}()
	}
}
