package region

import (
	"testing"
	"testing/synctest"
	"time"
)

func TestApplyingYieldsToABurst(t *testing.T) {
	const long = time.Hour
	for name, c := range map[string]struct {
		pending uint64
		// The burst, and the work that it causes, end after these times. Somebody waits from the third one on.
		arriving, busy, unnoticed time.Duration
		lag, want                 time.Duration
	}{
		"less than a batch":      {batchEntries, long, long, long, 0, 0},
		"a long burst":           {batchEntries + 1, long, long, long, 0, maxBurstPause},
		"the burst ends":         {batchEntries + 1, 3 * burstTick, long, long, 0, 3*burstTick + maxBurstGap},
		"a trickle follows":      {batchEntries + 1, long, 3 * burstTick, long, 0, 4 * burstTick},
		"somebody waits":         {batchEntries + 1, long, long, 0, 0, 0},
		"a query arrives":        {batchEntries + 1, long, long, 2 * burstTick, 0, 2 * burstTick},
		"overload":               {batchEntries + 1, long, long, long, maxBurstLag, 0},
		"it turns into overload": {batchEntries + 1, long, long, long, maxBurstLag - burstTick, burstTick},
	} {
		synctest.Test(t, func(t *testing.T) {
			began := time.Now()
			burstGate{
				pending: func() (uint64, time.Duration) {
					return c.pending + uint64(min(time.Since(began), c.arriving)), c.lag + time.Since(began)
				},
				isAwaited: func() bool { return time.Since(began) >= c.unnoticed },
				used:      func() time.Duration { return 2 * min(time.Since(began), c.busy) },
				cores:     2,
			}.pause(t.Context())
			if got := time.Since(began); got != c.want {
				t.Errorf("%s: paused for %v, want %v", name, got, c.want)
			}
		})
	}
}
