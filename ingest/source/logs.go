package source

import (
	"bufio"
	"bytes"
	"cmp"
	"compress/gzip"
	"context"
	"fmt"
	"io"
	"net/http"
	"strings"
	"time"

	"headwater/graph"
	"headwater/ingest"
	"headwater/ingest/querylog"
	"headwater/internal/budget"
)

// A RecordDecoder decodes a record of a log that was received at a time.
type RecordDecoder func(r *querylog.Record, now time.Time) ingest.Decoded

// LogBatch is how many records of a log are appended at a time.
const LogBatch = 10_000

// Logs returns the handler of POST, with a part of a log, for paths with {format}. The parameters of the URL are querylog.Options.
// In its response, an index is the number of a line.
func (h *HTTP) Logs(decode RecordDecoder) http.Handler {
	return h.WithBody(func(w http.ResponseWriter, r *http.Request, body []byte) {
		wait, err := waitRequested(r)
		o, parameters := querylog.Options{Format: r.PathValue("format")}, r.URL.Query()
		parameters.Del("wait")
		if invalid := o.Set(parameters); err == nil && invalid != nil {
			err = &graph.BadInputError{What: invalid.Error()}
		}
		if err != nil {
			h.writeError(w, r, err)
			return
		}
		var a BatchResponse
		var lines []int
		var decoded []ingest.Decoded
		held := 0 // bytes of the decoded records
		flush := func(wait waitFor) error {
			receipt, err := h.append(r, wait, decoded)
			for i, d := range decoded {
				a.add(lines[i], d, receipt)
			}
			clear(decoded)
			lines, decoded, held = lines[:0], decoded[:0], 0
			return err
		}
		now := time.Now()
		err = querylog.Read(unpacked(body, budget.LogUnpacked), o, func(record querylog.Record) error {
			if len(decoded) == LogBatch || held > maxHeld {
				if err := flush(waitNothing); err != nil {
					return err
				}
			}
			held += recordSize(&record)
			lines, decoded = append(lines, record.Line), append(decoded, decode(&record, now))
			return nil
		})
		if err == nil {
			err = flush(wait)
		}
		if err != nil {
			h.writeError(w, r, err) // sending the log again counts nothing twice
			return
		}
		a.write(w)
	})
}

// maxHeld is the size of records from which on they are appended, even if they are fewer than LogBatch.
const maxHeld = 32 << 20

// recordSize returns about how many bytes the statement and the flows of a record take.
func recordSize(r *querylog.Record) int {
	if r.Query == nil {
		return 0
	}
	const perName = 32
	names := len(r.Query.Reads) + len(r.Query.MaterializedViews)
	for _, f := range r.Query.Flows {
		names += 1 + len(f.From)
	}
	return len(r.Query.Statement) + perName*names
}

// unpacked returns the text of a log. If that is compressed, it has a limit. querylog.Read would unpack any amount, as files need.
func unpacked(body []byte, limit *budget.Limit) io.Reader {
	z, err := gzip.NewReader(bytes.NewReader(body))
	if err != nil {
		return bytes.NewReader(body)
	}
	// A byte order mark, which is skipped, keeps querylog.Read from unpacking a second layer.
	text := bufio.NewReader(limit.Reader(z))
	if head, _ := text.Peek(2); string(head) == "\x1f\x8b" {
		return io.MultiReader(strings.NewReader("\ufeff"), text)
	}
	return text
}

// LogDecoder returns KafkaOptions.Decode for a topic whose messages each have records of a log.
func LogDecoder(o querylog.Options, decode RecordDecoder) func(context.Context, []byte, time.Time) ingest.Decoded {
	return func(_ context.Context, body []byte, now time.Time) (all ingest.Decoded) {
		var records []ingest.Decoded
		held := 0
		if err := querylog.Read(unpacked(body, budget.LogMessage), o, func(record querylog.Record) error {
			records, held = append(records, decode(&record, now)), held+recordSize(&record)
			return cmp.Or(budget.LogMessageRecords.Check(len(records)), budget.Growth.Check(held-2*len(body)))
		}); err != nil {
			return ingest.Reject("$", err.Error())
		}
		all.Resume = func(s ingest.State) (result ingest.Decoded) {
			for _, record := range records {
				d := record.Resumed(s)
				result.Deltas, result.Rejected, result.Valid = append(result.Deltas, d.Deltas...), append(result.Rejected, d.Rejected...), result.Valid || d.Valid
			}
			return result
		}
		return all
	}
}

// logBatchBytes limits a batch of records of a log. The larger it is, the more of its reads are counted with one write.
const logBatchBytes = 8 << 20

// ReadLogs makes a load read its files as logs.
func (load *LoadOptions) ReadLogs(o querylog.Options) {
	load.BatchEvents, load.BatchBytes = LogBatch, logBatchBytes
	load.Split = func(file string, in io.Reader, emit func(RawEvent) error, bad func(*SyntaxError) error) error {
		// The next batch is read while the server works on one, which saves a fifth of the time.
		type item struct {
			RawEvent
			fault string
		}
		items, stop := make(chan item, LogBatch), make(chan struct{})
		defer close(stop)
		var readErr error
		go func() {
			defer close(items)
			readErr = querylog.Read(in, o, func(r querylog.Record) error {
				next := item{RawEvent{Offset: r.Offset, Line: r.Line}, r.Fault}
				if r.Fault == "" {
					next.Body = r.Message()
				}
				select {
				case items <- next:
					return nil
				case <-stop:
					return context.Canceled
				}
			})
		}()
		index := 0
		for next := range items {
			var err error
			if next.Index = index; next.fault != "" {
				err = bad(&SyntaxError{Offset: next.Offset, Line: next.Line, DetectedAt: next.Offset, Reason: next.fault})
			} else {
				index, err = index+1, emit(next.RawEvent)
			}
			if err != nil {
				return err
			}
		}
		if readErr != nil {
			return fmt.Errorf("%s: %w", file, readErr)
		}
		return nil
	}
}
