package platformtest

import (
	"maps"
	"net/http"
	"slices"
	"strings"
	"testing"
	"time"

	"headwater/internal/testkit/longtest"
	"headwater/internal/testkit/servertest"
	"headwater/internal/testkit/simyear"
	"headwater/server"
)

func simulated(url string) simyear.Server {
	return simyear.Server{URL: url, Client: http.DefaultClient}
}

// A small platform goes through months of changes. One server gets its events in order. One on NebulaGraph gets them
// twice and restarts, and each reporter sends them to a region of its own.
func TestSimulatedYear(t *testing.T) {
	const sampleDays = 20
	jobs, days := longtest.Sizes(200, 40, 20), longtest.Sizes(360, 360, 60)
	p := simyear.New(2, jobs, time.Now().AddDate(0, 0, -days))
	s := newSpread(t, 1, simyear.Namespace)
	space := servertest.NewSpace(t)
	nebula := newSite(t, func(c *server.RegionConfig) { c.Store, c.Init = space, true })
	send := func(to *site, events []string) {
		if err := simulated(to.url).Send(t.Context(), events); err != nil {
			t.Fatal(err)
		}
	}
	flowsAt := func(url string) map[simyear.Flow]bool {
		flows, err := simulated(url).Flows(t.Context(), p.Outputs())
		if err != nil {
			t.Fatal(err)
		}
		return flows
	}

	// One flow is over a percent of so small a platform, so the days are scored together.
	var alone, federated simyear.Score
	for day := sampleDays; day <= days; day += sampleDays {
		var all, last []string
		for range sampleDays {
			last = p.NextDay()
			all = append(all, last...)
			send(s.alone, last)
		}
		slices.Reverse(last)
		send(nebula, slices.Concat(all, last))
		if day%(3*sampleDays) == 0 {
			nebula.restart()
		}
		for i, reporter := range simyear.Reporters {
			isOther := func(event string) bool { return !strings.Contains(event, `"namespace":"`+reporter+`"`) }
			send(s.regions[i], slices.DeleteFunc(slices.Clone(all), isOther))
		}

		flows := flowsAt(s.alone.url)
		if other := flowsAt(nebula.url); !maps.Equal(flows, other) {
			t.Errorf("day %d: Pebble has %+v, and NebulaGraph %+v", day, p.Score(flows), p.Score(other))
		}
		alone.Add(p.Score(flows))
		federated.Add(p.Score(flowsAt(s.url)))
	}
	for name, score := range map[string]simyear.Score{"one server": alone, "regions": federated} {
		if score.Recall() < 0.99 || score.Precision() < 0.98 || score.Expected < jobs {
			t.Errorf("%s: recall %.3f, precision %.3f: %+v", name, score.Recall(), score.Precision(), score)
		}
	}
}
