// Package sidestore gives one life cycle to what a region keeps beside its graph and cannot rebuild from it, such as
// the history of runs, usage counts and database sessions.
//
// A side store is a range of keys in the state of the log (see ingest.State), so restarts, backups and standbys need
// nothing from it. It only declares how an expiry, a retraction and a redaction reach it.
package sidestore

import (
	"fmt"
	"strings"

	"headwater/ingest"
	"headwater/internal/cluster/undo"
)

// A Store describes the keys with one prefix. Any of its functions may be nil.
type Store struct {
	Prefix string
	// Expire removes what is no longer needed. It is called every minute.
	Expire ingest.Expiry
	// Retract removes what the reports of a retraction have left behind.
	Retract func(ingest.State, *undo.Outcome)
	// Redact returns a value without its secrets, or nil if it has none. It is called once after an upgrade to a
	// release that recognizes more of them.
	Redact func(key string, value []byte) ([]byte, error)
}

// A Set has the side stores of a region.
type Set []Store

// Of returns the first store whose prefix a key has, or nil.
func (s Set) Of(key string) *Store {
	for i := range s {
		if strings.HasPrefix(key, s[i].Prefix) {
			return &s[i]
		}
	}
	return nil
}

// Expiries returns the Expire function of each store that has one.
func (s Set) Expiries() (all []ingest.Expiry) {
	for _, store := range s {
		if store.Expire != nil {
			all = append(all, store.Expire)
		}
	}
	return all
}

// Retract passes the outcome of a retraction to all stores.
func (s Set) Retract(state ingest.State, outcome *undo.Outcome) {
	for _, store := range s {
		if store.Retract != nil {
			store.Retract(state, outcome)
		}
	}
}

// Redact passes a value to the store that it belongs to.
func (s Set) Redact(key string, value []byte) ([]byte, error) {
	store := s.Of(key)
	if store == nil || store.Redact == nil {
		return nil, nil
	}
	redacted, err := store.Redact(key, value)
	if err != nil {
		return nil, fmt.Errorf("remove the secrets under %q: %w", store.Prefix, err)
	}
	return redacted, nil
}
