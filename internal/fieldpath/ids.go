package fieldpath

// IDs hash the paths of columns, so they do not show which column contains which. This file makes up for that.

import (
	"cmp"
	"context"
	"errors"
	"sync/atomic"

	"headwater/graph"
)

// ErrNested is how a graph of handles refuses to follow fields, which may have no handles. The walk starts again by ID.
var ErrNested = errors.New("the walk has met a nested column")

// filterWords gives a Filter 1 MiB. With 100,000 paths, about one flat path in 700 is a false positive.
const filterWords = 1 << 17

// A Filter is a Bloom filter of the paths that are fields or have fields, in any data store. It is safe for concurrent
// use, and its zero value is empty.
type Filter struct {
	words atomic.Pointer[[filterWords]atomic.Uint64]
}

// Add adds a nested path and those that contain it. It ignores a flat one.
func (f *Filter) Add(path string) {
	if !IsNested(path) {
		return
	}
	if f.IsEmpty() {
		f.words.CompareAndSwap(nil, new([filterWords]atomic.Uint64))
	}
	for outer := range Outers(path + ".") {
		hash := graph.ID{}.Column(outer).ColumnHash()
		f.words.Load()[hash%filterWords].Or(bitsOf(hash))
	}
}

// IsEmpty reports whether all paths are flat.
func (f *Filter) IsEmpty() bool { return f.words.Load() == nil }

// MayHave reports whether a path may have been added, given its [graph.ID.ColumnHash].
func (f *Filter) MayHave(hash uint64) bool {
	words := f.words.Load()
	return words != nil && words[hash%filterWords].Load()&bitsOf(hash) == bitsOf(hash)
}

func bitsOf(hash uint64) uint64 { return 1<<(hash>>58) | 1<<(hash>>52&63) }

type impliedKey struct{}

// WithImplied returns a context with which views also find some fields that only copies imply. paths has them by ID.
// It is for IDs that were not found by a walk over the same view.
func WithImplied(ctx context.Context, paths map[graph.ID]string) context.Context {
	if len(paths) == 0 {
		return ctx
	}
	earlier := Implied(ctx)
	return context.WithValue(ctx, impliedKey{}, func(id graph.ID) string {
		if earlier == nil {
			return paths[id]
		}
		return cmp.Or(paths[id], earlier(id))
	})
}

// Implied returns a function that looks up the paths given to WithImplied, or nil if there are none.
func Implied(ctx context.Context) func(graph.ID) string {
	pathOf, _ := ctx.Value(impliedKey{}).(func(graph.ID) string)
	return pathOf
}
