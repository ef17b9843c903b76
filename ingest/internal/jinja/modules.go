package jinja

// An attributes is an object with fixed ones, such as a module or a class. call may be nil.
type attributes struct {
	values map[string]Value
	call   Func
}

// Attribute implements Object.
func (o *attributes) Attribute(_ *State, name string) (Value, bool) {
	v, ok := o.values[name]
	return v, ok
}

// Call implements Callable.
func (o *attributes) Call(s *State, a Args) Value {
	if o.call == nil {
		s.Fail("a module can't be called")
	}
	return o.call(s, a)
}

// Modules has those of Python that dbt offers: datetime, pytz, re and itertools.
var Modules Object = &attributes{values: map[string]Value{
	"datetime": &attributes{values: map[string]Value{
		"datetime": momentClass(false), "date": momentClass(true), "timedelta": Func(newDuration),
		"timezone": &attributes{values: map[string]Value{"utc": utc}}, "UTC": utc,
	}},
	"pytz":      &attributes{values: map[string]Value{"timezone": Func(func(*State, Args) Value { return utc }), "utc": utc, "UTC": utc}},
	"re":        regexpModule(),
	"itertools": &attributes{values: map[string]Value{"product": Func(product), "chain": Func(chain)}},
}}

func product(s *State, a Args) Value {
	tuples := NewList(NewTuple())
	for _, factor := range a.List {
		longer := new(List)
		for _, tuple := range tuples.Items {
			for _, item := range s.Items(factor) {
				s.append(longer, s.operate("+", tuple, NewTuple(item)))
			}
		}
		tuples = longer
	}
	return tuples
}

func chain(s *State, a Args) Value {
	all := new(List)
	for _, part := range a.List {
		s.append(all, s.Items(part)...)
	}
	return all
}

// Zip is Python's zip.
func Zip(s *State, a Args) Value {
	lists, tuples := make([][]Value, len(a.List)), new(List)
	shortest := 0
	for i, v := range a.List {
		lists[i] = s.Items(v)
		if i == 0 || len(lists[i]) < shortest {
			shortest = len(lists[i])
		}
	}
	for i := range shortest {
		tuple := NewTuple()
		for _, items := range lists {
			s.append(tuple, items[i])
		}
		s.append(tuples, tuple)
	}
	return tuples
}
