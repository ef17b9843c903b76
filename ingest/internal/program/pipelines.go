package program

import (
	"regexp"
	"strings"

	"headwater/ingest/internal/program/eval"
	"headwater/ingest/internal/program/frame"
	"headwater/ingest/internal/sqlsearch"
	"headwater/internal/problem"
)

// Declarative pipelines are those of Databricks (dlt) and of Spark (pyspark.pipelines). A view may be read in another file of the
// pipeline, so it is not temporary here.
func init() {
	inBoth := func(names string) string {
		return "dlt." + strings.ReplaceAll(names, " ", " dlt.") + " pyspark.pipelines." + strings.ReplaceAll(names, " ", " pyspark.pipelines.")
	}
	register(library{
		words: "dlt.",
		calls: map[string]func(*reader, eval.Args) eval.Value{
			inBoth("table create_table materialized_view view create_view temporary_view append_flow"):      declareFlow,
			inBoth("expect expect_all expect_or_fail expect_all_or_fail expect_or_drop expect_all_or_drop"): expect,
			inBoth("read read_stream readStream"): func(r *reader, a eval.Args) eval.Value { return r.wrap(r.sparkTable(a.Get(0, "name"))) },
			inBoth("apply_changes create_auto_cdc_flow apply_changes_from_snapshot create_auto_cdc_from_snapshot_flow"): applyChanges,
		},
	})
}

// declareFlow is a decorator, or returns one. The function is called once the whole file is known.
func declareFlow(r *reader, declared eval.Args) eval.Value {
	line := r.m.Line()
	decorator := func(r *reader, a eval.Args) eval.Value {
		f, ok := a.Get(0).(*eval.Function)
		if !ok || r.m.Importing() {
			return a.Get(0)
		}
		r.later = append(r.later, func() {
			rows := r.frameOf(r.m.Call(f, eval.Args{}))
			for _, condition := range r.spark.expected[f] {
				if c := r.expression(condition); !c.isVague {
					rows = rows.Filter(line, c.Column)
				} else {
					rows = rows.Doubted(frame.Doubt{Line: line, Reason: problem.DynamicExpectation.New(), IsConfined: true})
				}
			}
			r.m.SetLine(line)
			table := declared.Get(0, "target", "name")
			if table == nil || table == eval.Value(f) {
				table = f.Name()
			}
			name, ok := r.sparkName(table)
			note(&r.Declared, r.text(table))
			if ok && declared.Name != "append_flow" && declared.Get(-1, "schema") == nil { // a schema may add columns
				if r.spark.declared == nil {
					r.spark.declared = map[string]*frame.Frame{}
				}
				r.spark.declared[strings.ToLower(name)] = rows
			}
			switch {
			case !ok:
			case declared.Name == "append_flow":
				r.writeFrame("INSERT INTO "+name+" BY NAME", rows)
			case strings.HasSuffix(declared.Name, "view") && declared.Name != "materialized_view":
				r.writeFrame("CREATE OR REPLACE VIEW "+name+" AS", rows)
			default:
				r.writeFrame("CREATE OR REPLACE TABLE "+name+" AS", rows)
			}
		})
		return f
	}
	if _, isBare := declared.Get(0).(*eval.Function); isBare {
		return decorator(r, declared)
	}
	return r.function(decorator)
}

// expect returns a decorator for expectations, which may be above or below that of their table. Those that drop rows are filters.
func expect(r *reader, declared eval.Args) eval.Value {
	return r.function(func(r *reader, a eval.Args) eval.Value {
		f, ok := a.Get(0).(*eval.Function)
		if !ok || !strings.HasSuffix(declared.Name, "_drop") {
			return a.Get(0)
		}
		conditions := declared.Get(1, "inv", "constraint")
		if declared.Name == "expect_all_or_drop" {
			conditions = r.m.Call(r.m.Attribute(declared.Get(0, "expectations"), "values"), eval.Args{})
		}
		if r.spark.expected == nil {
			r.spark.expected = map[*eval.Function][]eval.Value{}
		}
		r.spark.expected[f] = append(r.spark.expected[f], r.flat(conditions)...)
		return f
	})
}

// applyChanges keeps the latest row for each key of a source in a table.
func applyChanges(r *reader, a eval.Args) eval.Value {
	line := r.m.Line()
	df := r.wrap(r.sparkTable(a.Get(1, "source")))
	if keys := r.columnList(a.Get(2, "keys")); keys != nil {
		w := &window{keys: keys, order: r.columnList(a.Get(3, "sequence_by"))}
		for i, c := range w.order {
			w.order[i] = &column{r: r, Column: c.Column, order: "DESC"}
		}
		df = r.wrap(df.Clause(line, "QUALIFY", frame.Expression("row_number() OVER (", w.sql(), ") = 1")))
	}
	if only := a.Get(-1, "column_list"); only != nil {
		df = df.selected(a.Name, r.columnList(only))
	}
	df = frameMethods["drop"](r.m, df, eval.Positional(a.Get(-1, "except_column_list"))).(dataFrame)
	if name, ok := r.sparkName(a.Get(0, "target")); ok {
		r.later = append(r.later, func() {
			r.m.SetLine(line)
			r.writeFrame("INSERT INTO "+name+" BY NAME", df.Frame)
		})
	}
	return nil
}

var (
	pipelineStatement = sqlsearch.MustCompile("create", `create\s+(\w+\s+){0,4}(live\s+(table|view)|streaming\s+table|materialized\s+view)\s`)
	liveSchema        = regexp.MustCompile(`(?i)\blive\.`)
)

// WithoutLiveSchema returns the SQL of a pipeline without LIVE before its own tables, so that they have the names under which it
// creates them. It returns other SQL as it is.
func WithoutLiveSchema(sql string) string {
	if !strings.Contains(sql, "LIVE") && !strings.Contains(sql, "live ") || !pipelineStatement.MatchString(sql) {
		return sql
	}
	return liveSchema.ReplaceAllString(sql, "")
}
