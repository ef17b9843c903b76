package tags

import (
	"regexp"
	"slices"
	"strings"
	"testing"

	"headwater/graph"
	"headwater/graph/view"
)

func TestNamesOfTag(t *testing.T) {
	c := &Config{Levels: []string{"public", "secret"}, Definitions: map[string]Definition{"pii": {}}}
	for tag, want := range map[string]string{
		"PII": "pii", "pii=email": "pii", "pii=False": "", "nightly": "", "Secret": "secret", "Classification=SECRET": "secret", "tier=public": "",
	} {
		name, value, _ := strings.Cut(tag, "=")
		if got := strings.Join(c.Names(graph.Tag{Name: name, Value: value}), " "); got != want {
			t.Errorf("%s: got %q, want %q", tag, got, want)
		}
	}
}

func TestMatches(t *testing.T) {
	name := graph.Name{Kind: graph.DataStoreKind, Namespace: "db", Name: "people"}
	n := &view.Node{ID: name.ID(), Name: name, Facts: graph.Facts{Description: "private", Columns: []graph.Field{
		{Path: "firstName", Type: "text"}, {Path: "First Name", Type: "int"}, {Path: "home", Type: "geometry", Description: "private"},
	}}}
	e := regexp.MustCompile
	for what, c := range map[string]struct {
		rule Rule
		want []string
	}{
		"words of a name":    {Rule{Column: e("^first_name$")}, []string{"firstName", "First Name"}},
		"name as written":    {Rule{Column: e("^firstName$")}, []string{"firstName"}},
		"name and type":      {Rule{Column: e("name"), Type: e("text")}, []string{"firstName"}},
		"exception":          {Rule{Type: e("."), Except: e("name")}, []string{"home"}},
		"description":        {Rule{Description: e("private")}, []string{"", "home"}},
		"whole data store":   {Rule{Stores: func(graph.Name, []string) bool { return true }}, []string{""}},
		"another data store": {Rule{Column: e("."), Stores: func(graph.Name, []string) bool { return false }}, nil},
	} {
		var got []string
		for _, m := range (&Matcher{Rules: []Rule{c.rule}}).Matches(n) {
			got = append(got, m.Column)
		}
		if !slices.Equal(got, c.want) {
			t.Errorf("%s: got %q, want %q", what, got, c.want)
		}
	}
}

func TestRulesSelectPresentAndFormerNames(t *testing.T) {
	n := &view.Node{Name: graph.Name{Kind: graph.DataStoreKind, Namespace: "file", Name: "list (of staff)"}}
	n.ID = n.Name.ID()
	for _, wanted := range []string{"list (of staff)", "list"} {
		rule := Rule{Stores: func(name graph.Name, _ []string) bool { return name.Name == wanted }}
		if len((&Matcher{Rules: []Rule{rule}}).Matches(n)) != 1 {
			t.Errorf("a rule for %q does not match", wanted)
		}
	}
}
