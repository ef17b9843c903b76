package rollout

import (
	"testing"
	"time"
)

func TestPatience(t *testing.T) {
	stuck, starting := step{awaits: "it crashes", stuck: true}, step{awaits: "it is not ready"}
	every := func(period int, rare, usual step) func(int) step {
		return func(second int) step {
			if second%period == 0 {
				return rare
			}
			return usual
		}
	}
	const never = 2 * time.Hour
	for name, c := range map[string]struct {
		stepAt func(second int) step
		want   time.Duration
	}{
		"stuck":                {every(1, stuck, stuck), troubleTime + time.Second},
		"slow start":           {every(1, starting, starting), startTime + time.Second},
		"crash loop":           {every(20, stuck, starting), troubleTime + 20*time.Second},
		"occasional errors":    {every(50, stuck, starting), startTime + time.Second},
		"pods that get better": {every(120, step{replace: []pod{{}}}, stuck), never},
	} {
		start := time.Unix(1e9, 0)
		p, waited := newPatience(start), time.Duration(0)
		for waited < never && p.lasts(c.stepAt(int(waited.Seconds())), start.Add(waited)) {
			waited += time.Second
		}
		if waited != c.want {
			t.Errorf("%s: gave up after %s, want %s", name, waited, c.want)
		}
	}
}

func TestLongWaitsAreLoggedOnceAMinute(t *testing.T) {
	start := time.Unix(1e9, 0)
	p, logged := newPatience(start), 0
	for waited := time.Duration(0); waited < 150*time.Second; waited += time.Second {
		if p.isWorthLogging(step{awaits: "a pod"}, start.Add(waited)) {
			logged++
		}
	}
	if logged != 2 {
		t.Errorf("logged %d times", logged)
	}
}
