package audit

import (
	"context"
	"slices"
	"strings"
	"sync"
	"sync/atomic"

	"headwater/graph"
	"headwater/graph/view"
	"headwater/ingest/naming"
	"headwater/ingest/usage"
	"headwater/internal/memory"
)

// A table is what the graph has about a name.
type table struct {
	known             bool
	isDeleted, isView bool
	// name and id are those of its node.
	name    graph.Name
	id      graph.ID
	columns []string
	// schema has the columns with their types, unless only some are known.
	schema []graph.Field
	// updated is view.Node.Updated.
	updated int64
	// tags are those for which reads are kept.
	tags []string
	// behind are the tables that a view stands on.
	behind []*table
	// namesakes are the tables of its name in other schemas, once search is done.
	namesakes []graph.Name
	search    *sync.Once
}

// A cache has the analyses of statements, and the tables of the graph at its last revision.
type cache struct {
	statements memory.Cache[statementKey, *analysis]

	mu       sync.Mutex // guards the fields below
	revision uint64
	tables   map[graph.Name]*table
}

type statementKey struct {
	database database
	text     string
}

// An analysis has the statements of a text, and the schemas that they were analyzed with.
type analysis struct {
	statements []*statement
	schemas    map[graph.Name][]string
	// checked is 1 more than the last revision that had these schemas.
	checked atomic.Uint64
}

// A table takes about tableSize bytes, and an analysis as many as analysisSize says.
const tableSize = 320

func analysisSize(text string) int { return 1024 + 4*len(text) }

// A catalog reads tables from one view of the graph. A failure to read counts as knowing nothing, and is kept in err.
type catalog struct {
	*Decoder
	view     view.View
	revision uint64
	err      error
}

// openCatalog returns a catalog, which the caller closes.
func (d *Decoder) openCatalog() *catalog {
	c := &catalog{Decoder: d}
	if c.view, c.err = d.options.Graph.View(context.Background(), view.At{}); c.err == nil {
		c.revision = c.view.Marks()[d.options.Region].Revision
	}
	return c
}

func (c *catalog) close() {
	if c.view != nil {
		_ = c.view.Close() // it was only read
	}
}

// table returns what the graph has about a name.
func (c *catalog) table(name graph.Name) *table {
	c.cache.mu.Lock()
	t, current := c.cache.tables[name], c.cache.revision == c.revision
	c.cache.mu.Unlock()
	if t != nil && current {
		return t
	}
	t = &table{name: name}
	if c.err == nil {
		c.err = c.read(t)
	}
	c.cache.mu.Lock()
	defer c.cache.mu.Unlock()
	if c.cache.revision < c.revision || c.cache.tables == nil || len(c.cache.tables) > int(memory.LogTables.Bytes()/tableSize) {
		c.cache.revision, c.cache.tables = max(c.cache.revision, c.revision), map[graph.Name]*table{}
	}
	if c.err == nil && c.cache.revision == c.revision {
		c.cache.tables[name] = t
	}
	return t
}

// read fills a table that has only its name.
func (c *catalog) read(t *table) error {
	ctx, names := context.Background(), usage.Spellings(t.name)
	if c.options.Alias != nil {
		if alias, ok := c.options.Alias(t.name); ok {
			names = append(usage.Spellings(alias), names...)
		}
	}
	var node view.Node
	for _, name := range names {
		if _, err := c.view.Nodes(ctx, []graph.ID{name.ID()}, 0, func(n view.Node) error {
			node = n
			return nil
		}); err != nil {
			return err
		}
		if !node.ID.IsZero() {
			break
		}
	}
	if node.ID.IsZero() {
		t.name, t.search = names[0], new(sync.Once)
		return nil
	}
	*t = *c.tableOf(node)
	if !t.isView {
		return nil
	}
	return usage.Sources(ctx, c.view, node.ID, func(n view.Node) {
		if n.Deleted == 0 {
			t.behind = append(t.behind, c.tableOf(n))
		}
	})
}

// description returns the columns that a database or a person has last listed for a known table, and since when they
// count. Those of jobs and files are left out, since they may be only some, or not deployed.
func (c *catalog) description(name graph.Name) (columns []graph.Field, since int64) {
	id := c.table(name).id
	if c.err != nil {
		return nil, 0
	}
	_, c.err = c.view.Nodes(context.Background(), []graph.ID{id}, view.WantReports, func(n view.Node) error {
		for _, r := range n.Reports.Facts {
			by := graph.AuthorityOf(r.Contribution.Origin, r.Facts.Kind)
			isOwn := r.Contribution.Subject.Kind() == graph.DataStoreKind && by == graph.ByRun
			isDescription := by == graph.ByState || isOwn
			if isDescription && len(r.Facts.Schema()) > 0 && r.From > since {
				columns, since = r.Facts.Schema(), r.From
			}
		}
		return nil
	})
	return columns, since
}

// maxNamesakes is how many search results inOtherSchema looks at.
const maxNamesakes = 50

// inOtherSchema returns the only table that differs from an unknown one in just its schema, or else the unknown one.
// Both names have a number of parts.
func (c *catalog) inOtherSchema(unknown *table, count int) *table {
	ctx, parts := context.Background(), naming.Parts(unknown.name.Name)
	if c.err != nil || len(parts) != count {
		return unknown
	}
	unknown.search.Do(func() {
		var page view.SearchPage
		if page, c.err = c.view.Search(ctx, view.SearchQuery{Text: parts[count-1], DataStores: true, Limit: maxNamesakes}); c.err != nil {
			return
		}
		_, c.err = c.view.Nodes(ctx, page.IDs, 0, func(n view.Node) error {
			if other := naming.Parts(n.Name.Name); n.Name.Namespace == unknown.name.Namespace && len(other) == count &&
				slices.Equal(other[:count-2], parts[:count-2]) && other[count-1] == parts[count-1] && len(n.Facts.Columns) > 0 {
				unknown.namesakes = append(unknown.namesakes, n.Name)
			}
			return nil
		})
	})
	if len(unknown.namesakes) != 1 {
		return unknown
	}
	return c.table(unknown.namesakes[0])
}

// keptTags returns the tags for which reads of a table are kept. Propagated ones are not cached, since they follow the graph.
func (d *Decoder) keptTags(t *table) []string {
	if d.options.Propagated == nil || !t.known {
		return t.tags
	}
	propagated := d.options.Propagated(t.id)
	if len(propagated) == 0 {
		return t.tags
	}
	all := d.options.Tags.Of(&graph.Facts{Tags: propagated})
	all = slices.DeleteFunc(all, func(tag string) bool {
		return slices.ContainsFunc(t.tags, func(own string) bool { return strings.EqualFold(own, tag) })
	})
	return slices.Sorted(slices.Values(append(all, t.tags...)))
}

func (c *catalog) tableOf(n view.Node) *table {
	t := &table{known: true, isDeleted: n.Deleted != 0, isView: n.Facts.Kind == "VIEW", name: n.Name, id: n.ID, tags: c.options.Tags.Of(&n.Facts)}
	t.schema, t.updated = n.Facts.Schema(), n.Updated
	for _, column := range n.Facts.Columns {
		t.columns = append(t.columns, column.Path)
	}
	return t
}

// statements returns the statements of a text, analyzed with the current schemas.
func (d *Decoder) statements(in database, text string) []*statement {
	if text == "" {
		return nil
	}
	c := d.openCatalog()
	defer c.close()
	key := statementKey{in, text}
	a, _ := d.cache.statements.Get(key)
	if a != nil && (a.checked.Load() == c.revision+1 || hasSchemas(a.schemas, c.columns)) {
		a.checked.Store(c.revision + 1)
		return a.statements
	}
	a = c.analyze(in, text, c.columns, nil)
	d.cache.statements.Put(memory.Statements, key, a, analysisSize(text))
	return a.statements
}

// withSessionCatalog returns a statement that defines tables, with the changes that it makes to those of its session.
func (t *turn) withSessionCatalog(e *execution, r reading, x sessionCatalog) *statement {
	if !r.changesSchema && (len(r.changes) == 0 || hasSchemas(r.schemas, x.columns)) {
		return r.statement
	}
	s := *r.statement
	again := last(x.graph.analyze(e.database(), r.script, x.columns, func(prefix graph.Name) []graph.Name {
		tables, isComplete := x.tablesIn(prefix)
		if !isComplete {
			t.warn("statement", "changes a schema whose tables could not all be listed; some keep their former state")
		}
		return tables
	}).statements)
	s.changes = again.changes
	return &s
}

func (c *catalog) columns(name graph.Name) []string { return c.table(name).columns }

func hasSchemas(schemas map[graph.Name][]string, columnsOf func(graph.Name) []string) bool {
	for name, columns := range schemas {
		if !slices.Equal(columnsOf(name), columns) {
			return false
		}
	}
	return true
}
