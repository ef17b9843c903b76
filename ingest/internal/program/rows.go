package program

import (
	"cmp"
	"path"
	"regexp"
	"slices"
	"strings"

	"headwater/ingest/internal/address"
	"headwater/ingest/internal/program/eval"
	"headwater/ingest/internal/program/frame"
	"headwater/ingest/naming"
	"headwater/ingest/task"
	"headwater/internal/identity/dated"
	"headwater/internal/problem"
)

// A Transfer writes rows that have passed through a program, or only reads them.
type Transfer struct {
	Line int
	From []Source
	// To is empty if the rows go nowhere that is known.
	To task.Ref
	// Unchanged is set if these are the rows of one source as they are. They fill Columns in order, unless ByName is set.
	Unchanged, ByName bool
	Columns           []string
	// IsCopy is set if the source is known to have the Columns, or else those of To, under the same names.
	IsCopy bool
	// Statement writes the rows if there are Parameters. ByPosition is set if it does not name the columns.
	Statement  Source
	Parameters []Parameter
	ByPosition bool
	// isGenerated is set if the program lists the rows or makes them up.
	isGenerated bool
}

// A Source is a data store, or else a query. It is one kind of eval.Rows, and a DataFrame of Spark is the other.
type Source struct {
	Table        task.Ref
	SQL, Dialect string
	Database     task.Database
	// doubt has a reason if unknown code may have changed the rows.
	doubt frame.Doubt
	// id is that of the connection.
	id string
	// isOneRow is set if the program has fetched only one row of the query.
	isOneRow bool
}

// rowsFrom returns a value with the rows of some sources.
func (r *reader) rowsFrom(sources ...Source) *eval.Unknown {
	u := r.m.Derived()
	for _, s := range sources {
		u.Rows = append(u.Rows, s)
	}
	u.Unchanged = len(sources) == 1
	return u
}

// read returns a value with the rows of some data stores, and records that the program reads them.
func (r *reader) read(tables ...task.Ref) *eval.Unknown {
	u := r.rowsIn(tables...)
	if u.Rows != nil {
		r.transfer(Transfer{}, u)
	}
	return u
}

// rowsIn returns a value with the rows of those data stores that are known.
func (r *reader) rowsIn(tables ...task.Ref) *eval.Unknown {
	var sources []Source
	for _, t := range tables {
		if s := (Source{Table: t}); t.Name != "" && !slices.Contains(sources, s) {
			sources = append(sources, s)
		}
	}
	return r.rowsFrom(sources...)
}

// write records that the rows in a value go to a data store, unless that is not known. Their columns keep their names.
func (r *reader) write(to task.Ref, rows ...eval.Value) {
	if to.Name != "" {
		r.transfer(Transfer{To: to, Unchanged: true, ByName: true}, rows...)
	}
}

// transfer adds one with the rows in some values. It is Unchanged only if these are, too.
func (r *reader) transfer(t Transfer, values ...eval.Value) {
	r.m.Effect()
	if r.m.Importing() {
		return
	}
	all := r.m.RowsOf(values...)
	t.Unchanged = t.Unchanged && len(all) == 1 && slices.ContainsFunc(values, func(v eval.Value) bool {
		u, ok := v.(*eval.Unknown)
		return ok && u.Unchanged
	})
	var filters []task.Ref
	for _, rows := range all {
		source, _ := rows.(Source)
		doubts := []frame.Doubt{source.doubt}
		if df, ok := rows.(dataFrame); ok {
			source, doubts = df.source(), df.Doubts()
			r.followHandoffs(df)
		}
		t.From = append(t.From, source)
		for _, d := range doubts {
			switch {
			case !d.IsConfined || t.To.Name == "":
			case d.InFilter && !t.Unchanged && t.Parameters == nil: // an edge between tables says all that there is
				filters = append(filters, r.tablesIn(d.Rows)...)
			default:
				r.confineDoubt(d, r.tablesOf(source), []task.Ref{t.To})
			}
		}
	}
	for _, table := range filters {
		if s := (Source{Table: table}); table != t.To && !slices.Contains(t.From, s) {
			t.From = append(t.From, s)
		}
	}
	if t.From != nil && t.To.Name != "" {
		r.copies++
	}
	t.isGenerated = t.From == nil && r.m.IsGenerated(values...)
	if r.work.isNew(t) {
		t.Line = r.m.Line()
		r.work.Transfers = append(r.work.Transfers, t)
	}
}

// tablesOf returns the data stores that some rows are from.
func (r *reader) tablesOf(s Source) []task.Ref {
	if s.SQL == "" {
		return []task.Ref{s.Table}
	}
	return r.analyze(target{s.Database, s.Dialect}, s.SQL, false).Reads
}

type analysisKey struct {
	target
	sql     string
	schemas bool
}

// analyze is Env.Analyze within the budget.
func (r *reader) analyze(t target, sql string, schemas bool) Analysis {
	const stepsToAnalyze = 200
	key := analysisKey{t, sql, schemas}
	a, ok := r.analyses[key]
	if !ok {
		r.m.Budget.Step(stepsToAnalyze + len(sql))
		a = r.Analyze(t.step(sql), schemas)
		r.analyses[key] = a
	}
	return a
}

var (
	letterOrDigit = regexp.MustCompile(`[\pL\d]`)
	// runParts matches the parts at the end of a path that differ from run to run: dates, and variables that are named like them.
	runParts = regexp.MustCompile(`(?i)(/+(\w+=[^/]*|(19|20)\d\d-?\d\d-?\d\d|\*[^/]*|\$\{\w*(date|day|time|hour|month|year|week|batch|partition|` +
		`\bds|\bdt|\bts|\bnow|run_id)\w*\}[^/]*))+/*$`)
)

// IsNamed reports whether the last part of the name of a table, or any part of a path, is more than variables. Other programs mean other
// data stores by a name like ${table}.
func IsNamed(name string, isPath bool) bool {
	known := variable.ReplaceAllString(name, "$")
	if !isPath {
		known = lastPart(known)
	} else if _, rest, isURL := strings.Cut(known, "://"); isURL && isUnknown(name) {
		known = strings.TrimSuffix(rest, path.Ext(rest))
	} else {
		known = strings.TrimSuffix(known, path.Ext(known))
	}
	return letterOrDigit.MatchString(known)
}

// checked reports a name with parts that are not known, and returns false if too little of it is.
func (r *reader) checked(what, name string) bool {
	switch unset := variable.FindString(dated.OfRuns(name)); {
	case !IsNamed(name, what == "path"):
		r.problem(problem.DynamicName.New(what, name))
		r.work.hasUnnamedStore = r.work.hasUnnamedStore || !r.m.Importing()
		return false
	case unset != "" && !r.m.Importing() && r.work.isNew(unset):
		r.problem(problem.VariableInName.New(unset, name))
	}
	return true
}

// table returns one of a database. It is empty if too little of its name is known.
func (r *reader) table(db task.Database, parts ...eval.Value) task.Ref {
	name := strings.Join(slices.DeleteFunc(r.texts(eval.ListOf(parts...)), func(part string) bool { return part == "" }), ".")
	if !r.checked("table", cmp.Or(name, "${table}")) {
		return task.Ref{}
	}
	if db.Namespace == "bigquery" {
		name = strings.Replace(partitionDecorator.ReplaceAllString(name, ""), ":", ".", 1)
	}
	return task.Ref{Namespace: db.Namespace, Name: address.Database(db).Table(name)}
}

// partitionDecorator matches the end of orders$20260101.
var partitionDecorator = regexp.MustCompile(`\$(\d+|\$\{\w+\})$`)

// location returns a path or URL as it is in every run, and in every program of the repository.
func (r *reader) location(v eval.Value) string {
	if name, ok := eval.FileName(v); ok {
		v = name
	}
	text := address.WithoutCredentials(strings.ReplaceAll(strings.TrimSpace(r.pathText(v)), "${"+eval.AnyFile+"}", "*"))
	if shorter := runParts.ReplaceAllString(text, ""); IsNamed(shorter, true) {
		text = shorter
	}
	switch {
	case text == "" || strings.Contains(text, ":/"):
		return strings.ReplaceAll(text, "/./", "/")
	case strings.HasPrefix(text, "/") && r.settings().isDatabricks:
		return "dbfs:" + path.Clean(strings.TrimPrefix(text, "/dbfs"))
	case strings.HasPrefix(text, "../"): // the program is run in its own folder
		return path.Join(path.Dir(r.program.Path), text)
	case strings.HasPrefix(text, "${"):
		return strings.TrimRight(text, "/")
	}
	return path.Clean(text)
}

// pathText is text for a path. There a setting whose default is empty is usually a folder that each run gives.
func (r *reader) pathText(v eval.Value) string {
	if v == nil {
		return ""
	}
	return r.spelled(r.m.Text(v))
}

// file returns the data store at a path or URL. It is empty if too little of that is known.
func (r *reader) file(v eval.Value) (ref task.Ref) {
	location := r.location(v)
	if strings.HasPrefix(location, "http") {
		location, _, _ = strings.Cut(location, "?") // the query may have a key
	}
	if location != "" && r.checked("path", location) {
		ref.Namespace, ref.Name = naming.Location(naming.DataSet(location))
	}
	return ref
}

// files returns the data stores at one path or several.
func (r *reader) files(v eval.Value) (list []task.Ref) {
	for _, one := range r.flat(v) {
		list = append(list, r.file(one))
	}
	return list
}

// object returns the data store with a key in a bucket.
func (r *reader) object(scheme string, bucket, key eval.Value) task.Ref {
	if strings.Contains(r.text(key), "://") {
		return r.file(key)
	}
	return r.file(scheme + "://" + r.m.Text(bucket) + "/" + strings.TrimLeft(r.m.Text(either(key, "")), "/"))
}
