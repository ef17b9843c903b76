package derive

import (
	"cmp"
	"hash/maphash"
	"slices"
	"strings"

	"headwater/graph"
	"headwater/ingest/sql"
	"headwater/ingest/sql/syntax"
	"headwater/internal/identity/dated"
	"headwater/internal/memory"
)

// Covers decides, for each output of a content, whether its lineage is what the process reports or what is derived from
// the SQL (see graph.Lineage.BySQL), so that the output is not taken to depend on all inputs. Inputs that the SQL does not
// mention still flow into it. Covers modifies the content, but copies its lists first.
//
// An engine's own report counts, and the SQL adds columns that it lacks. An orchestrator's report of columns only counts for
// SQL that is not understood.
func (d *Deriver) Covers(subject graph.Name, c *graph.Content) {
	if c.SQL == "" || !slices.ContainsFunc(c.Writes, func(w graph.Dataset) bool { return canDerive(c, &w) }) {
		return
	}
	found := d.lookUpCovered(subject, c)
	c.Writes = slices.Clone(c.Writes)
	for i := range c.Writes {
		w := &c.Writes[i]
		switch {
		case slices.Contains(found.dropped, i):
			w.Lifecycle = cmp.Or(w.Lifecycle, graph.LifecycleDrop)
		case !canDerive(c, w):
		case slices.Contains(found.outputs, i):
			l := &graph.Lineage{Complete: true, BySQL: true}
			if parsesText(c.Facts.Kind) {
				w.Overruled = w.Lineage
			} else if w.Lineage != nil {
				l.Columns, l.Inputs = w.Lineage.Columns, slices.Clip(w.Lineage.Inputs)
			}
			for _, j := range found.unnamedInputs {
				if !mentions(l, c.Reads[j].Name) {
					l.Inputs = append(l.Inputs, graph.Source{Name: c.Reads[j].Name})
				}
			}
			w.Lineage = l
		case w.Lineage != nil:
			w.Lineage = withoutSubqueries(c, w)
		}
	}
	if len(found.subqueries) > 0 {
		reads := make([]graph.Dataset, 0, len(c.Reads))
		for i := range c.Reads {
			if !slices.Contains(found.subqueries, i) {
				reads = append(reads, c.Reads[i])
			}
		}
		c.Reads = reads
	}
}

// mentions reports whether a data store is a source of a lineage.
func mentions(l *graph.Lineage, n graph.Name) (found bool) {
	l.EachSource(func(s *graph.Source) { found = found || same(s.Name.DataStore(), n) })
	return found
}

// canDerive reports whether the SQL may say more about the lineage of an output than the process reports.
func canDerive(c *graph.Content, w *graph.Dataset) bool {
	l := w.Lineage
	switch {
	case l == nil:
		return true
	case l.Complete:
		return false
	case parsesText(c.Facts.Kind):
		return true
	case l.BySQL && slices.ContainsFunc(c.Reads, func(r graph.Dataset) bool { return !mentions(l, r.Name) }):
		return true // the input may only be joined
	}
	return slices.ContainsFunc(w.Facts.Columns, func(f graph.Field) bool { return !hasSources(w, f.Path) })
}

// hasSources reports whether a process reports where the values of an output's column come from. It does not if it only reports
// that they come from the column itself: for a MERGE into an Iceberg table, that is all that Spark reports. Trino lists a
// column from UNNEST without any source.
func hasSources(w *graph.Dataset, column string) bool {
	c := columnOf(w.Lineage, column)
	if c == nil || len(c.Inputs) != 1 {
		return c != nil && len(c.Inputs) > 0
	}
	from := c.Inputs[0].Name
	return !strings.EqualFold(from.Column, column) || !isAnyOf(w, []graph.Name{from.DataStore()})
}

// withoutSubqueries returns the lineage of an output without sources that are no data stores that the process reads or
// writes.
func withoutSubqueries(c *graph.Content, w *graph.Dataset) *graph.Lineage {
	if !parsesText(c.Facts.Kind) || len(c.Reads) == 0 {
		return w.Lineage
	}
	known := func(s graph.Source) bool {
		name := []graph.Name{s.Name.DataStore()}
		is := func(d graph.Dataset) bool { return isAnyOf(&d, name) }
		return slices.ContainsFunc(c.Reads, is) || slices.ContainsFunc(c.Writes, is)
	}
	l := *w.Lineage
	l.Columns = slices.Clone(l.Columns)
	for i := range l.Columns {
		l.Columns[i].Inputs = slices.DeleteFunc(slices.Clone(l.Columns[i].Inputs), func(s graph.Source) bool { return !known(s) })
	}
	l.Inputs = slices.DeleteFunc(slices.Clone(l.Inputs), func(s graph.Source) bool { return !known(s) })
	return &l
}

// A covered lists, by index, the outputs that the SQL writes, those that it drops, the inputs that it does not mention, and
// inputs that are no data stores but subqueries of the SQL.
type covered struct{ outputs, dropped, unnamedInputs, subqueries []int }

// A coverCache caches the result for the hash of each content, since almost all are reported repeatedly.
type coverCache = memory.Cache[uint64, *covered]

var coverSeed = maphash.MakeSeed()

// lookUpCovered returns the outputs covered by the SQL of a content, from the cache if possible.
func (d *Deriver) lookUpCovered(subject graph.Name, c *graph.Content) covered {
	// The dates in the values of a run do not matter, and would fill the cache with one entry for each day.
	statements := c.SQL
	if !dated.InSQL(statements) {
		statements, _, _ = dated.Replace(statements)
	}
	var h maphash.Hash
	h.SetSeed(coverSeed)
	text := func(s string) {
		_, _ = h.WriteString(s)
		_ = h.WriteByte(0)
	}
	text(subject.Namespace)
	text(c.Facts.Kind)
	text(c.Dialect)
	text(c.Database.Namespace)
	text(c.Database.Schema)
	text(statements)
	for _, list := range [...][]graph.Dataset{c.Reads, c.Writes} {
		for i := range list {
			text(list[i].Name.Namespace)
			text(list[i].Name.Name)
			text(list[i].SQLName)
			for _, a := range list[i].Aliases {
				text(a.To.Namespace)
				text(a.To.Name)
			}
		}
		text("")
	}
	key := h.Sum64()
	if found, ok := d.cache.Get(key); ok {
		return *found
	}
	a, names := d.Analyze(subject, c, nil)
	if a.TimedOut {
		return covered{} // what the process reports counts; the next report may find the machine less busy
	}
	found := findCovered(a, names, c)
	d.cache.Put(memory.Coverage, key, &found, 48+8*(len(c.Writes)+len(found.unnamedInputs)))
	return found
}

// findCovered compares the tables of an analysis with the datasets of the content.
func findCovered(a *sql.Analysis, names *Names, c *graph.Content) (found covered) {
	reads := names.tables(a.Inputs)
	var writes []graph.Name
	for _, f := range a.Flows {
		if n, ok := names.written(f); ok && !f.NoFlow {
			writes = append(writes, n)
		}
	}
	var drops []graph.Name
	for _, o := range a.Outcomes() {
		if n, ok := names.dataStore(o.Table); ok && o.Verb == "DROP" && !isSharded(n) {
			drops = append(drops, n)
		}

		// A job may list the two names of a renamed table as its input and its output. No rows flow between these.
		if d, ok := names.Outcome(o); ok && d.Lifecycle == graph.LifecycleRename && !d.RenamedFrom.IsZero() {
			reads, writes = append(reads, d.RenamedFrom), append(writes, d.Name)
		}
	}
	for i := range c.Writes {
		switch w := &c.Writes[i]; {
		case isAnyOf(w, writes):
			found.outputs = append(found.outputs, i)
		case isAnyOf(w, drops):
			found.dropped = append(found.dropped, i)
		}
	}
	for i := range c.Reads {
		switch r := &c.Reads[i]; {
		case isAnyOf(r, reads):
		case parsesText(c.Facts.Kind) && isSubquery(a, r.Name):
			found.subqueries = append(found.subqueries, i)
		default:
			found.unnamedInputs = append(found.unnamedInputs, i)
		}
	}
	return found
}

// ephemeral precedes the name of a model of dbt that is no table, but a subquery in the SQL of others.
const ephemeral = "__dbt__cte__"

// isSubquery reports whether the last part of a name is what a script calls a subquery, or another name that it gives a
// table.
func isSubquery(a *sql.Analysis, n graph.Name) (found bool) {
	last := n.Name[strings.LastIndexByte(n.Name, '.')+1:]
	for i := range a.Script.Statements {
		syntax.Inspect(a.Script.Statements[i], func(node syntax.Node) bool {
			switch x := node.(type) {
			case *syntax.CTE:
				found = found || strings.EqualFold(strings.TrimPrefix(x.Name.Text, ephemeral), last)
			case *syntax.Alias:
				found = found || strings.EqualFold(x.Name.Text, last)
			}
			return !found
		})
	}
	return found
}

// isAnyOf reports whether a dataset, or what it is an alias of, is in a list of names.
func isAnyOf(d *graph.Dataset, list []graph.Name) bool {
	return slices.Contains(list, d.Name) || slices.ContainsFunc(d.Aliases, func(a graph.Alias) bool { return slices.Contains(list, a.To) })
}
