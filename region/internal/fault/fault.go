// Package fault keeps a bad delta from stopping a region.
package fault

import (
	"errors"
	"log/slog"
	"runtime/debug"

	"headwater/graph"
	"headwater/graph/plan"
)

// A deltaError is an error of one delta, not of the store.
type deltaError struct{ error }

func (f deltaError) Unwrap() error { return f.error }

// OfDelta marks an error as that of the delta which is being planned. The delta becomes a dead letter.
func OfDelta(err error) error { return deltaError{err} }

// IsOfDelta reports whether OfDelta has marked an error.
func IsOfDelta(err error) bool {
	var f deltaError
	return errors.As(err, &f)
}

// LogPanic logs a panic that a delta caused.
func LogPanic(logger *slog.Logger, what string, d *graph.Delta, v any) {
	logger.Error(what+" panicked", "subject", d.Subject.String(), "origin", d.Origin,
		"panic", v, "stack", string(debug.Stack()))
}

// IsDamaged reports whether an error is due to damaged data rather than a failing store.
func IsDamaged(err error) bool {
	var missing *plan.MissingPartError
	return errors.Is(err, graph.ErrFormat) || errors.As(err, &missing)
}
