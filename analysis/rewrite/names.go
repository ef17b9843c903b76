package rewrite

import (
	"regexp"
	"slices"
	"strings"

	"headwater/ingest/sql/syntax"
)

var (
	plainName = regexp.MustCompile(`^[A-Za-z_][A-Za-z0-9_]*$`)
	// reserved are words that the parser takes as names, but that some databases do not.
	reserved = strings.Fields(`add alter both by cast check column constraint create current current_date current_time
		current_timestamp current_user default delete distinct drop false foreign function grant index interval key leading null
		only primary range references row table to trailing true unique update user`)
)

func containsFold(list []string, name string) bool {
	return slices.ContainsFunc(list, func(s string) bool { return strings.EqualFold(s, name) })
}

func isDialect(d *syntax.Dialect, names ...string) bool { return slices.Contains(names, d.Name) }

func hasVariable(name string) bool {
	return strings.ContainsAny(name, "{%") || strings.IndexAny(name, "$@:&") == 0
}

func texts(parts []syntax.Ident) []string {
	var names []string
	for _, p := range parts {
		names = append(names, p.Text)
	}
	return names
}

func last[T any](list []T) T { return list[len(list)-1] }

// sameTail reports whether two names agree in all the parts that both have. A variable in a qualifier agrees with anything.
func sameTail(a, b []string) bool {
	for i := 1; i <= min(len(a), len(b)); i++ {
		x, y := a[len(a)-i], b[len(b)-i]
		if !strings.EqualFold(x, y) && (i == 1 || x != "" && y != "" && !hasVariable(x) && !hasVariable(y)) {
			return false
		}
	}
	return len(a) > 0 && len(b) > 0
}

func (t *Table) parts() []string { return strings.Split(t.Name, ".") }

// isNamed reports whether a name in SQL can mean the table.
func (t *Table) isNamed(parts []string) bool {
	return sameTail(t.parts(), parts) ||
		slices.ContainsFunc(t.Aliases, func(alias string) bool { return sameTail(strings.Split(alias, "."), parts) })
}

// quote returns a name as an identifier of the dialect, in quotes if it needs them.
func quote(d *syntax.Dialect, name string) string {
	mixedCase := name != strings.ToLower(name) && name != strings.ToUpper(name)
	keepsCase := isDialect(d, "postgres", "snowflake", "oracle", "db2")
	if plainName.MatchString(name) && !containsFold(reserved, name) && !(mixedCase && keepsCase) && isAlias(d, name) {
		return name
	}
	switch {
	case d.TSQLSyntax:
		return quoteWith('[', name)
	case d.DoubleQuotedStrings || d.Name == "flink":
		return quoteWith('`', name)
	}
	return quoteWith('"', name)
}

// isAlias reports whether the parser accepts a word as an alias without AS, which it does not for keywords.
func isAlias(d *syntax.Dialect, word string) (ok bool) {
	syntax.Inspect(syntax.Parse("SELECT 1 FROM t "+word, d).Statements[0], func(n syntax.Node) bool {
		if t, isTable := n.(*syntax.Table); isTable {
			ok = t.Alias.Name.Text == word
		}
		return true
	})
	return ok
}

func quoteWith(open byte, name string) string {
	closer := string(open)
	if open == '[' {
		closer = "]"
	}
	return string(open) + strings.ReplaceAll(name, closer, closer+closer) + closer
}

func quoteAll(d *syntax.Dialect, names []string) []string {
	quoted := make([]string, len(names))
	for i, name := range names {
		quoted[i] = quote(d, name)
	}
	return quoted
}

// spell returns a name in the style of the identifier that it replaces.
func (s *script) spell(like syntax.Ident, name string) string {
	if !like.Quoted {
		return quote(s.dialect, name)
	}
	if open := s.SQL[like.Start]; strings.IndexByte("\"`[", open) >= 0 {
		return quoteWith(open, name)
	}
	return quoteWith('`', name) // a part of BigQuery's `a.b.c`
}

// A tableName is the name of a table with the spelling of each part.
type tableName struct {
	parts, spelled []string
	// oneQuote is set for BigQuery's `a.b.c`.
	oneQuote bool
}

func (n tableName) String() string {
	if n.oneQuote {
		return quoteWith('`', strings.Join(n.parts, "."))
	}
	return strings.Join(n.spelled, ".")
}

// nameOf returns the name of a table as the script writes it.
func (s *script) nameOf(t *syntax.Table) tableName {
	n := tableName{parts: texts(t.Name.Parts)}
	for _, p := range t.Name.Parts {
		spelled := p.In(s.SQL)
		if p.Quoted && spelled == p.Text {
			n.oneQuote, spelled = true, quoteWith('`', p.Text)
		}
		n.spelled = append(n.spelled, spelled)
	}
	return n
}

// replace returns the name with another part at an index from the end. The index may be that of the first missing part.
func (n tableName) replace(fromEnd int, part, spelled string) tableName {
	n.parts, n.spelled = slices.Clone(n.parts), slices.Clone(n.spelled)
	if fromEnd == len(n.parts) {
		n.parts, n.spelled = slices.Insert(n.parts, 0, ""), slices.Insert(n.spelled, 0, "")
	}
	i := len(n.parts) - 1 - fromEnd
	n.parts[i], n.spelled[i] = part, spelled
	return n
}

// complete adds the qualifiers that a fuller name has, so that the name does not depend on the current schema.
func (n tableName) complete(d *syntax.Dialect, full []string) tableName {
	for i := len(n.parts); i < len(full); i++ {
		part := full[len(full)-1-i]
		n = n.replace(i, part, quote(d, part))
	}
	return n
}

// tokens returns a span of SQL in its normal form, which has no comments.
func tokens(text string, d *syntax.Dialect, span syntax.Span) string {
	return syntax.Normal(text, d, span, func(int32) (string, int32) { return "", 0 })
}

// An edit replaces a span of the text, which is empty for an insertion.
type edit struct {
	syntax.Span
	text string
}

func insertAt(offset int32, text string) edit {
	return edit{syntax.Span{Start: offset, End: offset}, text}
}

// apply returns a span of a text with the edits that are within it. Edits must not overlap.
func apply(text string, within syntax.Span, edits []edit) string {
	edits = slices.Clone(edits)
	slices.SortStableFunc(edits, func(a, b edit) int {
		if a.Start != b.Start {
			return int(a.Start - b.Start)
		}
		return int(a.End - b.End)
	})
	var b strings.Builder
	at := within.Start
	for _, e := range edits {
		if e.Start >= at && e.End <= within.End {
			b.WriteString(text[at:e.Start] + e.text)
			at = e.End
		}
	}
	return b.String() + text[at:within.End]
}

// outputs returns the names of a query's columns, or nil unless it names all of them.
func outputs(e syntax.SetExpr) (names []string) {
	switch x := e.(type) {
	case *syntax.Query:
		if x != nil && len(x.Pipes) == 0 {
			return outputs(x.Body)
		}
	case *syntax.SetOp:
		if !x.ByName {
			return outputs(x.Left)
		}
	case *syntax.Select:
		for _, item := range x.Items {
			if outputName(item) == "" {
				return nil
			}
			names = append(names, outputName(item))
		}
	}
	return names
}

func outputName(item syntax.SelectItem) string {
	if r, ok := item.Expr.(*syntax.Ref); ok && item.Alias.Text == "" && len(r.Parts) > 0 {
		return last(r.Parts).Text
	}
	return item.Alias.Text
}
