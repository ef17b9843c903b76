package program

// This file applies a rule to a call, whether that is of a function, an operator, a command or a YAML file.

import (
	"slices"
	"strings"

	"headwater/ingest/internal/program/eval"
	"headwater/ingest/internal/rules"
	"headwater/ingest/task"
)

// A ruleCall is a call with the rules that match it.
type ruleCall struct {
	r *reader
	*rules.Match
	kind rules.Kind
	// name is that of the callee in messages.
	name string
	args eval.Args
	// self is the object of a method, and operator the task. Both may be nil.
	self     eval.Value
	operator *operator
	// isBuiltIn is set unless the rules are the user's. They then say all that is known about the call.
	isBuiltIn bool

	// item is the current one of the rule's each, and key its key in a mapping. Both may be nil.
	item, key eval.Value
	// values are those of the variables for that item.
	values *eval.Dict
	// frames are the DataFrames that the rule's reads refer to for that item.
	frames []eval.Value
	// scope collects the problems of that item, or is nil.
	scope *itemScope
}

// apply records what the call does. It returns its result, and whether the rules have found any SQL or table in it.
func (c *ruleCall) apply() (result eval.Value, hasActed bool) {
	r := c.r
	if !r.m.Importing() && !c.isBuiltIn {
		c.Use()
		r.accountFor(c.args)
		if c.operator != nil && c.operator.instance != nil { // a subclass may have made them from its own
			r.accountFor(c.operator.instance.Arguments())
			if at, ok := c.operator.instance.Constructor(); ok {
				r.accountForDefinition(at)
			}
		}
	}
	var results []eval.Value
	c.eachItem(func(c *ruleCall) {
		c.values = c.variables()
		if v := c.applyToItem(); v != nil {
			results = append(results, v)
		}
	})
	if returned := c.returned(); returned != nil {
		return returned, true
	} else if len(results) == 1 {
		return results[0], true
	} else if c.kind == rules.Function && len(c.SQL)+len(c.Reads)+len(c.Writes) == 0 {
		switch {
		case c.Reads != nil: // its rows come from no table
			return r.m.Derived(""), true
		case c.Connection != nil:
			_, to := c.connections()
			return to.connection, true
		}
	}
	return r.m.Derived(results...), results != nil
}

// returned returns the value of the rule's returns, or nil. If that refers to a list, it is a list too.
func (c *ruleCall) returned() eval.Value {
	values := c.expand(c.Returns, c.produced)
	if len(values) == 0 {
		return nil
	}
	c.values = c.variables()
	for i, v := range values {
		values[i] = either(c.rendered(c.loaded(v)), c.r.m.Derived())
	}
	isList := func(v eval.Value) bool { _, ok := v.(*eval.List); return ok }
	if len(values) > 1 || c.Returns.IsPlain() && slices.ContainsFunc(c.Returns.References[0].Resolve(c.find), isList) {
		return eval.ListOf(values...)
	}
	return values[0]
}

// applyOnce is apply for one item. It returns nil if there is nothing to do.
func (c *ruleCall) applyOnce() eval.Value {
	r := c.r
	statements, targets := c.statements(), c.names(c.Writes)
	var sources []storeName
	if !slices.ContainsFunc(statements, c.mayBeQuery) && (statements == nil || !c.isBuiltIn) {
		for _, n := range c.names(c.Reads) {
			if isFrame(n.value) {
				c.frames = append(c.frames, n.value)
			} else {
				sources = append(sources, n)
			}
		}
	}
	c.noteIfPartial(statements, sources, targets)
	if len(statements)+len(sources)+len(targets) == 0 {
		return c.withFrames(nil)
	}
	r.m.Effect()
	from, to := c.connections()
	targets = c.noteTargets(to, targets, statements)

	var result eval.Value
	for _, sql := range statements {
		result = c.run(sql, from, to, targets)
	}
	switch {
	case statements != nil && sources == nil:
	case targets == nil:
		result = c.withFrames(c.read(from, sources))
	case sources == nil:
		c.write(to, targets, c.input()...)
	default:
		c.transfer(from, sources, to, targets)
	}
	return either(result, r.m.Derived(""))
}

// withFrames returns the rows of a call that only reads, which may be nil, together with those of the DataFrames that
// it reads.
func (c *ruleCall) withFrames(rows eval.Value) eval.Value {
	if c.frames == nil {
		return rows
	}
	all := slices.Clone(c.frames)
	if rows != nil {
		all = append(all, rows)
	}
	return c.r.frameOver(c.r.m.Derived(all...), nil)
}

// mayBeQuery reports whether SQL ends with a query, or is not known.
func (c *ruleCall) mayBeQuery(sql eval.Value) bool {
	text, isKnown := sql.(string)
	return !isKnown || c.r.lastQueryIn(text) >= 0
}

// input returns the values whose rows a call without SQL and sources writes. If no argument has any, their origin is
// unknown, unless the rule says that there is none or a command has an input.
func (c *ruleCall) input() []eval.Value {
	m := c.r.m
	if values := c.data(); m.RowsOf(values...) != nil {
		return values
	}
	if c.Reads != nil && len(c.Reads) == 0 || c.args.Get(-1, "stdin") != nil {
		return []eval.Value{m.Derived("")}
	} else if c.isBuiltIn && c.kind == rules.Function { // the program may have made the rows up
		return []eval.Value{m.Derived(slices.DeleteFunc(c.args.Values(), isConnection)...)}
	}
	return []eval.Value{m.Derived()}
}

// allColumns means all columns of a table in the order of its definition.
var allColumns = []string{"*"}

// columns returns the names of those that the call fills, or allColumns, or nil if not all are known.
func (c *ruleCall) columns() (names []string) {
	for _, v := range c.expand(c.Columns, c.rendered) {
		for name := range strings.SplitSeq(c.r.text(v), ",") {
			names = append(names, strings.Trim(name, " \t\n\"`"))
		}
	}
	if slices.ContainsFunc(names, func(name string) bool { return name == "" || isUnknown(name) }) {
		return nil
	}
	return names
}

// noteIfPartial records the arguments that the user's rules may have missed: those that they don't refer to, and all
// tables if the rules give no source or no target.
func (c *ruleCall) noteIfPartial(statements []eval.Value, sources, targets []storeName) {
	if c.isBuiltIn || c.Ignore || c.Returns != nil {
		return
	}
	writesItself := func(sql eval.Value) bool { return !c.mayBeQuery(sql) }
	hasSource := statements != nil || sources != nil || c.data() != nil
	call := rules.Call{Kind: c.kind, Name: c.name, HasRule: true}
	call.HasBothEnds = hasSource && (targets != nil || slices.ContainsFunc(statements, writesItself))
	args := c.args
	if c.operator != nil {
		call.Line, args = c.operator.line, c.operator.withoutTaskID(args)
	}
	if item, ok := c.item.(*eval.Dict); ok {
		args = eval.Args{Keywords: c.r.keywords(item)}
	}
	c.r.noteCall(call, args, func(name string) bool {
		given, _ := args.Get(-1, name).(string)
		isSame := func(k eval.Keyword) bool { return k.Value == given && c.Refers(k.Name) } // by its position
		return c.Refers(name) || given != "" && slices.ContainsFunc(args.Keywords, isSame)
	})
}

// data returns the values that have rows: the DataFrames that the rule reads, or else the arguments.
func (c *ruleCall) data() (values []eval.Value) {
	m := c.r.m
	if c.frames != nil {
		return c.frames
	}
	for _, v := range append(c.args.Values(), c.self) {
		switch v = c.produced(v); {
		case isConnection(v) || m.RowsOf(v) == nil:
		case !isFrame(v) && !eval.IsUnknown(v):
			values = append(values, m.Derived(v))
		case !slices.Contains(values, v):
			values = append(values, v)
		}
	}
	return values
}

// read returns the rows of some data stores.
func (c *ruleCall) read(from side, sources []storeName) eval.Value {
	r := c.r
	if from.isSpark && len(sources) == 1 && !sources[0].isPath {
		return r.wrap(r.observe(r.sparkTable(from.qualified(r.m.Text(sources[0].value)))))
	}
	var refs []task.Ref
	for _, n := range sources {
		refs = append(refs, from.ref(n))
	}
	if from.isSpark {
		return r.frameOver(r.read(refs...), nil)
	}
	return r.read(refs...)
}

// write stores the rows in some values, whose columns keep their names.
func (c *ruleCall) write(to side, targets []storeName, values ...eval.Value) {
	r := c.r
	for _, n := range targets {
		df, isFrame := either(values...).(dataFrame)
		isFrame = isFrame && len(values) == 1
		switch w := (&sparkWriter{sparkOptions: sparkOptions{r: r, options: map[string]eval.Value{}}, rows: df}); {
		case isFrame && n.isPath:
			w.save(n.value)
		case isFrame && to.db.Namespace == r.sparkTarget().db.Namespace:
			w.toTable(to.qualified(r.m.Text(n.value)), true, true)
		case isFrame && c.Columns == nil && !c.isBuiltIn:
			if table := to.ref(n); table.Name != "" {
				w.writeTo(r.sparkNameOf(table))
			}
		case n.isPath && r.isBuffer(n.value):
			r.store(n.value, r.m.Derived(values...))
		default:
			c.store(to, n, Transfer{Unchanged: true, ByName: c.columns() == nil, Columns: c.columns()}, values...)
		}
	}
}

// store adds a transfer to a data store, unless that is not known.
func (c *ruleCall) store(to side, target storeName, t Transfer, values ...eval.Value) {
	if t.To = to.ref(target); t.To.Name != "" {
		to.noteInsert(t.To, values...)
		c.r.transfer(t, values...)
	}
}

// transfer moves the rows of some data stores to others.
func (c *ruleCall) transfer(from side, sources []storeName, to side, targets []storeName) {
	r := c.r
	var refs []task.Ref
	for _, n := range sources {
		refs = append(refs, from.ref(n))
	}
	if !c.Copies {
		c.write(to, targets, r.m.Derived(append(c.data(), from.rowsIn(refs...))...))
		return
	}

	// Within a database, a statement also copies the columns that only become known later.
	isWithin, columns := from.isSame(to) && !c.isBuiltIn && c.Columns == nil, c.columns()
	byName := !slices.Equal(columns, allColumns)
	if !byName {
		columns = nil
	}
	for i, source := range refs {
		for _, n := range targets {
			if !isWithin || sources[i].isPath || n.isPath {
				t := Transfer{Unchanged: true, ByName: byName, Columns: columns, IsCopy: byName && !c.isBuiltIn}
				c.store(to, n, t, from.rowsIn(source))
			} else if source.Name != "" {
				c.fill(to, to.ref(n), "SELECT * FROM "+quotedTable(to.dialect, source.Name), 0)
			}
		}
	}
}
