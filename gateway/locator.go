package gateway

import (
	"context"
	"errors"
	"slices"
	"sync"
	"time"

	"headwater/gateway/catalog"
	"headwater/region/term"
)

// A location is where a gateway reads a region.
type location struct {
	// address is that of the primary with the highest term, and term that term. It is empty until a primary has answered,
	// which one of a version without terms never does. All addresses in the catalog are used then.
	address string
	term    uint64
	// newest is the highest term that any copy has reported. The region is a gap while term is lower.
	newest uint64
}

// A locator finds the primary of a region. It asks the addresses in the catalog, and the copies that these know, several
// times within a lease. A new primary waits for a lease before it accepts events, so a gateway that reaches any copy that
// knows of a takeover has left the old primary by then. Other gateways learn of it from the catalog.
type locator struct {
	g    *Gateway
	stop context.CancelFunc

	mu       sync.Mutex // guards all below
	region   catalog.Region
	accepted catalog.Generation
	at       location
	// silent is set while the primary does not answer. It may have several addresses, and is then looked for at the others.
	silent bool
	// copies has the addresses in the newest roster.
	copies []string
}

// probesPerLease is how often each copy is asked within Options.Lease.
const probesPerLease = 4

// locate returns the location of a region in a version of the catalog, and starts to look for its primary. g.mu is held.
func (g *Gateway) locate(ctx context.Context, r catalog.Region, accepted catalog.Generation, running *sync.WaitGroup) location {
	l := g.locators[r.Name]
	if l == nil {
		l = &locator{g: g, region: r}
		ctx, l.stop = context.WithCancel(ctx)
		g.locators[r.Name] = l
		if g.dials {
			running.Go(func() { l.run(ctx, r.Name) })
		}
	}
	l.mu.Lock()
	defer l.mu.Unlock()
	if !slices.Equal(r.Addresses, l.region.Addresses) && !slices.Contains(r.Addresses, l.at.address) {
		l.at, l.copies = location{newest: l.at.newest}, nil
	}
	// Gateways only ever record later terms of the same data. Anything else has been accepted by an operator.
	now, before := parseDataID(accepted.Epoch), parseDataID(l.accepted.Epoch)
	if before.epoch != "" && (now.epoch != before.epoch || now.term < before.term) {
		l.at.newest, l.copies = l.at.term, nil
	}
	l.region, l.accepted, l.at.newest = r, accepted, max(l.at.newest, now.term)
	return l.location()
}

// location returns l.at, but leaves out an address that is the only choice: the first answer of a region that has never been
// taken over must not replace its follower. l.mu is held.
func (l *locator) location() location {
	if l.at.newest == 0 && len(l.region.Addresses) == 1 {
		return location{}
	}
	return l.at
}

// addresses returns those to read a region from.
func (at location) addresses(r catalog.Region) []string {
	if at.address == "" {
		return r.Addresses
	}
	return []string{at.address}
}

// run asks the copies until ctx ends.
func (l *locator) run(ctx context.Context, region string) {
	client := term.Client{HTTP: l.g.o.HTTP, Scheme: "http://"}
	if l.g.o.TLS != nil {
		client.Scheme = "https://"
	}
	grants := &grantor{g: l.g, region: region, rosters: map[string]term.Roster{}}
	defer grants.running.Wait()
	next := func() ([]string, term.Request) {
		l.mu.Lock()
		defer l.mu.Unlock()
		_, age := l.g.Catalog.Now()
		q := term.Request{Region: l.region.Name, Granted: grants.newest(), NoQuorum: age.Leader == ""}
		return slices.Concat(l.region.Addresses, l.copies), q
	}
	resigned := map[string]bool{} // by address
	_ = client.Watch(ctx, l.g.o.Lease/probesPerLease, next, func(a term.Answer) error {
		if a.Resigned && !resigned[a.Address] {
			l.g.handovers.Store(region, handover{a.Roster.Term, time.Now().Add(l.g.o.RegionTimeout)})
		}
		resigned[a.Address] = a.Resigned
		grants.consider(ctx, a)
		if l.observe(a) {
			select {
			case l.g.relocated <- struct{}{}:
			default: // a signal is pending already
			}
		}
		return nil
	})
}

// observe notes the answer of a copy, and reports whether the location has changed.
func (l *locator) observe(a term.Answer) bool {
	l.mu.Lock()
	defer l.mu.Unlock()
	before := l.location()
	listed := slices.Contains(l.region.Addresses, a.Address)
	if !listed && !slices.Contains(l.copies, a.Address) {
		return false // the catalog has changed since it was asked
	}
	if a.Err == nil && a.Roster.Term >= l.at.newest && a.Roster.Group != "" {
		l.at.newest, l.copies = a.Roster.Term, a.Roster.Addresses("")
	}
	current := a.Address == l.at.address
	switch {
	case errors.Is(a.Err, term.ErrUnreachable):
		l.silent = l.silent || current
	case a.Err != nil || !a.Primary():
		if current {
			l.at = location{newest: l.at.newest}
		}
	case current, a.Roster.Term > l.at.term, listed && (l.at.address == "" || l.silent && a.Roster.Term == l.at.term):
		l.at.address, l.at.term, l.silent = a.Address, a.Roster.Term, false
	}
	return l.location() != before
}
