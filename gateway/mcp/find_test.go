package mcp

import (
	"context"
	"encoding/json"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"
)

var operationName = regexp.MustCompile(`query (\w+)`)

// answering returns a querier that answers operations by their name, and records the variables of each.
func answering(t *testing.T, responses map[string]string, variables map[string]map[string]any) Querier {
	return func(_ context.Context, body []byte) ([]byte, error) {
		var request struct {
			Query     string
			Variables map[string]any
		}
		if err := json.Unmarshal(body, &request); err != nil {
			return nil, err
		}
		name := operationName.FindStringSubmatch(request.Query)[1]
		if responses[name] == "" {
			t.Errorf("the tool has sent %s", name)
		}
		if variables != nil {
			variables[name] = request.Variables
		}
		return []byte(responses[name]), nil
	}
}

func searchResult(members string) string { return `{"data": {"search": {` + members + `}}}` }

const twoTables = `[{"namespace": "db", "name": "orders", "owners": ["ann"]}, {"namespace": "db", "name": "refunds"}]`

func TestFindSaysHowCompleteItsListIs(t *testing.T) {
	for members, want := range map[string]struct {
		result   string
		certain  bool
		unlisted int
	}{
		`"nodes": []`:                   {"Nothing matches.", true, 0},
		`"nodes": [], "indexing": true`: {"Nothing matches.", false, 0},
		`"similar": ` + twoTables: {
			"Nothing matches the whole query, but some names are similar.", true, 1,
		},
		`"totalCount": 40, "nodes": ` + twoTables: {"Found 40 nodes, best match first.", true, 39},
		`"pageInfo": {"hasNextPage": true}, "nodes": ` + twoTables: {
			"Found more than 2 nodes, best match first.", false, 1,
		},
	} {
		q := answering(t, map[string]string{"Find": searchResult(members)}, nil)
		a, err := Ask(t.Context(), q, "find", map[string]any{"query": "orders"}, 1)
		if err != nil {
			t.Fatal(err)
		}
		unlisted := 0
		for _, s := range a.Sections {
			unlisted += s.Unlisted
			if len(s.Items) != 1 || !strings.Contains(s.Items[0], "orders") || !strings.Contains(s.Items[0], "ann") {
				t.Errorf("%s: the items are %q, want the first table with its owner", members, s.Items)
			}
		}
		if a.Result != want.result || a.Certain != want.certain || unlisted != want.unlisted {
			t.Errorf("%s: got %+v, want %+v", members, a, want)
		}
	}
}

func TestFiltersAmongTheWordsOfASearch(t *testing.T) {
	sent := map[string]map[string]any{}
	q := answering(t, map[string]string{"Find": searchResult(`"nodes": ` + twoTables)}, sent)
	if _, err := Ask(t.Context(), q, "find", map[string]any{"query": "net owner:ann type:jobs sum"}, 1); err != nil {
		t.Fatal(err)
	}
	v := sent["Find"]
	kinds, _ := v["kinds"].([]any)
	if v["text"] != "net sum" || v["owner"] != "ann" || !slices.Contains(kinds, "PROCESS") {
		t.Errorf("the search has the variables %v", v)
	}
}

func TestOwnerThatNobodyIsIsRefusedWithChoices(t *testing.T) {
	q := answering(t, map[string]string{
		"Find":       searchResult(`"nodes": []`),
		"FindAny":    `{"data": {"found": {"nodes": []}}}`,
		"SomeOwners": `{"data": {"any": {"nodes": [{"owners": ["team:finance", "bob"]}, {"owners": ["bob"]}]}}}`,
	}, nil)
	for owner, want := range map[string]string{
		"Finance": `owner: no node has "Finance"; try team:finance`,
		"carl":    `owner: no node has "carl"; try team:finance, bob`,
	} {
		if _, err := Ask(t.Context(), q, "find", map[string]any{"owner": owner}, 1); err == nil || err.Error() != want {
			t.Errorf("got %v, want %s", err, want)
		}
	}
}

func TestTimesOfArguments(t *testing.T) {
	now := time.Date(2026, 3, 10, 12, 0, 0, 0, time.UTC)
	if got, err := parseTime("since", "2h", now); !got.Equal(now.Add(-2*time.Hour)) || err != nil {
		t.Errorf("2h: got %v, %v", got, err)
	}
	for text, want := range map[string]string{"2026-04-01": "since: 2026-04-01 is in the future", "soon": "since: "} {
		if _, err := parseTime("since", text, now); err == nil || !strings.HasPrefix(err.Error(), want) {
			t.Errorf("%s: got %v, want %q", text, err, want)
		}
	}
}

func TestEditedLines(t *testing.T) {
	for _, c := range []struct{ text, other, want string }{
		{"a b c", "c a", "b"},
		{"a a", "a", "a"},
		{"a", "a b", ""},
		{"1 2 3 4 5 6 7 8", "", "1|2|3|4|5|6|… and 2 further lines"},
	} {
		if got := strings.Join(linesOnlyIn(strings.Fields(c.text), strings.Fields(c.other), ""), "|"); got != c.want {
			t.Errorf("%q without %q: got %q, want %q", c.text, c.other, got, c.want)
		}
	}
}
