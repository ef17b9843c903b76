package sql

import (
	"strings"

	"headwater/ingest/sql/syntax"
)

// A Session analyzes a sequence of scripts that share temporary tables, such as the entries of a
// query log. Scripts may be added in any order: a temporary table may be read before the script
// that fills it is added. A Session is not safe for concurrent use, and its Analyses must not be
// read while one of its methods runs.
type Session struct {
	options Options
	r       *resolver
}

// NewSession returns a Session for scripts with one dialect and one catalog.
func NewSession(o Options) *Session {
	return &Session{options: o, r: newResolver(newAnalysis(parse("", o.Dialect)), o)}
}

// Add analyzes a script whose current catalog and database are d. The Flows of the result take only
// this script into account. Use Session.Flows for those of the whole session.
func (s *Session) Add(text string, d Defaults) *Analysis {
	a := newAnalysis(parse(text, s.options.Dialect))
	o := s.options
	o.Defaults = d
	s.r.startScript(a, o)
	before := s.r.events
	s.r.events = nil
	s.r.resolveScript(o)
	s.r.events = append(before, s.r.events...)
	return a
}

// Temporary marks a table as temporary, so that Flows contracts it.
func (s *Session) Temporary(table ...string) {
	id := s.r.internTable(table, nil, BaseTable)
	s.r.tables[id].Temporary = true
}

// Rename records that a table was renamed outside of the scripts.
func (s *Session) Rename(from, to []string) { s.recordMove(eventRename, from, to) }

// Swap records that two tables exchanged their names outside of the scripts.
func (s *Session) Swap(a, b []string) { s.recordMove(eventSwap, a, b) }

// recordMove adds an event with two tables.
func (s *Session) recordMove(verb eventVerb, from, to []string) {
	e := event{verb: verb, table: s.r.internTable(from, nil, BaseTable), to: s.r.internTable(to, nil, BaseTable)}
	s.r.events = append(s.r.events, e)
}

// Flows returns the writes of all scripts, with temporary tables contracted. The rows of a renamed
// table flow to the new name, and those of swapped tables to each other, as targets with the Mode
// RENAME and SWAP.
func (s *Session) Flows() []*Target {
	r := s.r
	transient := make(map[int32]bool)
	for i, t := range r.tables {
		r.infos[i].contents, r.infos[i].tenures = nil, nil
		if t != nil && t.Temporary {
			transient[int32(i)] = true
		}
	}
	var targets []*Target
	for _, e := range r.events {
		switch e.verb {
		case eventWrite:
			if e.target.Table.Kind != QueryTable {
				targets = append(targets, e.target)
			}
		case eventRename:
			targets = append(targets, r.moveTarget("RENAME", e.table, e.to))
		case eventSwap:
			targets = append(targets, r.moveTarget("SWAP", e.table, e.to), r.moveTarget("SWAP", e.to, e.table))
		}
	}
	// Each round may fill temporary tables from those filled before. In the worst order, a chain of
	// n tables needs n rounds.
	for range len(transient) + 1 {
		if !s.fillTemporary(targets, transient) {
			break
		}
	}
	var flows []*Target
	r.nestedFields = 0
	for _, t := range targets {
		if !transient[t.Table.id] {
			flows = append(flows, r.contractTarget(t, viewpoint{}))
		}
	}
	return flows
}

// fillTemporary adds the contents that targets write to temporary tables, and reports whether there
// were new ones.
func (s *Session) fillTemporary(targets []*Target, transient map[int32]bool) bool {
	grown := false
	s.r.nestedFields = 0 // each round follows the same fields again
	for _, t := range targets {
		if !transient[t.Table.id] {
			continue
		}
		f := *s.r.contractTarget(t, viewpoint{})
		f.Mode = "INSERT"
		before := s.r.infos[t.Table.id].contents.size()
		s.r.addContents(&f)
		grown = grown || s.r.infos[t.Table.id].contents.size() != before
	}
	return grown
}

// size returns a number that grows whenever something is added. It is -1 if c is nil.
func (c *tableContents) size() int {
	if c == nil {
		return -1
	}
	n := len(c.inputs) + len(c.deps)
	for _, s := range c.sets {
		n += 1 + len(s)
	}
	return n
}

// moveTarget returns a target that copies the rows of one table to another, column by column if the
// columns are known.
func (r *resolver) moveTarget(mode string, from, to int32) *Target {
	t := &Target{Table: r.tables[to], Mode: mode, Inputs: []*Table{r.tables[from]}}
	names := r.loadSchema(to).names
	if len(names) == 0 {
		names = r.loadSchema(from).names
	}
	if len(names) == 0 {
		names = []string{"*"}
	}
	for _, n := range names {
		c := r.newColumn(column{deps: r.identityDep(r.internColumn(from, n)), node: -1})
		t.columns = append(t.columns, c)
		t.Outputs = append(t.Outputs, Output{Name: n, Star: n == "*", Sources: r.sourcesOf(r.columns[c].deps)})
	}
	return t
}

// parse parses a script in a dialect, or in a guessed one if dialect is "", "auto" or not known.
// The second result says how the dialect was chosen.
func parse(text, dialect string) (*syntax.Script, string) {
	var d *syntax.Dialect
	why := ""
	if dialect != "" && !strings.EqualFold(dialect, "auto") {
		if d = syntax.Lookup(dialect); d != nil {
			return syntax.Parse(text, d), "asked for"
		}
		why = "the dialect " + dialect + " is not known; "
	}
	d, reason := syntax.Guess(text)
	return syntax.Parse(text, d), why + reason
}
