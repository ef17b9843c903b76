// Package sharing lets regions learn from each other: schemas and drops (nodes.go), aliases, series, lifetimes,
// jobs and traces. The gateway that leads does the work, and the others ask it how far it has got (progress.go).
//
// The [Sharer] (sharer.go) works in passes, each of which shares the names that have changed since the last one. It
// starts over with all names when its [Basis] changes: after new naming rules, or a gap in a change stream.
package sharing

import (
	"context"
	"log/slog"
	"sync"
	"time"

	"headwater/gateway/border"
	"headwater/gateway/catalog"
	"headwater/graph/view"
	"headwater/internal/cluster/call"
)

// Options connect a Sharer with its gateway.
type Options struct {
	Catalog *catalog.Replica
	// Self is the name of the gateway, and Peer returns a client for another.
	Self string
	Peer func(catalog.Peer) (*call.Client, error)
	// HasApplied reports whether the regions and the border index are those of a version of the catalog, or later.
	HasApplied func(version uint64) bool

	// Graph has all regions.
	Graph       view.Reader
	BorderIndex func() *border.Index
	Basis       func() Basis
	// RegionNames returns those in the catalog, sorted. Region returns nil for one that is not followed.
	RegionNames func() []string
	Region      func(name string) Region

	// These are the settings of the same names in gateway.Options.
	Loaded               <-chan struct{}
	Lease, RegionTimeout time.Duration
	Log                  *slog.Logger
}

// A Region is one whose change stream the gateway follows.
type Region interface {
	Name() string
	Calls() *call.Client
	// Missing returns why the region is a gap, or "". Silence returns for how long it has given no sign of life.
	Missing() string
	Silence() time.Duration
	// IsFailing reports whether it can't be followed, and IsIndexed whether the border index has its names.
	IsFailing() bool
	IsIndexed() bool
	// Wait blocks until its changes up to a revision have arrived, but for a lease at most.
	Wait(ctx context.Context, revision uint64) error
	// WhileAlive returns a context that ends when the region's heartbeats stop.
	WhileAlive(context.Context) (context.Context, context.CancelFunc)
}

// New returns a sharer, which works while Run does.
func New(o Options) *Sharer {
	return &Sharer{Options: o, linkRounds: make(chan chan struct{}), next: &pass{done: make(chan struct{})}}
}

// Run shares whenever the gateway leads, until ctx ends.
func (s *Sharer) Run(ctx context.Context) {
	var linking sync.WaitGroup
	defer linking.Wait()
	linking.Go(func() { s.linkTraces(ctx) })
	s.run(ctx)
}
