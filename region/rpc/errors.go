package rpc

import (
	"cmp"
	"context"
	"crypto/rand"
	"encoding/hex"
	"errors"
	"fmt"
	"log/slog"

	"connectrpc.com/connect"

	"headwater/graph"
	"headwater/internal/cluster/call"
)

// ErrExpired is returned by a view that the region has closed: because it was idle for too long, because too many
// others were open, or because the node restarted. The caller may start over with a new view. The error wraps
// graph.ErrUnavailable, so check for ErrExpired first.
var ErrExpired = fmt.Errorf("%w: the view has expired; open a new one", graph.ErrUnavailable)

var (
	// errStopping ends the requests of a handler that is closed.
	errStopping = fmt.Errorf("%w: the region's node is being stopped", graph.ErrUnavailable)
	// errClosed is returned by a closed client or view.
	errClosed = errors.New("already closed")
)

// An Error reports a request that failed. It wraps graph.ErrUnavailable if the region could not be reached, did not
// respond in time, or could not answer. It also wraps the cause, such as [ErrExpired], context.DeadlineExceeded,
// *graph.NotFoundError or *graph.BadInputError. context.Canceled comes without graph.ErrUnavailable.
type Error struct {
	Region string
	// Address is the host:port of the node that was asked last.
	Address string
	// Method is the method of the protocol: PartialWalk, Nodes …
	Method string
	Err    error

	unavailable bool
}

func (e *Error) Error() string { return fmt.Sprintf("region %q: %s", e.Region, e.Reason()) }

// Reason returns the message without the region, for callers that name it themselves.
func (e *Error) Reason() string {
	return cmp.Or(call.Unanswered(e.Address, e.Err), fmt.Sprintf("%s from %s: %v", e.Method, e.Address, e.Err))
}

// Unwrap returns the cause and, if it applies, graph.ErrUnavailable.
func (e *Error) Unwrap() []error {
	if e.unavailable {
		return []error{e.Err, graph.ErrUnavailable}
	}
	return []error{e.Err}
}

// toWire returns the error that a region sends for err. The gateway learns nothing of an unexpected error but an ID,
// with which the region's log has it.
func toWire(ctx context.Context, err error, log *slog.Logger) *connect.Error {
	var missing *graph.NotFoundError
	var bad *graph.BadInputError
	var wire *connect.Error
	switch {
	case errors.As(err, &bad):
		return connect.NewError(connect.CodeInvalidArgument, errors.New(bad.What))
	case errors.As(err, &missing):
		return connect.NewError(connect.CodeNotFound, errors.New(missing.What))
	case errors.Is(err, ErrExpired):
		return connect.NewError(connect.CodeAborted, err)
	case errors.Is(context.Cause(ctx), errStopping):
		return connect.NewError(connect.CodeUnavailable, errStopping)
	case errors.Is(err, context.DeadlineExceeded), ctx.Err() != nil:
		return connect.NewError(connect.CodeDeadlineExceeded, errors.New("the region ran out of time"))
	case errors.Is(err, graph.ErrUnavailable):
		return connect.NewError(connect.CodeUnavailable, err)
	case errors.As(err, &wire): // the response could not be sent
		return wire
	}
	b := make([]byte, 6)
	rand.Read(b) // never fails
	id := hex.EncodeToString(b)
	log.Error("answer a gateway", "id", id, "err", err)
	err = fmt.Errorf("internal error; the region's log explains it under %s", id)
	return connect.NewError(connect.CodeInternal, err)
}

// fromWire returns the error that a region has sent, or the cause of one that connect has made.
func fromWire(err error) error {
	var wire *connect.Error
	if !errors.As(err, &wire) {
		return err
	}
	if !connect.IsWireError(err) {
		return wire.Unwrap()
	}
	switch wire.Code() {
	case connect.CodeInvalidArgument, connect.CodeResourceExhausted:
		return &graph.BadInputError{What: wire.Message()}
	case connect.CodeNotFound:
		return &graph.NotFoundError{What: wire.Message()}
	case connect.CodeAborted:
		return ErrExpired
	case connect.CodeDeadlineExceeded:
		return fmt.Errorf("%s: %w", wire.Message(), context.DeadlineExceeded)
	}
	return errors.New(wire.Message())
}
