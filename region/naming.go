package region

import (
	"context"
	"encoding/json"
	"maps"
	"slices"
	"strings"
	"sync"
	"sync/atomic"

	"headwater/graph"
	"headwater/graph/plan"
	"headwater/graph/view"
	"headwater/ingest/naming"
	"headwater/internal/remote"
	"headwater/region/internal/reconcile"
)

// currentRules are the rules that apply now: those of the configuration, then those of editors, then those that join the loopback
// addresses of a server.
type currentRules struct {
	all atomic.Pointer[Rules]
	// applying is held while rules are applied to the stored names.
	applying sync.Mutex

	mu     sync.Mutex // guards the fields below
	edited []NamingRule
	// loopback has the namespaces with a loopback address that have been reported. It is nil until the stored names have been read.
	loopback map[string]bool
}

// loopbackKey is the name under which the log has currentRules.loopback.
const loopbackKey = "loopback"

// loopbackHosts are the names of the machine itself, the best one first.
var loopbackHosts = []string{"://localhost", "://127.0.0.1", "://[::1]"}

// loopbackHost returns the index of a namespace's host among loopbackHosts, or -1.
func loopbackHost(namespace string) int {
	if remote.Is(namespace) { // that is another machine
		return -1
	}
	return slices.IndexFunc(loopbackHosts, func(host string) bool {
		_, rest, ok := strings.Cut(namespace, host)
		return ok && (rest == "" || rest[0] == ':' || rest[0] == '/')
	})
}

func (n *Node) loadRules() error {
	stored, err := n.log.Meta(loopbackKey)
	if err == nil && stored != nil {
		err = json.Unmarshal(stored, &n.rules.loopback)
	}
	n.combineRules()
	return err
}

// combineRules sets the rules that apply, and reports whether they have changed. n.rules.mu is held, or the node has not started.
func (n *Node) combineRules() bool {
	r := &Rules{Aliases: n.options.Rules.Aliases, Naming: slices.Concat(n.options.Rules.Naming, n.rules.edited)}
	ruled := map[string]bool{}
	for _, rule := range r.Naming {
		from, _ := naming.Namespace(rule.Namespace)
		ruled[from] = ruled[from] || rule.Prefix == "" && rule.Parts == 0
	}
	for _, namespace := range slices.Sorted(maps.Keys(n.rules.loopback)) {
		own := loopbackHost(namespace)
		for _, host := range loopbackHosts[:max(own, 0)] {
			// A rule that says otherwise comes first, and must not lead back.
			better := strings.Replace(namespace, loopbackHosts[own], host, 1)
			if to, _ := r.apply(graph.Name{Kind: graph.DataStoreKind, Namespace: better, Name: "table"}); n.rules.loopback[better] && !ruled[namespace] && to.Namespace != namespace {
				r.Naming = append(r.Naming, NamingRule{Namespace: namespace, ToNamespace: better})
				break
			}
		}
	}
	before := n.rules.all.Swap(r)
	return before == nil || !slices.Equal(before.Naming, r.Naming)
}

// ResolveName returns the name that the current rules give a data store, or that of its series, or false if it has neither.
func (n *Node) ResolveName(name graph.Name) (graph.Name, bool) {
	ruled, ok := n.rules.all.Load().Resolve(n.seriesOf(name))
	ruled = n.seriesOf(ruled)
	return ruled, ok || ruled != name
}

// UseNaming replaces the naming rules that editors have set, which the caller stores. ApplyRules applies them to the stored names.
func (n *Node) UseNaming(rules []NamingRule) error {
	if err := (&Rules{Naming: rules}).Check(); err != nil {
		return &graph.BadInputError{What: err.Error()}
	}
	n.rules.mu.Lock()
	defer n.rules.mu.Unlock()
	n.rules.edited = rules
	n.combineRules()
	return nil
}

// noteLoopback records the namespaces of some names, if they have a loopback address. If that gives a server a second name, all its
// names are joined in the background.
func (n *Node) noteLoopback(names []graph.Name) error {
	for _, name := range names {
		if name.Kind != graph.DataStoreKind || name.Column != "" || loopbackHost(name.Namespace) < 0 {
			continue
		}
		n.rules.mu.Lock()
		var err error
		if !n.rules.loopback[name.Namespace] && naming.PlatformOf(name.Namespace).Scheme != "" {
			err = n.addLoopback(n.derivations.cause, name.Namespace)
		}
		n.rules.mu.Unlock()
		if err != nil {
			return err
		}
	}
	return nil
}

// addLoopback adds namespaces to those that are stored. cause is that of the work which follows. n.rules.mu is held.
func (n *Node) addLoopback(cause uint64, namespaces ...string) error {
	next := map[string]bool{}
	maps.Copy(next, n.rules.loopback)
	for _, namespace := range namespaces {
		next[namespace] = true
	}
	encoded, _ := json.Marshal(next) // it has only strings
	if err := n.log.SetMeta(loopbackKey, encoded); err != nil {
		return err
	}
	if n.rules.loopback = next; n.combineRules() {
		n.reconciler.RulesChanged(cause)
	}
	return nil
}

// readLoopback adds the loopback addresses among the stored names, which an earlier release has not noted.
func (n *Node) readLoopback(ctx context.Context) error {
	found := map[string]bool{}
	for name, err := range n.store.Names(ctx) {
		if err != nil {
			return err
		}
		if name.Kind == graph.DataStoreKind && loopbackHost(name.Namespace) >= 0 && naming.PlatformOf(name.Namespace).Scheme != "" {
			found[name.Namespace] = true
		}
	}
	n.rules.mu.Lock()
	defer n.rules.mu.Unlock()
	return n.addLoopback(reconcile.Now, slices.Collect(maps.Keys(found))...)
}

// ruleNewNames schedules the aliases that the rules give to the names that a change adds. Most have theirs from withRules, but not those
// that only SQL has.
func (n *Node) ruleNewNames(c *plan.Change) error {
	if err := n.noteLoopback(c.Names); err != nil {
		return err
	}
	for _, name := range c.Names {
		if alias, ok := n.newAlias(name); ok {
			n.derivations.schedule(alias)
		}
	}
	return n.joinDatedNames(c)
}

// newAlias returns the alias that the naming rules give a data store, unless it has been returned before.
func (n *Node) newAlias(name graph.Name) (graph.Delta, bool) {
	if name.Kind != graph.DataStoreKind || name.Column != "" {
		return graph.Delta{}, false
	}
	to, ok := n.rules.all.Load().apply(name)
	if !ok {
		return graph.Delta{}, false
	}
	_, done := n.ruledNames.LoadOrStore(name.ID(), true)
	return aliasDelta(name, to, ruleTime), !done
}

// removeDropped removes the aliases that would bring a dropped table back under a name that nothing has reported. It gets its alias when
// it is reported again.
func removeDropped(ctx context.Context, v view.View, aliases map[graph.ID][2]graph.Name) error {
	targets := map[graph.ID]graph.ID{} // by the dropped name
	if _, err := v.Nodes(ctx, slices.SortedFunc(maps.Keys(aliases), graph.ID.Compare), view.WantUncached, func(n view.Node) error {
		if pair, ok := aliases[n.ID]; ok && n.Deleted != 0 {
			targets[n.ID] = pair[1].ID()
		}
		return nil
	}); err != nil {
		return err
	}
	known, _, err := view.NodesOf(ctx, v, slices.Collect(maps.Values(targets)))
	for name, target := range targets {
		if known[target].IsZero() {
			delete(aliases, name)
		}
	}
	return err
}
