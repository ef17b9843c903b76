package parser

// This file evaluates psql's \if. As in a shell script, every branch counts that could run, and a variable that these
// set differently is not known afterwards.

import (
	"maps"
	"regexp"
	"slices"
	"strings"
)

// A conditional is an \if that is open.
type conditional struct {
	// isSkipped is set while the current branch cannot run, and isDecided once no later one can.
	isSkipped, isDecided bool
	// before has the variables as they were at the first condition that is not known, and is nil if all are.
	// outcomes has them as each branch since then has left them.
	before   map[string]string
	outcomes []map[string]string
	// tested are the variables of which a condition asks whether they are set.
	tested []string
}

// skips reports whether the current branch cannot run.
func (s *session) skips() bool { return len(s.branches) > 0 && s.branches[len(s.branches)-1].isSkipped }

// mayNotRun reports whether the current branch depends on a condition that is not known.
func (s *session) mayNotRun() bool {
	return slices.ContainsFunc(s.branches, func(c *conditional) bool { return c.before != nil })
}

// branch carries out a command if it belongs to a conditional, and reports whether it does.
func (s *session) branch(command, condition string) bool {
	switch {
	case command == `\if`:
		s.branches = append(s.branches, &conditional{isDecided: s.skips(), isSkipped: true})
	case command == `\else`:
		condition = "true"
	case command != `\elif` && command != `\endif`:
		return false
	}
	if len(s.branches) == 0 {
		return true
	}

	// The previous branch ends.
	c := s.branches[len(s.branches)-1]
	if c.before != nil && !c.isSkipped {
		c.outcomes = append(c.outcomes, s.copyOfVariables())
		clear(s.variables)
		maps.Copy(s.variables, c.before)
	}
	if command == `\endif` {
		s.branches = s.branches[:len(s.branches)-1]
		c.merge(s.variables)
		return true
	}

	// The next one begins.
	holds, isKnown := s.evaluate(c, condition)
	c.isSkipped = c.isDecided || isKnown && !holds
	if !c.isDecided && !isKnown && c.before == nil {
		c.before = s.copyOfVariables()
	}
	c.isDecided = c.isDecided || holds
	return true
}

func (s *session) copyOfVariables() map[string]string {
	const perVariable = 64 // bytes in a map
	s.result.budget.Write(perVariable * len(s.variables))
	return overlay(s.variables, nil)
}

// definedTest matches the condition that a variable is set.
var definedTest = regexp.MustCompile(`^:\{\?(\w+)\}$`)

// evaluate returns the value of a condition in which the variables have been replaced.
func (s *session) evaluate(c *conditional, condition string) (holds, isKnown bool) {
	if m := definedTest.FindStringSubmatch(condition); m != nil { // another caller may pass the variable
		_, isSet := s.variables[m[1]]
		c.tested = append(c.tested, m[1])
		return isSet, isSet
	}
	word := strings.ToLower(condition)
	abbreviates := func(whole string) bool { return word != "" && strings.HasPrefix(whole, word) }
	holds = slices.ContainsFunc([]string{"true", "yes", "on", "1"}, abbreviates)
	fails := slices.ContainsFunc([]string{"false", "no", "off", "0"}, abbreviates)
	return holds && !fails, holds != fails
}

// merge leaves in some variables the values on which all outcomes agree. A value for one that was not set is its
// default.
func (c *conditional) merge(variables map[string]string) {
	if c.before == nil {
		return
	}
	if !c.isDecided {
		c.outcomes = append(c.outcomes, c.before)
	}
	clear(variables)
	for _, outcome := range c.outcomes {
		maps.Copy(variables, outcome)
	}
	maps.DeleteFunc(variables, func(name, value string) bool {
		return slices.ContainsFunc(c.outcomes, func(outcome map[string]string) bool {
			if other, isSet := outcome[name]; isSet {
				return other != value
			}
			return !slices.Contains(c.tested, name)
		})
	})
}

var columnWord = regexp.MustCompile(`\w+`)

// forgetFetched removes the variables that \gset may set from the columns of the last query.
func (s *session) forgetFetched(prefix string) {
	for _, word := range columnWord.FindAllString(s.last, -1) {
		delete(s.variables, prefix+word)
		delete(s.variables, prefix+strings.ToLower(word))
	}
}
