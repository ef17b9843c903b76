package trace

import (
	"strings"
	"testing"
	"time"

	"headwater/graph"
	"headwater/internal/cluster/undo"
)

func TestRetractionWithdrawsTheEvidenceOfARelease(t *testing.T) {
	r, _ := newTestReceiver(t, Options{})
	now, traces := time.Date(2026, 3, 1, 12, 0, 0, 0, time.UTC), uint64(0)
	send := func(version, columns string, times int) string {
		text := strings.NewReplacer("$V", version, "$C", columns).Replace(`web server version=$V http.route=/fees
  web client version=$V db.system=postgresql db.name=lib server.address=db db.statement="select $C from loans"`)
		for range times {
			traces, now = traces+1, now.Add(time.Second)
			r.Add(parseTrace(t, traces, text), now)
			r.evaluate(r.pending.due(now, true), now, true)
		}
		if err := r.report(t.Context(), now); err != nil {
			t.Fatal(err)
		}
		return describeReleases(r)
	}
	send("1", "day", 20)
	if send("2", "fee", 150) == "" {
		t.Fatal("the release has no effect")
	}

	for _, s := range r.flows.services {
		for _, o := range s.operations {
			o.retract(&undo.Retraction{Token: "other"}, graph.Name{})
		}
	}
	if got := send("2", "fee", 1); got != "" {
		t.Errorf("after a retraction and one request, there is still: %s", got)
	}
	if send("2", "fee", 150) == "" {
		t.Error("new requests are no evidence")
	}
}
