package policy

import (
	"context"

	"headwater/analysis/report"
	"headwater/graph"
	"headwater/internal/identity/nametext"
)

// Select is r.Select for the reader. Rows are concealed before they are filtered and sorted, so that neither tells what they had.
// Those about hidden nodes keep their numbers. So do those about groups, which may be named after nothing but hidden nodes. v may
// be nil.
func (v *View) Select(ctx context.Context, r *report.Report, q report.Query) (report.Page, error) {
	if v == nil || r.Rows == nil {
		return r.Select(q)
	}
	var partly []graph.ID
	for i := range r.Rows.Len() {
		s := r.Rows.Subject(i)
		mayBeNamesake := s.Node.Kind() == graph.ProcessKind && !v.set.nodes[s.Node]
		if v.set.partly[s.Node.Base()] || mayBeNamesake && v.mentions(s.Name, nametext.InJobNames) {
			partly = append(partly, s.Node.Base())
		}
	}
	if err := v.learn(ctx, partly); err != nil {
		return report.Page{}, err
	}
	shown := *r
	shown.Rows = concealedRows{v, r.Rows}
	page, err := shown.Select(q)
	if err != nil {
		return report.Page{}, err
	}
	var paths []graph.ID
	for i := range page.Rows {
		paths = append(paths, page.Rows[i].Path...)
	}
	if paths, err = v.Conceal(ctx, paths...); err != nil {
		return report.Page{}, err
	}
	for i := range page.Rows {
		n := len(page.Rows[i].Path)
		page.Rows[i].Path, paths = paths[:n:n], paths[n:]
	}
	return page, nil
}

// concealedRows are rows as the reader sees them, except for their paths.
type concealedRows struct {
	view  *View
	inner report.Rows
}

func (r concealedRows) Len() int { return r.inner.Len() }

func (r concealedRows) Subject(row int) report.Subject {
	s := r.inner.Subject(row)
	switch {
	case s.Public:
	case s.Node.IsZero():
		return report.Subject{Kind: s.Kind, Name: graph.Withheld}
	case r.view.hides(s.Node):
		name := r.view.set.placeholder(s.Node)
		return report.Subject{Kind: s.Kind, Node: r.view.conceal(s.Node), Name: name.Name, Namespace: name.Namespace}
	}
	return s
}

func (r concealedRows) Cell(row, column int) report.Cell {
	c := r.inner.Cell(row, column)
	if c.Text != "" {
		c.Text = r.secrets(row, r.inner.Explain(row)).output(c.Text)
	}
	return c
}

func (r concealedRows) Explain(row int) report.Explanation {
	e := r.inner.Explain(row)
	return report.Explanation{Reason: r.secrets(row, e).output(e.Reason), Path: e.Path}
}

// secrets returns those that the texts of a row may tell.
func (r concealedRows) secrets(row int, e report.Explanation) *secrets {
	if r.inner.Subject(row).Public {
		return &secrets{}
	}
	subject := r.inner.Subject(row).Node
	s := &secrets{view: r.view, all: subject.IsZero() || r.view.hides(subject)}
	for _, nodes := range [][]graph.ID{{subject}, e.Mentions, e.Path} {
		for _, id := range nodes {
			s.addNode(r.view, id.Base())
		}
	}
	return s
}
