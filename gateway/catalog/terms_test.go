package catalog

import (
	"fmt"
	"strings"
	"testing"
)

func TestATermIsGrantedOnce(t *testing.T) {
	s := New()
	for i, step := range []struct {
		change  Change
		refused bool
	}{
		{GrantTerm{"eu", 0, "a", "a:1"}, true},
		{SetRegion{Region{Name: "eu", Addresses: []string{"a:1"}}}, false},
		{GrantTerm{"eu", 0, "a", "a:1"}, false},
		{GrantTerm{"eu", 2, "b", "b:1"}, false},
		{GrantTerm{"eu", 2, "b", "other-name:1"}, false},
		{GrantTerm{"eu", 2, "c", "c:1"}, true},
		{GrantTerm{"eu", 1, "b", "b:1"}, true},
	} {
		var err error
		if s, _, err = s.Apply(Command{ID: fmt.Sprint(i), Who: "test", Change: step.change}); (err != nil) != step.refused {
			t.Fatalf("%v: %v", step.change, err)
		}
	}
	restored, err := Restore(strings.NewReader(snapshotOf(t, s)))
	if err != nil {
		t.Fatal(err)
	}
	if got, _ := restored.Grant("eu"); got != (GrantTerm{"eu", 2, "b", "b:1"}) {
		t.Errorf("the grant is %v", got)
	}
}
