package pull

import (
	"context"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"headwater/ingest"
	"headwater/ingest/querylog"
	"headwater/ingest/scan"
)

func TestFollowedLogLosesNothing(t *testing.T) {
	file := filepath.Join(t.TempDir(), "postgresql.json")
	line := func(n int) string {
		return fmt.Sprintf(`{"timestamp": "2026-03-01 02:00:%02d.000 UTC", "user": "ann", "dbname": "shop", "session_id": "1", "line_num": %d, `+
			`"error_severity": "LOG", "message": "duration: 1.0 ms  statement: select c%d from t"}`+"\n", n, n, n)
	}
	must := func(err error) {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
	}
	write := func(text string) {
		t.Helper()
		before, _ := os.ReadFile(file)
		must(os.WriteFile(file, append(before, text...), 0o600))
	}
	var got []string
	accept := AcceptLog(func(_ context.Context, records []querylog.Record) ([]ingest.Problem, error) {
		for _, r := range records {
			if r.Query == nil {
				t.Errorf("an invalid record: %+v", r)
				continue
			}
			got = append(got, strings.Fields(r.Query.Statement)[1])
		}
		return nil, nil
	})
	cursor := ""
	pull := func() Update { // with a new source, as after a restart
		s, err := accept.OpenFiles(Config{From: "log+postgres:" + file, Options: scan.Options{Namespaces: []string{"postgres://db"}}})
		must(err)
		u := s.read(t.Context(), cursor)
		cursor = u.Cursor
		return u
	}

	if pull().Err == nil {
		t.Error("a missing file is no error")
	}
	for _, step := range []func(){
		func() { write(line(1) + line(2) + line(3)[:40]) },
		func() { write(line(3)[40:] + line(4)) },
		func() { write(line(5)); must(os.Rename(file, file+".1")); write(line(6)) },
		func() {},
		func() { // copied and truncated
			write(line(7))
			text, _ := os.ReadFile(file)
			must(os.WriteFile(file+".2", text, 0o600))
			must(os.WriteFile(file, []byte(line(8)), 0o600))
		},
		func() {},
		func() {},
	} {
		step()
		if u := pull(); u.Err != nil || len(u.Problems) > 0 {
			t.Fatal(u.Err, u.Problems)
		}
	}
	if slices.Sort(got); strings.Join(got, " ") != "c1 c2 c3 c4 c5 c6 c7 c8" {
		t.Errorf("read %q", got)
	}
}
