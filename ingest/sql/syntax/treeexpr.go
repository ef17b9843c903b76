package syntax

// An Expr is an expression.
type Expr interface {
	Node
	expr()
}

type (
	// A Ref is a dotted name in an expression. Whether it is a column, a column
	// of a table or a field of a struct is decided when names are resolved.
	// Words such as current_date are a Ref too.
	Ref struct{ Name }

	// A Star is * or t.*.
	Star struct {
		Span
		Qualifier []Ident
		Except    []Ident
		Replace   []SelectItem
		Rename    [][2]Ident
		Pattern   string // a regular expression for the names: COLUMNS('…'), * ILIKE '…'
		// ExceptPaths are the dotted names of which Except has the last parts.
		ExceptPaths []Name
	}

	// A Literal is a constant. Kind is STRING, NUMBER, NULL, BOOL, DATE,
	// INTERVAL and so on. Value is the text without quotes.
	Literal struct {
		Span
		Kind  string
		Value string
	}

	// A Variable is a parameter or a template expression: ${x}, :x, ?, @x, {{ x
	// }}, or $1 if that is not a column.
	Variable struct {
		Span
		Name string
	}

	// A Call is a function call. CAST and CASE have types of their own.
	Call struct {
		Span
		Func     string // last part of Name, in upper case unless it is quoted
		Name     Name
		Args     []Expr
		Names    []string // names of the arguments, "" for unnamed ones; nil if none is named
		Distinct bool
		Star     bool // count(*)
		Order    []OrderItem
		Within   []OrderItem // WITHIN GROUP
		Filter   Expr
		Params   []Expr // ClickHouse's f(params)(args)
		Over     *Window
		Table    *Table // TABLE t as argument of a table function
		Query    *Query // subquery as argument
	}

	// A Window is what follows OVER: the name of a window, or its definition.
	Window struct {
		Span
		Name      Ident
		Partition []Expr
		Order     []OrderItem
		// Measures and Define belong to windows with pattern recognition.
		Measures, Define []SelectItem
		Frame            Span // ROWS …, or empty
	}

	// A Case is a CASE expression.
	Case struct {
		Span
		Operand Expr
		Whens   []When
		Else    Expr
	}

	// A When is a WHEN … THEN … of CASE.
	When struct {
		Span
		Cond, Then Expr
	}

	// A Cast is CAST(x AS t), TRY_CAST(x AS t) or x::t.
	Cast struct {
		Span
		X    Expr
		Type *Type
		// RenamesFields is set for Snowflake's RENAME FIELDS, which matches fields by position.
		RenamesFields bool
	}

	// An Op applies an operator to its operands, such as AND, NOT, =, +, ||,
	// BETWEEN (three operands), IN (the first operand and the list), LIKE, IS
	// NULL, EXTRACT (without its field) or AT TIME ZONE. For a comparison with
	// ANY or ALL of a list, Op is "= ANY". Not is set for NOT IN, NOT LIKE and
	// NOT BETWEEN.
	Op struct {
		Span
		Op   string
		Not  bool
		Args []Expr
	}

	// A Subquery is a query in an expression. Kind is SCALAR, EXISTS, IN, ANY,
	// ALL or ARRAY. For IN, ANY and ALL, Left is the other operand.
	Subquery struct {
		Span
		Kind  string
		Not   bool
		Op    string // operator before ANY or ALL
		Left  Expr
		Query *Query
	}

	// A Field accesses a field of a value: (x).f, f(x).g, v:a.b. Longer paths
	// are nested Fields.
	Field struct {
		Span
		X    Expr
		Name Ident
		Star bool // (x).*
		// Modifiers has the EXCEPT, REPLACE and RENAME of a Star, or is nil.
		Modifiers *Star
	}

	// An Index accesses an element, or a slice from At to To.
	Index struct {
		Span
		X      Expr
		At, To Expr // may be nil
	}

	// A Lambda is x -> e or (x, y) -> e. A comprehension [e FOR x IN xs IF c]
	// also consists of Lambdas, whose parameters are outside their span;
	// Inspect does not visit those.
	Lambda struct {
		Span
		Params []Ident
		Body   Expr
	}

	// A List is a row or a constructed value: (a, b), [a, b], {a: b}. The keys
	// of a struct are the aliases of Items.
	List struct {
		Span
		Kind  string // ROW, ARRAY, MAP, STRUCT
		Items []SelectItem
	}

	// A Skipped is the placeholder for an expression that is missing or
	// could not be parsed. The parser also adds a warning.
	Skipped struct{ Span }
)

func (*Ref) expr()      {}
func (*Star) expr()     {}
func (*Literal) expr()  {}
func (*Variable) expr() {}
func (*Call) expr()     {}
func (*Case) expr()     {}
func (*Cast) expr()     {}
func (*Op) expr()       {}
func (*Subquery) expr() {}
func (*Field) expr()    {}
func (*Index) expr()    {}
func (*Lambda) expr()   {}
func (*List) expr()     {}
func (*Skipped) expr()  {}
