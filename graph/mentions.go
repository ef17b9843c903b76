package graph

// AliasTargets returns the IDs of the names that the dataset is reported to be an alias of. Whoever writes or drops a
// storage location writes or drops the table at that location.
func (d *Dataset) AliasTargets(ids *IDCache) []ID {
	var targets []ID
	for _, a := range d.Aliases {
		if ids.ID(a.From) == ids.ID(d.Name) {
			targets = append(targets, ids.ID(a.To))
		}
	}
	return targets
}

// Drops reports whether the dataset is gone, or, after a rename, its former name is.
func (d *Dataset) Drops() bool { return d.Lifecycle == LifecycleDrop || !d.RenamedFrom.IsZero() }

// EachSource calls f for each source of each output; l may be nil.
func (l *Lineage) EachSource(f func(*Source)) {
	if l == nil {
		return
	}
	for i := range l.Inputs {
		f(&l.Inputs[i])
	}
	for i := range l.Columns {
		for j := range l.Columns[i].Inputs {
			f(&l.Columns[i].Inputs[j])
		}
	}
}

// EachName calls f for every name in the content, and for subject. A name may come several times. writes is set for data
// stores that the content writes or drops.
func (c *Content) EachName(subject Name, f func(n Name, writes bool)) {
	name := func(n Name, writes bool) {
		if !n.IsZero() {
			f(n, writes)
		}
	}
	name(subject, false)
	name(c.Parent, false)
	if c.JobAlias != nil {
		name(c.JobAlias.Job, false)
	}
	for _, list := range [...]struct {
		datasets []Dataset
		writes   bool
	}{{c.Reads, false}, {c.Writes, true}} {
		for i := range list.datasets {
			d := &list.datasets[i]
			name(d.Name, list.writes)
			name(d.RenamedFrom, list.writes)
			for _, a := range d.Aliases {
				name(a.From, list.writes)
				name(a.To, list.writes)
			}
			for j := range d.Facts.Columns {
				name(d.Name.Of(d.Facts.Columns[j].Path), false)
			}
			d.Lineage.EachSource(func(s *Source) {
				name(s.Name.DataStore(), false)
				name(s.Name, false)
				if column := s.ImpliedColumn(); column != "" {
					name(s.Name.Of(column), false)
				}
			})
			if d.Lineage != nil {
				for j := range d.Lineage.Columns {
					name(d.Name.Of(d.Lineage.Columns[j].Column), false)
				}
			}
		}
	}
	for _, p := range c.Processes {
		name(p.From, false)
		name(p.To, false)
	}
}
