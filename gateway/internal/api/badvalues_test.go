package api

import (
	"encoding/json"
	"fmt"
	"reflect"
	"testing"
)

func TestValuesThatCannotBeConvertedAreBadInput(t *testing.T) {
	s := serve(t, Options{}, samplePlatform()...)
	const asOf = `query($of: NodeRef!, $v: DateTime) { lineage(of: $of, asOf: $v) { complete } }`
	wantText(t, s.wantError("BAD_INPUT", asOf, "of", ref(sales), "v", []any{}), "asOf: a list is not a string")

	const literal = `query($of: NodeRef!) { lineage(of: $of, asOf: {a: 1}) { complete } }`
	wantText(t, s.wantError("BAD_INPUT", literal, "of", ref(sales)), "asOf: an object is not a string")

	const page = `query($v: Int) { found: search(query: "a", first: $v) { nodes { name } } }`
	wantText(t, s.wantError("GRAPHQL_VALIDATION_FAILED", page, "v", 1.5), "an Int must be a whole number")
}

func TestVariablesGetTheirCanonicalForm(t *testing.T) {
	s := serve(t, Options{}, samplePlatform()...)
	const query = `query($of: NodeRef!, $to: Direction!, $depth: Int!, $kinds: [DependencyKind!]) {
		lineage(of: $of, direction: $to, depth: $depth, dependencies: $kinds) { nodes { distance } } }`
	want := s.ask(query, "of", ref(sales), "to", "UPSTREAM", "depth", 2, "kinds", []string{"IDENTITY"})
	got := s.ask(query, "of", ref(sales), "to", "upstream", "depth", json.Number("2.0"), "kinds", []string{"Identity"})
	if !reflect.DeepEqual(got.Data, want.Data) {
		t.Errorf("got %v, want %v", got.Data, want.Data)
	}
}

func TestNumberStandsForItsText(t *testing.T) {
	s := serve(t, Options{}, samplePlatform()...)
	for _, query := range []string{
		`query($v: String!) { search(query: $v) { nodes { name } } }`,
		`query($v: ID!) { node(of: {id: $v}) { name } }`,
	} {
		got, want := s.post(query, "v", json.Number("2024.10")), s.post(query, "v", "2024.10")
		if !reflect.DeepEqual(got, want) {
			t.Errorf("%s: got %v, want %v", query, got, want)
		}
	}
}

func TestReleasedLeniencyOfTheParserStays(t *testing.T) {
	s := serve(t, Options{}, samplePlatform()...)
	s.ask(`{ search(first:1query:"a") { nodes { name } } }`)
	s.ask(`{ search(query: "\uD83D") { nodes { name } } }`)
}

func TestNullStandsForTheDefaultOfARequiredArgument(t *testing.T) {
	s := serve(t, Options{}, samplePlatform()...)
	for definition, literal := range map[string]string{"$v: Int": "3", "$v: Int = 1": "1"} {
		const selection = `{ lineage(of: $of, direction: UPSTREAM, depth: %s) { nodes { distance } } }`
		got := s.ask(fmt.Sprintf("query($of: NodeRef!, %s) "+selection, definition, "$v"), "of", ref(sales), "v", nil)
		want := s.ask(fmt.Sprintf("query($of: NodeRef!) "+selection, literal), "of", ref(sales))
		if !reflect.DeepEqual(got, want) {
			t.Errorf("%s: got %v, want %v", definition, got, want)
		}
	}
}

func TestNullIsNoCondition(t *testing.T) {
	s := serve(t, Options{}, samplePlatform()...)
	for _, selection := range []string{
		`{ node(of: $of) @skip(if: $v) { id } }`,
		`{ node(of: $of) { id ... @include(if: $v) { name } } }`,
		`{ node(of: $of) { ...F ...F @include(if: $v) } } fragment F on Node { name }`,
		`{ node(of: $of) { id ...F } } fragment F on Node { name @skip(if: $v) }`,
	} {
		query := `query($of: NodeRef!, $v: Boolean = true) ` + selection
		s.wantError("GRAPHQL_VALIDATION_FAILED", query, "of", ref(sales), "v", nil)
		s.ask(query, "of", ref(sales))
	}
}
