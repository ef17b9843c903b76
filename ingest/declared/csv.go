package declared

import (
	"bytes"
	"cmp"
	"encoding/csv"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"

	"headwater/graph"
)

// Columns are those that a CSV file may have. It needs the first three.
var Columns = []string{"kind", "namespace", "name", "column", "region", "type",
	"from_namespace", "from_name", "from_column", "from_region", "value", "action", "why"}

// A Row is a declaration in a CSV file. Its names have no region, and Of has no kind, unless the file says which.
type Row struct {
	graph.Declaration
	Line int
}

// maxErrors is how many invalid rows ReadCSV reports.
const maxErrors = 20

// ReadCSV reads a file in UTF-8 whose cells are separated by commas, semicolons or tabs. Lines above the header are ignored.
// Errors begin with the file and the line.
func ReadCSV(file string, text []byte) (rows []Row, err error) {
	text = bytes.ReplaceAll(bytes.ReplaceAll(text, []byte("\r\n"), []byte("\n")), []byte("\r"), []byte("\n"))
	in, header, headerLine := findHeader(bytes.TrimSuffix(text, []byte("\x1a")))
	if in == nil {
		return nil, fmt.Errorf("%s: no line is a header with the columns kind, namespace and name", file)
	}
	for i, name := range header {
		if !slices.Contains(Columns, name) && isMisspelled(name, header) {
			return nil, fmt.Errorf("%s:%d: the column %q is not known; there are %s", file, headerLine, name, strings.Join(Columns, ", "))
		} else if slices.Contains(Columns, name) && slices.Index(header, name) < i {
			return nil, fmt.Errorf("%s:%d: there are two columns %q", file, headerLine, name)
		}
	}
	var errs []error
	for len(errs) < maxErrors {
		cells, err := in.Read()
		if err == io.EOF {
			break
		}
		if e, ok := errors.AsType[*csv.ParseError](err); ok {
			errs = append(errs, fmt.Errorf(`%s:%d: %v; put a cell with quotes in quotes, and write its own as ""`, file, headerLine+e.StartLine, e.Err))
			continue
		}
		if strings.TrimSpace(strings.Join(cells, "")) == "" || slices.Equal(columnNames(cells), header) {
			continue
		}
		line, _ := in.FieldPos(0)
		d, err := parseRow(header, cells)
		if rows = append(rows, Row{d, headerLine + line}); err != nil {
			errs = append(errs, fmt.Errorf("%s:%d: %w", file, headerLine+line, err))
		}
	}
	if len(rows)+len(errs) == 0 {
		return nil, fmt.Errorf("%s:%d: there are no rows below the header", file, headerLine)
	}
	return rows, errors.Join(errs...)
}

// isMisspelled reports whether a column that is not known may be meant as one that the header lacks: the two begin or end alike.
// Ignoring it would declare something else. Other columns, such as a ticket or a date, are the author's own.
func isMisspelled(name string, header []string) bool {
	const alike = 3
	return len(name) >= alike && slices.ContainsFunc(Columns, func(known string) bool {
		return !slices.Contains(header, known) && (strings.HasPrefix(known, name[:alike]) || strings.HasSuffix(known, name[len(name)-alike:]))
	})
}

// findHeader returns a reader of the lines below the header, or nil, the names in the header, and its line.
func findHeader(text []byte) (rest *csv.Reader, header []string, line int) {
	reader := func(text []byte, separator rune) *csv.Reader {
		in := csv.NewReader(bytes.NewReader(text))
		in.Comma, in.Comment, in.FieldsPerRecord, in.TrimLeadingSpace = separator, '#', -1, separator != '\t'
		return in
	}
	for first := range bytes.Lines(text) {
		line, text = line+1, text[len(first):]
		for _, separator := range ",;\t|" {
			cells, _ := reader(first, separator).Read()
			header = columnNames(cells)
			if !slices.ContainsFunc(Columns[:3], func(name string) bool { return !slices.Contains(header, name) }) {
				return reader(text, separator), header, line
			}
		}
	}
	return nil, nil, 0
}

// columnNames spells the cells of a header as Columns does.
func columnNames(cells []string) (names []string) {
	for _, cell := range cells {
		names = append(names, strings.Join(strings.Fields(strings.ReplaceAll(strings.ToLower(cell), "-", " ")), "_"))
	}
	return names
}

func parseRow(header, cells []string) (d graph.Declaration, err error) {
	row := map[string]string{}
	for i, cell := range cells {
		if cell = strings.TrimSpace(cell); i < len(header) && header[i] != "" {
			row[header[i]] = cell
		} else if cell != "" {
			return d, fmt.Errorf("cell %d, %q, is in no column of the header; put a text that has the separator in quotes", i+1, cell)
		}
	}
	var ok bool
	if d.Kind, ok = parse(row["kind"], graph.FlowDeclaration, graph.OwnerDeclaration, graph.DescriptionDeclaration, graph.TagDeclaration); !ok {
		return d, fmt.Errorf("kind: must be flow, owner, description or tag, not %q", row["kind"])
	}
	if d.Action, ok = parse(cmp.Or(row["action"], "declare"), graph.Declare, graph.Remove, graph.Withdraw); !ok {
		return d, fmt.Errorf("action: must be declare, remove or withdraw, not %q", row["action"])
	}
	name := func(prefix string) graph.Name {
		return graph.Name{Region: row[prefix+"region"], Namespace: row[prefix+"namespace"], Name: row[prefix+"name"], Column: row[prefix+"column"]}
	}
	d.Of, d.From, d.Value, d.Why = name(""), name("from_"), row["value"], row["why"]
	if !d.From.IsZero() {
		d.From.Kind, d.From.Namespace = graph.DataStoreKind, cmp.Or(d.From.Namespace, d.Of.Namespace)
	}
	if d.Of.Kind, ok = parse(row["type"], graph.DataStoreKind, graph.ProcessKind); !ok && row["type"] != "" {
		return d, fmt.Errorf("type: must be datastore or process, not %q", row["type"])
	}
	if d.Kind == graph.FlowDeclaration {
		d.Of.Kind = cmp.Or(d.Of.Kind, graph.DataStoreKind)
	}
	if err := Check(&d); err != nil {
		return d, errors.New(strings.TrimPrefix(err.Error(), "of: ")) // the columns of that node have no prefix
	}
	return d, nil
}

// parse returns the value that has a text as its name, in any case.
func parse[T fmt.Stringer](text string, values ...T) (value T, ok bool) {
	for _, v := range values {
		if strings.EqualFold(v.String(), text) {
			return v, true
		}
	}
	return value, false
}
