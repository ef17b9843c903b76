package apiclient

import (
	"context"
	"strings"
	"testing"
)

func TestCausesOfAServerWithoutProblemCodes(t *testing.T) {
	c := &Client{Send: func(_ context.Context, body []byte) ([]byte, error) {
		if strings.Contains(string(body), "problemCode") {
			return []byte(`{"errors":[{"message":"Cannot query field \"problemCode\" on type \"DoubtPlace\"."}]}`), nil
		}
		return []byte(`{"data":{"answer":{"totalCount":1}}}`), nil
	}}
	if r, err := DoubtCauses(t.Context(), c, 1); err != nil || r.Answer.TotalCount != 1 {
		t.Errorf("got %+v and %v, want one cause", r, err)
	}
}

func TestLacksCatalog(t *testing.T) {
	for e, want := range map[string]bool{
		`{"message":"in other words","extensions":{"code":"UNAVAILABLE","reason":"NO_CATALOG"}}`: true,
		`{"message":"this server has no catalog","extensions":{"code":"UNAVAILABLE"}}`:           true,
		`{"message":"no quorum","extensions":{"code":"UNAVAILABLE"}}`:                            false,
	} {
		send := func(context.Context, []byte) ([]byte, error) { return []byte(`{"errors":[` + e + `]}`), nil }
		if _, err := Cluster(t.Context(), &Client{Send: send}); LacksCatalog(err) != want {
			t.Errorf("%s: got %v, want %v", e, !want, want)
		}
	}
}
