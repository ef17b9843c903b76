package graph

import (
	"cmp"
	"slices"
	"strings"

	"headwater/graph/codec"
	"headwater/internal/startext"
)

// A Binding is what a region has concluded about one contribution's use of a name that others use, too. The region checks
// it again after each run of the contribution's subject; see package region/internal/lifetime.
type Binding struct {
	// Name is a data store as the contribution reports it, or one of its columns.
	Name Name
	// To, unless zero, is the earlier table that the contribution means by Name. Views of times before Since ignore it.
	// For a column, it is an earlier column. If that is in another table, the binding applies only to sources.
	// If To is the column's own data store, the column did not exist yet, and no star has carried it.
	To    Name
	Since int64
	// Written, unless 0, is when the contribution last wrote the data store. Its facts count as reported then.
	Written int64
}

// MarksReplacement reports whether the binding only says that Name, which a view reads, was replaced at Since.
func (b Binding) MarksReplacement() bool { return b.To.IsZero() && b.Written == 0 }

// Path returns the path that the binding of a column gives that column or a field in it, or false for any other path.
func (b Binding) Path(path string) (string, bool) {
	column := OutermostColumn(path)
	if !strings.EqualFold(column, b.Name.Column) {
		return path, false
	}
	return b.To.Column + path[len(column):], true
}

// CodeBindings codes bindings, for values of other packages that hold some.
func CodeBindings(c *codec.Coder, list *[]Binding) {
	codec.List(c, list, 1, func(c *codec.Coder, b *Binding) {
		CodeName(c, &b.Name)
		CodeName(c, &b.To)
		c.Int64(&b.Since)
		c.Int64(&b.Written)
	})
}

// Bound returns a content in normal form with the names that bindings give its data stores at a time.
func (c *Content) Bound(bindings []Binding, at int64) *Content {
	// A binding may apply to the result of an earlier one.
	bySince := func(a, b Binding) int { return cmp.Compare(a.Since, b.Since) }
	if !slices.IsSortedFunc(bindings, bySince) {
		bindings = slices.SortedStableFunc(slices.Values(bindings), bySince)
	}
	for _, b := range bindings {
		if b.To.IsZero() || at < b.Since {
			continue
		}
		if b.Name.Column != "" {
			c = c.withColumnBound(b)
			continue
		}
		id := b.Name.ID()
		rewritten := (&Rewriter{Name: func(n Name) Name {
			if n.DataStore().ID() == id {
				return b.To.Of(n.Column)
			}
			return n
		}}).Content(c)
		if rewritten == c {
			continue
		}
		c = Fold(rewritten)
		for _, list := range [...][]Dataset{c.Reads, c.Writes} {
			for i := range list {
				if d := &list[i]; d.Name == b.To && d.SQLName == "" {
					d.SQLName, d.Facts.Display = b.Name.Name, ""
				}
			}
		}
	}
	return c
}

// withColumnBound is Bound for the binding of a column, which also applies to its fields.
func (c *Content) withColumnBound(b Binding) *Content {
	table := b.Name.DataStore().ID()
	if b.To.DataStore().ID() == table {
		c = c.withoutColumnInStars(table, b.Name.Column, b.To.Column != "")
	}
	if b.To.Column == "" || b.To == b.Name {
		return c
	}
	bound := func(n Name) Name {
		if path, ok := b.Path(n.Column); ok && n.DataStore().ID() == table {
			return b.To.Of(path)
		}
		return n
	}
	next := (&Rewriter{Name: bound}).Content(c)
	if b.To.DataStore().ID() == table {
		for i := range next.Writes {
			w := next.Writes[i]
			inTable := Rewriter{Column: func(path string) string { return bound(w.Name.Of(path)).Column }}
			if lineage := (&rewriting{Rewriter: &inTable}).lineage(w.Lineage); lineage != w.Lineage {
				next = new(*next)
				next.Writes = slices.Clone(next.Writes)
				next.Writes[i].Lineage = lineage
			}
		}
	}
	if next == c {
		return c
	}
	return Fold(next)
}

// IsStar reports whether a source is a whole data store whose columns arrive by name; see KeepsFields.
func (s *Source) IsStar() bool {
	isCopy := s.Name.Column == "" && s.KeepsFields && s.Kinds == Identity
	return isCopy && startext.Is(s.Expression)
}

// withoutColumnInStars takes a column out of the stars that read or write a table. If it has existed, it gets flows of
// its own instead.
func (c *Content) withoutColumnInStars(table ID, column string, hasExisted bool) *Content {
	isColumn := func(name string) bool { return strings.EqualFold(name, column) }
	next := c
	for i, w := range c.Writes {
		for j := 0; w.Lineage != nil && j < len(w.Lineage.Inputs); j++ {
			s := w.Lineage.Inputs[j]
			if !s.IsStar() || w.Name.ID() != table && s.Name.ID() != table {
				continue
			}
			except, ok := startext.Parse(s.Expression)
			if !ok || slices.ContainsFunc(except, isColumn) {
				continue
			}
			if next == c {
				next = new(*c)
				next.Writes = slices.Clone(c.Writes)
			}
			l := *next.Writes[i].Lineage
			l.Inputs = slices.Clone(l.Inputs)
			l.Inputs[j].Expression = startext.Format(append(except, column))
			if hasExisted {
				copied := []Source{{Name: s.Name.Of(column), Kinds: Identity, Expression: column}}
				l.Columns = append(slices.Clip(l.Columns), ColumnLineage{Column: column, Inputs: copied})
			}
			next.Writes[i].Lineage = &l
		}
	}
	if next == c {
		return c
	}
	return Fold(next)
}
