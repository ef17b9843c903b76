// Package standby keeps a copy of a region on another machine, so that nothing is lost if the region's machine is.
//
// A [Standby] follows the region's log and writes the same entries to a log of its own. From time to time it also copies
// the files of the region's graph, so that entries that these contain can be trimmed from its log. Its folder is
// therefore always like that of a region after a crash: after [TakeOver], a region is started on it, and applies the rest of
// the log.
//
// The region has a [Source], which knows how far each standby has got. It can make the region wait for a standby before
// it acknowledges an event. These rules then keep a takeover from losing the event, and the old primary from
// acknowledging another:
//
//  1. A confirmation counts only if the standby is in the roster (see package term), and has stored that roster, as have
//     all other standbys that are connected.
//  2. A takeover needs a promise of every standby in the newest roster. After its promise a standby stores no entry of an
//     earlier term, so the old primary gets no more confirmations. With a [Failover], a primary that has stepped down
//     can take the place of one standby; see elect.
//  3. The new primary first copies the longest of their logs, which has all that any of them has confirmed.
//  4. That log must reach the roster's floor, which covers what standbys of earlier rosters have confirmed.
//  5. No copy is ever deleted. One that a later term does not continue is moved aside. With a [Failover], which
//     implies that the region waits for its standbys, only the last of those is kept.
//
// A standby that was away while another one joined learns of it from that one, or from the operator (Takeover.Ask).
//
// The same promises tell a primary that it has not been replaced; see [Source.CheckLease].
//
// A standby with a [Failover] makes the same takeover by itself, once the gateways have granted it the term.
package standby

import (
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"log/slog"
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"golang.org/x/sync/errgroup"

	"headwater/graph"
	"headwater/region/log"
	"headwater/region/term"
)

// Options configure a standby. Region, URL and Dir are required.
type Options struct {
	Region string
	// URL is the base URL of the region. After a takeover the standby follows the new primary.
	URL string
	// Address is the host and port at which the other copies reach the standby's handler. If the host is unspecified, it is
	// the one that the standby's requests come from.
	Address string
	// KeepTrying makes Run go on if the region does not continue the standby's data, so that it is there for a takeover.
	KeepTrying bool
	// Failover, unless nil, lists the copies of the region. Address, and all of URL but its scheme, are then not used.
	Failover *Failover
	// Dir is the data folder. It belongs to the standby alone.
	Dir string
	// HTTP is the client for requests to the region. Default: http.DefaultClient.
	HTTP *http.Client
	// CopyEntries is after how many log entries the graph is copied again, and CopyAge after which time if there is any new
	// entry. Defaults: 100,000 and an hour.
	CopyEntries uint64
	CopyAge     time.Duration
	Log         *slog.Logger
}

func (o *Options) setDefaults() {
	if o.HTTP == nil {
		o.HTTP = http.DefaultClient
	}
	if o.CopyEntries == 0 {
		o.CopyEntries = 100_000
	}
	if o.CopyAge == 0 {
		o.CopyAge = time.Hour
	}
	if o.Log == nil {
		o.Log = slog.Default()
	}
}

// client returns a client for the other copies of the region.
func (o *Options) client() term.Client {
	scheme, _, _ := strings.Cut(o.URL, "://")
	return term.Client{HTTP: o.HTTP, Scheme: scheme + "://"}
}

// openLog opens the folder's log. It fails while another process uses the folder.
func (o *Options) openLog() (*log.Log, error) {
	return log.Open(filepath.Join(o.Dir, logDir), log.Options{Log: o.Log})
}

// A Standby is a copy of a region. These invariants hold for its folder:
//
//  1. The log continues the graph: it has all entries after those that the graph contains.
//  2. The graph is replaced as a whole. A copy that is not finished is in a folder of its own.
//  3. The log is only trimmed after the graph has been replaced.
type Standby struct {
	o      Options
	term   *term.File
	peers  term.Client
	sender sender
	// election is nil without a Failover.
	election *election
	// log is a copy of the region's log. Only setAside replaces it.
	log atomic.Pointer[log.Log]
	// writing is held while the log or the graph changes, and while a term is promised. No entry of an earlier term can
	// therefore follow a promise.
	writing sync.Mutex
	// candidate is the other standby that the last promise was made to, at promisedAt. writing guards both.
	candidate  string
	promisedAt time.Time
	// copying is held while the graph is being received, and takingOver during a takeover.
	copying, takingOver sync.Mutex
	// promoted is closed when the standby has taken over.
	promoted chan struct{}

	mu       sync.Mutex // guards the fields below
	base     graph.Mark // what the copy of the graph contains at least
	hasBase  bool
	copiedAt time.Time
	heard    time.Time
	err      error // why the region can't be followed, or nil
	diverged bool  // the error that was logged last is a log.ErrOtherHistory
	// interrupt ends the requests to the primary of followedTerm.
	interrupt    context.CancelFunc
	followedTerm uint64
}

// Open opens the standby's folder, or creates it.
func Open(o Options) (*Standby, error) {
	o.setDefaults()
	if err := os.MkdirAll(o.Dir, 0o755); err != nil {
		return nil, err
	}
	l, err := o.openLog()
	if err != nil {
		return nil, err
	}
	s := &Standby{o: o, peers: o.client(), election: newElection(o.Failover), promoted: make(chan struct{}), interrupt: func() {}}
	s.log.Store(l)
	if err := s.load(); err != nil {
		return nil, errors.Join(err, l.Close())
	}
	s.sender = sender{region: o.Region, dir: o.Dir, term: s.term, log: s.log.Load, backup: s.linkGraph, admit: s.admit, logger: o.Log}
	return s, nil
}

// load reads the state of the folder, and marks it as that of a standby.
func (s *Standby) load() (err error) {
	if err := Recover(s.o.Dir); err != nil {
		return err
	}
	if s.term, err = term.Open(s.o.Dir, s.o.Region); err != nil {
		return err
	}
	position, err := s.log.Load().Meta(basePosition)
	if err != nil {
		return err
	}
	// The folder of a former primary has no such position. Its graph contains at least what was trimmed from its log.
	first, last := s.log.Load().Bounds()
	copied, _ := strconv.ParseUint(string(position), 10, 64) // 0 only makes the next copy come sooner
	_, noGraph := os.Stat(filepath.Join(s.o.Dir, graphDir))
	s.hasBase, s.base.Position = noGraph == nil && (position != nil || last > 0), max(copied, first-1)
	err = s.term.Update(func(t *term.State) {
		if !t.Standby && !t.Primary() {
			t.FormerID = t.ID
		}
		if !t.Standby { // a new ID, because the folder may be a backup of the primary's
			t.ID, t.Standby = rand.Text(), true
		}
	})
	return errors.Join(err, os.RemoveAll(filepath.Join(s.o.Dir, backupDir))) // left by a crash
}

// basePosition is the key under which the standby's log has the position of the graph.
const basePosition = "standby"

// Close closes the folder.
func (s *Standby) Close() error { return s.log.Load().Close() }

// A Status is the state of a standby.
type Status struct {
	// Position is the newest entry of the region's log that is on the standby's disk.
	Position graph.LogPosition
	// Graph is the position up to which the copy of the graph has everything. Starting a region takes longer the further
	// it is behind.
	Graph uint64
	// Term is the newest term that the standby knows.
	Term uint64
	// Heard is when the region was last heard from.
	Heard time.Time
	// Err is why the standby can't take the region's place or is not up to date, or nil.
	Err error
}

// Status returns the state of the standby.
func (s *Standby) Status() Status {
	end := s.log.Load().End()
	s.mu.Lock()
	defer s.mu.Unlock()
	err := s.err
	if err == nil && !s.hasBase {
		err = errors.New("the graph is being copied")
	}
	return Status{Position: end, Term: s.term.State().Roster.Term, Graph: s.base.Position, Heard: s.heard, Err: err}
}

// Run follows the region until ctx ends, or the standby has taken over or is to begin a new region. It returns an error if the
// folder can't be written, or has data that the region does not continue.
func (s *Standby) Run(ctx context.Context) error {
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	g, ctx := errgroup.WithContext(ctx)
	g.Go(func() error { return s.followPrimary(ctx) })
	g.Go(func() error { return s.watch(ctx) })
	if s.election != nil {
		g.Go(func() error {
			s.campaign(ctx)
			return nil
		})
	}
	select {
	case <-s.promoted:
		cancel()
	case <-ctx.Done():
	}
	return g.Wait()
}

// watch exchanges rosters with the other copies until ctx ends.
func (s *Standby) watch(ctx context.Context) error {
	interval, listed := pollTime, []string(nil)
	if f := s.o.Failover; f != nil {
		interval, listed = probeInterval, f.Copies
	}
	next := func() ([]string, term.Request) {
		known, q := greeting(s.o.Region, s.term)
		return slices.Concat(listed, known), q
	}
	return s.peers.Watch(ctx, interval, next, func(a term.Answer) error {
		err := s.learn(a.State)
		s.election.observe(a, s.term.State())
		return err
	})
}

// learn stores what another copy knows, and stops waiting for a primary that has been replaced.
func (s *Standby) learn(other term.State) error {
	err := s.term.Learn(other)
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.term.State().Roster.Term > s.followedTerm {
		s.interrupt()
	}
	return err
}

// ServeHTTP serves [LogPath], [GraphPath], [TakeoverPath] and term.Path to the other copies of the region. The caller checks
// that requests come from members of the cluster.
func (s *Standby) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	switch r.URL.Path {
	case term.Path:
		serveJSON(w, r, s.answer)
	case TakeoverPath:
		serveJSON(w, r, func(q takeoverRequest) (takeoverResponse, error) {
			roster, err := s.takeOver(r.Context(), q)
			return takeoverResponse{roster, s.election != nil}, err
		})
	default:
		s.sender.ServeHTTP(w, r)
	}
}

// answer returns the standby's status, after it has promised a term if the request asks for that.
func (s *Standby) answer(q term.Request) (term.Status, error) {
	if err := checkRegion(s.o.Region, q.Region); err != nil {
		return term.Status{}, err
	}
	err := s.learn(q.From)
	if err == nil && q.Promise != 0 {
		err = s.promise(q.Promise, q.From.ID, q.Granted)
	}
	status := s.termStatus()
	s.election.exchange(q, &status)
	return status, err
}

func (s *Standby) termStatus() term.Status {
	return term.Status{State: s.term.State(), End: s.log.Load().End().Offset, Full: s.o.Failover.isFull(s.o.Dir)}
}

// promise makes the standby refuse entries of all terms before one, which a candidate wants to begin, with a grant or without.
func (s *Standby) promise(number uint64, candidate string, granted term.Grant) error {
	s.writing.Lock()
	defer s.writing.Unlock()
	state := s.term.State()
	// A rival would be safe, but would depose a primary that is just starting, so the first candidate gets some time. One with
	// a grant has waited already.
	starting := candidate != s.candidate && state.LogTerm < state.Promised && time.Since(s.promisedAt) < handoverTime &&
		granted != term.Grant{Term: number, To: candidate}
	if !state.Standby || number <= state.Newest() || starting {
		return fmt.Errorf("another takeover has begun term %d; unless it succeeds, try again in %s", state.Newest(), handoverTime)
	}
	if candidate != state.ID {
		s.candidate, s.promisedAt = candidate, time.Now()
	}
	return s.term.Update(func(t *term.State) { t.Promised = number })
}

// admit lets only a standby that is taking over read this one.
func (s *Standby) admit(_ *http.Request, q *request) error {
	if own := s.term.State(); own.Promised <= own.Roster.Term || q.From.Promised != own.Promised {
		return errNotPrimary
	}
	return nil
}
