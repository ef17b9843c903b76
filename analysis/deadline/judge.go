package deadline

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"headwater/analysis/health"
)

// judge sets the state and its reason. last are the tasks that the core itself waits for.
func (p *Prediction) judge(last []*Task, now time.Time) {
	if len(last) == 0 {
		p.Reason = "cannot be predicted: nothing that it waits for reports runs"
		return
	}
	p.Finish = p.CriticalPath[len(p.CriticalPath)-1].Finish
	p.Done = !slices.ContainsFunc(last, func(t *Task) bool { return t.State != Done })
	due, margin := p.clock(p.Due), health.Duration(p.Due.Sub(p.Finish).Abs())
	failed := slices.IndexFunc(p.Tasks, func(t *Task) bool { return t.State == Failed })
	stale := slices.IndexFunc(p.Tasks, func(t *Task) bool { return t.State == Stale })
	switch late := p.Finish.After(p.Due); {
	case p.Done && late:
		p.State, p.Reason = Missed, fmt.Sprintf("missed %s by %s", due, margin)
		p.Outlook = p.Reason
		return
	case p.Done:
		p.State, p.Reason = Safe, fmt.Sprintf("was ready %s before %s", margin, due)
		return
	case now.After(p.Due):
		p.State, p.Reason = Missed, "has missed "+due
	case late:
		p.State, p.Reason = AtRisk, fmt.Sprintf("will miss %s by %s", due, margin)
	case max(failed, stale) >= 0:
		t := p.Tasks[cmp.Or(failed+1, stale+1)-1]
		p.State, p.Reason = AtRisk, fmt.Sprintf("will miss %s without another run by %s", due, p.clock(t.LatestFinish.Add(-t.Usual)))
	default:
		p.State, p.Reason = Safe, fmt.Sprintf("is expected %s before %s", margin, due)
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
	p.Outlook, p.Delay = p.Reason, p.delay(p.Blame, now)
	p.Reason += ", because " + p.Blame.Node.Name.Name + hops(p.Hops) + " " + p.Delay
}

func (p *Prediction) clock(t time.Time) string { return health.TimeOfDay(t, p.Zone) }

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

func hops(n int) string {
	switch n {
	case 0:
		return ""
	case 1:
		return ", 1 hop up,"
	}
	return fmt.Sprintf(", %d hops up,", n)
}

// delay says what keeps a task that is not done.
func (p *Prediction) delay(t *Task, now time.Time) string {
	switch {
	case t.State == Failed:
		return "failed at " + p.clock(timeOf(t.Run.End))
	case t.State == Stale:
		return "ran before its input was ready"
	case t.State == Running && now.Sub(t.Start) > t.Usual:
		return fmt.Sprintf("has run for %s, and usually takes %s", health.Duration(now.Sub(t.Start)), health.Duration(t.Usual))
	case t.State == Running:
		return "started only at " + p.clock(t.Start)
	case t.notBefore.After(now):
		return "does not start before " + p.clock(t.notBefore)
	}
	return "has not started"
}
