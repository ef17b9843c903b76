package program

// This file has the methods of a DataFrame.

import (
	"cmp"
	"slices"
	"strings"

	"headwater/ingest/internal/program/eval"
	"headwater/ingest/internal/program/frame"
)

// selected returns some columns. All that the frame has stand in for those whose names are not known.
func (df dataFrame) selected(operation string, columns []*column) dataFrame {
	var items []*frame.Column
	isVague := false
	for _, c := range columns {
		if c.allOf != nil {
			items = append(items, frame.Ref(c.allOf, "*"))
		} else if !c.isVague {
			items = append(items, c.Column)
		} else if !isVague {
			isVague, df, items = true, df.doubted(operation), append(items, frame.Named("*"))
		}
	}
	if items == nil {
		return df
	}
	return df.r.wrap(df.Select(df.r.m.Line(), items))
}

// each returns the frame after one operation for each entry of a dictionary.
func (df dataFrame) each(entries eval.Value, method string) dataFrame {
	d, ok := entries.(*eval.Dict)
	if !ok {
		return df.doubted(method)
	}
	for key, v := range d.All() {
		df = frameMethods[method](df.r.m, df, eval.Positional(key, v)).(dataFrame)
	}
	return df
}

var (
	frameMethods eval.Methods[dataFrame]
	joinKinds    = split(map[string]string{
		"inner": "JOIN", "cross": "CROSS JOIN", "outer full fullouter": "FULL JOIN", "left leftouter": "LEFT JOIN",
		"right rightouter": "RIGHT JOIN", "semi leftsemi": "LEFT SEMI JOIN", "anti leftanti": "LEFT ANTI JOIN",
	})
	setOperators = split(map[string]string{
		"union unionAll": "UNION ALL", "unionByName": "UNION ALL BY NAME", "intersect": "INTERSECT", "intersectAll": "INTERSECT ALL",
		"subtract except": "EXCEPT", "exceptAll": "EXCEPT ALL",
	})
)

func init() {
	frameMethods = eval.Methods[dataFrame]{
		"cache persist unpersist checkpoint localCheckpoint repartition repartitionByRange coalesce hint withWatermark " +
			"observe withMetadata sortWithinPartitions offset toDS": func(_ *eval.Machine, df dataFrame, _ eval.Args) eval.Value { return df },
		"show display count collect first head take tail isEmpty toPandas": func(m *eval.Machine, df dataFrame, a eval.Args) eval.Value {
			rows := m.Derived(dataFrame{df.r, df.r.observe(df.Frame)})
			rows.Unchanged = !slices.Contains([]string{"show", "display", "count", "isEmpty"}, a.Name)
			return rows
		},
		"alias as": func(m *eval.Machine, df dataFrame, a eval.Args) eval.Value {
			if name, ok := a.Get(0).(string); ok {
				return df.r.wrap(df.Alias(m.Line(), df.r.text(name)))
			}
			return df
		},
		"col": func(m *eval.Machine, df dataFrame, a eval.Args) eval.Value { return df.Item(m, a.Get(0)) },
		"select": func(_ *eval.Machine, df dataFrame, a eval.Args) eval.Value {
			return df.selected(a.Name, df.r.columnList(a.List...))
		},
		"selectExpr": func(_ *eval.Machine, df dataFrame, a eval.Args) eval.Value {
			var columns []*column
			for _, v := range df.r.flat(a.List...) {
				columns = append(columns, df.r.expression(v))
			}
			return df.selected(a.Name, columns)
		},
		"withColumn": func(m *eval.Machine, df dataFrame, a eval.Args) eval.Value {
			if name, ok := df.r.names(either(a.Get(0, "colName"), "")); ok {
				return df.r.wrap(df.With(m.Line(), strings.Trim(name[0], "`"), df.r.columnOf(a.Get(1, "col")).Column))
			}
			return df.doubted("withColumn")
		},
		"withColumnRenamed": func(m *eval.Machine, df dataFrame, a eval.Args) eval.Value {
			names, ok := df.r.names(a.Get(0, "existing"), a.Get(1, "new"))
			if !ok || len(names) != 2 {
				return df.doubted("withColumnRenamed")
			} else if names[0] == names[1] {
				return df
			}
			return df.r.wrap(df.Rename(m.Line(), strings.Trim(names[0], "`"), names[1]))
		},
		"withColumns": func(_ *eval.Machine, df dataFrame, a eval.Args) eval.Value {
			return df.each(a.Get(0, "colsMap"), "withColumn")
		},
		"withColumnsRenamed": func(_ *eval.Machine, df dataFrame, a eval.Args) eval.Value {
			return df.each(a.Get(0, "colsMap"), "withColumnRenamed")
		},
		"toDF": toDF,
		"drop": func(m *eval.Machine, df dataFrame, a eval.Args) eval.Value {
			var items []*frame.Column
			for _, c := range df.r.columnList(a.List...) {
				if c.isVague {
					df = df.doubted("drop")
				} else if c.IsReference() {
					items = append(items, c.Column)
				}
			}
			return df.r.wrap(df.Drop(m.Line(), items))
		},
		"filter where": func(m *eval.Machine, df dataFrame, a eval.Args) eval.Value {
			return df.r.wrap(df.Filter(m.Line(), df.r.expression(a.Get(0, "condition")).Column))
		},
		"sample sampleBy": func(m *eval.Machine, df dataFrame, a eval.Args) eval.Value {
			return df.r.wrap(df.Filter(m.Line(), frame.Call("sampled", unwrapped(df.r.literals(a.Values()...))...)))
		},
		"join crossJoin": join,
		"union unionAll unionByName intersect intersectAll subtract except exceptAll": func(m *eval.Machine, df dataFrame, a eval.Args) eval.Value {
			return df.r.wrap(df.Combine(m.Line(), setOperators[a.Name], df.r.frameOf(a.Get(0, "other"))))
		},
		"distinct dropDuplicates drop_duplicates dropDuplicatesWithinWatermark": func(m *eval.Machine, df dataFrame, a eval.Args) eval.Value {
			keys := df.r.columnList(a.Values()...)
			if keys == nil {
				return df.r.wrap(df.Distinct(m.Line()))
			}
			return df.r.wrap(df.Clause(m.Line(), "QUALIFY", frame.Expression("row_number() OVER (PARTITION BY ", listOf(keys), ") = 1")))
		},
		"orderBy sort": func(m *eval.Machine, df dataFrame, a eval.Args) eval.Value {
			if keys := df.r.columnList(a.List...); keys != nil {
				return df.r.wrap(df.Clause(m.Line(), "ORDER BY", ordering(keys)))
			}
			return df
		},
		"limit": func(m *eval.Machine, df dataFrame, a eval.Args) eval.Value {
			n, _ := eval.Known(a.Get(0, "num")).(int)
			return df.r.wrap(df.Clause(m.Line(), "LIMIT", df.r.literal(n).Column))
		},
		"groupBy groupby rollup cube": func(_ *eval.Machine, df dataFrame, a eval.Args) eval.Value {
			g := &grouped{df: df, keys: df.r.columnList(a.List...)}
			if a.Name == "rollup" || a.Name == "cube" {
				g.kind = strings.ToUpper(a.Name)
			}
			return g
		},
		"agg":            func(m *eval.Machine, df dataFrame, a eval.Args) eval.Value { return (&grouped{df: df}).aggregate(a) },
		"fillna replace": fill,
		"dropna": func(m *eval.Machine, df dataFrame, a eval.Args) eval.Value {
			subset := a.Get(2, "subset")
			if list, ok := a.Get(0).(*eval.List); ok {
				subset = list
			}
			if subset == nil {
				return df.r.wrap(df.Filter(m.Line(), frame.Call("without_nulls")))
			}
			for _, c := range df.r.columnList(subset) {
				df = df.r.wrap(df.Filter(m.Line(), frame.Operand(c.Column, " IS NOT NULL")))
			}
			return df
		},
		"unpivot melt": unpivot,
		"randomSplit": func(m *eval.Machine, df dataFrame, a eval.Args) eval.Value {
			return eval.ListOf(slices.Repeat([]dataFrame{df}, max(1, len(df.r.flat(a.Get(0, "weights")))))...)
		},
		"transform": func(m *eval.Machine, df dataFrame, a eval.Args) eval.Value {
			rest := a.From(1)
			rest.List = append([]eval.Value{df}, rest.List...)
			return m.Call(a.Get(0, "func"), rest)
		},
		"createOrReplaceTempView createTempView registerTempTable createGlobalTempView createOrReplaceGlobalTempView": func(_ *eval.Machine, df dataFrame, a eval.Args) eval.Value {
			df.r.defineView(df.r.text(a.Get(0, "name")), df.Frame)
			return nil
		},
		"mergeInto": func(m *eval.Machine, df dataFrame, a eval.Args) eval.Value {
			df.r.Consumed(a.Name, eval.Positional(df, a.Get(0, "table")))
			return m.Derived()
		},
		"writeTo": func(_ *eval.Machine, df dataFrame, a eval.Args) eval.Value {
			return &sparkWriter{sparkOptions: sparkOptions{r: df.r}, rows: df, table: a.Get(0, "table")}
		},
	}.Split()
}

func toDF(m *eval.Machine, df dataFrame, a eval.Args) eval.Value {
	names, ok := df.r.names(a.List...)
	old := df.Columns(df.r.columnsOf)
	switch {
	case len(a.List) == 0:
		return df
	case !ok:
		return df.doubted("toDF")
	case len(old) != len(names):
		return df.r.frameOver(map[bool]eval.Value{true: df}[df.Reads() || len(df.Doubts()) > 0], names)
	}
	items := make([]*frame.Column, len(names))
	for i, name := range names {
		items[i] = frame.Named(old[i]).As(name)
	}
	return df.r.wrap(df.Select(m.Line(), items))
}

func join(m *eval.Machine, df dataFrame, a eval.Args) eval.Value {
	r := df.r
	how := strings.ToLower(strings.ReplaceAll(r.text(a.Get(2, "how", "joinType")), "_", ""))
	var cond *frame.Column
	var using []string
	for _, on := range r.flat(a.Get(1, "on")) {
		if name, ok := eval.Known(on).(string); ok && !eval.IsVague(name) {
			using = append(using, name)
		} else if cond == nil {
			cond = r.columnOf(on).Column
		} else {
			cond = frame.Infix(cond, "AND", r.columnOf(on).Column)
		}
	}
	kind := cmp.Or(joinKinds[how], "JOIN")
	if cond == nil && using == nil {
		kind = "CROSS JOIN"
	}
	return r.wrap(df.Join(m.Line(), kind, r.frameOf(a.Get(0, "other")), cond, using))
}

// fill is fillna and replace. Without a list of columns, any whose type fits gets the value, so none is a sure copy.
func fill(m *eval.Machine, df dataFrame, a eval.Args) eval.Value {
	r := df.r
	values, _ := a.Get(0, "value").(*eval.Dict)
	subset := a.Get(1, "subset")
	if a.Name == "replace" {
		subset = a.Get(2, "subset")
	} else if values != nil {
		subset = m.Call(m.Attribute(values, "keys"), eval.Args{})
	}
	if subset == nil {
		name := map[string]string{"fillna": "nulls_filled", "fill": "nulls_filled"}[a.Name]
		return r.wrap(df.Fill(m.Line(), cmp.Or(name, "values_replaced"), unwrapped(r.literals(a.Values()...))))
	}
	names, _ := r.names(subset)
	for _, name := range names {
		c := frame.Call("coalesce", frame.Named(name), r.literal(either(values.At(name), a.Get(0, "value"))).Column)
		if a.Name == "replace" {
			c = frame.Call("replace", frame.Named(name))
		}
		df = r.wrap(df.With(m.Line(), name, c))
	}
	return df
}

func unpivot(m *eval.Machine, df dataFrame, a eval.Args) eval.Value {
	r := df.r
	ids, values := r.columnList(a.Get(0, "ids")), r.columnList(a.Get(1, "values"))
	name, value := r.text(a.Get(2, "variableColumnName")), r.text(a.Get(3, "valueColumnName"))
	if values == nil || slices.ContainsFunc(values, func(c *column) bool { return c.isVague }) {
		return r.frameOver(df, nil)
	}
	clause := frame.Expression("UNPIVOT ("+frame.Quote(value)+" FOR "+frame.Quote(name)+" IN (", listOf(values), "))")
	return r.wrap(df.selected(a.Name, slices.Concat(ids, values)).Reshape(m.Line(), clause))
}
