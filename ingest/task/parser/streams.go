package parser

import (
	"regexp"
	"slices"
	"strings"

	"headwater/ingest/sql"
	"headwater/ingest/task"
	"headwater/ingest/task/shell"
	"headwater/internal/problem"
	"headwater/internal/sqlshape"
)

// streams are the rows that enter and leave a session other than by SQL: through its standard input and output.
type streams struct {
	// input is what the standard input has, unless that is the SQL.
	input []shell.Origin
	// output is the file that gets the rows of queries. If it is empty, they are added to printed.
	output  string
	printed []printout
	// once is set if output only gets the rows of the next statement.
	once bool
	// temporary has the names of the session's temporary tables in lower case, and earlier the SQL since the first was made.
	temporary []string
	earlier   string
}

// A printout is SQL with queries, whose rows a client prints. It is only analyzed if the rows go somewhere.
type printout struct {
	step task.Step
	// start is the offset in the SQL from which queries count. What precedes it fills temporary tables.
	start int
}

// origins returns those of a standard input, which may be nil.
func origins(in *shell.Input) []shell.Origin {
	switch {
	case in == nil:
		return nil
	case in.File != "":
		return []shell.Origin{{File: in.File}}
	}
	return in.Text.Origins()
}

// redirect sends the rows of further queries to a file, or to the standard output for an empty name.
func (s *session) redirect(file string) {
	if s.output = file; file == "/dev/stdout" || file == "stdout" {
		s.output = ""
	}
}

// print passes on the rows of the queries in a step that has ended.
func (s *session) print(r *reader, b *stepBuilder) {
	p := printout{task.Step{SQL: s.earlier + b.text.String(), Dialect: s.dialect, Database: b.db}, len(s.earlier)}
	if len(s.temporary) > 0 && len(p.step.SQL) < maxValue {
		s.earlier = p.step.SQL + "\n;\n"
	}
	switch {
	case b.line == 0 || strings.HasPrefix(s.output, "/dev/") || strings.HasSuffix(s.output, ".log"):
	case s.output == "":
		s.printed = append(s.printed, p)
	case strings.HasPrefix(s.output, "|"):
		r.problem(0, problem.DataToUnknownProgram.New())
	default:
		at := *r
		at.line = b.line
		at.save(r.printedRows(p), s.output)
	}
}

// printedRows returns the rows of each query of a printout that reads a table. Problems of the SQL have been reported.
func (r *reader) printedRows(p printout) (list []rows) {
	analysis, names := r.analyze(&p.step, true)
	table := func(t *sql.Table) rows {
		if t.Kind == sql.PathTable {
			if ref, ok := r.folder("file", t.Name); ok {
				return rows{inputs: []task.Ref{ref}}
			}
		} else if ref, ok := storedTable(names, t); ok && !strings.EqualFold(t.Name, "dual") {
			return rows{inputs: []task.Ref{ref}}
		}
		return rows{}
	}
	for _, flow := range analysis.Flows {
		if flow.Table.Kind != sql.QueryTable || int(flow.Statement.Start) < p.start {
			continue
		}
		text := analysis.Text[flow.Statement.Start:flow.Statement.End]
		if rs := rowsOf(analysis, flow, table); len(rs.inputs) > 0 && sqlshape.IsQuery(text) && !assigningQuery.MatchString(text) {
			list = append(list, rs)
		}
	}
	return list
}

// rowsFrom returns the rows that come from a file or from the queries of a client.
func (r *reader) rowsFrom(o shell.Origin) (list []rows) {
	if s, ok := o.Rows.(*session); ok {
		for _, p := range s.printed {
			list = append(list, r.printedRows(p)...)
		}
	} else if file, ok := r.location(0, "file", o.File); ok {
		list = append(list, r.readAll(file))
	}
	if o.Edited {
		for i := range list {
			list[i] = list[i].opaque()
		}
	}
	return list
}

func (h shellHost) Wrote(file string, line int, name string, o shell.Origin) {
	r := h.at(file, line)
	r.save(r.rowsFrom(o), name)
}

// save adds the steps that write rows to a local file.
func (r *reader) save(list []rows, name string) {
	if len(list) == 0 {
		return
	}
	if file, ok := r.location(0, "file", name); ok {
		for _, rs := range list {
			r.write(0, rs, file, nil)
		}
	}
}

// load adds the steps that write a standard input to some columns of a data store, or to all for nil.
func (r *reader) load(input []shell.Origin, to task.Ref, columns []string) {
	var list []rows
	for _, o := range input {
		list = append(list, r.rowsFrom(o)...)
	}
	for _, rs := range list {
		r.write(0, rs, to, columns)
	}
	if len(list) == 0 {
		r.problem(0, problem.StandardInputUnknown.New(to.Name))
		r.add(task.Step{Outputs: []task.Dataset{{Ref: to}}})
	}
}

// tableAndColumns matches the name of a table, and a list of its columns if one follows.
const tableAndColumns = `((?:"[^"]*"|[^\s("])+)\s*(?:\(([^)]*)\))?\s*`

var (
	// inputLoads match the statements that load the standard input, with their table and columns: those of PostgreSQL, of MySQL
	// and Hive, and of ClickHouse.
	inputLoads = []*regexp.Regexp{
		regexp.MustCompile(`(?i)^\\?copy\s+` + tableAndColumns + `from\s+(?:p?stdin\b|'/dev/stdin')`),
		regexp.MustCompile(`(?is)^load\s+data\s[\w\s]*['"]/dev/stdin['"][\w\s]*?\sinto\s+table\s+([^\s(;]+)` +
			`(?:\s+partition\s*\([^)]*\))?(?:'(?:\\.|[^'\\])*'|"(?:\\.|[^"\\])*"|[^('"])*(?:\(([^)]*)\))?`),
		regexp.MustCompile(`(?i)^insert\s+into\s+` + tableAndColumns + `format\s+\w+\s*;?\s*$`),
	}
	// outputCopy matches a COPY of a query or a table to the standard output.
	outputCopy = regexp.MustCompile(`(?is)^\\?copy\s*(?:\((.*)\)\s*|\s` + tableAndColumns + `)to\s+(?:p?stdout\b|'/dev/stdout')`)
	// endOfData matches the line that ends the rows that follow a COPY in a script.
	endOfData      = regexp.MustCompile(`\n\\\.[ \t\r]*(\n|$)`)
	temporaryTable = regexp.MustCompile(`(?i)^create\s+(?:\w+\s+){0,2}temp(?:orary)?\s+(?:table|view)\s+(?:if\s+not\s+exists\s+)?([^\s(]+)`)
	assigningQuery = regexp.MustCompile(`(?i)\sinto\s|^select\s+@\w+\s*:?=`)
)

// asQuery returns the query for a COPY to the standard output, with as many lines. Other statements are returned unchanged.
func asQuery(statement string) string {
	match := outputCopy.FindStringSubmatch(statement)
	if match == nil {
		return statement
	}
	query := strings.TrimSpace(match[1])
	if query == "" && match[3] == "" {
		query = "SELECT * FROM " + match[2]
	} else if query == "" {
		query = "SELECT " + match[3] + " FROM " + match[2]
	}
	return query + strings.Repeat("\n", strings.Count(statement, "\n")-strings.Count(query, "\n")) + ";"
}

// loadInput reports whether a statement loads the standard input, and then adds the flows. If the rows are instead in the text
// that follows the statement, it returns that part.
func (s *session) loadInput(r *reader, statement, rest string) (data string, ok bool) {
	for i, re := range inputLoads {
		match := re.FindStringSubmatch(statement)
		if match == nil {
			continue
		}
		if i == 0 {
			if end := endOfData.FindStringIndex(rest); end != nil {
				if data = rest[:end[1]]; !unknownCommand.MatchString(strings.TrimSpace(data)) {
					return data, true // constants have no lineage
				}
			}
		}
		s.loadTable(r, s.input, match[1], commaList(match[2]))
		return data, true
	}
	return "", false
}

// loadTable adds the flows into a table of the session.
func (s *session) loadTable(r *reader, input []shell.Origin, table string, columns []string) {
	if slices.Contains(s.temporary, strings.ToLower(table)) {
		r.problem(0, problem.TemporaryLoadSkipped.New(table))
		return
	}
	for i, name := range columns {
		if strings.HasPrefix(name, "@") { // a variable of MySQL, from which a column may be computed
			r.problem(0, problem.FieldOriginUnknown.New(name, table))
			columns = nil
			input = slices.Clone(input)
			for j := range input {
				input[j].Edited = true
			}
			break
		}
		columns[i] = unquoted(name)
	}
	analysis, names := r.analyze(&task.Step{SQL: s.searchPath + "SELECT 1 FROM " + table, Dialect: s.dialect, Database: s.db}, false)
	if len(analysis.Inputs) != 1 {
		r.problem(0, problem.LoadTableInvalid.New(table))
	} else if t := analysis.Inputs[0]; isUnknown(t.String()) {
		r.unknown(0, "table", t.String())
	} else if to, ok := storedTable(names, t); ok {
		r.load(input, to, columns)
	} else {
		r.problem(0, problem.TableServerUnknown.New(table))
	}
}
