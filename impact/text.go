package impact

import (
	"cmp"
	"fmt"
	"io"
	"slices"
	"strings"
)

// Describe returns a change in a few words, without the name of the table. quote marks code, such as names and expressions.
func (c *Change) Describe(quote func(string) string) string {
	text := ""
	was, now := contrast(c.Was, c.Now)
	switch c.Kind {
	case TableAdded:
		text = "new table"
	case TableRemoved:
		text = "table removed"
	case TableRenamed:
		text = "table renamed from " + quote(c.Was)
	case ColumnAdded:
		text = "new column " + quote(c.Column)
	case ColumnRemoved:
		text = quote(c.Column) + " removed"
	case ColumnRenamed:
		text = quote(c.Column) + " renamed to " + quote(c.To)
	case TypeChanged:
		text = "type of " + quote(c.Column) + ": " + orUnknown(c.Was, quote) + " → " + orUnknown(c.Now, quote)
	case ColumnRequired:
		text = quote(c.Column) + " now requires a value"
		if c.New {
			text = "new column " + quote(c.Column) + " requires a value"
		}
	case ColumnOmitted:
		text = quote(c.Column) + " is gone from its model, but still requires a value"
	case ColumnReplaced:
		text = quote(c.Column) + " dropped and added again, which loses its values"
	case ExpressionChanged:
		text = quote(c.Column) + " computed differently: " + quote(was) + " → " + quote(now)
	case ColumnMissing:
		text = "reads " + quote(c.Column) + ", which is not in any of its input tables"
	case Invalid:
		text = "cannot be built: " + quote(c.Now)
	case InsertMisfit:
		text = "INSERT has " + c.Now + " than columns"
		if c.Column != "" {
			text = cmp.Or(c.Now, "INSERT") + " names " + quote(c.Column) + ", which the table does not have"
		}
	case SettingChanged:
		text = "storage or settings: " + quote(cmp.Or(was, "none")) + " → " + quote(cmp.Or(now, "none"))
	case RowsChanged:
		switch {
		case c.Was == "":
			text = "rows: now " + quote(now)
		case c.Now == "":
			text = "rows: no longer " + quote(was)
		default:
			text = "rows: " + quote(was) + " → " + quote(now)
		}
	}
	if c.Through != "" {
		text += " (through " + c.Through + ")"
	}
	return text
}

// contrast shortens two long texts to where they differ.
func contrast(a, b string) (string, string) {
	const context = 40
	if max(len(a), len(b)) <= 2*context || a == "" || b == "" {
		return a, b
	}
	start := 0
	for start < min(len(a), len(b)) && a[start] == b[start] {
		start++
	}
	end := 0
	for end < min(len(a), len(b))-start && a[len(a)-1-end] == b[len(b)-1-end] {
		end++
	}
	cut := func(s string) string {
		from, to := start-context, len(s)-end+context
		before, after := "… ", " …"
		// A long name just before the difference is what tells where it is.
		if word := strings.LastIndexByte(s[:max(from, 0)], ' '); word > 0 && word > from-context && !strings.Contains(s[from:start-context/2], " ") {
			from = word + 1
		} else if from > 0 {
			from += strings.IndexByte(s[from:start]+" ", ' ') + 1
		} else {
			from, before = 0, ""
		}
		if to < len(s) {
			to = len(s) - end + strings.LastIndexByte(" "+s[len(s)-end:to], ' ')
		} else {
			to, after = len(s), ""
		}
		return before + strings.TrimSpace(s[min(from, start):max(to, len(s)-end)]) + after
	}
	return cut(a), cut(b)
}

func orUnknown(typ string, quote func(string) string) string {
	if typ == "" {
		return "unknown"
	}
	return quote(typ)
}

// plain is a quote function for text without markup. It shortens long code.
func plain(code string) string { return shorten(code, 200) }

// shorten returns a text of at most limit bytes.
func shorten(text string, limit int) string {
	text = strings.Join(strings.Fields(text), " ")
	if len(text) > limit {
		text = strings.ToValidUTF8(text[:limit-4], "") + " …"
	}
	return text
}

// Summary returns the result in one sentence.
func (r *Report) Summary() string {
	first, rest := r.summary()
	if rest == "" {
		return first + "."
	}
	return first + "; " + rest + "."
}

// summary returns whether something breaks, and how much else there is.
func (r *Report) summary() (first, rest string) {
	count := make(map[Level]int)
	columns, tables, outside := make(map[string]bool), make(map[string]bool), make(map[string]bool)
	for i := range r.Changes {
		c := &r.Changes[i]
		count[c.Level]++
		for _, a := range c.Affected {
			tables[a.Table] = true
			for _, name := range a.Columns {
				columns[a.Table+"."+name] = true
			}
		}
		for _, o := range c.Outside {
			outside[o.Namespace+" "+o.Name] = true
		}
	}
	unknown := counts(r.NotUnderstood(), "changed file could not be analyzed", "changed files could not be analyzed")
	if len(r.Changes) == 0 {
		if unknown != "" {
			return "The effect is not known", unknown
		}
		isNewStep := func(f *analyzed) bool { return f.Step > 0 && !f.Same }
		if slices.ContainsFunc(r.files(), isNewStep) { // its code may change rows
			return "No table or column changes", ""
		}
		return "No table, column or row changes", ""
	}
	first = "Nothing is known to break"
	rest = counts(count[Changed], "change", "changes", count[Harmless], "addition", "additions")
	if n := count[Breaking]; n > 0 {
		first = plural(n, "breaking change", "breaking changes")
		rest = counts(count[Changed], "other change", "other changes", count[Harmless], "addition", "additions")
	}
	below := counts(len(columns), "column", "columns", len(tables), "table", "tables", len(r.Uses), "dashboard or application",
		"dashboards or applications", len(outside), "consumer outside of the repository", "consumers outside of the repository")
	if below != "" {
		rest = strings.TrimPrefix(rest+"; downstream: "+below, "; ")
	}
	for _, lack := range []string{unknown, counts(len(r.Gaps), "doubt", "doubts")} {
		if lack != "" {
			rest = strings.TrimPrefix(rest+"; "+lack, "; ")
		}
	}
	return first, rest
}

// counts lists numbers with their nouns, each given as a number, the singular and the plural. It leaves out zeros.
func counts(list ...any) string {
	var parts []string
	for i := 0; i+2 < len(list); i += 3 {
		if n := list[i].(int); n > 0 {
			parts = append(parts, plural(n, list[i+1].(string), list[i+2].(string)))
		}
	}
	return strings.Join(parts, ", ")
}

// plural returns a number with a noun.
func plural(n int, one, many string) string {
	if n == 1 {
		return "1 " + one
	}
	return fmt.Sprintf("%d %s", n, many)
}

// place returns a file with a line.
func place(path string, line int) string {
	if line > 0 {
		return fmt.Sprintf("%s:%d", path, line)
	}
	return path
}

// WriteText writes the report for a terminal.
func (r *Report) WriteText(w io.Writer) error {
	var b strings.Builder
	b.WriteString(r.Summary() + "\n")
	last := ""
	for i := range r.Changes {
		c := &r.Changes[i]
		if head := string(c.Level) + " " + c.Table; head != last {
			last = head
			fmt.Fprintf(&b, "\n%s: %s\n", strings.ToUpper(string(c.Level)), c.Table)
		}
		fmt.Fprintf(&b, "  %s  %s\n", c.Describe(plain), place(c.Path, c.Line))
		for _, r := range c.brokenPlaces() {
			fmt.Fprintf(&b, "    %s %s  %s\n", c.brokenBy(), r.label(plain), place(r.Path, r.Line))
		}
		if further := c.further(); len(further) > 0 {
			fmt.Fprintf(&b, "    affects %s\n", affectedText(further, plain, 8))
		}
		if len(c.Uses) > 0 {
			fmt.Fprintf(&b, "    may affect %s\n", strings.Join(c.Uses, ", "))
		}
		for _, o := range c.Outside {
			fmt.Fprintf(&b, "    %s %s\n", o.verb(), strings.TrimSuffix(o.String()+": "+o.Breaks, ": "))
		}
	}
	for _, p := range r.Problems {
		if p.Changed {
			fmt.Fprintf(&b, "\nnot understood: %s  %s\n", p.Text, place(p.Path, p.Line))
		}
	}
	if n := r.filesWithProblems(false); n > 0 {
		fmt.Fprintf(&b, "\nnot understood completely: %s that did not change; use --json to list them\n", plural(n, "file", "files"))
	}
	if n := len(r.KnownDoubts); n > 0 {
		fmt.Fprintf(&b, "\nknown: %s accepted or in the baseline; use --json for details\n", plural(n, "doubt is", "doubts are"))
		const shown = 3
		for _, message := range r.KnownDoubts[:min(n, shown)] {
			fmt.Fprintf(&b, "  %s\n", message)
		}
	}
	for _, g := range r.Gaps {
		fmt.Fprintf(&b, "\nincomplete: %s\n", g)
	}
	if r.Check != nil && len(r.Check.Accepted) > 0 {
		fmt.Fprintf(&b, "\naccepted in a commit message: %s\n", strings.Join(r.Check.Accepted, ", "))
	}
	_, err := io.WriteString(w, b.String())
	return err
}

// brokenBy returns the words that introduce a place in c.Broken.
func (c *Change) brokenBy() string {
	if c.Kind == ColumnRequired {
		return "left out by an INSERT into"
	}
	return "still read by"
}

// A brokenPlace is a line that reads what is gone, with the columns that it is read for.
type brokenPlace struct {
	Reader
	columns []string
}

// brokenPlaces returns the places in c.Broken.
func (c *Change) brokenPlaces() (list []brokenPlace) {
	for _, r := range c.Broken {
		i := slices.IndexFunc(list, func(p brokenPlace) bool { return p.Table == r.Table && p.Path == r.Path && p.Line == r.Line })
		if i < 0 {
			i = len(list)
			list = append(list, brokenPlace{Reader: r})
		}
		if r.Column != "" {
			list[i].columns = append(list[i].columns, r.Column)
		}
	}
	return list
}

// label returns the table with its columns.
func (p *brokenPlace) label(quote func(string) string) string {
	if len(p.columns) == 1 {
		return quote(p.Table + "." + p.columns[0])
	}
	return affectedText([]Affected{{Table: p.Table, Columns: p.columns}}, quote, 1)
}

// further returns the affected tables without those that Broken lists.
func (c *Change) further() (list []Affected) {
	for _, a := range c.Affected {
		if !slices.ContainsFunc(c.Broken, func(r Reader) bool { return r.Table == a.Table }) {
			list = append(list, a)
		}
	}
	return list
}

// filesWithProblems returns the number of files with problems that have changed, or of the others.
func (r *Report) filesWithProblems(changed bool) int {
	files := make(map[string]bool)
	for _, p := range r.Problems {
		if p.Changed == changed {
			files[p.Path] = true
		}
	}
	return len(files)
}

// String returns the kind, the name and where it is.
func (o Outside) String() string {
	text := strings.ToLower(o.Kind) + " " + o.Namespace + " " + o.Name
	if o.Column != "" {
		text += "#" + o.Column
	}
	if o.Region != "" {
		text += " in " + o.Region
	}
	if len(o.Owners) > 0 {
		text += " of " + strings.Join(o.Owners, ", ")
	}
	return text
}

// affectedText lists tables with their columns, at most limit of them.
func affectedText(list []Affected, quote func(string) string, limit int) string {
	var parts []string
	for i, a := range list {
		if i == limit {
			parts = append(parts, fmt.Sprintf("and %d more", len(list)-limit))
			break
		}
		text := quote(a.Table)
		if len(a.Columns) > 0 {
			names := slices.Clone(a.Columns[:min(len(a.Columns), 6)])
			if more := len(a.Columns) - len(names); more > 0 {
				names = append(names, fmt.Sprintf("%d more", more))
			}
			text += " (" + strings.Join(names, ", ") + ")"
		}
		parts = append(parts, text)
	}
	return strings.Join(parts, ", ")
}
