// Package quality measures how far the lineage can be trusted: coverage, accuracy and completeness, a weighted score, and
// timeliness. docs/reference/quality-report.md has the method.
package quality

import (
	"cmp"
	"context"
	"slices"
	"time"

	"headwater/analysis/report"
	"headwater/graph/snapshot"
)

// A Query has what the snapshot does not know.
type Query struct {
	// Matters reports whether a data store is one of the assets whose sources should be known.
	Matters func(snapshot.Node) bool
	// Parents has the processes that only contain others, such as DAGs.
	Parents map[snapshot.Node]bool
	// DoubtTags are those with which a process shows that it was not fully understood.
	DoubtTags []string
	// Objections has what speaks against the lineage of data stores.
	Objections []Objection
	// Twins has, for each table of a server with two names, the node that it is under the other name.
	Twins map[snapshot.Node]snapshot.Node
	// Delays has the time from the latest change of some processes until it was received.
	Delays  map[snapshot.Node]time.Duration
	Weights Weights
	// History has earlier results of Result.Scores, the oldest first.
	History []Record
	// Compare is the day of the record that changes are measured from, or of the oldest one after it.
	Compare string
}

// Weights are those of the parts of the score. Only their ratios matter.
type Weights struct{ Coverage, Accuracy, Completeness float64 }

// An Objection is a reader's flag, or a disagreement with an audit log.
type Objection struct {
	// To is where the flow ends, and From where it begins, or snapshot.None.
	From, To snapshot.Node
	// Missing is set if the lineage lacks the flow, and not set if the flow is wrong.
	Missing bool
	// Flag is the number of the flag, or 0 for a disagreement.
	Flag uint64
}

// A Record has the scores of one day.
type Record struct {
	Day    string
	Scores map[string]float64
}

// A ratio counts what is good among what was looked at.
type ratio struct{ good, all int }

func (r *ratio) add(good bool) {
	if r.all++; good {
		r.good++
	}
}

// A measure is a value from 0 to 1, if there was anything to measure.
type measure struct {
	value float64
	known bool
}

func (r ratio) measure() measure { return measure{float64(r.good) / float64(max(r.all, 1)), r.all > 0} }

// mean returns the weighted mean of those measures that are known.
func mean(measures []measure, weights ...float64) measure {
	var sum, total float64
	for i, m := range measures {
		if m.known {
			sum, total = sum+weights[i]*m.value, total+weights[i]
		}
	}
	if total == 0 {
		return measure{}
	}
	return measure{sum / total, true}
}

// A groupKey names a group. Its kind is that of its row.
type groupKey struct{ kind, name string }

func (k groupKey) String() string { return k.kind + " " + k.name }

// A group has the counts of everything, or of one system, type of task or owner.
type group struct {
	groupKey
	tasks, assets, accurate, columns ratio
	delays                           []time.Duration
}

func (g *group) score(w Weights) measure {
	coverage := mean([]measure{g.tasks.measure(), g.assets.measure()}, 1, 1)
	return mean([]measure{coverage, g.accurate.measure(), g.columns.measure()}, w.Coverage, w.Accuracy, w.Completeness)
}

// An offender is a node that lowers the score. kind is an index into offences.
type offender struct {
	node snapshot.Node
	kind offence
	// readers is the number of data stores that depend on it directly.
	readers int32
	// objection is an index into Query.Objections, for the kinds that have one.
	objection int32
}

// A Result has the counts of all groups, and the offenders.
type Result struct {
	snapshot  *snapshot.Snapshot
	query     Query
	groups    map[groupKey]*group
	offenders []offender
}

// idleKinds are the types of tasks that schedulers have only to order others.
var idleKinds = []string{"NOOP", "EMPTY", "DUMMY", "DEPENDENT", "CONDITIONS", "SWITCH", "SENSOR"}

// Measure looks at each process and data store once.
func Measure(ctx context.Context, s *snapshot.Snapshot, q Query) (*Result, error) {
	r := &Result{snapshot: s, query: q, groups: map[groupKey]*group{everything: {groupKey: everything}}}
	objected := map[snapshot.Node]bool{}
	for i, o := range q.Objections {
		kind := flagged
		if objected[o.To] = true; o.Flag == 0 {
			kind = disagrees
		}
		r.offenders = append(r.offenders, offender{o.To, kind, int32(len(s.Targets(o.To))), int32(i)})
	}
	for store := range q.Twins {
		objected[store] = true
		r.offend(store, split)
	}
	var groups []*group
	isDoubted := make([]bool, s.Len())
	for n := range snapshot.Node(s.Len()) {
		isDoubted[n] = s.IsProcess(n) && r.doubt(n) != ""
	}
	for task := range s.Processes() {
		hasLineage := len(s.Reads(task))+len(s.Writes(task)) > 0
		if !hasLineage && (q.Parents[task] || slices.Contains(idleKinds, s.Kind(task))) {
			continue
		}
		groups = r.groupsOf(groups[:0], firstOf(s, s.Writes(task), s.Reads(task)), task, task)
		delay, changed := q.Delays[task]
		for _, g := range groups {
			if g.tasks.add(hasLineage); changed {
				g.delays = append(g.delays, delay)
			}
		}
		if isDoubted[task] {
			r.offend(task, doubtful)
		} else if !hasLineage {
			r.offend(task, noLineage)
		}
	}
	if err := ctx.Err(); err != nil {
		return nil, err
	}
	for store := range s.DataStores() {
		hasSource, matters := len(s.Sources(store)) > 0, q.Matters(store)
		if !hasSource && !matters && !objected[store] {
			continue
		}
		accurate := !objected[store] && !slices.ContainsFunc(s.Writers(store), func(task snapshot.Node) bool { return isDoubted[task] })
		columns := s.Columns(store)
		groups = r.groupsOf(groups[:0], store, firstOf(s, s.Writers(store)), store)
		for _, g := range groups {
			if matters {
				g.assets.add(hasSource)
			}
			if hasSource || objected[store] {
				g.accurate.add(accurate)
			}
			if hasSource { // one whose columns are not known counts as one column
				g.columns.good, g.columns.all = g.columns.good+int(columns.WithSource), g.columns.all+int(max(columns.All, 1))
			}
		}
		switch {
		case !hasSource && matters:
			r.offend(store, noSource)
		case hasSource && columns.WithSource == 0:
			r.offend(store, noColumns)
		case hasSource && columns.WithSource < columns.All:
			r.offend(store, someColumns)
		}
	}
	return r, ctx.Err()
}

// firstOf returns the node with the first name in the first list that has any. IDs would depend on the region.
func firstOf(s *snapshot.Snapshot, lists ...[]snapshot.Node) snapshot.Node {
	for _, list := range lists {
		if len(list) > 0 {
			return slices.MinFunc(list, func(a, b snapshot.Node) int { return report.CompareNames(s, a, b) })
		}
	}
	return snapshot.None
}

// doubt returns the tag with which a process shows that it was not fully understood, or "".
func (r *Result) doubt(task snapshot.Node) string {
	for _, tag := range r.snapshot.Tags(task) {
		if slices.Contains(r.query.DoubtTags, tag) {
			return tag
		}
	}
	return ""
}

func (r *Result) offend(n snapshot.Node, kind offence) {
	s := r.snapshot
	readers := len(s.Targets(n))
	if s.IsProcess(n) {
		for _, output := range s.Writes(n) {
			readers += 1 + len(s.Targets(output))
		}
	}
	r.offenders = append(r.offenders, offender{node: n, kind: kind, readers: int32(readers)})
}

var everything = groupKey{"all", "all"}

// groupsOf appends the groups of a node: the system of a data store, the type of a task, and its owners, or else the task's.
// store and task may be snapshot.None.
func (r *Result) groupsOf(list []*group, store, task, node snapshot.Node) []*group {
	s := r.snapshot
	system, kind, owners := "(none)", "(none)", s.Owners(node)
	if store != snapshot.None {
		system = cmp.Or(s.Platform(store), s.Name(store).Namespace)
	}
	if task != snapshot.None {
		if kind = cmp.Or(s.Kind(task), "UNKNOWN"); len(owners) == 0 {
			owners = s.Owners(task)
		}
	}
	add := func(key groupKey) {
		g := r.groups[key]
		if g == nil {
			g = &group{groupKey: key}
			r.groups[key] = g
		}
		list = append(list, g)
	}
	add(everything)
	add(groupKey{bySystem, system})
	add(groupKey{byTaskType, kind})
	for _, owner := range owners {
		add(groupKey{byOwner, owner})
	}
	if len(owners) == 0 {
		add(groupKey{byOwner, "(none)"})
	}
	return list
}

// The keys in Record.Scores of the parts of the overall score.
var partKeys = [...]string{"tasks", "assets", "accuracy", "completeness"}

func (g *group) parts() [len(partKeys)]measure {
	return [...]measure{g.tasks.measure(), g.assets.measure(), g.accurate.measure(), g.columns.measure()}
}

// Scores returns at most limit scores for a Record: the overall one with its parts, and those of the largest groups.
func (r *Result) Scores(limit int) map[string]float64 {
	scores := map[string]float64{}
	add := func(key string, m measure) {
		if m.known && len(scores) < limit {
			scores[key] = float64(int(m.value*1e4+0.5)) / 1e4
		}
	}
	for i, m := range r.groups[everything].parts() {
		add(partKeys[i], m)
	}
	size := func(g *group) int { return g.tasks.all + g.accurate.all + g.assets.all }
	groups := r.sortedGroups()
	slices.SortStableFunc(groups, func(a, b *group) int { return size(b) - size(a) })
	for _, g := range groups {
		add(g.String(), g.score(r.query.Weights))
	}
	return scores
}
