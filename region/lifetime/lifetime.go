// Package lifetime tells apart the tables that have had one name.
//
// A lifetime of a name ends when its table is dropped, renamed or replaced. Lifetimes that one job writes are one table to
// people, like that of a model which is rebuilt every night. The table that was written last has the name. [Conclude] moves
// the users of the others to nodes of their own, which count as deleted, so that lineage passes through them:
//
//  1. A writer is moved if its last write went to an earlier table.
//  2. A reader is moved only if that table was a staging table, or if it has taken a snapshot. Others will read
//     whichever table has the name.
//  3. A table that was renamed takes its lineage and its tags along, as they were at the time. In some databases, it
//     takes its views too.
//  4. A snapshot is also moved if the same job has since given the table other sources (definitions.go).
//  5. Of several writers of the present table, the last one's schema counts.
//
// Nothing that producers have reported is changed, and all is concluded again when one of these jobs runs. Whatever is
// declared rather than run, or whose runs are no longer known, keeps its lineage.
package lifetime

import (
	"maps"
	"slices"
	"sort"
	"strings"
	"time"

	"headwater/graph"
	"headwater/graph/plan"
	"headwater/graph/view"
	"headwater/internal/identity/earlier"
)

// Origin is that of the reports which mark earlier tables as deleted.
const Origin = "lifetime"

const (
	// maxStaging is how long a staging table is in use at most.
	maxStaging = int64(24 * time.Hour)
	// maxEcho is how long after an engine its orchestrator may report the same write.
	maxEcho = int64(time.Hour)
)

// Replaces returns the data stores that the SQL of a content certainly creates, rather than adds to.
type Replaces func(subject graph.Name, c *graph.Content) []graph.Name

// A Conclusion is what follows from the history of a name.
type Conclusion struct {
	// Bindings are all that the contributions are to have for the name.
	Bindings map[graph.Key][]graph.Binding
	// Reports are to be applied before them. They may have been applied already.
	Reports []graph.Delta
	// Related are names that tables had before they got this one. Their lineage is needed under this name.
	Related []graph.ID
}

// Conclude examines a name. related is set if it is among the Related of another one.
func Conclude(h view.NameHistory, replaces Replaces, related bool) (Conclusion, error) {
	c := Conclusion{Bindings: map[graph.Key][]graph.Binding{}}
	t, err := readTimeline(h, replaces)
	if err != nil {
		return c, err
	}
	if c.Reports, err = existence(h); err != nil {
		return c, err
	}
	t.join()
	tags, err := t.carryTags(h.Contributions)
	if err != nil {
		return c, err
	}
	c.Reports = append(c.Reports, tags...)

	// While a renamed table is the only one that has had the name, the name is simply its alias.
	// Once the lineage has been carried to the new name, it stays there.
	carried := carriedOrigin + t.endOf(t.present).to.ID().String()
	related = related || t.hasLostAlias() || slices.ContainsFunc(h.Contributions, func(c *plan.Contribution) bool {
		return strings.HasSuffix(c.Record.Origin, carried)
	})
	if reused := len(t.filled()) > 1; reused || related {
		if reused {
			c.Related = t.renamedFrom
		}
		carried, err := t.carry()
		if err != nil {
			return c, err
		}
		c.Reports = append(c.Reports, carried...)
		if t.endOf(t.present).renamed() {
			t.present = len(t.ends)
		}
	}

	var writers []*user // of the present table
	var replaced []int64
	tagged := map[graph.Name]bool{}
	for _, u := range t.users {
		if end := t.renameUnder(u); end.renamed() {
			c.bind(u, func(*plan.Contribution) graph.Binding { return graph.Binding{To: end.to, Since: end.at} })
			continue
		}
		name, since := t.earlierName(u)
		if name.IsZero() {
			if len(u.writes) > 0 {
				writers = append(writers, u)
			}
			continue
		}
		c.bind(u, func(*plan.Contribution) graph.Binding { return graph.Binding{To: name, Since: since} })
		if len(u.writes) > 0 {
			replaced = append(replaced, t.endOf(t.at(u.lastWrite().end)).at)
		}
		if !slices.ContainsFunc(c.Reports, func(d graph.Delta) bool { return d.Subject == name }) {
			dropped := graph.Content{Writes: []graph.Dataset{{Name: name, Lifecycle: graph.LifecycleDrop}}}
			c.Reports = append(c.Reports, graph.Delta{Subject: name, Origin: Origin, Time: since, Content: dropped})
		}
		if u.isSnapshot() && len(u.writes) == 0 && !tagged[name] {
			tags, err := t.shareTags(h.Contributions, name, since)
			if err != nil {
				return c, err
			}
			c.Reports, tagged[name] = append(c.Reports, tags...), true
		}
	}
	c.preferLastSchema(writers)
	c.markReplacements(t, replaced)
	definitions, err := t.reportDefinitions(h.Contributions)
	c.Reports = append(definitions, c.Reports...)
	return c, err
}

// earlierName returns the name of the earlier table that a user means and since when it has that, or the zero name.
func (t *timeline) earlierName(u *user) (name graph.Name, since int64) {
	if f := t.formerDefinitionOf(u); f != nil {
		return f.output.Name, f.until
	}
	if table, ok := t.earlierTable(u); ok {
		return t.nameOf(table)
	}
	return name, 0
}

// bind gives a user's contributions a binding for each of the names by which it knows the table.
func (c *Conclusion) bind(u *user, binding func(*plan.Contribution) graph.Binding) {
	for _, contribution := range u.contributions {
		k, b := contribution.Record.Key(), binding(contribution)
		for _, b.Name = range u.names {
			c.Bindings[k] = append(c.Bindings[k], b)
		}
	}
}

// preferLastSchema dates the facts of writers by their last write, if they disagree about the schema. A definition that is read again
// has written nothing, and neither has a second source of one job.
func (c *Conclusion) preferLastSchema(writers []*user) {
	writers = slices.DeleteFunc(writers, func(u *user) bool { return len(u.lastWrite().columns) == 0 || u.defined })
	if !slices.ContainsFunc(writers, func(u *user) bool { return u.job != writers[0].job }) ||
		!slices.ContainsFunc(writers, func(u *user) bool { return !sameColumns(u.lastWrite().columns, writers[0].lastWrite().columns) }) {
		return
	}
	for _, u := range writers {
		if u.lastWrite().isAltered { // its schema is made from the one that it first found
			continue
		}

		// Any of its writes since another's will do, so the binding stays the same while it is the only one that runs.
		var others int64
		for _, o := range writers {
			if end := o.lastWrite().end; o != u && end <= u.lastWrite().end {
				others = max(others, end)
			}
		}
		c.bind(u, func(contribution *plan.Contribution) graph.Binding {
			written := contribution.Record.FactsFrom(u.names[0].ID(), 0, plan.Forever)
			if written <= others {
				written = u.lastWrite().end
			}
			return graph.Binding{Written: written}
		})
	}
}

// sameColumns compares names only, since each engine has its own words for types.
func sameColumns(a, b []graph.Field) bool {
	return slices.EqualFunc(a, b, func(x, y graph.Field) bool { return strings.EqualFold(x.Path, y.Path) })
}

// join finds the lifetimes that are one table, and the present one.
func (t *timeline) join() {
	t.tables = make([]int, len(t.ends)+1)
	for i := range t.tables {
		t.tables[i] = i
	}
	t.lastFilled = slices.Max(append(t.filled(), 0))
	t.present = t.lastFilled
	for _, u := range t.users {
		if len(u.writes) == 0 {
			continue
		}
		last := u.lastWrite()
		for _, w := range u.writes {
			for i := t.at(w.start); i <= t.at(w.end); i++ {
				t.unite(i, t.at(last.end))
			}
		}
		t.joinRebuilt(u)
		end := t.endOf(t.at(last.end))
		for _, o := range t.users {
			if len(o.writes) == 0 {
				continue
			}
			// The other may have written this lifetime in a run that is no longer known.
			unknown := o.sparseFrom != 0 && o.sparseFrom <= last.end && last.end < o.writes[0].start && end.at-last.end > maxStaging
			next := o.lastWrite()
			isOtherSource := o.kind != u.kind && !(o.isLogged() && u.isLogged())
			echo := !end.dropped && isOtherSource && last.end <= next.end && next.end-last.end < maxEcho && last.sharesInput(next)
			if unknown || echo || o.job == u.job {
				t.unite(t.at(last.end), t.at(next.end))
			}
		}
	}
}

// joinRebuilt makes a copy of the table that has then taken its name the same table. u is any writer.
func (t *timeline) joinRebuilt(u *user) {
	record := &u.contributions[0].Record
	for _, w := range u.writes {
		if !w.copiesItself || !IsCarried(record.Origin) {
			continue
		}
		for _, o := range t.users {
			before := sort.Search(len(o.reads), func(i int) bool { return o.reads[i].end >= w.end })
			if before > 0 && o.contributions[0].Record.Subject == record.Subject {
				t.unite(t.at(o.reads[before-1].end), t.at(w.end))
			}
		}
	}
}

// hasLostAlias reports whether the last table was renamed, but the name no longer leads to it. That happens when a job
// cleans up with DROP TABLE IF EXISTS.
func (t *timeline) hasLostAlias() bool {
	end := t.endOf(t.present)
	return end.renamed() && t.ends[len(t.ends)-1].to != end.to
}

// filled returns the lifetimes that a job has written, or that a table has been renamed into.
func (t *timeline) filled() []int {
	set := map[int]bool{}
	for _, at := range t.arrivals {
		set[t.at(at)] = true
	}
	for _, u := range t.users {
		for _, w := range u.writes {
			set[t.at(w.end)] = true
		}
		for _, d := range u.declarations { // its columns may have to be carried
			if t.endOf(t.at(d.end)).renamed() {
				set[t.at(d.end)] = true
			}
		}
	}
	for _, u := range t.retired { // their lineage may still have to be carried
		for _, w := range u.writes {
			if end := t.endOf(t.at(w.end)); end.renamed() && end.at < u.retiredAt {
				set[t.at(w.end)] = true
			}
		}
	}

	// The name stops being an alias of a renamed table as soon as it is created again, even empty. Otherwise, its
	// writers will probably fill it again, unless the earlier table came by a rename, or from a job that ran once.
	isSnapshot := func(u *user) bool { return u.isSnapshot() && len(u.writes) > 0 }
	wasSnapshot := len(t.arrivals) > 0 || slices.ContainsFunc(t.users, isSnapshot)
	first := slices.Min(slices.AppendSeq([]int{len(t.ends)}, maps.Keys(set)))
	for _, at := range t.created {
		if i := t.at(at - 1); i > 0 && t.ends[i-1].renamed() || t.at(at) > first && wasSnapshot {
			set[t.at(at)] = true
		}
	}
	return slices.Sorted(maps.Keys(set))
}

// renameUnder returns the rename that a view has followed, if another table has the name now.
func (t *timeline) renameUnder(u *user) end {
	if !u.isViewOver() {
		return end{}
	}
	lifetime := t.at(u.reads[len(u.reads)-1].end)
	if lifetime >= t.lastFilled || !t.bindsViews() {
		return end{}
	}
	return t.endOf(lifetime)
}

// earlierTable returns the table that a user means, unless that is the present one or in doubt.
func (t *timeline) earlierTable(u *user) (table int, ok bool) {
	if u.declared || !u.current || len(u.writes)+len(u.reads) == 0 {
		return 0, false
	}
	if len(u.writes) > 0 {
		table = t.table(t.at(u.lastWrite().end))
		return table, table != t.table(t.present)
	}
	last := u.reads[len(u.reads)-1]
	lifetime := t.at(last.end)
	table = t.table(lifetime)
	if u.view || table == t.table(t.present) || t.table(t.at(last.start)) != table ||
		slices.ContainsFunc(u.reads, func(r use) bool { return t.table(t.at(r.end)) == t.table(t.present) }) {
		return 0, false
	}
	end := t.endOf(lifetime)
	for _, w := range t.users {
		i := slices.IndexFunc(w.writes, func(x use) bool { return t.at(x.end) == lifetime })
		switch {
		case i < 0:
		case w.declared:
			return 0, false
		case end.by == u, u.isSnapshot(): // it has read the table in order to rename or drop it, or to copy it once
			return table, true
		case end.renamed() || last.end-w.writes[i].start > maxStaging:
			return 0, false
		case end.dropped || u.pipeline == w.pipeline && t.stagedByOther(w) || t.alternates():
			ok = true
		}
	}
	return table, ok
}

// stagedByOther reports whether the present table is written and read within one pipeline, which is not that of a writer.
func (t *timeline) stagedByOther(writer *user) bool {
	present := func(x use) bool { return t.table(t.at(x.end)) == t.table(t.present) }
	return slices.ContainsFunc(t.users, func(w *user) bool {
		return w.pipeline != writer.pipeline && slices.ContainsFunc(w.writes, present) &&
			slices.ContainsFunc(t.users, func(r *user) bool { return r.pipeline == w.pipeline && slices.ContainsFunc(r.reads, present) })
	})
}

// alternates reports whether a table has had the name again after another one.
func (t *timeline) alternates() bool {
	var order []int
	for _, lifetime := range t.filled() {
		order = append(order, t.table(lifetime))
	}
	turns := len(slices.Compact(order))
	return turns > len(slices.Compact(slices.Sorted(slices.Values(order[:turns]))))
}

// nameOf returns the name of an earlier table, which is called after one of its writers, and since when it needs one.
func (t *timeline) nameOf(table int) (name graph.Name, since int64) {
	i := slices.IndexFunc(t.users, func(u *user) bool { return len(u.writes) > 0 && t.table(t.at(u.lastWrite().end)) == table })
	writer := t.users[i].contributions[0].Record
	name = t.name
	name.Name = earlier.Table(name.Name, writer.Subject)
	since = t.endOf(table).at
	for _, b := range writer.Bindings { // runs are forgotten, and that must not change the past
		if b.To == name {
			since = min(since, b.Since)
		}
	}
	return name, since
}
