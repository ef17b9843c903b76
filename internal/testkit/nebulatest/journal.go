package nebulatest

import (
	"fmt"
	"slices"

	"github.com/vesoft-inc/nebula-go/v3/nebula"
)

// A Change is a statement that has changed a schema or records.
type Change struct {
	// Space is the space that the session used.
	Space string
	Text  []byte
	// Parameters are strings, which are all that headwater writes with.
	Parameters map[string][]byte
}

// Journal returns the changes that have succeeded, in their order, if Options.KeepJournal is set. Replay makes them again.
func (s *Server) Journal() []Change {
	s.mu.Lock()
	defer s.mu.Unlock()
	return slices.Clone(s.journal)
}

// Replay makes the changes of another server's journal.
func (s *Server) Replay(journal []Change) error {
	for _, c := range journal {
		r := &execution{server: s, store: s.store, session: &session{server: s, god: true, space: c.Space}, params: map[string]*nebula.Value{}}
		for name, text := range c.Parameters {
			r.params[name] = &nebula.Value{SVal: append([]byte{}, text...)} // not nil, which is no value
		}
		plan, err := s.cache.parse(string(c.Text))
		if err == nil {
			_, err = r.runAll(plan.statements)
		}
		if err != nil {
			return fmt.Errorf("replay %.200q: %w", c.Text, err)
		}
	}
	return nil
}

// record adds a statement that has succeeded to the journal, unless it only reads.
func (s *Server) record(r *execution, plan *parsedStatement, text []byte) {
	if !s.opts.KeepJournal || !plan.writes && !slices.ContainsFunc(plan.statements, changesSchema) {
		return
	}
	c := Change{Space: r.session.currentSpace(), Text: text, Parameters: map[string][]byte{}}
	for name, v := range r.params {
		c.Parameters[name] = v.SVal
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	s.journal = append(s.journal, c)
}

func changesSchema(statement []clause) bool {
	switch statement[0].(type) {
	case *createSpaceClause, *createClause, *createIndexClause, *alterClause, *dropClause:
		return true
	}
	return false
}
