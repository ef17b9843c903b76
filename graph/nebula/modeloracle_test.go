package nebula

import (
	"bytes"
	"encoding/json"
	"fmt"
	"maps"
	"net/http"
	"net/http/httptest"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"headwater/graph"
)

// This file brings the answers of GraphQL and the rows of the model into one form, so that they can be compared. It
// uses none of the code that writes the model.

// A factSet has one line for each vertex, edge, and kind of an edge.
type factSet map[string]bool

func (s factSet) add(words ...string) { s[fmt.Sprintf("%q", words)] = true }

func (s factSet) addFlow(edge, from, to, process string, kinds []string) {
	s.add(edge, from, to, process)
	for _, kind := range kinds {
		s.add(edge, from, to, process, kind)
	}
}

func (s factSet) lines() []string { return slices.Sorted(maps.Keys(s)) }

const nodeQuery = `query($of: NodeRef!) { node(of: $of) { __typename id namespace name owners deletedAt
	... on DataStore { kind platform aliases columns { nodes { path type ordinal } } }
	... on Process { kind reads { id } writes { id } } } }`

type answeredNode struct {
	Typename                                                   string `json:"__typename"`
	ID, Namespace, Name, Kind, Platform, DeletedAt, Path, Type string
	Owners, Aliases                                            []string
	Ordinal                                                    int
	Columns                                                    struct{ Nodes []answeredNode }
	Reads, Writes                                              []answeredNode
	DataStore                                                  struct{ ID string }
}

const lineageQuery = `query($of: NodeRef!, $by: Granularity!, $kinds: [DependencyKind!]) {
	lineage(of: $of, granularity: $by, dependencies: $kinds, direction: UPSTREAM, depth: 1,
		filter: {throughDeleted: false}) {
		nodes { node { id ... on Column { path dataStore { id } } } }
		edges { from to coarse sources { process { name } origin kinds } } } }`

type answeredEdge struct {
	From, To string
	Coarse   bool
	Sources  []struct {
		Process struct{ Name string }
		Origin  string
		Kinds   []string
	}
}

func askGraphQL[T any](t *testing.T, api http.Handler, query, id, by string) T {
	t.Helper()
	variables := map[string]any{"of": map[string]string{"id": id}, "by": by}
	if by == "PROCESS" {
		variables["kinds"] = []string{"CONTROL"} // the other edges between processes pass through tables
	}
	body, err := json.Marshal(map[string]any{"query": query, "variables": variables})
	must(t, err)
	request := httptest.NewRequestWithContext(t.Context(), http.MethodPost, "/graphql", bytes.NewReader(body))
	request.Header.Set("Content-Type", "application/json")
	response := httptest.NewRecorder()
	api.ServeHTTP(response, request)
	var answer struct {
		Data   T
		Errors []any
	}
	if err := json.Unmarshal(response.Body.Bytes(), &answer); err != nil || len(answer.Errors) > 0 {
		t.Fatalf("asking about %s: %v %s", id, err, response.Body)
	}
	return answer.Data
}

// askEdges returns the edges that enter a node or its columns. A column is named TABLE#PATH.
func askEdges(t *testing.T, api http.Handler, id, by string) (edges []answeredEdge) {
	t.Helper()
	lineage := askGraphQL[struct {
		Lineage struct {
			Nodes []struct{ Node answeredNode }
			Edges []answeredEdge
		}
	}](t, api, lineageQuery, id, by).Lineage
	names := map[string]string{id: id}
	for _, n := range lineage.Nodes {
		names[n.Node.ID] = n.Node.ID
		if n.Node.Path != "" {
			names[n.Node.ID] = n.Node.DataStore.ID + "#" + n.Node.Path
		}
	}
	for _, e := range lineage.Edges {
		e.From, e.To = names[e.From], names[e.To]
		edges = append(edges, e)
	}
	return edges
}

// factsOfGraphQL returns what GraphQL answers about some names.
func factsOfGraphQL(t *testing.T, api http.Handler, names []graph.ID) factSet {
	t.Helper()
	facts := factSet{}
	for _, name := range names {
		n := askGraphQL[struct{ Node *answeredNode }](t, api, nodeQuery, name.String(), "").Node
		if n == nil || n.ID != name.String() { // it is gone, or an alias
			continue
		}
		owners, deleted := strings.Join(n.Owners, ", "), "0"
		if n.DeletedAt != "" {
			deleted = "1"
		}
		if n.Typename == "Process" {
			facts.add("process", n.ID, n.Namespace, n.Name, strings.TrimPrefix(n.Kind, "UNKNOWN"), owners, deleted)
			facts.addEdgesOfProcess(t, api, n)
			continue
		}
		aliases := strings.Join(n.Aliases, ", ")
		facts.add("data_store", n.ID, n.Namespace, n.Name, n.Kind, n.Platform, owners, aliases, deleted)
		for _, c := range n.Columns.Nodes {
			facts.add("column", n.ID+"#"+c.Path, n.Namespace, n.Name, c.Path, c.Type, deleted)
			facts.add("has_column", n.ID, n.ID+"#"+c.Path, strconv.Itoa(c.Ordinal))
		}
		if n.DeletedAt == "" {
			facts.addEdgesOfDataStore(t, api, n)
		}
	}
	return facts
}

func (s factSet) addEdgesOfProcess(t *testing.T, api http.Handler, n *answeredNode) {
	t.Helper()
	for _, table := range n.Reads {
		s.add("read_by", table.ID, n.ID)
	}
	for _, table := range n.Writes {
		s.add("writes", n.ID, table.ID)
	}
	for _, e := range askEdges(t, api, n.ID, "PROCESS") {
		for _, source := range e.Sources {
			s.add("precedes", e.From, e.To, source.Origin)
		}
	}
}

func (s factSet) addEdgesOfDataStore(t *testing.T, api http.Handler, n *answeredNode) {
	t.Helper()
	for _, e := range askEdges(t, api, n.ID, "DATASTORE") {
		for _, source := range e.Sources {
			s.addFlow("feeds", e.From, e.To, source.Process.Name, source.Kinds)
		}
		if !e.Coarse {
			s.add("known by column", e.From, e.To)
		}
	}
	for _, e := range askEdges(t, api, n.ID, "COLUMN") {
		for _, source := range e.Sources {
			if !e.Coarse {
				s.addFlow("column_feeds", e.From, e.To, source.Process.Name, source.Kinds)
			}
		}
	}
}

var rowWord = regexp.MustCompile(`"(\\.|[^"\\])*"|\S+`)

// factsOfModel returns what the result of modelRows says. It leaves out what GraphQL does not show: the flows of
// dropped tables, and the origins of reads and writes.
func factsOfModel(rows []string) factSet {
	facts := factSet{}
	names, dropped := map[string]string{}, map[string]bool{} // by vertex; tags come before edges
	for _, row := range rows {
		words := rowWord.FindAllString(row, -1)
		for i, word := range words {
			if unquoted, err := strconv.Unquote(word); err == nil {
				words[i] = unquoted
			}
		}
		table, values := words[0], words[2:]
		from, to, isEdge := strings.Cut(words[1], "->")
		switch {
		case !isEdge:
			if base, _, isColumn := strings.Cut(from, "."); isColumn {
				words[1] = base + "#" + values[2]
			}
			names[from], dropped[from] = words[1], table != "process" && values[len(values)-1] == "1"
			facts.add(words...)
		case table == "has_column" || table == "precedes":
			facts.add(table, names[from], names[to], values[0])
		case dropped[from] || dropped[to]:
		case table == "read_by" || table == "writes":
			facts.add(table, names[from], names[to])
		default:
			kinds := strings.FieldsFunc(values[1], func(r rune) bool { return r == '|' })
			facts.addFlow(table, names[from], names[to], values[0], kinds)
			if table == "feeds" && values[2] == "0" {
				facts.add("known by column", from, to)
			}
		}
	}
	return facts
}

func checkSameLines(t *testing.T, what string, got, want []string) {
	t.Helper()
	if !slices.Equal(got, want) {
		t.Fatalf("the model differs from %s; too many:\n%s\nmissing:\n%s", what, without(got, want), without(want, got))
	}
}
