package standby

import (
	"bytes"
	"context"
	"encoding/gob"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"strings"
	"sync"
	"time"

	"headwater/internal/retry"
	"headwater/region/log"
	"headwater/region/term"
)

// The pause after a failed request doubles from the first to the second.
const (
	minRetryWait = 20 * time.Millisecond
	maxRetryWait = 500 * time.Millisecond
)

// An upstream is the copy that a standby reads from.
type upstream struct {
	url string
	// takeover is the term for which the standby catches up with another standby, or 0 if it follows the primary.
	takeover uint64
}

// followPrimary copies the primary, whichever that is, until ctx ends or an error is final.
func (s *Standby) followPrimary(ctx context.Context) error {
	backoff := retry.New(minRetryWait, maxRetryWait)
	for failures := 0; ctx.Err() == nil; failures++ {
		attempt, cancel := context.WithCancel(ctx)
		s.mu.Lock()
		roster := s.term.State().Roster
		if roster.Term != s.followedTerm {
			failures = 0
			backoff.Reset()
		}
		s.interrupt, s.followedTerm = cancel, roster.Term
		s.mu.Unlock()

		// The roster knows the primary after a takeover, and the options know it after a move, so both are tried.
		var err error
		switch {
		case s.election != nil:
			err = s.followElected(attempt)
		case roster.Term > 0 && roster.Primary.Address != "" && failures%2 == 0:
			err = s.follow(attempt, upstream{url: s.peers.Scheme + roster.Primary.Address})
		default:
			err = s.follow(attempt, upstream{url: s.o.URL})
		}
		if errors.Is(err, log.ErrOtherHistory) {
			err = fmt.Errorf("the region does not continue the data in %s: %w. Keep this folder: it may be the only copy. "+
				"Stop the region and run `headwater takeover` on it, or start the standby on another folder", s.o.Dir, err)
		}
		if errors.Is(err, errDisk) || errors.Is(err, log.ErrOtherHistory) && !s.o.KeepTrying {
			cancel()
			return err
		}
		if attempt.Err() == nil {
			s.setErr(err)
		}
		backoff.Wait(attempt)
		cancel()
	}
	return nil
}

// followElected copies the primary that the election has found, for as long as it is that.
func (s *Standby) followElected(ctx context.Context) error {
	address, following, err := s.Primary()
	if err != nil {
		return err
	}
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	defer context.AfterFunc(following, cancel)()
	return s.follow(ctx, upstream{url: s.peers.Scheme + address})
}

// setErr records whether the region can be followed, and logs when that changes.
func (s *Standby) setErr(err error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	switch {
	case err != nil && (s.err == nil || errors.Is(err, log.ErrOtherHistory) && !s.diverged):
		s.diverged = errors.Is(err, log.ErrOtherHistory)
		s.o.Log.Warn("can't follow the region; trying again", "region", s.o.Region, "err", err)
	case err == nil && s.err != nil:
		s.o.Log.Info("following the region again", "region", s.o.Region)
	}
	if s.err = err; err == nil {
		s.heard = time.Now()
	}
}

var (
	// errNoGraph means that the folder has no copy of the graph that the log can continue.
	errNoGraph = errors.New("there is no copy of the graph yet")
	// errLeftBehind means that the folder has entries of an earlier term that the current one does not continue.
	errLeftBehind = errors.New("the copy has entries that the new primary does not have")
	errNotPrimary = errors.New("this is a standby, not the region's primary")
	// errDisk is wrapped by errors of the standby's own folder.
	errDisk = errors.New("write the copy")
)

// follow copies the log, and now and then the graph, until an error occurs.
func (s *Standby) follow(ctx context.Context, from upstream) error {
	var background sync.WaitGroup
	defer background.Wait()
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	for {
		err := s.step(ctx, from)
		if errors.Is(err, errLeftBehind) {
			err = s.setAside()
		}
		if err != nil {
			return err
		}
		if s.graphIsDue() && s.copying.TryLock() {
			background.Go(func() {
				defer s.copying.Unlock()
				if err := s.copyGraph(ctx, from, false); err != nil && ctx.Err() == nil {
					s.o.Log.Warn("copying the region's graph failed; trying again", "region", s.o.Region, "err", err)
					time.Sleep(maxRetryWait)
				}
			})
		}
	}
}

// graphIsDue reports whether the graph should be copied again.
func (s *Standby) graphIsDue() bool {
	last := s.log.Load().End().Offset
	s.mu.Lock()
	defer s.mu.Unlock()
	return last >= s.base.Position+s.o.CopyEntries || last > s.base.Position && time.Since(s.copiedAt) > s.o.CopyAge
}

// step copies the next segment of the log, or the graph if the log can't go on without it.
func (s *Standby) step(ctx context.Context, from upstream) error {
	err := s.copySegment(ctx, from)
	if errors.Is(err, log.ErrTrimmed) || errors.Is(err, errNoGraph) {
		s.copying.Lock()
		defer s.copying.Unlock()
		return s.copyGraph(ctx, from, true)
	}
	return err
}

func (s *Standby) hasGraph() bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.hasBase
}

func (s *Standby) copySegment(ctx context.Context, from upstream) error {
	if !s.hasGraph() {
		return errNoGraph
	}
	ctx, cancel := context.WithTimeout(ctx, 10*pollTime)
	defer cancel()
	body, sender, err := s.call(ctx, from, LogPath, request{})
	if err != nil {
		return err
	}
	defer func() { _ = body.Close() }() // it has been read
	var segment log.Segment
	if err := gob.NewDecoder(body).Decode(&segment); err != nil {
		return err
	}

	s.writing.Lock()
	defer s.writing.Unlock()
	if err := s.checkSender(from, sender); err != nil {
		return err
	}
	l, own := s.log.Load(), s.term.State()
	switch last := l.End().Offset; {
	case sender.LogTerm != own.LogTerm && own.GraphEnd > last:
		return errNoGraph // the graph may contain entries at offsets that the new term has given to others
	case segment.First != last+1:
		return nil // a copy of the graph has overtaken the request
	}
	if err := s.term.Update(func(t *term.State) { adopt(t, sender) }); err != nil {
		return fmt.Errorf("%w: %w", errDisk, err)
	}
	if err := l.AppendSegment(segment); err != nil {
		return fmt.Errorf("%w: %w", errDisk, err)
	}
	s.setErr(nil)
	return nil
}

// checkSender returns an error if data of a copy in this state must not be stored. The caller holds s.writing while it
// stores them.
func (s *Standby) checkSender(from upstream, sender term.State) error {
	own := s.term.State()
	switch {
	case from.takeover == 0 && sender.Standby:
		return errNotPrimary
	case !own.Standby || max(sender.Roster.Term, from.takeover) < own.Newest():
		return fmt.Errorf("%s is in term %d, but a takeover has begun term %d", from.url, sender.Roster.Term, own.Newest())
	}
	return nil
}

// adopt records that a standby's log is a prefix of the sender's.
func adopt(t *term.State, sender term.State) {
	if t.Roster.Group != sender.Roster.Group {
		t.Roster = sender.Roster
	}
	t.LogTerm = sender.LogTerm
}

// call completes and sends a request, and returns the body of the response, which the caller closes, and the state of its sender.
func (s *Standby) call(ctx context.Context, from upstream, path string, q request) (_ io.ReadCloser, sender term.State, _ error) {
	own := s.term.State()
	q.Region, q.Standby, q.From, q.Address, q.After = s.o.Region, own.ID, own, s.address(), s.log.Load().End()
	var body bytes.Buffer
	if err := gob.NewEncoder(&body).Encode(q); err != nil {
		return nil, sender, err
	}
	r, err := http.NewRequestWithContext(ctx, http.MethodPost, strings.TrimSuffix(from.url, "/")+path, &body)
	if err != nil {
		return nil, sender, err
	}
	r.Header.Set("Content-Type", "application/octet-stream")
	response, err := s.o.HTTP.Do(r)
	if err != nil {
		return nil, sender, err
	}
	// A region of a version without terms sends no state, and so is in term 0.
	_ = json.Unmarshal([]byte(response.Header.Get(stateHeader)), &sender)
	if err := s.term.Learn(sender); err != nil {
		return nil, sender, errors.Join(errDisk, err, response.Body.Close())
	}
	err = responseError(response)
	if errors.Is(err, log.ErrOtherHistory) && sender.Roster.Group == own.Roster.Group {
		if stale := s.checkSender(from, sender); stale != nil {
			err = stale
		} else if sender.Primary() && sender.LogTerm > own.LogTerm {
			err = errLeftBehind
		}
	}
	return response.Body, sender, err
}
