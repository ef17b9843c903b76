package catalog

import (
	"maps"
	"slices"
	"strings"
)

// DeclareTable adds a global table, or replaces its kind and its declared
// members. Members that data catalogs list stay.
type DeclareTable struct {
	Name    string    `json:"name"`
	Kind    TableKind `json:"kind"`
	Members []Name    `json:"members"`
}

// DeclareMembers adds and removes declared members of a global table.
type DeclareMembers struct {
	Table  string `json:"table"`
	Add    []Name `json:"add,omitempty"`
	Remove []Name `json:"remove,omitempty"`
}

// RemoveTable removes a global table that no data catalog lists members of.
type RemoveTable struct {
	Name string `json:"name"`
}

// FeedMembers is the complete list of a region's tables that belong to global
// tables, from the region's data catalog. It replaces the previous list of that
// region. If any member is invalid, the whole list is refused.
type FeedMembers struct {
	Region  string       `json:"region"`
	Members []FeedMember `json:"members"`
}

// A FeedMember is one entry of FeedMembers.
type FeedMember struct {
	Table string `json:"table"`
	// Kind is the kind of the global table, needed only if the table does not
	// exist yet.
	Kind      TableKind `json:"kind,omitempty"`
	Namespace string    `json:"namespace"`
	Name      string    `json:"name"`
}

func (DeclareTable) kind() string   { return "table.declare" }
func (DeclareMembers) kind() string { return "table.members" }
func (RemoveTable) kind() string    { return "table.remove" }
func (FeedMembers) kind() string    { return "table.feed" }

func (c DeclareTable) apply(d *draft) error {
	if err := checkTableKind(c.Name, c.Kind); err != nil {
		return err
	}
	if err := d.checkMembers(c.Name, c.Members); err != nil {
		return err
	}
	old, ok := getRow(d.tables, c.Name)
	updated := old
	updated.Name, updated.Kind, updated.Declared = c.Name, c.Kind, true
	updated.Members = withSource(old.Members, Declared, c.Members)
	if ok && old.equal(updated) {
		return nil
	}
	d.recordSet(c.Name, old, ok, updated)
	return d.replaceTables(updated)
}

func (c DeclareMembers) apply(d *draft) error {
	old, ok := getRow(d.tables, c.Table)
	if !ok {
		return errNoTable(c.Table)
	}
	if err := d.checkMembers(c.Table, c.Add); err != nil {
		return err
	}
	gone := map[string]bool{}
	for _, n := range c.Remove {
		i := slices.IndexFunc(old.Members, func(m Member) bool { return m.key() == n.key() })
		switch {
		case i < 0:
			return refused("%s is not a member of global table %q", n, c.Table)
		case !slices.Contains(old.Members[i].Sources, Declared):
			return refused("%s is a member of global table %q because %s lists it; change it there", n, c.Table,
				strings.Join(old.Members[i].Sources, ", "))
		case slices.ContainsFunc(c.Add, func(a Name) bool { return a.key() == n.key() }):
			return refused("%s cannot be both added and removed", n)
		}
		gone[n.key()] = true
	}
	var names []Name
	for _, m := range old.Members {
		if slices.Contains(m.Sources, Declared) && !gone[m.key()] {
			names = append(names, m.Name)
		}
	}
	updated := old
	updated.Members = withSource(old.Members, Declared, append(names, c.Add...))
	if old.equal(updated) {
		return nil
	}
	d.record(c.Table, old, updated)
	return d.replaceTables(updated)
}

func (c RemoveTable) apply(d *draft) error {
	old, ok := getRow(d.tables, c.Name)
	if !ok {
		return errNoTable(c.Name)
	}
	var feeds []string
	for _, m := range old.Members {
		for _, s := range m.Sources {
			if s != Declared && !slices.Contains(feeds, s) {
				feeds = append(feeds, s)
			}
		}
	}
	if len(feeds) > 0 {
		slices.Sort(feeds)
		return refused("global table %q has members listed by %s, which would add it again; remove them there first",
			c.Name, strings.Join(feeds, ", "))
	}
	d.record(c.Name, old, nil)
	return d.replaceTables(Table{Name: c.Name})
}

func (c FeedMembers) apply(d *draft) error {
	if err := d.checkRegion(c.Region); err != nil {
		return err
	}
	source := FeedSource(c.Region)
	lists := map[string][]Name{}
	kinds := map[string]TableKind{}
	var wrong []string
	for _, m := range c.Members {
		if err := d.checkFeedMember(m, kinds); err != nil {
			wrong = append(wrong, refusalReason(err))
			continue
		}
		lists[m.Table] = append(lists[m.Table], Name{c.Region, m.Namespace, m.Name})
	}
	for t := range d.Tables() { // tables that are no longer in the list
		if _, ok := lists[t.Name]; !ok &&
			slices.ContainsFunc(t.Members, func(m Member) bool { return slices.Contains(m.Sources, source) }) {
			lists[t.Name] = nil
		}
	}
	var changed []Table
	var removed, added []string
	for _, name := range slices.Sorted(maps.Keys(lists)) {
		if err := d.checkMembers(name, lists[name]); err != nil {
			wrong = append(wrong, refusalReason(err))
			continue
		}
		old, ok := getRow(d.tables, name)
		updated := old
		updated.Name, updated.Members = name, withSource(old.Members, source, lists[name])
		if !ok {
			updated.Kind = kinds[name]
		}
		if old.equal(updated) {
			continue
		}
		changed = append(changed, updated)
		removed = append(removed, membersOnlyIn(old, updated, source)...)
		added = append(added, membersOnlyIn(updated, old, source)...)
	}
	if len(wrong) > 0 {
		return refused("feed of region %q: %s", c.Region, joinReasons(wrong))
	}
	if len(changed) == 0 {
		return nil
	}
	d.record("the data catalog of "+c.Region, removed, added)
	return d.replaceTables(changed...)
}

// checkFeedMember refuses a member with the wrong or no kind of table. kinds
// has the tables that the feed creates; the function adds to it.
func (s *State) checkFeedMember(m FeedMember, kinds map[string]TableKind) error {
	kind, ok := kinds[m.Table]
	if t, there := getRow(s.tables, m.Table); there {
		kind, ok = t.Kind, true
	}
	if !ok {
		if m.Kind == "" {
			return refused("there is no global table %q; give its kind to create it", m.Table)
		}
		if err := checkTableKind(m.Table, m.Kind); err != nil {
			return err
		}
		kind, kinds[m.Table] = m.Kind, m.Kind
	}
	if m.Kind != "" && m.Kind != kind {
		return refused("global table %q is %s, not %s", m.Table, kind, m.Kind)
	}
	return nil
}

// replaceTables replaces the tables with these names, or adds them. It drops
// tables that are neither declared nor have members, and refuses the command if
// a data store would be in two places.
func (d *draft) replaceTables(changed ...Table) error {
	left := make(list[*membership], 0, len(d.memberships))
	replaced := map[string]bool{}
	for _, t := range changed {
		replaced[t.Name] = true
	}
	for _, r := range d.memberships {
		if !replaced[r.value.table] {
			left = append(left, r)
		}
	}
	rows, err := d.indexMembers(changed...)
	if err != nil {
		return err
	}
	var collisions []string
	for _, r := range rows {
		if o, ok := getRow(left, r.key); ok {
			collisions = append(collisions, collision(o, r.value))
		}
	}
	if len(collisions) > 0 {
		return refused("%s", joinReasons(collisions))
	}
	d.memberships = mergeRows(left, rows)
	tables := make(list[Table], 0, len(d.tables))
	for _, r := range d.tables {
		if !replaced[r.key] {
			tables = append(tables, r)
		}
	}
	var put list[Table]
	for _, t := range changed {
		if t.Declared || len(t.Members) > 0 {
			put = append(put, row[Table]{t.Name, t})
		}
	}
	sortRows(put)
	d.tables = mergeRows(tables, put)
	return nil
}

// withSource returns the members after source has changed its list to names.
// Other sources are unaffected; members without any source are dropped.
func withSource(members []Member, source string, names []Name) []Member {
	by := make(map[string]Member, len(members)+len(names))
	for _, m := range members {
		if m.Sources = slices.DeleteFunc(slices.Clone(m.Sources),
			func(s string) bool { return s == source }); len(m.Sources) > 0 {
			by[m.key()] = m
		}
	}
	for _, n := range names {
		m, ok := by[n.key()]
		if !ok {
			m.Name = n
		}
		m.Sources = append(m.Sources, source)
		slices.Sort(m.Sources)
		by[n.key()] = m
	}
	out := make([]Member, 0, len(by))
	for _, k := range slices.Sorted(maps.Keys(by)) {
		out = append(out, by[k])
	}
	return out
}

// equal reports whether both have the same kind, declaration and members.
func (t Table) equal(u Table) bool {
	return t.Kind == u.Kind && t.Declared == u.Declared &&
		slices.EqualFunc(t.Members, u.Members, func(a, b Member) bool {
			return a.Name == b.Name && slices.Equal(a.Sources, b.Sources)
		})
}

// membersOnlyIn lists the members that source lists in t but not in u.
func membersOnlyIn(t, u Table, source string) []string {
	there := map[string]bool{}
	for _, m := range u.Members {
		there[m.key()] = slices.Contains(m.Sources, source)
	}
	var out []string
	for _, m := range t.Members {
		if slices.Contains(m.Sources, source) && !there[m.key()] {
			out = append(out, t.Name+": "+m.String())
		}
	}
	return out
}

// checkMembers refuses invalid and repeated names.
func (s *State) checkMembers(table string, names []Name) error {
	seen := make(map[string]bool, len(names))
	var wrong []string
	for _, n := range names {
		if err := s.checkName(n); err != nil {
			wrong = append(wrong, refusalReason(err))
		} else if seen[n.key()] {
			wrong = append(wrong, n.String()+" is listed twice")
		}
		seen[n.key()] = true
	}
	if len(wrong) > 0 {
		return refused("global table %q: %s", table, joinReasons(wrong))
	}
	return nil
}

// checkTableKind refuses an invalid name or kind of a global table.
func checkTableKind(name string, kind TableKind) error {
	if err := checkText("global table name", name, 1000); err != nil {
		return err
	}
	if kind != Partitioned && kind != Replicated {
		return refused("global table %q: kind %q is neither %s nor %s", name, kind, Partitioned, Replicated)
	}
	return nil
}

// errNoTable refuses a command because the global table does not exist.
func errNoTable(name string) error { return refused("there is no global table %q", name) }
