package graph

import "slices"

// A Rewriter replaces the names and texts that producers report. Functions that are nil change nothing. Its methods copy
// what they change and share the rest, so they may be used on values that others read.
type Rewriter struct {
	// Name is called with each name that is not zero, with its column if it has one.
	Name func(Name) Name
	// Address is called with parts of names that stand alone, Column with paths of columns, SQL with scripts and
	// expressions, and Text with what is written for people.
	Address, Column, SQL, Text func(string) string
	Tag                        func(Tag) Tag
}

// A rewriting is one use of a Rewriter.
type rewriting struct {
	*Rewriter
	changes int
}

// Facts returns rewritten facts.
func (r *Rewriter) Facts(f Facts) Facts { return (&rewriting{Rewriter: r}).facts(f) }

// Content returns the rewritten content, which is c itself if nothing changes or it is nil.
func (r *Rewriter) Content(c *Content) *Content {
	if c == nil {
		return nil
	}
	w := rewriting{Rewriter: r}
	if rewritten := w.content(*c); w.changes > 0 {
		return new(rewritten)
	}
	return c
}

// Delta returns the rewritten delta, with the same facets. It is no longer sealed if its content has changed.
func (r *Rewriter) Delta(d Delta) Delta {
	w := &rewriting{Rewriter: r}
	if d.Content = w.content(d.Content); w.changes > 0 {
		d.encoded, d.hash = nil, 0
	}
	d.Subject, d.Origin = w.name(d.Subject), rewrite(w, d.Origin, w.Address)
	d.Observed = rewriteAll(w, d.Observed, func(o Observation) Observation {
		o.Name, o.Partitions = w.name(o.Name), rewriteAll(w, o.Partitions, w.address)
		return o
	})
	return d
}

func rewrite[T comparable](w *rewriting, v T, f func(T) T) T {
	var zero T
	if f == nil || v == zero {
		return v
	}
	next := f(v)
	if next != v {
		w.changes++
	}
	return next
}

// rewriteAll returns the list itself if f changes no element.
func rewriteAll[T any](w *rewriting, list []T, f func(T) T) []T {
	for i, shared := 0, true; i < len(list); i++ {
		before := w.changes
		if next := f(list[i]); w.changes != before {
			if shared {
				list, shared = slices.Clone(list), false
			}
			list[i] = next
		}
	}
	return list
}

func (w *rewriting) name(n Name) Name        { return rewrite(w, n, w.Name) }
func (w *rewriting) address(s string) string { return rewrite(w, s, w.Address) }
func (w *rewriting) text(s string) string    { return rewrite(w, s, w.Text) }

func (w *rewriting) content(c Content) Content {
	c.Facts, c.Parent, c.SQL = w.facts(c.Facts), w.name(c.Parent), rewrite(w, c.SQL, w.SQL)
	c.Database = Database{w.address(c.Database.Namespace), w.address(c.Database.Schema)}
	c.Reads, c.Writes = rewriteAll(w, c.Reads, w.dataset), rewriteAll(w, c.Writes, w.dataset)
	c.Processes = rewriteAll(w, c.Processes, func(p ProcessFlow) ProcessFlow {
		return ProcessFlow{w.name(p.From), w.name(p.To), p.Kinds}
	})
	if d := c.Declaration; d != nil {
		c.Declaration = &Declaration{d.Kind, d.Action, w.name(d.Of), w.name(d.From), w.text(d.Value), d.Who, w.text(d.Why)}
	}
	if j := c.JobAlias; j != nil {
		c.JobAlias = &JobAlias{w.name(j.Job), w.text(j.Evidence)}
	}
	return c
}

func (w *rewriting) facts(f Facts) Facts {
	f.URL, f.Description = w.text(f.URL), w.text(f.Description)
	f.Platform, f.Display = w.address(f.Platform), w.address(f.Display)
	f.Owners = rewriteAll(w, f.Owners, w.address)
	f.Tags = rewriteAll(w, f.Tags, func(t Tag) Tag { return rewrite(w, t, w.Tag) })
	f.Columns = rewriteAll(w, f.Columns, func(c Field) Field {
		c.Path, c.Description = rewrite(w, c.Path, w.Column), w.text(c.Description)
		return c
	})
	return f
}

func (w *rewriting) dataset(d Dataset) Dataset {
	d.Name, d.RenamedFrom, d.Facts = w.name(d.Name), w.name(d.RenamedFrom), w.facts(d.Facts)
	before := w.changes
	d.Aliases = rewriteAll(w, d.Aliases, func(a Alias) Alias { return Alias{w.name(a.From), w.name(a.To)} })
	if w.changes != before { // two names may have become one
		d.Aliases = slices.DeleteFunc(d.Aliases, func(a Alias) bool { return a.From == a.To })
	}
	d.Lineage, d.Overruled = w.lineage(d.Lineage), w.lineage(d.Overruled)
	return d
}

func (w *rewriting) lineage(l *Lineage) *Lineage {
	if l == nil {
		return nil
	}
	before, next := w.changes, *l
	next.Inputs = rewriteAll(w, l.Inputs, w.source)
	next.Columns = rewriteAll(w, l.Columns, func(c ColumnLineage) ColumnLineage {
		return ColumnLineage{rewrite(w, c.Column, w.Column), rewriteAll(w, c.Inputs, w.source)}
	})
	if w.changes == before {
		return l
	}
	return new(next)
}

func (w *rewriting) source(s Source) Source {
	s.Name, s.Expression, s.Detail = w.name(s.Name), rewrite(w, s.Expression, w.SQL), w.text(s.Detail)
	return s
}
