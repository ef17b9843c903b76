package ingest

import (
	"strings"
	"testing"
	"time"
)

func TestTimesAsDatabasesPrintThem(t *testing.T) {
	type message struct {
		Time time.Time `json:"time"`
	}
	for _, text := range []string{"2026-03-01T09:30:00Z", "2026-03-01 09:30:00+0000", "2026-03-01 10:30:00.000 +01", "2026-03-01T01:30:00-0800"} {
		for _, before := range []string{"", `"other": 1, `} {
			m, rejected, ok := Unmarshal[message]([]byte(`{` + before + `"time": "` + text + `"}`))
			if !ok || m.Time.Unix() != 1772357400 || (len(rejected) == 0) != (before == "") {
				t.Errorf("%s%s: got %v, %v", before, text, m.Time, rejected)
			}
		}
	}
	if _, rejected, ok := Unmarshal[message]([]byte(`{"time": "2026-03-01 09:30:00"}`)); ok || !strings.Contains(rejected[0].Reason, "must be a time") {
		t.Errorf("a time without a zone: %v", rejected)
	}
}
