package eval

import (
	"cmp"
	"slices"
	"strings"

	"headwater/ingest/internal/program/syntax"
)

// This file has the hooks with which Pydantic and attrs change the fields of a new instance.

// calledName returns the last part of the name of a library's function, given that function or its result.
func (u *Unknown) calledName() string {
	named := cmp.Or(u.Callee, u)
	return cmp.Or(named.Member, named.Name)
}

// extends reports whether the class has a base in a library whose name begins with a prefix.
func (c *Class) extends(prefix string) bool {
	base, ok := c.external.(*Unknown)
	return ok && strings.HasPrefix(base.Library(), prefix)
}

// setting returns one of a model of Pydantic or Pandera, or nil.
func (c *Class) setting(key string) Value {
	switch config := c.find("model_config", nil).(type) {
	case *Dict:
		return config.At(key)
	case *Unknown:
		return config.Args.Get(-1, key)
	}
	for _, in := range c.order {
		if config, ok := in.members.At("Config").(*Class); ok && config.find(key, nil) != nil {
			return config.find(key, nil)
		}
	}
	return nil
}

// markers returns the calls of libraries that describe a field or a parameter: those in an annotation of the form
// Annotated[type, …], and its default. The annotation may be nil.
func (m *Machine) markers(annotation syntax.Node, in *scope, fallback Value) (calls []*Unknown) {
	var values []Value
	m.inScope(in, func() {
		if u, ok := m.eval(annotation).(*Unknown); ok && isList(u.Key) {
			values = slices.Clone(u.Key.(*List).Items)
		}
	})
	for _, v := range append(values, fallback) {
		if u, ok := v.(*Unknown); ok && u.Callee != nil {
			calls = append(calls, u)
		}
	}
	return calls
}

// validatorMode returns when a validator runs, given its decorator: before, after, plain or wrap.
func validatorMode(decorator *Unknown) Value {
	if decorator.Args.Get(-1, "pre") == true {
		return "before"
	}
	return cmp.Or(decorator.Args.Get(-1, "mode"), "after")
}

// validators returns those of a class for a field, or for the whole model if field is empty, in the order of their
// calls.
func (c *Class) validators(field string) (before, after []*Function) {
	for _, in := range slices.Backward(c.order) {
		for _, name := range in.validatorNames {
			f, ok := in.members.At(name).(*Function)
			if !ok || f.validator == nil || c.find(name, nil) != Value(f) {
				continue
			}
			fields := Names(ListOf(f.validator.Args.List...))
			isForField := field != "" && (slices.Contains(fields, field) || slices.Contains(fields, "*"))
			switch mode := f.validator.Args.Get(-1, "mode"); {
			case !isForField && (field != "" || fields != nil):
			case mode == "before" || mode == "wrap":
				before = slices.Insert(before, 0, f)
			case validatorMode(f.validator) == "before": // version 1 keeps their order
				before = append(before, f)
			default:
				after = append(after, f)
			}
		}
	}
	return before, after
}

// validate returns what a hook makes of a value. If the hook refuses the value, that stays: it may rest on a guess.
func (m *Machine) validate(i *Instance, hook, v Value, wraps bool) Value {
	a := Positional(v)
	if wraps {
		a.List = append(a.List, Func(func(_ *Machine, a Args) Value { return a.Get(0) }))
	}
	if f, ok := hook.(*Function); ok {
		info := &Unknown{Fields: map[string]Value{"data": i.Fields}}
		hook, a.Keywords = m.bound(f, i), []Keyword{{"values", i.Fields}, {"info", info}}

		// Version 2 passes the info to the next required parameter, whatever its name is.
		if f.validator == nil || f.validator.calledName() != "validator" {
			a.Keywords = nil
			for _, p := range f.node.Params {
				if p.Default == nil && p.Stars == 0 {
					a.Keywords = append(a.Keywords, Keyword{p.Name, info})
				}
			}
		}
	}
	m.Try(func() { v = m.Call(hook, a) })
	return v
}

// validateArguments returns those of a model after the validators that run before its fields are set.
func (m *Machine) validateArguments(i *Instance, a Args) Args {
	before, _ := i.class.validators("")
	for _, f := range before {
		result := m.validate(i, f, DictOf(a.Keywords...), validatorMode(f.validator) == "wrap")
		if d, ok := result.(*Dict); ok {
			a.Keywords = keywordsOf(d)
		}
	}
	return a
}

// fieldValue returns the value of the field at a position, given the arguments of its instance.
func (m *Machine) fieldValue(i *Instance, at int, name string, markers []*Unknown, a Args) Value {
	c := i.class
	keys := []string{name}
	checksDefault := cmp.Or[Value](c.setting("validate_default"), c.extends("pydantic_settings"))
	for _, marker := range markers {
		keys = append(Names(marker.Args.Get(-1, "validation_alias", "alias")), keys...)
		checksDefault = cmp.Or(marker.Args.Get(-1, "validate_default"), checksDefault)
	}
	v := a.Get(at, keys...)
	isChecked := v != nil || checksDefault == true
	if v == nil {
		v = m.overriddenByEnvFile(c, keys, m.fieldDefault(c.find(name, nil), name))
	}
	if _, isText := Known(v).(string); isText && c.hasOtherFieldOption(markers) {
		return &Unknown{Name: name}
	}

	run := func(validators []*Function) {
		for _, f := range validators {
			if isChecked || f.validator.Args.Get(-1, "always") == true {
				v = m.validate(i, f, v, validatorMode(f.validator) == "wrap")
			}
		}
	}
	before, after := c.validators(name)
	run(before)
	for _, marker := range slices.Backward(markers) {
		if kind := marker.calledName(); isChecked && kind != "AfterValidator" && strings.HasSuffix(kind, "Validator") {
			v = m.validate(i, marker.Args.Get(0, "func"), v, kind == "WrapValidator")
		}
	}
	for _, marker := range markers {
		if converter := marker.Args.Get(-1, "converter"); converter != nil { // of attrs
			v = m.validate(i, converter, v, false)
		} else if isChecked && marker.calledName() == "AfterValidator" {
			v = m.validate(i, marker.Args.Get(0, "func"), v, false)
		}
	}
	run(after)
	return v
}

// assignedValue returns what a field holds after an assignment, which Pydantic may validate.
func (m *Machine) assignedValue(i *Instance, name string, v Value) Value {
	markers, isField := i.markers[name]
	if !isField || v == nil || !i.class.extends("pydantic") || i.class.setting("validate_assignment") != true {
		return v
	}
	if before, after := i.class.validators(""); before != nil || after != nil {
		u := m.Derived(v)
		u.Name = name
		return u
	}
	return m.fieldValue(i, 0, name, markers, Positional(v))
}

// overriddenByEnvFile returns the default of a field with some names, or a setting if the env_file of its class
// has another value. The host supplies that value, unless it is a secret.
func (m *Machine) overriddenByEnvFile(c *Class, names []string, fallback Value) Value {
	if !c.extends("pydantic") || c.setting("env_file") == nil {
		return fallback
	}
	files := []Value{c.setting("env_file")}
	if list, ok := files[0].(*List); ok {
		files = list.Items
	}
	prefix, _ := c.setting("env_prefix").(string)
	for _, path := range files {
		entries := m.envFile(m.Text(path))
		for at, name := range names {
			if at == len(names)-1 { // the others are aliases, which have no prefix
				name = prefix + name
			}
			name = strings.ToUpper(name)
			value, ok := cmp.Or(entries.At(name), entries.At("EXPORT "+name)).(string)
			if ok && strings.Trim(value, `"'`) != m.Text(fallback) {
				return m.Setting(name, nil)
			}
		}
	}
	return fallback
}

// envFile returns the entries of a file, or nil if it is missing. Each file is read once.
func (m *Machine) envFile(name string) *Dict {
	if _, ok := m.envFiles.Get(name); !ok {
		m.envFiles.Put(name, m.readProperties(&file{name}))
	}
	entries, _ := m.envFiles.At(name).(*Dict)
	return entries
}

// finishRecord calls the hooks that run when all fields are set.
func (m *Machine) finishRecord(i *Instance) {
	for _, name := range []string{"__post_init__", "__attrs_post_init__", "model_post_init"} {
		if finish, ok := m.member(i, name); ok {
			m.Call(finish, Args{})
		}
	}
	_, after := i.class.validators("")
	for _, f := range after {
		if f.validator.calledName() == "model_validator" {
			m.validate(i, f, i, false)
		} else if d, ok := m.validate(i, f, i.Fields, false).(*Dict); ok {
			i.Fields = d
		}
	}
}
