package mcp

import (
	"context"
	"encoding/json"
	"strings"
	"testing"
)

func TestDescribeOfAnEndpoint(t *testing.T) {
	const endpoint = `{"__typename": "DataStore", "namespace": "service://lib/desk", "name": "POST /loans",
		"kind": "ENDPOINT"}`
	for needs, want := range map[string]string{
		`{"data": {"needs": {"complete": true, "needs": [{"dataStore": {"name": "lib.public.loans"},
			"columns": [{"name": "fee", "uses": ["WRITES"]}]}]}}}`: "writes fee",
		`{"errors": [{"message": "Cannot query field \"needs\" on type \"Query\"."}]}`: "too old",
	} {
		query := func(_ context.Context, body []byte) ([]byte, error) {
			if strings.Contains(string(body), "query Needs") {
				return []byte(needs), nil
			}
			return []byte(`{"data": {"node": ` + endpoint + `, "lineage": {"root": ` + endpoint + `}}}`), nil
		}
		a, err := Ask(t.Context(), query, "describe", map[string]any{"name": "POST /loans"}, 100)
		if got, _ := json.Marshal(a); err != nil || !strings.Contains(string(got), want) {
			t.Errorf("got %s and %v, want %q in it", got, err, want)
		}
	}
}
