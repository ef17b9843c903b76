package demo

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"testing"

	"headwater/gateway/catalog"
)

// A failingReplica returns its errors in turn, and then succeeds.
type failingReplica struct {
	errs []error
	ids  []string
}

func (r *failingReplica) Change(_ context.Context, c catalog.Command) (catalog.Result, error) {
	attempt := len(r.ids)
	r.ids = append(r.ids, c.ID)
	if attempt < len(r.errs) {
		return catalog.Result{}, fmt.Errorf("attempt %d: %w", attempt, r.errs[attempt])
	}
	return catalog.Result{}, nil
}

func TestCommandsAreRepeatedWhileThereIsNoLeader(t *testing.T) {
	noLeader := slices.Repeat([]error{catalog.ErrNoQuorum}, 2*commitAttempts)
	for name, c := range map[string]struct {
		errs     []error
		canceled bool
		attempts int
		want     error
	}{
		"leader_returns": {errs: []error{catalog.ErrNoQuorum, catalog.ErrOutcomeUnknown}, attempts: 3},
		"refused":        {errs: []error{catalog.ErrRefused}, attempts: 1, want: catalog.ErrRefused},
		"no_leader":      {errs: noLeader, attempts: commitAttempts, want: catalog.ErrNoQuorum},
		"canceled":       {errs: noLeader, canceled: true, attempts: 1, want: catalog.ErrNoQuorum},
	} {
		t.Run(name, func(t *testing.T) {
			ctx, cancel := context.WithCancel(t.Context())
			defer cancel()
			if c.canceled {
				cancel()
			}
			r := &failingReplica{errs: c.errs}
			if err := commitTo(ctx, r, catalog.Command{}); !errors.Is(err, c.want) || len(r.ids) != c.attempts {
				t.Fatalf("got %v after %d attempts, want %v after %d", err, len(r.ids), c.want, c.attempts)
			}
			if ids := slices.Compact(r.ids); len(ids) != 1 || ids[0] == "" {
				t.Errorf("the attempts have the IDs %q, so the command may be applied twice", ids)
			}
		})
	}
}
