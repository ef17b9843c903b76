package main

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"strings"
	"time"

	"headwater/internal/retry"
)

// settleTimeout is how long `ready --settled` waits unless --timeout says otherwise.
const settleTimeout = 10 * time.Minute

// An unsettledError is a reason to ask again: the server has not settled yet, or does not answer.
type unsettledError struct{ error }

// waitSettled asks a server until it has settled or ctx ends, and prints the settled position of each region. Each
// new reason for waiting goes to log.
func waitSettled(ctx context.Context, c client, out, log io.Writer) error {
	last := errors.New("timed out waiting for the server to process all events")
	for {
		positions, err := askSettled(ctx, c)
		if err == nil {
			_, err = fmt.Fprintln(out, strings.TrimSpace("settled "+strings.Join(positions, ",")))
			return err
		}
		if ctx.Err() != nil {
			return last
		}
		if _, again := errors.AsType[unsettledError](err); !again {
			return err
		}
		if err.Error() != last.Error() {
			fmt.Fprintln(log, "waiting:", escapeControls(err.Error()))
		}
		last = err
		if !retry.Sleep(ctx, time.Second) {
			return last
		}
	}
}

// askSettled makes one request that waits. ctx has a deadline. A server that can't wait does not know its field either,
// and so refuses it.
func askSettled(ctx context.Context, c client) (positions []string, _ error) {
	const query = `{"query": "{ regions { settled } }"}`

	// The server gives up well before the command does, so that its reason arrives.
	const shortest, longest = 100 * time.Millisecond, 10 * time.Second
	deadline, _ := ctx.Deadline()
	timeout := min(max(time.Until(deadline)/2, shortest), longest).Round(time.Millisecond)
	response, err := c.send(ctx, http.MethodPost, "/graphql?wait=settled&timeout="+timeout.String(), []byte(query))
	if isConnectionError(err) {
		return nil, unsettledError{err}
	}
	if err != nil {
		return nil, err
	}
	defer func() { _ = response.Body.Close() }() // it was only read
	body, err := io.ReadAll(response.Body)
	if err != nil {
		return nil, unsettledError{fmt.Errorf("read the answer of %s: %w", c.server, err)}
	}

	var answer struct {
		Data   struct{ Regions []struct{ Settled string } }
		Errors []struct{ Message string }
	}
	invalid := json.Unmarshal(body, &answer)
	switch {
	case response.StatusCode == http.StatusBadGateway || response.StatusCode == http.StatusServiceUnavailable:
		return nil, unsettledError{statusError(response.StatusCode, body)}
	case len(answer.Errors) == 0 && (invalid != nil || response.StatusCode != http.StatusOK):
		return nil, statusError(response.StatusCode, body)
	case response.StatusCode == http.StatusGatewayTimeout:
		return nil, unsettledError{errors.New(answer.Errors[0].Message)}
	case response.StatusCode == http.StatusUnprocessableEntity:
		return nil, errors.New("the server's release is too old to support --settled; upgrade it")
	case len(answer.Errors) > 0:
		return nil, errors.New(answer.Errors[0].Message)
	}
	for _, r := range answer.Data.Regions {
		if r.Settled != "" { // a region without events has no position
			positions = append(positions, r.Settled)
		}
	}
	return positions, nil
}

// isConnectionError reports whether a request has failed because the server is not there, or has gone.
func isConnectionError(err error) bool {
	_, isNetwork := errors.AsType[*net.OpError](err)
	return isNetwork || errors.Is(err, io.EOF) || errors.Is(err, io.ErrUnexpectedEOF)
}
