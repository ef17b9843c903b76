package dbt

import (
	"cmp"
	_ "embed"
	"errors"
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"

	"github.com/nikolalohinski/gonja/v2/builtins"
	"github.com/nikolalohinski/gonja/v2/config"
	"github.com/nikolalohinski/gonja/v2/exec"

	"headwater/internal/budget"
)

// A renderer expands the templates of a project without a database. Models become tables with the names that ref has for them.
//
// A macro that is not available, such as those of dbt itself, is rendered as a SQL function of its arguments, which keeps the columns
// that it reads: dbt_utils.generate_surrogate_key(['a', 'b']) becomes generate_surrogate_key(a, b). The file packages.sql has those for
// which that would be wrong.
type renderer struct {
	environment *exec.Environment
	vars        map[string]any
	// macros are those of the project, of packages.sql and of packages. They also have names with their package: dbt_utils__star, or
	// __euros for one of the project.
	macros map[string]exec.Macro
	// packages has the project, its installed packages, and those whose macros are functions of their arguments or in packages.sql.
	packages map[string]bool
	// current is the result for the template that is being rendered.
	current *rendered
	// returned is what return() was called with, while its error ends the macro.
	returned *exec.Value
	depth    int // of calls of macros
	// budget is that of the current model, or of the macro that is being defined.
	budget *budget.Budget
	// columns returns the columns of a table, or nil.
	columns func(table string) []string
}

// A rendered template.
type rendered struct {
	sql string
	// lines has the line of the template for each line of sql.
	lines   []int
	config  map[string]any
	missing []missing
	sources []string
	// standIns has the macros that were not available, by the SQL in their place. failed is set if that would not do.
	standIns map[string]string
	failed   error
	// unsetEnv is an environment variable that was read, and has neither a value nor a default.
	unsetEnv string
}

// A missing value is one that could not be known.
type missing struct {
	what string
	list *exec.ValuesList // the empty list that the template got instead, or nil
}

// target is the connection to the database that templates see.
var target = map[string]any{"name": "prod", "schema": "prod", "type": "postgres", "database": "prod", "profile_name": "prod", "threads": 1}

//go:embed packages.sql
var packageMacros string

// globalMacros are macros of dbt that templates call without a package.
const globalMacros = `current_timestamp date_trunc dateadd datediff last_day concat hash safe_cast split_part replace right position length
	type_string type_timestamp type_int type_bigint type_float type_numeric type_boolean any_value bool_or listagg string_literal
	escape_single_quotes array_construct array_append array_concat cast_bool_to_text`

// databaseMacros return what only the database knows.
var databaseMacros = map[string]bool{
	"run_query": true, "load_result": true, "get_column_values": true, "get_query_results_as_dict": true,
	"get_relations_by_pattern": true, "get_relations_by_prefix": true,
}

var (
	macroBlock  = regexp.MustCompile(`(?s)\{%-?\s*macro\s+(\w+).*?\{%-?\s*endmacro\s*-?%\}`)
	packageCall = regexp.MustCompile(`\b([a-zA-Z_]\w*)\.[a-zA-Z_]\w*\s*\(`)
)

// newRenderer returns a renderer for templates of a project. env looks up environment variables, and columns those of tables.
func newRenderer(vars map[string]any, env func(string) (string, bool), columns func(table string) []string) *renderer {
	r := &renderer{vars: vars, columns: columns, macros: make(map[string]exec.Macro), current: &rendered{}}
	r.packages = map[string]bool{"dbt": true, "dbt_utils": true}
	r.budget = &budget.Budget{Limits: &budget.Template}
	r.environment = &exec.Environment{
		Context: exec.EmptyContext().Update(builtins.GlobalFunctions).Update(builtins.GlobalVariables),
		Filters: r.filters(), Tests: builtins.Tests, ControlStructures: statements, Methods: r.methods(),
	}
	set := r.environment.Context.Set
	set(rendererVariable, r)
	set("namespace", newNamespace)
	set("range", r.rangeOf)
	set("lipsum", r.function("", "lipsum")) // that of the engine writes any amount
	set("ref", func(a *exec.VarArgs) relation {
		if len(a.Args) == 0 {
			return ""
		}
		name := a.Args[len(a.Args)-1].String()
		for _, k := range []string{"v", "version"} {
			if v, ok := a.KwArgs[k]; ok {
				name += "_v" + v.String()
			}
		}
		return relation(name)
	})
	set("source", func(source, table string) relation {
		r.current.sources = append(r.current.sources, source+"."+table)
		return relation(source + "." + table)
	})
	set("config", func(a *exec.VarArgs) string {
		for k, v := range a.KwArgs {
			r.current.config[k] = v.ToGoSimpleType(false)
		}
		return ""
	})
	set("var", func(a *exec.VarArgs) any {
		if len(a.Args) > 0 {
			if v, ok := r.vars[a.Args[0].String()]; ok {
				return r.expandVariable(a.Args[0].String(), v)
			}
		}
		if len(a.Args) > 1 {
			return a.Args[1].Interface()
		}
		return r.unknown("a variable without a value", "")
	})
	set("env_var", func(a *exec.VarArgs) string {
		if len(a.Args) > 0 {
			if v, ok := env(a.Args[0].String()); ok {
				return v
			}
		}
		if len(a.Args) > 1 {
			return a.Args[1].String()
		}
		if v, ok := a.KwArgs["default"]; ok {
			return v.String()
		}
		if len(a.Args) > 0 {
			r.current.unsetEnv = a.Args[0].String()
		}
		return ""
	})
	// A project can replace these, and then calls the originals.
	originals := make(map[string]any)
	for _, name := range []string{"ref", "source", "config", "var"} {
		originals[name], _ = r.environment.Context.Get(name)
	}
	set("builtins", originals)
	// The SQL of an incremental run also has the rules for which rows are new.
	set("is_incremental", func() bool { return true })
	set("execute", true)
	set("return", func(a *exec.VarArgs) *exec.Value {
		r.returned = exec.AsValue(nil)
		if len(a.Args) > 0 {
			r.returned = a.Args[0]
		}
		return exec.AsValue(errors.New("return"))
	})
	set("log", func(*exec.VarArgs) string { return "" })
	set("print", func(*exec.VarArgs) string { return "" })
	set("target", target)
	set("flags", map[string]any{"FULL_REFRESH": false})
	set("modules", map[string]any{"datetime": unknownValue(unknown)})
	set("invocation_id", "")
	set("run_started_at", unknownValue(unknown))
	set("api", map[string]any{
		"Relation": map[string]any{"create": newRelation},
		"Column":   map[string]any{"translate_type": func(name string) string { return name }},
	})
	set("load_relation", func(t *exec.Value) *exec.Value { return t })
	set("statement", func(*exec.VarArgs) string { return "" })
	set("adapter", packageObject{r, ""})
	// A macro in packages.sql calls assume with a list that does not matter to it, even if it is not known.
	set("assume", func(list *exec.VarArgs) string {
		r.current.missing = slices.DeleteFunc(r.current.missing, func(m missing) bool { return m.list != nil && list.Args[0].Interface() == any(m.list) })
		return ""
	})
	set("exceptions", packageObject{r, ""})
	for _, name := range append(strings.Fields(globalMacros), slices.Collect(maps.Keys(databaseMacros))...) {
		set(name, r.function("", name))
	}
	if errs := r.addMacros("", packageMacros); len(errs) > 0 {
		panic("packages.sql: " + errs[0].Error())
	}
	return r
}

// enablingVariable matches the setting enabled up to its first variable.
var enablingVariable = regexp.MustCompile(`\benabled\s*=[^,]*?\bvar\(\s*['"](\w+)`)

// unsetSwitch returns the variable that enables a model, if it has no value. Runs of dbt may well give it one.
func (r *renderer) unsetSwitch(template string) string {
	if m := enablingVariable.FindStringSubmatch(template); m != nil && r.vars[m[1]] == nil {
		return m[1]
	}
	return ""
}

// unknown records that a part of the template could not be known, and returns a value for it.
func (r *renderer) unknown(what string, value any) any {
	list, _ := value.(*exec.ValuesList)
	r.current.missing = append(r.current.missing, missing{what, list})
	return value
}

// columnsOf returns the columns of a table.
func (r *renderer) columnsOf(table string) any {
	var list []column
	for _, name := range r.columns(table) {
		list = append(list, column{r, name})
	}
	if list == nil {
		return r.unknown("the columns of "+table, new(exec.ValuesList))
	}
	return list
}

// argument returns a value as SQL. Strings are SQL already.
func argument(v *exec.Value) string {
	if v.IsList() {
		var items []string
		v.Iterate(func(_, _ int, item, _ *exec.Value) bool {
			items = append(items, argument(item))
			return true
		}, func() {})
		return strings.Join(items, ", ")
	}
	if v.IsNil() {
		return "null"
	}
	return v.String()
}

// render expands the template of a model or snapshot. name is that of its table.
func (r *renderer) render(name, text string) (*rendered, error) {
	// A template that needs the columns of another model renders that one first.
	outer, context := *r, r.environment.Context
	this, _ := context.Get("this")
	model, _ := context.Get("model")
	defer func() {
		r.current, r.returned, r.depth, r.budget = outer.current, outer.returned, outer.depth, outer.budget
		context.Set("this", this)
		context.Set("model", model)
	}()
	r.current, r.budget = &rendered{config: make(map[string]any)}, new(r.budget.Nested())
	context.Set("this", relation(name))
	context.Set("model", map[string]any{"name": name, "alias": name, "raw_code": text})
	if err := budget.TemplateTokens.Check(budget.Tokens(text)); err != nil { // before anything searches the text
		return r.current, fmt.Errorf("it %w", err)
	}
	r.addPackages(text)
	r.addMissing(text)
	out, err := r.execute(text, true)
	if err := cmp.Or(r.current.failed, err); err != nil {
		return r.current, err
	}
	r.current.sql, r.current.lines = unmarkLines(out)
	return r.current, nil
}

// execute runs a template within the current budget. mark is as for rewriteTags.
func (r *renderer) execute(text string, mark bool) (out string, err error) {
	defer func() {
		switch fault := recover().(type) {
		case nil:
		case *budget.Error:
			err = fmt.Errorf("it %w", fault)
		default:
			err = fmt.Errorf("the template engine failed: %v", fault)
		}
	}()
	budget.TemplateTokens.Enforce(budget.Tokens(text))
	loader := &loneTemplate{strings.NewReader(rewriteTags(spaceLineBreaks(text), mark))}
	t, err := exec.NewTemplate("template", config.New(), loader, r.environment)
	if err == nil {
		r.instrument(t.Root())
		out, err = t.ExecuteToString(nil)
	}
	if err != nil {
		return "", cause(err)
	}
	return out, nil
}
