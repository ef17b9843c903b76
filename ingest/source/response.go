package source

import (
	"mime"
	"net/http"

	"headwater/ingest"
	"headwater/ingest/internal/otlp"
)

// An ErrorResponse is the body of a response to a request that failed.
type ErrorResponse struct {
	Error string `json:"error"`
	// Path is the JSON path of the error, Offset its position in bytes.
	Path   string `json:"path,omitempty"`
	Offset int64  `json:"offset,omitempty"`
	// Receipt is set if the events were accepted, but are not applied yet.
	Receipt string `json:"receipt,omitempty"`
}

// Send answers a request with the error, in JSON. An exporter of traces gets the Status that OTLP prescribes, in the
// encoding of its request.
func (e ErrorResponse) Send(w http.ResponseWriter, r *http.Request, status int) {
	mediaType, _, _ := mime.ParseMediaType(r.Header.Get("Content-Type"))
	switch {
	case r.URL.Path != otlp.TracesPath:
		writeJSON(w, status, e)
	case mediaType == otlp.Protobuf:
		w.Header().Set("Content-Type", otlp.Protobuf)
		w.WriteHeader(status)
		_, _ = w.Write(otlp.Status(e.Error)) // the client may be gone
	default:
		// Senders of trace logs read the usual fields, and exporters ignore them.
		writeJSON(w, status, struct {
			ErrorResponse
			Message string `json:"message"`
		}{e, e.Error})
	}
}

// A Warning describes a part of an accepted event that was ignored.
type Warning struct {
	Path   string `json:"path"`
	Reason string `json:"reason"`
}

// An EventResponse is the body of the response to an accepted event, or to a deletion.
type EventResponse struct {
	Receipt  string    `json:"receipt"`
	Warnings []Warning `json:"warnings,omitempty"`
}

// A BatchResponse is the body of the response to a batch. It has the format that OpenLineage defines
// (spec/OpenLineage.yml, /lineage/batch), extended by the receipt and warnings.
type BatchResponse struct {
	Status  string       `json:"status"`
	Summary BatchSummary `json:"summary"`
	// Failed and Warnings list at most 1,000 elements each.
	Failed  []FailedEvent `json:"failed_events"`
	Receipt string        `json:"receipt,omitempty"`
	// Error is set if the whole batch was rejected.
	Error    string         `json:"error,omitempty"`
	Warnings []BatchWarning `json:"warnings,omitempty"`
}

// A BatchSummary counts the events of a batch.
type BatchSummary struct {
	Received     int `json:"received"`
	Successful   int `json:"successful"`
	Failed       int `json:"failed"`
	Retriable    int `json:"retriable"`
	NonRetriable int `json:"non_retriable"`
}

// A FailedEvent is an event of a batch that was rejected.
type FailedEvent struct {
	Index     int    `json:"index"`
	Reason    string `json:"reason"`
	Retriable bool   `json:"retriable"`
}

// A BatchWarning is a Warning for the event with the given index in the batch.
type BatchWarning struct {
	Index int `json:"index"`
	Warning
}

// add adds what has become of a message, and the receipt of its batch.
func (a *BatchResponse) add(index int, d ingest.Decoded, receipt ingest.Receipt) {
	if a.Summary.Received++; d.Fatal() {
		if a.Summary.Failed++; len(a.Failed) < maxListed {
			a.Failed = append(a.Failed, FailedEvent{Index: index, Reason: d.Rejected[0].Error()})
		}
		return
	}
	a.Summary.Successful, a.Receipt = a.Summary.Successful+1, receipt.String()
	for _, x := range d.Rejected[:min(len(d.Rejected), maxListed-len(a.Warnings))] {
		a.Warnings = append(a.Warnings, BatchWarning{index, Warning{Path: x.Path, Reason: x.Reason}})
	}
}

// write answers a request.
func (a *BatchResponse) write(w http.ResponseWriter) {
	a.Status, a.Summary.NonRetriable, a.Failed = "success", a.Summary.Failed, append([]FailedEvent{}, a.Failed...)
	status := http.StatusOK
	switch {
	case a.Summary.Failed > 0 && a.Summary.Successful == 0:
		a.Status, status = "failure", http.StatusBadRequest
	case a.Summary.Failed > 0:
		a.Status = "partial_success"
	}
	writeJSON(w, status, a)
}
