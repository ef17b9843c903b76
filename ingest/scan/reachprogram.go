package scan

import (
	"iter"
	"regexp"
	"slices"
	"strings"
	"sync"

	"headwater/ingest"
	"headwater/ingest/internal/program"
	"headwater/internal/mention"
	"headwater/internal/problem"
)

// limitProgramProblems sets the reach of the problems of shell scripts and programs, where that is known.
func (s *scanner) limitProgramProblems() {
	files := map[string]jobFile{}
	for _, f := range s.files {
		find := func() mention.Set { return mention.Find(program.Code(f.path, f.text), mention.Program) }
		files[f.path] = jobFile{text: f.text, mentions: sync.OnceValue(find)}
	}
	for _, j := range s.jobs {
		f := files[j.File]
		f.jobs = append(f.jobs, j)
		files[j.File] = f
	}
	s.each("", len(s.jobs), func(i int) {
		j := s.jobs[i]
		for _, p := range j.problems {
			if j.reaches[p] == nil {
				j.limitByTraces(p, s.programs.TracesOf(p.Where).Reaches, files)
			}
			if j.reaches[p] == nil {
				j.limitByReason(p)
			}
			if j.reaches[p] == nil {
				j.limitOmitted(p, files[p.Where])
			}
			if j.reaches[p] == nil {
				j.limitMissingScript(p, files[p.Where].text)
			}
		}
		if j.hasOpenProblem() && !j.defined && (j.Type == shellKind || j.Type == sqlKind) {
			j.limitCommands(files[j.File].text)
		}
	})
}

// A jobFile is a file with the jobs that it defines. The zero value is a file that was not recognized.
type jobFile struct {
	text     string
	jobs     []*job
	mentions func() mention.Set
}

// limitByTraces sets the reach of a problem that the evaluation of a program has traced to some tables or files.
func (j *job) limitByTraces(p ingest.Problem, traced []program.Reach, files map[string]jobFile) {
	r, isTraced := reach{columnsOnly: true}, false
	for _, t := range traced {
		if t.Problem != p {
			continue
		}
		isTraced, r.columnsOnly = true, r.columnsOnly && t.ColumnsOnly
		for _, table := range t.Reads {
			r.reads = append(r.reads, nameOf(table))
		}
		for _, table := range t.Writes {
			r.writes = append(r.writes, nameOf(table))
		}
		for _, other := range files[t.File].jobs {
			r.addJob(other)
		}
		if f := files[t.File]; f.mentions != nil {
			r.mentioned.Add(f.mentions().Tables...)
		}
		if t.File == "" && t.Writes == nil {
			return
		}
	}
	if !isTraced || r.writes == nil {
		return
	}

	// Rows of unknown origin may come from any table that the program names.
	if f := files[p.Where]; !r.columnsOnly && f.mentions != nil {
		r.addReadsOf(f.mentions())
	}
	j.limit(p, r)
}

// limitCommands sets the reach of the commands and statements that were left out of a script. They can't change the
// SQL that was analyzed, so it has the transfers of the script and what the rest of its text mentions.
func (j *job) limitCommands(text string) {
	var open []ingest.Problem
	for _, p := range j.problems {
		isOfSQL := slices.ContainsFunc(j.scripts, func(c *script) bool { return slices.Contains(c.problems, p) })
		switch {
		case j.reaches[p] != nil:
		case p.Unread || p.Line == 0 || p.Where != j.File || isOfSQL:
			return
		case j.Type == sqlKind && !p.Detail.HasCode(problem.DynamicName):
			return
		default:
			open = append(open, p)
		}
	}
	if len(j.scripts) == 0 {
		return
	}

	var r reach
	r.addSteps(j.steps...)
	lines := strings.Split(text, "\n")
	for line := range analyzedLines(j.File, j.scripts, len(lines)) {
		if slices.ContainsFunc(open, func(p ingest.Problem) bool { return p.Line == line }) {
			return
		}
		lines[line-1] = ""
	}
	rest := strings.Join(lines, "\n")
	found := mention.Find(rest, mention.BrokenSQL)
	if !slices.ContainsFunc(open, func(p ingest.Problem) bool { return !p.Detail.Code().Has(problem.SoundText) }) {
		found = mention.Find(rest, mention.Script)
	}
	if found.Unnamed&mention.Writes != 0 || temporaryTable.MatchString(text) {
		return
	}
	r.mentioned.Unnamed, r.mentioned.UnnamedLine = found.Unnamed, found.UnnamedLine
	r.mentioned.Add(found.Tables...)
	for _, p := range open {
		if isMissingSQL(p) {
			r.mentioned.Add(mention.OfPath(p.Detail.Arg(0).String())...)
		}
	}
	r.shared = open
	j.limit(open[0], r)
	for _, p := range open[1:] {
		j.reaches[p] = []reach{}
	}
}

// temporaryTable matches SQL that makes a table which later statements may read without leaving its name in the graph.
var temporaryTable = regexp.MustCompile(`(?i)\b(temp|temporary|volatile)\s+(table|view)\b|\binto\s+[#@]`)

// analyzedLines yields the numbers of the lines of a file that have SQL of some scripts, each with that SQL.
func analyzedLines(file string, scripts []*script, last int) iter.Seq2[int, string] {
	return func(yield func(int, string) bool) {
		for _, c := range scripts {
			offset, lineOf := 0, c.LineFinder()
			for text := range strings.Lines(c.SQL) {
				line := lineOf(offset)
				offset += len(text)
				hasSQL := c.File == file && strings.Trim(text, " \t\n;") != ""
				if hasSQL && 0 < line && line <= last && !yield(line, text) {
					return
				}
			}
		}
	}
}

// withoutSQLComments removes the line comments of some scripts from the file that has their SQL in its strings.
func withoutSQLComments(file, text string, scripts []*script) string {
	lines := strings.Split(text, "\n")
	for line, sql := range analyzedLines(file, scripts, len(lines)) {
		if before, comment, ok := strings.Cut(sql, "--"); ok && strings.Count(before, "'")%2 == 0 {
			lines[line-1] = strings.Replace(lines[line-1], "--"+strings.TrimSuffix(comment, "\n"), "", 1)
		}
	}
	return strings.Join(lines, "\n")
}

// withoutSoundTasks returns the text and the tables of a file without those of its tasks that have no open problem.
func (a *account) withoutSoundTasks(file, text string) (string, []mention.Table) {
	isOfFile := func(p ingest.Problem) bool { return p.Unread || p.Line == 0 }
	if !IsProgram(file) || slices.ContainsFunc(a.problems, isOfFile) {
		return text, a.flows
	}
	troubled := account{used: map[mention.Word]mention.Use{}}
	lines := strings.Split(text, "\n")
	for _, j := range a.jobs {
		if !j.defined || j.hasOpenProblem() {
			troubled.addJob(j)
			continue
		}
		for line := range analyzedLines(file, j.scripts, len(lines)) {
			if slices.ContainsFunc(a.problems, func(p ingest.Problem) bool { return p.Line == line }) {
				return text, a.flows
			}
			lines[line-1] = sqlWords.ReplaceAllString(lines[line-1], "") // the quotes stay balanced
		}
	}
	return strings.Join(lines, "\n"), troubled.flows
}

// withoutDeclared empties the strings of a pipeline that are the bare name of a table which it declares. Such a name
// is in the schema of the pipeline, and means no namesake. It returns the flows with a read of each of these tables.
func withoutDeclared(declared []string, text string, flows []mention.Table) (string, []mention.Table) {
	isOwn := map[mention.Word]bool{}
	for _, t := range flows {
		isNamed := func(name string) bool { return mention.Hash(name) == t.Name }
		if t.Use&mention.Writes != 0 && slices.ContainsFunc(declared, isNamed) {
			t.Use, isOwn[t.Name] = mention.Reads, true
			flows = append(slices.Clip(flows), t)
		}
	}
	if len(isOwn) == 0 {
		return text, flows
	}
	return quotedWord.ReplaceAllStringFunc(text, func(literal string) string {
		if isOwn[mention.Hash(literal[1:len(literal)-1])] {
			return `""`
		}
		return literal
	}), flows
}

var quotedWord = regexp.MustCompile(`"\w+"|'\w+'`)

var sqlWords = regexp.MustCompile(`[\w.]+`)
