package scan

import (
	"encoding/json"
	"fmt"
	"testing"

	"github.com/google/go-cmp/cmp"

	"headwater/ingest"
	"headwater/ingest/task"
	"headwater/internal/problem"
)

// checkReworded scans a folder again with other words for all problems, and expects the same conclusions.
func checkReworded(t *testing.T, folder string, o Options, l *ingest.Listing) {
	want := conclusions(t, l)
	problem.Scramble()
	defer problem.Scramble()
	reworded, err := Folder(t.Context(), folder, o)
	if diff := cmp.Diff(want, conclusions(t, &reworded)); err != nil || diff != "" {
		t.Errorf("the wording of problems matters (%v):\n%s", err, diff)
	}
}

// conclusions returns all that a listing says about its problems, except for their sentences.
func conclusions(t *testing.T, l *ingest.Listing) (lines []string) {
	add := func(why problem.Value, place any) {
		if why.Code() == "" {
			t.Errorf("%q has no code", why)
		}
		text, _ := json.Marshal(place)
		lines = append(lines, fmt.Sprintln(why.Key(), why.Cause().Kind, why.Cause().Key, string(text)))
	}
	for _, p := range l.Problems {
		add(p.Why(), p.Because(problem.Value{}))
	}
	for _, u := range l.Unread {
		for _, c := range u.Causes {
			add(c.Why(), c.Because(problem.Value{}))
		}
		u.Causes = nil
		add(u.Why(), u.Because(problem.Value{}))
	}
	for _, item := range l.Items {
		if job, _ := task.Unmarshal(item.Body); job != nil {
			for _, why := range job.Reported() {
				add(why, job.ID)
			}
		}
	}
	return append(lines, fmt.Sprint(l.Advice, l.Counts))
}
