package scan

import (
	"slices"
	"strings"

	"headwater/graph"
	"headwater/ingest"
	"headwater/ingest/metadata"
	"headwater/ingest/naming"
	"headwater/ingest/task"
	"headwater/ingest/task/parser"
)

// A catalog has the tables that the files define. It may be read concurrently.
type catalog struct {
	// described are those of metadata and of dbt, and declared those of DDL.
	described, declared map[graph.Name]*table
	// folders has the tables whose rows are in the files of a folder, by its path.
	folders map[string]graph.Name
	// derived has the columns of what is made by a query, or written to a file or a topic.
	// some has those that are known of a model whose query has a star over an unknown table.
	derived, some map[graph.Name][]string
	// added has the columns that ALTER TABLE adds to tables without DDL.
	added map[graph.Name][]string
	// interim has those that scripts other than migrations add to declared tables. They may drop them again.
	interim map[graph.Name][]string
	// byEnd has the declared tables by their name in lower case, with and without its first parts.
	byEnd    map[string][]*table
	problems []ingest.Problem
	// outside has what other sources describe.
	outside parser.Catalog
}

// A table is a data store with the place where it is defined.
type table struct {
	metadata.DataStore
	file string
	line int
	// partitions is how many columns, at the end, are not in its files.
	partitions int
	// decode, unless nil, returns the whole table, of which this one has only the name. Only Count sets it.
	decode func() *table
	// isExposure is set for a dashboard or an application in a dbt project, which has no columns.
	isExposure bool
}

// description returns the described table with a normalized name, or nil.
func (c *catalog) description(n graph.Name) *table {
	t := c.described[n]
	if t != nil && t.decode != nil {
		return t.decode()
	}
	return t
}

func newCatalog(outside parser.Catalog) *catalog {
	if outside == nil {
		outside = parser.NoCatalog{}
	}
	return &catalog{outside: outside, described: map[graph.Name]*table{}, some: map[graph.Name][]string{}}
}

// addSchemaless adds the columns that a step gives to files, topics and events.
func (c *catalog) addSchemaless(list []task.Dataset) {
	for _, d := range list {
		if n := nameOf(d.Ref); d.IsSchemaless() && len(d.Columns) > 0 {
			c.derived[n] = nil
			for _, column := range d.Columns {
				c.derived[n] = append(c.derived[n], column.Name)
			}
		}
	}
}

// addDerived adds the columns of a table that a query makes, if they are known. A region derives the same, so the table is only
// described with them if it has further ones.
func (c *catalog) addDerived(w *graph.Dataset, further []string) {
	var columns []string
	for _, f := range w.Facts.Columns {
		columns = append(columns, f.Path)
	}
	columns = appendMissing(columns, c.added[w.Name])
	whole := len(w.Facts.Schema()) > 0
	if columns = append(columns, further...); whole {
		c.derived[w.Name] = columns
	} else {
		c.some[w.Name] = columns
	}
	if t := c.description(w.Name); t != nil && (t.Partial || len(t.Columns) == 0) && len(further) > 0 {
		t.complete(columns, whole)
	}
}

// complete adds columns to those that are documented. If they are the whole schema, they replace these.
func (t *table) complete(names []string, whole bool) {
	documented := t.Columns
	t.Columns, t.Partial = nil, !whole
	for _, name := range names {
		c := metadata.Column{}
		if i := slices.IndexFunc(documented, func(c metadata.Column) bool { return strings.EqualFold(c.Name, name) }); i >= 0 {
			c = documented[i]
			documented = slices.Delete(documented, i, i+1)
		}
		c.Name = name
		t.Columns = append(t.Columns, c)
	}
	if !whole {
		t.Columns = append(t.Columns, documented...)
	}
}

// knownColumns implements derive.Columns. Of a table without a schema it returns the columns that are known, and a star.
func (c *catalog) knownColumns(n graph.Name) ([]string, bool) {
	if columns, ok := c.allColumns(n); ok {
		return columns, true
	}
	columns := slices.Clone(c.some[n.Normalized()])
	if t := c.description(n.Normalized()); t != nil {
		columns = appendMissing(columns, t.names())
	}
	return append(columns, "*"), len(columns) > 0
}

// appendMissing appends the names that some columns lack, ignoring case.
func appendMissing(columns, names []string) []string {
	for _, name := range names {
		if !containsFold(columns, name) {
			columns = append(columns, name)
		}
	}
	return columns
}

func (t *table) names() (names []string) {
	for _, c := range t.Columns {
		names = append(names, c.Name)
	}
	return names
}

// allColumns returns the schema of a data store, also if another source has it.
func (c *catalog) allColumns(n graph.Name) ([]string, bool) {
	columns, ok := c.columns(n)
	if !ok {
		columns = c.outside.Columns(refOf(n))
	}
	return columns, len(columns) > 0
}

// columns returns the columns that the files give to a data store.
func (c *catalog) columns(n graph.Name) ([]string, bool) {
	n = n.Normalized()
	names := []graph.Name{n}
	if short, full, ok := n.DefaultSchemaNames(); ok {
		names = append(names, short, full)
	}
	for _, n := range names {
		for _, t := range []*table{c.declared[n], c.description(n)} {
			if t != nil && len(t.Columns) > 0 && !t.Partial {
				return t.names(), true
			}
		}
		if columns, ok := c.derived[n]; ok {
			return columns, true
		}
	}
	return nil, false
}

// outerColumns implements parser.Env.Columns. Servers have not been chosen for the names of a parser, so a table is the only one
// of its platform that has the name.
func (c *catalog) outerColumns(ref task.Ref) []string {
	n := nameOf(ref)
	if stored := c.declared[c.folders[n.Name]]; stored != nil && naming.IsStorage(n.Namespace) {
		return stored.names()[:max(0, len(stored.Columns)-stored.partitions)]
	}
	if columns, ok := c.columns(n); ok {
		isEvent := strings.HasPrefix(n.Namespace, "iglu:") // its fields are copied one by one
		return slices.DeleteFunc(slices.Clone(columns), func(path string) bool { return !isEvent && strings.Contains(path, ".") })
	}
	if columns := c.outside.Columns(ref); len(columns) > 0 {
		return columns
	}
	var found []string
	for _, t := range c.byEnd[strings.ToLower(n.Name)] {
		if samePlatform(t.Namespace, n.Namespace) {
			if found != nil {
				return nil
			}
			found = t.names()
		}
	}
	return found
}

func samePlatform(a, b string) bool {
	return naming.PlatformOf(a).Scheme == naming.PlatformOf(b).Scheme
}

// tablesOf implements parser.Env.Tables.
func (c *catalog) tablesOf(namespace string) []string {
	names := slices.Clone(c.outside.Tables(namespace))
	for n := range c.derived { // topics that other jobs write
		if n.Namespace == namespace {
			names = append(names, n.Name)
		}
	}
	for _, tables := range []map[graph.Name]*table{c.declared, c.described} {
		for n := range tables {
			if n.Namespace == namespace {
				names = append(names, n.Name)
			}
		}
	}
	slices.Sort(names)
	return slices.Compact(names)
}

func containsFold(names []string, name string) bool {
	return slices.ContainsFunc(names, func(other string) bool { return strings.EqualFold(name, other) })
}
