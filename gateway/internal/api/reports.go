package api

import (
	"cmp"
	"context"
	"fmt"
	"math"
	"strconv"
	"strings"
	"time"

	"headwater/analysis/report"
	"headwater/graph"
	"headwater/graph/view"
	"headwater/ingest/naming"
	"headwater/internal/doubt"
	"headwater/internal/problem"
)

// reportShare is the part of its time that a request waits for a report. The rest is for the nodes of its rows.
const reportShare = 0.5

// Reports implements the GraphQL field Query.reports.
func (q *query) Reports(ctx context.Context) (all []*ReportInfo, _ error) {
	if sessionOf(ctx).untracked().Reports == nil {
		return nil, nil
	}
	for _, d := range sessionOf(ctx).untracked().Reports.Definitions() {
		info := &ReportInfo{Name: d.Name, Title: d.Title, Description: d.Description}
		for _, o := range d.Options {
			info.Options = append(info.Options, &ReportOption{Name: o.Name, Description: o.Description, Default: o.Default, Choices: o.Choices})
		}
		all = append(all, info)
	}
	return all, nil
}

// Report implements the GraphQL field Query.report.
func (q *query) Report(ctx context.Context, name string, options []*ReportOptionInput, kinds []string, namespace, owner, tag, sort *string,
	descending bool, first int, after *string) (*Report, error) {
	service := sessionOf(ctx).untracked().Reports
	if service == nil {
		return nil, badInput("name: this server has no reports")
	}
	definition, err := service.Find(name)
	if err != nil {
		return nil, err
	}
	if _, err := checkFirst(&first, 0); err != nil {
		return nil, err
	}
	if kinds != nil && len(kinds) == 0 {
		return nil, badInput("kinds: the list is empty; omit it to get all kinds")
	}
	version, offset, err := parseReportCursor(after)
	if err != nil {
		return nil, err
	}
	values := map[string]string{}
	for _, o := range options {
		values[o.Name] = o.Value
	}

	waitCtx, cancel := sessionOf(ctx).readContextFor(ctx, reportShare)
	defer cancel()
	result, computing, err := service.Get(waitCtx, definition, values, version)
	switch {
	case err != nil:
		return nil, err
	case result == nil:
		r := &Report{Computing: computing}
		pending := doubt.OfProblem(doubt.Pending, nil, problem.ReportPending.New())
		r.Doubts, r.Certain, err = sessionOf(ctx).doubts(ctx, nil, basis{complete: true, own: []doubt.Doubt{pending}})
		return r, err
	case after != nil && result.Version != version:
		return nil, badInput("after: the report has changed since the previous page; begin again")
	}
	a, err := newRunAnalysis(ctx, nil)
	if err != nil {
		return nil, err
	}
	readCtx, cancel := a.readContext(ctx)
	defer cancel()
	selection := report.Query{
		Kinds: kinds, Namespace: deref(namespace), Owner: deref(owner), Sort: deref(sort), Descending: descending, Offset: offset, Limit: first,
	}
	if selection.Tag, err = a.definedTag(ctx, tag); err != nil {
		return nil, err
	}
	page, err := a.view.restricted.Select(readCtx, result.Report, selection)
	// Processes keep the spelling of their namespace, so that is tried first.
	if canonical, _ := naming.Namespace(selection.Namespace); err == nil && page.Listed == 0 && canonical != selection.Namespace {
		if err = checkExists(readCtx, a.view, "namespace", view.SearchQuery{Namespace: selection.Namespace}); err != nil {
			selection.Namespace = canonical
			page, err = a.view.restricted.Select(readCtx, result.Report, selection)
		}
	}
	if err == nil && page.Listed == 0 {
		err = cmp.Or(checkExists(readCtx, a.view, "namespace", view.SearchQuery{Namespace: selection.Namespace}),
			checkExists(readCtx, a.view, "owner", view.SearchQuery{Owner: selection.Owner}))
	}
	if err != nil {
		return nil, err
	}

	r := newReport(result.Report, &page)
	r.Headline = optional(result.Headline)
	if r.Computing = computing; offset+first < page.Listed {
		service.Keep(result)
		r.Next = new(fmt.Sprintf("%s.%d", result.Version, offset+first))
	}
	if r.Rows, err = a.reportRows(ctx, page.Rows); err != nil {
		return nil, fmt.Errorf("report %s: %w", name, err)
	}
	r.Complete, _, r.Gaps = a.completeness(!page.Complete, result.Gaps)
	b := basis{Scope: doubt.Scope{Everything: true}, complete: r.Complete, gaps: gapValues(r.Gaps), own: result.Doubts}
	b.cut = problem.ReportCut.New()
	if result.Scope != nil {
		b.Scope = *result.Scope
	}
	r.Doubts, r.Certain, err = a.doubts(ctx, a.view, b)
	return r, err
}

// checkExists returns an error if it is certain that no node has a namespace or an owner, so that a misspelt filter does not look
// like a clean report. It searches for a second at most.
func checkExists(ctx context.Context, v view.View, arg string, q view.SearchQuery) error {
	if q.Namespace+q.Owner == "" {
		return nil
	}
	ctx, cancel := context.WithTimeout(ctx, time.Second)
	defer cancel()
	q.Limit, q.DataStores, q.Processes = 1, true, true
	if page, err := v.Search(ctx, q); err == nil && len(page.IDs)+len(page.Gaps) == 0 {
		return badInput("%s: no node has %q", arg, truncate(q.Namespace+q.Owner))
	}
	return nil
}

// parseReportCursor returns the version of the result that a page is of, and how many rows precede the page.
func parseReportCursor(after *string) (version string, offset int, err error) {
	if after == nil {
		return "", 0, nil
	}
	version, number, _ := strings.Cut(*after, ".")
	if offset, err = strconv.Atoi(number); err != nil || offset < 0 || offset > math.MaxInt32 {
		return "", 0, badInput("after: is not a cursor from a previous page of the report")
	}
	return version, offset, nil
}

// newReport converts all of a report but its rows and gaps.
func newReport(r *report.Report, page *report.Page) *Report {
	converted := &Report{
		Ready: true, Time: optionalTime(r.Time), AgeSeconds: new(time.Since(r.Time).Seconds()), Notes: r.Notes,
		TotalCount: page.Listed, OmittedCount: page.Omitted, FindingCount: page.Findings,
	}
	for _, f := range r.Summary {
		converted.Summary = append(converted.Summary, &ReportFigure{Label: f.Label, Type: ReportValueType(f.Type), Value: newReportValue(f.Value)})
	}
	for _, k := range r.Kinds {
		converted.Kinds = append(converted.Kinds, &ReportKind{Name: k.Name, Description: k.Description, Finding: k.Finding})
	}
	for _, c := range r.Columns {
		converted.Columns = append(converted.Columns, &ReportColumn{Key: c.Key, Title: c.Title, Type: ReportValueType(c.Type)})
	}
	return converted
}

func newReportValue(c report.Cell) *ReportValue {
	switch {
	case !c.Known || math.IsNaN(c.Number) || math.IsInf(c.Number, 0): // JSON has no such numbers
		return &ReportValue{}
	case c.Text != "":
		return &ReportValue{Text: &c.Text, Estimated: c.Estimated}
	}
	return &ReportValue{Number: &c.Number, Estimated: c.Estimated}
}

// reportRows loads the nodes of rows, and converts the rows.
func (a *runAnalysis) reportRows(ctx context.Context, rows []report.Row) ([]*ReportRow, error) {
	var ids []graph.ID
	for i := range rows {
		if ids = append(ids, rows[i].Path...); !rows[i].Node.IsZero() {
			ids = append(ids, rows[i].Node)
		}
	}
	if err := a.load(ctx, ids, []string{"rows", "node"}, []string{"rows", "path"}); err != nil {
		return nil, err
	}
	converted := make([]*ReportRow, len(rows))
	for i := range rows {
		converted[i] = a.reportRow(&rows[i])
	}
	return converted, nil
}

// reportRow converts a row. All that a client sees of one passes through here.
func (a *runAnalysis) reportRow(row *report.Row) *ReportRow {
	r := &ReportRow{Kind: row.Kind, Name: row.Name, Namespace: optional(row.Namespace), Reason: row.Reason, Path: a.nodes.allTyped(row.Path)}
	if !row.Node.IsZero() {
		r.Node = a.nodes.typed(row.Node)
	}
	for _, c := range row.Cells {
		r.Cells = append(r.Cells, newReportValue(c))
	}
	return r
}
