package remote

import (
	"testing"

	"headwater/graph"
)

func name(region, namespace string) graph.Name {
	return graph.Name{Kind: graph.DataStoreKind, Region: region, Namespace: namespace, Name: "GET /a", Column: "b"}
}

func TestTargetReversesNamespace(t *testing.T) {
	for _, want := range []graph.Name{name("us", "service://shop@qa/prices"), name("us/east 1", "kafka")} {
		if got, ok := Target(name("eu", Namespace(want.Region, want.Namespace))); !ok || got != want {
			t.Errorf("got %s, want %s", got, want)
		}
	}
}

func TestOtherNamesHaveNoTarget(t *testing.T) {
	for _, s := range []string{"s3://us/a", "region://us", "region:///a", "region://%/a", "region://a/region://b/c"} {
		if got, ok := Target(name("eu", s)); ok || got != name("eu", s) {
			t.Errorf("%s has the target %s", s, got)
		}
	}
}
