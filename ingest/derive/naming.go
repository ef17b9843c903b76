package derive

import (
	"regexp"
	"slices"
	"strings"

	"headwater/graph"
	"headwater/ingest/naming"
	"headwater/ingest/sql"
	"headwater/ingest/sql/syntax"
)

// Names translates the table names in one process's SQL to names in the graph.
type Names struct {
	subject graph.Name
	rule    Rule
	// sql is the script. plainSQL is the same in lower case and without quotes, once that is needed.
	sql, plainSQL string
	// kind is that of the process: SPARK, DBT …
	kind string
	// datasets are those that the process itself reports. dropped are those that it drops, of which producers do not always
	// know the right name.
	datasets, dropped datasetNames
	// reported are the names of all its datasets, also of those that are not in its database.
	reported []graph.Name
	// derived are the data stores of the lineage that was derived before, if that is known.
	derived []graph.Name
	// reads is the number of datasets that the process reports to read.
	reads int
	// find finds tables that neither the process nor a rule names. If it is nil, they are named like the process's other
	// datasets, or else in its own namespace.
	find Find
	// neighbor, unless zero, is a table of the database in which the SQL has been found to run.
	neighbor graph.Name
	// tags are those of the process. columns may be nil.
	tags    []graph.Tag
	columns Columns
	// alters is Deriver.Alters.
	alters bool
	// unresolved are tables without a name.
	unresolved [][]string
	// query is the last query whose rows no statement writes, and result the output of the process that they become.
	// Both are nil if there is none.
	query  *sql.Target
	result *graph.Dataset
}

// Find returns the data store of the graph that a process means by the name of a table, or false if there is none, or
// several could be meant.
type Find = func(table []string) (graph.Name, bool)

func (n Naming) names(subject graph.Name, c *graph.Content, find Find) *Names {
	x := &Names{subject: subject, rule: n.rule(subject.Namespace), kind: c.Facts.Kind, reads: len(c.Reads), find: find, sql: c.SQL, tags: c.Facts.Tags}
	database := c.Database.Namespace
	if database != "" {
		x.rule.Tables = []TableRule{{Namespace: database}}
		x.rule.Catalog, x.rule.Database = "", c.Database.Schema
		if i := strings.LastIndexByte(c.Database.Schema, '.'); i >= 0 {
			x.rule.Catalog, x.rule.Database = c.Database.Schema[:i], c.Database.Schema[i+1:]
		}
		if scheme, _, _ := strings.Cut(database, ":"); syntax.Lookup(scheme) != nil {
			x.rule.Dialect = scheme
		}
		database, _ = naming.Namespace(database)
	}
	for _, list := range [...][]graph.Dataset{c.Reads, c.Writes} {
		for i := range list {
			d := &list[i]
			x.reported = append(x.reported, d.Name)
			to := &x.datasets
			if d.Lifecycle == graph.LifecycleDrop && find != nil {
				to = &x.dropped
			}
			if d.SQLName != "" {
				to.addSQLName(d.Name, d.SQLName)
			}
			for _, a := range d.Aliases {
				if a.To == d.Name && a.From.Namespace == a.To.Namespace || naming.PlatformOf(a.From.Namespace).Scheme == "awsathena" {
					to.add(d.Name, a.From.Name)
				}
			}
			for _, n := range append([]graph.Name{d.Name}, targets(d.Aliases)...) {
				if n == d.Name && d.SQLName != "" {
					continue
				}
				if canonical := naming.Canonical(n); database == "" || canonical.Namespace == database {
					to.add(n, canonical.Name)
				}
			}
		}
	}
	return x
}

func targets(aliases []graph.Alias) (names []graph.Name) {
	for _, a := range aliases {
		names = append(names, a.To)
	}
	return names
}

// Table returns the name of a table of an analysis, or false if it is not known which data store it is.
func (x *Names) Table(t *sql.Table) (graph.Name, bool) {
	if t.Kind == sql.PathTable {
		return x.path(t.Parts[len(t.Parts)-1]), true
	}
	if t.Server != "" {
		return x.inSeries(x.atServer(t.Server, t.Parts)), true
	}
	return x.resolve(t.Parts)
}

// tables returns the names of those tables that are data stores of the graph.
func (x *Names) tables(list []*sql.Table) []graph.Name {
	var names []graph.Name
	for _, t := range list {
		if n, ok := x.dataStore(t); ok {
			names = append(names, n)
		}
	}
	return names
}

// DataStore is Table, but returns false for what is no data store of the graph, such as a temporary table. t may be nil.
func (x *Names) DataStore(t *sql.Table) (graph.Name, bool) { return x.dataStore(t) }

// dataStore returns the name of a table, or false if it is not a data store of the graph.
func (x *Names) dataStore(t *sql.Table) (graph.Name, bool) {
	if t == nil || t.Temporary || t.Kind == sql.QueryTable || t.Kind == sql.FunctionTable || len(t.Parts) == 0 {
		return graph.Name{}, false
	}
	n, ok := x.Table(t)
	if ok && x.isUnconfirmed(n) {
		return n, x.missing(t.Parts)
	}
	return n, ok
}

// written returns the name of the data store that a flow writes, or false if it is not one of the graph.
func (x *Names) written(f *sql.Target) (graph.Name, bool) {
	if f == x.query {
		return x.result.Name, true
	}
	return x.dataStore(f.Table)
}

// ownIfVariable returns a name of the process's own for a table that is only a variable without a value, such as ${target}. Other
// scripts mean other tables by it.
func (x *Names) ownIfVariable(table []string) []string {
	last := table[len(table)-1]
	variable, ok := strings.CutSuffix(last, "}")
	if !ok || !strings.HasPrefix(last, "${") || strings.Contains(variable, "}") || x.subject.Name == "" {
		return table
	}
	own := variable + "@" + strings.NewReplacer(".", "_", "/", "_", " ", "_").Replace(x.subject.Name) + "}"
	return append(slices.Clip(table[:len(table)-1]), own)
}

// resolve returns the name of a table: that of the dataset whose name it ends with, if there is exactly one; otherwise
// the one that the rules give; otherwise that of the data store that the graph has; otherwise a name like those of the
// process's other datasets. It returns false if none of these applies.
func (x *Names) resolve(table []string) (graph.Name, bool) {
	if last := len(table) - 1; strings.HasPrefix(table[0], "@") && strings.Contains(table[last], "/") {
		stage, path, _ := strings.Cut(table[last], "/") // files in a stage are wherever that is
		n, ok := x.resolve(append(slices.Clip(table[:last]), stage))
		n.Name += "/" + path
		return x.inSeries(folded(n)), ok
	}
	if n, ok := x.match(&x.datasets, table); ok {
		return n, true
	}
	name := graph.Name{Kind: graph.DataStoreKind, Region: x.subject.Region}
	table = x.ownIfVariable(table)
	var catalog, database string
	if n := len(table); n > 2 {
		catalog, database = strings.Join(table[:n-2], "."), table[n-2]
	} else if n > 1 {
		database = table[0]
	}
	for _, r := range x.rule.Tables {
		if r.Catalog != "" && !strings.EqualFold(r.Catalog, catalog) {
			continue
		}
		if server, there, ok := linked(r.Namespace, table); ok && r.Name == "" && r.Catalog == "" {
			name.Namespace, name.Name = server, strings.Join(x.storedCase(server, there), ".")
			return x.inSeries(folded(name)), true
		}
		name.Namespace, name.Name = r.Namespace, strings.Join(x.storedCase(r.Namespace, table), ".")
		if r.Name != "" {
			name.Name = strings.NewReplacer("{catalog}", catalog, "{database}", database, "{table}", table[len(table)-1]).Replace(r.Name)
		}
		return x.inSeries(folded(name)), true
	}
	if !x.neighbor.IsZero() && len(table) > 1 {
		parts := naming.Parts(x.neighbor.Name)
		parts = append(parts[:max(0, len(parts)-len(table))], x.storedCase(x.neighbor.Namespace, table)...)
		name.Namespace, name.Name = x.neighbor.Namespace, strings.Join(parts, ".")
		return x.inSeries(folded(name)), true
	}
	if x.find != nil {
		// An engine reports all that it reads, so other names in its SQL are views, or temporary.
		if IsEngine(x.kind) && x.reads > 0 {
			return name, x.missing(table)
		}
		if n, ok := x.find(table); ok {
			return x.onOwnServer(n), true
		}
		if n, ok := x.match(&x.dropped, table); ok {
			x.missing(table)
			return n, true
		}
		if IsEngine(x.kind) {
			return name, x.missing(table)
		}
	}
	if len(x.datasets.candidates(table)) > 1 {
		return name, x.missing(table)
	}
	known := x.find == nil
	name.Namespace = x.subject.Namespace
	var qualifiers []string
	others := &x.datasets
	if len(others.names) == 0 { // a process that only drops tables still shows where its SQL runs
		others = &x.dropped
	}
	for i, n := range others.names {
		if strings.Contains(n.Name, "/") || naming.IsStorage(n.Namespace) && !strings.Contains(n.Name, ".") {
			continue // a location
		}
		// Tables of one process share the parts before the table's own.
		if more := len(others.parts[i]) - len(table); more > 0 && !strings.HasPrefix(table[0], "@") { // not a stage
			qualifiers = slices.Clone(others.parts[i][:more])
			// A schema that the SQL has to spell out is not the current one.
			if schema := defaultSchema(n.Namespace); schema != "" && len(table) == 1 && x.qualifies(others.parts[i], 2) {
				qualifiers[more-1] = schema
			}
		}
		name.Namespace, known = n.Namespace, true
		break
	}
	name.Name = strings.Join(append(qualifiers, x.storedCase(name.Namespace, table)...), ".")
	if !known {
		return name, x.missing(table)
	}
	return x.inSeries(folded(name)), true
}

// linked returns the namespace and the name of a table that the SQL of a namespace reaches through another server: SQL Server's
// server.database.schema.table, or Oracle's table@link. The name of the link is taken for that of the host.
func linked(namespace string, table []string) (server string, there []string, ok bool) {
	last := len(table) - 1
	name, link, hasLink := strings.Cut(table[last], "@")
	if len(table) != 4 && !hasLink {
		return "", nil, false
	}
	scheme := naming.PlatformOf(namespace).Scheme
	switch {
	case scheme == "mssql" && len(table) == 4:
		link, there = table[0], slices.DeleteFunc(slices.Clone(table[1:]), func(part string) bool { return part == "" })
	case scheme == "oracle" && hasLink && name != "":
		there = append(slices.Clip(table[:last]), name)
	}
	if len(there) == 0 || !hostName.MatchString(link) {
		return "", nil, false
	}
	server, _ = naming.Namespace(scheme + "://" + strings.Replace(link, ",", ":", 1))
	return server, there, true
}

// hostName matches a host, with an instance or a port as SQL Server writes them.
var hostName = regexp.MustCompile(`^[\w.-]+(\\\w+)?(,\d+)?$`)

// Unresolved returns the tables that may be any data store, or none. The names of views are not among them if the process
// reports what it reads through these.
func (x *Names) Unresolved() [][]string {
	if IsEngine(x.kind) && x.reads > 0 {
		return nil
	}
	return x.unresolved
}

// missing adds a table to those that are unresolved. It returns false.
func (x *Names) missing(table []string) bool {
	if !slices.ContainsFunc(x.unresolved, func(t []string) bool { return slices.EqualFunc(t, table, strings.EqualFold) }) {
		x.unresolved = append(x.unresolved, table)
	}
	return false
}

// folded returns the canonical name with its case folded, since the case in SQL says nothing about how the table is named.
func folded(n graph.Name) graph.Name { return naming.Typed(n).Normalized() }

func same(a, b graph.Name) bool { return a.ID() == b.ID() }

// path names a storage location as OpenLineage does: the bucket or file system is the namespace.
func (x *Names) path(location string) graph.Name {
	n := graph.Name{Kind: graph.DataStoreKind, Region: x.subject.Region}
	n.Namespace, n.Name = naming.Location(location)
	n = naming.Canonical(n)
	for _, d := range x.datasets.names {
		if naming.Canonical(d) == n {
			return d // it may have been stored in another spelling
		}
	}
	return x.inSeries(n)
}
