package ingest

import (
	"errors"

	"headwater/internal/problem"
)

// ErrUnreadable is wrapped by the errors for one part of a source, such as a dashboard or a file, while the source as a whole works.
var ErrUnreadable = errors.New("it could not be read")

// Skip handles the error of reading a part of a source. If that wraps [ErrUnreadable], it lists the part as unread, so that what
// was stored of it stays, and returns nil. It returns any other error, which ends the reading. The error must have no secrets.
func (l *Listing) Skip(where string, err error) error {
	if !errors.Is(err, ErrUnreadable) {
		return err
	}
	l.Problems = append(l.Problems, Problem{Where: where, Unread: true}.Because(problem.Of(err)))
	return nil
}
