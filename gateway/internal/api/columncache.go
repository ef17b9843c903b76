package api

// This file spares a lineage the reading and encoding of columns that earlier answers have shown.

import (
	"context"
	"hash/maphash"
	"slices"

	"headwater/analysis/tags"
	"headwater/graph"
	"headwater/graph/view"
	"headwater/graph/walk"
	"headwater/internal/memory"
)

// A columnKey is a column, and a hash of the aliases and names of the fields that are selected of it.
type columnKey struct {
	id     graph.ID
	fields uint64
}

// An encodedColumn is the JSON of a column. It holds for as long as its data store is unchanged since a version.
type encodedColumn struct {
	json string
	// source and version are those of a view.ReadSet.
	source  any
	version uint32
}

// encodedColumnSize is about how many bytes an entry takes beside its text.
const encodedColumnSize = 64

// factsOfColumns are the fields that depend only on what is reported about the data store. That is true of tags too,
// since columns with any are not cached.
var factsOfColumns = []string{
	"__typename", "id", "region", "namespace", "name", "description", "owners", "tags", "updatedAt", "deletedAt",
	"facets", "restricted", "path", "type", "ordinal",
}

// An answerColumns connects one answer with the cache. A nil one has nothing, and keeps nothing.
type answerColumns struct {
	cache     *memory.Cache[columnKey, encodedColumn]
	validator view.Validator
	fields    uint64
	// known has the JSON of each node of the answer, or an empty string.
	known []string
}

// newAnswerColumns returns nil unless what is selected of the nodes of an answer can be cached.
func newAnswerColumns(s *session, v *sharedView, sel selection) *answerColumns {
	validator := v.validator()
	if validator == nil || len(sel.sets) != 1 || !sel.hasOtherThan("id", "__typename") {
		return nil
	}
	var h maphash.Hash
	h.SetSeed(hashSeed)
	for _, f := range sel.collect(sel.sets[0], columnImplementors) {
		if !slices.Contains(factsOfColumns, f.Name) {
			return nil
		}
		maphash.WriteComparable(&h, [2]string{f.Alias, f.Name})
	}
	return &answerColumns{cache: &s.details.columns, validator: validator, fields: h.Sum64()}
}

// find looks up the nodes of an answer, and records the same dependencies as if it had read those that it finds.
func (c *answerColumns) find(ctx context.Context, s *session, v *sharedView, nodes []walk.AnswerNode, withTags bool) {
	if c == nil {
		return
	}
	ids := s.memory.allocIDs(len(nodes))
	for i := range nodes {
		ids = append(ids, nodes[i].ID)
	}
	var marked *tags.Index
	if withTags && s.options.hasTags {
		if marked = s.tagsOf(ctx, ids); marked == nil && s.governsTags(ctx) {
			return // the first index is still to come
		}
	}

	c.known = make([]string, len(ids))
	reads := &view.ReadSet{IDs: make([]graph.ID, 1)}
	for i, id := range ids {
		found, ok := c.cache.Get(columnKey{id, c.fields})
		if !ok || len(marked.Of(id)) > 0 {
			continue
		}
		reads.Source, reads.Version, reads.IDs[0] = found.source, found.version, id.Base()
		if !c.validator.StillValid(reads) {
			continue
		}
		if v.tracker != nil {
			if _, err := v.Resolve(ctx, id); err != nil {
				continue
			}
		}
		c.known[i] = found.json
	}
}

// json returns that of the i-th node of the answer, or an empty string if it has to be read.
func (c *answerColumns) json(i int) string {
	if c == nil || c.known == nil {
		return ""
	}
	return c.known[i]
}

// keep caches the JSON of a node of a list, if that is a column without tags in the schema of its data store. How
// other columns are shown may depend on the walk.
func (c *answerColumns) keep(l *nodeList, id graph.ID, json []byte) {
	if c == nil || !id.IsColumn() {
		return
	}
	n := l.nodes.get(id)
	if n == nil || n.Column.Ordinal <= 0 || len(n.Facts.Tags)+len(l.tags.Of(id)) > 0 {
		return
	}
	var now view.ReadSet
	c.validator.MarkVersion(&now)
	entry := encodedColumn{json: string(json), source: now.Source, version: now.Version}
	c.cache.Put(memory.Columns, columnKey{id, c.fields}, entry, encodedColumnSize+len(json))
}
