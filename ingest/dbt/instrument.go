package dbt

import (
	"reflect"
	"regexp"
	"strings"

	"github.com/nikolalohinski/gonja/v2/exec"
	"github.com/nikolalohinski/gonja/v2/nodes"
	"github.com/nikolalohinski/gonja/v2/tokens"
)

// The template engine has no limits and no hooks. So the tree of a template is instrumented before it runs: each expression gets a
// filter that charges its value (charges.go), and each body of a block a statement that charges its depth and its text.

// The names of the filters that are added.
const (
	// usedFilter is for a value that exists already, builtFilter for a new one, and writtenFilter for one that is output.
	usedFilter    = "__used"
	builtFilter   = "__built"
	writtenFilter = "__written"
	// iteratedFilter is for the value that a loop runs over.
	iteratedFilter = "__iterated"
	// timesFilter takes the place of the operator *, which repeats strings.
	timesFilter = "__times"
	// powerFilter and percentFilter take that of ** and %. The engine makes a float of a power of integers, and formats no string.
	powerFilter   = "__power"
	percentFilter = "__percent"
	// fromEndFilter is for a value with a negative index. The engine does not find the first item that way.
	fromEndFilter = "__from_end"
)

// An instrumenter changes the tree of one template.
type instrumenter struct {
	r *renderer
	// seen has the nodes that were visited. Some are in the tree twice.
	seen map[any]bool
	// body is the one that is being visited, and depth counts the nodes from there to the current one.
	body  *chargedBody
	depth int
}

func (r *renderer) instrument(t *nodes.Template) {
	in := instrumenter{r: r, seen: map[any]bool{}, body: &chargedBody{}}
	for _, block := range t.Blocks {
		in.visit(reflect.ValueOf(block))
	}
	t.Nodes = in.charged(t.Nodes)
}

// charged instruments the nodes of a body, and returns the one that replaces them.
func (in *instrumenter) charged(list []nodes.Node) []nodes.Node {
	outer, depth := in.body, in.depth
	body := &chargedBody{r: in.r, nodes: list}
	in.body, in.depth = body, 0
	in.visit(reflect.ValueOf(list))
	in.body, in.depth = outer, depth
	return []nodes.Node{&nodes.ControlStructureBlock{Location: body.Position(), ControlStructure: body}}
}

// visit instruments all below a value. It uses reflection, since the engine does not export the fields of most statements.
func (in *instrumenter) visit(v reflect.Value) {
	switch v.Kind() {
	case reflect.Interface:
		in.visit(v.Elem())
		if e, ok := v.Interface().(nodes.Expression); ok && v.CanSet() {
			v.Set(reflect.ValueOf(withCharge(e)))
		}
	case reflect.Pointer:
		if !v.IsNil() && !in.seen[v.Interface()] {
			in.visitNode(v)
		}
	case reflect.Slice:
		for i := range v.Len() {
			in.visit(v.Index(i))
		}
	case reflect.Map:
		if arguments, ok := v.Interface().(map[string]nodes.Expression); ok {
			for name, e := range arguments {
				in.visit(reflect.ValueOf(e))
				arguments[name] = withCharge(e)
			}
		}
	case reflect.Struct:
		for i := range v.NumField() {
			field := v.Field(i)
			if field.CanAddr() {
				field = reflect.NewAt(field.Type(), field.Addr().UnsafePointer()).Elem()
			}
			if v.Type().Field(i).Name == "target" { // what set assigns to must remain a name, an attribute or an item
				field = field.Elem()
			}
			in.visit(field)
		}
	}
}

// visitNode is visit for a pointer.
func (in *instrumenter) visitNode(v reflect.Value) {
	if _, ok := v.Interface().(*tokens.Token); ok {
		return
	}
	in.seen[v.Interface()] = true
	in.depth++
	defer func() { in.depth-- }()
	in.body.depth = max(in.body.depth, in.depth)
	switch n := v.Interface().(type) {
	case *nodes.Wrapper:
		n.Nodes = in.charged(n.Nodes)
	case *nodes.Data:
		in.body.text += len(n.Data.Val)
	case *nodes.Output:
		in.visit(v.Elem())
		n.Expression = filtered(n.Expression, writtenFilter)
		if n.Alternative != nil {
			n.Alternative = filtered(n.Alternative, writtenFilter)
		}
	case *nodes.GetAttribute:
		// Taking a part of a value costs the same whatever its size, so the whole is not charged.
		in.visit(reflect.ValueOf(n.Node))
	case *nodes.GetItem:
		in.visit(reflect.ValueOf(n.Node))
		if sign, ok := n.Arg.(*nodes.UnaryExpression); ok && sign.Negative {
			n.Node = filtered(n.Node, fromEndFilter)
		}
		in.visit(reflect.ValueOf(&n.Arg).Elem())
	case *nodes.Call:
		// The engine tells a method by the types of Func and Parent, so they stay. It turns the receiver into a string.
		in.visit(reflect.ValueOf(n.Func))
		in.visit(reflect.ValueOf(n.Args))
		in.visit(reflect.ValueOf(n.Kwargs))
		if method, ok := n.Func.(*nodes.GetAttribute); ok {
			method.Node = withCharge(method.Node)
		} else if name, ok := n.Func.(*nodes.Name); ok && name.Name.Val == "loop" && len(n.Args) > 0 {
			n.Args[0] = filtered(n.Args[0], iteratedFilter)
		}
	default:
		in.visit(v.Elem())
	}
}

// withCharge returns an expression that charges the value of another. One whose value is always small is returned as it is, and
// so is a node that is no expression.
func withCharge(e nodes.Expression) nodes.Expression {
	switch n := e.(type) {
	case *nodes.Name, *nodes.GetAttribute, *nodes.GetItem, *nodes.String:
		return filtered(e, usedFilter)
	case *nodes.Call, *nodes.GetSlice, *nodes.List, *nodes.Tuple, *nodes.Dict:
		return filtered(e, builtFilter)
	case *nodes.BinaryExpression:
		switch n.Operator.Token.Type {
		case tokens.Multiply:
			return filtered(n.Left, timesFilter, n.Right)
		case tokens.Power:
			return filtered(n.Left, powerFilter, n.Right)
		case tokens.Modulo:
			return filtered(filtered(n.Left, percentFilter, n.Right), builtFilter)
		}
		return filtered(e, builtFilter)
	}
	return e
}

func filtered(e nodes.Expression, filter string, args ...nodes.Expression) nodes.Expression {
	return &nodes.FilteredExpression{Expression: e, Filters: []*nodes.FilterCall{{Name: filter, Args: args}}}
}

// A chargedBody is the only statement of a template, or of the body of a block or a macro. It runs the original ones. All loops and
// all recursion pass through one.
type chargedBody struct {
	r     *renderer
	nodes []nodes.Node
	// depth is that of its deepest expression, and text the bytes outside of tags. Neither includes the bodies within it.
	depth, text int
}

// Position implements nodes.Node.
func (b *chargedBody) Position() *tokens.Token { return &tokens.Token{} }

func (b *chargedBody) String() string { return "__body" }

// Execute implements exec.ControlStructure.
func (b *chargedBody) Execute(engine *exec.Renderer, _ *nodes.ControlStructureBlock) error {
	spent := b.r.budget
	spent.Enter(1 + b.depth)
	defer spent.Leave(1 + b.depth)
	spent.Step(stepsPerBody + len(b.nodes))
	spent.Write(b.text)
	for _, n := range b.nodes {
		if err := nodes.Walk(engine, n); err != nil {
			return err
		}
	}
	return nil
}

// instrumentation matches what the added nodes contribute to the errors of the engine.
var instrumentation = regexp.MustCompile(`Unable to execute controlStructure at line 0: __body: |` +
	`unable to evaluate filter &\{\S+ __\w+ .*?\}: invalid call to filter '__\w+': `)

// withoutInstrumentation returns the text of an error as it would be for the original tree.
func withoutInstrumentation(text string) string {
	const wrapper = "filtered_expression("
	text = instrumentation.ReplaceAllString(text, "")
	var b strings.Builder
	var open []bool // for each open parenthesis, whether it is that of a wrapper
	for i := 0; i < len(text); i++ {
		dropped := false
		switch last := len(open) - 1; {
		case strings.HasPrefix(text[i:], wrapper):
			open, dropped, i = append(open, true), true, i+len(wrapper)-1
		case text[i] == '(':
			open = append(open, false)
		case text[i] == ')' && last >= 0:
			open, dropped = open[:last], open[last]
		}
		if !dropped {
			b.WriteByte(text[i])
		}
	}
	return b.String()
}
