package api

import (
	"context"
	"hash/maphash"
	"maps"
	"slices"
	"strings"

	"headwater/graph"
	"headwater/graph/view"
	"headwater/ingest/derive"
	"headwater/internal/memory"
)

// tracedFlows are the operators of the flows of one script that queries have asked about. They are immutable once
// cached, and far smaller than the analysis that they come from.
type tracedFlows struct {
	// schemas are those that the analysis has read. The operators are valid for as long as these stay the same.
	schemas map[graph.Name][]string
	// schemasID changes when the flows are traced with other schemas.
	schemasID uint64
	// operators is nil for a flow that the script does not have.
	operators map[flowEnds][]*Operator
	size      int
}

// A tracedKey identifies tracedFlows, apart from how many flows they have so far.
type tracedKey struct{ script, schemasID uint64 }

var scriptSeed = maphash.MakeSeed()

// scriptKey hashes everything that the analysis of a contributor's script depends on, except schemas.
func (c *contributor) scriptKey(buffer *[]byte) uint64 {
	b := graph.AppendContent(graph.AppendName((*buffer)[:0], &c.script.subject), c.script.content)
	for _, list := range [...][]graph.Dataset{c.content.Reads, c.content.Writes} {
		for i := range list {
			b = graph.AppendName(b, &list[i].Name)
		}
	}
	*buffer = b
	return maphash.Bytes(scriptSeed, b)
}

// loadOperators sets the operators of flows that were derived from SQL.
func (e *edgeList) loadOperators(ctx context.Context) ([]view.Gap, error) {
	reader, schemas := schemaReader{ctx: ctx, view: e.view}, map[graph.Name][]string{}
	schemaOf := func(table graph.Name) []string {
		columns, ok := schemas[table]
		if !ok {
			columns, _ = reader.columns(table)
			schemas[table] = columns
		}
		return columns
	}
	var buffer []byte
	for _, c := range e.contributors {
		if !c.script.hasSQL() || c.content == nil {
			continue
		}
		key := c.scriptKey(&buffer)
		known, ok := e.session.details.operators.Get(key)
		if ok = ok && known.holdsWith(schemaOf); !ok {
			known = tracedFlows{schemasID: e.session.details.lastSchemasID.Add(1)}
		}
		if !ok || !e.setOperators(c, &known, nil) {
			var err error
			if known, err = e.traceFlows(ctx, c, known, schemaOf); err != nil {
				return nil, err
			}
			e.session.details.operators.Put(memory.Operators, key, known, known.size)
		}
		c.traced, c.schemas = tracedKey{key, known.schemasID}, known.schemas
	}
	return reader.gaps, reader.err
}

func (t *tracedFlows) holdsWith(schemaOf func(graph.Name) []string) bool {
	for table, columns := range t.schemas {
		if !slices.Equal(columns, schemaOf(table)) {
			return false
		}
	}
	return true
}

// traceFlows analyzes a contributor's script and sets the operators of its flows. It returns them with the known ones.
func (e *edgeList) traceFlows(
	ctx context.Context, c *contributor, known tracedFlows, schemaOf func(graph.Name) []string,
) (tracedFlows, error) {
	all := tracedFlows{schemas: map[graph.Name][]string{}, operators: map[flowEnds][]*Operator{}, size: known.size}
	all.schemasID = known.schemasID
	maps.Copy(all.operators, known.operators)
	trace, err := e.session.trace(ctx, c.script, c.content, func(table graph.Name) ([]string, bool) {
		all.schemas[table] = schemaOf(table)
		return all.schemas[table], len(all.schemas[table]) > 0
	})
	if err != nil {
		return all, err
	}
	shared := map[int]*Operator{} // most flows of a script pass the same operators
	e.setOperators(c, &all, func(ends flowEnds) (operators []*Operator) {
		for _, o := range trace.Passed(ends.from, ends.to) {
			if shared[o.ID] == nil {
				shared[o.ID] = newEdgeOperator(o)
				all.size += 48 + len(o.Snippet)
			}
			operators = append(operators, shared[o.ID])
		}
		all.size += 100 + 8*len(operators)
		return operators
	})
	if known.size == 0 {
		all.size += len(c.script.content.SQL) // the names of tables may point into it
		for _, columns := range all.schemas {
			all.size += 200 + 40*len(columns)
		}
	}
	return all, nil
}

func newEdgeOperator(o derive.Operator) *Operator {
	return &Operator{Kind: o.Kind, Snippet: optional(strings.Clone(o.Snippet))}
}

// setOperators gives a contributor's flows their operators. It calls trace for those that are not known, and adds the
// results. If trace is nil, it reports whether all were known.
func (e *edgeList) setOperators(c *contributor, known *tracedFlows, trace func(flowEnds) []*Operator) (ok bool) {
	ok = true
	for i := 0; i < len(c.flows) && ok; i++ {
		f := c.flows[i]
		from, to := e.endAliases(f.edge)
		eachAlias(f.edge, from, to, func(ends flowEnds) bool {
			if f.planOperators, ok = known.operators[ends]; !ok && trace != nil {
				f.planOperators, ok = trace(ends), true
				known.operators[ends] = f.planOperators
			}
			return ok && f.planOperators == nil
		})
	}
	return ok
}
