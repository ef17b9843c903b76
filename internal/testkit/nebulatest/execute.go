package nebulatest

import (
	"sync/atomic"

	"github.com/vesoft-inc/nebula-go/v3/nebula"
)

// An execution runs the clauses of a statement.
type execution struct {
	server     *Server
	store      *store
	session    *session
	params     map[string]*nebula.Value
	paramCache map[string]value // decoded parameters
	partitions partitionSet
}

// A partitionSet says which partitions may be written.
type partitionSet int

const (
	allPartitions partitionSet = iota
	evenPartitions
	oddPartitions
)

func (p partitionSet) has(part int) bool {
	return p == allPartitions || (part%2 == 0) == (p == evenPartitions)
}

// runAll runs statements in order until one fails, and returns the result of the last. Several INSERTs are all
// validated first, as graphd does.
func (r *execution) runAll(statements [][]clause) (t *table, err error) {
	atomic.AddUint64(&r.store.tick, 1)
	for _, s := range statements {
		switch c := s[0].(type) {
		case *useClause: // those after it are validated in this space
			if err := r.use(c); err != nil {
				return nil, err
			}
		case *insertClause:
			if len(statements) == 1 {
				continue
			}
			if err := r.validate(c); err != nil {
				return nil, err
			}
		}
	}
	for _, s := range statements {
		t = nil
		for _, c := range s {
			if t, err = r.runClause(c, t); err != nil {
				return nil, err
			}
		}
	}
	return t, nil
}

func (r *execution) runClause(c clause, in *table) (*table, error) {
	if !r.session.god && needsGod(c) {
		return nil, errorf(codeDenied, "PermissionError: No permission to write space.")
	}
	switch c := c.(type) {
	case *useClause:
		return nil, r.use(c)
	case *killClause:
		r.store.sessions.kill(c.session)
		return nil, nil
	case *createIndexClause:
		return nil, r.createIndex(c)
	case *createSpaceClause:
		return nil, r.createSpace(c)
	case *createClause:
		return nil, r.create(c)
	case *dropClause:
		return nil, r.drop(c)
	case *alterClause:
		return nil, r.alter(c)
	case *descClause:
		return r.describe(c)
	case *insertClause:
		return nil, r.insert(c)
	case *deleteClause:
		return nil, r.delete(c, in)
	case *unwindClause:
		return r.unwind(c)
	case *yieldClause:
		return r.yield(c, in)
	case *goClause:
		return r.goFrom(c, in)
	case *fetchClause:
		return r.fetch(c, in)
	case *limitClause:
		return limited(c, in), nil
	case *orderClause:
		return r.order(c, in)
	}
	return nil, errorf(codeSyntax, "SyntaxError: not understood")
}

// needsGod reports whether a clause is refused to the ADMIN of a space.
func needsGod(c clause) bool {
	switch c := c.(type) {
	case *killClause, *createSpaceClause:
		return true
	case *dropClause:
		return c.kind == "SPACE"
	}
	return false
}

// space returns the space that the session uses. The caller must hold the store's lock.
func (r *execution) space() (*space, error) {
	name := r.session.currentSpace()
	if name == "" {
		return nil, errorf(codeSemantic, "SemanticError: Space was not chosen.")
	}
	return r.store.space(name)
}

// An env is the context in which an expression is evaluated.
type env struct {
	r   *execution
	in  *table
	row []value // of in
	// The current edge or vertex, nil if there is none.
	schema *schema
	record []value
	// For an edge: the vertex where it was reached from, the other end, and its actual source and destination.
	start, other, src, dst string
	rank                   int64
}

func (r *execution) param(name string) value {
	v, ok := r.paramCache[name]
	if !ok {
		v = fromWire(r.params[name])
		if r.paramCache == nil {
			r.paramCache = map[string]value{}
		}
		r.paramCache[name] = v
	}
	return v
}

// eval evaluates an expression.
func (n *env) eval(e *expr) value {
	switch e.op {
	case opLiteral:
		return e.value
	case opParam:
		return n.r.param(e.name)
	case opInput:
		if i := n.in.column(e.name); i >= 0 {
			return n.row[i]
		}
		return value{}
	case opField:
		if m := n.eval(e.args[0]); m.kind == isMap {
			if v, ok := m.fields[e.name]; ok {
				return v
			}
		}
		return null
	case opIndex:
		list, i := n.eval(e.args[0]), n.eval(e.args[1])
		if list.kind == isList && i.kind == isInt && 0 <= i.i && i.i < int64(len(list.list)) {
			return list.list[i.i]
		}
		return null
	case opList:
		v := value{kind: isList, list: make([]value, len(e.args))}
		for i, a := range e.args {
			v.list[i] = n.eval(a)
		}
		return v
	case opAnd:
		return boolValue(n.eval(e.args[0]).isTrue() && n.eval(e.args[1]).isTrue())
	case opOr:
		return boolValue(n.eval(e.args[0]).isTrue() || n.eval(e.args[1]).isTrue())
	case opNot:
		if v := n.eval(e.args[0]); v.kind == isBool {
			return boolValue(v.i == 0)
		}
		return null
	case opProp, opProps, opSrc, opDst, opRank, opCall:
		return n.evalProperty(e)
	}
	return n.compute(e.op, n.eval(e.args[0]), n.eval(e.args[1]))
}

// compute evaluates a binary operator.
func (n *env) compute(o op, a, b value) value {
	switch o {
	case opPlus, opMinus:
		if a.kind != isInt || b.kind != isInt {
			return null
		}
		if o == opMinus {
			b.i = -b.i
		}
		return intValue(a.i + b.i)
	case opIn:
		for _, e := range b.list {
			if c, ok := a.compare(e); ok && c == 0 {
				return boolValue(true)
			}
		}
		return boolValue(false)
	}
	if a.kind <= isNull || b.kind <= isNull {
		return null
	}
	c, ok := a.compare(b)
	switch o {
	case opEqual:
		return boolValue(ok && c == 0)
	case opUnequal:
		return boolValue(!ok || c != 0)
	case opLess:
		return boolValue(ok && c < 0)
	case opLessEqual:
		return boolValue(ok && c <= 0)
	case opMore:
		return boolValue(ok && c > 0)
	default:
		return boolValue(ok && c >= 0)
	}
}

// evalProperty evaluates an expression about the current edge or vertex.
func (n *env) evalProperty(e *expr) value {
	if n.schema == nil {
		return value{}
	}
	switch e.op {
	case opProp, opProps:
		if e.op == opProp && e.name != n.schema.name {
			return value{} // a property of another edge type
		}
		i, ok := n.schema.index[e.prop]
		switch {
		case !ok:
			return null
		case i < len(n.record):
			return n.record[i]
		}
		return n.schema.columns[i].defaultValue()
	case opSrc, opDst, opRank:
		switch {
		case e.name != n.schema.name:
			return value{}
		case e.op == opSrc:
			return stringValue(n.start)
		case e.op == opDst:
			return stringValue(n.other)
		}
		return intValue(n.rank)
	}
	switch e.name {
	case "src(edge)":
		return stringValue(n.src)
	case "dst(edge)":
		return stringValue(n.dst)
	case "rank(edge)":
		return intValue(n.rank)
	case "type(edge)":
		return stringValue(n.schema.name)
	case "id($$)":
		return stringValue(n.other)
	}
	return stringValue(n.start) // id(vertex), id($^)
}

// walkExprs calls f with every node of the expression trees.
func walkExprs(exprs []*expr, f func(*expr) error) error {
	for _, e := range exprs {
		if e == nil {
			continue
		}
		if err := f(e); err != nil {
			return err
		}
		if err := walkExprs(e.args, f); err != nil {
			return err
		}
	}
	return nil
}

// checkExprs checks that the columns and properties that expressions use exist, and returns the properties by schema.
func (r *execution) checkExprs(exprs []*expr, in *table, schemas ...*schema) (props map[*schema][]string, err error) {
	props = map[*schema][]string{}
	return props, walkExprs(exprs, func(e *expr) error {
		switch e.op {
		case opInput:
			if in == nil || in.column(e.name) < 0 {
				return errorf(codeSemantic, "SemanticError: `$-.%s', not exist prop `%s'", e.name, e.name)
			}
		case opProp, opSrc, opDst, opRank:
			for _, sc := range schemas {
				if sc.name != e.name {
					continue
				}
				if e.op == opProp {
					if !r.store.hasColumn(sc, e.prop) {
						return errorf(codeSemantic, "SemanticError: not found the property `%s'", e.prop)
					}
					props[sc] = append(props[sc], e.prop)
				}
				return nil
			}
			return errorf(codeSemantic, "SemanticError: %s not found in space [%s].", e.name, r.session.currentSpace())
		case opCall, opProps:
			if len(schemas) == 0 {
				return errorf(codeSemantic, "SemanticError: %s is not allowed here", e.name)
			}
		}
		return nil
	})
}
