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

func runWithFacets(hour int, facets string) graph.Delta {
	job := graph.Name{Kind: graph.ProcessKind, Region: "eu", Namespace: "etl", Name: "hourly"}
	return graph.Delta{
		Subject: job, Origin: "openlineage", Run: fmt.Sprint(hour), State: graph.Completed,
		Time: int64(hour) * int64(time.Hour), Observed: []graph.Observation{{Name: job, Facets: []byte(facets)}},
	}
}

func TestRetractionLoadsFewOfTheRemainingReports(t *testing.T) {
	r := start(t, vfs.NewMem(), "/", Options{History: journalOnly{}})
	runs := []graph.Delta{runWithFacets(1, `{"rare":1}`)}
	for hour := 2; hour < 840; hour++ {
		runs = append(runs, runWithFacets(hour, fmt.Sprintf(`{"rows":%d}`, hour)))
	}
	r.append(runs...)
	x := r.node.newRetraction(undo.Retraction{From: time.Now()}, nil)
	r.wait(r.append(runWithFacets(840, `{"rare":2,"rows":0}`)))
	x.until = plan.Forever
	if err := x.selectReports(t.Context()); err != nil || len(x.others) != displacedRuns+1 {
		t.Fatalf("%d reports were loaded, want the last runs and the first; %v", len(x.others), err)
	}
	entries, err := x.observationTasks(t.Context())
	restored := ""
	for _, d := range entries[1] {
		restored += string(d.Observed[0].Facets)
	}
	if err != nil || restored != `{"rare":1}{"rows":839}` {
		t.Errorf("it restores %s; %v", restored, err)
	}
}

func TestSecretsLeaveTheJournal(t *testing.T) {
	const secret = "Pl4nted"
	dir := t.TempDir()
	r := start(t, vfs.Default, dir, Options{History: journalOnly{}})

	// An earlier release has not recognized these secrets, which the graph no longer has.
	d := runWithFacets(1, `{"config":{"password":"`+secret+`"}}`)
	d.Subject.Namespace, d.Content.SQL = "https://u:"+secret+"@jobs", "select aes_encrypt(a, '"+secret+"')"
	for range 2 {
		state := r.log.BeginBeside()
		r.node.journal.Record(state, undo.Sender{}, time.Now().UnixNano(), [][]graph.Delta{{d}})()
		if err := r.node.appendTasks(t.Context(), state); err != nil {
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

func TestRetractionRestoresOnlyTheEndsOfEqualRuns(t *testing.T) {
	var runs [][]*journal.Report
	for hour := range 1000 {
		r := &journal.Report{Delta: runWithFacets(hour, "{}")}
		r.Content.SQL = fmt.Sprint("select ", hour/500)
		runs = append(runs, []*journal.Report{r})
	}
	var got []string
	for _, run := range withoutRepeats(runs) {
		got = append(got, run[0].Run)
	}
	if older := fmt.Sprint(got[:len(got)-2*displacedRuns]); older != "[0 1 498 499 500 501]" {
		t.Errorf("before the latest runs, it restores %s", older)
	}
}
