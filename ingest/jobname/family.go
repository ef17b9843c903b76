package jobname

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"hash/fnv"
	"regexp"
	"slices"
	"strings"
	"time"

	"headwater/graph"
	"headwater/graph/plan"
	"headwater/graph/view"
	"headwater/internal/identity/dated"
)

// A family has the jobs whose reported names differ only in dates and IDs.
type family struct {
	// The jobs by their stored name, by the name of their last run, and by member.work.
	byName, byReported, byWork map[string]*member
	// open has the runs that have not ended, by ID.
	open map[string]*openRun
	// folds is the job with a folded name that has run last, or nil. last is the time of the newest event.
	folds *member
	last  int64
}

func newFamily() *family {
	return &family{
		open:   map[string]*openRun{},
		byName: map[string]*member{}, byReported: map[string]*member{}, byWork: map[string]*member{},
	}
}

// A member is a job with its last run.
type member struct {
	name, reported, run string
	last                int64
	// reads and writes are sorted, and without dates. work identifies both, and is empty if they are.
	reads, writes []graph.Name
	work          string
	// recurs is set if two runs had the same name.
	recurs bool
}

func newMember(reported, run string, at int64, c *graph.Content) *member {
	m := &member{reported: reported, run: run, last: at}
	if c != nil {
		m.setWork(undated(c.Reads, at), undated(c.Writes, at))
	}
	return m
}

func (m *member) setWork(reads, writes []graph.Name) {
	if m.reads, m.writes = reads, writes; len(reads)+len(writes) > 0 {
		h := fnv.New64a()
		fmt.Fprint(h, reads, writes)
		m.work = fmt.Sprintf("%016x", h.Sum64())
	}
}

func undated(datasets []graph.Dataset, at int64) (names []graph.Name) {
	for i := range datasets {
		n := datasets[i].Name.Normalized()
		if isDated(n.Name, at) {
			n.Name = dated.OfJob(n.Name)
		}
		names = append(names, n)
	}
	slices.SortFunc(names, graph.Name.Compare)
	return slices.Compact(names)
}

// folded reports whether the job's name has placeholders.
func (m *member) folded() bool { return m.name != withoutSteps(m.reported) }

func overlap(a, b []graph.Name) bool {
	return slices.ContainsFunc(a, func(n graph.Name) bool {
		_, found := slices.BinarySearchFunc(b, n, graph.Name.Compare)
		return found
	})
}

// add records an event of a job.
func (f *family) add(next *member, ended bool) {
	if m := f.byName[next.name]; m != nil {
		if !ended && len(m.writes) > 0 && m.folded() {
			return // the run may still turn out to be another job's
		}
		f.remove(m)
		next.last = max(next.last, m.last)
		next.recurs = m.reported == next.reported && (m.recurs || m.run != next.run)
		next.complete(m)
	}
	f.byName[next.name], f.byReported[next.reported] = next, next
	if other := f.byWork[next.work]; other == nil || other.recurs && !other.folded() || next.folded() {
		f.byWork[next.work] = next
	}
	if f.last = max(f.last, next.last); next.folded() {
		f.folds = next
	}
}

// complete takes from an earlier event of the job what this one leaves out.
func (m *member) complete(earlier *member) {
	if len(m.reads) == 0 {
		m.setWork(earlier.reads, m.writes)
	}
	if len(m.writes) == 0 {
		m.setWork(m.reads, earlier.writes)
	}
}

func (f *family) remove(m *member) {
	delete(f.byName, m.name)
	if f.byReported[m.reported] == m {
		delete(f.byReported, m.reported)
	}
	if f.byWork[m.work] == m {
		delete(f.byWork, m.work)
	}
}

var dayWithNumber = regexp.MustCompile(`\d{4}[-_/.]?\d\d[-_/.]?\d\d([_-]\d\d(\.|$))`)

// nameDated returns the name of a run with a date: the folded one, unless a job with other tables has it.
func (f *family) nameDated(next *member, folded string) string {
	// Two digits after a date are no hour if runs with different inputs follow each other within minutes.
	if numbered := dayWithNumber.ReplaceAllString(withoutSteps(next.reported), datePlaceholder+"$1"); strings.Contains(numbered, datePlaceholder) {
		m := f.byName[folded]
		if f.byName[numbered] != nil || m != nil && m.reported != next.reported && len(m.reads) > 0 && len(next.reads) > 0 &&
			!slices.Equal(m.reads, next.reads) && time.Duration(next.last-m.last).Abs() < time.Hour/2 {
			return numbered
		}
	}
	if len(next.writes) == 0 {
		if m := f.byReported[next.reported]; m != nil {
			return m.name
		}
		return folded
	}
	qualified := qualify(folded, next.writes[0].Name)
	m := f.byName[folded]
	if f.byName[qualified] == nil && (m == nil || len(m.writes) == 0 || overlap(m.writes, next.writes) ||
		len(m.reads) > 0 && slices.Equal(m.reads, next.reads)) {
		return folded
	}
	return qualified
}

// nameInDoubt returns the name of a run whose ID may last, and the jobs that turn out to be runs of it. ended is set if the
// run has completed.
func (f *family) nameInDoubt(next *member, folded string, ended bool) (name string, replaced []*member) {
	own := f.byName[withoutSteps(next.reported)]
	if own != nil && (own.recurs || own.run != next.run || len(own.reads) > len(next.reads) || len(own.writes) > len(next.writes)) {
		return own.name, nil // the name lasts, or this event alone would lose what the run has reported
	}
	if m := f.byReported[next.reported]; m != nil && m.folded() && m.run == next.run && (next.work == "" || next.work == m.work) {
		return m.name, nil
	}
	name, twin := f.nameByWork(next, folded, ended)
	for _, m := range []*member{own, twin} {
		if m != nil && m.name != name {
			f.remove(m)
			replaced = append(replaced, m)
		}
	}
	return name, replaced
}

// nameByWork folds the name of a run if another name has done the same.
func (f *family) nameByWork(next *member, folded string, ended bool) (name string, twin *member) {
	twin = f.byWork[next.work]
	switch {
	case next.work == "" && ended: // there is no lineage to lose
		return folded, nil
	case next.work == "" && f.folds != nil: // most likely another run of that job; if not, its tables will show it
		return f.folds.name, nil
	case next.work == "" || twin == nil || !twin.folded() && (twin.recurs || twin.reported == next.reported):
		return withoutSteps(next.reported), nil
	case twin.folded():
		return twin.name, nil
	case !ended: // the twin has the only lineage until this run has completed
		return withoutSteps(next.reported), nil
	}
	// A job that has the folded name is replaced if it has stopped running, and had this output.
	// An ID that both runs have in their names lasts, and so tells their job from one without it.
	m := f.byName[folded]
	ownID := func(id string) bool { return strings.Contains(twin.reported, id) && !strings.Contains(m.reported, id) }
	if m != nil && m.work != "" && (m.last >= min(twin.last, next.last) || !overlap(m.writes, next.writes) ||
		slices.ContainsFunc(slices.Concat(ids.FindAllString(next.reported, -1), dated.JobDates.FindAllString(next.reported, -1)), ownID)) {
		folded = qualify(folded, next.work[:8])
	}
	return folded, twin
}

// qualify tells a job from another one with the same folded name.
func qualify(name, by string) string { return fmt.Sprintf("%.800s %.200s", name, by) }

const (
	// maxLoaded is how many jobs with a similar name are read from the graph, and loadTimeout how long that may take.
	maxLoaded   = 500
	loadTimeout = 10 * time.Second
)

// load adds the jobs that the graph has.
func (f *family) load(ctx context.Context, reader view.Reader, folded graph.Name, origin string) (err error) {
	ctx, cancel := context.WithTimeout(ctx, loadTimeout)
	defer cancel()
	v, err := reader.View(ctx, view.At{})
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, v.Close()) }()
	// All names of the family have what is between the placeholders.
	parts := strings.Split(strings.ReplaceAll(folded.Name, idPlaceholder, datePlaceholder), datePlaceholder)
	common := slices.MaxFunc(parts, func(a, b string) int { return cmp.Compare(len(a), len(b)) })
	q := view.SearchQuery{Text: strings.Trim(common, "._- "), Processes: true, Namespace: folded.Namespace, Limit: maxLoaded}
	page, err := v.Search(ctx, q)
	if err != nil {
		return err
	}
	ids := append(page.IDs, folded.ID())
	reported := map[graph.ID]string{}
	if _, err := v.Nodes(ctx, ids, view.WantObserved, func(n view.Node) error {
		reported[n.ID] = reportedName(n.Observed)
		return nil
	}); err != nil {
		return err
	}
	_, err = v.Contributions(ctx, ids, func(c plan.Version) error {
		if c.Record.Origin == origin && c.Record.DeletedAt() == 0 {
			f.addStored(c, reported[c.Record.Subject.ID()], folded.Name)
		}
		return nil
	})
	return err
}

// addStored adds a job of the graph, if it belongs to the family. reported is empty if an earlier version has stored it.
func (f *family) addStored(c plan.Version, reported, folded string) {
	name := c.Record.Subject.Name
	if again, _ := fold(cmp.Or(reported, name)); again != folded && !strings.HasPrefix(name, folded+" ") {
		return
	}
	if reported == "" && !strings.HasPrefix(name, folded) {
		reported = name
	}
	last, _ := c.Record.LastEvents()
	m := newMember(reported, "", last, c.Content)
	if run := c.Record.LastRun(); run != nil {
		m.run = run.ID
	}
	m.name = name
	m.recurs = !m.folded() && len(c.Record.Runs) > 1
	f.add(m, true)
}
