package doubt

import (
	"context"
	"slices"
	"strings"

	"headwater/graph"
	"headwater/graph/view"
	"headwater/internal/fieldpath"
	"headwater/internal/mention"
	"headwater/internal/problem"
)

// A fieldFault limits a lead to the answers that follow some nested fields through its job. Paths are in lower case.
type fieldFault struct {
	// Path is in the data store that the job writes.
	Path string
	// Removed, if set, is a field that the job reads and leaves out, although a flow takes it to Path.
	Removed string `json:",omitempty"`
	// Otherwise Path is a struct that the job writes by position, and Names are those that it gives to the fields.
	Names []string `json:",omitempty"`
}

// IsFieldTag reports whether [OfFields] makes leads of a tag.
func IsFieldTag(t graph.Tag) bool {
	return t.Name == mention.RemovedTag || t.Name == mention.PositionalTag
}

// OfFields returns the leads for the fields that the flows of a job may follow wrongly.
func OfFields(job graph.ID, c *graph.Content) (leads []Lead) {
	for _, t := range c.Facts.Tags {
		if !IsFieldTag(t) {
			continue
		}
		for i := range c.Writes {
			w := &c.Writes[i]
			l := Lead{Kind: PartlyUnderstood, Job: job, Writes: []graph.ID{w.Name.ID()}}
			l.LimitToColumns(nil)
			entries := mention.SplitUnresolved(t.Value)
			if entries == nil { // there are too many to tell apart
				c.InputsOf(w).EachSource(func(s *graph.Source) { l.Reads = append(l.Reads, s.Name.DataStore().ID()) })
				l.Reads = graph.SortedSet(l.Reads)
				leads = append(leads, l)
			}
			for _, entry := range entries {
				if l := l; w.Lineage != nil && l.limitToField(entry, w.Lineage.Columns) {
					leads = append(leads, l)
				}
			}
		}
	}
	return leads
}

// limitToField makes a lead that of an entry of a tag. It returns false if the columns give no reason for it.
func (l *Lead) limitToField(entry string, columns []graph.ColumnLineage) bool {
	if from, to, isRemoved := strings.Cut(entry, mention.RemovedArrow); isRemoved {
		for _, c := range columns {
			for _, s := range c.Inputs {
				shows := s.Kinds&graph.DirectKinds != 0 && !s.Masking
				if shows && strings.EqualFold(to, c.Column) && strings.EqualFold(from, s.Name.Column) {
					return false // the new value is computed from the old one
				}
				if fieldpath.Within(to, c.Column) && fieldpath.Within(from, s.Name.Column) {
					l.Reads = append(l.Reads, s.Name.DataStore().ID())
				}
			}
		}
		l.Field = &fieldFault{Path: to, Removed: from}
		*l = l.Because(problem.FieldRemoved.New(from))
		return l.Reads != nil
	}

	l.Field = &fieldFault{Path: entry}
	for _, c := range columns {
		if name := fieldOf(entry, c.Column); name != "" {
			l.Field.Names = append(l.Field.Names, name)
		}
	}
	slices.Sort(l.Field.Names)
	l.Field.Names = slices.Compact(l.Field.Names)
	*l = l.Because(problem.FieldsByPosition.New(entry))
	return l.Field.Names != nil
}

// fieldOf returns the name of the field of outer that a path is within, or "".
func fieldOf(outer, path string) string {
	if len(path) == len(outer) || !fieldpath.Within(path, outer) {
		return ""
	}
	return strings.ToLower(graph.OutermostColumn(path[len(outer)+1:]))
}

func (f *fieldFault) remedy() string {
	if f.Removed != "" {
		return "Ignore results that depend only on the field's old value, or make the job " +
			"list the fields that it keeps."
	}
	return "Add the schema of the table that it writes, from DDL or its database."
}

// gives reports whether the job has a name for a field of the struct.
func (f *fieldFault) gives(name string) bool {
	_, ok := slices.BinarySearch(f.Names, name)
	return ok
}

// isStranger reports whether a path is in a field of outer, which is the struct or a copy, that the job does not name.
func (f *fieldFault) isStranger(outer, path string) bool {
	name := fieldOf(outer, path)
	return name != "" && !f.gives(name)
}

// A fieldHit is a data store of the scope that a lead with a fieldFault or a star uses.
type fieldHit struct {
	lead  *Lead
	store graph.ID
	name  string
	use   mention.Use
}

// scopeFields has what decides about fieldHits, by data store.
type scopeFields struct {
	// needed has the paths of the columns in the scope, and listed the columns that a source declares or a job names.
	needed map[graph.ID][]string
	listed map[graph.ID][]graph.Field
}

// confirmFields records those of finder.fieldHits that can change the answer.
func (f *finder) confirmFields(ctx context.Context, listed map[graph.ID][]graph.Field) error {
	if !f.ByColumn || !slices.ContainsFunc(f.fieldHits, func(h fieldHit) bool { return h.use&mention.Writes != 0 }) {
		return nil
	}
	s := scopeFields{map[graph.ID][]string{}, listed}
	columns := slices.DeleteFunc(slices.Concat(f.Readers, f.Writers), func(id graph.ID) bool { return !id.IsColumn() })
	gaps, err := f.view.Nodes(ctx, graph.SortedSet(columns), view.WantBrief, func(n view.Node) error {
		s.needed[n.ID.Base()] = append(s.needed[n.ID.Base()], strings.ToLower(n.Name.Column))
		return nil
	})
	f.gaps = append(f.gaps, gaps...)
	if err != nil {
		return err
	}

	sources := map[*Lead][]graph.ID{}
	for _, h := range f.fieldHits {
		if h.use&mention.Reads != 0 {
			sources[h.lead] = append(sources[h.lead], h.store)
		}
	}
	for _, h := range f.fieldHits {
		if h.use&mention.Writes == 0 || f.hits[hitKey{job: h.lead.Job}] != nil {
			continue
		}
		var matters bool
		if fault := h.lead.Field; fault.Removed == "" {
			matters = s.missesReader(fault, h.store, f.byStore[h.store].use)
		} else if matters, err = f.followsRemoved(ctx, s, h, sources[h.lead]); err != nil {
			return err
		}
		if matters {
			f.hit(h.lead, h.store, h.name, mention.Writes, 0).isSure = true
		}
	}
	return nil
}

// followsRemoved reports whether the answer follows a removed field from one of some data stores into that of a hit.
func (f *finder) followsRemoved(
	ctx context.Context, s scopeFields, h fieldHit, sources []graph.ID,
) (found bool, _ error) {
	fault := h.lead.Field
	var within string // the end of the removed path, below a column of the scope
	for _, source := range sources {
		if s.needs(source, fault.Removed) && s.needs(h.store, fault.Path) {
			return true, nil
		}
		for outer := range fieldpath.Outers(fault.Removed) {
			if slices.Contains(s.needed[source], outer) {
				within = fault.Removed[len(outer):]
			}
		}
	}
	hasPath := func(outer string) bool { return fieldpath.Within(fault.Path, outer) }
	if within == "" || f.byStore[h.store].use&mention.Writes == 0 || !slices.ContainsFunc(s.needed[h.store], hasPath) {
		return false, nil
	}

	// The sources of the whole column are too many only if a job further upstream sets that field.
	var fields []graph.ID
	for store, paths := range s.needed {
		for _, c := range s.listed[store] {
			outer, _, ok := strings.Cut(strings.ToLower(c.Path)+".", within+".")
			if ok && store != h.store && slices.Contains(paths, outer) {
				fields = append(fields, store.Column(c.Path))
			}
		}
	}
	up := view.FlowQuery{Layer: graph.ColumnLayer, Dir: graph.Upstream}
	gaps, err := f.view.Flows(ctx, graph.SortedSet(fields), up, func(flows []view.Flow) error {
		found = found || len(flows) > 0
		return nil
	})
	f.gaps = append(f.gaps, gaps...)
	return found, err
}

// needs reports whether the scope has a field of a data store, or a part of that field.
func (s scopeFields) needs(store graph.ID, field string) bool {
	return slices.ContainsFunc(s.needed[store], func(path string) bool { return fieldpath.Within(path, field) })
}

// missesReader reports whether the answer ends at a struct because its writer and a reader disagree on names.
func (s scopeFields) missesReader(fault *fieldFault, store graph.ID, use mention.Use) bool {
	isStranger := func(path string) bool { return fault.isStranger(fault.Path, path) }
	if use&mention.Writes != 0 && slices.ContainsFunc(s.needed[store], isStranger) {
		return true
	}
	isGiven := func(path string) bool { return fault.gives(fieldOf(fault.Path, path)) }
	if use&mention.Reads == 0 || !slices.ContainsFunc(s.needed[store], isGiven) {
		return false
	}

	// The reader may use the struct itself, or a copy of it, in which the writer's field is only implied.
	lists := func(in graph.ID, match func(path string) bool) bool {
		return slices.ContainsFunc(s.listed[in], func(c graph.Field) bool { return match(c.Path) })
	}
	for in, paths := range s.needed {
		for _, path := range paths {
			for outer := range fieldpath.Outers(path) {
				name := fieldOf(outer, path)
				if fault.gives(name) && !lists(in, func(p string) bool { return fieldOf(outer, p) == name }) &&
					lists(in, func(p string) bool { return fault.isStranger(outer, p) }) {
					return true
				}
			}
		}
	}
	return lists(store, isStranger)
}
