package pgsession

import (
	"cmp"
	"slices"
)

// Values are what a session has set. Those that are empty are as they were when it connected.
type Values struct {
	Path, Role, User string `json:",omitempty"`
}

// Settings are the values in force, and those that remain when the transaction commits.
type Settings struct {
	Values
	Lasting Values `json:",omitzero"`
}

// Apply carries out a command. Undoing commands is left to a [Transaction].
func (s *Settings) Apply(c Command) {
	if c.Verb == Commit || c.Verb == Rollback {
		s.Values = s.Lasting
	}
	s.apply(c)
	if !c.Local {
		s.Lasting.apply(c)
	}
}

func (v *Values) apply(c Command) {
	switch c.Verb {
	case SetPath, ResetAll: // RESET ALL leaves the role
		v.Path = c.Value
	case SetRole:
		v.Role = c.Value
	case SetUser:
		v.User, v.Role = c.Value, ""
	case DiscardAll:
		*v = Values{}
	}
}

// HasPath reports whether the session has set a search path that is known.
func (v Values) HasPath() bool { return v.Path != "" && v.Path != Hidden }

// Schemas returns those in which a session looks for tables, given the user and the path with which it has connected.
// Another role changes "$user", but does not bring its own path. If the user is not known, "$user" is left out.
func (v Values) Schemas(login string, initial []string) (schemas []string) {
	if v.HasPath() {
		initial = Split(v.Path)
	}
	for _, schema := range initial {
		if schema == "$user" {
			schema = cmp.Or(v.Role, v.User, login)
		}
		if schema != "" && schema != Hidden {
			schemas = append(schemas, schema)
		}
	}
	return schemas
}

// A Transaction has the earlier states of a session that a rollback restores. The zero value is not open.
type Transaction[T any] struct {
	// Before is the state at its beginning.
	Before     *T         `json:",omitempty"`
	Savepoints []saved[T] `json:",omitempty"`
	// Failed is set after an error. A COMMIT then rolls back.
	Failed bool `json:",omitempty"`
}

type saved[T any] struct {
	Name  string
	State T
}

// maxSavepoints is how many are kept. Some clients set one before each statement, and release none.
const maxSavepoints = 16

// Fail records that a statement has failed.
func (t *Transaction[T]) Fail() { t.Failed = t.Before != nil }

// Control saves or restores a state as a command demands. clone returns a copy that shares nothing that may change.
// The caller begins the next transaction of a chain.
func (t *Transaction[T]) Control(c Command, state *T, clone func(T) T) {
	switch c.Verb {
	case Begin:
		if t.Failed { // its end was not seen
			*state = *t.Before
		}
		*t = Transaction[T]{Before: new(clone(*state))}
	case Commit, Rollback:
		if t.Before != nil && (t.Failed || c.Verb == Rollback) {
			*state = *t.Before
		}
		*t = Transaction[T]{}
	case Savepoint:
		if len(t.Savepoints) == maxSavepoints {
			t.Savepoints = slices.Delete(t.Savepoints, maxSavepoints/2, maxSavepoints/2+1)
		}
		t.Savepoints = append(t.Savepoints, saved[T]{c.Value, clone(*state)})
	case Release, RollbackTo:
		t.Failed = false
		for i, point := range slices.Backward(t.Savepoints) {
			if point.Name != c.Value {
				continue
			}
			t.Savepoints = t.Savepoints[:i]
			if c.Verb == RollbackTo {
				*state, t.Savepoints = clone(point.State), append(t.Savepoints, point)
			}
			return
		}
	}
}

// A Session has settings with their transaction. Drivers and tools begin transactions unseen, so SET LOCAL also counts
// without a BEGIN.
type Session struct {
	Settings
	Transaction[Settings]
	// outer is the session that defines the current routine.
	outer *Session
	// isUncommitted is set if the path was changed without a BEGIN, and mayBeUndone if a rollback has followed.
	isUncommitted, mayBeUndone bool
}

// Doubt returns why the search path is uncertain, or an empty string.
func (s *Session) Doubt() string {
	switch {
	case s.Path == Hidden:
		return "a computed search path"
	case s.mayBeUndone && s.Path != "":
		return "a rollback that may undo SET search_path"
	}
	return ""
}

// noteUnseenTransaction tracks whether a transaction that a driver may have begun undoes a change of the path.
func (s *Session) noteUnseenTransaction(c Command) {
	switch c.Verb {
	case SetPath, ResetAll, DiscardAll:
		if !c.Local {
			s.isUncommitted, s.mayBeUndone = s.Before == nil, false
		}
	case Begin, Commit:
		s.isUncommitted = false
	case Rollback:
		s.mayBeUndone = s.mayBeUndone || s.isUncommitted
	case RollbackTo:
		s.mayBeUndone = s.mayBeUndone || len(s.Savepoints) == 0
	}
}

// Run carries out a command that has succeeded.
func (s *Session) Run(c Command) {
	switch c.Verb {
	case enterRoutine:
		*s = Session{Settings: s.Settings, outer: new(*s)}
	case leaveRoutine:
		*s = *s.outer
	default:
		s.noteUnseenTransaction(c)
		s.Control(c, &s.Settings, func(s Settings) Settings { return s })
		s.Apply(c)
		if c.Chain {
			s.Run(Command{Verb: Begin})
		}
	}
}
