package undo

import "testing"

func TestAllSelectorsMustMatch(t *testing.T) {
	sender := SenderOf(WithSender(WithSender(t.Context(), Sender{Client: "token ci"}), Sender{Source: "repo"}))
	for r, want := range map[Retraction]bool{
		{Token: "ci"}: true, {Token: "token ci", Source: "repo", Namespace: "etl"}: true,
		{Token: "c"}: false, {Token: "ci", Source: "other"}: false, {Source: "repo", Namespace: "bi"}: false,
	} {
		if r.Matches(sender, "etl") != want {
			t.Errorf("%+v: want %t", r, want)
		}
	}
}

func TestTruncatedResultKeepsDeletionsAndCounts(t *testing.T) {
	var sum Result
	for _, effect := range []string{Added, Deleted, Changed} {
		var r Result
		r.Add(Change{Effect: effect})
		r.Warn("the same")
		sum.Merge(r)
	}
	sum.Truncate(1)
	if len(sum.Changes) != 1 || sum.Changes[0].Effect != Deleted || sum.Added != 1 || len(sum.Caveats) != 1 {
		t.Errorf("%+v", sum)
	}
}
