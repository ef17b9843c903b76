package executor

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"math"
	"slices"
	"strings"
	"testing"

	"github.com/99designs/gqlgen/graphql"
	operations "github.com/99designs/gqlgen/graphql/executor"
	"github.com/99designs/gqlgen/graphql/introspection"
	"github.com/vektah/gqlparser/v2"
	"github.com/vektah/gqlparser/v2/ast"
)

const testSchema = `
scalar Upper
enum Size { SMALL LARGE }
interface Named { name: String! }
type Table implements Named {
	name: String! rows: Int ratio: Float size: Size! label: Upper! tags: [String!]! aliases: [String!]
	owner: String! failing: String! panicking: String source: Table! sources: [Table!] copy: Table!
}
type Job implements Named { name: String! }
input Filter { name: String! limit: Int = 7 ratio: Float exact: Boolean sizes: [Size!] label: Upper not: Filter }
type Query { table: Table all: [Named]! echo(filter: Filter, n: Int! = 1): String! decode: String! }
type Mutation { append(text: String!): String! }
type Subscription { tables(count: Int!): Table! }`

type size int

// An upper is a scalar that marshals itself.
type upper string

func (u upper) MarshalGQL(w io.Writer) { fmt.Fprintf(w, "%q", strings.ToUpper(string(u))) }

func (u *upper) UnmarshalGQL(v any) error {
	if v == "bad" {
		return errors.New("bad label")
	}
	*u = upper(v.(string))
	return nil
}

type named interface{ isNamed() }

type job struct{ Name string }

func (job) isNamed() {}

type table struct {
	job
	Rows          *int
	Ratio         float64
	Size          size
	Label         upper
	Tags, Aliases []string
	Source        *table
	Sources       []*table
}

func (t *table) Owner(context.Context) (string, error) { return "owner of " + t.Name, nil }
func (t *table) Failing() (string, error)              { return "", errors.New("failed") }
func (t *table) Panicking() *string                    { panic("panicked") }
func (t *table) Copy() table                           { return *t }

type filter struct {
	Name  string
	Limit int
	Ratio *float64 `json:",omitempty"`
	Exact *bool    `json:",omitempty"`
	Sizes []size   `json:",omitempty"`
	Label *upper   `json:",omitempty"`
	Not   *filter  `json:",omitempty"`
}

type resolver struct{ text string }

func (r *resolver) root() *resolver { return r }

func (*resolver) Table() *table {
	return &table{job: job{"t"}, Ratio: math.NaN(), Size: 2, Label: "x", Sources: []*table{{}, nil}}
}

func (*resolver) All() []named {
	return []named{&table{job: job{"t"}, Rows: new(3), Ratio: 0.5}, job{"j"}, nil, (*job)(nil)}
}

func (*resolver) Echo(n int, f *filter) (string, error) {
	b, err := json.Marshal(f)
	return fmt.Sprint(n, " ", strings.ReplaceAll(string(b), `"`, "")), err
}

func (r *resolver) Decode(ctx context.Context) (string, error) {
	var f filter
	if err := graphql.UnmarshalNamedInputFromContext(ctx, "Filter", map[string]any{"name": "d"}, &f); err != nil {
		return "", err
	}
	return r.Echo(0, &f)
}

func (r *resolver) Append(_ context.Context, text string) string {
	r.text += text
	return r.text
}

func (*resolver) Tables(count int) (<-chan *table, error) {
	if count < 0 {
		return nil, errors.New("negative count")
	}
	events := make(chan *table, count)
	for i := range count {
		events <- &table{Rows: &i}
	}
	close(events)
	return events, nil
}

// members binds fields to the struct fields with the same names.
func members(names string) []Field {
	var fields []Field
	for name := range strings.FieldsSeq(names) {
		fields = append(fields, Field{Name: name, Go: strings.ToUpper(name[:1]) + name[1:]})
	}
	return fields
}

// testBindings returns the schema and its bindings. Of introspection, it keeps only what the tests select.
func testBindings() (*ast.Schema, Bindings) {
	schema := gqlparser.MustLoadSchema(&ast.Source{Input: testSchema})
	for _, name := range []string{"__Field", "__InputValue", "__EnumValue", "__Directive"} {
		delete(schema.Types, name)
	}
	schema.Types["__Schema"].Fields = ast.FieldList{schema.Types["__Schema"].Fields.ForName("queryType")}
	schema.Types["__Type"].Fields = ast.FieldList{schema.Types["__Type"].Fields.ForName("name")}

	return schema, Bindings{
		Objects: []Object{
			{"Table", (*table)(nil), append(members("name rows ratio size label tags aliases source sources"),
				Field{Name: "owner", Go: (*table).Owner}, Field{Name: "failing", Go: (*table).Failing},
				Field{Name: "panicking", Go: (*table).Panicking}, Field{Name: "copy", Go: (*table).Copy})},
			{"Job", (*job)(nil), members("name")},
			{"Query", (*resolver).root, []Field{
				{Name: "table", Go: (*resolver).Table},
				{Name: "all", Go: (*resolver).All},
				{Name: "echo", Go: (*resolver).Echo, Args: []string{"n", "filter"}},
				{Name: "decode", Go: (*resolver).Decode},
			}},
			{"Mutation", (*resolver).root, []Field{{Name: "append", Go: (*resolver).Append, Args: []string{"text"}}}},
			{"Subscription", (*resolver).root, []Field{
				{Name: "tables", Go: (*resolver).Tables, Args: []string{"count"}, Stream: Stream[*table]},
			}},
			{"__Schema", (*introspection.Schema)(nil), []Field{
				{Name: "queryType", Go: (*introspection.Schema).QueryType},
			}},
			{"__Type", (*introspection.Type)(nil), []Field{{Name: "name", Go: (*introspection.Type).Name}}},
		},
		Inputs: []Input{NewInput[filter]("Filter", members("name limit ratio exact sizes label not"))},
		Enums:  []Enum{{"Size", map[string]any{"SMALL": size(1), "LARGE": size(2)}}},
	}
}

// run executes an operation, and returns a line for each response: its data, and its sorted errors.
func run(t *testing.T, query string, middleware ...graphql.FieldMiddleware) string {
	t.Helper()
	schema, err := Compile(testBindings())
	if err != nil {
		t.Fatal(err)
	}
	exec := operations.New(schema.Executable(&resolver{}, nil))
	exec.SetRecoverFunc(func(_ context.Context, v any) error { return fmt.Errorf("recovered: %v", v) })
	for _, m := range middleware {
		exec.AroundFields(m)
	}
	ctx := graphql.StartOperationTrace(t.Context())
	op, errs := exec.CreateOperationContext(ctx, &graphql.RawParams{Query: query})
	if errs != nil {
		t.Fatal(errs)
	}
	op.DisableIntrospection = strings.Contains(query, "disabled")

	var lines []string
	next, ctx := exec.DispatchOperation(ctx, op)
	for response := next(ctx); response != nil; response = next(ctx) {
		line := []string{string(response.Data)}
		for _, e := range response.Errors {
			line = append(line, e.Path.String()+": "+e.Message)
		}
		slices.Sort(line[1:])
		lines = append(lines, strings.Join(line, " | "))
	}
	return strings.Join(lines, "\n")
}

func TestOperations(t *testing.T) {
	for _, c := range []struct{ name, query, want string }{
		{"leaves", `{ __typename table { __typename name rows size label tags aliases owner } }`,
			`{"__typename":"Query","table":{"__typename":"Table","name":"t","rows":null,"size":"LARGE","label":"X",` +
				`"tags":[],"aliases":null,"owner":"owner of t"}}`},
		{"struct value", `{ table { copy { owner } } }`, `{"table":{"copy":{"owner":"owner of t"}}}`},
		{"interface", `{ all { ... on Named { n: name } ... on Table { rows ratio } } }`,
			`{"all":[{"n":"t","rows":3,"ratio":0.5},{"n":"j"},null,null]}`},
		{"error makes the parent null", `{ table { name failing } }`, `{"table":null} | table.failing: failed`},
		{"panic", `{ table { name panicking } }`,
			`{"table":{"name":"t","panicking":null}} | table.panicking: recovered: panicked`},
		{"nil for non-null", `{ table { source { name } } }`,
			`{"table":null} | table.source: cannot return null for non-null field Table.source (Table!): ` +
				`the model struct field was nil and the field has no resolver`},
		{"nil element", `{ table { sources { name } } }`,
			`{"table":{"sources":null}} | table.sources[1]: cannot return null for non-null element of field ` +
				`Table.sources (Table!): the list element was nil`},
		{"NaN", `{ table { ratio } }`,
			`{"table":{"ratio":null}} | table.ratio: cannot marshal infinite no NaN float values`},
		{"missing arguments", `{ echo null: echo(filter: null) }`, `{"echo":"1 null","null":"1 null"}`},
		{"input", `{ echo(n: 2, filter: {name: "a", ratio: 1, exact: false, sizes: LARGE, label: "l",
			not: {name: "b", limit: 0, sizes: null}}) }`,
			`{"echo":"2 {Name:a,Limit:7,Ratio:1,Exact:false,Sizes:[2],Label:l,Not:{Name:b,Limit:0}}"}`},
		{"bad input", `{ echo(filter: {name: "a", not: {name: "b", label: "bad"}}) }`,
			`null | echo.filter.not.label: bad label`},
		{"input in a resolver", `{ decode }`, `{"decode":"0 {Name:d,Limit:7}"}`},
		{"mutations run in order", `mutation { a: append(text: "a") b: append(text: "b") c: append(text: "c") }`,
			`{"a":"a","b":"ab","c":"abc"}`},
		{"subscription", `subscription { tables(count: 2) { rows } }`,
			`{"tables":{"rows":0}}` + "\n" + `{"tables":{"rows":1}}`},
		{"refused subscription", `subscription { tables(count: -1) { rows } }`, ` | tables: negative count`},
		{"defer", `{ table { name ... @defer { owner } } }`,
			`{"table":{"name":"t","owner":null}}` + "\n" + `{"owner":"owner of t"}`},
		{"introspection", `{ __schema { queryType { name } } __type(name: "Job") { name } }`,
			`{"__schema":{"queryType":{"name":"Query"}},"__type":{"name":"Job"}}`},
		{"no introspection", `{ disabled: __type(name: "Job") { name } }`,
			`{"disabled":null} | disabled: introspection disabled`},
	} {
		t.Run(c.name, func(t *testing.T) {
			if got := run(t, c.query); got != c.want {
				t.Errorf("got  %s\nwant %s", got, c.want)
			}
		})
	}
}

func TestFieldMiddleware(t *testing.T) {
	middleware := func(ctx context.Context, next graphql.Resolver) (any, error) {
		switch fc := graphql.GetFieldContext(ctx); fc.Field.Alias {
		case "argument":
			fc.Args["n"] = 9
		case "marshaler":
			return graphql.MarshalInt(4), nil
		case "wrong":
			return 4, nil
		case "child":
			child, err := fc.Child(ctx, graphql.CollectFieldsCtx(ctx, nil)[0])
			if err != nil {
				return nil, err
			}
			return graphql.MarshalString(fmt.Sprint(fc.IsResolver, child.IsResolver, child.IsMethod, child.Object)), nil
		}
		return next(ctx)
	}
	got := run(t, `{ argument: echo marshaler: table { name } wrong: table { name } child: table { owner } }`,
		middleware)
	want := `{"argument":"9 null","marshaler":4,"wrong":null,"child":"true false trueTable"}` +
		` | wrong: unexpected type int from middleware/directive chain, should be *executor.table`
	if got != want {
		t.Errorf("got  %s\nwant %s", got, want)
	}
}

func TestCompileRefusesBindingsThatDoNotFit(t *testing.T) {
	const tableType, queryType = 0, 2
	for want, change := range map[string]func(*Bindings){
		"the type Filter is not bound": func(b *Bindings) { b.Inputs = nil },
		"Query.table is not bound":     func(b *Bindings) { b.Objects[queryType].Fields[0].Name = "other" },
		"Table.name: executor.table has no exported field Title": func(b *Bindings) {
			b.Objects[tableType].Fields[0].Go = "Title"
		},
		"Table.name: String! cannot be bound to the Go type float64": func(b *Bindings) {
			b.Objects[tableType].Fields[0].Go = "Ratio"
		},
		"is not a method of *executor.table": func(b *Bindings) { b.Objects[tableType].Fields[0].Go = (*resolver).All },
		"does not take the arguments":        func(b *Bindings) { b.Objects[queryType].Fields[2].Args = nil },
		"Query.echo: argument filter: Filter cannot be bound to the Go type int": func(b *Bindings) {
			slices.Reverse(b.Objects[queryType].Fields[2].Args)
		},
	} {
		schema, bindings := testBindings()
		change(&bindings)
		if _, err := Compile(schema, bindings); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("got %v, want %s", err, want)
		}
	}
}
