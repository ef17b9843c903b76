package migration

import (
	"cmp"
	"maps"
	"slices"
	"strings"
)

// A modelKey identifies a model by its app and its name in lower case. app is nil if it is not in the repository.
type modelKey struct {
	app  *app
	name string
}

// A model is one of Django at some point of the history. Operations replace it, and never modify it or its fields.
type model struct {
	// id stays the same when the model is renamed.
	id     int
	key    modelKey
	fields []*field
	modelOptions
}

// A state has the models that the migrations so far have left.
type state struct {
	*project
	models map[modelKey]*model
	lastID *int
}

func (s *state) newID() int {
	*s.lastID++
	return *s.lastID
}

// apply applies an operation of an app, and adds its SQL to a script. That follows from the tables of the models that
// it concerns, before and after it.
func (s *state) apply(a *app, o *operation, out *script) {
	out.line = o.line
	out.statements = append(out.statements, o.script.statements...)
	if out.problem == "" {
		out.problem, out.problemLine = o.script.problem, o.script.problemLine
	}
	if len(o.database) > 0 {
		scratch := &state{project: s.project, models: maps.Clone(s.models), lastID: s.lastID}
		for _, inner := range o.database {
			scratch.apply(a, inner, out)
		}
	}
	for _, inner := range o.state {
		s.apply(a, inner, &script{dialect: s.dialect})
	}
	if o.model == "" {
		return
	}

	key := modelKey{a, strings.ToLower(o.model)}
	if o.class != "CreateModel" {
		s.assumeExisting(key, o, out)
	}
	keys := append(s.dependents(key, o), key)
	before := s.layout(keys)
	keys[len(keys)-1] = s.change(key, o)
	if o.class != "AlterModelOptions" { // a table stays as it is when Django begins or ceases to manage it
		writeDifference(before, s.layout(keys), out)
	}
}

// assumeExisting adds the model and the field that an operation alters if no migration has created them. They get
// the default names.
func (s *state) assumeExisting(key modelKey, o *operation, out *script) {
	if s.models[key] == nil {
		s.models[key] = &model{id: s.newID(), key: key}
		if o.class != "AlterModelOptions" {
			out.doubt("no migration in the repository creates the model %s, so its table is a guess", o.model)
		}
	}
	m := *s.models[key]
	if isAmong(o.class, "AlterField RemoveField RenameField") && m.field(o.name) < 0 {
		out.doubt("no migration in the repository adds the field %s, so its column is a guess", o.name)
		assumed := &field{id: s.newID(), name: o.name, typ: unknownType, isNull: true}
		m.fields = append(slices.Clone(m.fields), assumed)
		s.models[key] = &m
	}
}

// field returns the position of a field, or -1.
func (m *model) field(name string) int {
	return slices.IndexFunc(m.fields, func(f *field) bool { return strings.EqualFold(f.name, name) })
}

// dependents returns the other models whose tables an operation may change: these have columns with the name of the
// model, or with the type of its key.
func (s *state) dependents(key modelKey, o *operation) (keys []modelKey) {
	changesKey := o.class == "AlterField" && (o.fields[0].isKey || o.fields[0].isUnique)
	if !changesKey && o.class != "RenameModel" {
		return nil
	}
	// The type of a key can pass through several models, so all with a relation count.
	isRelation := func(f *field) bool { return f.to != "" }
	for other, m := range s.models {
		if other != key && slices.ContainsFunc(m.fields, isRelation) {
			keys = append(keys, other)
		}
	}
	slices.SortFunc(keys, func(a, b modelKey) int { return cmp.Compare(s.models[a].id, s.models[b].id) })
	return keys
}

// change changes the models as an operation does, and returns the new key of its model.
func (s *state) change(key modelKey, o *operation) modelKey {
	m := model{id: s.newID(), key: key, modelOptions: o.options}
	if o.class != "CreateModel" {
		m = *s.models[key]
		m.fields = slices.Clone(m.fields)
	}
	at := m.field(o.name)
	switch o.class {
	// Operations on models.
	case "DeleteModel":
		delete(s.models, key)
		return key
	case "RenameModel":
		delete(s.models, key)
		m.key.name = strings.ToLower(o.newName)
		defer s.retarget(key, m.key)
	case "AlterModelTable":
		m.table = o.options.table
	case "AlterModelOptions":
		m.isUnmanaged = o.options.isUnmanaged
	case "AlterOrderWithRespectTo":
		m.isOrdered = o.options.isOrdered

	// Operations on fields.
	case "CreateModel", "AddField":
		if at >= 0 {
			m.fields = slices.Delete(m.fields, at, at+1)
		}
		for _, f := range o.fields {
			m.fields = append(m.fields, s.bind(f, key, s.newID()))
		}
	case "AlterField":
		m.fields[at] = s.bind(o.fields[0], key, m.fields[at].id)
	case "RemoveField":
		m.fields = slices.Delete(m.fields, at, at+1)
	case "RenameField":
		renamed := *m.fields[at]
		renamed.name, m.fields[at] = o.newName, &renamed
	}
	s.models[m.key] = &m
	return m.key
}

// bind returns a field as a model has it, with the key of its related model.
func (s *state) bind(f *field, owner modelKey, id int) *field {
	bound := *f
	bound.id = id
	switch label, name, isQualified := strings.Cut(f.to, "."); {
	case f.to == "self":
		bound.target = owner
	case isQualified:
		bound.target = modelKey{s.app(label, owner.app), strings.ToLower(name)}
	case f.to != "":
		bound.target = modelKey{owner.app, strings.ToLower(f.to)}
	}
	return &bound
}

// retarget makes the relations to a model follow its new name.
func (s *state) retarget(from, to modelKey) {
	for key, m := range s.models {
		for i, f := range m.fields {
			if f.target == from {
				changed, moved := *s.models[key], *f
				moved.target, changed.fields = to, slices.Clone(changed.fields)
				changed.fields[i], s.models[key] = &moved, &changed
			}
		}
	}
}
