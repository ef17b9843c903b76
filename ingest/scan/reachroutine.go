package scan

import (
	"maps"
	"regexp"
	"slices"
	"sort"
	"strings"

	"headwater/ingest/sql"
	"headwater/ingest/sql/syntax"
	"headwater/internal/mention"
)

// A section is one of the outermost statements of a file of SQL.
type section struct {
	syntax.Span
	// first and last are its lines in the file.
	first, last int
	// routine is the name of the function or procedure that it defines, or 0.
	routine mention.Word
	// words has its words, and the names of the tables that it reads and writes.
	words map[mention.Word]bool
}

// identifier matches an unquoted name in SQL.
var identifier = regexp.MustCompile(`[\pL\w#@]+`)

// A routineLayout is how the statements of a script with routines can pass rows to each other.
type routineLayout struct {
	text string
	// sections have no lines, and only the names of tables as their words.
	sections []section
	// isTransient has the tables that are temporary, dropped or renamed. They pass rows on without being in the graph.
	isTransient map[mention.Word]bool
}

// routineOf returns the name of the function or procedure that a statement defines, or 0.
func routineOf(statement *syntax.Statement, text string) mention.Word {
	switch body := statement.Body.(type) {
	case *syntax.CreateFunction:
		return mention.Named(body.Name.In(text), 0).Name
	case *syntax.Block:
		if body.Kind == "FUNCTION" || body.Kind == "PROCEDURE" {
			return mention.Named(body.Name.In(text), 0).Name
		}
	}
	return 0
}

// layoutOf returns that of a script, or nil if it defines no routine.
func layoutOf(a *sql.Analysis) *routineLayout {
	isRoutine := func(statement *syntax.Statement) bool { return routineOf(statement, a.Text) != 0 }
	if a.Script == nil || !slices.ContainsFunc(a.Script.Statements, isRoutine) {
		return nil
	}
	l := &routineLayout{text: a.Text, isTransient: map[mention.Word]bool{}}
	for _, statement := range a.Script.Statements {
		x := section{Span: statement.Span, routine: routineOf(statement, a.Text), words: map[mention.Word]bool{}}
		l.sections = append(l.sections, x)
	}
	for _, t := range a.Targets {
		i := sort.Search(len(l.sections), func(i int) bool { return l.sections[i].End > t.Statement.Start })
		for _, table := range append([]*sql.Table{t.Table}, t.Inputs...) {
			if i < len(l.sections) {
				l.sections[i].words[mention.Named(table.String(), 0).Name] = true
			}
		}
	}
	for _, t := range slices.Concat(a.Tables, a.Declared, a.Outputs) {
		if t.Temporary {
			l.isTransient[mention.Named(t.String(), 0).Name] = true
		}
	}
	for _, change := range a.Changes {
		if change.Table != nil && (change.Verb == "DROP" || change.To != nil) {
			l.isTransient[mention.Named(change.Table.String(), 0).Name] = true
		}
	}
	return l
}

// sections returns those of a script with a layout, in order, with their lines and all their words.
func (c *script) sections() (sections []*section) {
	lineOf := c.LineFinder()
	for _, x := range c.layout.sections {
		x.first, x.last = lineOf(int(x.Start)), lineOf(int(max(x.Start, x.End-1)))
		x.words = maps.Clone(x.words)
		for _, word := range identifier.FindAllString(x.In(c.layout.text), -1) {
			x.words[mention.Hash(word)] = true
		}
		sections = append(sections, &x)
	}
	return sections
}

// flowsOfOpenRoutines returns the flows of a file of SQL that its unfollowed SQL can change. If all of that is in
// routines, these are their own, and those of the statements that call them or share a transient table with them.
// Otherwise they are all flows of the file.
func (s *scanner) flowsOfOpenRoutines(file, text string, a *account) []mention.Table {
	if a.isModel || len(a.scripts) != 1 || len(a.scripts[0].Outputs)+len(a.scripts[0].problems) > 0 {
		return a.flows
	}
	layout := a.scripts[0].layout
	if layout == nil {
		return a.flows
	}
	sections := a.scripts[0].sections()
	open, ok := s.openRoutines(file, text, a, sections)
	if !ok {
		return a.flows
	}

	// Rows pass on through calls and transient tables.
	users := map[mention.Word][]*section{}
	for _, x := range sections {
		for word := range x.words {
			users[word] = append(users[word], x)
		}
	}
	visited, isReached := map[*section]bool{}, map[mention.Word]bool{}
	for ; len(open) > 0; open = open[1:] {
		x := open[0]
		if visited[x] {
			continue
		}
		visited[x] = true
		if x.routine == 0 && sharedState.MatchString(x.In(layout.text)) {
			return a.flows
		}
		for word := range x.words {
			isReached[word] = true
			if word == x.routine || layout.isTransient[word] {
				open, users[word] = append(open, users[word]...), nil
			}
		}
	}
	return slices.DeleteFunc(slices.Clone(a.flows), func(t mention.Table) bool { return !isReached[t.Name] })
}

// openRoutines returns the routines of a file that have unfollowed SQL. It returns false if some of that is elsewhere.
func (s *scanner) openRoutines(file, text string, a *account, sections []*section) (open []*section, ok bool) {
	var openLines []int
	for _, rest := range s.remainders[file] {
		openLines = append(openLines, rest.openLines...)
	}
	hasLeftOver := func(lines []string) bool {
		found := s.unreplaced(file, strings.Join(lines, "\n"))
		return found.Unnamed != 0 || len(slices.DeleteFunc(found.Tables, a.explains)) > 0
	}
	lines := strings.Split(s.withoutFollowed(file, text), "\n")
	for i, x := range sections {
		sharesFirst := i > 0 && sections[i-1].last >= x.first
		sharesLast := i+1 < len(sections) && sections[i+1].first <= x.last
		isInText := 1 <= x.first && x.first <= x.last && x.last <= len(lines)
		hasOwnLines := isInText && !sharesFirst && !sharesLast
		if x.routine == 0 || !hasOwnLines {
			continue
		}
		own, before := lines[x.first-1:x.last], len(openLines)
		openLines = slices.DeleteFunc(openLines, func(line int) bool { return x.first <= line && line <= x.last })
		if len(openLines) < before || hasLeftOver(own) {
			open = append(open, x)
		}
		clear(own)
	}
	return open, open != nil && len(openLines) == 0 && !hasLeftOver(lines)
}
