package scan

import (
	"cmp"
	"regexp"
	"slices"
	"strings"

	"headwater/graph"
	"headwater/ingest"
	"headwater/ingest/sql"
	"headwater/internal/mention"
)

// limitOmitted sets the reach of a problem that has kept some statements from being analyzed. That is their targets,
// and what the job makes of these. A target whose name is partly known may be any table that fits, among those which
// the job or its file names. If nothing is known of it, the problem has no limit.
func (j *job) limitOmitted(p ingest.Problem, f jobFile) {
	var r reach
	var patterns []namePattern
	knowsSources := true
	for _, o := range j.omissions {
		if o.Problem != p {
			continue
		}
		if o.Writes == nil || f.mentions == nil {
			return
		}
		before := len(patterns)
		for _, name := range o.Writes {
			if mention.CanName(name) {
				r.writes = append(r.writes, graph.Name{Name: name})
			} else if pattern, ok := patternOf(name); ok {
				patterns = append(patterns, pattern)
			} else {
				return
			}
		}
		for _, name := range o.Reads {
			r.reads, knowsSources = append(r.reads, graph.Name{Name: name}), knowsSources && mention.CanName(name)
		}
		knowsSources = knowsSources && len(patterns) > before // otherwise the unknown part may be a subquery
	}
	if r.writes == nil && patterns == nil {
		return
	}

	// The candidates for an unknown name are the tables that the job uses or its file mentions.
	var own reach
	own.addJob(j)
	for _, c := range j.scripts {
		own.reads = append(own.reads, c.tables...)
	}
	for _, n := range slices.Concat(own.reads, own.writes) {
		if slices.ContainsFunc(patterns, func(x namePattern) bool { return x.fits(n.Name) }) {
			r.writes = append(r.writes, n)
		}
		if !knowsSources {
			r.reads = append(r.reads, n)
		}
	}
	if !knowsSources {
		r.addReadsOf(f.mentions())
	}
	for _, pattern := range patterns {
		r.mentioned.Add(pattern.writesIn(f)...)
		r.mentioned.Unnamed, r.mentioned.UnnamedLine = r.mentioned.Unnamed|mention.Writes, int32(p.Line)
	}
	r.passOn(j.moves())
	j.limit(p, r)
}

// A namePattern is the name of a table with a variable in its last part.
type namePattern struct {
	// schema is 0 if it is not known. table matches the last parts that fit.
	schema mention.Word
	table  *regexp.Regexp
}

var nameVariable = regexp.MustCompile(`\$\{[^}]*\}`)

// patternOf returns false for a path, and for a name that any table may have.
func patternOf(name string) (namePattern, bool) {
	name = nameVariable.ReplaceAllString(name, "$$")
	last := unqualified(name)
	x := namePattern{schema: mention.Named(name, 0).Schema}
	fitsAny := x.schema == 0 && strings.Trim(last, "$_") == ""
	if fitsAny || !strings.Contains(last, "$") || strings.Contains(name, "/") {
		return x, false
	}
	var err error
	x.table, err = regexp.Compile("(?i)^" + strings.ReplaceAll(regexp.QuoteMeta(last), `\$`, ".*") + "$")
	return x, err == nil
}

// unqualified returns the last part of the name of a table, without its quotes.
func unqualified(name string) string {
	return strings.Trim(name[strings.LastIndexByte(name, '.')+1:], "\"`[]")
}

func (x namePattern) mayBeIn(schema mention.Word) bool {
	return x.schema == 0 || schema == 0 || schema == x.schema
}

// fits reports whether the pattern may be the name of a table.
func (x namePattern) fits(name string) bool {
	last := unqualified(name)
	return x.mayBeIn(mention.Named(name, 0).Schema) && (x.table.MatchString(last) || strings.Contains(last, "$"))
}

// writesIn returns a write of each table that a file mentions, and that fits.
func (x namePattern) writesIn(f jobFile) (tables []mention.Table) {
	fits := map[mention.Word]bool{}
	for _, word := range identifier.FindAllString(f.text, -1) {
		fits[mention.Hash(word)] = x.table.MatchString(word)
	}
	for _, t := range f.mentions().Tables {
		if isFit, isWord := fits[t.Name]; (isFit || !isWord) && x.mayBeIn(t.Schema) {
			t.Use, t.Schema = mention.Writes, cmp.Or(t.Schema, x.schema)
			tables = append(tables, t)
		}
	}
	return tables
}

// A move takes the rows of one table to another.
type move struct {
	from mention.Table
	to   graph.Name
}

// moves returns those of a job. Unlike its lineage, they have the tables that it drops or renames.
func (j *job) moves() (moves []move) {
	for _, step := range j.steps {
		for _, out := range step.Outputs {
			for _, in := range step.Inputs {
				moves = append(moves, move{mention.Named(in.Name, 0), nameOf(out.Ref)})
			}
		}
	}
	for _, c := range j.scripts {
		moves = append(moves, c.moves...)
	}
	return moves
}

// moves returns those of a script.
func (c analyzedScript) moves() (moves []move) {
	add := func(from, to *sql.Table) {
		if n, ok := c.names.DataStore(to); ok {
			moves = append(moves, move{mention.Named(from.String(), 0), n})
		}
	}
	for _, t := range slices.Concat(c.analysis.Targets, c.analysis.Flows) {
		for _, in := range t.Inputs {
			add(in, t.Table)
		}
	}
	for _, change := range c.analysis.Changes {
		if change.Table != nil && change.To != nil {
			add(change.Table, change.To)
		}
	}
	return moves
}

// passOn adds the tables that get rows from the written ones, directly or not.
func (r *reach) passOn(moves []move) {
	readers := map[mention.Word][]move{}
	for _, m := range moves {
		readers[m.from.Name] = append(readers[m.from.Name], m)
	}
	visited := map[graph.Name]bool{}
	for i := 0; i < len(r.writes); i++ {
		written := mention.Named(r.writes[i].Name, 0)
		for _, m := range readers[written.Name] {
			if !visited[m.to] && m.from.Matches(written) {
				visited[m.to], r.writes = true, append(r.writes, m.to)
			}
		}
	}
}
