package graph

import (
	"reflect"
	"testing"
)

func TestStepIsEncodedInPlaceOfTheDetail(t *testing.T) {
	table := Name{Kind: DataStoreKind, Region: "eu", Namespace: "db", Name: "t"}
	for _, s := range []Source{{Name: table, Step: 7}, {Name: table, Kinds: Other, Detail: "step 7"}} {
		got, err := Decode(Encode(nil, &s, codeSource), "source", codeSource)
		if err != nil || !reflect.DeepEqual(got, s) {
			t.Errorf("got %+v, %v; want %+v", got, err, s)
		}
	}

	// So an earlier release, which has no steps, can decode it.
	withStep, withDetail := Source{Name: table, Step: 7}, Source{Name: table, Detail: "step 7"}
	if a, b := Encode(nil, &withStep, codeSource), Encode(nil, &withDetail, codeSource); string(a) != string(b) {
		t.Errorf("a step is encoded as %q, and a detail as %q", a, b)
	}
}
