package catalogfile

import (
	"fmt"
	"slices"
	"testing"

	"headwater/gateway/catalog"
)

func TestNoPrefixOfAPlanShowsHiddenData(t *testing.T) {
	hides := func(s *catalog.State, column string) bool {
		for r := range s.TagRules() {
			for p := range s.Policies() {
				if r.Column == column && p.Tag == r.Tag && !slices.Contains(p.Groups, "staff") {
					return true
				}
			}
		}
		return false
	}
	const file = "tags: [{name: pii}, {name: new}]\npolicies: [%s]\n" +
		"tagRules: [{name: a, tag: %s, column: %s}, {name: %s, tag: %[2]s, column: %[5]s}]"
	for name, after := range map[string]string{
		"renamed_tag":    fmt.Sprintf(file, "{tag: new}", "new", "mail", "b", "phone"),
		"widened_policy": fmt.Sprintf(file, "{tag: pii, groups: [staff]}, {tag: new}", "new", "mail", "b", "phone"),
		"swapped_rules":  fmt.Sprintf(file, "{tag: pii}", "pii", "phone", "b", "mail"),
		"new_rule":       fmt.Sprintf(file, "{tag: pii}", "pii", "phone", "c", "mail"),
	} {
		target := emptyTarget()
		apply(t, target, fmt.Sprintf(file, "{tag: pii}", "pii", "mail", "b", "phone"), true)
		plan, err := Plan(t.Context(), *target, after, true)
		if err != nil || len(plan) == 0 {
			t.Fatal(name, err)
		}
		for len(plan) > 0 {
			change, n := Next(plan)
			plan = plan[n:]
			_, err := target.try(change)
			if err != nil || !hides(target.State, "mail") || !hides(target.State, "phone") {
				t.Errorf("%s: a column shows after %v: %v", name, change, err)
			}
		}
	}
}
