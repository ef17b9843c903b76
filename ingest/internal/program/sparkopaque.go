package program

import (
	"cmp"
	"regexp"
	"slices"
	"strings"

	"headwater/ingest/internal/program/eval"
	"headwater/ingest/internal/program/frame"
	"headwater/internal/problem"
)

// This file has the DataFrames that come from code which is not followed.

// frameOver returns a frame that is computed from the rows in a value in a way that is not followed. names are its columns, or nil.
func (r *reader) frameOver(v eval.Value, names []string) dataFrame {
	from := r.framesIn(v)
	u, _ := v.(*eval.Unknown)
	if u != nil && u.Unchanged && len(from) == 1 && names == nil {
		if source, _ := u.Rows[0].(Source); source.SQL == "" && source.doubt.Reason.IsZero() {
			return r.wrap(from[0])
		}
	}
	if u != nil && names == nil {
		names = u.Columns
	}
	f := frame.Opaque(r.m.Line(), from, names)
	if from != nil {
		reason := problem.FrameColumnsUnknown.New()
		_, isOneFrame := v.(dataFrame) // a built-in operation on one DataFrame reads no further table
		f = f.Doubted(frame.Doubt{Line: r.m.Line(), Reason: reason, ColumnsOnly: isOneFrame})
	}
	return r.withOriginDoubt(r.wrap(f), v)
}

// framesIn returns a frame for each source of the rows in a value.
func (r *reader) framesIn(v eval.Value) []*frame.Frame {
	var from []*frame.Frame
	for _, rows := range r.m.RowsOf(v) {
		if df, ok := rows.(dataFrame); ok {
			from = append(from, df.Frame)
			r.followHandoffs(df)
			continue
		}
		for _, table := range r.tablesOf(rows.(Source)) {
			from = append(from, r.frameAt(table))
		}
	}
	return from
}

// originOf returns the name of what has made some rows.
func originOf(rows eval.Value) string {
	if list, ok := rows.(*eval.List); ok && len(list.Items) > 0 {
		rows = list.Items[0]
	}
	u, ok := rows.(*eval.Unknown)
	if !ok {
		return "other code"
	}

	// The first of the calls that lead to the value tells most, as requests.get does in requests.get(url).json().
	for {
		if of, ok := u.Of.(*eval.Unknown); ok && u.Path == "" {
			u = of
		} else if u.Callee != nil {
			if u.Callee.Path == "pandas.DataFrame" {
				return originOf(u.Args.Get(0, "data"))
			}
			u = u.Callee
		} else {
			break
		}
	}
	return cmp.Or(u.Path, u.Name, "code")
}

// frameMarks are the methods that only the DataFrames of Spark have.
var frameMarks = strings.Fields("withColumn withColumns withColumnRenamed selectExpr createOrReplaceTempView registerTempTable writeTo " +
	"writeStream unionByName dropDuplicates toDF toDS")

// adoptFrame returns the DataFrame that an unknown value is if it has some attribute, or nil.
func (r *reader) adoptFrame(u *eval.Unknown, attribute string) eval.Value {
	if df, ok := r.spark.adopted[u]; ok {
		return df
	}
	mayBeFrame := func() bool {
		isOfSpark := slices.ContainsFunc(u.Rows, func(rows eval.Rows) bool { _, ok := rows.(dataFrame); return ok })
		return isOfSpark || r.mentions("spark") && (u.Type == "DataFrame" || frameName.MatchString(u.Name))
	}
	isCommon := attribute == "write" || attribute == "select" || attribute == "groupBy"
	if u.Path != "" || !slices.Contains(frameMarks, attribute) && (!isCommon || !mayBeFrame()) {
		return nil
	}
	df := r.frameOver(u, nil)
	if u.Rows == nil && !strings.HasPrefix(attribute, "toD") {
		df = r.wrap(r.unknownFrame(problem.FrameOriginUnknown.New(cmp.Or(u.Name, "a DataFrame"))))
	}
	if r.spark.adopted == nil {
		r.spark.adopted = map[*eval.Unknown]dataFrame{}
	}
	r.spark.adopted[u] = df
	return df
}

var frameName = regexp.MustCompile(`(?i)df|frame`)
