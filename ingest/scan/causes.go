package scan

import (
	"math"
	"slices"
	"strings"

	"headwater/ingest"
	"headwater/ingest/redact"
	"headwater/ingest/sql"
	"headwater/internal/mention"
)

// maxCauses is the number of a file's problems that are compared with its tables.
const maxCauses = 100

// A tableUse is the reading or the writing of a table.
type tableUse struct {
	name mention.Word
	use  mention.Use
}

// causes assigns each use of a table in a file to one of its problems: to one that names the table, or else to the one that is nearest
// to the statements with that use. It leaves out the first problem, which is the reason of u.
func (s *scanner) causes(u *ingest.Unread, problems []ingest.Problem, scripts []*script) []ingest.Cause {
	if len(problems) < 2 {
		return nil
	}
	problems = problems[:min(len(problems), maxCauses)]
	causes, named := make([]ingest.Cause, len(problems)), make([][]mention.Table, len(problems))
	for i, p := range problems {
		causes[i] = ingest.Cause{Line: p.Line}.Because(p.Why().Edit(redact.Text))
		for word := range strings.FieldsSeq(p.Why().Quoted()) {
			if word = strings.TrimRight(word, ",:"); strings.ContainsAny(word, "._/") { // other words may be English
				named[i] = append(named[i], mention.Named(word, 0))
			}
		}
	}

	lines := s.linesOfUses(u.Where, scripts)
	for _, t := range u.Mentions.Tables {
		for _, use := range []mention.Use{mention.Reads, mention.Writes} {
			if t.Use&use == 0 {
				continue
			}
			places := lines[tableUse{t.Name, use}]
			if places == nil && t.Line > 0 {
				places = []int{int(t.Line)}
			}
			best := slices.IndexFunc(named, func(tables []mention.Table) bool { return slices.ContainsFunc(tables, t.Matches) })
			if best < 0 {
				best = nearestProblem(problems, places)
			}
			if one := (mention.Table{Name: t.Name, Schema: t.Schema, Use: use}); !slices.Contains(causes[best].Tables, one) {
				causes[best].Tables = append(causes[best].Tables, one)
			}
		}
	}
	return slices.DeleteFunc(causes[1:], func(c ingest.Cause) bool { return c.Tables == nil })
}

// nearestProblem returns the position of the first problem that is nearest to one of some sorted lines, or 0 if there are none.
func nearestProblem(problems []ingest.Problem, lines []int) (nearest int) {
	least := math.MaxInt
	for i, p := range problems {
		after, _ := slices.BinarySearch(lines, p.Line)
		for _, line := range lines[max(0, after-1):min(len(lines), after+1)] {
			if distance := max(line-p.Line, p.Line-line); p.Line > 0 && distance < least {
				nearest, least = i, distance
			}
		}
	}
	return nearest
}

// linesOfUses returns the sorted lines of a file that are a part of a statement with each use. Those of a DataFrame are all that compute it.
func (s *scanner) linesOfUses(file string, scripts []*script) map[tableUse][]int {
	lines := map[tableUse][]int{}
	for _, c := range scripts {
		if c.File != file {
			continue
		}
		a, names, _ := analyzeStep(&c.Step, s.name, nil)
		lineOf := c.LineFinder()
		for _, target := range a.Targets {
			offset := int(target.Statement.Start)
			var own []int
			for text := range strings.Lines(target.Statement.In(a.Text)) {
				own, offset = append(own, lineOf(offset)), offset+len(text)
			}
			add := func(t *sql.Table, use mention.Use) {
				if n, ok := names.DataStore(t); ok {
					key := tableUse{mention.Named(n.Name, use).Name, use}
					lines[key] = append(lines[key], own...)
				}
			}
			add(target.Table, mention.Writes)
			for _, in := range target.Inputs {
				add(in, mention.Reads)
			}
		}
	}
	for _, list := range lines {
		slices.Sort(list)
	}
	return lines
}
