package doubt

import (
	"cmp"

	"headwater/internal/accept"
	"headwater/internal/phrase"
	"headwater/internal/problem"
)

// A CauseKind is a kind of cause, as GraphQL's DoubtCauseKind names and explains it.
type CauseKind string

// CanBeAccepted reports whether a cause that a Survey lists can be accepted. A failing source must be fixed or removed.
func (k CauseKind) CanBeAccepted() bool { return k != causeKinds[FailingSource] }

// A Cause is what several doubts have in common, so that one remedy ends them all.
type Cause struct {
	ID              string
	Kind            CauseKind
	Summary, Remedy phrase.Phrase
}

func newCause(kind CauseKind, summary, remedy phrase.Phrase) Cause {
	return Cause{"c-" + accept.Hash(string(kind), summary.String()), kind, summary, remedy}
}

// causeKinds has the kind of cause for the kinds of doubts that have only one.
var causeKinds = map[Kind]CauseKind{
	Gap: "INCOMPLETE_ANSWER", Cut: "INCOMPLETE_ANSWER", Pending: "INCOMPLETE_ANSWER", Depth: "INCOMPLETE_ANSWER",
	NoRuns: "NOT_CONNECTED", NoLog: "NOT_CONNECTED", NoTags: "NOT_CONNECTED",
	Twin: "DUPLICATE", GuessedName: "GUESSED_NAME", FailingSource: "FAILING_SOURCE", Lapsed: "CHANGED_JOB",
}

// causeOfProblem returns the cause of the doubts of some kind that have a problem.
func causeOfProblem(kind Kind, why problem.Value) Cause {
	c := why.Cause()
	if only, ok := causeKinds[kind]; ok {
		c = problem.Cause{Kind: string(only), Key: why.ShortKey(), Summary: phrase.Text(why.String())}
	}
	return Cause{"c-" + accept.Hash(c.Kind, c.Key), CauseKind(c.Kind), c.Summary, cmp.Or(c.Remedy, remedies[kind])}
}

// rootCause returns the cause behind one of a lead's reasons.
func (l *Lead) rootCause(why problem.Value) Cause {
	// Regions of release 0.5.0 send no code with these leads.
	switch {
	case l.OnlyFailed:
		why = problem.OnlyFailed.New()
	case l.Unresolved && l.Field == nil:
		why = problem.ManyColumnsUnresolved.New()
	}
	c := causeOfProblem(l.Kind, why)
	if l.Field != nil {
		c.Remedy = phrase.Text(l.Field.remedy())
	}
	return c
}
