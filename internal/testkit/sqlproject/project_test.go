package sqlproject

import (
	"reflect"
	"strings"
	"testing"
)

func TestProjectRuns(t *testing.T) {
	p := Generate(1, 50)
	if !reflect.DeepEqual(p, Generate(1, 50)) {
		t.Error("one seed gives two projects")
	}
	r := Run(t, p.Setup(), p.Build(), p.Checksums("rows of "), []Step{{"wrong", "SELECT nothing FROM orders"}})
	if len(r.Errors) != 1 || !strings.Contains(r.Errors["wrong"], "nothing") {
		t.Errorf("errors: %v; want only that of the wrong step", r.Errors)
	}
	filled := 0
	for _, m := range p.Models {
		if sum := r.Output["rows of "+m.Name]; sum != "" && !strings.HasPrefix(sum, "0,") {
			filled++
		}
	}
	if filled < 45 {
		t.Errorf("%d of 50 models have rows", filled)
	}
}
