package region

import (
	"errors"
	"fmt"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"

	"headwater/graph"
	"headwater/graph/pebble"
	"headwater/graph/plan"
	"headwater/ingest"
	"headwater/internal/cluster/undo"
	"headwater/internal/service/scrub"
	"headwater/region/internal/journal"
	"headwater/region/log"
)

// journalOnly is a History that makes a node keep its journal.
type journalOnly struct{}

func (journalOnly) Record(ingest.State, [][]graph.Delta) func() { return func() {} }

func TestSecretsLeaveTheJournal(t *testing.T) {
	const secret = "Pl4nted"
	dir := t.TempDir()
	r := start(t, vfs.Default, dir, Options{History: journalOnly{}})

	// An earlier release has not recognized these secrets, which the graph no longer has.
	d := job("hourly", 1, "", "")
	d.Observed = []graph.Observation{{Name: d.Subject, Facets: []byte(`{"config":{"password":"` + secret + `"}}`)}}
	d.Subject.Namespace, d.Content.SQL = "https://u:"+secret+"@jobs", "select aes_encrypt(a, '"+secret+"')"
	for range 2 {
		state := r.log.BeginBeside()
		r.node.journal.Record(state, undo.Sender{}, time.Now().UnixNano(), [][]graph.Delta{{d}})()
		if _, err := r.log.AppendDelivery(t.Context(), log.Delivery{State: state}); err != nil {
			t.Fatal(err)
		}
	}
	r.stop()

	store, storeErr := pebble.Open(filepath.Join(dir, "graph"), pebble.Options{Region: "eu", Log: quietLog})
	l, logErr := log.Open(filepath.Join(dir, "log"), log.Options{Log: quietLog})
	if err := errors.Join(storeErr, logErr, l.SetMeta("redacted", []byte("0"))); err != nil {
		t.Fatal(err)
	}
	folder := scrub.Folder{Dir: dir, Region: "eu", Store: store, Log: l, Logger: quietLog}
	folder.State = RedactArrivals
	_, err := folder.Copy(t.Context())
	if err := errors.Join(err, l.Close(), store.Close(), scrub.Install(dir)); err != nil {
		t.Fatal(err)
	}

	state := start(t, vfs.Default, dir, Options{}).log.BeginReading()
	reports, err := journal.Read(t.Context(), state, 0, plan.Forever, func(*journal.Report) bool { return true })
	if err != nil || len(reports) != 2 {
		t.Fatalf("the journal has %d reports; %v", len(reports), err)
	}
	for _, r := range reports {
		text := fmt.Sprintf("%s %s %s %s", r.Namespace, r.Subject.Namespace, r.Content.SQL, r.Observed[0].Facets)
		if strings.Contains(text, secret) || !strings.Contains(text, `aes_encrypt(a, '***') {"config"`) {
			t.Errorf("the journal has %s", text)
		}
	}
}
