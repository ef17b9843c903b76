package frame

import (
	"cmp"
	"regexp"
	"slices"
	"strconv"
	"strings"
)

// A block is one SELECT, or several with operators between them. An operation is added to the block of its input if it refers to
// nothing that this computes. Otherwise the block becomes a common table expression, which a new one reads.
type block struct {
	// name is set once it is a common table expression. text, unless empty, is all of its SQL.
	name, text string
	line       int
	// views are the common table expressions that precede it.
	views    []*block
	branches []*block
	operator string

	sources []*source
	where   []string
	// Unless items replace them, it has the columns of its sources: without except, changed by replace and rename, and with items.
	hasStar                 bool
	except, replace, rename []string
	items                   []string
	// changed has the names that mean something else than in the sources.
	changed []string
	// carried has the columns that only later blocks refer to, by their SQL here. Stars leave them out.
	carried  [][2]string
	distinct bool
	// tail has the clauses from GROUP BY on, of which last is the position in clauseOrder.
	tail []string
	last int
}

var clauseOrder = []string{"", "GROUP BY", "QUALIFY", "ORDER BY", "LIMIT"}

// A source is a table in the FROM clause of a block.
type source struct {
	frame *Frame
	// block is its common table expression, or nil. table is its SQL, and alias what qualifies its columns.
	block        *block
	table, alias string
	// join precedes it, and after follows it.
	join, after   string
	except, using []string
}

func (b *block) isPlain() bool {
	return b.hasStar && b.changed == nil && b.items == nil && !b.distinct && b.tail == nil
}

// isTable reports whether the block has only a FROM clause.
func (b *block) isTable() bool { return b.isPlain() && b.where == nil }

// canTake reports whether the block can get items that are some expressions.
func (b *block) canTake(columns []*Column) bool {
	ok := b.hasStar && !b.distinct && b.tail == nil
	for _, c := range columns {
		c.each(func(r *reference) {
			isChanged := func(part string) bool { return indexOf(b.changed, part) >= 0 }
			ok = ok && !slices.ContainsFunc(r.path, isChanged) && (b.changed == nil || !slices.Contains(r.path, "*"))
		})
	}
	return ok
}

// find returns the source in which the nearest frame with some property is, or nil. It does not look into queries.
func (w *writer) find(b *block, has func(*Frame) bool) *source {
	type visit struct {
		frame  *Frame
		source *source
	}
	var queue []visit
	for _, s := range b.sources {
		queue = append(queue, visit{s.frame, s})
	}
	for seen := map[*Frame]bool{}; len(queue) > 0; queue = queue[1:] {
		v := queue[0]
		w.budget.Step(1)
		if has(v.frame) {
			return v.source
		}
		for _, in := range []*Frame{v.frame.in, v.frame.other} {
			if in != nil && !seen[in] {
				seen[in], queue = true, append(queue, visit{in, v.source})
			}
		}
	}
	return nil
}

// qualifier returns the name that qualifies the columns of a frame, or an empty string.
func (f *Frame) qualifier() string {
	if f.op == aliasOp {
		return f.text
	} else if f.op == tableOp && !strings.Contains(f.text, "/") {
		return strings.Trim(f.text[strings.LastIndexByte(f.text, '.')+1:], "`")
	}
	return ""
}

// locate returns the source that a qualified reference names, and its path there.
func (w *writer) locate(b *block, r *reference) (*source, []string) {
	if r.of != nil {
		return w.find(b, func(f *Frame) bool { return f == r.of }), r.path
	}
	if len(r.path) > 1 {
		if s := w.find(b, func(f *Frame) bool { return strings.EqualFold(f.qualifier(), r.path[0]) }); s != nil {
			return s, r.path[1:]
		}
	}
	return nil, r.path
}

// spell returns the SQL of a reference in a block, and whether its name alone would not say which column it is.
func (w *writer) spell(b *block, r *reference) (text string, isQualified bool) {
	s, path := w.locate(b, r)
	if s == nil && len(b.sources) > 1 && !r.isWord {
		if owner := w.ownerOf(b, path[0]); owner != nil {
			path = append([]string{owner.alias}, path...)
		}
	}
	if s == nil {
		return quoteAll(path, "."), false
	}
	if name := w.carry(s.block, r, path[0]); name != "" {
		path, isQualified = append([]string{name}, path[1:]...), true
	}
	if len(b.sources) > 1 {
		path, isQualified = append([]string{s.alias}, path...), true
	}
	return quoteAll(path, "."), isQualified
}

// ownerOf returns the source of a join whose columns are not known, but that the program shows to have one, or nil. Spark refuses a
// name without a qualifier that both sides have, unless they are joined by it.
func (w *writer) ownerOf(b *block, name string) (owner *source) {
	for _, s := range b.sources {
		if indexOf(s.using, name) >= 0 || s.except != nil {
			return nil
		}
		if !isSemi(s.join) && w.isShown(s.frame, name) {
			if owner != nil {
				return nil
			}
			owner = s
		}
	}
	if owner == nil {
		return w.ownerByEvidence(b, name)
	}
	return owner
}

// isShown reports whether the program has used a column of a frame, or of one that passes it on to that.
func (w *writer) isShown(f *Frame, name string) bool {
	for ; f != nil && name != "*"; f = f.in {
		w.budget.Step(1)
		if indexOf(w.shown[f], name) >= 0 {
			return true
		}
		removes := func(c *Column) bool { return indexOf(c.ref.path, name) >= 0 }
		switch f.op {
		case aliasOp, withOp, filterOp, fillOp, distinctOp, tailOp:
		case renameOp, dropOp:
			if slices.ContainsFunc(f.items, removes) {
				return false
			}
		default:
			return false
		}
	}
	return false
}

// carry makes a common table expression pass on a column that is of one side of a join in it or before it, and returns its name there.
// It returns an empty string if that is not needed. column is its own name.
func (w *writer) carry(b *block, r *reference, column string) string {
	if b == nil || !b.hasStar || column == "*" || indexOf(b.changed, column) >= 0 && r.of == nil {
		return ""
	}
	_, path := w.locate(b, r)
	outermost := reference{of: r.of, path: r.path[:len(r.path)-len(path)+1]}
	text, isQualified := w.spell(b, &outermost)
	if !isQualified {
		return ""
	}
	for _, c := range b.carried {
		if c[0] == text {
			return c[1]
		}
	}
	w.carried++
	b.carried = append(b.carried, [2]string{text, column + "__" + strconv.Itoa(w.carried)})
	return b.carried[len(b.carried)-1][1]
}

// sql returns the text of a column in a block.
func (w *writer) sql(b *block, c *Column) string {
	w.budget.Write(c.size)
	return c.sql(func(r *reference) string {
		if r.isScalar {
			return w.subquery(r)
		}
		text, _ := w.spell(b, r)
		return text
	})
}

// subquery returns the SQL of a [Scalar].
func (w *writer) subquery(r *reference) string {
	var table string
	if w.isFinished {
		query := Select(r.of, w.known, w.budget)
		table, w.declarations = "("+query.SQL+") AS collected", append(w.declarations, query.Declarations...)
	} else {
		table = w.read(r.of).sources[0].table
	}
	return "(SELECT collected(" + Quote(r.path[0]) + ") FROM " + table + ")"
}

// item returns a column with its name, on a line of its own.
func (w *writer) item(b *block, line int, c *Column) string {
	text, names := w.sql(b, c), c.Names()
	switch {
	case c.IsStar():
		if s, path := w.locate(b, c.ref); len(path) == 1 && (s == nil || len(b.sources) == 1) {
			text = starMark
		}
	case c.isUnnamedGenerator():
	case len(names) > 1:
		text += " AS (" + quoteAll(names, ", ") + ")"
	case c.ref == nil || text != Quote(names[0]) && !strings.HasSuffix(text, "."+Quote(names[0])):
		text += " AS " + Quote(names[0])
	}
	return onLine(line, text)
}

// starMark is an item for the columns of all sources. What these carry is not known until the whole query is.
const starMark = "\x06"

// star returns the SQL for the columns of the sources.
func (b *block) star() string {
	without := func(star string, names []string) string {
		if names != nil {
			star += " EXCEPT (" + quoteAll(names, ", ") + ")"
		}
		return star
	}
	except := slices.Clone(b.except)
	for _, s := range b.sources {
		for i := 0; s.block != nil && i < len(s.block.carried); i++ {
			except = append(except, s.block.carried[i][1])
		}
	}
	if slices.ContainsFunc(b.sources, func(s *source) bool { return s.except != nil }) {
		var stars []string
		for _, s := range b.sources {
			if !isSemi(s.join) {
				stars = append(stars, without(Quote(s.alias)+".*", slices.Concat(s.except, except)))
			}
		}
		return strings.Join(stars, ", ")
	}
	star := without("*", except)
	if b.replace != nil {
		star += " REPLACE (" + strings.Join(b.replace, ",") + ")"
	}
	if b.rename != nil {
		star += " RENAME (" + strings.Join(b.rename, ",") + ")"
	}
	return star
}

var leadingWith = regexp.MustCompile(`(?i)^(\s|\x04\d+\x05|--.*)*with\s`)

func (b *block) String() string {
	text := b.body()
	if len(b.views) == 0 {
		return text
	}
	if leadingWith.MatchString(text) {
		text = "SELECT * FROM (" + text + ")"
	}
	views := make([]string, len(b.views))
	for i, v := range b.views {
		views[i] = onLine(v.line, Quote(v.name)+" AS ("+v.String()+")")
	}
	return "WITH" + strings.Join(views, ",") + onLine(b.line, text)
}

func (b *block) body() string {
	if b.branches != nil {
		parts := make([]string, len(b.branches))
		for i, branch := range b.branches {
			parts[i] = branch.String()
		}
		return strings.Join(parts, onLine(b.line, b.operator+" "))
	}
	if b.text != "" {
		return b.text
	}
	var items []string
	if b.hasStar {
		items = append(items, " "+starMark)
	}
	items = append(items, b.items...)
	for _, c := range b.carried {
		items = append(items, onLine(b.line, c[0]+" AS "+Quote(c[1])))
	}
	text := "SELECT" + map[bool]string{true: " DISTINCT"}[b.distinct] + strings.ReplaceAll(strings.Join(items, ","), starMark, b.star())
	for _, s := range b.sources {
		text += cmp.Or(s.join, onLine(s.frame.line, "FROM")) + " " + s.table
		if len(b.sources) > 1 && Quote(s.alias) != s.table {
			text += " AS " + Quote(s.alias)
		}
		text += s.after
	}
	return text + strings.Join(b.where, "") + strings.Join(b.tail, "")
}
