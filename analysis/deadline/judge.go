package deadline

import (
	"cmp"
	"slices"
	"time"

	"headwater/graph/view"
	"headwater/internal/phrase"
)

// judge sets the state and its reason. last are the tasks that the core itself waits for.
func (p *Prediction) judge(last []*Task, now time.Time) {
	if len(last) == 0 {
		p.explain(phrase.New("UNPREDICTABLE", "cannot be predicted because none of its upstream jobs report runs"))
		return
	}
	p.Finish = p.CriticalPath[len(p.CriticalPath)-1].Finish
	p.Done = !slices.ContainsFunc(last, func(t *Task) bool { return t.State != Done })
	due, margin := p.clock(p.Due), phrase.Duration(p.Due.Sub(p.Finish).Abs())
	failed := slices.IndexFunc(p.Tasks, func(t *Task) bool { return t.State == Failed })
	stale := slices.IndexFunc(p.Tasks, func(t *Task) bool { return t.State == Stale })
	switch late := p.Finish.After(p.Due); {
	case p.Done && late:
		p.State = Missed
		p.explain(phrase.New("MISSED_BY", "missed {0} by {1}", due, margin))
		p.Outlook = p.Reason
		return
	case p.Done:
		p.State = Safe
		p.explain(phrase.New("WAS_READY", "was ready {0} before {1}", margin, due))
		return
	case now.After(p.Due):
		p.State = Missed
		p.explain(phrase.New("HAS_MISSED", "has missed {0}", due))
	case late:
		p.State = AtRisk
		p.explain(phrase.New("WILL_MISS", "will miss its {0} deadline by {1}", due, margin))
	case max(failed, stale) >= 0:
		t := p.Tasks[cmp.Or(failed+1, stale+1)-1]
		p.State = AtRisk
		p.explain(phrase.New("NEEDS_RUN",
			"will miss its {0} deadline unless there is another run by {1}", due, p.clock(t.LatestFinish.Add(-t.Usual))))
	default:
		p.State = Safe
		p.explain(phrase.New("IS_EXPECTED", "is expected {0} before {1}", margin, due))
		return
	}
	// The critical path is all done if a task off it has to run again, and takes no time.
	pending := slices.DeleteFunc(slices.Concat(p.CriticalPath, p.Tasks), func(t *Task) bool { return t.State == Done })
	if p.Blame = pending[0]; failed >= 0 {
		p.Blame = p.Tasks[failed]
	} else if stale >= 0 && !p.Finish.After(p.Due) && p.Blame.State != Waiting {
		p.Blame = p.Tasks[stale]
	}
	p.Hops = distance(last, p.Blame)
	delay := p.delay(p.Blame, now)
	p.Outlook, p.Delay = p.Reason, delay.String()
	p.explain(phrase.New("BECAUSE", "{0}, because {1} {2}", p.Phrase, hopsUp(p.Blame.Node.Name.Name, p.Hops), delay))
}

// explainUnexpected adds to the reason that some upstream jobs are not waited for. It names the last.
func (p *Prediction) explainUnexpected(jobs []*view.Node) {
	name := jobs[len(jobs)-1].Name.Name
	if len(jobs) == 1 {
		p.explain(phrase.New("WITHOUT_JOB", "{0}, without new data from {1}, which is not expected to run by then",
			p.Phrase, name))
		return
	}
	p.explain(phrase.New("WITHOUT_JOBS",
		"{0}, without new data from {1} jobs that are not expected to run by then, such as {2}",
		p.Phrase, len(jobs), name))
}

func (p *Prediction) explain(reason phrase.Phrase) { p.Reason, p.Phrase = reason.String(), reason }

func (p *Prediction) clock(t time.Time) phrase.Phrase { return phrase.TimeOfDay(t, p.Zone) }

// distance returns over how few tasks one is reached from some.
func distance(from []*Task, to *Task) (hops int) {
	for seen := map[*Task]bool{}; len(from) > 0 && !slices.Contains(from, to); hops++ {
		var next []*Task
		for _, t := range from {
			if !seen[t] {
				seen[t], next = true, append(next, t.After...)
			}
		}
		from = next
	}
	return hops
}

// hopsUp returns the name of a task with its distance.
func hopsUp(name string, n int) phrase.Phrase {
	hops := phrase.New("HOPS", "{0} hops", n)
	switch n {
	case 0:
		return phrase.Text(name)
	case 1:
		hops = phrase.New("ONE_HOP", "1 hop")
	}
	return phrase.New("HOPS_UP", "{0} ({1} upstream)", name, hops)
}

// delay says what keeps a task that is not done.
func (p *Prediction) delay(t *Task, now time.Time) phrase.Phrase {
	switch {
	case t.State == Failed:
		return phrase.New("FAILED_AT", "failed at {0}", p.clock(timeOf(t.Run.End)))
	case t.State == Stale:
		return phrase.New("RAN_EARLY", "ran before its input was ready")
	case t.State == Running && now.Sub(t.Start) > t.Usual:
		return phrase.New("RUNS_LONG",
			"has been running for {0} but usually takes {1}", phrase.Duration(now.Sub(t.Start)), phrase.Duration(t.Usual))
	case t.State == Running:
		return phrase.New("STARTED_LATE", "did not start until {0}", p.clock(t.Start))
	case t.notBefore.After(now):
		return phrase.New("NOT_BEFORE", "will not start until {0}", p.clock(t.notBefore))
	}
	return phrase.New("NOT_STARTED", "has not started")
}
