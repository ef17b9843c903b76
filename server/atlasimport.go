package server

import (
	"bufio"
	"context"
	"errors"
	"fmt"
	"net/http"
	"time"

	"headwater/access"
	"headwater/gateway/atlasapi"
	"headwater/graph"
	"headwater/ingest"
	"headwater/ingest/atlas/export"
	"headwater/ingest/redact"
)

const atlasImportPath = atlasapi.Prefix + "admin/import"

const (
	// maxImport is the maximum size of an archive in bytes.
	maxImport = 16 << 30
	// importBatch and importBatchBytes limit the messages that are appended together.
	importBatch, importBatchBytes = 500, 2 << 20
	// importPatience is how long a batch waits while the region is overloaded.
	importPatience = time.Minute
	// maxImportFaults is how many faults, and how many warnings, a response lists.
	maxImportFaults = 100
)

// An atlasImport loads the export archive of Atlas in the body of a request. It answers once queries see the entities.
type atlasImport struct {
	region *Region
	// turn lets one import run at a time, as each takes memory and a temporary folder.
	turn chan struct{}
}

// An importResult is the body of the response. operationStatus is SUCCESS, PARTIAL_SUCCESS or FAIL, as in Atlas.
type importResult struct {
	Status   string   `json:"operationStatus"`
	Accepted int      `json:"accepted"`
	Failed   int      `json:"failed"`
	Faults   []string `json:"faults,omitempty"`
	Warned   int      `json:"warned"`
	Warnings []string `json:"warnings,omitempty"`
	Receipt  string   `json:"receipt,omitempty"`
}

func (h *atlasImport) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	body := bufio.NewReader(http.MaxBytesReader(w, r.Body, maxImport))
	if r.URL.RawQuery != "" || !export.IsArchive(body) {
		atlasapi.WriteError(w, http.StatusBadRequest, "send the zip file as the body, with Content-Type: application/zip and no parameters")
		return
	}
	select {
	case h.turn <- struct{}{}:
		defer func() { <-h.turn }()
	default:
		atlasapi.WriteError(w, http.StatusConflict, "another import is running; try again when it has finished")
		return
	}
	ctx, load := r.Context(), importer{region: h.region}
	err := export.Read(ctx, body, export.Receiver{
		Message: func(entry string, body []byte) error { return load.add(ctx, entry, body) },
		Fault:   func(reason string) error { load.fault(reason); return nil },
	})
	if err == nil {
		err = load.flush(ctx)
	}
	if err == nil && load.receipt.Region != "" {
		load.result.Receipt, err = load.receipt.String(), h.region.Node.WaitApplied(ctx, load.receipt)
	}
	if err != nil {
		atlasapi.WriteError(w, importStatus(err), fmt.Sprintf("the import has stopped after %d entities: %v", load.result.Accepted, err))
		return
	}
	if load.result.Accepted+load.result.Failed == 0 {
		load.fault("the archive has no entities")
	}
	status := http.StatusOK
	if load.result.Status = "SUCCESS"; load.result.Failed > 0 {
		if status, load.result.Status = http.StatusUnprocessableEntity, "PARTIAL_SUCCESS"; load.result.Accepted == 0 {
			load.result.Status = "FAIL"
		}
	}
	writeJSON(w, status, load.result)
}

func importStatus(err error) int {
	switch _, tooLarge := errors.AsType[*http.MaxBytesError](err); {
	case tooLarge:
		return http.StatusRequestEntityTooLarge
	case errors.Is(err, access.ErrForbidden):
		return http.StatusForbidden
	case errors.Is(err, graph.ErrUnavailable):
		return http.StatusServiceUnavailable
	}
	return http.StatusInternalServerError
}

// An importer appends the messages of one archive in batches.
type importer struct {
	region  *Region
	result  importResult
	receipt ingest.Receipt
	// batch has the messages that are not appended yet, entries their names in the archive, and size their bytes.
	batch   []ingest.Decoded
	entries []string
	size    int
}

func (l *importer) add(ctx context.Context, entry string, body []byte) error {
	l.batch, l.entries = append(l.batch, l.region.intake.Decode(ctx, body, time.Now())), append(l.entries, entry)
	if l.size += len(body); len(l.batch) < importBatch && l.size < importBatchBytes {
		return nil
	}
	return l.flush(ctx)
}

func (l *importer) fault(reason string) {
	if l.result.Failed++; len(l.result.Faults) < maxImportFaults {
		l.result.Faults = append(l.result.Faults, redact.Text(reason))
	}
}

func (l *importer) flush(ctx context.Context) error {
	receipt, err := l.region.intake.Accept(ctx, l.batch)
	for began := time.Now(); errors.Is(err, ingest.ErrOverloaded) && time.Since(began) < importPatience; {
		select {
		case <-time.After(100 * time.Millisecond):
		case <-ctx.Done():
			return ctx.Err()
		}
		receipt, err = l.region.intake.Accept(ctx, l.batch)
	}
	if err != nil {
		return err
	}
	if receipt.Region != "" {
		l.receipt = receipt
	}
	for i, d := range l.batch {
		if d.Fatal() {
			l.fault(l.entries[i] + ": " + d.Rejected[0].Reason)
			continue
		}
		l.result.Accepted++
		for _, part := range d.Rejected {
			if l.result.Warned++; len(l.result.Warnings) < maxImportFaults {
				l.result.Warnings = append(l.result.Warnings, redact.Text(l.entries[i]+": "+part.Reason))
			}
		}
	}
	l.batch, l.entries, l.size = nil, nil, 0
	return nil
}
