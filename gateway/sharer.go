package gateway

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"sync"
	"time"

	"headwater/gateway/border"
	"headwater/graph"
	"headwater/graph/view"
	"headwater/internal/cluster/call"
	"headwater/internal/cluster/shared"
	"headwater/internal/retry"
	"headwater/region/bus"
)

const (
	// shareInterval is how long changes are collected before they are shared, and shareRetry the pause after a failure.
	shareInterval = 50 * time.Millisecond
	shareRetry    = time.Second
	// shareChunk is how many data stores are shared at a time.
	shareChunk = 500
)

// A sharer tells regions what the others know about the data stores on the border: see package shared. It works at the gateway
// that leads.
//
// It begins with all of them, as it does after another naming, and after a region's stream was not continued. Then it follows
// the changes. Regions ignore what they know already, so nothing is stored here.
type sharer struct {
	g *Gateway
	// series has the dated names on the border and their regions, by pattern, until that is a series. Only run uses it.
	series map[graph.ID]map[graph.ID]string
	jobs   jobSharing

	mu sync.Mutex // guards the fields below
	// nodes has the node on the border that a name belongs to, by its bus.ShortID. It is nil while the gateway does not lead.
	nodes map[uint64]graph.ID
	// pending has names whose nodes must be shared.
	pending map[graph.ID]bool
	// sharing has those that have been taken from it, until they are shared. basis is what both are complete for.
	sharing map[graph.ID]bool
	basis   basis
	// forgetting is set from a new basis until the regions have been asked to forget what has left the border.
	forgetting bool
	// lessons has the latest entries that regions have appended because of the sharer, oldest first.
	lessons []lesson
	// next is the pass that begins next.
	next *pass
}

// A pass is one round of the sharer. complete is set before done is closed.
type pass struct {
	done chan struct{}
	// complete is set if it has shared all that was pending when it began, except what needs a missing region.
	complete bool
	// isAwaited is set, before it begins, if somebody waits for it.
	isAwaited bool
}

// note takes the names that an entry of a region's stream adds or changes.
func (s *sharer) note(e *bus.Entry) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.nodes == nil {
		return
	}
	for _, n := range e.Names {
		s.pending[n.ID()] = true
	}
	for _, short := range e.Touched {
		if node, ok := s.nodes[short]; ok {
			s.pending[node] = true
		}
	}
}

// A basis is what the changes that a sharer has seen are complete for.
type basis struct {
	index       *border.Index
	generations map[*follower]uint64
}

func (g *Gateway) sharingBasis() basis {
	g.mu.Lock()
	defer g.mu.Unlock()
	b := basis{g.index, map[*follower]uint64{}}
	for _, f := range g.followers {
		b.generations[f] = f.changes.Generation()
	}
	return b
}

// continues reports whether the changes since an earlier basis have all been seen, under the same naming.
func (b basis) continues(earlier basis) bool {
	return earlier.index != nil && b.index.Catalog().SameNaming(earlier.index.Catalog()) && maps.Equal(b.generations, earlier.generations)
}

// run shares until ctx ends.
func (s *sharer) run(ctx context.Context) {
	var unchecked []string // the regions that may have learned names which have left the border
	failing := false
	for retry.Sleep(ctx, shareInterval) {
		s.mu.Lock()
		p, last := s.next, s.basis
		s.next = &pass{done: make(chan struct{})}
		s.mu.Unlock()

		now := s.g.sharingBasis()
		switch {
		case !s.g.Catalog.Leads():
			s.reset(basis{})
			close(p.done)
			continue
		case !now.continues(last):
			unchecked = s.g.regionNames()
			s.reset(now)
		}
		var err, failed error
		unchecked, err = s.forget(ctx, now.index, unchecked)
		unjoined := s.shareJobs(ctx, now.index, p.isAwaited)
		p.complete, failed = s.sharePending(ctx, now.index)
		p.complete = p.complete && unjoined == nil
		close(p.done)
		if err = errors.Join(err, unjoined, failed); err != nil {
			if !failing && ctx.Err() == nil {
				s.g.o.Log.Info("regions can't learn everything from each other for now; trying again", "why", err)
			}
			retry.Sleep(ctx, shareRetry)
		}
		failing = err != nil
	}
}

// reset makes all names of a basis pending, or ends the work if it is zero.
func (s *sharer) reset(b basis) {
	s.series, s.jobs = map[graph.ID]map[graph.ID]string{}, jobSharing{}
	s.mu.Lock()
	s.nodes, s.pending, s.lessons, s.basis = nil, nil, nil, basis{}
	if b.index != nil {
		s.nodes, s.pending = map[uint64]graph.ID{}, map[graph.ID]bool{}
	}
	s.mu.Unlock()
	if b.index != nil {
		s.postpone(b.index.IDs())
		s.mu.Lock()
		s.basis, s.forgetting = b, true
		s.mu.Unlock()
	}
}

func (s *sharer) postpone(names []graph.ID) {
	s.mu.Lock()
	defer s.mu.Unlock()
	for _, name := range names {
		s.pending[name] = true
	}
}

// watch makes later changes of a name concern a node. It reports whether that is new.
func (s *sharer) watch(name, node graph.ID) bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	_, known := s.nodes[bus.ShortID(name)]
	s.nodes[bus.ShortID(name)] = node
	return !known
}

// forget makes some regions forget the schemas and aliases of names that are not on the border. It returns those that have not answered.
func (s *sharer) forget(ctx context.Context, index *border.Index, regions []string) (rest []string, _ error) {
	_, gaps := askRegions(ctx, s.g, regions, s.g.o.RegionTimeout, func(ctx context.Context, f *follower) (bool, error) {
		if reason := f.Missing(); reason != "" {
			return false, errors.New(reason)
		}
		names, err := shared.Learned.Call(ctx, f.link.Calls, true)
		var gone []shared.Schema
		var unshared []graph.ID
		for _, name := range names {
			if _, onBorder := index.Region(name); !onBorder {
				gone = append(gone, shared.Schema{Name: name, Since: time.Now().UnixNano()})
				unshared = append(unshared, name)
			}
		}
		if len(gone) > 0 {
			_, err = shared.Learn.Call(ctx, f.link.Calls, gone)
		}
		if len(gone) > 0 && err == nil {
			_, err = s.shareAliases(ctx, index, map[string][]graph.ID{f.region.Name: unshared})
		}
		return true, ignoreOlder(err)
	})
	for _, gap := range gaps {
		rest = append(rest, gap.Region)
	}
	return rest, gapError(gaps)
}

// appendBorderNodes appends the nodes that must be shared when a name changes: none unless it is on the border. The members of a
// global table and the table itself have each other's columns.
func appendBorderNodes(nodes []graph.ID, index *border.Index, name graph.ID) []graph.ID {
	id := index.Node(name)
	if table := cmp.Or(index.Table(id), index.TableOf(id)); table != nil {
		nodes = append(nodes, table.ID)
		for _, m := range table.Members {
			nodes = append(nodes, m.ID)
		}
	} else if len(index.Sources(id)) > 0 {
		nodes = append(nodes, id)
	}
	return nodes
}

// sharePending shares the nodes of the names that are pending. Those that it fails for stay so. It returns pass.complete.
func (s *sharer) sharePending(ctx context.Context, index *border.Index) (complete bool, err error) {
	s.mu.Lock()
	pending := s.pending
	s.pending, s.sharing, s.forgetting = map[graph.ID]bool{}, pending, false
	s.mu.Unlock()
	defer func() {
		s.mu.Lock()
		defer s.mu.Unlock()
		s.sharing = nil
	}()

	var nodes []graph.ID
	for id := range pending {
		nodes = appendBorderNodes(nodes, index, id)
	}

	// What needs a region that is missing waits, so that it costs no reads and holds up nothing else.
	missing := map[string]string{}
	for _, name := range s.g.regionNames() {
		if f := s.g.follower(name); f == nil {
			missing[name] = errNotFollowed.Error()
		} else if reason := f.Missing(); reason != "" {
			missing[name] = reason
		}
	}
	var waiting []graph.ID
	nodes = slices.DeleteFunc(graph.SortedSet(nodes), func(node graph.ID) bool {
		for region := range regionalNames(index, node) {
			if missing[region] != "" {
				waiting = append(waiting, node)
				return true
			}
		}
		return false
	})
	s.postpone(waiting)
	if len(waiting) > 0 && len(nodes) == 0 {
		return true, fmt.Errorf("regions are missing: %v", missing)
	}
	complete = true
	for chunk := range slices.Chunk(nodes, shareChunk) {
		again, failed := s.share(ctx, index, chunk)
		if failed != nil {
			again, err = chunk, failed
		}
		s.postpone(again)
		complete = complete && len(again) == 0
	}
	return complete, err
}

// callEach calls a method of each region that there is a question for. Older regions answer with the zero value.
func callEach[Q, A any](ctx context.Context, g *Gateway, m call.Method[Q, A], questions map[string]Q) ([]answer[A], error) {
	answers, gaps := askRegions(ctx, g, slices.Sorted(maps.Keys(questions)), g.o.RegionTimeout, func(ctx context.Context, f *follower) (A, error) {
		a, err := m.Call(ctx, f.link.Calls, questions[f.region.Name])
		return a, ignoreOlder(err)
	})
	return answers, gapError(gaps)
}

func ignoreOlder(err error) error {
	if errors.Is(err, call.ErrUnknown) {
		return nil
	}
	return err
}

// gapError returns the first of some gaps as an error, or nil.
func gapError(gaps []view.Gap) error {
	if len(gaps) == 0 {
		return nil
	}
	return fmt.Errorf("region %q: %s", gaps[0].Region, gaps[0].Reason)
}
