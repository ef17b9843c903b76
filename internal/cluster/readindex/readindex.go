// Package readindex lets a gateway prove that cached answers are current, with one request to a region for all the
// queries that are waiting. Raft's read index does the same for linearizable reads.
//
// The change stream is not enough for two reasons. It lags, which a restricted reader must not notice. And it has no
// entry for a refresh: a run that changes a job's last run, facets or partitions, but not the lineage.
package readindex

import (
	"context"
	"encoding/json"

	"headwater/graph/view"
	"headwater/internal/cluster/call"
	"headwater/internal/cluster/touched"
)

// method takes a cursor and returns a State, both in JSON. For the types themselves, gob would build a decoder on each
// call, which took an eighth of the processor time of the servers in bench frontend.
const method call.Method[[]byte, []byte] = "read-index"

// Ask returns the present state of a region, given the cursor of an earlier one.
func Ask(ctx context.Context, region *call.Client, after touched.Cursor) (s State, err error) {
	message, err := json.Marshal(after)
	if err == nil {
		message, err = method.Call(ctx, region, message)
	}
	if err == nil {
		err = json.Unmarshal(message, &s)
	}
	return s, err
}

// Serve makes a region answer Ask.
func Serve(server *call.Server, state func(context.Context, touched.Cursor) (State, error)) {
	method.Handle(server, func(ctx context.Context, question []byte) ([]byte, error) {
		var after touched.Cursor
		if err := json.Unmarshal(question, &after); err != nil {
			return nil, err
		}
		s, err := state(ctx, after)
		if err != nil {
			return nil, err
		}
		return json.Marshal(s)
	})
}

// A State is that of a region at some time after it was asked.
type State struct {
	Revision uint64
	// Refreshed has the prefixes of the IDs of the nodes that were refreshed between the question's cursor and Cursor.
	// If Complete is false, any may have been.
	Refreshed []uint64
	Cursor    touched.Cursor
	Complete  bool
	Usage     Usage
}

// Usage identifies the counts of reads; see usage.Version.
type Usage struct {
	Version uint64
	HasLogs bool
}

// A Position says, for each region, up to where the gateway has learned of refreshes. It is immutable.
type Position []view.RegionRead

// A Source is a gateway.
type Source interface {
	// Position returns the present one. A view that is opened afterwards has all refreshes up to there.
	Position() Position
	// Begin returns the Check for a query that has arrived.
	Begin() Check
}

// A Check asks each region at most once, when it is first needed. So its results include all that had happened when it
// began. Its methods return false if a region has not answered, and are safe for concurrent use.
type Check interface {
	// Unrefreshed reports whether no node in a set has been refreshed after a position. If so, it returns a later one
	// for which that holds too.
	Unrefreshed(ctx context.Context, since Position, reads *view.ReadSet) (Position, bool)
	// Usage returns the sum over all regions.
	Usage(ctx context.Context) (Usage, bool)
	// CatchUp waits until the change streams have reached the revisions of all regions.
	CatchUp(ctx context.Context) bool
}
