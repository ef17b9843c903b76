package syntax

// scala parses Scala with braces.
type scala struct {
	*parser
	// inParentheses is set where the end of a line ends no statement.
	inParentheses bool
	// blanks are the parameters that underscores have stood for in the current argument.
	blanks []Param
}

// endsLine reports whether a line break before the next token may end a statement.
func (p *scala) endsLine() bool { return p.peek(0).startsLine && !p.inParentheses }

// within sets inParentheses until the result is called.
func (p *scala) within(parentheses bool) (restore func()) {
	outer := p.inParentheses
	p.inParentheses = parentheses
	return func() { p.inParentheses = outer }
}

// statements parses those up to a brace or a case, or all if they are a whole text.
func (p *scala) statements(all bool) *Block {
	defer p.within(false)()
	b := &Block{At: p.at(), Scoped: !all}
	for p.peek(0).kind != endToken && (all || !p.is("}") && (!p.is("case") || p.peek(1).is("class", "object"))) {
		if !p.accept(";") {
			b.List = append(b.List, p.recovering(p.statement, p.skipLine))
		}
	}
	return b
}

func (p *scala) skipLine() {
	for p.skipBrackets(); p.peek(0).kind != endToken && !p.is("}") && (!p.peek(0).startsLine || p.is(".")); {
		p.skipBrackets()
	}
}

// braces parses the statements in braces.
func (p *scala) braces() *Block {
	p.expect("{")
	b := p.statements(false)
	p.expect("}")
	return b
}

var scalaModifiers = setOf("private protected override final implicit lazy sealed abstract")

// modifiers skips those of a definition, and reports whether it is implicit.
func (p *scala) modifiers() (isImplicit bool) {
	for {
		switch {
		case p.accept("@"):
			p.qualified()
			if p.is("(") && !p.peek(0).startsLine {
				p.skipBrackets()
			}
		case scalaModifiers[p.peek(0).text] || p.is("case") && p.peek(1).is("class", "object"):
			isImplicit = p.take().text == "implicit" || isImplicit
			p.typeArguments()
		default:
			return isImplicit
		}
	}
}

func (p *scala) typeArguments() {
	if p.is("[") {
		p.skipBrackets()
	}
}

// typeName skips a type, and returns its first name. It takes arrows only if the type may be that of a function.
func (p *scala) typeName(withArrows bool) (name string) {
	for first := true; first || p.accept(".", "#", "with", "|") || withArrows && p.accept("=>"); first = false {
		p.accept("=>")
		if name == "" {
			name = p.peek(0).text
		}
		p.skipBrackets()
		p.typeArguments()
	}
	return name
}

func (p *scala) statement() Node {
	defer p.enter()()
	isImplicit := p.modifiers()
	at := p.at()
	switch {
	case p.is("package") && !p.peek(1).is("object"):
		p.take()
		own := p.imports(at, ".*")
		if p.is("{") {
			body := p.braces()
			body.Scoped = false
			own.List = append(own.List, body)
		}
		return own
	case p.accept("import"):
		return p.imports(at, "")
	case p.accept("val", "var"):
		return p.value(at)
	case p.accept("def"):
		return p.method(at)
	case p.is("package", "object", "class", "trait"):
		p.accept("package")
		c := &Class{At: at, IsObject: p.take().text == "object", Name: p.word(), IsImplicit: isImplicit}
		p.typeArguments()
		p.modifiers()
		for list := 0; p.beginsClassParameters(); list++ {
			for _, param := range p.parameters() {
				param.List = list
				c.Params = append(c.Params, param)
			}
		}
		p.template(c, p.accept("extends"))
		return c
	case p.is("type"):
		p.skipLine()
		return &Block{At: at}
	}
	x := p.expression()
	if !p.peek(0).startsLine && !p.is(";", "}", "case") && p.peek(0).kind != endToken {
		p.fail()
	}
	return x
}

// beginsClassParameters reports whether a list of them follows. On a new line, a parenthesis may instead begin the
// statement after a class without a body.
func (p *scala) beginsClassParameters() bool {
	first := p.peek(1)
	isParameter := first.is(")", "@", "val", "var") || scalaModifiers[first.text] || p.peek(2).is(":")
	return p.is("(") && (!p.endsLine() || isParameter)
}

// imports parses the names of an import, or that of a package, to which suffix is then added.
func (p *scala) imports(at At, suffix string) *Block {
	b := &Block{At: at}
	add := func(prefix, name string) *Import {
		if name == "_" {
			name = "*"
		}
		one := importOf(at, prefix+name+suffix)
		b.List = append(b.List, one)
		return one
	}
	for first := true; first || p.accept(","); first = false {
		prefix := ""
		for p.peek(1).is(".") {
			prefix += p.word() + p.take().text
		}
		if !p.accept("{") {
			add(prefix, p.take().text)
			continue
		}
		p.commaList("}", func() {
			one := add(prefix, p.take().text)
			if p.accept("=>") {
				one.As = p.word()
			}
		})
	}
	return b
}

func (p *scala) value(at At) Node {
	a := &Assign{At: at, Targets: []Node{p.target()}, Declares: true}
	for p.accept(",") {
		a.Targets = append(a.Targets, p.target())
	}
	declared := ""
	if p.accept(":") {
		declared = p.typeName(true)
	}
	if !p.accept("=") {
		return &Block{At: at} // a subclass has the value
	}
	if p.is("_") && !p.peek(1).is(".") {
		p.take()
		a.Value = &Const{At: at, Value: defaultValues[declared]}
	} else {
		a.Value = p.expression()
	}
	return a
}

// defaultValues are those of a var that is initialized with an underscore, by its type. For other types it is null.
var defaultValues = map[string]any{
	"Boolean": false, "Byte": 0, "Short": 0, "Int": 0, "Long": 0, "Char": 0, "Float": 0.0, "Double": 0.0,
}

// target parses a pattern that takes a value apart: a name, a tuple, or Array(a, b).
func (p *scala) target() Node {
	defer p.enter()()
	at := p.at()
	if !p.is("(") {
		if name := p.qualified(); !p.is("(") {
			return name
		}
	}
	p.take()
	list := &List{At: at, Tuple: true}
	p.commaList(")", func() {
		item := Node(&Name{at, "_"})
		if p.peek(0).kind == wordToken || p.is("(") {
			item = p.target()
		}
		for !p.is(",", ")") && p.peek(0).kind != endToken {
			p.skipBrackets()
		}
		list.Items = append(list.Items, item)
	})
	return list
}

// method parses a def. One with several lists of parameters is a function that returns a function.
func (p *scala) method(at At) Node {
	name := p.take().text
	if name == "this" {
		name = Constructor
	}
	p.typeArguments()
	var lists [][]Param
	hasImplicits := false
	for p.is("(") {
		hasImplicits = p.peek(1).is("implicit")
		lists = append(lists, p.parameters())
	}
	if p.accept(":") {
		p.typeName(true)
	}
	if !p.accept("=") && !p.is("{") {
		return &Block{At: at}
	}
	body := p.expression()
	if !hasImplicits {
		return curried(at, name, lists, body)
	}

	// The values that the compiler passes are not known.
	var statements []Node
	for _, param := range lists[len(lists)-1] {
		statements = append(statements, declare(at, param.Name, &Bad{At: at}))
	}
	f := curried(at, name, lists[:len(lists)-1], append(statements, body)...)
	f.Explicit = curried(at, name, lists, body)
	return f
}

// curried returns a method with some lists of parameters.
func curried(at At, name string, lists [][]Param, body ...Node) *Func {
	f := &Func{At: at, Name: name, Bare: len(lists) == 0, Lists: len(lists)}
	innermost := f
	for i, list := range lists {
		if i > 0 {
			next := &Func{At: at}
			innermost.Body, innermost = next, next
		}
		innermost.Params = list
	}
	innermost.Body = &Block{At: at, List: body}
	return f
}

func (p *scala) parameters() (list []Param) {
	defer p.within(true)()
	p.expect("(")
	p.commaList(")", func() {
		p.modifiers()
		p.accept("val", "var")
		param := Param{Name: p.word()}
		if p.accept(":") {
			param.Type = p.typeName(true)
		}
		if p.accept("*") {
			param.Stars = 1
		}
		if p.accept("=") {
			param.Default = p.expression()
		}
		list = append(list, param)
	})
	return list
}

// template parses the bases of a class, if it has some, and its body.
func (p *scala) template(c *Class, hasBases bool) {
	for ; hasBases; hasBases = p.accept("with") {
		c.Bases = append(c.Bases, p.qualified())
		p.typeArguments()
		if p.is("(") && !p.endsLine() {
			c.BaseArgs = p.arguments()
		}
		for p.is("(") && !p.endsLine() {
			c.LaterArgs = append(c.LaterArgs, p.arguments())
		}
	}
	c.Body = &Block{At: c.At}
	if p.is("{") {
		c.Body = p.braces()
		c.Body.Scoped = false
	}
}

// cases parses those of a match, up to the closing brace.
func (p *scala) cases() (list []matchCase) {
	for p.accept("case") {
		at, body := p.at(), &Block{At: p.at(), Scoped: true}
		var c matchCase
		isVariable := p.peek(0).kind == wordToken && p.peek(0).text >= "_" && !p.is("true", "false", "null")
		switch {
		case isVariable && p.peek(1).is("=>", "if"):
			body.List = append(body.List, declare(at, p.word(), &Name{at, subject}))
		case p.is("("):
			body.List = append(body.List, &Assign{At: at, Targets: []Node{p.target()}, Value: &Name{at, subject}, Declares: true})
		default:
			c.cond = p.pattern()
		}
		if p.accept("if") {
			restore := p.within(true)
			c.cond = joined("and", c.cond, p.infix(1))
			restore()
		}
		p.expect("=>")
		body.List = append(body.List, p.statements(false))
		c.body = body
		list = append(list, c)
	}
	p.expect("}")
	return list
}

// pattern returns the condition of a case. Only literals are compared.
func (p *scala) pattern() (cond Node) {
	at := p.at()
	for x := p.literal(); x != nil; x = p.literal() {
		cond = joined("or", cond, equalsSubject(x))
		p.accept("|")
	}
	for !p.is("=>", "if") && p.peek(0).kind != endToken {
		cond = &Bad{At: at}
		p.skipBrackets()
	}
	return cond
}
