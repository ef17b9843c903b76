package httpsql

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"time"

	"headwater/internal/retry"
)

// exchange sends a request in JSON, unless that is nil, and decodes the answer whatever its status is. It returns that status, and an
// error if the answer is no JSON or the server refuses the caller.
func (t transport) exchange(ctx context.Context, method, path string, request, answer any, product string) (status int, err error) {
	var body []byte
	if request != nil {
		body, _ = json.Marshal(request) // requests have only strings, numbers and maps of these
	}
	r, err := t.send(ctx, method, path, http.Header{"Content-Type": {"application/json"}, "Accept": {"application/json"}}, string(body))
	if err != nil {
		return 0, err
	}
	defer func() { _ = r.Body.Close() }()
	switch err := decodePage(r.Body, answer); {
	case r.StatusCode == http.StatusUnauthorized, isBusy(r.StatusCode), err != nil && r.StatusCode >= http.StatusMultipleChoices:
		return r.StatusCode, statusError(r, product)
	case err != nil:
		return r.StatusCode, fmt.Errorf("a page of the answer is cut or damaged: %w", errors.Join(err, ctx.Err()))
	}
	return r.StatusCode, nil
}

// abandon asks the server to end a statement whose result is no longer wanted, since its time is billed.
func (t transport) abandon(ctx context.Context, path string) {
	ctx, stop := context.WithTimeout(context.WithoutCancel(ctx), cancelTimeout)
	defer stop()
	_, _ = t.exchange(ctx, http.MethodPost, path, struct{}{}, new(any), "") // otherwise it ends by its own timeout
}

// longestPoll is the longest pause before a running statement is asked for again.
const longestPoll = 2 * time.Second

// await calls poll, with growing pauses, until a statement no longer runs. If its outcome stays unknown, it is abandoned at cancelPath.
func (t transport) await(ctx context.Context, cancelPath string, poll func() (running bool, err error)) (err error) {
	backoff := retry.New(firstPause, longestPoll)
	for running := true; running && err == nil; {
		if backoff.Wait(ctx) {
			running, err = poll()
		} else {
			err = ctx.Err()
		}
	}
	if err != nil && !IsRefusal(err) {
		t.abandon(ctx, cancelPath)
	}
	return err
}

// checkCount returns an error unless all rows of a result have arrived.
func checkCount(got, want int) error {
	if got != want {
		return fmt.Errorf("the answer has %d of %d rows", got, want)
	}
	return nil
}
