package main

import (
	"bytes"
	"context"
	"encoding/json"
	"flag"
	"fmt"
	"io"
	"os"
	"slices"
	"strings"
	"time"

	"headwater/gateway/api"
	"headwater/impact"
	"headwater/ingest/derive"
	"headwater/ingest/sql"
	"headwater/ingest/sql/syntax"
	"headwater/internal/score"
	"headwater/internal/usertext"
)

// sqlOptions are the flags of `headwater sql`.
type sqlOptions struct {
	dialect, schema, column, catalog, database string
	clip, asJSON, asOpenLineage, asTree        bool
}

func sqlCommand(in io.Reader, out io.Writer) func(*flag.FlagSet) func(context.Context, []string) error {
	return func(f *flag.FlagSet) func(context.Context, []string) error {
		var o sqlOptions
		f.StringVar(&o.dialect, "dialect", "auto", "SQL `dialect`, guessed by default: "+strings.Join(dialectNames(), ", "))
		f.StringVar(&o.schema, "schema", "", "`file` with table schemas: CREATE TABLE statements (.sql), or {\"db.table\": [\"column\", …]} (.json)")
		f.StringVar(&o.catalog, "catalog", "", "current `catalog` at the start of the script")
		f.StringVar(&o.database, "database", "", "current `database` at the start of the script")
		f.StringVar(&o.column, "column", "", "only this output `column`, or table.column")
		f.BoolVar(&o.clip, "clip", false, "with --column: print the minimal SQL that computes the column")
		f.BoolVar(&o.asJSON, "json", false, "print JSON, with the position of every part in the script")
		f.BoolVar(&o.asOpenLineage, "openlineage", false, "print an OpenLineage event with column lineage")
		f.BoolVar(&o.asTree, "tree", false, "print the logical plans as trees")
		depth := f.Int("depth", 10, "with chain: maximum number of `hops` upstream")
		misses := f.Int("misses", 20, "with score: `number` of misses to print; -1 prints all")
		connect := clientFlags(f)
		usage := f.Usage
		f.Usage = func() {
			usage()
			fmt.Fprintln(f.Output(), "\nheadwater sql FILE prints the lineage of a script, without a server; - reads standard input."+
				"\nheadwater sql score FILE measures the analysis on labelled cases. Deprecated: use go run ./internal/dev/sqlscore.")
		}
		return func(ctx context.Context, args []string) error {
			if (len(args) == 2 || len(args) == 3) && args[0] == "chain" {
				args, err := connect().expand(ctx, args, nodePlace{at: 1, count: 3})
				if err != nil {
					return err
				}
				return sqlChain(ctx, connect(), out, args[1], args[2], *depth, o.asJSON)
			}
			if len(args) == 3 && args[0] == "diff" {
				return o.diff(in, out, args[1], args[2])
			}
			if len(args) == 2 && args[0] == "score" {
				return score.File(out, args[1], o.asJSON, *misses)
			}
			if len(args) != 1 {
				return errUsage
			} else if o.clip && o.column == "" {
				return wrongFlags("--clip needs --column")
			}
			return o.analyze(in, out, args[0])
		}
	}
}

func dialectNames() []string {
	var names []string
	for _, d := range syntax.Dialects() {
		names = append(names, d.Name)
	}
	slices.Sort(names)
	return names
}

func (o *sqlOptions) analyze(in io.Reader, out io.Writer, file string) error {
	text, err := readScript(in, file)
	if err != nil {
		return err
	}
	options, err := o.options()
	if err != nil {
		return err
	}
	a := sql.Analyze(text, options)
	flows := a.Flows
	if o.column != "" {
		if flows = onlyColumn(flows, o.column); len(flows) == 0 {
			return fmt.Errorf("%w: the script does not write a column %s", errNotFound, o.column)
		}
	}
	switch {
	case o.clip:
		return writeClips(out, a, flows, options)
	case o.asJSON:
		return writeSQLJSON(out, a, flows)
	case o.asOpenLineage:
		return writeIndented(out, sqlRunEvent(file, a, time.Now()))
	case o.asTree:
		return writeSQLPlans(out, a, flows)
	}
	return writeSQLText(out, a, flows)
}

// readInput returns the contents of a file, or of in if its name is -.
func readInput(in io.Reader, file string) ([]byte, error) {
	if file == "-" {
		return io.ReadAll(in)
	}
	return os.ReadFile(file)
}

// readScript is readInput for SQL.
func readScript(in io.Reader, file string) (string, error) {
	b, err := readInput(in, file)
	return decodeScript(file, b), err
}

func decodeScript(file string, b []byte) string {
	script, guess := usertext.Text(b, "")
	if guess.Name != "" {
		fmt.Fprintf(os.Stderr, "%s is not UTF-8; it is read as %s\n", escapeControls(file), guess.Name)
	}
	return script
}

// checkDialect returns an error if a dialect is not known.
func checkDialect(name string) error {
	if name != "auto" && syntax.Lookup(name) == nil {
		return fmt.Errorf("--dialect: unknown dialect %q; use one of %s", name, strings.Join(dialectNames(), ", "))
	}
	return nil
}

// options returns the options for the analysis.
func (o *sqlOptions) options() (sql.Options, error) {
	options := sql.Options{Dialect: o.dialect, Defaults: sql.Defaults{Catalog: o.catalog, Database: o.database}}
	if err := checkDialect(o.dialect); err != nil {
		return options, err
	}
	catalog, err := readSchemas(o.schema, o.dialect)
	if catalog != nil {
		options.Catalog = catalog
	}
	return options, err
}

// diff prints how the tables and columns of two scripts differ.
func (o *sqlOptions) diff(in io.Reader, out io.Writer, old, new string) error {
	options, err := o.options()
	if err != nil {
		return err
	}
	var revisions [2]*impact.Revision
	for i, file := range []string{old, new} {
		text, err := readScript(in, file)
		if err != nil {
			return err
		}
		revisions[i] = &impact.Revision{Options: options, Files: []impact.File{{Path: file, SQL: text, Table: "query"}}}
	}
	report := impact.Compare(revisions[0], revisions[1])
	if o.asJSON {
		return writeIndented(out, report)
	}
	return report.WriteText(out)
}

// readSchemas reads the file of --schema. It returns nil if there is none.
func readSchemas(file, dialect string) (sql.Catalog, error) {
	if file == "" {
		return nil, nil
	}
	b, err := os.ReadFile(file)
	if err != nil {
		return nil, err
	}
	name, inBraces := strings.ToLower(file), bytes.HasPrefix(bytes.TrimSpace(usertext.Convert(b)), []byte("{"))
	if strings.HasSuffix(name, ".sql") || !strings.HasSuffix(name, ".json") && !inBraces {
		schema := sql.Schema{}
		text := decodeScript(file, b)
		a := sql.Analyze(text, sql.Options{Dialect: dialect})
		for _, t := range a.Tables {
			if t.Known {
				schema[strings.Join(t.Parts, ".")] = t.Columns
			}
		}
		if len(schema) == 0 {
			return nil, fmt.Errorf("%s: no CREATE TABLE statement with columns", file)
		}
		return schema, nil
	}
	if b, err = usertext.Decode(file, b); err != nil {
		return nil, err
	}
	var schema sql.Schema
	if err := json.Unmarshal(b, &schema); err != nil {
		return nil, fmt.Errorf(`%s: %w; expected JSON like {"db.table": ["column"]}, without comments or trailing commas`, file, err)
	}
	return schema, nil
}

// onlyColumn leaves of targets those that write a column, and of their outputs
// that one.
func onlyColumn(flows []*sql.Target, column string) []*sql.Target {
	var some []*sql.Target
	for _, f := range flows {
		for i := range f.Outputs {
			name := f.Outputs[i].Name
			if strings.EqualFold(name, column) || strings.EqualFold(f.Table.String()+"."+name, column) {
				one := *f
				one.Outputs = f.Outputs[i : i+1]
				some = append(some, &one)
			}
		}
	}
	return some
}

func writeSQLText(out io.Writer, a *sql.Analysis, flows []*sql.Target) error {
	w := &lineWriter{w: out}
	w.line("%s (%s), %d statements, confidence %.2f", a.Dialect, a.DialectReason, len(a.Statements), a.Confidence)
	for _, f := range flows {
		w.line("")
		w.line("%s %s", f.Mode, f.Table)
		for i := range f.Outputs {
			o := &f.Outputs[i]
			name := o.Name
			if name == "" {
				name = fmt.Sprintf("(column %d)", i+1)
			}
			expression := ""
			if text := oneLine(o.Expression.In(a.Text)); !o.Star && text != "" {
				expression = "  = " + text
			}
			w.line("  %s%s", name, expression)
			for _, s := range o.Sources {
				w.line("    <- %s.%s %s", s.Table, s.Column, s.Kinds)
			}
		}
		for _, d := range f.Dependencies {
			w.line("  rows <- %s.%s %s", d.Table, d.Column, d.Kinds)
		}
		for _, r := range f.Reads {
			for _, p := range r.Predicates {
				w.line("  of %s where %s", r.Table, strings.Join(strings.Fields(p.Text), " "))
			}
		}
		for _, p := range f.Partitions {
			w.line("  partition %s %s %s", p.Column, p.Op, strings.Join(p.Values, ", "))
		}
		for _, v := range f.Via {
			w.line("  via %s", v)
		}
	}
	for _, c := range a.Changes {
		if c.To != nil {
			w.line("%s %s to %s", c.Verb, c.Table, c.To)
		} else {
			w.line("%s %s", c.Verb, c.Table)
		}
	}
	for _, u := range a.Unresolved {
		w.line("not resolved: %s at %s: %s", u.Name, position(a.Text, int(u.Start)), u.Reason)
	}
	for _, s := range a.Statements {
		for _, p := range s.Warnings {
			w.line("not understood: %q at %s: %s", oneLine(p.In(a.Text)), position(a.Text, int(p.Start)), p.Reason)
		}
	}
	return w.err
}

// A lineWriter writes lines until an error occurs.
type lineWriter struct {
	w   io.Writer
	err error
}

// line writes one line, whatever characters names have.
func (w *lineWriter) line(format string, args ...any) {
	w.lines(escapeControls(fmt.Sprintf(format, args...)))
}

// lines writes a text with its line breaks.
func (w *lineWriter) lines(text string) {
	if w.err == nil {
		_, w.err = fmt.Fprintln(w.w, text)
	}
}

// oneLine returns a text on one line, cut at 120 bytes.
func oneLine(text string) string {
	text = strings.Join(strings.Fields(text), " ")
	if len(text) > 120 {
		text = strings.ToValidUTF8(text[:120], "") + " …"
	}
	return text
}

// position returns the line and column of an offset, both from 1.
func position(text string, at int) string {
	before := text[:min(at, len(text))]
	line := strings.Count(before, "\n")
	return fmt.Sprintf("%d:%d", line+1, at-strings.LastIndexByte(before, '\n'))
}

func writeSQLPlans(out io.Writer, a *sql.Analysis, flows []*sql.Target) error {
	w := &lineWriter{w: out}
	for n, f := range flows {
		if n > 0 {
			w.line("")
		}
		nodes := map[int]sql.PlanNode{}
		for _, p := range f.Plan {
			nodes[p.ID] = p
		}
		shown := map[int]bool{}
		var show func(id, depth int)
		show = func(id, depth int) {
			p, ok := nodes[id]
			if !ok {
				return
			}
			again := ""
			if shown[id] {
				again = " (above)"
			}
			w.line("%s%s %s  %s%s", strings.Repeat("  ", depth), p.Op, p.Label, oneLine(a.Snippet(p, 200)), again)
			if shown[id] {
				return
			}
			shown[id] = true
			for _, in := range p.Inputs {
				show(in, depth+1)
			}
		}
		if len(f.Plan) > 0 {
			show(f.Plan[len(f.Plan)-1].ID, 0)
		}
	}
	return w.err
}

// writeClips prints the statements that write a column, reduced to what the column needs.
func writeClips(out io.Writer, a *sql.Analysis, flows []*sql.Target, options sql.Options) error {
	w := &lineWriter{w: out}
	for n, f := range flows {
		if n > 0 {
			w.line("")
		}
		for _, clip := range a.ClipSteps(f, 0, options) {
			if clip.Target != nil && clip.Target.Table != f.Table {
				w.line("-- for it, %s.%s", clip.Target.Table, strings.Join(clip.Columns, ", "))
			} else {
				w.line("-- %s.%s", f.Table, f.Outputs[0].Name)
			}
			for _, assumed := range clip.Assumptions {
				w.line("-- if %s", assumed)
			}
			w.lines(clip.Text + ";")
		}
	}
	return w.err
}

func writeSQLJSON(out io.Writer, a *sql.Analysis, flows []*sql.Target) error {
	return writeIndented(out, api.DescribeSQL(derive.TraceOf(a), flows))
}

func writeIndented(out io.Writer, v any) error {
	enc := json.NewEncoder(out)
	enc.SetEscapeHTML(false)
	enc.SetIndent("", "  ")
	return enc.Encode(v)
}
