package api

// This file keeps the collected fields of a query for its next requests. gqlgen collects them again for each.

import (
	"context"
	"slices"
	"strings"
	"sync"

	"github.com/99designs/gqlgen/graphql"
	"github.com/vektah/gqlparser/v2/ast"
)

// maxFieldCaches is how many queries have a fieldCache, and maxCachedFields how many fields each of these has.
const maxFieldCaches, maxCachedFields = 100, 2000

// A fieldCache has the results of graphql.CollectFields for one parsed query. It is safe for concurrent use.
type fieldCache struct {
	query *ast.QueryDocument

	mu     sync.RWMutex // guards the fields below
	sets   map[fieldsKey]collectedFields
	fields int
}

// A fieldsKey has the first member of a selection set, and the object type or an empty string.
type fieldsKey struct {
	first      ast.Selection
	objectType string
}

// collectedFields are those of a set. Fields that are merged give several sets the same first member.
type collectedFields struct {
	set    ast.SelectionSet
	fields []graphql.CollectedField
}

// fieldCacheOf returns that of a query. It is nil if the query is not kept, or if it may have a directive, since its
// fields may then depend on variables.
func fieldCacheOf(ctx context.Context, all graphql.Cache[*fieldCache], op *graphql.OperationContext) *fieldCache {
	if len(op.RawQuery) > maxCachedQuery || strings.Contains(op.RawQuery, "@") {
		return nil
	}
	c, ok := all.Get(ctx, op.RawQuery)
	if !ok || c.query != op.Doc {
		c = &fieldCache{query: op.Doc, sets: map[fieldsKey]collectedFields{}}
		all.Add(ctx, op.RawQuery, c)
	}
	return c
}

// A collector collects the fields of one operation. cache may be nil.
type collector struct {
	op    *graphql.OperationContext
	cache *fieldCache
}

func collectorOf(ctx context.Context) collector {
	return collector{graphql.GetOperationContext(ctx), sessionOf(ctx).fieldCache}
}

// collect is graphql.CollectFields. types begin with the object type. The result must not be modified.
func (c collector) collect(set ast.SelectionSet, types []string) []graphql.CollectedField {
	cache := c.cache
	if cache == nil || len(set) == 0 {
		return graphql.CollectFields(c.op, set, types)
	}
	key := fieldsKey{first: set[0]}
	if len(types) > 0 {
		key.objectType = types[0]
	}
	cache.mu.RLock()
	known, ok := cache.sets[key]
	cache.mu.RUnlock()
	if ok && slices.Equal(known.set, set) {
		return known.fields
	}

	fields := graphql.CollectFields(c.op, set, types)
	cache.mu.Lock()
	defer cache.mu.Unlock()
	if !ok && cache.fields+len(fields) <= maxCachedFields {
		cache.sets[key], cache.fields = collectedFields{set, fields}, cache.fields+len(fields)
	}
	return fields
}
