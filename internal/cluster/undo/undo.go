// Package undo has what commands, gateways and regions exchange to preview reports, to retract them, and to retire
// jobs.
package undo

import (
	"cmp"
	"context"
	"maps"
	"slices"
	"time"

	"headwater/graph"
	"headwater/internal/cluster/call"
)

// A Sender is who has sent a report. Either field may be empty.
type Sender struct {
	// Client is the name of an identity, such as "token airflow". Source is that of a scan, a pull or a topic.
	Client, Source string
}

type senderKey struct{}

// SenderOf returns the sender of the reports that are appended with a context.
func SenderOf(ctx context.Context) Sender {
	s, _ := ctx.Value(senderKey{}).(Sender)
	return s
}

// WithSender returns a context whose sender has the fields of s that are set.
func WithSender(ctx context.Context, s Sender) context.Context {
	outer := SenderOf(ctx)
	return AsSender(ctx, Sender{cmp.Or(s.Client, outer.Client), cmp.Or(s.Source, outer.Source)})
}

// AsSender returns a context whose sender is s, whichever it had before.
func AsSender(ctx context.Context, s Sender) context.Context {
	return context.WithValue(ctx, senderKey{}, s)
}

// A Retraction selects reports. All of its fields that are set must match.
type Retraction struct {
	Source    string
	Token     string
	Namespace string
	// The reports have arrived in [From, Until). A zero Until is now.
	From  time.Time
	Until time.Time
}

// Matches reports whether a sender and the namespace of a job are selected.
func (r *Retraction) Matches(s Sender, namespace string) bool {
	return (r.Source == "" || r.Source == s.Source) && (r.Namespace == "" || r.Namespace == namespace) &&
		(r.Token == "" || r.Token == s.Client || "token "+r.Token == s.Client)
}

// Covers reports whether a time of arrival is in the span. Until must be set.
func (r *Retraction) Covers(arrived int64) bool {
	return r.From.UnixNano() <= arrived && arrived < r.Until.UnixNano()
}

// A Retirement selects among the dormant and one-off jobs. All of its fields that are set must match.
type Retirement struct {
	Namespace string
	// Environment is a pattern with *, or Production.
	Environment   string
	Activity      string
	LastRunBefore time.Time
}

// Production selects the jobs that belong to no other environment.
const Production = "production"

// RetirementSource is the source of the deletions that retire jobs.
const RetirementSource = "retirement"

// A Request has either a Retraction or a Retirement.
type Request struct {
	Retraction *Retraction
	Retirement Retirement
	// Apply is false for a preview. Who is the editor.
	Apply bool
	Who   string
	// Region, unless empty, is the only one that is asked. Limit is how many changes or jobs are listed.
	Region string
	Limit  int
	// Scopes are those of the preview, by region.
	Scopes map[string]Scope
}

// Method carries out a request in a region.
const Method call.Method[Request, Result] = "undo"

// RetractShared removes the drops and writes with some event times that a region has learned from others. It returns
// the offset of its log.
const RetractShared call.Method[[]int64, uint64] = "undo-shared"

// The effects on a node, in the order in which they are listed.
const (
	Deleted = "DELETED"
	Changed = "CHANGED"
	Added   = "ADDED"
)

// A Change is a difference in the current state of a job or a data store.
type Change struct {
	Effect string `json:"effect"`
	// Kind is PROCESS or DATASTORE.
	Kind      string `json:"kind"`
	Region    string `json:"region"`
	Namespace string `json:"namespace"`
	Name      string `json:"name"`
	// Details are like "+ reads shop.orders".
	Details []string `json:"details"`
}

// A Difference is what some reports, or their retraction, do to the current graph.
type Difference struct {
	// The counts include the changes that are not listed.
	Added   int      `json:"added"`
	Changed int      `json:"changed"`
	Deleted int      `json:"deleted"`
	Changes []Change `json:"changes"`
	// Caveats say what is not exact.
	Caveats []string `json:"caveats"`
}

// Add lists and counts a change.
func (d *Difference) Add(c Change) {
	d.Changes = append(d.Changes, c)
	switch c.Effect {
	case Added:
		d.Added++
	case Changed:
		d.Changed++
	case Deleted:
		d.Deleted++
	}
}

// Warn adds a caveat, once.
func (d *Difference) Warn(caveat string) {
	if !slices.Contains(d.Caveats, caveat) {
		d.Caveats = append(d.Caveats, caveat)
	}
}

// Sort puts deletions first, and jobs before data stores.
func (d *Difference) Sort() {
	slices.SortFunc(d.Changes, func(a, b Change) int {
		return cmp.Or(cmp.Compare(b.Effect, a.Effect), cmp.Compare(b.Kind, a.Kind),
			cmp.Compare(a.Namespace, b.Namespace), cmp.Compare(a.Name, b.Name), cmp.Compare(a.Region, b.Region))
	})
}

// Arrivals sums up the selected reports of one sender.
type Arrivals struct {
	Sender
	Region      string
	Reports     int
	First, Last int64
}

// A Job is one that is dormant or one-off.
type Job struct {
	Name        graph.Name
	Environment string
	Activity    graph.Activity
	LastRun     int64
}

// A Result is what a request does, or would do.
type Result struct {
	Difference
	// Count is the number of reports that are retracted, or of jobs that are retired.
	Count int
	// Estimated counts the reports that were selected by their event time, and Spared the creators of views.
	Estimated, Spared int
	Senders           []Arrivals
	Jobs              []Job
	// Times has the event times of the retracted reports. Those of one region are sorted.
	Times []int64
	// Writes has them for each contribution that writes tables. Merge leaves them out.
	Writes []Writes
	Scopes map[string]Scope
	// Unfinished has what regions may still have learned from retracted reports, by a key for each retraction.
	Unfinished map[string][]Writes
	// Offset is that of the region's log after the change.
	Offset uint64
	// Refusal is why the request is invalid. It is only set between a region and a gateway.
	Refusal string
}

// Merge adds the result of another region.
func (r *Result) Merge(o Result) {
	r.Added, r.Changed, r.Deleted = r.Added+o.Added, r.Changed+o.Changed, r.Deleted+o.Deleted
	r.Count, r.Estimated, r.Spared = r.Count+o.Count, r.Estimated+o.Estimated, r.Spared+o.Spared
	r.Changes, r.Jobs = append(r.Changes, o.Changes...), append(r.Jobs, o.Jobs...)
	r.Senders, r.Times = append(r.Senders, o.Senders...), append(r.Times, o.Times...)
	r.Scopes, r.Unfinished = merged(r.Scopes, o.Scopes), merged(r.Unfinished, o.Unfinished)
	for _, caveat := range o.Caveats {
		r.Warn(caveat)
	}
}

func merged[V any](into, from map[string]V) map[string]V {
	if into == nil {
		return maps.Clone(from)
	}
	maps.Copy(into, from)
	return into
}

// Truncate sorts the changes and the jobs, and keeps the first of each.
func (r *Result) Truncate(limit int) {
	r.Sort()
	slices.SortFunc(r.Jobs, func(a, b Job) int {
		return cmp.Or(cmp.Compare(a.LastRun, b.LastRun), a.Name.Compare(b.Name))
	})
	r.Changes, r.Jobs = r.Changes[:min(len(r.Changes), limit)], r.Jobs[:min(len(r.Jobs), limit)]
}

// A Listed is a contribution from which reports of a source have been retracted.
type Listed struct {
	Source  string
	Subject graph.Name
	Origin  string
	// Exists is set if it reports anything afterwards. WasDeleted is set if a deletion was retracted.
	Exists, WasDeleted bool
	// WasRemoved is set if that deletion came from the removal of the source.
	WasRemoved bool
}

// Sources know what the listings of scans and pulls have had.
type Sources interface {
	// Keys returns the contributions that a source has reported or deleted.
	Keys(source string) map[graph.Key]bool
	// Retracted returns the sources that must be read again after a retraction of what arrived before a time. If apply
	// is set, it updates what they are known to have.
	Retracted(reports []Listed, until time.Time, apply bool) (stale []string, err error)
}

// A Preview is what a scan or a load would do.
type Preview struct {
	// Source is empty for a load of files.
	Source   string `json:"source"`
	Accepted int    `json:"accepted"`
	// Rejected has the place and the fault of each invalid message.
	Rejected []string `json:"rejected"`
	Difference
}
