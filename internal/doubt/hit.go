package doubt

import (
	"slices"

	"headwater/graph"
	"headwater/ingest"
	"headwater/internal/mention"
	"headwater/internal/problem"
)

// A hit is a lead with the nodes of the scope that it concerns.
type hit struct {
	lead  *Lead
	nodes []graph.ID
	names []string
	// endpoints are further nodes that it concerns, and that its message does not name.
	endpoints []graph.ID
	// use is what it may do with them, and line where it first names one.
	use  mention.Use
	line int
	// isSure is set if it is known to use one of them, rather than to have a word that may be its name.
	isSure bool
	// isReported is set if a report of its job has a problem, beside those of its file.
	isReported bool
	// awaitsRun is as in Doubt.
	awaitsRun bool
	// needsMoreThanColumnLists is set unless each of its leads only lacks the definition of a table.
	needsMoreThanColumnLists bool
}

// A hitKey is the job of a lead, or else its file and reason, or else the lead.
type hitKey struct {
	job    graph.ID
	file   File
	kind   Kind
	reason string
	lead   *Lead
}

// hit records that a lead concerns a node, which may be zero. It never returns nil.
func (f *finder) hit(l *Lead, node graph.ID, name string, use mention.Use, line int) *hit {
	isUnnamed := !node.IsZero() && node.Kind() == graph.DataStoreKind && !mention.CanName(name)
	isMoot := !f.ByColumn && f.isAboutColumns(l) || f.isReplaced(l) && !isUnnamed || l.OfProbe && !f.Probes
	if isMoot && (len(l.Filled) == 0 || node.IsZero()) { // the lead of a file does not have the filled tables
		return &hit{}
	}
	key := hitKey{job: l.Job}
	switch {
	case l.OfProbe: // each endpoint of a service has the same
		key.reason = l.Subject + l.Reason
	case l.Job.IsZero() && l.File.Source == "":
		key.lead = l
	case l.Job.IsZero(), f.separately && l.Precise:
		key.file, key.kind, key.reason = File{Source: l.File.Source, Path: l.File.Path}, l.Kind, l.Reason
	}
	h := f.hits[key]
	if h == nil {
		h = &hit{lead: l}
		f.hits[key], f.order = h, append(f.order, h)
	}
	h.isReported = h.isReported || l.File.Source == "" && !l.OfDefinition
	if !f.isAboutColumns(l) || !l.lacksOnlyDefinitions() {
		h.needsMoreThanColumnLists = true
	}
	isNearer := !node.IsZero() && node == f.Root.Base() && !slices.Contains(h.nodes, node)
	if l.File.Source != "" && (h.lead.File.Source == "" || isNearer) {
		h.lead = l
	}
	if !node.IsZero() && node.Kind() == graph.DataStoreKind && !slices.Contains(h.nodes, node) {
		h.nodes, h.names = append(h.nodes, node), append(h.names, name)
	}
	h.use |= use
	if line > 0 && (h.line == 0 || line < h.line) {
		h.line = line
	}
	return h
}

// lacksOnlyDefinitions reports whether all reasons of a lead are unknown column lists.
func (l *Lead) lacksOnlyDefinitions() bool {
	isOther := func(c ingest.Cause) bool { return !c.Why().Has(problem.OnlyLacksColumnList) }
	return l.Why().Has(problem.OnlyLacksColumnList) && !slices.ContainsFunc(l.Causes, isOther)
}

// isAboutColumns reports whether all tables of a lead, or of its job, are known.
func (f *finder) isAboutColumns(l *Lead) bool {
	return l.ColumnsOnly ||
		l.OfDefinition && slices.ContainsFunc(f.parts, func(p *Part) bool { return p.columnsOnly[l.Job] })
}

// isReplaced reports whether the leads of a file say more precisely what a lead concerns.
func (f *finder) isReplaced(l *Lead) bool {
	return l.OfDefinition && slices.ContainsFunc(f.parts, func(p *Part) bool { return p.precise[l.Job] })
}

// hitEverything records all leads that have flows for sure.
func (f *finder) hitEverything() {
	for _, p := range f.parts {
		for i := range p.Leads {
			if l := &p.Leads[i]; l.Kind == Twin && len(f.twins) <= MaxOfKind {
				f.twins = append(f.twins, twinHit{
					lead: l, store: l.Twins[0], twin: l.Twins[1], use: mention.Reads | mention.Writes,
				})
			} else if l.Kind != Twin && l.Field == nil && l.isSubstantial() {
				f.hit(l, graph.ID{}, "", 0, 0)
			}
		}
	}
}

// dropRepeated removes the hit of a job that only repeats the problems of its file, if the hit of that file covers it.
// The two are separate when several jobs in one file have problems.
func (f *finder) dropRepeated() {
	ofFiles := map[string][]*hit{}
	for _, h := range f.order {
		if l := h.lead; l.Job.IsZero() && l.File.Source != "" && l.Kind == PartlyUnderstood && !l.ColumnsOnly {
			ofFiles[l.File.Path] = append(ofFiles[l.File.Path], h)
		}
	}
	f.order = slices.DeleteFunc(f.order, func(h *hit) bool {
		covers := func(file *hit) bool {
			lacks := func(id graph.ID) bool { return !slices.Contains(file.nodes, id) }
			return file.lead.Namespace == h.lead.Namespace && !slices.ContainsFunc(h.nodes, lacks)
		}
		return h.lead.OfDefinition && !h.isReported && slices.ContainsFunc(ofFiles[h.lead.File.Path], covers)
	})
}
