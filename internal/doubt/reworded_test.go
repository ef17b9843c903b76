package doubt

import (
	"slices"
	"testing"

	"headwater/internal/problem"
)

func TestWordingChangesNeitherOrderNorCausesOfTwins(t *testing.T) {
	causes := func() (ids []string) {
		var doubts []Doubt
		for _, code := range []problem.Code{problem.TwinCase, problem.TwinServers, problem.TwinAddress} {
			why := code.New()
			d := Of(Twin, nil, "a is b: "+why.Phrase())
			d.Origin, d.Cause = Origin{}.because(why), causeOfTwins(why)
			doubts = append(doubts, d)
		}
		for _, d := range Sorted(doubts) {
			ids = append(ids, d.Cause.ID)
		}
		return ids
	}
	want := causes()
	problem.Scramble()
	defer problem.Scramble()
	if got := causes(); !slices.Equal(got, want) {
		t.Errorf("got %v, want %v", got, want)
	}
}

func TestDoubtsWithoutALeadKeepTheIDsOfTheirFirstWording(t *testing.T) {
	want := Sorted([]Doubt{Of(Gap, nil, "region eu is missing: down")})[0]
	problem.Scramble()
	defer problem.Scramble()
	got := Sorted([]Doubt{OfProblem(Gap, nil, problem.RegionMissing.New("eu", "down"))})[0]
	if got.Message == want.Message || got.Origin.ID != want.Origin.ID || got.Cause.ID != want.Cause.ID {
		t.Errorf("got %+v, want other words and the IDs of %+v", got, want)
	}
}

func TestSourcesAndBordersKeepTheCausesOfTheirFirstWording(t *testing.T) {
	problem.Scramble()
	defer problem.Scramble()
	state := problem.SourceFailing.New(problem.SourceNeverRead.New())
	const former = "is failing and has never been read in full"
	for _, s := range []Source{{Name: "db", Problem: state.String(), Detail: state}, {Name: "db", Problem: former}} {
		if got := s.describe(false).Cause; got.ID != newCause(got.Kind, "the source db "+former, "").ID {
			t.Errorf("%q has another cause: %+v", s.Problem, got)
		}
	}
	if got := causeOfBorder("s3://b"); got.ID != newCause(got.Kind, "several regions report tables in s3://b", "").ID {
		t.Errorf("a border has another cause: %+v", got)
	}
}
