package scan

import (
	"maps"
	"slices"
	"strings"

	"headwater/ingest/internal/procedures"
)

// A specification is that of a package, with the unit that has it.
type specification struct {
	*procedures.Package
	in *unit
}

// specificationOf returns the specification of the package that a name refers to, also through synonyms.
func (o *objects) specificationOf(u *unit, ref procedures.Reference) (specification, bool) {
	return lookUpObject(o, u, ref, o.specifications, "")
}

// borrowedPackages returns the specifications of other files whose cursors a unit uses, or whose constants its dynamic SQL may use,
// to precede its text. They have no other cursors, since the tables of these would count as read.
func (o *objects) borrowedPackages(u *unit, limit int) (text string) {
	type borrowed struct {
		specification
		name string // the last part, as the unit writes it
	}
	var order []borrowed
	used := map[borrowed][]string{}
	for _, key := range slices.Sorted(maps.Keys(u.outline.Members)) {
		ref := u.outline.Members[key].Reference
		member := ref.Last()
		ref.Parts = ref.Parts[:len(ref.Parts)-1]
		p, ok := o.specificationOf(u, ref)
		if !ok || p.in == u && p.Last() == ref.Last() || !plainName.MatchString(ref.Last()) {
			continue
		}
		if slices.Contains(p.Cursors, member) || u.outline.IsDynamic && slices.Contains(p.Constants, member) {
			b := borrowed{p, ref.Last()}
			if used[b] == nil {
				order = append(order, b)
			}
			used[b] = append(used[b], member)
		}
	}

	for _, b := range order {
		name := b.name
		if owner := b.Parts[0]; len(b.Parts) > 1 && plainName.MatchString(owner) {
			name = owner + "." + name
		}
		keep := func(cursor string) bool { return slices.Contains(used[b], strings.ToLower(cursor)) }
		one := "CREATE PACKAGE " + name + " AS" + procedures.Variables(b.Declarations.In(b.in.SQL), keep) + " END;\n/\n"
		if len(text)+len(one) <= limit {
			text += one
		}
	}
	return text
}
