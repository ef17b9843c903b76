package audit

import (
	"encoding/json"
	"slices"
	"strings"
	"time"

	"headwater/graph"
	"headwater/ingest"
	"headwater/ingest/redact"
	"headwater/ingest/usage"
	"headwater/internal/arrival"
)

// count records what a query has read: what its statements show, what the database adds, and what is behind views.
func (t *turn) count(e *execution, reads []read, c *catalog) {
	views := t.materializedViews(e, c)
	for _, name := range slices.Concat(e.Reads, views) {
		if table, ok := t.reportedTable(e, name); ok && !slices.ContainsFunc(reads, func(r read) bool { return r.table.ID() == table.ID() }) {
			reads = append(reads, read{table: table, partial: true})
		}
	}
	if e.Arrival != arrival.New {
		t.replayReads(e, reads, c)
		return
	}
	counted := t.isCounted(e)
	kept := !e.Time.Before(usage.FirstDay(t.now, t.options.Retention.Reads))
	if counted {
		usage.Cover(t.state, e.Namespace, e.Time)
		for _, name := range views {
			if view, ok := t.reportedTable(e, name); ok {
				usage.RecordView(t.state, view, e.Time)
			}
		}
	} else if len(reads) > 0 {
		t.warn("time", tooOld)
	}
	var statement string
	for _, r := range t.resolve(reads, c) {
		r.Time, r.User = e.Time.Truncate(time.Microsecond), e.User
		if counted && usage.Record(t.state, &r.Read) && r.needsNode && c.err == nil {
			t.result.Deltas = append(t.result.Deltas, readDelta(r.Table))
		}
		if kept && (len(r.Tags) > 0 || t.options.Tags.MatchAll()) { // a table may get its tag later
			if statement == "" {
				statement = redact.SQL(e.Statement)
			}
			r.Statement = statement
			usage.Keep(t.state, r.Read, e.Hash)
		}
	}
}

// materializedViews returns the names of those that have answered a query. StarRocks logs them without their
// database, which need not be that of the query.
func (t *turn) materializedViews(e *execution, c *catalog) []string {
	names := slices.Clone(e.MaterializedViews)
	for i, name := range names {
		if strings.Contains(name, ".") {
			continue
		}
		view, ok := t.reportedTable(e, name)
		if !strings.Contains(view.Name, ".") {
			view.Name = "default." + view.Name // the query has no database
		}
		if ok && !c.table(view).known {
			if other := c.inOtherSchema(c.table(view), 2); other.known {
				names[i] = other.name.Name
			}
		}
	}
	return names
}

// isCounted reports whether a query is recent enough for counts.
func (t *turn) isCounted(e *execution) bool {
	return !e.Time.Before(usage.FirstDay(t.now, t.options.Retention.Counts))
}

// A resolvedRead is a read of a table by the name of its node, if that is known.
type resolvedRead struct {
	usage.Read
	needsNode bool
}

// resolve returns one read for each table, with those behind views.
func (t *turn) resolve(reads []read, c *catalog) []resolvedRead {
	resolved, tables := t.resolveNamed(reads, c)
	for _, view := range tables {
		for _, behind := range t.behind(view, c, maxViewDepth) {
			resolved = t.withRead(resolved, behind, read{partial: true}, view.name.Name)
		}
	}
	return resolved
}

// withRead adds a read of a table to a list that has each table once.
func (t *turn) withRead(resolved []resolvedRead, of *table, r read, through string) []resolvedRead {
	i := slices.IndexFunc(resolved, func(other resolvedRead) bool { return other.Table == of.name })
	if i < 0 {
		first := usage.Read{Table: of.name, Columns: r.columns, Partial: r.partial, Tags: t.keptTags(of), Through: through}
		return append(resolved, resolvedRead{first, !of.known && !r.unknown})
	}
	same := &resolved[i]
	same.Columns, same.Partial = slices.Compact(slices.Sorted(slices.Values(slices.Concat(same.Columns, r.columns)))), same.Partial || r.partial
	return resolved
}

// resolveNamed returns one read for each table that a statement names, and these tables.
func (t *turn) resolveNamed(reads []read, c *catalog) (resolved []resolvedRead, tables []*table) {
	for _, r := range reads {
		if !t.options.Temporary(r.table) {
			of, through := c.table(r.table), ""
			if !r.namesake.IsZero() {
				of, through = c.table(r.namesake), "a guessed schema"
			} else if r.searched && !of.known {
				if of = c.inOtherSchema(of, 3); of.known {
					through = "a guessed schema"
				}
			}
			resolved, tables = t.withRead(resolved, of, r, through), append(tables, of)
		}
	}
	return resolved, tables
}

// maxViewDepth is through how many new views a read is followed.
const maxViewDepth = 5

func (t *turn) viewKey(name graph.Name) string {
	return ingest.DayKey(viewPrefix, t.now) + name.Namespace + "\x00" + strings.ToLower(name.Name)
}

// rememberView records the tables behind a view that a statement makes, as the next one may read it before the graph has it.
func (t *turn) rememberView(s *statement) {
	if s.mode == "VIEW" && len(s.viewed) > 0 {
		value, _ := json.Marshal(s.viewed) // names can be encoded
		t.state.Set(t.viewKey(s.writes[0]), value)
	}
}

// behind returns the tables that a view stands on, or nothing for a table.
func (t *turn) behind(view *table, c *catalog, depth int) []*table {
	var names []graph.Name
	if view.known || depth == 0 || json.Unmarshal(t.state.Get(t.viewKey(view.name)), &names) != nil {
		return view.behind
	}
	var tables []*table
	for _, name := range names {
		tables = append(append(tables, c.table(name)), t.behind(c.table(name), c, depth-1)...)
	}
	return tables
}
