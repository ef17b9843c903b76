package pull

import (
	"context"
	"strings"

	"headwater/ingest"
	"headwater/ingest/dbcatalog"
	"headwater/ingest/querylog"
)

// historySuffix makes the name of the source of a database's queries from that of its catalog.
const historySuffix = " (queries)"

// OpenHistory returns the source of the queries that the database of a source keeps, or nil if it has none. Its records go to accept,
// and its listings have only their problems and the cursor. If both are polled, it is first read after the catalog, whose schemas
// the queries need.
func (accept AcceptLog) OpenHistory(catalog *Source, c Config) *Source {
	u, err := parseURL(strings.TrimPrefix(c.From, "jdbc:"))
	if err != nil || catalog.Kind != Database || !dbcatalog.HasHistory(c.From) {
		return nil
	}
	read := func(ctx context.Context, cursor string) Update {
		from, err := c.withSecret(*u)
		if err != nil {
			return Update{Err: err}
		}
		var missing []ingest.Problem
		result := accept.inBatches(ctx, func(emit func(querylog.Record) error) (string, error) {
			return dbcatalog.ReadHistory(ctx, from.String(), c.databaseOptions(), cursor, func(r querylog.Record) error {
				if r.Fault == "" {
					return emit(r)
				}
				missing = append(missing, ingest.Problem{Reason: r.Fault, Detail: r.Detail})
				return nil
			})
		})
		result.Partial, result.Problems = missing != nil, append(missing, result.Problems...)
		return result
	}
	return &Source{Name: catalog.Name + historySuffix, Kind: AuditLog, read: read, after: catalog.polled}
}

// inBatches passes on the records that a function reads, and returns the update with their problems and its cursor.
func (accept AcceptLog) inBatches(ctx context.Context, read func(emit func(querylog.Record) error) (cursor string, err error)) (result Update) {
	var batch []querylog.Record
	flush := func() error {
		if len(batch) == 0 {
			return nil
		}
		problems, err := accept(ctx, batch)
		result.Problems, batch = append(result.Problems, problems[:min(len(problems), maxProblems-len(result.Problems))]...), batch[:0]
		return err
	}
	cursor, err := read(func(r querylog.Record) error {
		if batch = append(batch, r); len(batch) < logBatch {
			return nil
		}
		return flush()
	})
	if err == nil {
		err = flush()
	}
	if result.Err = err; err == nil {
		result.Cursor = cursor
	}
	return result
}
