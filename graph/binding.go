package graph

import "headwater/graph/codec"

// A Binding is what a region has concluded about one contribution's use of a name that others use, too. The region checks
// it again after each run of the contribution's subject; see package region/lifetime.
type Binding struct {
	// Name is a data store as the contribution reports it.
	Name Name
	// To, unless zero, is the earlier table that the contribution means by Name. Views of times before Since ignore it.
	To    Name
	Since int64
	// Written, unless 0, is when the contribution last wrote the data store. Its facts count as reported then.
	Written int64
}

// MarksReplacement reports whether the binding only says that Name, which a view reads, was replaced at Since.
func (b Binding) MarksReplacement() bool { return b.To.IsZero() && b.Written == 0 }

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
	for _, b := range bindings {
		if b.To.IsZero() || at < b.Since {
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
