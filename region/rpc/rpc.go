// Package rpc lets a gateway read the graph of a region over the network, and forward changes to it ([Write]).
//
// The region serves its graph with a [Handler]. The gateway's [Client] is a view.Reader, like the graph itself; its
// views also run partial walks, so that a search costs one request per region and not one per step.
//
// The protocol is Connect over HTTP/1.1, with the messages in internal/regionpb/region.proto. A view stays open at the
// region between requests, under a lease.
package rpc

import (
	"time"

	"headwater/graph"
	"headwater/ingest"
	pb "headwater/region/rpc/internal/regionpb"
)

// Prefix is the path under which a [Handler] serves.
const Prefix = basePath + "/" + pb.RegionName + "/"

// basePath precedes the paths of the protocol. What only nodes of a cluster may use is under it.
const basePath = "/internal"

// A Status describes the state of a region's node.
type Status struct {
	Region string
	// Epoch is the epoch of the region's change stream, empty if it has none.
	Epoch string
	Marks map[string]graph.Mark
	// Lag is how long the oldest acknowledged log entry has been waiting to be applied.
	Lag time.Duration
	// Settled is the offset up to which all consequences of the log have been applied, or 0 if that is not known.
	Settled uint64
	// Problem is why the node does not accept or apply events. It is empty if it does.
	Problem string
	// Sources are those that the region pulls, or whose listings clients send.
	Sources []ingest.SourceStatus
}
