package main

import (
	"log/slog"
	"regexp"
	"strings"
	"testing"

	"headwater/graph"
	"headwater/region/log"
	"headwater/server"
)

// serveDeadLetters runs a region with two dead letters, of which only the second can be replayed.
func serveDeadLetters(t *testing.T, behindGateway bool) string {
	c := server.DefaultRegionConfig()
	c.Listen, c.Data, c.MinFree, c.Region, c.ServeGateways = "127.0.0.1:0", t.TempDir(), -1, "eu", behindGateway
	s, err := server.OpenRegion(t.Context(), c, slog.New(slog.DiscardHandler))
	if err != nil {
		t.Fatal(err)
	}
	url := startForTest(t, s.Run)
	if _, err := s.Log.AppendDelivery(t.Context(), log.Delivery{
		Events: make([][]graph.Delta, 2),
		Undecoded: map[int]log.DeadLetter{
			0: {Source: "queue", Reason: "no JSON", Body: []byte("{")},
			1: {Source: "queue", Reason: "too large", Body: []byte(`{"dataStore": {"namespace": "db", "name": "t"}}`)},
		},
	}); err != nil {
		t.Fatal(err)
	}
	return url
}

// replayAndDrop removes the letters of serveDeadLetters, and checks the audit trail.
func (o onCall) replayAndDrop() {
	var ids [][]string
	eventually(o.t, "the dead letters are listed", func() bool {
		_, text := runLine(o.t, o.url, "dead list")
		ids = regexp.MustCompile(`(?m)^(\S+) .* queue `).FindAllStringSubmatch(text, -1)
		return len(ids) == 2
	})
	o.want("dead replay "+ids[0][1], 1, "still can't be decoded")
	o.want("dead replay --user ann "+ids[1][1], 0, "replayed")
	o.want("dead drop --user bo "+ids[0][1], 0)
	if code, text := runLine(o.t, o.url, "dead drop "+ids[0][1]); code == 0 || !strings.Contains(text, "no such") {
		o.t.Errorf("a second drop: exit code %d, %s", code, text)
	}
	o.want("dead list", 0, noDeadLetters)
	trail := o.want("admin audit", 0, "dead.replay", "(ann)", "dead.drop", "(bo)", "eu/")
	if strings.Count(trail, "dead.") != 2 {
		o.t.Errorf("the audit trail is\n%s", trail)
	}
}

func TestDeadLettersAreAudited(t *testing.T) {
	t.Parallel()
	onCall{t, serveDeadLetters(t, false)}.replayAndDrop()
}

func TestDeadLettersThroughAGateway(t *testing.T) {
	t.Parallel()
	url, _ := gatewayForTest(t)
	runAdmin(t, url, "region", "set", "eu", strings.TrimPrefix(serveDeadLetters(t, true), "http://"))
	o := onCall{t, url}
	o.replayAndDrop()
	o.want("dead drop 1.0", 1, "REGION/1.0")
	o.want("dead show eu/1.0", 1, "set --server to the region")
	runAdmin(t, url, "region", "set", "us", "127.0.0.1:1")
	if text := o.want("dead list", 0, `region "us" is missing`); strings.Contains(text, noDeadLetters) {
		t.Errorf("the list looks complete: %s", text)
	}
}
