package eval

import (
	"iter"
	"slices"
	"strings"
)

// A Value is nil, a bool, an int, a float64, a string, a *List, a *Dict, an *Unknown, or has some of the interfaces below. It must be
// comparable, unless it is a Func or a Method.
type Value = any

// What the values of libraries can do.
type (
	// An Object has attributes.
	Object interface {
		Attribute(m *Machine, name string) (Value, bool)
	}
	// A Callable can be called.
	Callable interface {
		Call(m *Machine, a Args) Value
	}
	// An Indexable has items.
	Indexable interface {
		Item(m *Machine, key Value) Value
	}
	// An Operand has operators. other is nil for one with a single operand. If reversed is set, it is the left one.
	Operand interface {
		Operate(m *Machine, op string, other Value, reversed bool) (Value, bool)
	}
	// A Context is entered by a with statement.
	Context interface {
		Enter(m *Machine) (value Value, exit func())
	}
	// A Settable has attributes that can be set.
	Settable interface {
		Set(m *Machine, name string, v Value)
	}
	// A Carrier has rows of data stores, or something that is computed from them.
	Carrier interface {
		Carried(m *Machine) []Rows
	}
)

// Rows identify where data is from. They are comparable, and only the host knows more about them.
type Rows any

// A Func is a function in Go.
type Func func(m *Machine, a Args) Value

// Call implements Callable.
func (f Func) Call(m *Machine, a Args) Value { return f(m, a) }

// Args are the arguments of a call.
type Args struct {
	List     []Value
	Keywords []Keyword
	// Name is that of the function as it is called, or empty.
	Name string
	// isStatement is set if the result of the call is not used.
	isStatement bool
}

// A Keyword is an argument with a name.
type Keyword struct {
	Name  string
	Value Value
}

// IsStatement reports whether the result of the call is known not to be used.
func (a Args) IsStatement() bool { return a.isStatement }

// Positional returns arguments without names.
func Positional(list ...Value) Args { return Args{List: list} }

// Get returns the argument at a position or with one of some names, or nil. A negative position is none.
func (a Args) Get(i int, names ...string) Value {
	if i >= 0 && i < len(a.List) {
		return a.List[i]
	}
	for _, name := range names {
		for _, k := range slices.Backward(a.Keywords) {
			if k.Name == name && k.Value != nil {
				return k.Value
			}
		}
	}
	return nil
}

// From returns the arguments without the first n that have no name.
func (a Args) From(n int) Args {
	a.List = a.List[min(n, len(a.List)):]
	return a
}

// Values returns all arguments.
func (a Args) Values() []Value {
	all := slices.Clone(a.List)
	for _, k := range a.Keywords {
		all = append(all, k.Value)
	}
	return all
}

// A List is a list, a tuple or a set.
type List struct {
	Items        []Value
	Tuple, isSet bool
	// vague is set if a loop has filled it whose rounds are not known. Its items then only show what it may have.
	vague bool
	// skips, unless nil, reports whether a loop leaves an item out because of what its earlier rounds have done.
	skips func(item Value) bool
}

// ListOf returns a list of values of one type.
func ListOf[T any](items ...T) *List {
	list := &List{Items: make([]Value, len(items))}
	for i, item := range items {
		list.Items[i] = item
	}
	return list
}

func tuple(items ...Value) *List { return &List{Items: items, Tuple: true} }

// A Dict keeps its keys in the order in which they were added. The zero value is empty.
type Dict struct {
	keys, values []Value
	index        map[Value]int
	// Open is set if it may have further keys.
	Open bool
	// fallback makes the value of a missing key, unless it is nil.
	fallback Value
}

// DictOf returns a dictionary with the keywords of a call.
func DictOf(keywords ...Keyword) *Dict {
	d := &Dict{}
	for _, k := range keywords {
		d.Put(k.Name, k.Value)
	}
	return d
}

// keyOf returns a comparable form of a value.
func keyOf(v Value) Value {
	switch x := v.(type) {
	case Func, Method:
		return nil
	case *List:
		if len(x.Items) == 2 && !isList(x.Items[0]) && !isList(x.Items[1]) {
			return [2]Value{keyOf(x.Items[0]), keyOf(x.Items[1])}
		}
	}
	return v
}

func isList(v Value) bool {
	_, ok := v.(*List)
	return ok
}

// Get returns the value for a key. The dictionary may be nil.
func (d *Dict) Get(key Value) (Value, bool) {
	if d == nil {
		return nil, false
	}
	i, ok := d.index[keyOf(key)]
	if !ok {
		return nil, false
	}
	return d.values[i], true
}

// At returns the value for a key, or nil.
func (d *Dict) At(key string) Value {
	v, _ := d.Get(key)
	return v
}

// Put sets the value for a key.
func (d *Dict) Put(key, v Value) {
	if i, ok := d.index[keyOf(key)]; ok {
		d.values[i] = v
		return
	}
	if d.index == nil {
		d.index = map[Value]int{}
	}
	d.index[keyOf(key)], d.keys, d.values = len(d.keys), append(d.keys, key), append(d.values, v)
	d.Open = d.Open || IsVague(key)
}

// All yields the keys and their values. The dictionary may be nil.
func (d *Dict) All() iter.Seq2[Value, Value] {
	return func(yield func(k, v Value) bool) {
		for i := 0; d != nil && i < len(d.keys) && yield(d.keys[i], d.values[i]); i++ {
		}
	}
}

// An Unknown is a value that only a run can know, with what it has been made from.
type Unknown struct {
	// Name is what a placeholder calls it. IsSetting is set if that is the name of a variable of the environment or the like.
	Name      string
	IsSetting bool
	// Default, unless nil, is what is written in its place. Conditions do not rely on it.
	Default Value
	// Path is its qualified name if it is a part of a library. Type is the one that a parameter is declared with, or empty.
	Path, Type string
	// Of has the attribute Member or the item at Key, if it is one.
	Of     Value
	Member string
	Key    Value
	// Callee has returned it for Args, if it is the result of a call. Results are those of calls of its own methods.
	Callee  *Unknown
	Args    Args
	Results []*Unknown
	// Fields are the attributes that the program has set.
	Fields map[string]Value
	// Rows are those that it has been computed from. Unchanged is set if it is these, as they are.
	Rows      []Rows
	Unchanged bool
	// Columns are all that it has as a frame of pandas, or nil. The slice is never modified.
	Columns []string
	// index has those that set_index has taken from them.
	index []string

	// IsExamined is set once the program has compared it, or has looked at a part of it.
	IsExamined bool

	// isGenerated is set if it holds no data from outside the program. See [Machine.IsGenerated].
	isGenerated bool
	// test is the condition that it is the result of, or nil. assumed is what the current path takes it for.
	test    *test
	assumed assumption
	// undefinedIn, unless nil, is the module that uses it by a name which nothing known defines.
	undefinedIn *Module
	// members are the attributes that have been read.
	members []*Unknown
	// heir, unless nil, is the instance of the program whose class extends that of this object.
	heir *Instance
}

// Extend implements Base.
func (u *Unknown) Extend(i *Instance) { u.heir = i }

// Receiver returns the object of a method. If a class of the program has inherited the method, that is its instance.
func (u *Unknown) Receiver() Value {
	if base, ok := u.Of.(*Unknown); ok && base.heir != nil {
		return base.heir
	}
	return u.Of
}

// Carried implements Carrier.
func (u *Unknown) Carried(*Machine) []Rows { return u.Rows }

// Derived returns a value that is computed from some others in a way that is not known.
func (m *Machine) Derived(from ...Value) *Unknown {
	const size = 300 // bytes, about
	m.Budget.Retain(size)
	u := &Unknown{Rows: m.RowsOf(from...)}
	u.isGenerated = u.Rows == nil && len(from) > 0 && m.IsGenerated(from...)
	for _, v := range from {
		if x, ok := v.(*Unknown); ok && x.Name == dateName {
			u.Name = dateName
		}
	}
	return u
}

// dateName is that of all that is computed from the time. In a path it is taken for a partition.
const dateName = "date"

// RowsOf returns the rows in some values and in their items.
func (m *Machine) RowsOf(values ...Value) (all []Rows) {
	const deepest, widest = 4, 50
	var visit func(values []Value, depth int)
	visit = func(values []Value, depth int) {
		if depth > 0 {
			values = values[:min(len(values), widest)]
		}
		for _, v := range values {
			var found []Rows
			isDistinct := false
			switch x := v.(type) {
			case string:
				if IsVague(x) {
					found, isDistinct = m.origins[x].rows, true
				}
			case Carrier:
				found = x.Carried(m)
			default:
				if inner := partsOf(v); inner != nil && depth < deepest {
					visit(inner, depth+1)
				}
			}
			m.step(1 + len(found)*(1+len(all)/widest))
			earlier := all
			for _, rows := range found {
				if !isDistinct { // a text may have thousands, which need not be compared with each other
					earlier = all
				}
				if !slices.Contains(earlier, rows) {
					all = append(all, rows)
				}
			}
		}
	}
	visit(values, 0)
	return all
}

// partsOf returns the items of a list, or the values of a dictionary or of a record.
func partsOf(v Value) []Value {
	switch x := v.(type) {
	case *List:
		return x.Items
	case *Dict:
		return x.values
	case *Instance:
		if x.isRecord {
			return x.Fields.values
		}
	}
	return nil
}

// Setting returns a value that the environment, the command line or a configuration has under a name. fallback may be nil.
func (m *Machine) Setting(name string, fallback Value) Value {
	if given, ok := m.host.Variable(name); ok {
		return given
	}
	if text, ok := m.Parameters[name]; ok {
		all := m.Parameters
		m.Parameters = nil // what is not known in the value may have the same name
		defer func() { m.Parameters = all }()
		return m.argument(text)
	}
	u := m.settings[name]
	if u == nil {
		u = &Unknown{Name: name, IsSetting: true, isGenerated: true}
		m.settings[name] = u
	}
	if fallback = Known(fallback); fallback != nil && fallback != "" && !IsUnknown(fallback) {
		if earlier, ok := u.Default.(string); ok && Value(earlier) != fallback { // each use keeps its own default
			other := *u
			u, m.settings[name] = &other, &other
		}
		u.Default = fallback
		m.name(fallback, name)
	} else if fallback == "" {
		m.noteEmpty(name)
	}
	return u
}

// settingOf is Setting for a key of some value. The environment does not have the Parameters.
func (m *Machine) settingOf(holder *Unknown, name string, fallback Value) Value {
	if holder.Path == "" && !holder.isGenerated { // it may as well be a field of a response
		return foreign(m.Setting(name, fallback))
	}
	if all := m.Parameters; strings.HasPrefix(holder.Path, "os.") {
		if m.environ != nil {
			if v, ok := m.environ.Get(name); ok {
				return v
			} else if !m.environ.Open {
				return fallback
			}
		}
		m.Parameters = nil
		defer func() { m.Parameters = all }()
	}
	return m.Setting(name, fallback)
}

// Sample returns a list of which only one item is known that it may have.
func Sample(item Value) *List { return &List{Items: []Value{item}, vague: true} }

// Known returns what an Unknown is assumed to be, or its default. It returns other values as they are.
func Known(v Value) Value {
	if u, ok := v.(*Unknown); ok {
		if u.assumed.value != nil {
			return u.assumed.value
		} else if u.Default != nil {
			return u.Default
		}
	}
	return v
}

// IsUnknown reports whether a value is an *Unknown.
func IsUnknown(v Value) bool {
	_, ok := v.(*Unknown)
	return ok
}
