package scan

import (
	"cmp"
	"maps"
	"path"
	"regexp"
	"slices"
	"strings"

	"headwater/graph"
	"headwater/ingest"
	"headwater/ingest/metadata"
	"headwater/ingest/naming"
	"headwater/ingest/task"
	"headwater/ingest/task/parser"
	"headwater/internal/problem"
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

// readDDL replaces the declared tables by those of the jobs.
func (s *scanner) readDDL() {
	c := s.catalog
	c.declared, c.folders, c.byEnd, c.problems = map[graph.Name]*table{}, map[string]graph.Name{}, map[string][]*table{}, nil
	// Tables are created before they are copied or altered, but a script and a folder of migrations have their own order.
	var waiting []func()
	c.derived, c.added = map[graph.Name][]string{}, map[graph.Name][]string{}
	for _, j := range s.jobs {
		for _, step := range j.steps {
			c.addSchemaless(slices.Concat(step.Inputs, step.Outputs))
		}
		for _, script := range j.scripts {
			for _, x := range script.changes {
				if x.verb != "CREATE" && x.verb != "DROP" && x.verb != "RENAME" && c.declared[x.table] == nil && c.declared[x.to] == nil {
					waiting = append(waiting, func() { c.apply(&x, j.File) })
				} else {
					c.apply(&x, j.File)
				}
			}
			maps.Copy(c.folders, script.loads)
		}
	}
	for _, apply := range waiting {
		apply()
	}
	for n, t := range c.declared {
		for end, more := strings.ToLower(n.Name), true; more; _, end, more = strings.Cut(end, ".") {
			c.byEnd[end] = append(c.byEnd[end], t)
		}
	}
	s.locateManagedTables()
	for n, t := range c.declared {
		if t.Location != "" {
			c.folders[metadata.At(t.Location).Name] = n
		}
	}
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

// migration matches the names of files that run once, in order.
var migration = regexp.MustCompile(`(?i)(^|/)(v?\d[^/]*|\d[^/]*/(up|migration)\.sql)$`)

// follows reports whether a file runs after the one that has created a table, and so changes it for good.
func (t *table) follows(file string) bool {
	folder := func(p string) string {
		if name := path.Base(p); name == "up.sql" || name == "migration.sql" {
			p = path.Dir(p)
		}
		return path.Dir(p)
	}
	return file == t.file || migration.MatchString(file) && migration.MatchString(t.file) && folder(file) == folder(t.file)
}

// apply applies a statement in a file.
func (c *catalog) apply(x *change, file string) {
	t := c.declared[x.table]
	switch {
	case x.verb == "CREATE" && len(x.columns) > 0:
		c.create(x, file, x.columns, x.partitions)
	case x.verb == "LIKE" && c.declared[x.to] != nil:
		c.create(x, file, c.declared[x.to].Columns, c.declared[x.to].partitions)
	case t == nil && x.verb == "ADD COLUMN":
		for _, column := range x.columns {
			c.added[x.table] = append(c.added[x.table], column.Name)
		}
	case t == nil:
	case x.verb == "DROP" && t.follows(file):
		delete(c.declared, x.table)
	case x.verb == "RENAME" && t.follows(file):
		delete(c.declared, x.table)
		t.Ref, c.declared[x.to] = refOf(x.to), t
	default:
		t.alter(x)
	}
}

func (c *catalog) create(x *change, file string, columns []metadata.Column, partitions int) {
	t := &table{DataStore: metadata.DataStore{Ref: refOf(x.table), Columns: slices.Clone(columns), Description: x.comment},
		file: file, line: x.line, partitions: partitions}
	t.setLocation(x.location)
	switch rival := c.declared[x.table]; {
	case rival == nil || rival.follows(file):
		c.declared[x.table] = t
	case !slices.EqualFunc(rival.names(), t.names(), strings.EqualFold):
		reason := problem.DefinitionsConflict.New(x.table.Name, rival.file, rival.line)
		c.problems = append(c.problems, ingest.Problem{Where: file, Line: x.line}.Because(reason))
	}
}

func (t *table) setLocation(location string) {
	if !strings.ContainsAny(location, "$@") || strings.Contains(location, "://") && !strings.Contains(location, "$") {
		t.Location = location
	}
}

func (t *table) alter(x *change) {
	find := func(name string) int {
		return slices.IndexFunc(t.Columns, func(c metadata.Column) bool { return strings.EqualFold(c.Name, name) })
	}
	switch i := find(x.from); {
	case x.verb == "LOCATION":
		t.setLocation(x.location)
	case x.verb == "COMMENT" && x.from == "":
		t.Description = x.comment
	case x.verb == "COMMENT" && i >= 0:
		t.Columns[i].Description = x.comment
	case i >= 0 && len(x.columns) == 1 && strings.HasSuffix(x.verb, " COLUMN") && x.verb != "DROP COLUMN":
		t.Columns[i].Name, t.Columns[i].Type = x.columns[0].Name, cmp.Or(x.columns[0].Type, t.Columns[i].Type)
		return
	}
	for _, column := range x.columns {
		switch i := find(column.Name); {
		case x.verb == "ADD COLUMN" && i < 0:
			t.Columns = slices.Insert(t.Columns, max(0, len(t.Columns)-t.partitions), column)
		case x.verb == "DROP COLUMN" && i >= 0:
			t.Columns = slices.Delete(t.Columns, i, i+1)
		case x.verb == "COLUMN TYPE" && i >= 0:
			t.Columns[i].Type = cmp.Or(column.Type, t.Columns[i].Type)
		}
	}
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
