package frame

import (
	"cmp"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"headwater/internal/budget"
)

// A Text is SQL with the lines of the program in it.
type Text struct {
	// SQL has the marks of [Mark]. It needs the statements in Declarations before it.
	SQL          string
	Declarations []string
}

// Select returns the query for a frame.
func Select(f *Frame, known Catalog, b *budget.Budget) Text {
	w := newWriter(f, known, b)
	return w.finish(w.build(f))
}

// Statement returns the SQL of one that is given as an expression, and reads frames only in subqueries.
func Statement(c *Column, known Catalog, b *budget.Budget) Text {
	w := &writer{known: known, budget: b, isFinished: true}
	sql := w.sql(&block{}, c)
	return Text{sql, w.declarations}
}

// A Merge is the statement that merges a frame into a table.
type Merge struct {
	// Target is a table, perhaps with an alias.
	Target, Source *Frame
	// Clauses has the condition, and all from WHEN on.
	Clauses *Column
}

// SQL returns the statement.
func (m Merge) SQL(line int, known Catalog, b *budget.Budget) Text {
	w := newWriter(m.Source, known, b)
	query := w.finish(w.read(m.Source))
	table := m.Target
	for table.op != tableOp {
		table = table.in
	}
	alias := func(f *Frame, fallback string) string {
		for f.op != aliasOp && f.in != nil && f.other == nil {
			f = f.in
		}
		return cmp.Or(f.qualifier(), fallback)
	}
	target, from := &source{frame: m.Target, alias: alias(m.Target, "target")}, &source{frame: m.Source, alias: alias(m.Source, "source")}
	query.SQL = "MERGE INTO " + table.text + " AS " + Quote(target.alias) + " USING (" + query.SQL + ") AS " + Quote(from.alias) +
		onLine(line, "ON "+w.sql(&block{sources: []*source{target, from}}, m.Clauses))
	query.Declarations = w.declarations
	return query
}

// A writer writes one query.
type writer struct {
	known  Catalog
	budget *budget.Budget
	// uses counts the operations that read each frame. One with several is a common table expression, which named has.
	uses  map[*Frame]int
	named map[*Frame]*block
	// common are these in order. taken has their names, and the words in the SQL of the program, in lower case.
	common       []*block
	taken        map[string]bool
	declarations []string
	carried      int
	// isFinished is set if no further common table expression can be added.
	isFinished bool
	// shown has the columns of each frame that operations use.
	shown map[*Frame][]string
	// fills has those of each fillOp that any later operation uses.
	fills map[*Frame][]string
}

var word = regexp.MustCompile(`[\pL_][\pL\w]*`)

func newWriter(root *Frame, known Catalog, b *budget.Budget) *writer {
	w := &writer{known: known, budget: b, uses: map[*Frame]int{}, named: map[*Frame]*block{}, taken: map[string]bool{}}
	w.shown, w.fills = map[*Frame][]string{}, map[*Frame][]string{}
	for pending := []*Frame{root}; len(pending) > 0; pending = pending[1:] {
		f := pending[0]
		b.Step(1)
		if f.op == tableOp || f.op == queryOp {
			b.Write(len(f.text))
			for _, one := range word.FindAllString(strings.ToLower(f.text), -1) {
				w.taken[one] = true
			}
		}
		w.noteShown(f)
		if f.declaration != "" && !slices.Contains(w.declarations, f.declaration) {
			w.declarations = append(w.declarations, f.declaration)
		}
		for _, in := range f.inputs() {
			w.uses[in]++
			if w.uses[in] == 1 {
				pending = append(pending, in)
			}
		}
	}
	return w
}

// noteShown records the columns that an operation needs. To drop or rename one that is missing is no error.
func (w *writer) noteShown(f *Frame) {
	for i, c := range f.expressions() {
		c.each(func(r *reference) {
			if f.mayBeLateral(i, r) {
				return
			}
			if len(r.path) == 1 && (r.of != nil || f.op != joinOp && f.op != dropOp && f.op != renameOp) {
				of := cmp.Or(r.of, f.in)
				w.shown[of] = append(w.shown[of], r.path[0])
				w.noteFilled(of, r)
			}
		})
	}
}

func (w *writer) finish(last *block) Text {
	w.isFinished = true
	last.views = append(w.common, last.views...)
	return Text{last.String(), w.declarations}
}

// unique returns a name that is not taken, and takes it.
func unique(taken map[string]bool, wanted string) string {
	name := wanted
	for n := 2; taken[strings.ToLower(name)] || isKeyword(name); n++ {
		name = wanted + "_" + strconv.Itoa(n)
	}
	taken[strings.ToLower(name)] = true
	return name
}

// reading returns a block with all rows of a frame, whose own block becomes a common table expression unless it is only a table.
func (w *writer) reading(f *Frame, b *block) *block {
	s := &source{frame: f, block: b}
	if b.name == "" && b.isTable() && len(b.sources) == 1 && b.sources[0].after == "" {
		s.block, s.table, s.alias = b.sources[0].block, b.sources[0].table, b.sources[0].alias
	} else {
		if b.name == "" {
			b.name, w.common = unique(w.taken, cmp.Or(f.name, "step")), append(w.common, b)
		}
		s.table, s.alias = Quote(b.name), b.name
	}
	if f.op == aliasOp {
		s.alias = f.text
	}
	return &block{line: f.line, hasStar: true, sources: []*source{s}}
}

// read returns a block that has only the rows of a frame as its source.
func (w *writer) read(f *Frame) *block {
	if w.named[f] == nil {
		w.named[f] = w.build(f)
	}
	return w.reading(f, w.named[f])
}

// input returns the block of a frame's input if fits accepts it, and else one that reads it.
func (w *writer) input(f *Frame, fits func(*block) bool) *block {
	if w.uses[f.in] > 1 {
		return w.read(f.in)
	}
	b := w.build(f.in)
	if !fits(b) {
		b = w.reading(f.in, b)
	}
	b.line = f.line
	return b
}

// build returns a new block for a frame.
func (w *writer) build(f *Frame) (b *block) {
	w.budget.Step(1)
	canTake := func(b *block) bool { return b.canTake(f.expressions()) }
	switch f.op {
	case tableOp:
		return &block{line: f.line, hasStar: true, sources: []*source{{frame: f, table: f.text, alias: cmp.Or(f.qualifier(), f.name, "file")}}}
	case queryOp:
		return w.query(f)
	case opaqueOp:
		return w.opaque(f)
	case aliasOp:
		return w.reading(f, w.read(f.in))
	case selectOp, groupOp:
		b = w.input(f, canTake)
		w.project(b, f)
	case withOp, renameOp:
		b = w.input(f, func(b *block) bool {
			return canTake(b) && indexOf(b.changed, f.items[0].names[0]) < 0 && !b.hasOwnStars()
		})
		w.change(b, f)
	case dropOp:
		b = w.input(f, func(b *block) bool { return canTake(b) && b.replace == nil && b.rename == nil })
		w.drop(b, f)
	case filterOp:
		b = w.input(f, func(b *block) bool { return f.cond == nil || b.isPlain() })
		if f.cond != nil {
			b.where = append(b.where, onLine(f.line, map[bool]string{true: "WHERE ", false: "AND "}[b.where == nil]+w.sql(b, f.cond.Enclosed())))
		}
	case fillOp:
		return w.build(w.filled(f))
	case joinOp:
		return w.join(f)
	case unionOp:
		b = w.input(f, func(b *block) bool { return b.operator == f.text })
		if b.operator != f.text {
			b = &block{line: f.line, operator: f.text, branches: []*block{b}}
		}
		b.branches = append(b.branches, w.read(f.other))
	case distinctOp:
		b = w.input(f, func(b *block) bool { return b.sources != nil && b.tail == nil })
		b.distinct = true
	case tailOp:
		position := slices.Index(clauseOrder, f.text)
		b = w.input(f, func(b *block) bool { return b.sources != nil && b.last < position && (canTake(b) || f.text == "LIMIT") })
		b.tail, b.last = append(b.tail, onLine(f.line, f.text+" "+w.sql(b, f.cond))), position
	case suffixOp:
		b = w.read(f.in)
		b.sources[0].after, b.hasStar, b.items = onLine(f.line, w.sql(b, f.cond)), false, []string{" *"}
	}
	return b
}

func (w *writer) query(f *Frame) *block {
	b := &block{line: f.line, text: strings.TrimRight(f.text, "; \t\r\n")}
	if strings.Contains(b.text[strings.LastIndexByte(b.text, '\n')+1:], "--") {
		b.text += "\n"
	}
	for _, v := range f.views {
		rows := w.read(v.Frame)
		b.views = append(b.views, &block{name: v.Name, line: v.Frame.line, hasStar: true, sources: rows.sources})
	}
	return b
}

// opaque returns a block that reads the inputs of a frame, and has columns without sources.
func (w *writer) opaque(f *Frame) *block {
	var tables []string
	for _, v := range f.views {
		tables = append(tables, w.read(v.Frame).sources[0].table)
	}
	from := ""
	if tables != nil {
		from = " FROM " + strings.Join(tables, ", ")
	}
	if f.names == nil {
		return &block{line: f.line, text: "SELECT computed.* FROM (SELECT program() AS computed" + from + ")"}
	}
	items := make([]string, len(f.names))
	for i, name := range f.names {
		items[i] = "program() AS " + Quote(name)
	}
	return &block{line: f.line, text: "SELECT " + strings.Join(items, ", ") + from}
}

func (w *writer) project(b *block, f *Frame) {
	var items, keys []string
	for _, c := range slices.Concat(f.keys, f.items) {
		items = append(items, w.item(b, f.line, c))
	}
	for _, c := range f.keys {
		keys = append(keys, w.sql(b, c))
	}
	b.hasStar, b.items, b.except, b.replace, b.rename = false, items, nil, nil, nil
	if list := strings.Join(keys, ", "); list != "" {
		if f.text != "" {
			list = f.text + "(" + list + ")"
		}
		b.tail, b.last = []string{onLine(f.line, "GROUP BY "+list)}, 1
	}
}

// hasOwnStars reports whether each source has a star of its own, to which nothing more can be said.
func (b *block) hasOwnStars() bool {
	return slices.ContainsFunc(b.sources, func(s *source) bool { return s.except != nil })
}

// change adds a column, replaces one or renames one. Where the columns are known, it keeps their order.
func (w *writer) change(b *block, f *Frame) {
	c, known := f.items[0], f.in.Columns(w.known)
	name, old := c.names[0], c.names[0]
	if f.op == renameOp {
		old = c.ref.path[0]
	}
	exists := indexOf(known, old) >= 0
	if f.op == renameOp && known != nil && !exists {
		return
	}
	item := onLine(f.line, w.sql(b, c)+" AS "+Quote(name))
	switch {
	case exists && f.op == renameOp:
		b.rename = append(b.rename, item)
	case exists:
		b.replace = append(b.replace, item)
	case known == nil:
		b.except = append(b.except, old)
		fallthrough
	default:
		b.items = append(b.items, item)
	}
	b.changed = append(b.changed, name, old)
}

func (w *writer) drop(b *block, f *Frame) {
	isUsing := slices.ContainsFunc(b.sources, func(s *source) bool { return strings.HasPrefix(s.after, " USING") })
	for _, c := range f.items {
		s, path := w.locate(b, c.ref)
		switch {
		case len(path) > 1:
		case s != nil && len(b.sources) > 1:
			if !isUsing {
				s.except, b.changed = append(s.except, path[0]), append(b.changed, "")
			}
		case s != nil && w.carry(s.block, c.ref, path[0]) != "": // the other side may have one of that name
		default:
			b.except, b.changed = append(b.except, path[0]), append(b.changed, path[0])
		}
	}
}

func (w *writer) join(f *Frame) *block {
	b := w.input(f, func(b *block) bool { return b.isTable() })
	s := w.read(f.other).sources[0]
	aliases := map[string]bool{}
	for _, other := range b.sources {
		other.alias = unique(aliases, other.alias)
	}
	s.alias, s.join = unique(aliases, s.alias), onLine(f.line, f.text)
	b.sources = append(b.sources, s)
	if f.names != nil {
		s.using = f.names
		s.after = " USING (" + quoteAll(f.names, ", ") + ")"
	} else if f.cond != nil {
		s.after = " ON " + w.sql(b, f.cond)
	}
	return b
}

func onLine(line int, text string) string { return "\n" + Mark(line, text) }

// Mark returns a text that says that its first line is from a line of the program. Further ones without a mark are from that, too.
func Mark(line int, text string) string { return "\x04" + strconv.Itoa(line) + "\x05" + text }

// Unmark returns a text without its marks, and the line of the program for each of its lines. That is the last one marked up to its end.
func Unmark(text string) (plain string, lines []int) {
	var b strings.Builder
	b.Grow(len(text))
	line := 1
	for one := range strings.SplitSeq(text, "\n") {
		if lines != nil {
			b.WriteByte('\n')
		}
		for {
			before, after, found := strings.Cut(one, "\x04")
			b.WriteString(before)
			if !found {
				break
			}
			rest := strings.TrimLeft(after, "0123456789")
			if digits := after[:len(after)-len(rest)]; digits != "" && strings.HasPrefix(rest, "\x05") {
				line, _ = strconv.Atoi(digits)
				one = rest[1:]
			} else { // the program's own text has that character
				b.WriteByte('\x04')
				one = after
			}
		}
		lines = append(lines, line)
	}
	return b.String(), lines
}
