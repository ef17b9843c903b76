package server

import (
	"context"
	"net/http"
	"time"

	"headwater/access"
)

// UserHeader names the person on whose behalf a program makes a change. It is added to the program's name in the audit
// trail, and proves nothing.
const UserHeader = "X-Headwater-User"

// authorOf returns the author of a change for the audit trail.
func authorOf(r *http.Request) string {
	return access.FromContext(r.Context()).Author(r.Header.Get(UserHeader))
}

type authorKey struct{}

// withUser adds the author to the context of requests.
func withUser(h http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		h.ServeHTTP(w, r.WithContext(context.WithValue(r.Context(), authorKey{}, authorOf(r))))
	})
}

// author returns the author that withUser has added.
func author(ctx context.Context) (string, error) {
	who, _ := ctx.Value(authorKey{}).(string)
	return who, nil
}

// authorizeField returns an error if the client may not use a field of GraphQL.
func authorizeField(ctx context.Context, field string) error {
	return mayUseField(access.FromContext(ctx), field)
}

// unlimited refuses clients that are limited to namespaces. Traces are about services, which have none of their own.
func unlimited(h http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if err := maySendTraces(r.Context()); err != nil {
			refuse(w, r, err)
			return
		}
		h.ServeHTTP(w, r)
	})
}

func maySendTraces(ctx context.Context) error {
	if who := access.FromContext(ctx); len(who.Namespaces) > 0 {
		return access.Refuse(access.ErrForbidden, "%s is limited to namespaces, and may not send traces", who.Name)
	}
	return nil
}

// addTrace passes a message that is no event on to the receiver of traces. From clients that may not send traces it is
// just an invalid event.
func (s *Region) addTrace(ctx context.Context, body []byte, now time.Time) (bool, error) {
	if maySendTraces(ctx) != nil {
		return false, nil
	}
	return s.Traces.AddMessageContext(ctx, body, now)
}
