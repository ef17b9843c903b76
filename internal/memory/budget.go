// Package memory divides one budget among the caches of a process, and provides a cache that stays within its share.
package memory

import (
	"runtime/debug"
	"sync/atomic"
)

// A Share is the size of one cache in bytes when memory is plentiful. In a small container, all shares shrink alike.
type Share int64

// The shares of a region or a single server. A gateway has GatewayAnswers and the shares for queries.
const (
	// Storage.
	Blocks    Share = 256 << 20 // the graph's block cache, which includes its memtables
	Facts     Share = 128 << 20 // decoded nodes and contributions
	Known     Share = 64 << 20  // names that the graph's writer knows to be stored
	Log       Share = 160 << 20 // the log's block cache and its newest entries
	LogState  Share = 32 << 20  // values that the log's transactions have read
	Histories Share = 176 << 20 // run histories
	RunSums   Share = 64 << 20  // what the runs of each job have cost

	// Intake.
	Statements Share = 112 << 20 // analyzed statements from query logs
	LogTables  Share = 64 << 20  // the tables that those statements use
	Sessions   Share = 16 << 20  // parsed statements from traces
	Coverage   Share = 16 << 20  // which outputs of an event its SQL explains
	Timelines  Share = 32 << 20  // the variants of jobs with long histories

	// Queries.
	Answers        Share = 64 << 20
	GatewayAnswers Share = 256 << 20
	Summaries      Share = 56 << 20 // what impact analysis needs to know about each job
	Expressions    Share = 32 << 20 // the expressions of edges
	Operators      Share = 32 << 20 // the operators of edges
	Contributors   Share = 8 << 20  // where these two have the details of each contribution
	Columns        Share = 32 << 20 // the columns of answers, as JSON

	// Total is the budget of a region, which has more caches than a gateway.
	Total = Blocks + Facts + Known + Log + LogState + Histories + RunSums + Statements + LogTables + Sessions +
		Coverage + Timelines + Answers + Summaries + Expressions + Operators + Contributors + Columns
)

const (
	// cachePercent is the part of the heap limit that caches may fill. The graph, requests and garbage need the rest.
	cachePercent = 45
	// Shares shrink in steps of 1/steps, so that sizes stay round. The first step is the minimum.
	steps = 16
)

// missingSteps is how far the shares have shrunk.
var missingSteps atomic.Int64

// HeapLimit returns the heap limit of the process, or math.MaxInt64 if it has none.
func HeapLimit() int64 { return debug.SetMemoryLimit(-1) } // a negative value only reads the limit

// SetHeapLimit fits the budget to the heap limit of the process. Call it before any cache is created.
func SetHeapLimit(bytes int64) {
	allowed := min(bytes/100*cachePercent, int64(Total))
	missingSteps.Store(steps - max(1, allowed*steps/int64(Total)))
}

// Bytes returns the size that the share has in this process.
func (s Share) Bytes() int64 { return int64(s) / steps * (steps - missingSteps.Load()) }
