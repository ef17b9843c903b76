package deadline

import (
	"cmp"
	"maps"
	"slices"
	"time"

	"headwater/graph"
)

// A Signature is the promise of an owner to finish tasks in time.
type Signature struct {
	Owner, Who string
	Time       time.Time
	// Leads says for each task how long before the deadline it is promised.
	Leads map[graph.ID]time.Duration
}

// An Owner has tasks on a chain. What is asked of them is the latest finish of each.
type Owner struct {
	// Name is empty for the tasks without an owner.
	Name string
	// Tasks are sorted by their latest finish.
	Tasks []*Task
	// Signature is nil if they have not signed. Signed is set if it covers what is asked now.
	Signature *Signature
	Signed    bool
}

// signatureSlack is by how much the time asked of a task may move ahead before it needs another signature. It follows the usual
// durations, which differ a little from day to day.
const signatureSlack = 10 * time.Minute

// owners returns the owners of a chain, those that have to finish first at the top.
func owners(p *Prediction) (all []Owner) {
	byName := map[string][]*Task{}
	for _, t := range p.Tasks {
		names := t.Node.Facts.Owners
		if len(names) == 0 {
			names = []string{""}
		}
		for _, name := range names {
			byName[name] = append(byName[name], t)
		}
	}
	for _, name := range slices.Sorted(maps.Keys(byName)) {
		o := Owner{Name: name, Tasks: byName[name]}
		slices.SortStableFunc(o.Tasks, func(a, b *Task) int { return a.LatestFinish.Compare(b.LatestFinish) })
		if i := slices.IndexFunc(p.Signatures, func(s Signature) bool { return s.Owner == name }); i >= 0 {
			o.Signature = &p.Signatures[i]
			o.Signed = !slices.ContainsFunc(o.Tasks, func(t *Task) bool {
				promised, ok := o.Signature.Leads[t.Node.ID]
				return !ok || p.Due.Sub(t.LatestFinish) > promised+signatureSlack
			})
		}
		all = append(all, o)
	}
	slices.SortStableFunc(all, func(a, b Owner) int {
		return cmp.Or(a.Tasks[0].LatestFinish.Compare(b.Tasks[0].LatestFinish), cmp.Compare(a.Name, b.Name))
	})
	return all
}
