package client

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
)

const batchPath = "/api/v1/lineage/batch"

// A SendResult reports what has become of a batch of events.
type SendResult struct {
	// Receipt is for the field AtLeast of requests, which then wait until they see the accepted events.
	Receipt string
	// Accepted is the number of events that are on the server's disk.
	Accepted int
	// Rejected has the first 1,000 invalid events, and Warnings the first 1,000 ignored parts of the others.
	Rejected, Warnings []EventProblem
}

// An EventProblem is a fault in an event.
type EventProblem struct {
	// Index is the position of the event in its batch, from 0.
	Index int `json:"index"`
	// Path is the JSON path of an ignored part.
	Path   string `json:"path,omitzero"`
	Reason string `json:"reason"`
}

// Send sends OpenLineage events or other messages in one batch, and returns once they are on disk. Each must encode as
// a JSON object; use json.RawMessage for one that is encoded already. The client's URLs must be those of a region or a
// single server, since gateways take no events.
//
// If some events are invalid, the others are stored, and Send returns both a result and an error with the code
// BAD_INPUT. A retry may deliver an event twice, which does not change the lineage.
func (c *Client) Send(ctx context.Context, events ...any) (*SendResult, error) {
	body, err := json.Marshal(append([]any{}, events...))
	if err != nil {
		return nil, fmt.Errorf("headwater: encode the events: %w", err)
	}
	resp, err := c.post(ctx, request{path: batchPath, body: body})
	if resp.Summary == nil {
		return nil, err
	}
	return &SendResult{resp.Receipt, resp.Summary.Successful, resp.FailedEvents, resp.Warnings}, err
}

// SendAndWait is Send, but also waits until the region has worked out all that follows from the accepted events, such
// as joined jobs, or until ctx ends. If only the waiting fails, it returns both a result and an error.
func (c *Client) SendAndWait(ctx context.Context, events ...any) (*SendResult, error) {
	result, err := c.Send(ctx, events...)
	if result == nil {
		return nil, err
	}

	// An empty batch waits for the earlier ones, so a long wait does not send the events again.
	_, waitErr := c.post(ctx, request{path: batchPath + "?wait=settled", body: []byte("[]"), waits: true})
	return result, errors.Join(err, waitErr)
}

// WaitSettled waits until queries see all acknowledged events and all that follows from them, or until ctx ends. At a
// gateway that covers all regions, so it goes on waiting while one is down.
func (c *Client) WaitSettled(ctx context.Context) error {
	_, err := c.post(ctx, request{path: "/graphql?wait=settled", body: []byte(`{"query":"{__typename}"}`), waits: true})
	return err
}
