package search

import (
	"context"
	"errors"
	"maps"
	"strings"
	"sync/atomic"
	"time"

	"headwater/gateway/feed"
	"headwater/graph"
	"headwater/graph/view"
)

const (
	// maxRecent is how many changed nodes are kept. Comparing a text with more takes as long as searching for it.
	maxRecent = 2000
	// maxCatchUp is how long a caller reads changes. It can always search instead.
	maxCatchUp = 250 * time.Millisecond
)

// recentChanges has the texts of the nodes that have changed lately. They show that most changes do not affect the
// result of a search, without asking the regions for each cached one. The feed is read only when somebody asks.
type recentChanges struct {
	log atomic.Pointer[changeLog]

	// turn has a value while the feed is read, and guards cursor. Waiting for it takes less time than searching again.
	turn   chan struct{}
	cursor string // empty if there is no log, or it can't be continued
}

// A changeLog is immutable.
type changeLog struct {
	// nodes are all changes after the position start. They include those up to marks.
	start uint64
	nodes []changedNode
	marks map[string]graph.Mark
}

func (l *changeLog) end() uint64 {
	if l == nil {
		return 0
	}
	return l.start + uint64(len(l.nodes))
}

func (l *changeLog) includes(marks map[string]graph.Mark) bool {
	return l != nil && graph.SameRevisions(l.marks, marks)
}

// A changedNode has the folded names of a node and its columns, and all words by which these can be found.
type changedNode struct{ names, words string }

// Position returns a position in the changes. A view that is opened afterwards has all changes up to there. t may be
// nil.
func (t *Tracker) Position() uint64 {
	if t == nil {
		return 0
	}
	return t.recent.log.Load().end()
}

// Watch begins to keep changes, for a caller that has searched the graph as of some marks and is going to call
// Unmatched. t may be nil.
func (t *Tracker) Watch(ctx context.Context, marks map[string]graph.Mark) {
	if t != nil && t.recent.log.Load() == nil {
		t.recent.catchUp(ctx, t.feed, marks)
	}
}

// Unmatched reports whether it is certain that no node which has changed after a position, and up to some marks,
// matches words, or if that is nil, has a text in one of its names. It also returns the position up to which that is
// so. A node that has lost a word does not count, so the caller must watch those that it has found. t may be nil.
func (t *Tracker) Unmatched(ctx context.Context, after uint64, marks map[string]graph.Mark, text string,
	words *Query) (upTo uint64, ok bool) {
	if t == nil {
		return 0, false
	}
	l := t.recent.catchUp(ctx, t.feed, marks)
	if !l.includes(marks) || after < l.start || after > l.end() {
		return 0, false
	}
	text = view.FoldText(text)
	for _, n := range l.nodes[after-l.start:] {
		if words == nil && strings.Contains(n.names, text) || words != nil && words.mayMatchAmong(n.words) {
			return 0, false
		}
	}
	return l.end(), true
}

// mayMatchAmong reports whether a node with some of the words in a list can match.
func (q *Query) mayMatchAmong(words string) bool {
	if q.similar {
		return q.covers(q.matchText(words).inName())
	}
	var have termSet
	for i := range q.terms {
		if strings.Contains(words, q.terms[i].stem) {
			have |= 1 << i
		}
	}
	return q.covers(have)
}

var errMissed = errors.New("there are too many changes, or a region is unavailable")

// catchUp tries to read the changes up to some marks, and returns the log, which may be nil.
func (r *recentChanges) catchUp(ctx context.Context, f *feed.Feed, marks map[string]graph.Mark) *changeLog {
	if l := r.log.Load(); l.includes(marks) {
		return l
	}
	waiting, stopWaiting := context.WithTimeout(ctx, maxCatchUp)
	defer stopWaiting()
	select {
	case r.turn <- struct{}{}:
		defer func() { <-r.turn }()
	case <-waiting.Done():
		return r.log.Load()
	}
	last := r.log.Load()
	if last.includes(marks) {
		return last
	}

	// If the log can't be continued, begin one that covers no earlier position.
	ctx, cancel := context.WithTimeout(ctx, maxCatchUp)
	defer cancel()
	next, err := r.continued(ctx, f, last)
	if err != nil {
		next = &changeLog{start: last.end() + 1}
		if r.cursor, err = f.Now(ctx); err != nil {
			return last
		}
	}
	next.marks = maps.Clone(marks)
	r.log.Store(next)
	return next
}

// continued returns a log with the changes of another one and all since.
func (r *recentChanges) continued(ctx context.Context, f *feed.Feed, last *changeLog) (*changeLog, error) {
	if r.cursor == "" {
		return nil, errMissed
	}
	next := &changeLog{start: last.start, nodes: last.nodes}
	err := f.Since(ctx, r.cursor, func(events []feed.Event) error {
		for i := range events {
			e := &events[i]
			if e.Type == feed.Gap || e.Partial || next.end() > last.end()+maxRecent {
				return errMissed
			}
			if e.Type == feed.End {
				r.cursor = e.Cursor
			}
			next.add(e)
		}
		return nil
	})
	if excess := len(next.nodes) - maxRecent; excess > 0 {
		next.start, next.nodes = next.start+uint64(excess), next.nodes[excess:]
	}
	return next, err
}

// add adds an event to a log that has not been published.
func (l *changeLog) add(e *feed.Event) {
	switch e.Type {
	case feed.NodeSet:
		l.nodes = append(l.nodes, textsOf(e.Node.View()))
	case feed.NodeRemoved, feed.AliasSet: // these lack the former name, so any search may be affected
		l.start, l.nodes = l.end()+1, nil
	case feed.FlowRemoved: // it may have been all that was known of a column
		l.nodes = append(l.nodes, changedNode{names: e.Flow.From.Column + " " + e.Flow.To.Column})
	case feed.SchemaChanged:
		for _, c := range e.Schema.Removed {
			l.nodes = append(l.nodes, changedNode{names: view.FoldText(c.Path)})
		}
	}
}

func textsOf(n *view.Node) changedNode {
	names, others := []string{namesOf(n)}, []string{contextOf(n), columnContext, descriptionOf(n)}
	for _, c := range n.AllColumns() {
		names, others = append(names, c.Path), append(others, clipDescription(c.Description))
	}
	var all strings.Builder
	seen := map[string]bool{}
	for word := range words(strings.Join(append(others, names...), " ")) {
		if !seen[word] {
			seen[word] = true
			all.WriteString(word + " ")
		}
	}
	return changedNode{view.FoldText(strings.Join(names, " ")), all.String()}
}
