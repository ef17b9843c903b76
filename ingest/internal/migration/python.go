package migration

import (
	"path"
	"slices"
	"strings"
	"unicode"

	"headwater/ingest/internal/program/eval"
	"headwater/ingest/internal/program/syntax"
	"headwater/internal/budget"
)

// An object is an instance of a class in a library, such as a field, a type or an operation.
type object struct {
	// path is the qualified name of the class, and class its last part.
	path, class string
	args        eval.Args
	line        int
}

// objectOf returns the object that a value is, or that the class of an instance extends, or nil.
func objectOf(v eval.Value) *object {
	if instance, ok := v.(*eval.Instance); ok {
		v = instance.Base
	}
	o, _ := v.(*object)
	return o
}

// A host evaluates one migration in Python. It implements eval.Host.
type host struct {
	*reader
	file string
	m    *eval.Machine
	// run is called on each path through the file, after its top level.
	run func(module eval.Value)
	// out receives the SQL. It is nil while no code runs that can reach the database.
	out *script
	// connection represents that to the database, and editor for Django's schema editor.
	connection, editor *eval.Unknown
}

// evaluate calls run for each path through a file, and returns a script with the problem of the file itself, if any.
func (r *reader) evaluate(file string, run func(h *host, module eval.Value)) *script {
	s := &script{dialect: r.dialect, line: 1}
	source, err := r.parse(file)
	if err != nil {
		s.doubt("%v", err)
		return s
	}
	if len(source.Bad) > 0 {
		s.line = source.Bad[0].Line()
		s.doubt("the statement is not valid Python")
	}
	h := &host{reader: r, file: file}
	h.run = func(module eval.Value) { run(h, module) }
	h.m = eval.New(h, source)
	h.m.IsImported = true
	h.m.CalledElsewhere = func(eval.Position) bool { return true } // only run chooses what is called
	if isWhole, err := h.m.Run(); err != nil {
		s.doubt("%v", err)
	} else if !isWhole {
		s.doubt("the migration has too many branches to follow them all")
	}
	return s
}

// parse returns a file of Python.
func (r *reader) parse(file string) (*eval.Source, error) {
	if s := r.sources[file]; s != nil {
		return s, nil
	}
	text := strings.ReplaceAll(strings.ReplaceAll(r.files[file], "\r\n", "\n"), "\r", "\n")
	if err := budget.ProgramText.Check(len(text)); err != nil {
		return nil, err
	}
	tree, err := syntax.Parse(syntax.Python, text)
	if err != nil {
		return nil, err
	}
	r.sources[file] = &eval.Source{Path: file, Text: text, File: tree}
	return r.sources[file], nil
}

// assignments returns the statements of a block that assign to a variable, by its name.
func assignments(block *syntax.Block) map[string]*syntax.Assign {
	found := map[string]*syntax.Assign{}
	for _, n := range block.List {
		if a, ok := n.(*syntax.Assign); ok && len(a.Targets) > 0 {
			if name, isName := a.Targets[0].(*syntax.Name); isName {
				found[name.ID] = a
			}
		}
	}
	return found
}

// literalIn returns the string that a block assigns to a variable, or an empty string.
func literalIn(block *syntax.Block, variable string) string {
	if a := assignments(block)[variable]; a != nil {
		if s, ok := a.Value.(*syntax.String); ok {
			return s.Text
		}
	}
	return ""
}

// text returns a value as a name. It has a placeholder if the value is not known, and is empty for None.
func (h *host) text(v eval.Value) string {
	if v == nil {
		return ""
	}
	if o := objectOf(v); o != nil && o.class == "quoted_name" {
		return h.text(o.args.Get(0))
	}
	if _, isText := eval.Known(v).(string); !isText && !eval.IsUnknown(v) {
		v = h.m.Derived()
	}
	return h.m.Text(v)
}

// texts returns the strings in a list, or a single one.
func (h *host) texts(v eval.Value) (list []string) {
	items := []eval.Value{v}
	if all, ok := v.(*eval.List); ok {
		items = all.Items
	}
	for _, item := range items {
		if item != nil {
			list = append(list, h.text(item))
		}
	}
	return list
}

// runCode calls code that can reach the database, and reports whether it has ended without an exception.
func (h *host) runCode(out *script, code eval.Value, args ...eval.Value) bool {
	h.out = out
	defer func() { h.out = nil }()
	return h.m.Try(func() { h.m.Call(code, eval.Positional(args...)) })
}

// script returns the one that receives the SQL of the current call.
func (h *host) script() *script {
	h.m.Effect()
	if h.out == nil {
		return &script{dialect: h.dialect}
	}
	h.out.line = h.m.Line()
	return h.out
}

// Module implements eval.Files. Projects often have a folder that is named after the tool.
func (h *host) Module(from, name string) string {
	if top, _, _ := strings.Cut(name, "."); top == "alembic" || top == "django" {
		return ""
	}
	if found := h.modules.Module(from, name); found != "" || strings.Contains(name, ".") {
		return found
	}

	// A migration of a library imports its own package, which other programs would have installed.
	for folder := path.Dir(from); folder != "." && folder != "/"; folder = path.Dir(folder) {
		if _, isPackage := h.files[folder+"/__init__.py"]; isPackage && path.Base(folder) == name {
			return folder + "/__init__.py"
		}
	}
	return ""
}

// Submodule implements eval.Files.
func (h *host) Submodule(of, name string) string { return h.modules.Submodule(of, name) }

// Source implements eval.Files.
func (h *host) Source(file string) *eval.Source {
	if _, exists := h.files[file]; !exists {
		return nil
	}
	source, err := h.parse(file)
	if err != nil { // what it would define stays unknown
		return nil
	}
	return h.pruned(source)
}

// Open implements eval.Files. It finds files of SQL, which then count as a part of the migration.
func (h *host) Open(from, name string) (file, text string, ok bool) {
	if extension(name) != ".sql" {
		return "", "", false
	}
	if file = h.find(name, from); file == "" {
		return "", "", false
	}
	h.used[file] = true
	return file, h.files[file], true
}

// find returns the file that another one means by a path: relative to itself, or else the nearest that ends so.
func (r *reader) find(name, from string) string {
	if relative := path.Join(path.Dir(from), name); r.files[relative] != "" {
		return relative
	}
	end := "/" + strings.TrimPrefix(path.Clean(name), "/")
	var candidates []string
	for _, file := range r.paths {
		if strings.HasSuffix(file, end) || file == end[1:] {
			candidates = append(candidates, file)
		}
	}
	if i := nearest(candidates, from); i >= 0 {
		return candidates[i]
	}
	return ""
}

// Begin implements eval.Host.
func (h *host) Begin() { h.connect() }

// Settle implements eval.Host.
func (h *host) Settle() { h.run(h.m.Import(h.file)) }

// Exports implements eval.Host.
func (h *host) Exports(module, name string, _ bool) bool {
	top, _, _ := strings.Cut(module, ".")
	return isAmong(top, "sqlalchemy django") && isClassName(name)
}

// External implements eval.Host.
func (h *host) External(name string) (eval.Value, bool) {
	switch {
	case name == "alembic.op":
		return &operations{h: h}, true
	case name == "alembic.context":
		return h.connection.Fields["context"], true
	case name == "django.db.connection":
		return h.connection, true
	case name == "django.db.connections":
		return connections{h}, true
	}
	return nil, false
}

// Call implements eval.Host.
func (h *host) Call(callee *eval.Unknown, a eval.Args) (eval.Value, bool) {
	if result, ok := h.callDatabase(callee, a); ok {
		return result, true
	}
	name := callee.Member
	makesText := strings.HasPrefix(callee.Path, "sqlalchemy.") && isAmong(name, "text quoted_name")
	if makesText || callee.Path != "" && isClassName(name) {
		return &object{path: callee.Path, class: name, args: a, line: h.m.Line()}, true
	}
	if callee.Callee != nil && strings.HasSuffix(callee.Name, "Field") { // a class that a setting has chosen
		return &object{class: callee.Name, args: a, line: h.m.Line()}, true
	}
	if name == "db_type" && objectOf(callee.Of) != nil {
		return inheritedType, true
	}
	const keepText = "bindparams params columns execution_options"
	if receiver := objectOf(callee.Of); receiver != nil && isAmong(name, keepText) {
		return receiver, true
	}
	if name == "with_variant" {
		if slices.Contains(h.texts(eval.ListOf(a.From(1).Values()...)), h.vendor()) {
			return a.Get(0, "type_"), true
		}
		return callee.Of, true
	}
	return nil, false
}

func isClassName(name string) bool { return name != "" && unicode.IsUpper(rune(name[0])) }

// The other methods of eval.Host concern programs that move data.

func (*host) End()                                            {}
func (*host) Class(_, _, _ string) string                     { return "" }
func (*host) Glob(_, _ string) []string                       { return nil }
func (*host) Variable(string) (string, bool)                  { return "", false }
func (*host) Data(string) []eval.Rows                         { return nil }
func (*host) Mark() func() bool                               { return func() bool { return false } }
func (*host) Member(*eval.Unknown, string) (eval.Value, bool) { return nil, false }
func (*host) Altered(v eval.Value, _ string) eval.Value       { return v }
func (*host) Consumed(string, eval.Args)                      {}
