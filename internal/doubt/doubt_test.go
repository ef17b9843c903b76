package doubt

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"headwater/graph"
	"headwater/ingest"
	"headwater/internal/mention"
	"headwater/internal/phrase"
)

func program(path, text string) Lead {
	return OfUnread("repository", &ingest.Unread{Where: path, Reason: "unread", Mentions: mention.Find(text, mention.Program)})
}

func TestSortedCountsWhatItLeavesOut(t *testing.T) {
	doubts := []Doubt{Of(Depth, nil, "deep"), Of(Gap, nil, "gap"), Of(Gap, nil, "gap")}
	for i := range MaxOfKind + 7 {
		doubts = append(doubts, Of(Unread, nil, phrase.Text(fmt.Sprint("file ", i))))
	}
	got := Sorted(doubts)
	if len(got) != MaxOfKind+3 || got[0].Kind != Gap || got[MaxOfKind+1].Message != "7 more doubts of this kind are not listed" {
		t.Errorf("got %d doubts: %v", len(got), got)
	}
}

func TestKnownPartsAreNotSentAgain(t *testing.T) {
	var none *Part
	files, jobs := none.Replace([]Lead{program("a.py", `"select a from staff"`)}), none.Replace(nil)
	if files.Replace([]Lead{program("a.py", `"select a from staff"`)}) != files {
		t.Error("equal leads make another part")
	}
	var copied *Knowledge
	var sizes []int
	for _, k := range []*Knowledge{{Parts: []*Part{files, jobs}}, {Parts: []*Part{files, jobs}, Sources: []Source{{Name: "s"}}}} {
		encoded, err := k.Encode(copied.Versions())
		if err == nil {
			copied, err = copied.Decode(encoded)
		}
		if err != nil || copied.Stamp() != k.Stamp() || !strings.HasPrefix(copied.Hint("hr.staff", false), "a.py:1") {
			t.Fatalf("the copy is %+v: %v", copied, err)
		}
		sizes = append(sizes, len(encoded))
	}
	if sizes[1] >= sizes[0] {
		t.Errorf("the second answer has %d bytes, and the first %d", sizes[1], sizes[0])
	}
}

func TestTally(t *testing.T) {
	var names []graph.Name
	var written []Written
	for _, name := range []string{"mart.whole", "mart.doubted", "mart.split", "db.mart.split", "${x}.templated"} {
		n := graph.Name{Kind: graph.DataStoreKind, Namespace: "mssql://db:1433", Name: name}
		if names = append(names, n); name != "db.mart.split" {
			written = append(written, Written{ID: n.ID(), Name: name, Sourced: true})
		}
	}
	k := Knowledge{Parts: []*Part{{Leads: append(OfTwins(names, nil),
		program("a.py", `"insert into mart.doubted select a from mart.whole"`),
		program("b.py", `"insert into mart.missed select 1"`), program("c.py", `"insert into mart.missed select 2"`),
		program("reads.py", `"select a from mart.whole"`), program("words.py", `f("merely_a_word")`),
	)}}}
	if got, want := k.Tally(slices.Values(written)), (Tally{Written: 4, Whole: 1, Split: 1, Missed: 2}); got != want {
		t.Errorf("got %+v, want %+v", got, want)
	}
}

func TestHintBeginsWithTheWriter(t *testing.T) {
	k := Knowledge{Parts: []*Part{{Leads: []Lead{
		program("word.py", `f("hr.staff")`), program("reads.py", `"select a from hr.staff"`), program("writes.py", `"insert into hr.staff select 1"`),
	}}}}
	if got := k.Hint("hr.staff", false); !strings.HasPrefix(got, "writes.py:1 [") || !strings.HasSuffix(got, "], reads.py:1, word.py:1") {
		t.Errorf("got %q", got)
	}
	if got := k.Hint("hr.staff", true); strings.Contains(got, "word.py") {
		t.Errorf("got %q for what is sure", got)
	}
}

func TestALeadOnlyReachesWhatItsSourceCan(t *testing.T) {
	script := Lead{Platforms: []string{"postgres"}}
	var routine, policy Lead
	routine.Confine("postgres", "shop.public.f()")
	policy.Confine("postgres", "policy p on table hr.staff in shop")
	for _, c := range []struct {
		lead            *Lead
		sure            bool
		namespace, name string
		want            bool
	}{
		{&script, true, "mysql://m:3306", "crm.users", true},
		{&script, false, "mysql://m:3306", "crm.users", false},
		{&script, false, "postgres://p:5432", "feeds.public.users", true},
		{&routine, true, "mysql://m:3306", "crm.users", false},
		{&routine, true, "postgres://p:5432", "feeds.public.users", false},
		{&policy, true, "postgres://p:5432", "shop.hr.staff", true},
		{&routine, true, "postgres://p:5432", "shop.public.users", true},
	} {
		store := graph.Name{Kind: graph.DataStoreKind, Namespace: c.namespace, Name: c.name}
		if got := c.lead.reaches(&mention.Table{Sure: c.sure}, store); got != c.want {
			t.Errorf("%+v reaches %s: %v, want %v", c.lead, c.name, got, c.want)
		}
	}
}

func TestAFileIsNamedWithItsSourceIfThereAreSeveral(t *testing.T) {
	one, other := program("a.py", `"select a from hr.staff"`), program("a.py", `"select a from hr.teams"`)
	other.File.Source = "tools"
	for want, leads := range map[string][]Lead{"a.py:1 may": {one}, "a.py:1 of repository may": {one, other}} {
		leads[0].File.Line = 1
		k := Knowledge{Parts: []*Part{{Leads: leads}}}
		if got, err := k.Find(t.Context(), nil, Scope{Everything: true}, false); err != nil || !strings.HasPrefix(got[0].Message, want) {
			t.Errorf("got %v, %v; want %q", got, err, want)
		}
	}
}

func TestADoubtCitesTheCauseOfTheTableThatWasAskedAbout(t *testing.T) {
	l := OfUnread("repository", &ingest.Unread{Where: "a.py", Line: 1, Reason: "first", Extent: ingest.UnreadInPart, Causes: []ingest.Cause{
		{Line: 7, Reason: "second", Tables: []mention.Table{mention.Named("hr.teams", mention.Writes)}},
	}})
	names := []string{"hr.staff", "hr.teams"}
	var ids []graph.ID
	for _, name := range names {
		ids = append(ids, graph.Name{Kind: graph.DataStoreKind, Namespace: "db", Name: name}.ID())
	}
	for i, want := range []string{"a.py:1 first", "a.py:7 second"} {
		f := finder{Knowledge: &Knowledge{}, Scope: Scope{Root: ids[i]}}
		got := f.describe(&hit{lead: &l, nodes: slices.Clone(ids), names: slices.Clone(names), use: mention.Writes}, nil).Message
		if place, reason, _ := strings.Cut(want, " "); !strings.HasPrefix(got, place) || !strings.HasSuffix(got, reason) {
			t.Errorf("the doubt about %s is %q", names[i], got)
		}
	}
}
