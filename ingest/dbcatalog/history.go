package dbcatalog

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"math"
	"net/url"
	"strconv"
	"strings"
	"time"

	"headwater/ingest/internal/httpsql"
	"headwater/ingest/naming"
	"headwater/ingest/querylog"
	"headwater/ingest/redact"
	"headwater/internal/problem"
)

// historyReaders read the logs that an engine keeps, by the scheme of its URL.
var historyReaders = map[string]func(context.Context, *url.URL, *catalog, *reading) error{
	"clickhouse": readClickHouseHistory, "snowflake": readSnowflakeHistory, "bigquery": readBigQueryHistory, "databricks": readDatabricksHistory,
}

const (
	// The options of a URL that say how far back queries are read, whether the engine's own lineage is, and what its unit of cost costs.
	historyOption, lineageOption, priceOption = "history", "lineage", "price"

	defaultHistoryDays = 7
	maxHistoryDays     = 365
	// historyPage is how many rows of a log are asked for at a time.
	historyPage = 20_000
	// cursorVersion is a key of each cursor. One without it starts over, so that package audit corrects its reports of the queries.
	cursorVersion = "version 2"
)

// historyOf returns how far back the queries of a URL are read, or 0 if they are not.
func historyOf(u *url.URL) (time.Duration, error) {
	days := defaultHistoryDays
	if text := u.Query().Get(historyOption); text != "" {
		var err error
		if days, err = strconv.Atoi(strings.TrimSuffix(text, "d")); err != nil || days < 0 || days > maxHistoryDays {
			return 0, fmt.Errorf("the option history must be a number of days from 0 to %d, such as 30d", maxHistoryDays)
		}
	}
	return time.Duration(days) * 24 * time.Hour, nil
}

// priceOf returns the price in a URL, or else a usual one.
func priceOf(u *url.URL, usual float64) (float64, error) {
	if !u.Query().Has(priceOption) {
		return usual, nil
	}
	price, err := strconv.ParseFloat(u.Query().Get(priceOption), 64)
	if err != nil || price < 0 || math.IsNaN(price) || math.IsInf(price, 0) {
		return 0, errors.New("the option price must be a number such as 2.5, or 0 for no costs")
	}
	return price, nil
}

// HasHistory reports whether [ReadHistory] reads the queries of the database at a URL.
func HasHistory(url string) bool {
	u, err := parseURL(url)
	if err != nil || historyReaders[u.Scheme] == nil {
		return false
	}
	period, _ := historyOf(u) // Scan reports an invalid one
	return period > 0
}

// ReadHistory calls emit with the queries that a database has run since a cursor, which is empty at first, and returns the next
// cursor. The queries of the last moments may come again in the next call. A record with a fault says why one of several logs is
// missing; the next call begins that where this one did. Errors do not contain the password.
func ReadHistory(ctx context.Context, url string, o Options, cursor string, emit func(querylog.Record) error) (string, error) {
	if !HasHistory(url) {
		return "", errors.New("the queries of this database can't be read")
	}
	u, _ := parseURL(url) // HasHistory has checked both
	period, _ := historyOf(u)
	r := &reading{now: time.Now(), period: period, emit: emit}
	if json.Unmarshal([]byte(cursor), &r.cursors) != nil || r.cursors[cursorVersion].IsZero() {
		r.cursors = map[string]time.Time{cursorVersion: r.now.UTC()}
	}
	c := &catalog{patterns: o.Schemas}
	c.namespace, _ = naming.Namespace(redact.Address(o.Namespace))
	if err := historyReaders[u.Scheme](ctx, u, c, r); err != nil {
		return "", fmt.Errorf("%s://%s%s: read the queries: %w", u.Scheme, u.Host, u.Path, err)
	}
	next, err := json.Marshal(r.cursors)
	return string(next), err
}

// A reading is one of all logs of an engine.
type reading struct {
	// now is when it has begun. period is how far back it goes in a log without a cursor.
	now    time.Time
	period time.Duration
	// cursors has the time from which each log is to be read, by its name.
	cursors map[string]time.Time
	emit    func(querylog.Record) error
}

// An engineLog is a table in which an engine records what has run.
type engineLog struct {
	name string
	// lag is after how long a row is there for certain.
	lag time.Duration
	// mayStall is set if no lag is promised. It then counts from the newest row, and not from now.
	mayStall bool
	// page returns the statement for at most historyPage rows after a time and an ID, which is a literal. They are in this order, and
	// begin with the microseconds of the one and with the other.
	page    func(after time.Time, id string) string
	columns int
	// queryOf returns the query in a row, or nil to skip that.
	queryOf func(row []string) *querylog.Query
}

// read passes on the new rows of a log. It does so once a page is complete, since servers do not wait long for a reader.
func (r *reading) read(ctx context.Context, e *engine, log engineLog) error {
	if r.cursors[log.name].IsZero() {
		r.cursors[log.name] = r.now.Add(-r.period).UTC()
	}
	after, id := r.cursors[log.name], ""
	for {
		rows, err := e.rows(ctx, log.page(after, httpsql.QuoteEscaped(id)), log.columns)
		isCut := errors.Is(err, httpsql.ErrCut) && len(rows) > 0
		if err != nil && !isCut {
			return err
		}
		for _, row := range rows {
			if after, id = timeOf(row[0]), row[1]; after.Unix() <= 0 {
				return fmt.Errorf("the query %s has no time", id)
			}
			if q := log.queryOf(row); q != nil {
				if err := r.emit(querylog.Record{Query: q}); err != nil {
					return err
				}
			}
		}
		if len(rows) < historyPage && !isCut {
			break
		}
	}
	reached := r.now
	if log.mayStall && after.Before(reached) {
		reached = after
	}
	if settled := reached.Add(-log.lag); settled.After(r.cursors[log.name]) {
		r.cursors[log.name] = settled.UTC()
	}
	return nil
}

// fault reports that a part of the history is missing.
func (r *reading) fault(why problem.Value) error {
	return r.emit(querylog.Record{Fault: why.String(), Detail: why})
}

// readBeside is read for a log that the others do not need. If its statement fails, that is a fault, with some advice for a refusal.
func (r *reading) readBeside(ctx context.Context, e *engine, log engineLog, advice string) error {
	err := r.read(ctx, e, log)
	if httpsql.IsRefusal(err) {
		return r.fault(problem.HistoryNotRead.New(log.name, problem.Both.New(err, advice)))
	}
	if err != nil && errors.Is(err, e.failure) {
		return r.fault(problem.HistoryNotRead.New(log.name, err))
	}
	return err
}

// timeOf returns the time for a number of microseconds, or the beginning of 1970 for another text.
func timeOf(microseconds string) time.Time {
	n, _ := strconv.ParseInt(microseconds, 10, 64)
	return time.UnixMicro(n).UTC()
}

// numberOf returns the number in a text, or 0.
func numberOf(text string) float64 {
	n, _ := strconv.ParseFloat(text, 64)
	return n
}
