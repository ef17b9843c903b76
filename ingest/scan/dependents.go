package scan

// This file lists what needs the columns of a table without being a job: the keys, generated columns, policies and
// triggers in DDL, and the models of Django.

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	"headwater/graph"
	"headwater/ingest"
	translation "headwater/ingest/internal/migration"
	"headwater/ingest/metadata"
	"headwater/ingest/redact"
	"headwater/ingest/sql"
	"headwater/ingest/task"
)

// A dependent is what an object in a file needs of a table.
type dependent struct {
	metadata.Dependent
	table graph.Name
	// function is that of a trigger, or empty.
	function string
}

// dependents returns those that an analyzed script leaves, named as a scan of the database would name them.
func (c analyzedScript) dependents() (all []dependent) {
	for _, d := range c.analysis.Dependents() {
		table, ok := c.names.DataStore(d.Table)
		owner, hasOwner := c.names.DataStore(d.Owner)
		if !ok || !hasOwner {
			continue
		}
		d.Name = metadata.DependentName(d.Kind, d.Name, owner)
		all = append(all, dependent{metadata.Dependent{
			Kind: d.Kind, Name: d.Name, Columns: d.Columns, Own: d.Owner == d.Table,
			Definition: redact.SQL(d.Definition), File: c.script.File,
		}, table, d.Function})
	}
	return all
}

// listDependents adds a description for each table that has dependents. The table may be defined elsewhere.
func (s *scanner) listDependents() {
	found, rowFields := s.djangoModels(), map[string][]string{}
	for _, j := range s.jobs {
		for _, c := range j.scripts {
			found = append(found, c.dependents...)
			if c.place == 0 {
				maps.Copy(rowFields, c.rowFields)
			}
		}
	}
	keys := map[graph.Name][]string{}
	for _, d := range found {
		if d.Kind == sql.PrimaryKey {
			keys[d.table] = d.Columns
		}
	}

	byTable := map[graph.Name][]metadata.Dependent{}
	for _, d := range found {
		if d.Kind == sql.ForeignKey && d.Columns == nil {
			d.Columns = []string{"*"}
			if key := keys[d.table]; key != nil {
				d.Columns = key
			}
		}
		if d.Kind == sql.Trigger {
			d.Columns = slices.Concat(d.Columns, rowFields[d.function])
		}
		if d.Kind != sql.PrimaryKey && (d.Kind != sql.Trigger || len(d.Columns) > 0) {
			byTable[d.table] = withDependent(byTable[d.table], d.Dependent, s.catalog.declared[d.table])
		}
	}
	for _, n := range slices.SortedFunc(maps.Keys(byTable), graph.Name.Compare) {
		t := metadata.DataStore{Ref: refOf(n), Reporter: metadata.FilesReporter + s.reporter(), Dependents: byTable[n]}
		s.listing.Items = append(s.listing.Items, ingest.Item{Where: t.Dependents[0].File, Body: t.Message()})
	}
}

// withDependent adds an object to those of a table, or its columns to those that it has there. If the table is
// declared, the other words in an expression are left out.
func withDependent(list []metadata.Dependent, d metadata.Dependent, declared *table) []metadata.Dependent {
	columns := slices.Clone(d.Columns)
	if declared != nil && slices.Contains([]string{sql.Policy, sql.GeneratedColumn, sql.Trigger}, d.Kind) {
		columns = slices.DeleteFunc(columns, func(name string) bool { return !containsFold(declared.names(), name) })
	}
	at := slices.IndexFunc(list, func(o metadata.Dependent) bool { return o.Kind == d.Kind && o.Name == d.Name })
	if at < 0 {
		d.Columns = nil
		at, list = len(list), append(list, d)
	}
	list[at].Columns = appendMissing(list[at].Columns, columns)
	return list
}

// djangoModels returns the models whose tables other files show, or the settings locate.
func (s *scanner) djangoModels() (all []dependent) {
	files := map[string]string{}
	for _, file := range s.all.Paths {
		if translation.MayHaveModels(file) {
			files[file], _, _ = s.all.text(file) // recognize has reported one that can't be read
		}
	}
	if len(files) == 0 {
		return nil
	}
	known := map[string][]graph.Name{}
	for n := range s.tables() {
		last := strings.ToLower(n.Name[strings.LastIndexByte(n.Name, '.')+1:])
		known[last] = append(known[last], n)
	}
	for _, m := range translation.Models(files, s.dialect) {
		tables := known[strings.ToLower(m.Table)]
		if configured, ok := s.tableOfModel(m); ok && (len(tables) != 1 || m.Schema != "") {
			tables = []graph.Name{configured}
		}
		for _, table := range tables {
			d := metadata.Dependent{Kind: "MODEL", Name: m.Name, Columns: m.Columns, File: m.File}
			all = append(all, dependent{Dependent: d, table: table})
		}
	}
	return all
}

// tableOfModel returns the table of a model in the database that the settings name, or false if they name none.
func (s *scanner) tableOfModel(m translation.Model) (graph.Name, bool) {
	rule := s.settings.of(m.File)
	namespace := mainNamespace(rule.Namespaces)
	if namespace == "" {
		return graph.Name{}, false
	}
	at := databaseAt(namespace)
	step := task.Step{File: m.File, Dialect: cmp.Or(dialectAt(namespace), s.dialect)}
	step.Database = task.Database{Namespace: at.Namespace, Schema: inDatabase(at, rule.Schema)}
	step.SQL = "SELECT 1 FROM " + strings.TrimPrefix(m.Schema+"."+m.Table, ".")
	_, _, derived := analyzeStep(&step, s.name, nil)
	if derived == nil || len(derived.Reads) != 1 {
		return graph.Name{}, false
	}
	return derived.Reads[0].Name, true
}
