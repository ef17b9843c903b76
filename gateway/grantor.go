package gateway

import (
	"context"
	"maps"
	"sync"
	"sync/atomic"
	"time"

	"headwater/gateway/catalog"
	"headwater/internal/retry"
	"headwater/region/term"
)

// A grantor has the gateways' majority grant the terms that the standbys of one region ask for. Every gateway has one, since
// only some may reach the standby. The standby decides whether a takeover is due and safe: see package standby.
type grantor struct {
	g       *Gateway
	region  string
	running sync.WaitGroup
	// busy is set while a command is in flight. It guards logged, which is set once a failure has been logged.
	busy   atomic.Bool
	logged bool

	mu sync.Mutex // guards rosters
	// rosters has the last roster that each standby has reported, by its ID.
	rosters map[string]term.Roster
}

// isOutdated notes the roster of a copy, and reports whether a standby has had a newer one. A copy that was away while
// another joined takes itself for the only standby, and can't know that it lacks acknowledged events.
func (r *grantor) isOutdated(s term.Status) bool {
	r.mu.Lock()
	defer r.mu.Unlock()
	if s.Primary() {
		// Forget the standbys that are gone. Those that run report again.
		maps.DeleteFunc(r.rosters, func(id string, _ term.Roster) bool {
			_, listed := s.Roster.Standby(id)
			return !listed
		})
		return false
	}
	r.rosters[s.ID] = s.Roster
	for id, other := range r.rosters {
		// It accounts for the copies that it knows itself.
		_, known := s.Roster.Standby(id)
		if !known && other.Group == s.Roster.Group && other.Compare(s.Roster) > 0 {
			return true
		}
	}
	return false
}

// grantRetry is the pause after a grant has failed.
const grantRetry = 500 * time.Millisecond

// newest returns the newest grant that this gateway knows.
func (r *grantor) newest() term.Grant {
	state, _ := r.g.Catalog.Now()
	granted, _ := state.Grant(r.region)
	return term.Grant{Term: granted.Term, To: granted.To}
}

// consider begins to grant the term that a copy's answer asks for, if there is one. It does not block.
func (r *grantor) consider(ctx context.Context, a term.Answer) {
	grant := catalog.GrantTerm{Region: r.region, Term: a.Wants, To: a.ID, Address: a.Address}
	switch newest := r.newest(); {
	case a.Err != nil || r.isOutdated(a.Status) || !a.Failover:
		return
	case a.Wants > newest.Term:
	case newest.To == "" && a.Roster.Primary.Address != "":
		// The first grant needs all gateways (see catalog's levels), so it is made before one of them may be lost too.
		grant.Term, grant.To, grant.Address = a.Roster.Term, a.Roster.Primary.ID, a.Roster.Primary.Address
	default:
		return
	}
	if !r.busy.CompareAndSwap(false, true) {
		return
	}
	r.running.Go(func() {
		defer r.busy.Store(false)
		_, err := r.g.Catalog.Change(ctx, catalog.Command{Who: "gateway " + r.g.o.Catalog.Self.Name, Change: grant})
		if newest := r.newest(); ctx.Err() != nil || err == nil || newest.To != "" && newest.Term >= grant.Term {
			r.logged = false
			return
		}
		if !r.logged {
			r.logged = true
			r.g.o.Log.Warn("can't grant a term, so the region has no failover; trying again", "region", r.region, "err", err)
		}
		retry.Sleep(ctx, grantRetry)
	})
}
