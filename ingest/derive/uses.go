package derive

import (
	"context"
	"slices"
	"strings"
	"time"

	"headwater/graph"
	"headwater/ingest/sql"
	"headwater/internal/identity/dated"
	"headwater/internal/jobs/runuse"
)

// Uses returns what the SQL of one run reads and writes, with the partitions that it names by constants.
func (d *Deriver) Uses(ctx context.Context, subject graph.Name, c *graph.Content, find Find) (uses runuse.Set) {
	a, names, _ := d.analyze(ctx, subject, c, nil, find)

	// A producer that lists both inputs and outputs has named all data stores. Other names are views or temporary.
	listed := len(c.Reads) > 0 && len(c.Writes) > 0
	add := func(to *[]runuse.Use, reported []graph.Dataset, use runuse.Use) {
		i := slices.IndexFunc(reported, func(d graph.Dataset) bool { return isAnyOf(&d, []graph.Name{use.Name}) })
		if i >= 0 {
			use.Name = reported[i].Name
		}
		if i >= 0 || !listed {
			use.Basis = runuse.SQL
			*to = append(*to, use)
		}
	}
	for _, table := range a.Inputs {
		if name, ok := names.dataStore(table); ok {
			add(&uses.Reads, c.Reads, runuse.Use{Name: name, Partitions: partitionsRead(a, table)})
		}
	}
	for _, t := range a.Flows {
		name, ok := names.written(t)
		if ok && len(c.Writable) > 0 {
			_, outside := dated.Outside(c.Writable, &graph.Dataset{Name: name})
			ok = !outside
		}
		if ok {
			partitions := constantPartition(t)
			add(&uses.Writes, c.Writes, runuse.Use{Name: name, Partitions: partitions, Mode: modeOf(a, t)})
		}
	}
	skipped := slices.ContainsFunc(a.Statements, func(s *sql.Statement) bool { return len(s.Warnings) > 0 })
	uses.Partial = !listed && (a.TimedOut || skipped || len(names.Unresolved()) > 0)
	return uses
}

// modeOf returns what a write does to the rows of its table, or of the partition that it names.
func modeOf(a *sql.Analysis, t *sql.Target) runuse.Mode {
	switch t.Mode {
	case "OVERWRITE", "CREATE", "CLONE":
		if !slices.ContainsFunc(t.Partitions, func(b sql.Bound) bool { return !isConstant(b) }) {
			return runuse.Replaces
		}
		if constantPartition(t) != nil {
			return runuse.Adds // it replaces only a part of what the constants name
		}
	case "UPDATE", "DELETE", "MERGE", "INSERT", "COPY":
		// A script that clears a table before it inserts may replace any part of it.
		deletes := func(o *sql.Target) bool {
			return o.Table == t.Table && (o.Mode == "DELETE") != (t.Mode == "DELETE")
		}
		changes := func(c sql.Change) bool { return c.Table == t.Table }
		if !slices.ContainsFunc(a.Targets, deletes) && !slices.ContainsFunc(a.Changes, changes) {
			return runuse.Adds
		}
	}
	return runuse.Unknown
}

func isConstant(b sql.Bound) bool {
	return b.Constant && len(b.Values) > 0 && !strings.ContainsAny(strings.Join(b.Values, ""), "${")
}

// literal returns the value of a constant such as DATE '2026-03-01'.
func literal(text string) string {
	if parts := strings.Split(text, "'"); len(parts) == 3 && parts[2] == "" {
		return parts[1]
	}
	return strings.Trim(text, `"`)
}

// constantPartition returns the partition that a statement writes, without the columns that are dynamic.
func constantPartition(t *sql.Target) []string {
	var parts []string
	for _, b := range t.Partitions {
		if b.Op == "=" && isConstant(b) {
			parts = append(parts, b.Column+"="+literal(b.Values[0]))
		}
	}
	if len(parts) == 0 {
		return nil
	}
	return []string{strings.Join(parts, "/")}
}

// partitionsRead returns the partitions that a script reads of a table, or nil if one scan may read any.
func partitionsRead(a *sql.Analysis, table *sql.Table) (all []string) {
	for _, t := range a.Targets {
		for _, r := range t.Reads {
			if r.Table != table {
				continue
			}
			partitions := partitionsScanned(t, r.Bounds)
			if partitions == nil {
				return nil
			}
			all = append(all, partitions...)
		}
	}
	return all
}

// maxScanned bounds the combinations of the values of several columns. Further columns are left out.
const maxScanned = 1000

// partitionsScanned returns the partitions within the bounds of a scan. Schemas seldom show which columns partition a
// table, so those count that have a usual name or partition the target.
func partitionsScanned(t *sql.Target, bounds []sql.Bound) (partitions []string) {
	var columns []string
	byColumn := map[string][]sql.Bound{}
	for _, b := range bounds {
		column := strings.ToLower(b.Column)
		ofTarget := slices.ContainsFunc(t.Partitions, func(p sql.Bound) bool {
			return strings.EqualFold(p.Column, column)
		})
		if isConstant(b) && (b.Partition || ofTarget || slices.Contains(runuse.DayColumns, column)) {
			if byColumn[column] == nil {
				columns = append(columns, column)
			}
			byColumn[column] = append(byColumn[column], b)
		}
	}
	for _, column := range columns {
		values := valuesWithin(byColumn[column])
		if len(values) == 0 || len(values)*len(partitions) > maxScanned {
			continue
		}
		var longer []string
		for _, value := range values {
			if partitions == nil {
				longer = append(longer, column+"="+value)
			}
			for _, p := range partitions {
				longer = append(longer, p+"/"+column+"="+value)
			}
		}
		partitions = longer
	}
	return partitions
}

// valuesWithin returns the values that the bounds of a column list, or else their range of days, or nil.
func valuesWithin(bounds []sql.Bound) (values []string) {
	day := func(text string, add int) string {
		if t, ok := runuse.ParseDay(literal(text)); ok {
			return t.AddDate(0, 0, add).Format(time.DateOnly)
		}
		return ""
	}
	var from, through string
	for _, b := range bounds {
		switch b.Op {
		case "=", "IN":
			for _, v := range b.Values {
				values = append(values, literal(v))
			}
			return values
		case "BETWEEN":
			from, through = day(b.Values[0], 0), day(b.Values[len(b.Values)-1], 0)
		case ">=":
			from = day(b.Values[0], 0)
		case ">":
			from = day(b.Values[0], 1)
		case "<=":
			through = day(b.Values[0], 0)
		case "<":
			through = day(b.Values[0], -1)
		}
	}
	if from+through == "" {
		return nil
	}
	return []string{from + ".." + through}
}
