package api

import (
	"cmp"
	"context"
	"slices"

	"headwater/graph"
	"headwater/graph/plan"
	"headwater/graph/view"
	"headwater/graph/walk"
	"headwater/internal/jobs/jobstate"
)

// A lineageEdge implements the GraphQL type LineageEdge.
type lineageEdge struct {
	*walk.Edge
	kinds       graph.Kinds // empty unless the edge is between columns
	viaGlobal   *string
	asOf        string // see NodeID
	jobs        *jobstate.Index
	CrossRegion bool
	Sources     []flowSource
}

// From implements the GraphQL field LineageEdge.from.
func (e *lineageEdge) From() NodeID { return NodeID{e.Edge.From, e.asOf} }

// To implements the GraphQL field LineageEdge.to.
func (e *lineageEdge) To() NodeID { return NodeID{e.Edge.To, e.asOf} }

// Kinds implements the GraphQL field LineageEdge.kinds.
func (e *lineageEdge) Kinds() []graph.Kinds { return kindSetOf(e.kinds).kinds }

// ViaGlobal implements the GraphQL field LineageEdge.viaGlobal.
func (e *lineageEdge) ViaGlobal() *string { return e.viaGlobal }

// A flowSource implements the GraphQL type FlowSource.
type flowSource struct {
	contributor *contributor
	edge        *walk.Edge // with the ends that the contribution reports
	kinds       graph.Kinds
	customKinds []string // the producer's own names for graph.Other
	expression  string
	// planOperators are those in the plan of the SQL that the flow was derived from. They are nil if there is none.
	planOperators []*Operator
}

// Process implements the GraphQL field FlowSource.process.
func (f *flowSource) Process() *process { return f.contributor.process }

// Origin implements the GraphQL field FlowSource.origin.
func (f *flowSource) Origin() string { return f.contributor.origin }

// Kinds implements the GraphQL field FlowSource.kinds.
func (f *flowSource) Kinds() []string {
	if len(f.customKinds) == 0 {
		return kindSetOf(f.kinds).names
	}
	return slices.Concat(kindSetOf(f.kinds&^graph.Other).names, f.customKinds)
}

// Expression implements the GraphQL field FlowSource.expression.
func (f *flowSource) Expression() *string { return optional(f.expression) }

// Operators implements the GraphQL field FlowSource.operators.
func (f *flowSource) Operators() []*Operator {
	if len(f.planOperators) == 0 {
		return kindSetOf(f.kinds).operators
	}
	return f.planOperators
}

// operators returns the kinds, and whether Operators depends on nothing else.
func (f *flowSource) operators() (graph.Kinds, bool) { return f.kinds, len(f.planOperators) == 0 }

// Provisional implements the GraphQL field FlowSource.provisional.
func (f *flowSource) Provisional() bool { return f.contributor.provisional }

// Declaration implements the GraphQL field FlowSource.declaration.
func (f *flowSource) Declaration() *declaration { return f.contributor.declaration }

// Authority implements the GraphQL field FlowSource.authority.
func (f *flowSource) Authority() *Authority { return optional(f.contributor.authority) }

// Since implements the GraphQL field FlowSource.since.
func (f *flowSource) Since() Time { return f.contributor.since }

// A contributor is a contribution that reports edges of an answer.
type contributor struct {
	origin  string
	process *process // nil if the contribution is a data store's, or the process is not selected
	contribution
	// flows are the sources whose details have to be loaded.
	flows []*flowSource

	// The rest is set only if the contribution has been read. script is the one that the flows were derived from, if
	// they were. traced and schemas are those of its tracedFlows.
	script  script
	content *graph.Content
	traced  tracedKey
	schemas map[graph.Name][]string
}

// A contribution has what all sources of a contributor show of it.
type contribution struct {
	provisional bool
	declaration *declaration
	authority   Authority
	since       Time
}

// An edgeList has the edges of an answer with the selected details.
type edgeList struct {
	session   *session
	view      *sharedView
	edges     []walk.Edge
	columns   bool // whether the granularity is columns
	selection selection

	// The details of sources that have to be loaded.
	expressions, customKinds, provisional, operators, declarations bool

	// nodes has the data stores at the ends of the edges, and aliases their other names.
	nodes        *nodeTable
	aliases      map[graph.ID][]graph.ID
	contributors map[graph.Key]*contributor
	// jobs is nil unless the activity of the edges is selected.
	jobs *jobstate.Index
	// sources has the sources of all edges, in the order of the edges. It is nil if they are not selected.
	sources []flowSource
}

func newEdgeList(s *session, v *sharedView, answer *walk.Answer, granularity graph.Granularity, sel selection) *edgeList {
	e := &edgeList{session: s, view: v, edges: answer.Edges, columns: granularity == graph.Columns, selection: sel}
	sources := sel.at("sources")
	e.provisional, e.declarations = sources.has("provisional"), sources.has("declaration")
	e.expressions = e.columns && sources.has("expression")
	e.operators = s.options.SQL != nil && sources.has("operators")
	if sources.has("kinds") {
		e.customKinds = slices.ContainsFunc(e.edges, func(edge walk.Edge) bool {
			return slices.ContainsFunc(edge.Sources, func(s walk.EdgeSource) bool { return s.Kinds&graph.Other != 0 })
		})
	}
	return e
}

// neededNodes returns the nodes that load needs: the data stores at the ends of the edges, and global tables. It
// returns nil if no selected detail depends on them.
func (e *edgeList) neededNodes() []graph.ID {
	if !e.expressions && !e.customKinds && !e.operators && !e.selection.has("crossRegion", "viaGlobal") {
		return nil
	}
	seen := map[graph.ID]bool{{}: true} // most edges have no Via
	var ids []graph.ID
	for i := range e.edges {
		for _, id := range [...]graph.ID{e.edges[i].From.Base(), e.edges[i].To.Base(), e.edges[i].Via} {
			if !seen[id] {
				seen[id] = true
				ids = append(ids, id)
			}
		}
	}
	return ids
}

// load loads the selected details of the edges. nodes must contain neededNodes.
func (e *edgeList) load(ctx context.Context, nodes *nodeTable) ([]view.Gap, error) {
	e.nodes = nodes
	gaps, err := e.loadJobs(ctx)
	if err != nil || !e.selection.has("sources") {
		return gaps, err
	}
	more, err := e.loadSources(ctx)
	return append(gaps, more...), err
}

// loadSources loads the selected details of the edges' sources.
func (e *edgeList) loadSources(ctx context.Context) ([]view.Gap, error) {
	needsDetails := e.addSources()
	gaps, err := e.loadProcesses(ctx)
	if err != nil || !needsDetails {
		return gaps, err
	}
	e.collectAliases()
	validator := e.view.validator()
	subjects := e.unknownSubjects(ctx, validator)
	if len(subjects) == 0 {
		return gaps, nil
	}

	more, err := e.view.Contributions(ctx, subjects, func(v plan.Version) error {
		key := v.Record.Key()
		if c := e.contributors[key]; c != nil && v.Content != nil {
			c.provisional, c.declaration, c.since = v.Provisional, declarationOf(&v), Time(v.From)
			c.content, c.authority = v.Content, cmp.Or(c.authority, authorityOf(&v))
			if e.expressions || e.customKinds {
				e.addDetails(c, e.session.details.get(v.Content))
			}
		}
		key.Origin = graph.DerivedOrigin(key.Origin)
		if c := e.contributors[key]; c != nil {
			c.script, c.authority = script{v.ReportedName(), v.Record.Origin, v.Content}, authorityOf(&v)
		}
		return nil
	})
	gaps = append(gaps, more...)
	if err == nil && e.operators {
		more, err = e.loadOperators(ctx)
		gaps = append(gaps, more...)
	}
	if err == nil && len(gaps) == 0 && validator != nil {
		e.rememberContributors(validator)
	}
	return gaps, err
}

// addSources sets e.sources and e.contributors. It reports whether any source has details to load.
func (e *edgeList) addSources() (needsDetails bool) {
	n := 0
	for i := range e.edges {
		n += len(e.edges[i].Sources)
	}
	e.sources = e.session.memory.allocSources(n)
	e.contributors = map[graph.Key]*contributor{}
	all := e.provisional || e.expressions || e.selection.at("sources").has("authority", "since")
	for i := range e.edges {
		edge := &e.edges[i]
		for _, src := range edge.Sources {
			c := e.contributors[src.Contribution]
			if c == nil {
				c = &contributor{origin: graph.System(src.Contribution.Origin)}
				e.contributors[src.Contribution] = c
			}
			stored := edge
			if src.Stored != (view.StoredEnds{}) {
				stored = new(*edge)
				stored.From, stored.To = src.Stored.Of(edge.From, edge.To)
			}
			e.sources = append(e.sources, flowSource{contributor: c, edge: stored, kinds: src.Kinds})
			_, derived := graph.SourceOrigin(src.Contribution.Origin)
			declared := e.declarations && graph.IsDeclaration(src.Contribution.Origin)
			if all || declared || e.customKinds && src.Kinds&graph.Other != 0 || e.operators && derived {
				c.flows, needsDetails = append(c.flows, &e.sources[len(e.sources)-1]), true
			}
		}
	}
	return needsDetails
}

// loadProcesses loads the processes that make the edges, if they are selected.
func (e *edgeList) loadProcesses(ctx context.Context) ([]view.Gap, error) {
	sel := e.selection.at("sources")
	if !sel.has("process") {
		return nil, nil
	}
	var ids []graph.ID
	for key := range e.contributors {
		if key.Subject.Kind() == graph.ProcessKind {
			ids = append(ids, key.Subject)
		}
	}
	slices.SortFunc(ids, graph.ID.Compare)
	l, gaps, err := newNodeList(ctx, e.session, e.view, sel.at("process"), slices.Compact(ids))
	if err != nil {
		return nil, err
	}
	for key, c := range e.contributors {
		if key.Subject.Kind() == graph.ProcessKind {
			c.process = &process{l.get(key.Subject, nil)}
		}
	}
	return gaps, nil
}

// collectAliases sets e.aliases: contributions can use any name of a data store.
func (e *edgeList) collectAliases() {
	e.aliases = map[graph.ID][]graph.ID{}
	for _, n := range e.nodes.nodes {
		for _, a := range n.Aliases {
			e.aliases[n.ID] = append(e.aliases[n.ID], a.ID())
		}
	}
}

// endAliases returns the other names of the two ends of an edge. The names of a global table are names of its members.
func (e *edgeList) endAliases(edge *walk.Edge) (from, to []graph.ID) {
	from, to = e.aliases[edge.From.Base()], e.aliases[edge.To.Base()]
	if table := e.aliases[edge.Via]; !edge.Via.IsZero() && table != nil {
		from, to = append(slices.Clip(from), table...), append(slices.Clip(to), table...)
	}
	return from, to
}

// addDetails sets what a contribution reports about its flows. The first expression for a flow counts.
func (e *edgeList) addDetails(c *contributor, details *contentDetails) {
	if details == nil {
		return
	}
	for _, f := range c.flows {
		found := details.byEnds[flowEnds{f.edge.From, f.edge.To}]
		if from, to := e.endAliases(f.edge); from != nil || to != nil {
			found = details.find(f.edge, from, to)
		}
		for _, i := range found {
			d := &details.all[i]
			if f.expression == "" && e.columns {
				f.expression = d.expression
			}
			if d.customKind != "" && !slices.Contains(f.customKinds, d.customKind) {
				f.customKinds = append(f.customKinds, d.customKind)
			}
		}
	}
}

// all yields the edges. Each is valid until the next one.
func (e *edgeList) all(yield func(*lineageEdge) bool) {
	crossRegion := e.selection.has("crossRegion")
	viaGlobal := e.selection.has("viaGlobal")
	var next lineageEdge
	firstSource := 0
	for i := range e.edges {
		edge := &e.edges[i]
		next = lineageEdge{Edge: edge, asOf: e.view.asOf, jobs: e.jobs, CrossRegion: crossRegion && e.crossesRegions(edge)}
		if viaGlobal {
			if table := e.nodes.get(edge.Via); table != nil {
				next.viaGlobal = &table.Name.Name
			}
		}
		if e.columns {
			next.kinds = edge.Kinds
		}
		if e.sources != nil {
			next.Sources = e.sources[firstSource : firstSource+len(edge.Sources)]
			firstSource += len(edge.Sources)
		}
		if !yield(&next) {
			return
		}
	}
}

func (e *edgeList) crossesRegions(edge *walk.Edge) bool {
	from, to := e.nodes.get(edge.From.Base()), e.nodes.get(edge.To.Base())
	return from != nil && to != nil && from.Name.Region != to.Name.Region
}
