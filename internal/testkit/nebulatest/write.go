package nebulatest

import (
	"strings"
	"unicode/utf8"
)

// A partitionWrite changes one partition: completely, or not at all if a row is invalid.
type partitionWrite struct {
	err error
	ops []func(p *partition)
}

// writes are changes by partition.
type writes []partitionWrite

func (w writes) add(part int, op func(p *partition)) {
	w[part].ops = append(w[part].ops, op)
}

func (w writes) fail(part int, err error) {
	if w[part].err == nil {
		w[part].err = err
	}
}

// apply writes one partition after the other. Readers may see intermediate states.
func (r *execution) apply(sp *space, w writes) error {
	r.store.delay(w)
	var errs []error
	for part := range w {
		if len(w[part].ops) == 0 && w[part].err == nil || !r.partitions.has(part) {
			continue
		}
		r.store.mu.Lock()
		err := w[part].err
		if err == nil {
			err = r.store.checkLeader(sp, part)
		}
		if err == nil {
			for _, op := range w[part].ops {
				op(&sp.partitions[part])
			}
		}
		r.store.mu.Unlock()
		if err != nil {
			errs = append(errs, err)
		}
	}
	if len(errs) > 0 {
		return errs[0]
	}
	return nil
}

// lookupSchema returns the space and the tag or edge type that an INSERT or DELETE refers to, as far as graphd knows
// it.
func (r *execution) lookupSchema(name string, edge bool, columns []string) (*space, *schema, error) {
	r.store.mu.RLock()
	defer r.store.mu.RUnlock()
	sp, err := r.space()
	if err != nil {
		return nil, nil, err
	}
	schemas, _ := sp.schemas(edge)
	sc := schemas[name]
	if sc == nil || !r.store.knows(sc.createdAt, heartbeatsToGraphd) {
		if edge {
			return nil, nil, errorf(codeExecution, "EdgeNotFound: EdgeName `%s`", name)
		}
		return nil, nil, errorf(codeSemantic, "SemanticError: No schema found for `%s'", name)
	}
	for _, c := range columns {
		if !r.store.hasColumn(sc, c) {
			return nil, nil, errorf(codeSemantic, "SemanticError: Unknown column `%s' in schema", c)
		}
	}
	return sp, sc, nil
}

// validate checks an INSERT before it is executed.
func (r *execution) validate(c *insertClause) error {
	for i := range c.rows {
		if len(c.rows[i].values) != len(c.columns) {
			return errorf(codeSemantic, "SemanticError: Column count doesn't match value count.")
		}
	}
	_, _, err := r.lookupSchema(c.name, c.edge, c.columns)
	return err
}

func (r *execution) insert(c *insertClause) error {
	if err := r.validate(c); err != nil {
		return err
	}
	sp, sc, err := r.lookupSchema(c.name, c.edge, c.columns)
	if err != nil {
		return err
	}
	if err := r.store.checkStorage(sp, sc, c.columns); err != nil {
		return err
	}
	at := make([]int, len(c.columns))
	for i, name := range c.columns {
		at[i] = sc.index[name]
	}
	w := make(writes, len(sp.partitions))
	n := &env{r: r}
	for i := range c.rows {
		row, bad := n.newRow(sc, at, c.rows[i].values)
		if c.edge {
			insertEdge(w, sp, c, c.rows[i].key, row, bad)
			continue
		}
		vid := c.rows[i].key.src
		part := sp.partitionOf(strings.TrimRight(vid, "\x00"))
		id, err := sp.vertexID(vid)
		if bad = firstErr(err, bad); bad != nil {
			w.fail(part, bad)
			continue
		}
		k := recordKey{c.name, id}
		w.add(part, func(p *partition) {
			if _, ok := p.vertices[k]; !ok || !c.ifNotExists {
				p.vertices[k] = row
			}
		})
	}
	return r.apply(sp, w)
}

func insertEdge(w writes, sp *space, c *insertClause, k edgeKey, row []value, bad error) {
	src, err1 := sp.vertexID(k.src)
	dst, err2 := sp.vertexID(k.dst)
	out, in := sp.partitionOf(strings.TrimRight(k.src, "\x00")), sp.partitionOf(strings.TrimRight(k.dst, "\x00"))
	if err := firstErr(err1, err2, bad); err != nil {
		w.fail(out, err)
		w.fail(in, err)
		return
	}
	w.add(out, func(p *partition) {
		insertRecord(p.out, recordKey{c.name, src}, record{k.rank, dst, row}, c.ifNotExists)
	})
	w.add(in, func(p *partition) {
		insertRecord(p.in, recordKey{c.name, dst}, record{k.rank, src, row}, c.ifNotExists)
	})
}

// newRow returns the row that an INSERT stores. Columns that it does not set have their default.
func (n *env) newRow(sc *schema, at []int, values []*expr) ([]value, error) {
	row := make([]value, len(sc.columns))
	isSet := make([]bool, len(row))
	for i, e := range values {
		v, err := sc.columns[at[i]].convert(n.eval(e))
		if err != nil {
			return nil, err
		}
		row[at[i]], isSet[at[i]] = v, true
	}
	for i := range row {
		if isSet[i] {
			continue
		}
		c := &sc.columns[i]
		if !c.nullable && c.explicitDefault == nil {
			return nil, errorf(codeExecution, "Storage Error: The not null field doesn't have a default value.")
		}
		row[i] = c.defaultValue()
	}
	return row, nil
}

var bits = map[string]uint{"int8": 8, "int16": 16, "int32": 32, "int64": 64}

// convert checks that a value is valid for the column, and truncates it if the column is a fixed_string.
func (c *column) convert(v value) (value, error) {
	wrong := errorf(codeExecution,
		"Storage Error: The data type does not meet the requirements. Use the correct type of data.")
	if v.kind == isNull {
		if !c.nullable {
			return v, errorf(codeExecution, "Storage Error: The not null field cannot be null.")
		}
		return v, nil
	}
	switch c.kind {
	case "string":
		if v.kind != isString {
			return v, wrong
		}
	case "fixed_string":
		if v.kind != isString {
			return v, wrong
		}
		v.s, _, _ = strings.Cut(v.s, "\x00")
		for n := c.size; len(v.s) > c.size; n-- {
			if utf8.RuneStart(v.s[n]) {
				v.s = v.s[:n]
			}
		}
	case "bool":
		if v.kind != isBool {
			return v, wrong
		}
	default:
		if v.kind != isInt {
			return v, wrong
		}
		if n := 64 - bits[c.kind]; v.i<<n>>n != v.i {
			return v, errorf(codeExecution, "Storage Error: Out of range value.")
		}
	}
	return v, nil
}

func (r *execution) delete(c *deleteClause, in *table) error {
	if c.vertices != nil {
		return r.deleteVertices(c)
	}
	sp, sc, err := r.lookupSchema(c.edge, true, nil)
	if err != nil {
		return err
	}
	if err := r.store.checkStorage(sp, sc, nil); err != nil {
		return err
	}
	keys := c.keys
	if c.src != nil {
		if _, err := r.checkExprs([]*expr{c.src, c.dst, c.rank}, in); err != nil {
			return err
		}
		keys = nil
		n := &env{r: r, in: in}
		for _, n.row = range in.rows {
			src, dst, rank := n.eval(c.src), n.eval(c.dst), n.eval(c.rank)
			if src.kind == isString && dst.kind == isString && rank.kind == isInt {
				keys = append(keys, edgeKey{src.s, dst.s, rank.i})
			}
		}
	}
	w := make(writes, len(sp.partitions))
	for _, k := range keys {
		src, err1 := sp.vertexID(k.src)
		dst, err2 := sp.vertexID(k.dst)
		if err := firstErr(err1, err2); err != nil {
			return err
		}
		w.add(sp.partitionOf(src), func(p *partition) {
			deleteRecord(p.out, recordKey{c.edge, src},
				record{rank: k.rank, other: dst})
		})
		w.add(sp.partitionOf(dst), func(p *partition) {
			deleteRecord(p.in, recordKey{c.edge, dst},
				record{rank: k.rank, other: src})
		})
	}
	return r.apply(sp, w)
}

// deleteVertices removes the tags of vertices and, with WITH EDGE, their edges.
func (r *execution) deleteVertices(c *deleteClause) error {
	r.store.mu.Lock()
	defer r.store.mu.Unlock()
	sp, err := r.space()
	if err != nil {
		return err
	}
	for _, vid := range c.vertices {
		id, err := sp.vertexID(vid)
		if err != nil {
			return err
		}
		p := &sp.partitions[sp.partitionOf(id)]
		for tag := range sp.tags {
			delete(p.vertices, recordKey{tag, id})
		}
		if !c.withEdges {
			continue
		}
		for edge := range sp.edges {
			k := recordKey{edge, id}
			for _, e := range p.out[k] {
				deleteRecord(sp.partitions[sp.partitionOf(e.other)].in, recordKey{edge, e.other},
					record{rank: e.rank, other: id})
			}
			for _, e := range p.in[k] {
				deleteRecord(sp.partitions[sp.partitionOf(e.other)].out, recordKey{edge, e.other},
					record{rank: e.rank, other: id})
			}
			delete(p.out, k)
			delete(p.in, k)
		}
	}
	return nil
}
