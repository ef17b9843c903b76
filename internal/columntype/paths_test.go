package columntype

import (
	"slices"
	"testing"

	"headwater/graph"
)

func TestPathsHaveTheOrderOfTheType(t *testing.T) {
	s := graph.Field{Path: "s", Type: "STRUCT<z INT, m INT, a INT>"}
	got := Paths([]graph.Field{s, {Path: "s.a"}, {Path: "s.z"}, {Path: "n"}})
	if want := []string{"s", "s.z", "s.m", "s.a", "n"}; !slices.Equal(got, want) {
		t.Errorf("got %v, want %v", got, want)
	}
}
