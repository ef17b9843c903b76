package task

import (
	"cmp"
	"slices"
	"strings"

	"headwater/ingest"
	"headwater/ingest/internal/namescope"
	"headwater/ingest/internal/rules"
	"headwater/ingest/sql/syntax"
)

// A Step is one thing that a task does: it runs SQL, or it moves data from Inputs to Outputs.
type Step struct {
	// File has the text of the step, and Type is its type. They differ from those of the task if that runs another file.
	File, Type string

	SQL, Dialect string
	Database     Database
	// Lines has the line of File for each line of SQL. If it is nil, they are the same.
	Lines []int

	Inputs, Outputs []Dataset
}

// Line returns the line of File for an offset in SQL.
func (s *Step) Line(offset int) int {
	return s.fileLine(strings.Count(s.SQL[:min(offset, len(s.SQL))], "\n"))
}

// LineFinder returns Line for many offsets: it reads the SQL only once.
func (s *Step) LineFinder() func(offset int) int {
	var breaks []int
	for i := range len(s.SQL) {
		if s.SQL[i] == '\n' {
			breaks = append(breaks, i)
		}
	}
	return func(offset int) int {
		i, _ := slices.BinarySearch(breaks, offset)
		return s.fileLine(i)
	}
}

// fileLine returns the line of File for the index of a line of SQL.
func (s *Step) fileLine(i int) int {
	if len(s.Lines) == 0 {
		return i + 1
	}
	return s.Lines[min(i, len(s.Lines)-1)]
}

// Prepend puts statements before the SQL. They count as its first line.
func (s *Step) Prepend(statements string) {
	lines := s.allLines()
	s.Lines = append(slices.Repeat(lines[:1], strings.Count(statements, "\n")+1), lines...)
	s.SQL = statements + "\n" + s.SQL
}

// Without returns the SQL with blanks for some statements. The others keep their offsets and lines.
func (s *Step) Without(statements []syntax.Span) string {
	text := []byte(s.SQL)
	for _, span := range statements {
		for i := span.Start; i < span.End; i++ {
			if text[i] != '\n' {
				text[i] = ' '
			}
		}
	}
	return string(text)
}

// A Parsed is what a parser has found in the text of a task.
type Parsed struct {
	Steps []Step
	// Tasks are those that the text defines, as the flow of a scheduler does. They have not been parsed.
	Tasks []Task
	// Definitions has what the text itself says about those of them that a program defines, by their IDs.
	Definitions map[string]Definition
	// Calls are the other files that the task runs, directly or not.
	Calls []Call
	// Passed has the variables that each call sets.
	Passed   []map[string]string
	Problems []ingest.Problem
	// Unexplained are the calls of functions, operators and commands that may do more than is known.
	Unexplained []rules.Call
	// Omissions has an entry for each place where a name that is not known has caused one of the problems.
	Omissions []Omission
	Lookups   Lookups
	// Schemas, unless nil, has the columns for the SQL of the steps.
	Schemas Schemas
}

// Schemas know the columns of data stores.
type Schemas interface {
	// Columns returns the outermost columns of a data store in order, or nil if they are not known. Those of a table's
	// location are the columns in its files.
	Columns(Ref) []string
}

// An Omission is a statement that was left out, or changed, because a name in it is not known.
type Omission struct {
	Problem ingest.Problem
	// Reads and Writes are the names of its tables and files, which may have variables in them. Writes is nil if it is
	// not known what the problem can change.
	Reads, Writes []string
}

// A Definition is what a task does, as far as the program that defines it shows that. Line is where it is in the task's file, or 0.
type Definition struct {
	Parsed
	Line int
}

// A Call says that one file runs another.
type Call struct{ Caller, File string }

// Scripts joins the SQL of steps into one step for each database. SQL that another step includes is left out: scripts often run
// either one statement or all of them.
func Scripts(steps []Step) (scripts []Step) {
	var joined []*joinedScript
	for i := range steps {
		s := &steps[i]
		if strings.TrimSpace(s.SQL) == "" || isIncluded(steps, i) {
			continue
		}
		at := slices.IndexFunc(joined, func(j *joinedScript) bool { return j.sameDatabase(s) })
		if at < 0 {
			at, joined = len(joined), append(joined, &joinedScript{Step: *s})
		}
		joined[at].add(s)
	}
	for _, j := range joined {
		if j.text.Len() > len(j.SQL) {
			j.SQL, j.Lines = j.text.String(), j.lines
		}
		scripts = append(scripts, j.Step)
	}
	return scripts
}

func (s *Step) sameDatabase(o *Step) bool { return o.Database == s.Database && o.Dialect == s.Dialect }

// isIncluded reports whether an earlier step has all statements of step i, or a later one these and more.
func isIncluded(steps []Step, i int) bool {
	s := &steps[i]
	statements := strings.Trim(s.SQL, blanks)
	for j := range steps {
		o := &steps[j]
		if j != i && strings.Contains(o.SQL, statements) && s.sameDatabase(o) && s.hasStatements(o.SQL, s.SQL) &&
			(j < i || !s.hasStatements(s.SQL, o.SQL)) {
			return true
		}
	}
	return false
}

const blanks = "; \t\r\n"

// hasStatements reports whether a script contains all of another, up to the end of a statement, with the same meaning.
func (s *Step) hasStatements(script, part string) bool {
	before, after, found := strings.Cut(script, strings.Trim(part, blanks))
	after = strings.TrimSpace(after)
	isWhole := found && (after == "" || after[0] == ';')
	return isWhole && (!s.choosesSchema(before) || s.beginsWithChoice(part))
}

// choosesSchema reports whether SQL in the dialect of a step has USE, or a statement that does the same.
func (s *Step) choosesSchema(sql string) bool {
	return slices.ContainsFunc(namescope.OfScript(s.Dialect, sql), namescope.Effect.Chooses)
}

// beginsWithChoice reports whether such SQL does not depend on the schema that was current before it.
func (s *Step) beginsWithChoice(sql string) bool {
	effects := namescope.OfScript(s.Dialect, sql)
	return len(effects) > 0 && effects[0].Chooses() && !effects[0].Choice.IfCreated
}

// A joinedScript is the first step of a database, and collects the SQL of all its steps.
type joinedScript struct {
	Step
	text  strings.Builder
	lines []int
	// last is the SQL that was added last. hasUse is set if any has changed the schema.
	last   string
	hasUse bool
}

// add adds the SQL of a step that runs in a session of its own.
func (j *joinedScript) add(next *Step) {
	addLine := func(text string) {
		j.text.WriteString("\n" + text)
		j.lines = append(j.lines, j.lines[len(j.lines)-1])
	}
	if j.text.Len() > 0 {
		if last := strings.TrimSpace(j.last); !strings.HasSuffix(last, ";") || strings.Contains(last[strings.LastIndexByte(last, '\n')+1:], "--") {
			addLine(";")
		}
		j.hasUse = j.hasUse || j.choosesSchema(j.last)
		if j.hasUse && !j.beginsWithChoice(next.SQL) {
			addLine("USE " + cmp.Or(j.Database.Schema, "default") + ";")
		}
		j.text.WriteByte('\n')
	}
	j.text.WriteString(next.SQL)
	j.last, j.lines = next.SQL, append(j.lines, next.allLines()...)
}

// allLines returns a new list with the line of File for each line of SQL.
func (s *Step) allLines() []int {
	lines := make([]int, strings.Count(s.SQL, "\n")+1)
	for i := range lines {
		lines[i] = s.fileLine(i)
	}
	return lines
}
