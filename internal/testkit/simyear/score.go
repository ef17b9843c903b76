package simyear

import (
	"maps"
	"slices"
)

// A Score compares the flows of a server with the truth.
type Score struct {
	// Expected counts the true flows that at least two runs have reported, and Missing has those that it lacks.
	Expected int
	Missing  []Flow
	// Active counts the flows that it calls active, and Stale has those that are not true.
	Active int
	Stale  []Flow
}

// Add adds the score of another day.
func (s *Score) Add(o Score) {
	s.Expected, s.Missing = s.Expected+o.Expected, append(s.Missing, o.Missing...)
	s.Active, s.Stale = s.Active+o.Active, append(s.Stale, o.Stale...)
}

// Recall returns the share of the expected flows that are present.
func (s Score) Recall() float64 { return 1 - float64(len(s.Missing))/float64(max(s.Expected, 1)) }

// Precision returns the share of the active flows that are true.
func (s Score) Precision() float64 { return 1 - float64(len(s.Stale))/float64(max(s.Active, 1)) }

// Outputs returns, sorted, all tables that any run has written.
func (p *Platform) Outputs() []string {
	outputs := map[string]bool{}
	for f := range p.seen {
		outputs[f.To] = true
	}
	return slices.Sorted(maps.Keys(outputs))
}

// Score scores the flows that are present, each with whether it is active. A flow is true if a job has it as it is
// deployed. That of a pull request is true on the day of its build.
func (p *Platform) Score(present map[Flow]bool) (s Score) {
	truth := map[Flow]bool{}
	for _, f := range p.building {
		truth[f] = true
	}
	for _, j := range p.jobs {
		for _, f := range j.flows() {
			truth[f] = true
		}
	}

	for f := range truth {
		if p.seen[f] < 2 {
			continue
		}
		s.Expected++
		if _, ok := present[f]; !ok {
			s.Missing = append(s.Missing, f)
		}
	}
	for f, isActive := range present {
		if !isActive {
			continue
		}
		s.Active++
		if !truth[f] {
			s.Stale = append(s.Stale, f)
		}
	}
	return s
}
