package dbt

import (
	"errors"
	"fmt"
	"regexp"
	"strings"

	controlStructures "github.com/nikolalohinski/gonja/v2/builtins/control_structures"
	"github.com/nikolalohinski/gonja/v2/exec"
	"github.com/nikolalohinski/gonja/v2/nodes"
	"github.com/nikolalohinski/gonja/v2/parser"
	"github.com/nikolalohinski/gonja/v2/tokens"

	"headwater/internal/budget"
)

// The names under which loops find the renderer, and the value that they run over.
const (
	rendererVariable = "__renderer"
	itemsVariable    = "__items"
)

// rendererOf returns the renderer for which the engine runs a statement.
func rendererOf(engine *exec.Renderer) *renderer {
	r, _ := engine.Environment.Context.Get(rendererVariable)
	return r.(*renderer)
}

// standIn returns the SQL for a call of a macro that is not available. Unless its package is known, nothing says that the
// arguments are columns, or that the result is an expression, so the template counts as not fully expanded.
func (r *renderer) standIn(pkg, name string, args []string) string {
	if pkg != "" && !r.packages[pkg] {
		r.unknown("the package "+pkg+", which is not installed; run dbt deps", nil)
	}
	call := name + "(" + strings.Join(args, ", ") + ")"
	if r.current.standIns == nil {
		r.current.standIns = map[string]string{}
	}
	r.current.standIns[call] = strings.TrimPrefix(pkg+"."+name, ".")
	return call
}

// A loop is a for tag that fails if a missing macro should have returned its list, rather than run over the letters of
// the stand-in.
type loop struct {
	*controlStructures.ForControlStructure
}

func parseFor(original parser.ControlStructureParser) parser.ControlStructureParser {
	return func(p, args *parser.Parser) (nodes.ControlStructure, error) {
		parsed, err := original(p, args)
		if err != nil {
			return nil, err
		}
		return loop{parsed.(*controlStructures.ForControlStructure)}, nil
	}
}

// Execute implements exec.ControlStructure.
func (l loop) Execute(engine *exec.Renderer, tag *nodes.ControlStructureBlock) error {
	items := engine.Eval(l.ObjectEvaluator)
	if items.IsError() {
		return items
	}
	r := rendererOf(engine)
	r.budget.Step(length(items))
	if items.IsString() {
		current := r.current
		if macro, ok := current.standIns[items.String()]; ok {
			current.failed = fmt.Errorf("the macro %s is missing; run dbt deps", macro)
			return current.failed
		}
	}
	// The expression is not evaluated twice: it may call macros.
	evaluated := *l.ForControlStructure
	evaluated.ObjectEvaluator = &nodes.Name{Name: &tokens.Token{Val: itemsVariable}}
	engine.Environment.Context.Set(itemsVariable, items.Interface())
	return evaluated.Execute(engine, tag)
}

// expandVariable returns the value of a variable, with its own template expanded.
func (r *renderer) expandVariable(name string, value any) any {
	text, ok := value.(string)
	if !ok || !strings.Contains(text, "{{") && !strings.Contains(text, "{%") {
		return value
	}
	// While it is expanded the variable has no value, so that it can't refer to itself.
	delete(r.vars, name)
	defer func() { r.vars[name] = value }()
	r.budget.Step(stepsPerTemplate + len(text))
	r.addPackages(text)
	out, err := r.execute(text, false)
	if exceeded, ok := errors.AsType[*budget.Error](err); ok {
		panic(exceeded) // the budget is that of the model
	}
	if err != nil {
		return r.unknown("the variable "+name+", whose template failed", "")
	}
	if whole := strings.Trim(text, "{}- "); strings.HasPrefix(whole, "ref(") || strings.HasPrefix(whole, "source(") {
		return relation(out)
	}
	return out
}

var plainCall = regexp.MustCompile(`\{\{-?\s*([a-zA-Z_]\w*)\s*\(`)

// addMissing adds stand-ins for the macros that a model calls without a package, and that do not exist.
func (r *renderer) addMissing(text string) {
	for _, m := range plainCall.FindAllStringSubmatch(text, -1) {
		if !r.environment.Context.Has(m[1]) {
			r.environment.Context.Set(m[1], r.function("", m[1]))
		}
	}
}
