package rollout

import "time"

const (
	// troubleTime is how long a pod may fail to run, or a volume to grow, before the rollout stops. It is below Helm's
	// default timeout, after which Helm would not show the reason.
	troubleTime = 3 * time.Minute
	// calmTime is how long a container must run before its trouble counts as over.
	calmTime = 30 * time.Second
	// startTime is how long a pod that runs may take to get ready. It is the time that the startup probe allows.
	startTime = time.Hour
	// failoverTime is how long the primary is kept while it could not hand over. A removed standby counts for 30
	// seconds.
	failoverTime = time.Minute
)

// patience decides how long the rollout of one Set waits. The caller supplies the time.
type patience struct {
	// replaced is when a pod was last replaced, and calm is when the Set last had no trouble.
	replaced, calm time.Time
	// stuck is when the rollout was last stuck. A container that crashes seems to be starting in between.
	stuck time.Time
	// keptSince is when the primary was first kept, because it could not hand over.
	keptSince time.Time
	// awaited is what the rollout has waited for since awaitedSince, without logging it.
	awaited      string
	awaitedSince time.Time
}

func newPatience(now time.Time) patience { return patience{replaced: now, calm: now} }

// lasts records a step, and reports whether the rollout should continue.
func (p *patience) lasts(next step, now time.Time) bool {
	switch {
	case len(next.replace) > 0:
		p.replaced, p.calm = now, now
	case next.stuck:
		p.stuck = now
	case now.Sub(p.stuck) > calmTime:
		p.calm = now
	}
	isInTrouble := next.stuck && now.Sub(p.calm) > troubleTime
	return !isInTrouble && now.Sub(p.replaced) <= startTime
}

// isWorthLogging returns true once a minute while the rollout waits for the same thing.
func (p *patience) isWorthLogging(next step, now time.Time) bool {
	isSame := next.awaits != "" && next.awaits == p.awaited
	if isSame && now.Sub(p.awaitedSince) <= time.Minute {
		return false
	}
	p.awaited, p.awaitedSince = next.awaits, now
	return isSame
}

// keepsPrimary reports whether to wait longer for a primary that can't hand over.
func (p *patience) keepsPrimary(now time.Time) bool {
	if p.keptSince.IsZero() {
		p.keptSince = now
	}
	return now.Sub(p.keptSince) <= failoverTime
}
