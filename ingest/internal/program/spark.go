package program

import (
	"cmp"
	"regexp"
	"slices"
	"strings"

	"headwater/ingest/internal/program/eval"
	"headwater/ingest/internal/program/frame"
	"headwater/ingest/internal/sqlsearch"
	"headwater/ingest/task"
	"headwater/internal/problem"
)

func init() {
	session := func(r *reader) eval.Value { return sparkSession{r} }
	register(library{
		words: "spark Spark sqlContext",
		find: func(r *reader, name string) eval.Value {
			method := lastPart(name)
			if !strings.HasPrefix(name, "pyspark.") || !strings.HasSuffix(name, ".DataFrame."+method) {
				return nil
			}
			return r.function(func(r *reader, a eval.Args) eval.Value { return r.m.Call(r.m.Attribute(a.Get(0), method), a.From(1)) })
		},
		values: map[string]func(*reader) eval.Value{
			"spark sqlContext SparkSession SQLContext HiveContext DatabricksSession delta.configure_spark_with_delta_pip": session,
		},
		methods: map[string]func(*reader, *eval.Unknown, eval.Args) eval.Value{
			"set": func(r *reader, _ *eval.Unknown, a eval.Args) eval.Value { // of spark.conf or a SparkConf
				r.configureSpark(a)
				return nil
			},
			"register": registerUDF,
			"textFile": func(r *reader, _ *eval.Unknown, a eval.Args) eval.Value {
				return r.m.Derived(r.load(a.Get(0, "name", "path")))
			},
			"saveAsTextFile": func(r *reader, rdd *eval.Unknown, a eval.Args) eval.Value {
				return r.store(a.Get(0, "path"), r.m.Derived(rdd))
			},
		},
		adopt: func(r *reader, u *eval.Unknown, attribute string) eval.Value {
			isOfSession := u.Path == "" && slices.Contains([]string{"sql", "table", "read", "readStream", "createDataFrame", "range"}, attribute)
			if isOfSession && (attribute == "createDataFrame" || u.Type == "SparkSession" || sessionName.MatchString(u.Name)) {
				return session(r)
			}
			return r.adoptFrame(u, attribute)
		},
	})
}

var sessionName = regexp.MustCompile(`(?i)^_*(\w*spark_?(session)?|(sql|hive)_?(context|ctx))$`)

// A sparkState is what a path has set up in Spark.
type sparkState struct {
	// views are the temporary ones, by their names in lower case.
	views map[string]*frame.Frame
	// observed are the frames whose rows the program has got, and stored has all that these or a written frame are computed from.
	observed []*frame.Frame
	stored   map[*frame.Frame]bool
	// isProbing is set once the program has asked for columns that are not known. It may then use one only if that exists.
	isProbing bool
	// fileSystem is the URL in fs.defaultFS, or empty.
	fileSystem string
	// handoffs are those that have not been reported yet.
	handoffs []*handoff
	// adopted has the frame that each unknown value has turned out to be. sources has the declaration of each view of a data source.
	adopted map[*eval.Unknown]dataFrame
	sources map[string]string
	// registered has the UDFs that SQL can call, by their names in lower case.
	registered map[string]*userFunction
	// declared has the rows of the tables and views that a pipeline has defined, by their names in lower case.
	declared map[string]*frame.Frame
	// expected has the conditions that the rows from a function of a pipeline must meet.
	expected map[*eval.Function][]eval.Value
}

func (r *reader) sparkTarget() target {
	return target{task.Database{Namespace: r.Addresses().Named("hive", "", "", "").Namespace}, "spark"}
}

// A sparkSession is one, its class or its builder.
type sparkSession struct{ r *reader }

// IsAmbient implements eval.Ambient.
func (sparkSession) IsAmbient() {}

// Call implements eval.Callable.
func (s sparkSession) Call(*eval.Machine, eval.Args) eval.Value { return s }

// Attribute implements eval.Object.
func (s sparkSession) Attribute(_ *eval.Machine, name string) (eval.Value, bool) {
	r := s.r
	switch name {
	case "builder", "appName", "master", "remote", "serverless", "enableHiveSupport", "getOrCreate", "getActiveSession", "active",
		"newSession", "sqlContext", "catalog":
		return s, true
	case "read", "readStream":
		return &sparkReader{sparkOptions{r: r}}, true
	}
	call := sessionMethods[name]
	return r.function(call), call != nil
}

var sessionMethods map[string]func(r *reader, a eval.Args) eval.Value

func init() {
	sessionMethods = split(map[string]func(r *reader, a eval.Args) eval.Value{
		"sql":   (*reader).sparkSQL,
		"table": func(r *reader, a eval.Args) eval.Value { return r.wrap(r.sparkTable(a.Get(0, "tableName"))) },
		"config": func(r *reader, a eval.Args) eval.Value {
			r.configureSpark(a)
			return sparkSession{r}
		},
		"range": func(r *reader, _ eval.Args) eval.Value { return r.wrap(frame.Opaque(r.m.Line(), nil, []string{"id"})) },
		"createDataFrame createDataset": func(r *reader, a eval.Args) eval.Value {
			return r.frameOver(a.Get(0, "data"), r.fieldNames(a.Get(1, "schema")))
		},
		"registerDataFrameAsTable": func(r *reader, a eval.Args) eval.Value {
			r.defineView(r.text(a.Get(1, "tableName")), r.frameOf(a.Get(0, "df")))
			return nil
		},
		"dropTempView dropTempTable": func(r *reader, a eval.Args) eval.Value {
			delete(r.spark.views, strings.ToLower(r.text(a.Get(0, "viewName", "tableName"))))
			return r.m.Derived()
		},
		"createTable createExternalTable": func(r *reader, a eval.Args) eval.Value {
			table := a.Get(0, "tableName")
			if files := r.files(a.Get(1, "path")); files != nil {
				r.confine(r.m.Line(), problem.TableFromFiles.New(a.Name), files, []task.Ref{{Name: r.text(table)}})
			}
			return r.wrap(r.sparkTable(table))
		},
		"setCurrentDatabase setCurrentCatalog": func(r *reader, a eval.Args) eval.Value {
			r.runText(r.sparkTarget(), "USE "+map[bool]string{true: "CATALOG "}[a.Name == "setCurrentCatalog"]+r.m.Text(a.Get(0)))
			return nil
		},
	})
}

var (
	// viewStatement matches one that makes a temporary view of a query, up to that.
	viewStatement = regexp.MustCompile(sqlLead + "(?:create\\s+(?:or\\s+replace\\s+)?(?:global\\s+)?temp(?:orary)?\\s+view|cache\\s+(?:lazy\\s+)?table)\\s+" +
		"`?(\\w+)`?\\s+as\\s")
	// sessionSchema matches the schemas of global temporary views, and of the tables of a pipeline.
	sessionSchema = sqlsearch.MustCompile("global_temp live", `(global_temp|live)\.`)
	// identifierCall matches a name that a statement computes from a string or a parameter.
	identifierCall = sqlsearch.MustCompile("identifier", `identifier\s*\(((?:\s*(?:\|\||:\w+|'[^']*'|"[^"]*"))+)\s*\)`)
	identifierPart = regexp.MustCompile(`:(\w+)|'([^']*)'|"([^"]*)"`)
	// mountedPath matches a path without a scheme in a statement, with what precedes it.
	mountedPath = sqlsearch.MustCompile("location path from .`", "((?:location|path\\s*=?|from)\\s*['\"]|\\.`)/")
)

// sparkSQL is spark.sql. A query is a frame, and any other statement is run.
func (r *reader) sparkSQL(a eval.Args) eval.Value {
	text, ok := r.sqlOf(a.Get(0, "sqlQuery"))
	if !ok {
		return r.wrap(frame.Opaque(r.m.Line(), nil, nil))
	}
	return r.sparkScript(text, a)
}

// sparkScript is sparkSQL for a text that is known.
func (r *reader) sparkScript(text string, a eval.Args) eval.Value {
	m := r.m
	if keywords := m.Keywords(a); len(a.Keywords) > 0 && strings.Contains(text, "{") {
		for name, v := range keywords.All() {
			if df, ok := v.(dataFrame); ok {
				r.defineView(m.Text(name), df.Frame)
				keywords.Put(name, name)
			}
		}
		text = m.Format(text, nil, keywords)
	}
	text = m.Substitute(text, identifierCall, func(groups []string) (name string) {
		for _, part := range identifierPart.FindAllStringSubmatch(groups[1], -1) {
			if part[1] != "" {
				name += m.Text(either(field(a.Get(1, "args"), part[1]), m.Setting(part[1], nil)))
			}
			name += part[2] + part[3]
		}
		return name
	})
	text = r.withoutSessionSchemas(text)
	if mountedPath.MatchString(text) && r.settings().isDatabricks {
		inDBFS := func(start string) string { return strings.TrimSuffix(start, "/") + "dbfs:/" }
		text = m.Rewritten(mountedPath.ReplaceAllStringFunc(text, inDBFS), text)
	} else if r.spark.fileSystem != "" {
		text = m.Substitute(text, mountedPath, func(groups []string) string { return groups[1] + r.onFileSystem("/") })
	}
	result := frame.Opaque(m.Line(), nil, nil)
	for _, statement := range r.splitStatements(text) {
		result = cmp.Or(r.sparkStatement(statement), result)
	}
	return r.wrap(result)
}

// withoutSessionSchemas removes those that are none in the catalog. Outside of pipelines, live may be a real one.
func (r *reader) withoutSessionSchemas(text string) string {
	isPipeline := r.mentions("dlt") || r.mentions("pipelines") || pipelineStatement.MatchString(text)
	return r.m.Substitute(text, sessionSchema, func(groups []string) string {
		return map[bool]string{true: groups[0]}[groups[1] == "live" && !isPipeline]
	})
}

// sparkStatement runs one, or returns its frame if it is a query.
func (r *reader) sparkStatement(text string) *frame.Frame {
	m := r.m
	if match := viewStatement.FindStringSubmatch(text); match != nil {
		parts := []string{match[0], text[len(match[0]):]}
		m.Pieces(text, parts)
		r.defineView(match[1], r.observe(r.query(parts[1])))
		return nil
	}
	if beginsAsQuery(text) && !writingQuery.MatchString(text) {
		return r.observe(r.query(text))
	}
	var before []string
	for _, v := range r.viewsIn(text) {
		r.reportDoubts(v.Frame, r.text(text))
		query := r.selectFrom(v.Frame)
		before = append(append(before, query.Declarations...), "CREATE OR REPLACE TEMPORARY VIEW "+frame.Quote(v.Name)+" AS "+query.SQL)
	}
	r.runText(r.sparkTarget(), text, before...)
	r.followCollected(r.sparkTarget(), text)
	if rows := r.capturedIn(text); rows != nil {
		r.addSources(r.sparkTarget(), text, r.collectedDoubt(&eval.Unknown{Rows: rows}))
	}
	if match := definitionStart.FindStringSubmatch(text); match != nil && strings.Contains(strings.ToLower(match[0]), "view") {
		delete(r.spark.views, strings.ToLower(match[1]))
	}
	return nil
}

// query returns the frame of one, which reads the views as they are now.
func (r *reader) query(text string) *frame.Frame {
	f := frame.Query(r.m.Line(), r.marked(text, r.program.Path), r.viewsIn(text))
	if rows := r.capturedIn(text); rows != nil {
		captured := &eval.Unknown{Rows: rows}
		f = f.Filter(r.m.Line(), r.scalarOver(captured)).Doubted(r.collectedDoubt(captured))
	}
	if d := r.collectedIn(text); d.Rows != nil {
		return f.Filter(r.m.Line(), r.scalarOver(text)).Doubted(d)
	}
	return f
}

var tableReference = regexp.MustCompile("(?i)(?:\\b(?:from|join|using|table|into|update)\\s|[,(])(?:\\s|--.*|\\()*`?([\\pL_][\\pL\\w]*)`?")

// viewsIn returns the temporary views that some SQL may read.
func (r *reader) viewsIn(text string) (views []frame.View) {
	for rest := text; len(r.spark.views) > 0; {
		at := tableReference.FindStringSubmatchIndex(rest)
		if at == nil {
			break
		}
		name, isQualifier := strings.ToLower(rest[at[2]:at[3]]), strings.HasPrefix(rest[at[1]:], ".")
		isListed := slices.ContainsFunc(views, func(v frame.View) bool { return v.Name == name })
		if f := r.spark.views[name]; f != nil && !isQualifier && !isListed {
			views = append(views, frame.View{Name: name, Frame: f})
		}
		rest = rest[at[2]:]
	}
	return views
}

func (r *reader) defineView(name string, f *frame.Frame) {
	if r.spark.views == nil {
		r.spark.views = map[string]*frame.Frame{}
	}
	r.spark.views[strings.ToLower(name)] = f
	note(&r.Views, name)
}

// sparkName returns the name of a table as SQL, or false after it has reported that it is not known.
func (r *reader) sparkName(v eval.Value) (string, bool) {
	name := cmp.Or(r.withoutSessionSchemas(strings.TrimSpace(r.text(v))), "${table}")
	if !IsNamed(name, false) {
		return "", r.checked("table", name)
	}
	if strings.Contains(name, "`") {
		return name, true
	}
	parts := strings.Split(name, ".")
	for i, part := range parts {
		if !isUnknown(part) {
			parts[i] = frame.Quote(part)
		}
	}
	return strings.Join(parts, "."), true
}

// sparkTable returns the frame of a table or a temporary view.
func (r *reader) sparkTable(v eval.Value) *frame.Frame {
	line, text := r.m.Line(), cmp.Or(r.text(v), "${table}")
	if f := r.spark.views[strings.ToLower(sessionSchema.ReplaceAllStringFunc(text, func(string) string { return "" }))]; f != nil {
		return f.Alias(line, lastPart(text))
	}
	if !IsNamed(text, false) {
		return r.unknownFrame(problem.DynamicName.New("table", text))
	}
	name, _ := r.sparkName(v)
	table := frame.Table(line, name, "").Having(r.evidence.of(name))
	if rows := r.spark.declared[strings.ToLower(name)]; rows != nil {
		return table.Like(rows)
	}
	return table
}

// unknownFrame returns rows from somewhere that is not known. That is reported only if they are written.
func (r *reader) unknownFrame(reason problem.Value) *frame.Frame {
	r.noteTrouble()
	return frame.Opaque(r.m.Line(), nil, nil).Doubted(frame.Doubt{Line: r.m.Line(), Reason: reason})
}

// observe records that the program gets the rows of a frame.
func (r *reader) observe(f *frame.Frame) *frame.Frame {
	if !r.m.Importing() {
		r.spark.observed = append(r.spark.observed, f)
	}
	return f
}

// markStored records that some SQL has a frame, and so all that it is computed from.
func (r *reader) markStored(f *frame.Frame) {
	if r.spark.stored == nil {
		r.spark.stored = map[*frame.Frame]bool{}
	}
	r.spark.stored[f] = true
	f.AddInputs(r.spark.stored)
}

// readObserved adds a query for each frame that the program has looked at, unless other SQL has it.
func (r *reader) readObserved() {
	r.reportHandoffs()
	observed := r.spark.observed
	r.spark.observed = nil
	var queries []statement
	for _, f := range slices.Backward(observed) {
		if !r.spark.stored[f] && f.Reads() {
			r.markStored(f)
			query := r.selectFrom(f)
			queries = append(queries, statement{target: r.sparkTarget(), file: r.program.Path, before: query.Declarations, text: query.SQL})
		}
	}
	for _, s := range slices.Backward(queries) {
		r.add(s)
	}
}

func (r *reader) selectFrom(f *frame.Frame) frame.Text {
	query := frame.Select(f, r.columnsOf, &r.m.Budget)
	query.SQL = frame.Mark(f.Line(), query.SQL)
	return query
}

// reportDoubts reports those of a frame. script has statements that write the same tables as it goes to.
func (r *reader) reportDoubts(f *frame.Frame, script ...string) {
	if r.m.Importing() {
		return
	}
	r.markStored(f)
	for _, d := range f.Doubts() {
		a := r.analyze(r.sparkTarget(), r.standalone(r.sparkTarget(), joinStatements(script)), false)
		tables := Confined{Reads: r.tablesIn(dataFrame{r, f}), Writes: a.Writes}
		if d.IsConfined {
			r.confineDoubt(d, tables.Reads, tables.Writes)
		} else {
			r.problemWithin(d.Line, d.Reason, Reach{Confined: tables, ColumnsOnly: d.ColumnsOnly})
		}
	}
}

// plainQuery returns the SQL of a frame with all that it needs.
func (r *reader) plainQuery(f *frame.Frame) string {
	query := r.selectFrom(f)
	return r.standalone(r.sparkTarget(), joinStatements(append(query.Declarations, query.SQL)))
}

// columnsOf is the frame.Catalog of the program.
func (r *reader) columnsOf(f *frame.Frame) []string {
	return r.analyze(r.sparkTarget(), r.plainQuery(f), true).Columns
}
