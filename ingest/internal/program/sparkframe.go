package program

// This file makes a DataFrame a value of the evaluator, with its columns and attributes.

import (
	"slices"
	"strings"

	"headwater/ingest/internal/program/eval"
	"headwater/ingest/internal/program/frame"
	"headwater/ingest/internal/program/syntax"
	"headwater/ingest/internal/rules"
	"headwater/internal/budget"
	"headwater/internal/problem"
)

// A dataFrame is one of Spark. It is also the eval.Rows of what is computed from it.
type dataFrame struct {
	r *reader
	*frame.Frame
}

func (r *reader) wrap(f *frame.Frame) dataFrame {
	budget.FrameDepth.Enforce(f.Depth())
	if !r.spark.isProbing {
		f.Needs(r.evidence.add)
	}
	r.m.Effect()
	return dataFrame{r, f}
}

// frameOf returns that of a value which must be a DataFrame.
func (r *reader) frameOf(v eval.Value) *frame.Frame {
	if df, ok := v.(dataFrame); ok {
		return df.Frame
	}
	u, ok := v.(*eval.Unknown)
	if !ok || u.Path != "" {
		u = r.m.Derived(v)
	}
	return r.adoptFrame(u, frameMarks[0]).(dataFrame).Frame
}

func (df dataFrame) source() Source {
	t := df.r.sparkTarget()
	return Source{SQL: df.r.plainQuery(df.Frame), Dialect: t.dialect, Database: t.db}
}

// Carried implements eval.Carrier.
func (df dataFrame) Carried(*eval.Machine) []eval.Rows { return []eval.Rows{df} }

// Item implements eval.Indexable.
func (df dataFrame) Item(m *eval.Machine, key eval.Value) eval.Value {
	switch x := key.(type) {
	case *eval.List:
		return frameMethods["select"](m, df, eval.Positional(x))
	case *column:
		return frameMethods["filter"](m, df, eval.Positional(x))
	case int:
		if names := df.Columns(df.r.columnsOf); x >= 0 && x < len(names) {
			key = names[x]
		} else {
			key = &eval.Unknown{}
		}
	}
	return df.r.columnNamed(df.Frame, key)
}

// Call implements eval.Callable, as Scala takes a column.
func (df dataFrame) Call(m *eval.Machine, a eval.Args) eval.Value { return df.Item(m, a.Get(0)) }

// otherMembers are those of a DataFrame that are not followed. Any other name is that of a column.
var otherMembers = strings.Fields("rdd javaRDD stat map flatMap mapPartitions mapInPandas mapInArrow groupByKey describe summary crosstab " +
	"approxQuantile corr cov freqItems foreach foreachPartition toJSON toLocalIterator inputFiles isStreaming storageLevel printSchema " +
	"explain pandas_api to_pandas_on_spark toArrow colRegex transpose sameSemantics")

// Attribute implements eval.Object.
func (df dataFrame) Attribute(m *eval.Machine, name string) (eval.Value, bool) {
	r := df.r
	switch name {
	case "write", "writeStream":
		return &sparkWriter{sparkOptions: sparkOptions{r: r}, rows: df}, true
	case "sparkSession", "sql_ctx":
		return sparkSession{r}, true
	case "na":
		return objectWith(map[string]func(eval.Args) eval.Value{"fill drop replace": func(a eval.Args) eval.Value {
			return frameMethods[strings.Replace(a.Name+"na", "replacena", "replace", 1)](m, df, a)
		}}), true
	case "columns", "dtypes", "schema":
		return df.describe(name), true
	}
	if method, ok := dynamicFrameMethods.Bind(df, name); ok {
		return method, true
	}
	if method, ok := frameMethods.Bind(df, name); ok || slices.Contains(otherMembers, name) {
		return method, ok
	}
	// Only Python has columns as attributes. A library can add methods to the class.
	if m.Language() != syntax.Python || r.program.Rules.MayMatch(rules.Function, name) {
		return nil, false
	}
	c := r.columnNamed(df.Frame, name)
	c.owner, c.member = df, name
	return c, true
}

// describe returns the names of the columns, or their pairs with types, or the schema.
func (df dataFrame) describe(what string) eval.Value {
	names := df.Columns(df.r.columnsOf)
	df.r.spark.isProbing = df.r.spark.isProbing || names == nil
	if what == "schema" {
		return &structType{names}
	}
	if what == "dtypes" {
		df.r.problem(problem.SelectionByType.New())
	}
	item := func(name eval.Value) eval.Value {
		if what == "dtypes" {
			return eval.ListOf(name, eval.Value(&eval.Unknown{}))
		}
		return name
	}
	if names == nil {
		return eval.Sample(item(&eval.Unknown{Name: "column", Of: df}))
	}
	list := &eval.List{}
	for _, name := range names {
		list.Items = append(list.Items, item(name))
	}
	return list
}

// doubted returns the frame as it is, with a doubt that something was done to columns which are not known.
func (df dataFrame) doubted(operation string) dataFrame {
	reason := problem.DynamicOperands.New(operation)
	return df.r.wrap(df.Doubted(frame.Doubt{Line: df.r.m.Line(), Reason: reason, ColumnsOnly: true}))
}

// names returns those in some values, or false if any is not known.
func (r *reader) names(values ...eval.Value) (names []string, known bool) {
	for _, v := range r.flat(values...) {
		if c, ok := v.(*column); ok && !c.isVague {
			v = c.Names()[0]
		}
		name, ok := eval.Known(v).(string)
		if !ok || eval.IsVague(name) {
			return nil, false
		}
		names = append(names, name)
	}
	return names, true
}
