package derive

import (
	"strings"

	"headwater/graph"
	"headwater/ingest/naming"
	"headwater/ingest/sql"
)

// Replaces returns the data stores that the SQL of a content certainly creates: nothing that had their name before is left.
func (d *Deriver) Replaces(subject graph.Name, c *graph.Content) (replaced []graph.Name) {
	a, names := d.Analyze(subject, c, nil)
	for _, o := range a.Outcomes() {
		if n, ok := names.dataStore(o.Table); ok && o.Replaces {
			replaced = append(replaced, n)
		}
	}
	return replaced
}

// Outcome returns what a script leaves of a data store, without its lineage, or false if the table is none.
func (x *Names) Outcome(o sql.Outcome) (d graph.Dataset, ok bool) {
	// A new name can't be found in the graph, but the old one shows where the SQL has run.
	if len(x.reported) == 0 && x.neighbor.IsZero() && o.From != nil && len(o.From.Parts) > 1 {
		if from, isFound := x.dataStore(o.From); isFound {
			x.neighbor = from
		}
	}
	d.Name, ok = x.dataStore(o.Table)
	isShard := o.Verb == "DROP" && isSharded(d.Name)
	if !ok || isShard || o.Verb == "COMMENT" {
		return graph.Dataset{}, false
	}
	if from, ok := x.dataStore(o.From); ok {
		from.Namespace = d.Name.Namespace // a table of the same name on another server is not the one
		d.RenamedFrom = from
	}
	if o.Verb != "ALTER" && (o.Verb != "RENAME" || !d.RenamedFrom.IsZero()) {
		d.Lifecycle = o.Verb
	}
	for i, c := range o.Columns {
		field := graph.Field{Path: c.Name, Type: c.Type, Description: c.Comment, Ordinal: i + 1}
		d.Facts.Columns = append(d.Facts.Columns, field)
	}
	return d, true
}

// Folder returns the alias that makes the folder of a table another name of it, or nil if the location is unknown.
func Folder(table graph.Name, location string) []graph.Alias {
	if !strings.Contains(location, "://") || strings.Contains(location, "$") {
		return nil
	}
	folder := graph.Name{Kind: graph.DataStoreKind, Region: table.Region}
	folder.Namespace, folder.Name = naming.Location(location)
	return []graph.Alias{{From: folder, To: table}}
}

// addOutcomes adds the tables that a script writes or changes, with their lifecycles and the schemas that it declares.
func (m *contentBuilder) addOutcomes() {
	for _, o := range m.analysis.Outcomes() {
		d, ok := m.names.Outcome(o)
		alters := m.names.alters && o.AltersColumns && !o.IsCreated
		if !ok || o.Verb == "ALTER" && !alters && len(o.RenamedColumns) == 0 {
			continue
		}
		w := m.write(d.Name)
		w.Lifecycle, w.RenamedFrom = d.Lifecycle, d.RenamedFrom

		if alters {
			w.Facts.Columns, w.Facts.Deleted = d.Facts.Columns, []string{graph.FactAltered}
			if o.From == nil {
				w.Lifecycle = graph.LifecycleAlter
			}
		}
		if o.IsCreated && len(o.Columns) > 0 {
			if m.declared == nil {
				m.declared = map[graph.Name]bool{}
			}
			w.Facts.Columns, m.declared[d.Name] = d.Facts.Columns, true
		}

		// The values of a renamed column, and so their tags, are those of the old name.
		for _, names := range o.RenamedColumns {
			from := []graph.Source{{Name: d.Name.Of(names[1]), Kinds: graph.Identity}}
			w.Lineage.Columns = append(w.Lineage.Columns, graph.ColumnLineage{Column: names[0], Inputs: from})
		}
	}
}
