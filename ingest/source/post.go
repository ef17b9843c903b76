package source

import (
	"bytes"
	"context"
	"crypto/tls"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"strings"
	"time"

	"headwater/internal/retry"
)

// A permanentError is an error that retrying cannot fix.
type permanentError struct{ error }

func (e permanentError) Unwrap() error { return e.error }

// post sends a body, and retries while the server is down or overloaded.
func (l *loader) post(ctx context.Context, path string, body []byte) (a BatchResponse, status int, err error) {
	deadline := time.Now().Add(l.options.RetryTimeout)
	progress := ""
	for backoff := retry.New(200*time.Millisecond, 5*time.Second); ; {
		var retryAfter time.Duration
		a, status, retryAfter, err = l.postOnce(ctx, path, body)
		var permanent permanentError
		switch {
		case ctx.Err() != nil:
			return a, 0, ctx.Err()
		case errors.As(err, &permanent):
			return a, 0, permanent.error
		case err != nil:
			err = fmt.Errorf("%w; is a server running there? `headwater serve` starts one", err)
		case status == http.StatusUnauthorized:
			return a, 0, errors.New("the server requires a valid token: set HEADWATER_TOKEN or --token-file")
		case status == http.StatusGatewayTimeout && a.Receipt != "" && a.Error != progress:
			// Restart the timeout as long as the server makes progress.
			progress, deadline = a.Error, time.Now().Add(l.options.RetryTimeout)
			err = fmt.Errorf("the server is still applying events: %s", a.Error)
		case status == http.StatusTooManyRequests, status == http.StatusBadGateway,
			status == http.StatusServiceUnavailable, status == http.StatusGatewayTimeout:
			err = fmt.Errorf("the server answered %d: %s", status, a.Error)
		case status == http.StatusBadRequest && strings.HasPrefix(a.Error, "wait="+string(waitSettled)):
			return a, 0, errors.New("the server's release is too old to support --settled; upgrade it")
		default:
			return a, status, nil
		}
		left := time.Until(deadline)
		if left <= 0 {
			return a, 0, err
		}
		if l.options.OnRetry != nil {
			l.options.OnRetry(err, left)
		}
		if !retry.Sleep(ctx, min(max(backoff.Next(), retryAfter), left)) {
			return a, 0, ctx.Err()
		}
	}
}

// requestTimeout limits a single request. It is longer than a server waits for events to be applied.
const requestTimeout = 2 * time.Minute

func (l *loader) postOnce(ctx context.Context, path string, body []byte) (
	a BatchResponse, status int, retryAfter time.Duration, err error,
) {
	ctx, cancel := context.WithTimeout(ctx, l.timeout)
	defer cancel()
	url := strings.TrimSuffix(l.options.Server, "/") + path
	req, err := http.NewRequestWithContext(ctx, l.method, url, bytes.NewReader(body))
	if err != nil {
		return a, 0, 0, permanentError{err}
	}
	req.Header.Set("Content-Type", "application/json")
	req.Header.Set("Content-Encoding", "gzip")
	if l.options.Token != "" {
		req.Header.Set("Authorization", "Bearer "+l.options.Token)
	}
	res, err := l.options.Client.Do(req)
	var certificate *tls.CertificateVerificationError
	switch {
	case errors.As(err, &certificate), errors.Is(err, http.ErrSchemeMismatch):
		return a, 0, 0, permanentError{err}
	case err != nil:
		return a, 0, 0, err
	}
	defer func() { _ = res.Body.Close() }()
	retryAfter = retry.After(res.Header)
	b, err := io.ReadAll(res.Body)
	if err != nil {
		return a, 0, 0, err
	}
	if err := json.Unmarshal(b, &a); err != nil {
		if res.StatusCode < 300 {
			err = fmt.Errorf("the answer of %s is not that of a headwater server: %w", l.options.Server, err)
			return a, 0, 0, permanentError{err}
		}
		a = BatchResponse{Error: http.StatusText(res.StatusCode)}
	}
	if l.answer != nil && res.StatusCode == http.StatusOK {
		err = json.Unmarshal(b, l.answer)
	}
	return a, res.StatusCode, retryAfter, err
}

// wait waits until all events are applied or settled, by sending an empty batch with the parameter wait.
func (l *loader) wait(ctx context.Context) error {
	a, status, err := l.post(ctx, "/api/v1/lineage/batch"+l.options.waitQuery(), l.encodeBatch(nil))
	if err == nil && status != http.StatusOK {
		err = fmt.Errorf("the server answered %d: %s", status, a.Error)
	}
	if err != nil {
		return fmt.Errorf("the events were accepted; waiting until they can be queried: %w", err)
	}
	return nil
}
