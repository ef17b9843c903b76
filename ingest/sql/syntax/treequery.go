package syntax

// Queries and their clauses.
type (
	// A Query is a SELECT, set operation or other SetExpr with its WITH, ORDER
	// BY and LIMIT. Its span includes parentheses around it.
	Query struct {
		Span
		With *With
		Body SetExpr
		// Order has the keys of ORDER BY, or of a SORT BY at the end of the
		// query.
		Order         []OrderItem
		Limit, Offset Expr
		LimitBy       []Expr // ClickHouse's LIMIT n BY
		// Pipes are the |> steps of BigQuery's pipe syntax.
		Pipes []Pipe
		// ForJSON is set for T-SQL's FOR JSON, and Root is the key that its option ROOT puts around the rows.
		ForJSON bool
		Root    string
	}

	// A With is a WITH clause.
	With struct {
		Span
		Recursive bool
		Items     []*CTE
	}

	// A CTE is an entry of WITH: a query, a statement with RETURNING
	// (PostgreSQL), or an expression (ClickHouse).
	CTE struct {
		Span
		Name    Ident
		Columns []Ident
		Query   *Query
		Body    Body // INSERT, UPDATE, DELETE … RETURNING
		Scalar  Expr
		// Added are the columns that SEARCH and CYCLE add, each with a List of the columns that it is computed from.
		// Inspect does not visit them.
		Added []SelectItem
	}

	// A Pipe is one |> step. Verb selects which of the other fields are set;
	// WHERE, SELECT, AGGREGATE and similar steps fill the corresponding clause
	// of Select.
	Pipe struct {
		Span
		Verb   string
		Select *Select
		Join   *Join // Left is nil: it is the previous result
		Order  []OrderItem
		Limit  Expr
		// Keys are the keys of AGGREGATE … GROUP BY with their aliases.
		// Select.GroupBy has the same expressions.
		Keys []SelectItem
		// SetOp combines the previous result with Queries. Its own Left and
		// Right are nil.
		SetOp   *SetOp
		Queries []SetExpr
		With    *With // visible in the steps after it
	}
)

// A SetExpr is the core of a query: *Select, *SetOp, *Values, *TableQuery, or a
// *Query in parentheses.
type SetExpr interface {
	Node
	set()
}

type (
	// A Select is a SELECT without the clauses that belong to Query.
	Select struct {
		Span
		Distinct   bool
		DistinctOn []Expr
		AsStruct   bool // BigQuery's SELECT AS STRUCT
		Top        Expr // SELECT TOP n
		Items      []SelectItem
		Into       *Table // SELECT … INTO t
		IntoTemp   bool
		Transform  *Transform
		From       []TableRef
		PreWhere   Expr
		Where      Expr
		StartWith  Expr // START WITH
		ConnectBy  Expr
		Model      *Model
		GroupBy    *GroupBy
		Having     Expr
		Windows    []NamedWindow
		Qualify    Expr
		// Cluster has the keys of DISTRIBUTE BY or CLUSTER BY, Sort those of
		// SORT BY.
		Cluster []Expr
		Sort    []OrderItem
	}

	// A SelectItem is an expression with an optional alias.
	SelectItem struct {
		Span
		Expr    Expr // *Star for * and t.*
		Alias   Ident
		Aliases []Ident // AS (a, b), for a function that returns several columns
	}

	// A Transform is Hive's SELECT TRANSFORM (…) USING '…' AS (…).
	Transform struct {
		Span
		Args    []Expr
		Using   string
		Columns []ColumnDef
	}

	// A GroupBy lists the keys of GROUP BY, including those in ROLLUP, CUBE and
	// GROUPING SETS.
	GroupBy struct {
		Span
		Keys []Expr
		All  bool
	}

	// A NamedWindow is an entry of the WINDOW clause.
	NamedWindow struct {
		Span
		Name   Ident
		Window *Window
	}

	// A SetOp combines two queries.
	SetOp struct {
		Span
		Op          string // UNION, INTERSECT, EXCEPT
		All, ByName bool
		Left, Right SetExpr
	}

	// A Values is a list of rows.
	Values struct {
		Span
		Rows [][]Expr
	}

	// A TableQuery is TABLE t.
	TableQuery struct {
		Span
		Table *Table
	}

	// An OrderItem is a sort key.
	OrderItem struct {
		Span
		Expr Expr
		Desc bool
	}
)

func (*Select) set()     {}
func (*SetOp) set()      {}
func (*Values) set()     {}
func (*TableQuery) set() {}
func (*Query) set()      {}
