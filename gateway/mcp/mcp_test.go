package mcp

import (
	"encoding/json"
	"strings"
	"testing"

	sdk "github.com/modelcontextprotocol/go-sdk/mcp"
)

func TestArgumentsHaveOneTypeAndMayBeNull(t *testing.T) {
	serverEnd, clientEnd := sdk.NewInMemoryTransports()
	if _, err := NewServer(nil).Connect(t.Context(), serverEnd, nil); err != nil {
		t.Fatal(err)
	}
	session, err := sdk.NewClient(&sdk.Implementation{Name: "test"}, nil).Connect(t.Context(), clientEnd, nil)
	if err != nil {
		t.Fatal(err)
	}
	defer session.Close()
	list, err := session.ListTools(t.Context(), nil)
	if err != nil {
		t.Fatal(err)
	}
	if schemas, _ := json.Marshal(list.Tools); strings.Contains(string(schemas), `"type":[`) {
		t.Errorf("an argument has a list of types: %s", schemas)
	}

	// The budget is checked after the schema, and before any query.
	arguments := map[string]any{"name": "orders", "only": nil, "budget": 1}
	result, err := session.CallTool(t.Context(), &sdk.CallToolParams{Name: "lineage", Arguments: arguments})
	if text, _ := json.Marshal(result); err != nil || !strings.Contains(string(text), "budget: must be") {
		t.Errorf("got %s, %v", text, err)
	}
}

func TestOnlyAWholeAndCertainAnswerIsCalledComplete(t *testing.T) {
	for want, a := range map[string]answer{
		"; complete.":                     {},
		"; UNCERTAIN: 2 results in doubt": {inDoubt: 2},
		"; complete counts, partial list; items 1 to 1 of 4 are listed.": {unlisted: counts{{"Breaks", 3}}},
	} {
		a.budget = defaultBudget
		a.add("Breaks", "orders")
		if got := a.String(); !strings.Contains(got, want) {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}
