package pull

import (
	"errors"
	"slices"
	"testing"

	"headwater/ingest"
	"headwater/internal/problem"
)

func TestOnlyAPartialListingNarrowsAFailureToItsDatabases(t *testing.T) {
	problems := []ingest.Problem{ingest.Problem{Where: "shop"}.Because(problem.DatabaseNotRead.New("denied"))}
	partial := ingest.Listing{Partial: true}
	for _, c := range []struct {
		update  Update
		failure string
		want    []string
	}{
		{Update{Listing: partial}, "in any words", []string{"shop"}},
		{Update{Listing: partial, Err: errors.New("timeout")}, "timeout", nil},
		{Update{}, "the source could only be partly read", []string{"shop"}}, // as release 0.5.0 stored it
	} {
		s := &state{Platforms: []string{"postgres"}}
		s.conclude(&c.update, c.failure, problems)
		if got := s.failedDatabases(); !slices.Equal(got, c.want) {
			t.Errorf("%s: got %v, want %v", c.failure, got, c.want)
		}
	}
}
