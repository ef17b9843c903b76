package eval

import (
	"slices"
	"strings"

	"headwater/ingest/internal/program/syntax"
)

// This file has the decorators of libraries whose effect depends on their arguments.

// withOption returns a function with an option of Click.
func (m *Machine) withOption(f *Function, option Args) *Function {
	if f.defaults == nil {
		f.defaults = map[string]Value{}
	}
	name, value := optionName(option), option.Get(-1, "default")
	given, _ := m.option(option.List...)
	if given != nil {
		f.given = append(f.given, name)
	}
	if compute, ok := value.(*Function); ok {
		value = m.Call(compute, Args{})
	}
	if variable, ok := option.Get(-1, "envvar").(string); ok {
		if set, isSet := m.host.Variable(variable); isSet {
			value, f.given = set, append(f.given, name)
		}
	}

	// Several switches share a parameter, and the one on the command line wins over the default one.
	flag := option.Get(-1, "flag_value")
	if flag != nil {
		if given == true || value == true && f.defaults[name] == nil {
			f.defaults[name] = flag
		}
		return f
	}
	if given != nil {
		value = given
	}
	f.defaults[name] = value

	// The function gets what the callback makes of the value.
	callback := option.Get(-1, "callback")
	if hasOtherOption(option.Keywords, parameterOptions) {
		callback = Func(func(*Machine, Args) Value { return &Unknown{Name: name} })
	}
	if callback == nil || option.Get(-1, "expose_value") == false {
		return f
	}
	return f.decorated(decoration{wrapper: Func(func(m *Machine, a Args) Value {
		if a.Get(-1, name) == nil {
			result := m.Call(callback, Positional(m.Derived(), m.Derived(), m.Setting(name, f.defaults[name])))
			a.Keywords = append(slices.Clip(a.Keywords), Keyword{Name: name, Value: result})
		}
		return m.Call(f, a)
	})})
}

// applyDefaultMap replaces the defaults of a command of Click by those in the settings of its context.
func (m *Machine) applyDefaultMap(f *Function, settings Value) {
	all, ok := settings.(*Dict)
	if !ok {
		return
	}
	defaults, _ := all.Get("default_map")
	known, isKnown := defaults.(*Dict)
	for name := range f.defaults {
		if slices.Contains(f.given, name) {
			continue
		}
		if isKnown {
			if value, has := known.Get(name); has {
				f.defaults[name] = value
			}
		} else if defaults != nil {
			f.defaults[name] = nil
		}
	}
}

// onlyValidates reports whether some values have schemas of Pandera that are all known to pass on the same rows and
// columns. Those in files are not looked into.
func onlyValidates(pending []Value) bool {
	const mostValues = 10_000
	hasSchema := false
	for i := 0; i < len(pending); i++ {
		if len(pending) > mostValues {
			return false
		}
		switch x := pending[i].(type) {
		case *Class:
			if !x.extends("pandera") || changesData(x.setting) || hasParser(x) {
				return false
			}
			hasSchema = true
		case *List:
			pending = append(pending, x.Items...)
		case *Dict:
			for _, v := range x.All() {
				pending = append(pending, v)
			}
		case *Unknown:
			if changesData(func(key string) Value { return x.Args.Get(-1, key) }) {
				return false
			}
			if x.Callee != nil && x.calledName() == "DataFrameSchema" {
				if hasOtherOption(x.Args.Keywords, schemaOptions) {
					return false
				}
				hasSchema = true
			}
			if x.Callee != nil && x.calledName() == "to_schema" {
				pending = append(pending, x.Callee.Of)
			}
			pending = append(pending, x.Args.Values()...)
		}
	}
	return hasSchema
}

// changesData reports whether the settings of a schema of Pandera make it more than a check.
func changesData(setting func(key string) Value) bool {
	isSet := func(key string) bool { return setting(key) != nil && setting(key) != false }
	return setting("strict") == "filter" || isSet("drop_invalid_rows") || isSet("parsers") ||
		isSet("add_missing_columns")
}

// hasParser reports whether a model of Pandera has a method that computes values.
func hasParser(c *Class) bool {
	for _, in := range c.order {
		for _, member := range in.members.All() {
			if f, ok := member.(*Function); ok && f.decoration != nil &&
				!strings.HasSuffix(f.decoration.name, "check") {
				return true
			}
		}
	}
	return false
}

// typeArguments returns the classes in the annotations of a function, as in DataFrame[Trips]. It returns nil if one of
// them is not defined by the program.
func (m *Machine) typeArguments(f *Function) (classes []Value) {
	annotations := []syntax.Node{f.node.Returns}
	for _, p := range f.node.Params {
		annotations = append(annotations, p.Annotation)
	}
	for _, n := range annotations {
		switch x := n.(type) {
		case nil, *syntax.Name, *syntax.Attribute, *syntax.Const:
		case *syntax.Index:
			c, ok := m.eval(x.Key).(*Class)
			if !ok {
				return nil
			}
			classes = append(classes, c)
		default:
			return nil
		}
	}
	return classes
}

// typerParameter is openParameter for one that an Option or an Argument of Typer describes. It returns false for
// others.
func (m *Machine) typerParameter(f *Function, p syntax.Param, fallback Value) (Value, bool) {
	imported := f.module.scope.variables
	if imported["typer"] == nil && imported["Option"] == nil && imported["Argument"] == nil {
		return nil, false
	}
	markers := m.markers(p.Annotation, f.scope, fallback)
	at := slices.IndexFunc(markers, func(u *Unknown) bool {
		return u.calledName() == "Option" || u.calledName() == "Argument"
	})
	if at < 0 {
		return nil, false
	}

	// In an annotation it has no default before its flags.
	a := markers[at].Args
	if u, _ := fallback.(*Unknown); u == markers[at] {
		fallback, a = a.Get(0, "default"), a.From(1)
	}
	if hasOtherOption(a.Keywords, parameterOptions) {
		return &Unknown{Name: p.Name}, true
	}
	if factory := a.Get(-1, "default_factory"); factory != nil {
		fallback = m.Call(factory, Args{})
	}
	for _, variable := range slices.Backward(Names(a.Get(-1, "envvar"))) {
		if set, isSet := m.host.Variable(variable); isSet {
			fallback = set
		}
	}
	v, _ := m.option(a.List...)
	if v == nil {
		v = m.openParameter(p, Known(fallback), nil)
	}
	if parser := a.Get(-1, "parser"); parser != nil {
		v = m.Call(parser, Positional(v))
	}

	// A callback gets the value in its last parameter that is neither the context nor the option.
	if callback, ok := a.Get(-1, "callback").(*Function); ok {
		for _, to := range slices.Backward(callback.Parameters()) {
			if to.Type != "Context" && to.Type != "CallbackParam" {
				m.Try(func() { v = m.Call(callback, Args{Keywords: []Keyword{{to.Name, v}}}) })
				break
			}
		}
	} else if a.Get(-1, "callback") != nil {
		v = m.Derived()
	}
	return v, true
}
