package server

import (
	"context"

	"headwater/ingest"
	"headwater/region"
)

// sourcesPrefix precedes the keys of a sourceStore in the state of the log.
const sourcesPrefix = "pull/"

// A sourceStore keeps what sources have reported, and their cursors, in the state of the log. So they reach standbys in order with
// the events, and are there after a takeover.
type sourceStore struct{ node *region.Node }

// Meta implements pull.Store.
func (s sourceStore) Meta(name string) (value []byte, err error) {
	err = s.node.ReadState(func(state ingest.StateReader) { value = state.Get(sourcesPrefix + name) })
	if value == nil && err == nil {
		return s.node.Dead().Meta(name) // where 25457b2 and earlier releases keep it
	}
	return value, err
}

// SetMeta implements pull.Store.
func (s sourceStore) SetMeta(name string, value []byte) error {
	_, err := s.node.Update(context.Background(), func(state ingest.State) (ingest.Delivery, error) {
		state.Set(sourcesPrefix+name, value)
		return ingest.Delivery{}, nil
	})
	return err
}
