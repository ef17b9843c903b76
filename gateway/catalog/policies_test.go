package catalog

import (
	"fmt"
	"slices"
	"strings"
	"testing"
)

func TestPolicies(t *testing.T) {
	s := New()
	for i, step := range []struct {
		id      string
		change  Change
		refusal string
	}{
		{"", SetPolicy{Policy{Tag: "pii"}, "first"}, "is not defined"},
		{"", SetTagDefinition{TagDefinition: TagDefinition{Name: "pii"}}, ""},
		{"", SetPolicy{Policy{Tag: "pii", Groups: []string{" "}}, "first"}, "is missing"},
		{"repeated", SetPolicy{Policy{Tag: "PII"}, "s3cret"}, ""},
		{"repeated", SetPolicy{Policy{Tag: "PII"}, "other"}, ""},
		{"", RemoveTagDefinition{"PII"}, "has a policy"},
		{"", RemovePolicy{"Pii"}, ""},
		{"", RemovePolicy{"pii"}, "has no policy"},
		{"", SetPolicy{Policy{Tag: "pii", Groups: []string{"b", "a", "b"}}, "later"}, ""},
	} {
		if step.id == "" {
			step.id = fmt.Sprint(i)
		}
		var err error
		s, _, err = s.Apply(Command{ID: step.id, Who: "ann", Change: step.change})
		if (err == nil) != (step.refusal == "") || err != nil && !strings.Contains(err.Error(), step.refusal) {
			t.Fatalf("%+v: got %v, want %q", step.change, err, step.refusal)
		}
	}
	restored, err := Restore(strings.NewReader(snapshotOf(t, s)))
	if err != nil {
		t.Fatal(err)
	}
	if got := fmt.Sprint(slices.Collect(restored.Policies()), restored.PlaceholderKey()); got != "[{pii [a b] []  false}]s3cret" {
		t.Errorf("the policies and the key are %s", got)
	}
	if audit := fmt.Sprint(slices.Collect(restored.Audit())); strings.Contains(audit, "s3cret") || !strings.Contains(audit, "policy.remove") {
		t.Errorf("the audit trail is %s", audit)
	}
}
