package audit

// This file follows the foreign keys, generated columns and policies that logged statements define. Each is listed
// with the table that it is a part of, whose statements end it, and with the tables that it needs. The lists are in a
// facet of these tables. The graph lags behind the log, so the state has the recent ones too.

import (
	"cmp"
	"context"
	"encoding/json"
	"maps"
	"reflect"
	"slices"
	"strconv"
	"strings"
	"time"

	"headwater/graph"
	"headwater/graph/plan"
	"headwater/graph/view"
	"headwater/ingest"
	"headwater/ingest/derive"
	"headwater/ingest/metadata"
	"headwater/ingest/naming"
	"headwater/ingest/sql"
)

// A dependent is a [sql.Dependent] with the names of its tables.
type dependent struct {
	Kind, Name          string
	Owner, Table        graph.Name
	OwnColumns, Columns []string `json:",omitempty"`
	Clause, Definition  string   `json:",omitempty"`
	// Since is the time of the statement that has defined it.
	Since int64 `json:",omitempty"`
}

// A dependentList has the dependents that belong to a table or need it, as of a time.
type dependentList struct {
	Table graph.Name
	Time  int64
	All   []dependent
}

// A dependentsFacet is the value of metadata.LoggedDependentsFacet.
type dependentsFacet struct {
	metadata.LoggedDependents
	Logged dependentList `json:"logged"`
}

func (t *turn) dependentsKey(scope string, n graph.Name, daysAgo int) string {
	return dependentsPrefix + strings.TrimPrefix(t.tableKey(scope, n, daysAgo), tablePrefix)
}

// dependentsOf returns the list of a table.
func (x sessionCatalog) dependentsOf(n graph.Name) (list dependentList) {
	for _, held := range slices.Backward(x.session.Held) {
		if i := slices.IndexFunc(held.Dependents, func(l dependentList) bool { return l.Table == n }); i >= 0 {
			return held.Dependents[i]
		}
	}
	for ago := range recentDays + 1 {
		value := x.state.Get(x.dependentsKey(x.scopeOf(x.query), n, ago))
		if value != nil && json.Unmarshal(value, &list) == nil {
			return list
		}
	}

	// A facet outlasts the retraction of its report.
	var facet dependentsFacet
	c, ctx, isReported := x.graph, context.Background(), false
	ids := []graph.ID{c.table(n).id}
	if c.table(n).known && c.err == nil {
		_, c.err = c.view.Nodes(ctx, ids, view.WantObserved, func(n view.Node) error {
			_ = json.Unmarshal(n.Observed[metadata.LoggedDependentsFacet], &facet) // most tables have none
			return nil
		})
	}
	if facet.Logged.Table == n && c.err == nil {
		_, c.err = c.view.Contributions(ctx, ids, func(v plan.Version) error {
			isOwn := v.Record.Key().AsReported().Origin == graph.LoggedDependentsOrigin
			isReported = isReported || isOwn && v.Content != nil
			return nil
		})
	}
	if !isReported {
		return dependentList{Table: n}
	}
	return facet.Logged
}

// A dependentChange is what one statement does to dependents.
type dependentChange struct {
	added []dependent
	// edits have their tables in owners.
	edits  []sql.DependentEdit
	owners []graph.Name
	// droppedColumns are in lower case, and renamedColumns is as in statement.
	droppedColumns map[graph.Name][]string
	renamedColumns [][2]string
	// newNames has the tables that it changes with their names afterwards, which are zero for those that end.
	newNames map[graph.Name]graph.Name
}

// changeOf returns that of a statement of a time.
func (x sessionCatalog) changeOf(r reading, at int64) dependentChange {
	c := dependentChange{renamedColumns: r.renamedColumns}
	c.droppedColumns, c.newNames = map[graph.Name][]string{}, map[graph.Name]graph.Name{}
	for _, change := range r.changes {
		switch {
		case slices.Contains(r.unknown, change.Name),
			slices.Contains(r.mayExist, change.Name) && len(x.fields(change.Name)) > 0:
			return dependentChange{}
		case !change.RenamedFrom.IsZero() && change.Lifecycle != graph.LifecycleDrop:
			c.newNames[change.RenamedFrom] = change.Name
		case change.Lifecycle == "":
			c.newNames[change.Name] = change.Name
		default: // another table may have taken the name of a renamed one
			former := cmp.Or(change.RenamedFrom, change.Name)
			if _, isRenamed := c.newNames[former]; !isRenamed {
				c.newNames[former] = graph.Name{}
			}
		}
	}
	if !r.hasDependents {
		return c
	}

	// The usual analysis leaves these objects out, since the tables that they name are not used by the statement.
	in := x.query.database()
	subject := graph.Name{Kind: graph.ProcessKind, Region: x.options.Region, Namespace: in.Namespace}
	content := &graph.Content{SQL: r.script, Dialect: in.dialect, Database: in.Database}
	a, names := (&derive.Deriver{Dependents: true}).Analyze(subject, content, nil)
	nameOf := func(table *sql.Table) graph.Name {
		if n, ok := names.DataStore(table); ok && n.Check() == nil {
			return x.scannedAs(n, r)
		}
		return graph.Name{}
	}
	for _, d := range a.Dependents() {
		owner, table := nameOf(d.Owner), nameOf(d.Table)
		if !owner.IsZero() && !table.IsZero() && isFollowed(&d, in.dialect) {
			c.added = append(c.added,
				dependent{d.Kind, d.Name, owner, table, d.OwnColumns, d.Columns, d.Clause, d.Definition, at})
		}
	}
	for _, e := range a.DependentEdits() {
		c.edits, c.owners = append(c.edits, e), append(c.owners, nameOf(e.Owner))
	}
	for _, change := range a.Changes {
		for i := 0; i < len(change.Columns) && change.Verb == "DROP COLUMN"; i++ {
			table := nameOf(change.Table)
			c.droppedColumns[table] = append(c.droppedColumns[table], strings.ToLower(change.Columns[i].Name))
		}
	}
	return c
}

// isFollowed reports whether a logged object needs columns, and its end will be noticed. Outside of PostgreSQL, the
// statement that drops a trigger does not name its table.
func isFollowed(d *sql.Dependent, dialect string) bool {
	return d.Kind != sql.Trigger || dialect == "postgres" && len(d.Columns) > 0
}

// scannedAs returns the table that a name means: its only scanned namesake in the database, if nothing shows that it
// exists itself.
func (x sessionCatalog) scannedAs(n graph.Name, r reading) graph.Name {
	parts := naming.Parts(n.Name)
	_, isRecent := x.recent(n)
	exists := isRecent || r.creates(n) || x.graph.table(n).known
	if exists || len(parts) != fullParts {
		return n
	}
	others := completer{tables: x.scanned(n.Namespace)}
	if found := others.namesakes([]string{parts[0], anyPart, parts[2]}); len(found) == 1 {
		return found[0]
	}
	return n
}

// apply returns what the change leaves of an earlier dependent, or false if that is nothing.
func (c *dependentChange) apply(d dependent) (dependent, bool) {
	for i, e := range c.edits {
		isNamed := c.owners[i] == d.Owner && e.Kind == d.Kind && strings.EqualFold(e.Name, d.Name)
		if isNamed && (e.Clause == "" || e.Clause == d.Clause) {
			d.Name = e.NewName
		}
	}
	follow := func(table *graph.Name, columns *[]string) (exists bool) {
		*columns = slices.Clone(*columns)
		name, isChanged := c.newNames[*table]
		for i, column := range *columns {
			if slices.Contains(c.droppedColumns[*table], strings.ToLower(column)) {
				return false
			}
			for _, pair := range c.renamedColumns {
				if isChanged && strings.EqualFold(pair[1], column) {
					(*columns)[i] = pair[0]
				}
			}
		}
		if isChanged {
			*table = name
		}
		return !table.IsZero()
	}
	exists := d.Name != "" && follow(&d.Owner, &d.OwnColumns) && follow(&d.Table, &d.Columns)
	if exists && d.Kind == sql.GeneratedColumn {
		d.Name = d.OwnColumns[0]
	}
	return d, exists
}

// isOf reports whether two entries are of one object.
func (d *dependent) isOf(o *dependent) bool {
	return d.Owner == o.Owner && [...]string{d.Kind, d.Name, d.Clause} == [...]string{o.Kind, o.Name, o.Clause}
}

func hasDependent(list []dependent, d dependent) bool {
	return slices.ContainsFunc(list, func(o dependent) bool { return reflect.DeepEqual(o, d) })
}

// maxDisorder is by how much a statement may precede the last change of a list, and still count as the next.
const maxDisorder = int64(time.Second)

// reportDependents adds the deltas for the lists that a statement changes, and returns these lists.
func (x sessionCatalog) reportDependents(r reading, at int64) (changed []dependentList) {
	if len(r.changes) == 0 && !r.hasDependents {
		return nil
	}
	c := x.changeOf(r, at)
	own := slices.AppendSeq(slices.Clone(c.owners), maps.Keys(c.newNames))
	own = slices.AppendSeq(own, maps.Keys(c.droppedColumns))
	for _, d := range c.added {
		own = append(own, d.Owner)
	}

	// A late statement has been overtaken by what is listed.
	var before []dependent
	slices.SortFunc(own, graph.Name.Compare)
	for _, table := range slices.DeleteFunc(slices.Compact(own), graph.Name.IsZero) {
		list := x.dependentsOf(table)
		if at < list.Time-maxDisorder {
			return nil
		}
		before = append(before, slices.DeleteFunc(slices.Clone(list.All), func(d dependent) bool {
			return hasDependent(before, d)
		})...)
	}
	after := x.afterChange(&c, before)

	var tables []graph.Name
	for _, d := range slices.Concat(before, after) {
		tables = append(tables, d.Owner, d.Table)
	}
	slices.SortFunc(tables, graph.Name.Compare)
	for _, table := range slices.Compact(tables) {
		old := x.dependentsOf(table)
		list := dependentList{Table: table, Time: max(at, old.Time+1)}
		list.All = slices.DeleteFunc(slices.Clone(old.All), func(d dependent) bool {
			return hasDependent(before, d) && !hasDependent(after, d)
		})
		for _, d := range after {
			if (d.Owner == table || d.Table == table) && !hasDependent(list.All, d) {
				list.All = append(list.All, d)
			}
		}
		if !reflect.DeepEqual(list.All, old.All) {
			changed = append(changed, list)
			x.reportList(old, list)
		}
	}
	return changed
}

// afterChange returns what a change leaves of some dependents, with those that it adds.
func (x sessionCatalog) afterChange(c *dependentChange, before []dependent) (after []dependent) {
	var ended []dependent
	for _, d := range before {
		if next, exists := c.apply(d); exists {
			after = append(after, next)
		} else {
			ended = append(ended, d)
		}
	}
	after = slices.DeleteFunc(after, func(d dependent) bool {
		return slices.ContainsFunc(ended, func(o dependent) bool { return d.isOf(&o) })
	})

	earlier := slices.Clone(after)
	for _, d := range c.added {
		// A key without columns refers to the primary one.
		if d.Kind == sql.ForeignKey && d.Columns == nil {
			d.Columns = []string{"*"}
			for _, key := range slices.Concat(x.dependentsOf(d.Table).All, c.added) {
				if key.Kind == sql.PrimaryKey && key.Table == d.Table {
					d.Columns = key.Columns
				}
			}
		}

		// MySQL numbers the keys of a table, of which the analysis has seen only those of this statement.
		isTaken := func(o dependent) bool { return d.isOf(&o) && d.Definition != o.Definition }
		prefix, _, isNumbered := strings.CutLast(d.Name, "_ibfk_")
		for n := 2; isNumbered && slices.ContainsFunc(earlier, isTaken); n++ {
			d.Name = prefix + "_ibfk_" + strconv.Itoa(n)
		}
		isReplaced := func(o dependent) bool { return d.isOf(&o) && hasDependent(earlier, o) }
		after = append(slices.DeleteFunc(after, isReplaced), d)
	}
	return after
}

// reportList adds the delta for a list that replaces another. A primary key alone needs nothing, and gets none.
func (t *turn) reportList(old, list dependentList) {
	isNeed := func(d dependent) bool { return d.Kind != sql.PrimaryKey }
	d := graph.Delta{Subject: list.Table, Origin: graph.LoggedDependentsOrigin, Time: list.Time}
	switch {
	case slices.ContainsFunc(list.All, isNeed):
		facet := dependentsFacet{list.objects(), list}
		d.Content.Writes = []graph.Dataset{{Name: list.Table}}
		facets := ingest.Marshal(metadata.LoggedDependentsFacet, facet)
		d.Observed = []graph.Observation{{Name: list.Table, Facets: facets}}
	case slices.ContainsFunc(old.All, isNeed):
		d.State = graph.Deleting
	default:
		return
	}
	t.result.Deltas = append(t.result.Deltas, d)
}

// objects returns those that need the table, named as a scan of the database would name them.
func (l *dependentList) objects() metadata.LoggedDependents {
	var objects []metadata.Dependent
	var times []int64
	for _, d := range l.All {
		if d.Table != l.Table || d.Kind == sql.PrimaryKey {
			continue
		}
		d.Name = metadata.DependentName(d.Kind, d.Name, d.Owner)
		at := slices.IndexFunc(objects, func(o metadata.Dependent) bool { return o.Kind == d.Kind && o.Name == d.Name })
		if at < 0 {
			o := metadata.Dependent{Kind: d.Kind, Name: d.Name, Own: d.Owner == d.Table, Definition: d.Definition}
			at, objects, times = len(objects), append(objects, o), append(times, d.Since)
		}
		objects[at].Columns = slices.Compact(slices.Sorted(slices.Values(append(objects[at].Columns, d.Columns...))))
	}
	return metadata.LoggedDependents{DependentList: metadata.DependentList{Objects: objects}, Times: times}
}
