package apiclient

import (
	"context"
	"strings"
	"testing"
	"time"
)

func TestImpactOfAServerWithoutFixes(t *testing.T) {
	c := &Client{Send: func(_ context.Context, body []byte) ([]byte, error) {
		for _, field := range []string{"fixes", "stage", "rootUsage", "tracedDays", "loggedDays"} {
			if strings.Contains(string(body), field) {
				return []byte(`{"errors":[{"message":"Cannot query field \"` + field + `\""}]}`), nil
			}
		}
		return []byte(`{"data":{"answer":{"complete":true}}}`), nil
	}}
	r, err := Impact(t.Context(), c, NodeRef{Name: "t"}, "DROP", "", nil, nil, time.Time{}, 1)
	if err != nil || !r.Answer.Complete {
		t.Errorf("got %+v and %v, want an answer", r, err)
	}
}

func TestExcerptShowsTheColumn(t *testing.T) {
	others := strings.Repeat("other_fee, ", 40)
	n := Need{Statement: "select " + others + "fee,\n" + others + "id from loans"}
	n.Columns = []NeededColumn{{Name: "FEE"}}
	if got := n.Excerpt(); !strings.Contains(got, ", fee, ") || len(got) > 170 {
		t.Errorf("got %q", got)
	}
}
