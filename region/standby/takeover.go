package standby

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"headwater/region/term"
)

// TakeoverPath is where a running standby is asked to take over.
const TakeoverPath = "/internal/region/v1/standby/takeover"

// A Takeover has what the operator decides about a takeover.
type Takeover struct {
	// Ask has addresses of further standbys, which this one may not have heard of. They have to answer.
	Ask []string
	// Without has addresses of copies that are lost. Events that only they have are given up.
	Without []string
}

type takeoverRequest struct {
	Takeover
	// ID is that of the standby, and Address where the region will listen.
	ID, Address string
}

type takeoverResponse struct {
	term.Roster
	// Continues is set if the process of the standby goes on as the primary.
	Continues bool `json:"continues,omitzero"`
}

// ErrContinues is returned by [TakeOver] if it has succeeded, but the folder is not free: its standby has a Failover.
var ErrContinues = errors.New("the process that runs on the folder has taken over, and goes on as the primary")

var errTakingOver = errors.New("the standby is taking over already")

// handoverTime is how long a standby that has taken over may take to close its folder.
const handoverTime = 30 * time.Second

// TakeOver makes the folder o.Dir the primary of a new term, with everything that any standby has, or returns why that
// would not be safe. A region that listens on o.Address can then be started on it. If a standby runs on the folder, it
// does the work and then stops; if the takeover is refused, it keeps running. Only the scheme of o.URL is used.
func TakeOver(ctx context.Context, o Options, t Takeover) (roster term.Roster, err error) {
	o.setDefaults()
	f, err := term.Open(o.Dir, o.Region)
	if err != nil {
		return roster, err
	}
	own := f.State()
	if own.Roster.Group == "" {
		return roster, fmt.Errorf("%s is not the folder of a standby. If its standby has only followed an earlier version of "+
			"headwater, stop all other copies and start `headwater region` on it", o.Dir)
	}
	listed, _ := own.Roster.Standby(own.ID)
	q := takeoverRequest{t, own.ID, reachableAt(o.Address, listed.Address)}

	s, locked := Open(o)
	if locked == nil {
		q.ID = s.term.State().ID
		roster, err = s.takeOver(ctx, q)
		return roster, errors.Join(err, s.Close())
	}
	var response takeoverResponse
	switch err := o.client().Call(ctx, cmp.Or(listed.Address, o.Address), TakeoverPath, q, &response); {
	case errors.Is(err, term.ErrUnreachable):
		return roster, fmt.Errorf("%w; if a standby runs on this folder, stop it: %w", locked, err)
	case err != nil:
		return roster, err
	case response.Continues:
		return response.Roster, ErrContinues
	}
	return response.Roster, waitUntilClosed(ctx, o)
}

// waitUntilClosed waits until the standby has closed its log, which is the last thing that it does.
func waitUntilClosed(ctx context.Context, o Options) error {
	for deadline := time.Now().Add(handoverTime); ; time.Sleep(minRetryWait) {
		l, err := o.openLog()
		if err == nil {
			return l.Close()
		}
		if ctx.Err() != nil || time.Now().After(deadline) {
			return fmt.Errorf("the standby has taken over, but still runs; stop it and repeat the command: %w", err)
		}
	}
}

func (s *Standby) takeOver(ctx context.Context, q takeoverRequest) (none term.Roster, _ error) {
	if !s.takingOver.TryLock() {
		return none, errTakingOver
	}
	defer s.takingOver.Unlock()
	if q.ID != s.term.State().ID {
		return none, fmt.Errorf("the standby at %s runs on another folder", s.o.Address)
	}

	// First look without changing anything, so that the old primary can go on after a refusal.
	answers, err := s.survey(ctx, q.Ask)
	if err != nil {
		return none, err
	}
	voters, _, err := elect(s.termStatus(), answers, q.Takeover, s.o.Failover.size())
	if err != nil {
		return none, err
	}

	number := s.term.State().Newest() + 1
	for _, v := range voters {
		number = max(number, v.Newest()+1)
	}
	return s.beginTerm(ctx, number, voters, q, term.Grant{})
}

// beginTerm makes the standby the primary of a term, with the promises of voters. The caller holds s.takingOver.
func (s *Standby) beginTerm(
	ctx context.Context, number uint64, voters []term.Answer, q takeoverRequest, granted term.Grant,
) (none term.Roster, _ error) {
	// Stop all logs from growing, and decide again: they may have grown meanwhile, and the roster with them.
	var addresses []string
	for _, v := range voters {
		addresses = append(addresses, v.Address)
	}
	if err := s.promise(number, q.ID, granted); err != nil {
		return none, err
	}
	answers, err := s.ask(ctx, addresses, term.Request{Promise: number, Granted: granted})
	if err != nil {
		return none, err
	}
	voters, furthest, err := elect(s.termStatus(), answers, q.Takeover, s.o.Failover.size())
	if err == nil {
		err = s.catchUp(ctx, furthest, number)
	}
	if err != nil {
		return none, err
	}
	return s.promote(number, q.Address, voters)
}

// survey asks all copies that the standby knows or is given, and those that these know.
func (s *Standby) survey(ctx context.Context, further []string) (all []term.Answer, err error) {
	asked := map[string]bool{}
	for {
		known, _ := greeting(s.o.Region, s.term)
		var next []string
		for _, address := range slices.Concat(known, further) {
			if !asked[address] {
				asked[address], next = true, append(next, address)
			}
		}
		if len(next) == 0 {
			return all, nil
		}
		answers, err := s.ask(ctx, next, term.Request{})
		if err != nil {
			return nil, err
		}
		all = append(all, answers...)
	}
}

// ask completes a request, sends it to other copies, and exchanges rosters with them.
func (s *Standby) ask(ctx context.Context, addresses []string, q term.Request) ([]term.Answer, error) {
	q.Region, q.From = s.o.Region, s.term.State()
	answers := s.peers.AskAll(ctx, addresses, q)
	for _, a := range answers {
		if q.Promise != 0 && a.Err != nil && !errors.Is(a.Err, term.ErrUnreachable) {
			return nil, fmt.Errorf("%s: %w", a.Address, a.Err)
		}
		if err := s.learn(a.State); err != nil {
			return nil, err
		}
	}
	return answers, ctx.Err()
}

// catchUp copies what another standby has beyond this one.
func (s *Standby) catchUp(ctx context.Context, furthest *term.Answer, number uint64) error {
	if furthest == nil {
		return nil
	}
	s.mu.Lock()
	s.interrupt() // a copy of the old primary's graph may hang
	s.mu.Unlock()
	s.o.Log.Info("catching up with the standby that is furthest", "from", furthest.Address, "position", furthest.End)
	for {
		switch err := s.step(ctx, upstream{s.peers.Scheme + furthest.Address, number}); {
		case err != nil:
			return fmt.Errorf("catch up with %s: %w; repeat the takeover, here or there", furthest.Address, err)
		case s.termStatus().End >= furthest.End:
			return nil
		}
	}
}

// promote begins the term that has been promised, unless another takeover has come between.
func (s *Standby) promote(number uint64, address string, voters []term.Answer) (none term.Roster, _ error) {
	s.writing.Lock()
	defer s.writing.Unlock()
	own := s.termStatus()
	switch {
	case own.Newest() != number || !own.Standby:
		return none, fmt.Errorf("another takeover has begun term %d", own.Newest())
	case !s.hasGraph():
		return none, errNoGraph
	}
	var standbys []term.Peer
	for _, v := range voters {
		standbys = append(standbys, term.Peer{ID: v.ID, Address: v.Address})
	}
	if err := s.term.Update(func(t *term.State) { becomePrimary(t, number, address, standbys, own.End) }); err != nil {
		return none, err
	}
	close(s.promoted)
	return s.term.State().Roster, nil
}

// becomePrimary makes a copy whose log goes up to end the primary.
func becomePrimary(t *term.State, number uint64, address string, standbys []term.Peer, end uint64) {
	t.Roster = t.Roster.With(term.Peer{ID: t.ID, Address: address}, standbys, end)
	t.Roster.BaseTerm, t.Roster.BaseEnd, t.FormerID = t.LogTerm, end, ""
	t.Roster.Term, t.LogTerm, t.Standby, t.GraphEnd = number, number, false, 0
}
