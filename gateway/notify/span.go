package notify

import (
	"cmp"
	"slices"
	"strings"

	"headwater/graph"
)

// A span is what the ledger keeps of a fact. Times are in nanoseconds since 1970.
//
// Two spans are the same fact if they share a subject and overlap. Beginnings cannot be compared, since they move: old
// runs expire, and learnt due times change with every run.
type span struct {
	// Subject is a digest of the event, the detail and one name of the node. Aliases has those for its other names,
	// separated by spaces; see triage.Names.
	Subject string `json:"s"`
	Aliases string `json:"a,omitempty"`
	Since   int64  `json:"b"`
	Until   int64  `json:"e,omitempty"`
}

func (f *Fact) span() span {
	var aliases []string
	for _, alias := range f.allNames().StoredAliases() {
		aliases = append(aliases, f.subject(alias))
	}
	s := span{Subject: f.subject(f.Node), Aliases: strings.Join(aliases, " "), Since: f.Since.UnixNano()}
	if !f.Until.IsZero() {
		s.Until = f.Until.UnixNano()
	}
	return s
}

// subject returns the subject that a fact would have if its node had another name.
func (f *Fact) subject(name graph.Name) string {
	detail := strings.Replace(f.Detail, f.Node.ID().String(), name.ID().String(), 1) // that of a deadline has the ID
	return digest(f.Event, name.ID(), detail)[:16]
}

func (s span) subjects() []string { return append([]string{s.Subject}, strings.Fields(s.Aliases)...) }

// has reports whether a subject is among those of the span. All subjects have the same length.
func (s span) has(subject string) bool {
	return s.Subject == subject || strings.Contains(s.Aliases, subject)
}

func (s span) isOpen() bool { return s.Until == 0 }

func (s span) same(o span) bool {
	if !s.isOpen() && o.Since > s.Until {
		return false
	}
	if !o.isOpen() && s.Since > o.Until {
		return false
	}
	return o.has(s.Subject) || s.Aliases != "" && slices.ContainsFunc(s.subjects(), o.has)
}

// continued returns a stored span with the end and the names that its fact has among some that were found.
//
// It keeps its own subject while the fact has that. So if two failing jobs are merged and split again, each alert
// returns to its job.
func (s span) continued(found []span) (_ span, isFound bool) {
	found = slices.DeleteFunc(slices.Clone(found), func(o span) bool { return !s.same(o) })
	if len(found) == 0 {
		return s, false
	}
	hasSubject := func(o span) bool { return o.has(s.Subject) }
	if slices.ContainsFunc(found, hasSubject) {
		found = slices.DeleteFunc(found, func(o span) bool { return !hasSubject(o) })
	}

	// The earliest is the fact itself, and any other its recurrence.
	first := slices.MinFunc(found, func(a, b span) int { return cmp.Compare(a.Since, b.Since) })
	if !hasSubject(first) {
		s.Subject = first.Subject
	}
	aliases := slices.DeleteFunc(first.subjects(), func(subject string) bool { return subject == s.Subject })
	s.Aliases, s.Until = strings.Join(aliases, " "), first.Until
	return s, true
}

// A subjectIndex lists values under all subjects of their spans.
type subjectIndex[T comparable] map[string][]T

func (x subjectIndex[T]) add(s span, value T) {
	for _, subject := range s.subjects() {
		if !slices.Contains(x[subject], value) {
			x[subject] = append(x[subject], value)
		}
	}
}

// of returns the values that share a subject with a span, some perhaps twice.
func (x subjectIndex[T]) of(s span) (values []T) {
	for _, subject := range s.subjects() {
		values = append(values, x[subject]...)
	}
	return values
}
