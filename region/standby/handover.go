package standby

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"syscall"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"

	"headwater/internal/retry"
	"headwater/region/term"
)

// A handover is a failover that the primary asks for. It says in its status that it has resigned, and the standbys act
// as if it had been silent for Failover.After. Nothing else changes, so safety rests on the same promises. Resigning
// writes nothing, which lets a primary with a failed disk do it, and lets one go on if no standby takes over.

const (
	// resignationTime is how long a primary waits for a successor.
	resignationTime = 10 * time.Second
	// relayGrace is how long requests to a primary that has resigned may go on. It relays them to its successor.
	relayGrace = time.Minute
)

// CheckHandover is CheckTakeover for a primary that wants to resign.
func (s *Source) CheckHandover(copies int) error {
	if err := s.CheckTakeover(copies); err != nil {
		return err
	}
	switch answers := s.lease.answers(s.Roster()); {
	case slices.ContainsFunc(answers, func(a term.Answer) bool { return a.Failover && !a.Handover }):
		return errors.New("a standby runs an earlier release")
	case !slices.ContainsFunc(answers, func(a term.Answer) bool { return a.Failover && !a.Full }):
		return errors.New("no standby has enough free disk space")
	}
	return nil
}

// Resign asks the standbys to take over, and returns the address of the new primary, which may still be starting. Err
// returns an error from the call on. If Resign fails, the copy is the primary as before, unless a takeover has begun.
func (s *Source) Resign(ctx context.Context, c term.Client) (successor string, err error) {
	return s.ResignTo(ctx, c, nil)
}

// ResignTo is Resign with the addresses of the standbys that should take over, or nil for any. Standbys of earlier
// releases ignore them.
func (s *Source) ResignTo(ctx context.Context, c term.Client, successors []string) (successor string, err error) {
	s.successors.Store(&successors)
	s.resigned.Store(true)
	defer func() { s.resigned.Store(err == nil) }()
	ctx, cancel := context.WithTimeout(ctx, resignationTime)
	defer cancel()
	roster := s.Roster()
	var addresses []string
	for _, p := range roster.Standbys {
		addresses = append(addresses, p.Address)
	}
	for retry.Sleep(ctx, campaignInterval) {
		for _, a := range c.AskAll(ctx, addresses, term.Request{Region: roster.Region}) {
			switch {
			case errors.Is(a.Err, syscall.ECONNREFUSED):
				return "", fmt.Errorf("the standby at %s has stopped", a.Address)
			case a.Err == nil && a.Primary() && a.Roster.Group == roster.Group && a.Roster.Term > roster.Term:
				return a.Address, nil
			}
		}
	}
	return "", fmt.Errorf("no standby has taken over within %s", resignationTime)
}

// noteResignation makes a takeover due at once. e.mu is held.
func (e *election) noteResignation(successors []string) {
	e.successors, e.resignedAt = successors, time.Now()
	if e.OnHandover != nil {
		e.OnHandover()
	}
	if time.Since(e.heard) < e.After {
		e.heard = time.Now().Add(-e.After)
	}
	if e.primary != "" {
		e.primary, e.waiting = "", errors.New("it is handing over to another copy")
		time.AfterFunc(relayGrace, e.unfollow)
	}
}

// isPassedOver reports whether a primary that has just resigned wants another successor than the standby at an address.
// e.mu is held.
func (e *election) isPassedOver(address string) bool {
	return len(e.successors) > 0 && time.Since(e.resignedAt) < grantTime && !slices.Contains(e.successors, address)
}

// isFull reports whether the standby's disk would keep it from accepting events as the primary. f may be nil.
func (f *Failover) isFull(dir string) bool {
	if f == nil || f.MinFree <= 0 {
		return false
	}
	usage, err := vfs.Default.GetDiskUsage(dir)
	return err == nil && usage.AvailBytes < uint64(f.MinFree)
}
