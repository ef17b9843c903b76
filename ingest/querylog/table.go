package querylog

import (
	"encoding/json/jsontext"
	"encoding/json/v2"
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"headwater/internal/budget"
)

// A field is a column of a log that is a table.
type field int

const (
	timeField field = iota
	userField
	catalogField
	databaseField
	schemaField
	sessionField
	idField
	statementField
	stateField
	errorField
	internalField
	readsField
	tablesField
	dialectField
	viewsField
	upstreamField
	downstreamField
	kindField
	destinationField
	destinationProjectField
	destinationDatasetField
	fieldCount
)

// fieldNames has the names of each field in lower case and without separators, the best first.
var fieldNames = [fieldCount][]string{
	timeField:       {"time", "timestamp", "starttime", "querystarttime", "eventtime", "creationtime"},
	userField:       {"user", "username", "useremail"},
	catalogField:    {"catalog", "ctl"},
	databaseField:   {"database", "db", "databasename", "currentdatabase"},
	schemaField:     {"schema", "schemaname"},
	sessionField:    {"session", "sessionid", "parentjobid", "clientip", "client"},
	idField:         {"id", "queryid", "jobid"},
	statementField:  {"statement", "stmt", "query", "querytext", "sql"},
	stateField:      {"state", "status", "executionstatus"},
	errorField:      {"error", "failed", "exception", "errorresult", "errorresult.reason"},
	internalField:   {"isinternal"},
	readsField:      {"reads", "queriedtablesandviews"},
	tablesField:     {"tables", "referencedtables"},
	dialectField:    {"querydialect"},
	viewsField:      {"materializedviews", "chosenmviews", "hitmvs"},
	upstreamField:   {"upstreamtables"},
	downstreamField: {"downstreamtables"},
	kindField:       {"querytype"},

	destinationField:        {"destination", "destinationtable", "destinationtable.tableid"},
	destinationProjectField: {"destinationtable.projectid"},
	destinationDatasetField: {"destinationtable.datasetid"},
}

var withoutSeparators = strings.NewReplacer("_", "", " ", "", "-", "")

// A column is the field that a name means, and how well it does: 1 is best, and 0 means none.
type column struct {
	field field
	rank  int
}

var columns = func() map[string]column {
	m := map[string]column{}
	for f, names := range fieldNames {
		for i, name := range names {
			m[name] = column{field(f), i + 1}
		}
	}
	return m
}()

func columnOf(name string) column {
	return columns[withoutSeparators.Replace(strings.ToLower(strings.TrimSpace(name)))]
}

// A row has the values of a record by field.
type row struct {
	values [fieldCount]string
	ranks  [fieldCount]int
}

// set sets a value, unless a column with a better name has one.
func (w *row) set(c column, value string) {
	if c.rank > 0 && !isNull(value) && (w.ranks[c.field] == 0 || c.rank < w.ranks[c.field]) {
		w.values[c.field], w.ranks[c.field] = value, c.rank
	}
}

func isNull(value string) bool {
	return value == "" || value == `\N` || value == "NULL" || value == "null"
}

// readTable reads a log that is a table: CSV with a header, or JSON objects.
func (r *reader) readTable() error {
	if first := r.lines.peek(); strings.HasPrefix(first, "{") || strings.HasPrefix(first, "[") {
		return r.eachObject(func(at line, text jsontext.Value) error {
			var members map[string]jsontext.Value
			if json.Unmarshal(text, &members, lenient) != nil {
				return r.fault(at, "the record is not a JSON object")
			}
			if members["Stmt"] != nil && members["Timestamp"] != nil { // in the JSON of StarRocks' log, this is a duration
				delete(members, "Time")
			}
			var w row
			for name, value := range members {
				c, s := columnOf(name), string(value)
				if c.rank > 0 && value.Kind() == '"' {
					_ = json.Unmarshal(value, &s, lenient) // it is a valid string
				}
				w.set(c, s)
			}
			return r.row(at, &w)
		})
	}
	return r.readCSV()
}

// maxTitleLines is how many lines may precede a header.
const maxTitleLines = 10

// readHeader returns the columns of a CSV file and their separator. The line is the first of the file if there are none.
func (r *reader) readHeader() (header []column, separator byte, at line) {
	for i := range maxTitleLines {
		l, _ := r.lines.next()
		if i == 0 {
			at = l
		}
		for _, separator := range []byte(",;\t|") {
			header = nil
			for name := range strings.SplitSeq(l.text, string(separator)) {
				header = append(header, columnOf(strings.Trim(name, `" `)))
				if len(header) > budget.LogFields.Max() { // no record can have that many
					break
				}
			}
			has := func(f field) bool {
				return slices.ContainsFunc(header, func(c column) bool { return c.rank > 0 && c.field == f })
			}
			if has(timeField) && has(statementField) {
				return header, separator, l
			}
		}
	}
	return nil, 0, at
}

func (r *reader) readCSV() error {
	header, separator, headerLine := r.readHeader()
	switch {
	case headerLine.number == 0 || header == nil && r.lines.offset == 0:
		return nil
	case strings.Contains(headerLine.text, "\r"): // all rows would be taken for the header
		return r.fault(headerLine, "only some lines end with CR alone; save the file with one kind of line end")
	case header == nil:
		return r.fault(headerLine, "the file is neither JSON nor CSV with a header that names the columns time and statement")
	}
	return r.each(func(l line) error {
		if l.text == headerLine.text || strings.Trim(l.text, `" `+string(separator)) == "" { // exports that were joined; empty rows
			return nil
		}
		fields, taken, err := r.lines.csvRecord(l, separator)
		for len(fields) > len(header) && fields[len(fields)-1] == "" {
			fields = fields[:len(fields)-1]
		}
		if err != nil || len(fields) != len(header) {
			r.lines.unread(taken...)
			if err != nil {
				return r.fault(l, err.Error())
			}
			return r.fault(l, fmt.Sprintf("the record has %d fields, and the header %d", len(fields), len(header)))
		}
		var w row
		for i, value := range fields {
			switch {
			case separator != '\t' || header[i].field != statementField:
			case r.Format == "doris":
				value = fromDorisTSV(value)
			default:
				value = unescape(value)
			}
			w.set(header[i], value)
		}
		return r.row(l, &w)
	})
}

var escapes = strings.NewReplacer(`\\`, `\`, `\n`, "\n", `\t`, "\t", `\r`, "\r", `\'`, "'")

// unescape restores a statement that was written as one line, as the clients of MySQL and ClickHouse do.
func unescape(statement string) string {
	if strings.Contains(statement, "\n") {
		return statement
	}
	return escapes.Replace(statement)
}

var (
	failedState = regexp.MustCompile(`(?i)fail|err|abort|cancel|kill|incident|exception|time.?out|timed.out`)
	// successfulState has the words of the databases. EOF and NOOP are those of Doris and StarRocks.
	successfulState = regexp.MustCompile(`(?i)^(0|ok|eof|noop|done|succe\w+|(query)?finish(ed)?|completed?)?$`)
)

func isTrue(value string) bool {
	return !slices.Contains([]string{"", "0", "false", "no", "f"}, strings.ToLower(strings.TrimSpace(value)))
}

// mysqlCommands are the requests without SQL that MySQL's slow log lists among the statements.
var mysqlCommands = []string{
	"Init DB", "Quit", "Ping", "Field List", "Statistics", "Change user", "Set option", "Reset Connection",
	"Prepare", "Long Data", "Fetch", "Reset stmt", "Close stmt",
}

// row emits the query of a record.
func (r *reader) row(at line, w *row) error {
	v := &w.values
	if isTrue(v[internalField]) || v[kindField] == "connection" { // StarRocks also logs who connects
		return nil
	}
	if slices.Contains(mysqlCommands, v[statementField]) {
		return nil
	}
	q := &Query{Statement: v[statementField], Reads: list(v[readsField]), MaterializedViews: list(v[viewsField])}
	q.User, q.Session, q.ID = strings.TrimSpace(v[userField]), strings.TrimSpace(v[sessionField]), strings.TrimSpace(v[idField])
	q.Database, q.Schema = strings.TrimSpace(v[databaseField]), strings.TrimSpace(v[schemaField])
	q.Destination, q.Tables, q.LegacySQL = w.destination(), tablesIn(v[tablesField]), strings.HasSuffix(v[dialectField], "LEGACY_SQL")
	var err error
	if q.Time, err = r.parseTime(v[timeField]); v[timeField] == "" || q.Statement == "" {
		err = errors.New("the record needs a time and a statement")
	}
	if err != nil {
		return r.fault(at, err.Error())
	}
	if isTrue(v[errorField]) || failedState.MatchString(v[stateField]) {
		q.State = Failed
	} else if status := strings.TrimSpace(v[stateField]); !successfulState.MatchString(status) {
		q.Status = fmt.Sprintf("%.60s", status)
	}
	if from := list(v[upstreamField]); len(from) > 0 {
		targets := list(v[downstreamField])
		if err := budget.LogFlows.Check(budget.Product(len(from), len(targets))); err != nil {
			return r.fault(at, "the record "+err.Error())
		}
		for _, to := range targets {
			flow := Flow{To: Column{Table: to}}
			for _, table := range from {
				flow.From = append(flow.From, Column{Table: table})
			}
			q.Flows = append(q.Flows, flow)
		}
	}
	catalog := strings.TrimSpace(v[catalogField])
	if r.isDoris(catalog) {
		var ok bool
		if catalog, ok = fromDoris(q, catalog); !ok {
			return nil
		}
	}
	if catalog != "" && q.Schema == "" {
		q.Database, q.Schema = catalog, q.Database
	}
	return r.query(at, q)
}

// destination returns the table that a job of BigQuery has filled. Exports have it as a name, as an object, or in three columns.
func (w *row) destination() string {
	parts := []string{w.values[destinationProjectField], w.values[destinationDatasetField], strings.TrimSpace(w.values[destinationField])}
	if strings.HasPrefix(parts[2], "{") {
		var members map[string]jsontext.Value
		_ = json.Unmarshal([]byte(parts[2]), &members, lenient)  // without them there is no table
		if inner := members["destination_table"]; inner != nil { // a sheet has the name of the column around it
			_ = json.Unmarshal(inner, &members, lenient)
		}
		var flat row
		for name, value := range members {
			flat.set(columnOf("destination_table."+name), strings.Trim(string(value), `"`))
		}
		parts = []string{flat.values[destinationProjectField], flat.values[destinationDatasetField], flat.values[destinationField]}
	}
	if parts[2] == "" {
		return ""
	}
	return strings.TrimLeft(strings.Join(parts, "."), ".")
}

// tableObject matches a table in the JSON of BigQuery's referenced_tables.
var tableObject = regexp.MustCompile(`\{[^{}]*\}`)

// tablesIn returns the names in a list of names, or of such objects.
func tablesIn(text string) (names []string) {
	if !strings.Contains(text, "{") {
		return list(text)
	}
	for _, object := range tableObject.FindAllString(text, -1) {
		var w row
		w.values[destinationField] = object
		if name := w.destination(); name != "" {
			names = append(names, name)
		}
	}
	return names
}

// list returns the names in a list, which may be in brackets and have them in quotes.
func list(text string) (names []string) {
	for name := range strings.SplitSeq(strings.Trim(text, "[] "), ",") {
		if name = strings.Trim(name, "\"' \t\r\n"); name != "" {
			names = append(names, name)
		}
	}
	return names
}
