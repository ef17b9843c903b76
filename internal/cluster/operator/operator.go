// Package operator has what a gateway asks regions on behalf of operators: the state of their copies, and their dead
// letters.
package operator

import (
	"context"
	"time"

	"headwater/graph/view"
	"headwater/internal/cluster/call"
)

// A Copy is the primary or a standby of a region, as the primary knows it.
type Copy struct {
	Region, Address    string
	Primary, Connected bool
	// LastContact is when a standby last asked for the log, and Behind how many of today's entries it lacked then.
	// Both are zero if it has not asked since the primary started.
	LastContact time.Time
	Behind      uint64
}

// A DeadLetter describes an event that a region has set aside, without its content.
type DeadLetter struct {
	Region, ID      string
	At              time.Time
	Subject, Reason string
}

// An Action replays or drops a dead letter.
type Action struct {
	Region, ID string
	// Replay applies the event again before it is dropped.
	Replay bool
	// DryRun only checks that the action is possible.
	DryRun bool
	// Who is the name of the client, and Author that for the audit trail.
	Who, Author string
}

// An Outcome is the result of an Action.
type Outcome struct {
	// Subject is that of the dead letter, and Receipt that of a replay.
	Subject, Receipt string
	// Refusal is how a region tells a gateway why the action is impossible.
	Refusal string
}

// Regions answers for one region or for all. The caller has authorized the client.
type Regions interface {
	// Copies returns the copies by region, each primary first.
	Copies(ctx context.Context) ([]Copy, []view.Gap, error)
	// DeadLetters returns the oldest dead letters of each region, up to limit for each.
	DeadLetters(ctx context.Context, limit int) ([]DeadLetter, []view.Gap, error)
	// ResolveDeadLetter returns a *graph.BadInputError if the dead letter does not exist or is still invalid.
	ResolveDeadLetter(ctx context.Context, a Action) (Outcome, error)
}

// The methods of a region.
const (
	Copies            call.Method[bool, []Copy]      = "copies"
	DeadLetters       call.Method[int, []DeadLetter] = "dead-letters"
	ResolveDeadLetter call.Method[Action, Outcome]   = "resolve-dead-letter"
)
