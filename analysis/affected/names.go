package affected

import (
	"cmp"
	"context"
	"slices"
	"strings"

	"headwater/analysis/script"
	"headwater/graph"
	"headwater/ingest/sql"
	"headwater/ingest/sql/syntax"
	"headwater/internal/fieldpath"
	"headwater/internal/need"
	"headwater/internal/phrase"
)

// A catalog has the schemas of a script's tables, before or after columns are dropped or renamed.
type catalog struct {
	need.Schemas
	altered []alteration
	// edit returns the new name of an altered column, or "" if it is dropped.
	edit func(column string) string
}

// catalogBefore returns the catalog in which the altered columns are as they were.
func catalogBefore(code *script.Script, altered []alteration) *catalog {
	return &catalog{need.Schemas{Code: code}, altered, func(column string) string { return column }}
}

// analyze analyzes the script with these schemas, and keeps what its names resolve to.
func (c *catalog) analyze(ctx context.Context) *sql.Analysis {
	return c.Analyze(ctx, sql.Options{Catalog: c, Definitions: true, References: true})
}

// Columns implements sql.Catalog.
func (c *catalog) Columns(table []string) ([]string, bool) {
	id := c.Node(table)
	columns := slices.Clone(c.Code.Schema(id))
	known := len(columns) > 0
	for _, a := range c.altered {
		if !c.Code.Covers(id, a.step.node.ID) || len(columns) == 0 {
			continue
		}
		if !slices.ContainsFunc(columns, func(path string) bool { return strings.EqualFold(path, a.column) }) {
			columns = append(columns, a.column) // only flows know it
		}
		for i, path := range columns {
			if !fieldpath.Within(path, a.column) {
				continue
			}
			if columns[i] = c.edit(a.column); columns[i] != "" {
				columns[i] += path[len(a.column):]
			}
		}
		columns = slices.DeleteFunc(columns, func(path string) bool { return path == "" })
	}
	if known && len(columns) == 0 { // no columns would mean any
		columns = []string{"(none)"}
	}
	return columns, known
}

// has reports whether a column of a data store is among sources.
func (c *catalog) has(sources []sql.Source, store graph.ID, column string) bool {
	return column != "" && slices.ContainsFunc(sources, func(x sql.Source) bool {
		return x.Table != nil && fieldpath.Within(x.Column, column) && c.Code.Covers(c.Node(x.Table.Parts), store)
	})
}

// uses reports whether any write of an analysis depends on a column of a data store.
func (c *catalog) uses(a *sql.Analysis, store graph.ID, column string) bool {
	return slices.ContainsFunc(a.Targets, func(t *sql.Target) bool {
		return c.has(t.Dependencies, store, column) ||
			slices.ContainsFunc(t.Outputs, func(out sql.Output) bool { return c.has(out.Sources, store, column) })
	})
}

// newName returns what a column is called after the change, or "" if it is dropped.
func (s *search) newName(column string) string {
	if s.Change == Drop {
		return ""
	}
	return column[:len(column)-len(lastPart(column))] + cmp.Or(s.To, lastPart(column)+" renamed")
}

// inspectNames returns what it does to a script that reads columns if these are dropped or renamed. hasFlows is set if the graph
// has flows from them.
func (s *search) inspectNames(ctx context.Context, source *need.Source, altered []alteration, hasFlows bool) (named finding) {
	mayDiffer := hasFlows || s.To != "" // a new name may collide with another
	for _, a := range altered {
		store := a.step.node.ID
		for _, n := range source.Needs(ctx, store, a.column, sql.UseRead|sql.UseFilter) {
			isHarmless := s.Change == Rename && n.Doubt == need.ByConstraint
			if f := namedIn(source, a, &n); !isHarmless && f.outranks(&named) {
				named = f
			}
		}
		mayDiffer = mayDiffer || fieldpath.IsNested(a.column) || len(source.Needs(ctx, store, a.column, ^sql.UseByName)) > 0
	}
	if named.fails && named.step.doubt == "" || !mayDiffer {
		return named
	}
	if f := s.compare(ctx, source, altered); !named.fails || f.outranks(&named) {
		return f
	}
	return named
}

// namedIn returns the failure of a statement that names an altered column, or may.
func namedIn(source *need.Source, a alteration, n *need.Need) finding {
	if n.Columns[0].Name == "*" {
		return fails(a, NamesColumn, mayRead(a), n.Doubt)
	}
	if source.Withheld {
		return fails(a, NamesColumn, namesColumn(a), n.Doubt)
	}
	return fails(a, NamesColumn, namesColumn(a), n.Doubt).quoting(source.Code, n.At)
}

// compare analyzes a script that does not name altered columns with the schemas before and after they are dropped or renamed. The
// difference shows what its stars do.
func (s *search) compare(ctx context.Context, source *need.Source, altered []alteration) finding {
	code := source.Code
	old, now := catalogBefore(code, altered), &catalog{need.Schemas{Code: code}, altered, s.newName}
	before, after := old.analyze(ctx), now.analyze(ctx)
	if len(before.Flows) != len(code.Flows) || len(after.Flows) != len(code.Flows) {
		return fails(altered[0], NamesColumn, mayRead(altered[0]), need.IncompleteSQL)
	}
	if f := s.findUnresolved(old, before, after); f.fails {
		return f
	}
	var f finding
	for i, was := range before.Flows {
		s.compareWrite(&f, old, code.Written[i], was, after.Flows[i])
	}
	if !f.fails && len(after.UnevenSetOps) > len(before.UnevenSetOps) {
		f.fails = true
		f.step = step{prev: altered[0].step, cause: ColumnCount,
			reason: phrase.New("UNEVEN_BRANCH",
				"selects * from {0} in one branch of a set operation, which then lacks {1}",
				input, altered[0].column)}
	}
	if !f.fails && s.Change == Drop {
		old.inspectStars(ctx, &f, source)
	}
	return f
}

func fails(a alteration, cause Cause, reason, doubt phrase.Phrase) finding {
	return finding{fails: true, step: step{prev: a.step, cause: cause, reason: reason, doubt: doubt}}
}

// findUnresolved returns a failure if a name no longer resolves: that of a field, of an alias for a position, or the new one.
func (s *search) findUnresolved(c *catalog, before, after *sql.Analysis) finding {
	names := func(a alteration, doubt phrase.Phrase, at ...syntax.Span) finding {
		return fails(a, NamesColumn, namesColumn(a), doubt).quoting(c.Code, at...)
	}
	for _, u := range after.Unresolved {
		if slices.ContainsFunc(before.Unresolved, func(o sql.Unresolved) bool { return o.Span == u.Span }) {
			continue
		}
		for _, a := range c.altered {
			if own := c.placesOf(before, a).own; slices.Contains(own, u.Span) {
				return names(a, "", own...)
			}
		}
		text := strings.ToLower(u.In(after.Text))
		for _, a := range c.altered {
			if strings.Contains(text, strings.ToLower(lastPart(a.column))) {
				return names(a, "", u.Span)
			}
		}
		if a := c.altered[0]; s.To != "" && strings.EqualFold(lastPart(u.Name), s.To) {
			return fails(a, NamesColumn, phrase.New("AMBIGUOUS_NAME",
				"cannot distinguish the new name in {0} from another column", input), "").quoting(c.Code, u.Span)
		} else if u.IsMissing() { // an alias that a list of columns gave it
			return names(a, "", u.Span)
		}
	}
	return finding{}
}

// compareWrite adds to a finding what a write does differently, although the script names no altered column.
func (s *search) compareWrite(f *finding, c *catalog, written graph.ID, was, now *sql.Target) {
	for _, a := range c.altered {
		store := a.step.node.ID
		touch := func() {
			if f.step.prev == nil {
				f.step.prev = a.step
			}
		}
		// lost reports whether sources had the column, and have it no longer under its new name.
		lost := func(before, after []sql.Source) bool {
			return c.has(before, store, a.column) && !c.has(after, store, s.newName(a.column))
		}
		if lost(was.Dependencies, now.Dependencies) && !written.IsZero() { // as in DISTINCT * or NATURAL JOIN
			touch()
			f.changed = append(f.changed, written)
		}
		for _, out := range was.Outputs {
			unexpanded := out.Star && c.has(out.Sources, store, "*")
			if !unexpanded && !c.has(out.Sources, store, a.column) {
				continue
			}
			name := out.Name
			kept := slices.IndexFunc(now.Outputs, func(o sql.Output) bool { return strings.EqualFold(o.Name, name) })
			if unexpanded {
				name, kept = a.column, -1
			}
			fewer := s.Change == Drop && (unexpanded || now.Surplus != was.Surplus || len(now.Outputs) < len(was.Outputs))
			switch fixed, byName := targetColumns(was); {
			case fixed && fewer, byName && s.Change == Rename && kept < 0:
				if !f.fails {
					f.fails = true
					f.step = step{prev: a.step, cause: ColumnCount, reason: phrase.New("FIXED_COLUMNS",
						"selects * from {0} into a fixed column list that requires {1}", input, a.column)}
				}
			case kept < 0 && c.Code.SettingWith(name) != "":
				if !f.fails {
					f.fails = true
					f.step = step{prev: a.step, cause: NamesColumn, reason: phrase.New("SETTING_NAMES",
						"selects * from {0}, and its setting {1} names {2}", input, c.Code.SettingWith(name), name)}
				}
			case written.IsZero():
			case kept < 0 && script.Creates(was) && !fixed:
				touch()
				f.passed = append(f.passed, outputColumn{written, name})
			case kept >= 0 && out.Fields != nil &&
				(lost(out.Sources, now.Outputs[kept].Sources) || !samePaths(out.Fields, now.Outputs[kept].Fields)):
				touch()
				c.compareFields(f, a, written, &out, &now.Outputs[kept], script.Creates(was))
			case kept < 0 && !fixed, kept >= 0 && lost(out.Sources, now.Outputs[kept].Sources):
				touch()
				f.changed = append(f.changed, written.Column(name))
			}
		}
	}
}

// targetColumns reports whether a write fills given columns by position, or by their names.
func targetColumns(t *sql.Target) (fixed, byName bool) {
	switch x := t.Statement.Tree.Body.(type) {
	case *syntax.Insert:
		return !x.ByName && x.Target != nil, x.ByName
	case *syntax.MultiInsert:
		return true, false
	case *syntax.Merge: // its stars need a source column for each of the target
		return true, true
	case *syntax.CreateView:
		return len(x.Columns) > 0, false
	}
	return false, false
}
