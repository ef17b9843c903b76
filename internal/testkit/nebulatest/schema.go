package nebulatest

import (
	"fmt"
	"maps"
	"slices"
	"sync/atomic"
)

// A column is a column of a tag or an edge type.
type column struct {
	name            string
	kind            string
	size            int // of a fixed_string
	nullable        bool
	explicitDefault *value // nil if there is none
	createdAt       uint64 // tick
}

func (c *column) typeName() string {
	if c.kind == "fixed_string" {
		return fmt.Sprintf("fixed_string(%d)", c.size)
	}
	return c.kind
}

// defaultValue returns the value of the column in a row that does not set it.
func (c *column) defaultValue() value {
	if c.explicitDefault != nil {
		return *c.explicitDefault
	}
	return null
}

// A schema is a tag or an edge type. It is immutable; a change replaces it.
type schema struct {
	name      string
	edge      bool
	columns   []column
	index     map[string]int
	createdAt uint64
}

func newSchema(name string, edge bool, columns []column, born uint64) *schema {
	s := &schema{name: name, edge: edge, columns: columns, index: map[string]int{}, createdAt: born}
	for i, c := range columns {
		s.index[c.name] = i
	}
	return s
}

// A space is a graph.
type space struct {
	name            string
	parts, replicas int64
	vidLen          int
	createdAt       uint64
	tags, edges     map[string]*schema
	partitions      []partition
	indexes         map[string]string // the tags, by the names of their indexes
}

// graphd knows of a change one heartbeat later, storaged two heartbeats later.
const (
	heartbeatsToGraphd   = 1
	heartbeatsToStoraged = 2
)

// knows reports whether a change made at a tick has arrived, given the number of heartbeats that it takes. There is one
// tick for each statement.
func (s *store) knows(born, by uint64) bool {
	return atomic.LoadUint64(&s.tick) >= born+by*s.heartbeat
}

// space returns a space that graphd knows.
func (s *store) space(name string) (*space, error) {
	sp := s.spaces[name]
	if sp == nil || !s.knows(sp.createdAt, heartbeatsToGraphd) {
		return nil, errorf(codeExecution, "SpaceNotFound: SpaceName `%s`", name)
	}
	return sp, nil
}

// checkLeader returns an error if a partition has no leader yet. The partitions of a new space get theirs one by one.
func (s *store) checkLeader(sp *space, part int) error {
	if s.heartbeat > 0 && atomic.LoadUint64(&s.tick) < sp.createdAt+heartbeatsToStoraged*s.heartbeat+uint64(part) {
		return errorf(codeExecution, "Storage Error: Not the leader of %d. Please retry later.", part+1)
	}
	return nil
}

// checkStorage returns an error if storaged does not know a schema or one of its columns yet.
func (s *store) checkStorage(sp *space, sc *schema, columns []string) error {
	what := "Tag"
	if sc.edge {
		what = "Edge"
	}
	switch {
	case !s.knows(sp.createdAt, heartbeatsToStoraged):
		return errorf(codeExecution, "Storage Error: Space not found.")
	case !s.knows(sc.createdAt, heartbeatsToStoraged):
		return errorf(codeExecution, "Storage Error: %s not found.", what)
	}
	for _, c := range columns {
		if i, ok := sc.index[c]; !ok || !s.knows(sc.columns[i].createdAt, heartbeatsToStoraged) {
			return errorf(codeExecution, "Storage Error: %s prop not found.", what)
		}
	}
	return nil
}

// hasColumn reports whether graphd knows a column.
func (s *store) hasColumn(sc *schema, name string) bool {
	i, ok := sc.index[name]
	return ok && s.knows(sc.columns[i].createdAt, heartbeatsToGraphd)
}

func (r *execution) use(c *useClause) error {
	if r.store.metadDown.Load() {
		return errMetad
	}
	r.store.mu.RLock()
	_, err := r.store.space(c.space)
	r.store.mu.RUnlock()
	if err != nil {
		return err
	}
	r.session.mu.Lock()
	defer r.session.mu.Unlock()
	r.session.space = c.space
	return nil
}

func (r *execution) createSpace(c *createSpaceClause) error {
	s := r.store
	s.mu.Lock()
	defer s.mu.Unlock()
	switch {
	case s.spaces[c.name] != nil && c.ifNotExists:
		return nil
	case s.spaces[c.name] != nil:
		return errorf(codeExecution, "Existed!")
	case c.replicas > 1:
		return errorf(codeExecution, "Host not enough!")
	case c.parts < 1 || c.vid < 1:
		return errorf(codeExecution, "Invalid param!")
	}
	sp := &space{name: c.name, parts: c.parts, replicas: c.replicas, vidLen: int(c.vid),
		createdAt: atomic.LoadUint64(&s.tick), indexes: map[string]string{}, tags: map[string]*schema{}, edges: map[string]*schema{}}
	sp.partitions = make([]partition, c.parts)
	for i := range sp.partitions {
		sp.partitions[i].init()
	}
	s.spaces[c.name] = sp
	return nil
}

func (r *execution) drop(c *dropClause) error {
	r.store.mu.Lock()
	defer r.store.mu.Unlock()
	if c.kind == "SPACE" {
		if r.store.spaces[c.name] == nil && !c.ifExists {
			return errorf(codeExecution, "Space not existed!")
		}
		delete(r.store.spaces, c.name)
		return nil
	}
	sp, err := r.space()
	if err != nil {
		return err
	}
	if c.kind == "INDEX" {
		if sp.indexes[c.name] == "" && !c.ifExists {
			return errorf(codeExecution, "Index not existed!")
		}
		delete(sp.indexes, c.name)
		return nil
	}
	schemas, _ := sp.schemas(c.kind == "EDGE")
	if schemas[c.name] == nil && !c.ifExists {
		return errorf(codeExecution, "Not existed!")
	}
	if slices.Contains(slices.Collect(maps.Values(sp.indexes)), c.name) {
		return errorf(codeExecution, "Related index exists, please drop index first")
	}
	delete(schemas, c.name)
	for i := range sp.partitions {
		sp.partitions[i].dropSchema(c.name)
	}
	return nil
}

func (r *execution) createIndex(c *createIndexClause) error {
	r.store.mu.Lock()
	defer r.store.mu.Unlock()
	sp, err := r.space()
	if err != nil {
		return err
	}
	if tag := sp.tags[c.tag]; tag == nil || !slices.ContainsFunc(tag.columns, func(have column) bool { return have.name == c.column }) {
		return errorf(codeExecution, "Key not existed!")
	}
	sp.indexes[c.name] = c.tag
	return nil
}

// schemas returns the edge types and the tags, or the other way round.
func (sp *space) schemas(edge bool) (schemas, others map[string]*schema) {
	if edge {
		return sp.edges, sp.tags
	}
	return sp.tags, sp.edges
}

func (r *execution) create(c *createClause) error {
	s := r.store
	s.mu.Lock()
	defer s.mu.Unlock()
	sp, err := r.space()
	if err != nil {
		return err
	}
	schemas, others := sp.schemas(c.edge)
	switch {
	case others[c.name] != nil:
		return errorf(codeExecution, "Schema with same name exists")
	case schemas[c.name] != nil && c.ifNotExists:
		return nil
	case schemas[c.name] != nil:
		return errorf(codeExecution, "Existed!")
	}
	now := atomic.LoadUint64(&s.tick)
	columns := slices.Clone(c.columns)
	for i := range columns {
		columns[i].createdAt = now
	}
	schemas[c.name] = newSchema(c.name, c.edge, columns, now)
	return nil
}

func (r *execution) alter(c *alterClause) error {
	s := r.store
	s.mu.Lock()
	defer s.mu.Unlock()
	sp, err := r.space()
	if err != nil {
		return err
	}
	schemas, _ := sp.schemas(c.edge)
	sc := schemas[c.name]
	if sc == nil {
		return errorf(codeExecution, "Tag not existed!")
	}
	columns := slices.Clone(sc.columns)
	for _, col := range c.columns {
		if _, ok := sc.index[col.name]; ok {
			return errorf(codeExecution, "Existed!")
		}
		col.createdAt = atomic.LoadUint64(&s.tick)
		columns = append(columns, col)
	}
	schemas[c.name] = newSchema(sc.name, sc.edge, columns, sc.createdAt)
	return nil
}

// describe answers from the data of metad, which is always up to date.
func (r *execution) describe(c *descClause) (*table, error) {
	r.store.mu.RLock()
	defer r.store.mu.RUnlock()
	if c.kind == "SPACE" {
		sp := r.store.spaces[c.name]
		if sp == nil {
			return nil, errorf(codeExecution, "SpaceNotFound: SpaceName `%s`", c.name)
		}
		return &table{
			columns: []string{"ID", "Name", "Partition Number", "Replica Factor", "Charset", "Collate", "Vid Type",
				"Comment"},
			rows: [][]value{{intValue(1), stringValue(sp.name), intValue(sp.parts), intValue(sp.replicas),
				stringValue("utf8"), stringValue("utf8_bin"),
				stringValue(fmt.Sprintf("FIXED_STRING(%d)", sp.vidLen)), {}}},
		}, nil
	}
	sp, err := r.space()
	if err != nil {
		return nil, err
	}
	schemas, _ := sp.schemas(c.kind == "EDGE")
	sc := schemas[c.name]
	if sc == nil {
		return nil, errorf(codeExecution, "%s not existed!",
			map[bool]string{true: "Edge", false: "Tag"}[c.kind == "EDGE"])
	}
	t := &table{columns: []string{"Field", "Type", "Null", "Default", "Comment"}}
	for i := range sc.columns {
		col := &sc.columns[i]
		nullable, byDefault := "NO", value{}
		if col.nullable {
			nullable = "YES"
		}
		if col.explicitDefault != nil {
			byDefault = *col.explicitDefault
		}
		t.rows = append(t.rows, []value{stringValue(col.name), stringValue(col.typeName()), stringValue(nullable),
			byDefault, {}})
	}
	return t, nil
}
