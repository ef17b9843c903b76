package view

import (
	"cmp"
	"slices"
	"strings"

	"headwater/graph"
)

// DeclaredFacts are the facts of one declaration (see graph.Declaration.Facts), and since when it has been valid.
type DeclaredFacts struct {
	From            int64
	Description     string
	Owners, Deleted []string
	Columns         []graph.Field
	Tags            []graph.Tag `json:",omitempty"`
}

// ApplyDeclared replaces the owners, descriptions and tags of a node by those in Declared. This is the precedence of origins: what people
// declare outranks all that producers report, in any region and however new. Of two declarations the newer counts.
//
// It copies what it changes. Call it again after adding what another region knows.
func (n *Node) ApplyDeclared() {
	if len(n.Declared) == 0 {
		return
	}
	var owners, removed []string
	oldestFirst := func(a, b DeclaredFacts) int { return cmp.Compare(a.From, b.From) }
	for _, f := range slices.SortedStableFunc(slices.Values(n.Declared), oldestFirst) {
		switch {
		case len(f.Tags) > 0:
			n.declareTag(f.Tags[0], len(f.Deleted) > 0)
		case len(f.Owners) > 0 && len(f.Deleted) > 0:
			owners, removed = without(owners, f.Owners), append(removed, f.Owners...)
		case len(f.Owners) > 0:
			owners = append(without(owners, f.Owners), f.Owners...)
		case len(f.Columns) > 0:
			n.describeColumn(f.Columns[0])
		case n.Column == nil:
			n.Facts.Description = f.Description
		}
	}
	if slices.Sort(owners); len(owners) == 0 {
		owners = without(n.Facts.Owners, removed)
	}
	n.Facts.Owners = owners
}

// declareTag replaces or removes the tag with the same name, whatever its case, on the same column.
func (n *Node) declareTag(declared graph.Tag, removed bool) {
	if n.Column != nil && !strings.EqualFold(n.Column.Path, declared.Column) {
		return
	}
	n.Facts.Tags = slices.DeleteFunc(slices.Clone(n.Facts.Tags), func(t graph.Tag) bool {
		return strings.EqualFold(t.Name, declared.Name) && strings.EqualFold(t.Column, declared.Column)
	})
	if !removed {
		n.Facts.Tags = append(n.Facts.Tags, declared)
		slices.SortFunc(n.Facts.Tags, compareTags)
	}
}

// describeColumn sets the description of the node's column with the same path, or of the node if it is that column.
func (n *Node) describeColumn(declared graph.Field) {
	same := func(c graph.Field) bool { return strings.EqualFold(c.Path, declared.Path) }
	if n.Column != nil && same(*n.Column) {
		n.Column = new(*n.Column)
		n.Column.Description, n.Facts.Description = declared.Description, declared.Description
	}
	for _, list := range [...]*[]graph.Field{&n.Facts.Columns, &n.Fields} {
		if i := slices.IndexFunc(*list, same); i >= 0 {
			*list = slices.Clone(*list)
			(*list)[i].Description = declared.Description
		}
	}
}

// without returns a copy of a list of owners without some others, whatever their case.
func without(owners, others []string) []string {
	return slices.DeleteFunc(slices.Clone(owners), func(owner string) bool {
		return slices.ContainsFunc(others, func(other string) bool { return strings.EqualFold(owner, other) })
	})
}
