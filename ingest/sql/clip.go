package sql

import (
	"regexp"
	"slices"
	"strings"

	"headwater/ingest/sql/syntax"
)

// A Clip is the smallest SQL found that still computes one output column.
type Clip struct {
	// Text is valid in the dialect of the script. It returns the column, and possibly others that
	// its clauses refer to.
	Text string
	// Assumptions are conditions, in words, under which a removed join does not change the result.
	// They could not be verified from the text.
	Assumptions []string
	// Whole is set if nothing could be removed.
	Whole bool
	// Target is the write that the clip belongs to, and Columns are those of its columns that the
	// clip computes.
	Target  *Target
	Columns []string
}

// Clip reduces the statement that writes t to what one output needs. It removes CTEs, select items,
// joins and ORDER BY clauses that cannot change the values of the column. The result is verified:
// it is analyzed again and must give the same sources, otherwise less is removed. The options must
// be those of the analysis. For a Flow, Clip reduces the last step; see ClipSteps.
func (a *Analysis) Clip(t *Target, output int, o Options) Clip {
	if output < 0 || output >= len(t.Outputs) {
		return a.wholeClip(t)
	}
	if len(a.Declared) > 0 {
		return a.clipInFlink(t, output, o)
	}
	name := t.Outputs[output].Name
	whole := a.wholeClip(t, name)
	if n := len(t.Steps); n > 0 { // the script may have renamed the column since
		name = t.Steps[n-1].Outputs[slices.Index(t.Steps[n-1].columns, t.columns[output])].Name
	}
	own := a.ownTarget(t, name)
	if own == nil || o.Context != nil && o.Context.Err() != nil {
		return whole
	}
	if n := slices.IndexFunc(own.Outputs, func(x Output) bool { return x.Name == name }); n >= 0 {
		output = n
	} else if output >= len(own.Outputs) {
		return whole
	}
	o.Dialect, o.Catalog = a.Dialect, analysisCatalog{a, o.Catalog}
	want := own.Outputs[output]
	for _, pruneInner := range [...]bool{true, false} {
		c := clipper{analysis: a, target: own, output: output, pruneInner: pruneInner}
		text, ok := c.clip()
		if !ok {
			continue
		}
		again, index, ok := a.sameSources(text, o, own, &want)
		if !ok {
			continue
		}
		clip := Clip{Text: text, Target: t, Columns: whole.Columns}
		// With less text, further parts may no longer be needed.
		for range 8 {
			next := clipper{
				analysis: again, target: again.Targets[0], output: index, pruneInner: pruneInner, dropJoins: true,
			}
			smaller, ok := next.clip()
			if !ok || len(smaller) >= len(clip.Text) {
				break
			}
			reread, i, ok := a.sameSources(smaller, o, own, &want)
			if !ok {
				break
			}
			clip.Text, again, index = smaller, reread, i
			clip.Assumptions = append(clip.Assumptions, next.assumptions...)
		}
		clip.Whole = strings.TrimSpace(clip.Text) == whole.Text
		return clip
	}
	return whole
}

// wholeClip returns a clip with the whole statement that writes t.
func (a *Analysis) wholeClip(t *Target, columns ...string) Clip {
	return Clip{Text: strings.TrimSpace(t.Statement.In(a.Text)), Whole: true, Target: t, Columns: columns}
}

// ownTarget returns the target in Statement.Targets that corresponds to a Flow. If there are
// several, it is the one with the column.
func (a *Analysis) ownTarget(t *Target, column string) *Target {
	var first *Target
	for _, own := range t.Statement.Targets {
		if own == t {
			return t
		}
		if own.Table != t.Table && len(t.Statement.Targets) > 1 {
			continue
		}
		if slices.ContainsFunc(own.Outputs, func(x Output) bool { return x.Name == column }) {
			return own
		}
		if first == nil {
			first = own
		}
	}
	return first
}

// An analysisCatalog supplies the schemas that an Analysis knows, and falls back to another
// Catalog.
type analysisCatalog struct {
	a    *Analysis
	next Catalog
}

// Columns implements Catalog.
func (k analysisCatalog) Columns(table []string) ([]string, bool) {
	for _, t := range k.a.Tables {
		if t.Known && sameSuffix(t.Parts, table) {
			return t.Columns, true
		}
	}
	if k.next == nil {
		return nil, false
	}
	return k.next.Columns(table)
}

// sameSuffix reports whether one name is a suffix of the other.
func sameSuffix(a, b []string) bool {
	n := min(len(a), len(b))
	for i := 1; i <= n; i++ {
		if !strings.EqualFold(a[len(a)-i], b[len(b)-i]) {
			return false
		}
	}
	return n > 0
}

// sameSources analyzes a clip and reports whether all its names can be resolved, as far as those of the script, and whether
// it computes the column from the same sources. Index is the position of the column in its outputs.
func (script *Analysis) sameSources(text string, o Options, was *Target, want *Output) (a *Analysis, index int, ok bool) {
	a = Analyze(text, o)
	if a.TimedOut || len(a.Targets) != 1 || len(a.Statements) != 1 || len(a.Statements[0].Warnings) > len(was.Statement.Warnings) {
		return nil, 0, false
	}
	for _, u := range a.Unresolved {
		if !slices.ContainsFunc(script.Unresolved, func(x Unresolved) bool { return x.Name == u.Name && x.Reason == u.Reason }) {
			return nil, 0, false
		}
	}
	t := a.Targets[0]
	for i := range t.Outputs {
		x := &t.Outputs[i]
		if (strings.EqualFold(x.Name, want.Name) || want.Name == "") && equalSources(x.Sources, want.Sources) {
			return a, i, true
		}
	}
	return nil, 0, false
}

// equalSources reports whether two lists have the same sources in any order.
func equalSources(a, b []Source) bool {
	if len(a) != len(b) {
		return false
	}
	for _, x := range a {
		if !slices.ContainsFunc(b, func(y Source) bool {
			if x.Kinds != y.Kinds || !strings.EqualFold(x.Column, y.Column) {
				return false
			}
			if x.Table == nil || y.Table == nil {
				return x.Table == y.Table
			}
			return sameSuffix(x.Table.Parts, y.Table.Parts)
		}) {
			return false
		}
	}
	return true
}

// A clipper removes parts of one statement that one output does not need.
type clipper struct {
	analysis *Analysis
	target   *Target
	output   int
	required requiredFinder
	// retained are the SELECTs whose items cannot be removed, so that everything that they read is required.
	retained map[*syntax.Select]bool
	// pruneInner also removes select items of subqueries, and dropJoins also removes joins.
	pruneInner, dropJoins bool
	cuts                  []cut
	assumptions           []string       // conditions for the removal of joins
	top                   syntax.SetExpr // the query expression whose select items are the outputs
}

// A cut replaces a range of the text.
type cut struct {
	syntax.Span
	text string
}

// cut records that text replaces the range from start to end.
func (c *clipper) cut(start, end int32, text string) {
	if start < end || text != "" {
		c.cuts = append(c.cuts, cut{syntax.Span{Start: start, End: end}, text})
	}
}

// clip returns the reduced statement. It returns false for statements that have no query to reduce.
func (c *clipper) clip() (string, bool) {
	c.required = c.analysis.requiredFinder(c.target, c.output)
	c.retained = map[*syntax.Select]bool{}
	for {
		text, ok := c.reduce()
		if !ok || !c.requireRetained() {
			return text, ok
		}
	}
}

// reduce returns the statement without what is not in c.required.
func (c *clipper) reduce() (string, bool) {
	c.cuts, c.assumptions = nil, nil
	var with *syntax.With
	var query *syntax.Query
	before := ""
	switch b := c.target.Statement.Tree.Body.(type) {
	case *syntax.QueryStatement:
		query = b.Query
	case *syntax.Insert:
		with, query = b.With, b.Query
	case *syntax.MultiInsert:
		if with = b.With; len(b.From) > 0 {
			before = "FROM " + c.analysis.Text[b.From[0].Range().Start:b.From[len(b.From)-1].Range().End] + "\n"
		}
		for _, in := range b.Inserts {
			if in.Query != nil && in.Query.Start <= c.expression().Start && c.expression().End <= in.Query.End {
				query = in.Query
			}
		}
	case *syntax.CreateTable:
		query = b.Query
	case *syntax.CreateView:
		query = b.Query
	case *syntax.Update:
		return c.clipAssignments(b.Set)
	}
	if query == nil {
		return "", false
	}
	c.top = query.Body
	c.clipQuery(query, true)
	text := ""
	if with != nil {
		c.clipWith(with)
		text = strings.TrimSpace(c.apply(with.Span)) + "\n"
		if text == "\n" {
			text = ""
		}
	}
	return tidy(text + before + c.apply(trimParens(c.analysis.Text, query.Span))), true
}

// expression returns the range of the text that computes the output.
func (c *clipper) expression() syntax.Span { return c.target.Outputs[c.output].Expression }

// trimParens returns a span without the parentheses around it.
func trimParens(text string, s syntax.Span) syntax.Span {
	if s.End-s.Start > 2 && text[s.Start] == '(' && text[s.End-1] == ')' && isParenthesized(text[s.Start:s.End]) {
		return syntax.Span{Start: s.Start + 1, End: s.End - 1}
	}
	return s
}

// isParenthesized reports whether the first and the last byte of text are a pair of parentheses. It
// ignores quoting, and may therefore return false for one.
func isParenthesized(text string) bool {
	depth := 0
	for i := range len(text) {
		switch text[i] {
		case '(':
			depth++
		case ')':
			if depth--; depth == 0 {
				return i == len(text)-1
			}
		}
	}
	return false
}

// clipAssignments reduces an UPDATE to the assignment of the column.
func (c *clipper) clipAssignments(set []syntax.Assignment) (string, bool) {
	at := slices.IndexFunc(set, func(s syntax.Assignment) bool {
		return s.Start <= c.expression().Start && c.expression().End <= s.End
	})
	if at < 0 || len(set) == 1 {
		return "", false
	}
	c.cut(set[0].Start, set[at].Start, "")
	c.cut(set[at].End, set[len(set)-1].End, "")
	return tidy(c.apply(c.target.Statement.Span)), true
}

// apply returns the text of s after the cuts in it.
func (c *clipper) apply(s syntax.Span) string {
	slices.SortStableFunc(c.cuts, func(a, b cut) int { return int(a.Start - b.Start) })
	var b strings.Builder
	at := s.Start
	for _, x := range c.cuts {
		if x.Start < at || x.End > s.End {
			continue // outside of s, or overlapping the last cut
		}
		b.WriteString(c.analysis.Text[at:x.Start])
		b.WriteString(x.text)
		at = x.End
	}
	b.WriteString(c.analysis.Text[at:s.End])
	return b.String()
}

var (
	blankLines = regexp.MustCompile(`(?m)^[ \t]*\n`)
	endBlanks  = regexp.MustCompile(`[ \t]+\n`)
)

// tidy removes trailing blanks and the lines that cuts have left empty.
func tidy(text string) string {
	text = endBlanks.ReplaceAllString(text, "\n")
	return strings.TrimSpace(blankLines.ReplaceAllString(text, ""))
}
