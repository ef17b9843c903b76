package script

import (
	"cmp"
	"context"
	"slices"
	"strings"

	"headwater/graph"
	"headwater/graph/plan"
	"headwater/graph/view"
	"headwater/ingest/derive"
	"headwater/ingest/sql"
	"headwater/ingest/task"
	"headwater/internal/columntype"
	"headwater/internal/mention"
)

// A Loader loads scripts, and analyzes each at most once. It is not safe for concurrent use.
type Loader struct {
	// Gaps are the regions that have not responded so far.
	Gaps []view.Gap

	view    view.View
	deriver *derive.Deriver
	// ofDashboards has the subjects that a tool for dashboards reports.
	ofDashboards map[graph.ID]bool
	reports      map[graph.ID]*report // nil for a subject without SQL
	// hiddenEdits has the subjects with a mention.EditsTag.
	hiddenEdits map[graph.ID]bool
	// withheld has the subjects with SQL that the reader may not see.
	withheld map[graph.ID]bool
	// usual has the subjects that LoadUnusual has skipped.
	usual   map[graph.ID]bool
	schemas map[graph.ID][]string
	// tables has the global table of each member of those that scripts name.
	tables map[graph.ID]graph.ID
}

// A report is the SQL of a subject that counts, with the contents that were derived from SQL, by origin.
type report struct {
	plan.Version
	derived map[string]*graph.Content
	script  *Script
	// timedOut is set if the analysis has exceeded its time limit.
	timedOut bool
	// apis has a report for each API with SQL, if the subject is a service.
	apis []*report
	// settings are the columnSettings that any source of the subject reports.
	settings []graph.Tag
}

// columnSettings are the tags of a job of dbt whose values name columns of its table.
var columnSettings = []string{"unique_key", "updated_at", "check_cols", "partition_by", "cluster_by"}

// isAPI reports whether a version is what a service does to answer one of its APIs.
func isAPI(v *plan.Version) bool { return strings.HasPrefix(v.Record.Origin, "api/") }

// NewLoader returns a loader over a view. If deriver is nil, no task has a script.
func NewLoader(v view.View, deriver *derive.Deriver) *Loader {
	return &Loader{
		view: v, deriver: deriver, reports: map[graph.ID]*report{}, schemas: map[graph.ID][]string{}, tables: map[graph.ID]graph.ID{},
		ofDashboards: map[graph.ID]bool{}, usual: map[graph.ID]bool{}, hiddenEdits: map[graph.ID]bool{},
		withheld: map[graph.ID]bool{},
	}
}

// Over returns a new loader like l, over another view.
func (l *Loader) Over(v view.View) *Loader { return NewLoader(v, l.deriver) }

// Load reads the SQL of several subjects in one request, so that Script and Text need none for them.
func (l *Loader) Load(ctx context.Context, subjects []graph.ID) error {
	var missing []graph.ID
	for _, id := range subjects {
		if _, ok := l.reports[id]; !ok {
			l.reports[id], missing = nil, append(missing, id)
		}
	}
	if len(missing) == 0 || l.deriver == nil {
		return nil
	}
	derived := map[graph.ID]map[string]*graph.Content{}
	apis, settings := map[graph.ID][]*report{}, map[graph.ID][]graph.Tag{}
	gaps, err := l.view.Contributions(ctx, missing, func(v plan.Version) error {
		if graph.System(v.Record.Origin) == "dashboard" {
			l.ofDashboards[v.Record.Subject.ID()] = true
		}
		if c := v.Content; c != nil && c.SQL == graph.Withheld {
			l.withheld[v.Record.Subject.ID()] = true
			if slices.Contains(c.Facts.Tags, graph.Tag{Name: mention.EditsTag}) {
				l.hiddenEdits[v.Record.Subject.ID()] = true
			}
		}
		origin, isDerived := graph.SourceOrigin(v.Record.Origin)
		if v.Content == nil || !isDerived && (v.Content.SQL == "" || v.Content.SQL == graph.Withheld) {
			return nil
		}
		id := v.Record.Subject.ID()
		if derived[id] == nil {
			derived[id] = map[string]*graph.Content{}
		}
		for _, t := range v.Content.Facts.Tags {
			if v.Content.Facts.Kind == dbtKind && slices.Contains(columnSettings, t.Name) {
				settings[id] = append(settings[id], t)
			}
		}
		if !isDerived && isAPI(&v) {
			apis[id] = append(apis[id], &report{Version: v, derived: derived[id]})
		}
		if have := l.reports[id]; isDerived {
			derived[id][origin] = v.Content
		} else if have == nil || plan.CompareTexts(&v, &have.Version) < 0 {
			l.reports[id] = &report{Version: v, derived: derived[id]}
		}
		return nil
	})
	for id, list := range apis {
		slices.SortFunc(list, func(a, b *report) int { return cmp.Compare(a.Record.Origin, b.Record.Origin) })
		l.reports[id].apis = list
	}
	for id, list := range settings {
		if r := l.reports[id]; r != nil {
			r.settings = list
		}
	}
	l.Gaps = append(l.Gaps, gaps...)
	return err
}

// HidesEdits reports whether a subject that has been loaded has withheld SQL that may update or delete rows.
func (l *Loader) HidesEdits(subject graph.ID) bool { return l.hiddenEdits[subject] }

// IsWithheld reports whether a subject that has been loaded has SQL, and the reader may see none of it.
func (l *Loader) IsWithheld(subject graph.ID) bool {
	return l.withheld[subject] && l.reports[subject] == nil
}

// An API is the SQL by which a service answers one of its endpoints.
type API struct {
	Endpoint graph.ID
	// Script is nil if the analysis exceeds its time limit.
	Script *Script
	// Origin is that of the API's contribution to its service.
	Origin string
}

// APIs returns those APIs of a service that has been loaded whose SQL reads or writes one of some data stores. Unlike the
// statements of a job, each runs on its own.
func (l *Loader) APIs(ctx context.Context, service graph.ID, stores ...graph.ID) (apis []API, err error) {
	all := l.reports[service]
	if all == nil {
		return nil, nil
	}
	for _, r := range all.apis {
		code, err := l.analyze(ctx, r)
		if err != nil {
			return nil, err
		}
		uses := func(id graph.ID) bool {
			return code == nil || code.Reads(id) || len(code.Writes(id)) > 0 || code.Has("TRUNCATE", id)
		}
		// The tables that an API writes have it as their source, and it is the only output without one.
		at := slices.IndexFunc(r.Content.Writes, func(w graph.Dataset) bool {
			return w.Lineage == nil || len(w.Lineage.Columns)+len(w.Lineage.Inputs) == 0
		})
		if at < 0 || !slices.ContainsFunc(stores, uses) {
			continue
		}
		endpoint, err := l.view.Resolve(ctx, r.Content.Writes[at].Name.ID())
		if err != nil {
			return nil, err
		}
		apis = append(apis, API{endpoint, code, r.Record.Origin})
	}
	return apis, nil
}

// APIsMatching returns those APIs of a service that has been loaded whose text passes a test, without their endpoints.
func (l *Loader) APIsMatching(ctx context.Context, service graph.ID, matches func(sql string) bool) (apis []API, _ error) {
	if !l.IsService(service) {
		return nil, nil
	}
	for _, r := range l.reports[service].apis {
		if !matches(r.Content.SQL) {
			continue
		}
		code, err := l.analyze(ctx, r)
		if err != nil {
			return nil, err
		}
		apis = append(apis, API{Script: code, Origin: r.Record.Origin})
	}
	return apis, nil
}

// IsService reports whether a subject that has been loaded has APIs with SQL.
func (l *Loader) IsService(subject graph.ID) bool {
	r := l.reports[subject]
	return r != nil && len(r.apis) > 0
}

// IsReport reports whether a subject that has been loaded computes a dashboard, a chart or a metric.
func (l *Loader) IsReport(subject graph.ID) bool { return l.ofDashboards[subject] }

// Text returns the SQL of a subject that has been loaded, or "".
func (l *Loader) Text(subject graph.ID) string {
	if r := l.reports[subject]; r != nil {
		return r.Content.SQL
	}
	return ""
}

// Dialect returns the dialect that is reported for the SQL of a subject that has been loaded, or "".
func (l *Loader) Dialect(subject graph.ID) string {
	if r := l.reports[subject]; r != nil {
		return r.Content.Dialect
	}
	return ""
}

// Script returns the analysis of a subject's SQL, or nil if it has none or the analysis exceeds its own time limit. It returns
// the error of ctx if that ends first.
func (l *Loader) Script(ctx context.Context, subject graph.ID) (*Script, error) {
	if err := l.Load(ctx, []graph.ID{subject}); err != nil {
		return nil, err
	}
	r := l.reports[subject]
	if r == nil {
		return nil, nil
	}
	s, err := l.analyze(ctx, r)
	if s == nil && err == nil && len(r.apis) == 0 {
		l.reports[subject] = nil
	}
	return s, err
}

// Statement returns the analysis of SQL that a subject runs without reporting it as its own, as a traced service does.
// The datasets of the content name its tables. Like Script, it returns nil if there is no analysis.
func (l *Loader) Statement(ctx context.Context, subject graph.Name, c *graph.Content) (*Script, error) {
	if l.deriver == nil {
		return nil, nil
	}
	return l.analyze(ctx, &report{Version: plan.Version{Record: plan.Record{Subject: subject}, Content: c}})
}

// analyze returns the analysis of a report, or nil if that exceeds its time limit.
func (l *Loader) analyze(ctx context.Context, r *report) (*Script, error) {
	if r.script != nil || r.timedOut {
		return r.script, nil
	}
	var failed error
	resolve := func(n graph.Name, ok bool) (id graph.ID) {
		if ok && failed == nil {
			id, failed = l.view.Resolve(ctx, n.ID())
		}
		if ok && failed == nil && id != n.ID() { // it may be a global table
			_, failed = l.schema(ctx, id)
		}
		return id
	}
	derived := cmp.Or(r.derived[r.Record.Origin], new(graph.Content))
	trace := l.deriver.TraceContext(ctx, r.ReportedName(), r.Content, derived, func(n graph.Name) (columns []string, known bool) {
		if id := resolve(n, true); failed == nil {
			columns, failed = l.schema(ctx, id)
		}
		return columns, len(columns) > 0
	})
	s := &Script{Analysis: trace.Analysis(), Defaults: trace.Defaults(), nodes: map[*sql.Table]graph.ID{}, schemas: l.schemas, tables: l.tables}
	s.Compiled, s.settings = r.Content.Facts.Kind == dbtKind, r.settings
	s.Subject = r.Record.Subject
	s.reported = graph.System(r.Record.Origin) != task.Origin
	for _, t := range s.Tables {
		s.nodes[t] = resolve(trace.Name(t))
	}
	for _, f := range s.Flows {
		s.Written = append(s.Written, resolve(trace.Written(f)))
	}
	if err := cmp.Or(failed, ctx.Err()); err != nil {
		return nil, err
	}
	if s.TimedOut {
		r.timedOut = true
		return nil, nil
	}
	r.script = s
	return s, nil
}

func (l *Loader) schema(ctx context.Context, table graph.ID) ([]string, error) {
	paths, ok := l.schemas[table]
	if ok {
		return paths, nil
	}
	gaps, err := l.view.Nodes(ctx, []graph.ID{table}, 0, func(n view.Node) error {
		paths = columntype.Paths(n.Facts.Columns)
		if g := n.Global; g != nil && g.Table == table {
			for _, member := range g.Members {
				l.tables[member] = table
			}
		}
		return nil
	})
	l.Gaps, l.schemas[table] = append(l.Gaps, gaps...), paths
	return paths, err
}
