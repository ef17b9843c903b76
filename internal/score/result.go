package score

import (
	"slices"
	"sort"
	"strings"

	"headwater/ingest/sql"
)

// A result is the analysis of a case in the form in which it is compared with the expected one. All
// names are in lower case.
type result struct {
	inputTables, outputTables []string
	valueTables               []string // tables that values are read from
	outputs                   []output
}

// An output is an output column with its sources.
type output struct {
	name    string // table.column
	unnamed bool
	sources []string
	anyKind []string // sources of any kind, including those of the rows
}

// analyze analyzes the script of a case. It adds the views that the case defines as temporary
// views, so that the flows lead through them.
func analyze(c *Case) *sql.Analysis {
	text := c.SQL
	if len(c.Views) > 0 {
		names := make([]string, 0, len(c.Views))
		for n := range c.Views {
			names = append(names, n)
		}
		sort.Strings(names)
		var b strings.Builder
		for _, n := range names {
			b.WriteString("CREATE TEMPORARY VIEW " + n + " AS " + c.Views[n] + ";\n")
		}
		text = b.String() + text
	}
	o := sql.Options{Dialect: c.Dialect}
	o.Defaults = sql.Defaults{Catalog: c.Defaults["default_db"], Database: c.Defaults["default_schema"]}
	if o.Defaults.Catalog == "" {
		o.Defaults.Catalog = schemaCatalog(c.Schema)
	}
	if len(c.Schema) > 0 {
		o.Catalog = c.Schema
	}
	return sql.Analyze(text, o)
}

// schemaCatalog returns the catalog of all tables in a schema, or "" if they have none or different ones.
func schemaCatalog(s sql.Schema) string {
	catalog := ""
	for t := range s {
		parts := strings.Split(t, ".")
		if len(parts) != 3 || catalog != "" && parts[0] != catalog {
			return ""
		}
		catalog = parts[0]
	}
	return catalog
}

// fold returns the form in which names are compared: in lower case, without quotes and surrounding
// space.
func fold(s string) string { return strings.TrimSpace(strings.ToLower(unquote.Replace(s))) }

var unquote = strings.NewReplacer("`", "", `"`, "", "[", "", "]", "")

// resultOf returns the result of a case according to the rules of its suite.
func resultOf(c *Case, a *sql.Analysis) result {
	s := c.rules()
	var r result
	add := func(to *[]string, t *sql.Table) {
		if t == nil || t.Kind == sql.QueryTable {
			return
		}
		if n := fold(t.String()); !slices.Contains(*to, n) {
			*to = append(*to, n)
		}
	}
	for _, f := range a.Flows {
		for _, o := range f.Outputs {
			for _, src := range o.Sources {
				if src.Kinds&s.Direct != 0 {
					add(&r.valueTables, src.Table)
				}
			}
		}
	}
	switch s.Tables {
	case columnsRead:
		for _, f := range a.Flows {
			for _, src := range f.Dependencies {
				add(&r.inputTables, src.Table)
			}
			for _, o := range f.Outputs {
				for _, src := range o.Sources {
					add(&r.inputTables, src.Table)
				}
			}
		}
	default:
		for _, t := range a.Inputs {
			if !t.Temporary {
				add(&r.inputTables, t)
			}
		}
	}
	for _, t := range a.Outputs {
		if t.Temporary || s.ColumnsOnly && t.Kind == sql.PathTable || !s.DeleteTargets && isOnlyDeletedFrom(a, t) {
			continue
		}
		add(&r.outputTables, t)
	}
	for _, c := range a.Changes {
		if !c.Table.Temporary && (c.Verb == "CREATE" || c.Verb == "LIKE" || c.Verb == "CLONE") {
			add(&r.outputTables, c.Table)
		}
	}
	if s.ChangedTables {
		r.addChanged(a, add)
	}
	r.applySelfRule(s, a, add)
	if s.EndsOnly && len(a.Script.Statements) > 1 {
		r.keepEnds(a)
	}
	r.addColumns(s, a)
	return r
}

// isOnlyDeletedFrom reports whether a script does nothing with a table but delete rows.
func isOnlyDeletedFrom(a *sql.Analysis, t *sql.Table) bool {
	for _, target := range a.Targets {
		if target.Table == t && target.Mode != "DELETE" {
			return false
		}
	}
	for _, c := range a.Changes {
		if c.Table == t {
			return false
		}
	}
	return true
}

// modifiesInPlace reports whether a Target.Mode changes existing rows.
func modifiesInPlace(mode string) bool {
	return mode == "UPDATE" || mode == "DELETE" || mode == "MERGE"
}

// applySelfRule adds or removes tables that a statement modifies in place, according to Rules.Self.
func (r *result) applySelfRule(s Rules, a *sql.Analysis, add func(*[]string, *sql.Table)) {
	for _, t := range a.Targets {
		if !modifiesInPlace(t.Mode) {
			continue
		}
		if s.Self == selfNever {
			if !readElsewhere(a, t.Table) {
				r.inputTables = without(r.inputTables, []string{fold(t.Table.String())})
			}
		}
		if s.Self == selfAlways {
			add(&r.inputTables, t.Table)
		}
		if s.Self != selfByName || t.Mode == "MERGE" {
			continue
		}
		read := t.Dependencies
		for _, o := range t.Outputs {
			read = append(read[:len(read):len(read)], o.Sources...)
		}
		for _, src := range read {
			if src.Table == t.Table {
				add(&r.inputTables, t.Table)
			}
		}
	}
}

// readElsewhere reports whether a table is read by a statement that does not modify rows in place.
func readElsewhere(a *sql.Analysis, t *sql.Table) bool {
	return slices.ContainsFunc(a.Targets, func(x *sql.Target) bool {
		return !modifiesInPlace(x.Mode) && slices.Contains(x.Inputs, t)
	})
}

// addChanged adds the tables that are dropped, truncated, renamed or swapped.
func (r *result) addChanged(a *sql.Analysis, add func(*[]string, *sql.Table)) {
	for _, c := range a.Changes {
		switch c.Verb {
		case "SWAP":
			for _, t := range []*sql.Table{c.Table, c.To} {
				add(&r.inputTables, t)
				add(&r.outputTables, t)
			}
		case "RENAME":
			add(&r.inputTables, c.Table)
			add(&r.outputTables, c.To)
		case "ANALYZE":
			add(&r.inputTables, c.Table)
			add(&r.outputTables, c.Table)
		default:
			add(&r.outputTables, c.Table)
		}
	}
}

// keepEnds removes tables that the script both reads and writes, and tables that it drops in the
// end. Renamed tables get their last name.
func (r *result) keepEnds(a *sql.Analysis) {
	for _, c := range a.Changes {
		name := []string{fold(c.Table.String())}
		switch c.Verb {
		case "DROP":
			last := true
			for _, t := range a.Targets {
				last = last && (t.Table != c.Table || t.Statement.Start < c.Span.Start)
			}
			if last {
				r.outputTables = without(r.outputTables, name)
			}
		case "RENAME":
			if len(intersect(r.outputTables, name)) > 0 {
				r.outputTables = append(without(r.outputTables, name), fold(c.To.String()))
			}
		}
	}
	both := intersect(r.inputTables, r.outputTables)
	r.inputTables, r.outputTables = without(r.inputTables, both), without(r.outputTables, both)
}

// addColumns adds the outputs of all flows, and merges those with the same name.
func (r *result) addColumns(s Rules, a *sql.Analysis) {
	index := make(map[string]int)
	for _, f := range a.Flows {
		table := fold(f.Table.String())
		if s.ColumnsOnly && f.Table.Kind == sql.PathTable {
			continue
		}
		for i, o := range f.Outputs {
			if s.ColumnsOnly && isPartition(f, o.Name) {
				continue
			}
			name := table + "." + fold(o.Name)
			k, ok := index[name]
			if !ok {
				k = len(r.outputs)
				index[name] = k
				r.outputs = append(r.outputs, output{name: name, unnamed: !hasOwnName(f, i)})
			}
			out := &r.outputs[k]
			for _, src := range o.Sources {
				if src.Table == nil && !s.UnknownTables {
					continue
				}
				column := src.Column
				if s.ColumnsOnly {
					column, _, _ = strings.Cut(column, ".")
				}
				n := fold(src.Table.String() + "." + column)
				if s.Self.ignoresOwnColumns() && modifiesInPlace(f.Mode) && n == name {
					continue
				}
				if src.Kinds&s.Direct != 0 && !slices.Contains(out.sources, n) {
					out.sources = append(out.sources, n)
				}
				out.anyKind = append(out.anyKind, n)
			}
			for _, src := range f.Dependencies {
				out.anyKind = append(out.anyKind, fold(src.Table.String()+"."+src.Column))
			}
		}
	}
}

// isPartition reports whether an output is a partition column that the statement names.
func isPartition(f *sql.Target, name string) bool {
	return slices.ContainsFunc(f.Partitions, func(b sql.Bound) bool { return strings.EqualFold(b.Column, name) })
}

// hasOwnName reports whether the name of an output is an identifier, rather than the text of an
// expression.
func hasOwnName(f *sql.Target, i int) bool {
	n := f.Outputs[i].Name
	if n == "*" {
		return true
	}
	for k := 0; k < len(n); k++ {
		c := n[k]
		switch {
		case 'a' <= c && c <= 'z', 'A' <= c && c <= 'Z', c == '_', '0' <= c && c <= '9' && k > 0, c == '$', c >= 0x80:
		default:
			return false
		}
	}
	return n != ""
}

// intersect returns the elements of a that are in b.
func intersect(a, b []string) []string {
	var c []string
	for _, x := range a {
		if slices.Contains(b, x) {
			c = append(c, x)
		}
	}
	return c
}

// without returns the elements of a that are not in b.
func without(a, b []string) []string {
	var c []string
	for _, x := range a {
		if !slices.Contains(b, x) {
			c = append(c, x)
		}
	}
	return c
}

// foldAll returns the folded names, sorted and without duplicates.
func foldAll(list []string) []string {
	out := make([]string, 0, len(list))
	for _, s := range list {
		// The name of a stage may be written with an @.
		if f := strings.TrimPrefix(fold(s), "@"); !slices.Contains(out, f) {
			out = append(out, f)
		}
	}
	sort.Strings(out)
	return out
}

// sameSet reports whether two lists have the same names.
func sameSet(a, b []string) bool {
	a, b = foldAll(a), foldAll(b)
	return slices.Equal(a, b)
}

// isSubset reports whether all names of a are in b.
func isSubset(a, b []string) bool {
	b = foldAll(b)
	for _, x := range foldAll(a) {
		if !slices.Contains(b, x) {
			return false
		}
	}
	return true
}
