package source

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"strings"
	"time"

	"headwater/ingest"
)

// A waitFor is a value of the parameter wait: what a request waits for once its events are durable.
type waitFor string

const (
	waitNothing waitFor = ""
	waitApplied waitFor = "applied"
	waitSettled waitFor = "settled"
)

// maxWait is how long a request with events waits at most.
const maxWait = 30 * time.Second

var errWaitParameter = errors.New(`the parameter wait must be "applied" or "settled"`)

// waitRequested returns the parameter wait of a request.
func waitRequested(r *http.Request) (waitFor, error) {
	values := r.URL.Query()["wait"]
	if len(values) == 0 {
		return waitNothing, nil
	}
	if wait := waitFor(values[0]); len(values) == 1 && (wait == waitApplied || wait == waitSettled) {
		return wait, nil
	}
	return waitNothing, fmt.Errorf("wait=%s: %w", strings.Join(values, ","), errWaitParameter)
}

// waitQuery returns the query of a URL that makes a server wait as the options ask, or an empty string.
func (o *LoadOptions) waitQuery() string {
	switch {
	case o.Settled:
		return "?wait=" + string(waitSettled)
	case o.Wait:
		return "?wait=" + string(waitApplied)
	}
	return ""
}

// A notAppliedError is returned if events were accepted, but not applied or settled in time.
type notAppliedError struct {
	receipt ingest.Receipt
	error
}

func (e *notAppliedError) Unwrap() error { return e.error }

// A settlingSink draws conclusions from events after it has applied them, as a region does. For any other sink, events
// are settled once they are applied.
type settlingSink interface {
	WaitDerived(context.Context, ingest.Receipt) error
	WaitExamined(context.Context)
	WaitSettled(context.Context, ingest.Receipt) error
}

// append is Accept for a request, which may ask to wait for the events.
func (h *HTTP) append(r *http.Request, wait waitFor, decoded []ingest.Decoded) (ingest.Receipt, error) {
	receipt, err := h.Accept(r.Context(), decoded)
	if err != nil || wait == waitNothing || receipt.Region == "" {
		return receipt, err
	}
	ctx, cancel := context.WithTimeout(r.Context(), maxWait)
	defer cancel()
	if err := h.wait(ctx, wait, receipt); err != nil {
		return receipt, &notAppliedError{receipt, err}
	}
	return receipt, nil
}

// wait waits for the events up to a receipt. Those that need only be applied get a moment to settle, too.
func (h *HTTP) wait(ctx context.Context, wait waitFor, receipt ingest.Receipt) error {
	sink, settles := h.options.Sink.(settlingSink)
	if settles && wait == waitSettled {
		return sink.WaitSettled(ctx, receipt)
	}
	err := h.options.Sink.WaitApplied(ctx, receipt)
	if settles && err == nil {
		sink.WaitExamined(ctx)
	}
	return err
}

// waitForListing is wait for a listing. That counts as applied only with the lineage that has to be derived again.
func (h *HTTP) waitForListing(ctx context.Context, wait waitFor, receipt ingest.Receipt) error {
	if sink, settles := h.options.Sink.(settlingSink); settles {
		if err := sink.WaitDerived(ctx, receipt); err != nil {
			return err
		}
	}
	return h.wait(ctx, wait, receipt)
}
