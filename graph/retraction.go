package graph

import "headwater/graph/codec"

// A RunKey identifies a run within a contribution. Time is only set for a report that belongs to no run.
type RunKey struct {
	ID      string
	Time    int64
	Deletes bool
}

// RunKey returns the key of the run that the delta belongs to.
func (d *Delta) RunKey() RunKey {
	k := RunKey{ID: d.Run, Deletes: d.State == Deleting}
	if d.Run == "" {
		k.Time = d.Time
	}
	return k
}

// A Retraction takes runs out of a contribution.
type Retraction struct {
	Runs []RunKey
	// Kept are reports that are added again: the other events of these runs, and the runs that they have displaced.
	Kept []Delta
	// Days has the start of each day on which nothing else was reported.
	Days []int64
}

func codeRetraction(c *codec.Coder, p **Retraction) {
	if c.Decoding() {
		*p = new(Retraction)
	}
	r := *p
	codec.List(c, &r.Runs, 1, func(c *codec.Coder, k *RunKey) {
		c.String(&k.ID)
		c.Int64(&k.Time)
		c.Bool(&k.Deletes)
	})
	codec.List(c, &r.Kept, 1, codeDelta)
	codec.List(c, &r.Days, 1, (*codec.Coder).Int64)
}
