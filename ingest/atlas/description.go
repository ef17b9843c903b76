package atlas

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	"headwater/graph"
	"headwater/ingest"
	"headwater/ingest/naming"
	"headwater/ingest/redact"
)

// tablePrefix begins the keys of descriptions. Those of the tables of a database have a common prefix.
const tablePrefix = "atlas/table/"

func tableKey(n graph.Name) string {
	namespace, name := naming.Typed(n).Folded()
	return tablePrefix + namespace + "\x00" + name
}

// A description is what the state has about a data store: all that messages have reported, without secrets. It is deleted with the
// data store.
type description struct {
	// Time is that of the last report, in nanoseconds since 1970. It is 0 if processes have only referred to the data store.
	Time int64
	// Undated is set if Time is when a message arrived, so that it can't be compared with the times in other messages.
	Undated bool
	// Changed has when partial updates have set each attribute, if any has come since the last whole description.
	Changed map[string]int64 `json:",omitempty"`
	// Seen is when a process first referred to a data store without a description.
	Seen int64
	// Input is set if there is a report with inputOrigin.
	Input bool
	// From is the key of the name that the data store had before.
	From string
	// Renamed is the time of that rename, and RenamedBy its mark in package arrival.
	Renamed   int64
	RenamedBy []byte

	Facts graph.Facts
	placement
	// Former has the former names of renamed columns.
	Former map[string]string
}

// merge applies a change that describes the data store or changes a column.
func (d *description) merge(c *change) {
	f := &d.Facts
	f.Kind = cmp.Or(c.kind, f.Kind)
	if c.description != nil {
		f.Description = *c.description
	}
	if c.owner != nil {
		if f.Owners = nil; *c.owner != "" {
			f.Owners = []string{*c.owner}
		}
	}
	if c.location != nil {
		if d.Location = (graph.Name{}); strings.Contains(*c.location, ":/") {
			n := graph.Name{Kind: graph.DataStoreKind, Region: c.name.Region}
			if n.Namespace, n.Name = locationOf(*c.location); n.Check() == nil {
				d.Location = redact.Name(n)
			}
		}
	}
	d.placement.merge(c)
	switch {
	case c.columns != nil:
		d.setColumns(c.columns)
	case c.action == updateColumn:
		d.updateColumn(c.column, c.field)
	case c.action == dropColumn:
		f.Columns = slices.DeleteFunc(f.Columns, func(f graph.Field) bool { return strings.EqualFold(f.Path, c.column) })
		f.Tags = slices.DeleteFunc(f.Tags, func(t graph.Tag) bool { return strings.EqualFold(t.Column, c.column) })
	}
	for i := range f.Columns {
		f.Columns[i].Ordinal = i + 1
	}
	d.addTags(c.tags)
}

// locationOf returns the name of the folder of a table. That is all of the table, even if it looks like a partition.
func locationOf(location string) (namespace, name string) {
	namespace, name = naming.Location(location)
	if _, rest, ok := strings.Cut(location, "://"); ok && strings.Contains(rest, "/") {
		name = rest[strings.IndexByte(rest, '/'):]
	}
	n := naming.Respell(graph.Name{Kind: graph.DataStoreKind, Namespace: namespace, Name: name})
	return n.Namespace, n.Name
}

// addTags adds tags, which replace those with their names.
func (d *description) addTags(tags []graph.Tag) {
	index := map[[2]string]int{}
	var all []graph.Tag
	for _, t := range slices.Concat(d.Facts.Tags, tags) {
		key := [2]string{t.Name, strings.ToLower(t.Column)}
		if i, ok := index[key]; ok {
			all[i] = t
		} else {
			index[key], all = len(all), append(all, t)
		}
	}
	d.Facts.Tags = all
	d.Facts = redact.Facts(d.Facts)
}

// setColumns replaces the schema, and removes the tags of columns that are gone. A column without a type is a mere reference, and
// stays as it is.
func (d *description) setColumns(columns []graph.Field) {
	before, has := map[string]graph.Field{}, map[string]bool{"": true}
	for _, f := range d.Facts.Columns {
		before[strings.ToLower(f.Path)] = f
	}
	d.Facts.Columns = slices.Clone(columns)
	for i, f := range columns {
		name := strings.ToLower(f.Path)
		if old, ok := before[name]; ok && f.Type == "" && f.Description == "" {
			d.Facts.Columns[i] = old
		}
		has[name] = true
	}
	d.Facts.Tags = slices.DeleteFunc(d.Facts.Tags, func(t graph.Tag) bool { return !has[strings.ToLower(t.Column)] })
	for name, former := range d.Former {
		if !has[name] || has[former] {
			delete(d.Former, name)
		}
	}
}

// updateColumn changes or adds one column. If the schema is not known, it stays so: one column must not be taken for all.
func (d *description) updateColumn(name string, to graph.Field) {
	columns := d.Facts.Columns
	switch i := slices.IndexFunc(columns, func(f graph.Field) bool { return strings.EqualFold(f.Path, name) }); {
	case i >= 0:
		f := &columns[i]
		f.Path, f.Type, f.Description = to.Path, cmp.Or(to.Type, f.Type), cmp.Or(to.Description, f.Description)
	case len(columns) > 0 && !slices.ContainsFunc(columns, func(f graph.Field) bool { return strings.EqualFold(f.Path, to.Path) }):
		d.Facts.Columns = append(columns, to)
	}
	if strings.EqualFold(name, to.Path) {
		return
	}
	for i := range d.Facts.Tags {
		if t := &d.Facts.Tags[i]; strings.EqualFold(t.Column, name) {
			t.Column = to.Path
		}
	}
	if d.Former == nil {
		d.Former = map[string]string{}
	}
	name = strings.ToLower(name)
	former := cmp.Or(d.Former[name], name)
	delete(d.Former, name)
	if !strings.EqualFold(former, to.Path) {
		d.Former[strings.ToLower(to.Path)] = former
	}
}

// dataset returns the report of the data store with a name.
func (d *description) dataset(name graph.Name) graph.Dataset {
	w := graph.Dataset{Name: name, Facts: d.Facts}
	if !d.Location.IsZero() {
		w.Aliases = []graph.Alias{{From: d.Location, To: name}}
	}
	if d.Shared {
		w.Lineage = &graph.Lineage{Complete: true, Inputs: []graph.Source{{Name: d.Location}}}
	}
	// The graph renames only data stores. A flow from its former name lets a column keep its sources.
	for _, column := range slices.Sorted(maps.Keys(d.Former)) {
		w.Lineage = cmp.Or(w.Lineage, &graph.Lineage{Complete: true})
		from := graph.Source{Name: name.Of(d.Former[column]), Kinds: graph.Identity}
		w.Lineage.Columns = append(w.Lineage.Columns, graph.ColumnLineage{Column: column, Inputs: []graph.Source{from}})
	}
	return w
}

// Columns returns the columns that the messages so far have given a table.
func Columns(s ingest.State, table graph.Name) (paths []string) {
	var d description
	load(s, tableKey(table), &d)
	for _, f := range d.Facts.Schema() {
		paths = append(paths, f.Path)
	}
	return paths
}
