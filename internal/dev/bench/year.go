package main

import (
	"context"
	"errors"
	"net/http"
	"os"
	"time"

	"headwater/internal/testkit/simyear"
	"headwater/server"
)

// year sends a simulated year day by day, and compares the server's flows with the true ones.
func (r *suite) year(ctx context.Context) error {
	if r.Server != "" {
		return r.scoreYear(ctx, r.Server, func(time.Time) error { return nil })
	}

	// Old versions expire as they do by default, but by the simulated time.
	c := server.DefaultRegionConfig()
	retention := time.Duration(c.Retention)
	c.Retention = -1
	s, err := start(c, r.path("year"))
	if err != nil {
		return err
	}
	err = r.scoreYear(ctx, s.URL, func(now time.Time) error { return s.Node.SweepOnce(ctx, now.Add(-retention)) })
	return errors.Join(err, s.Stop(), os.RemoveAll(r.path("year")))
}

func (r *suite) scoreYear(ctx context.Context, url string, expire func(now time.Time) error) error {
	// Every tenth day falls on each day of the week in turn. The first is such that one is within the outage.
	const jobs, days, first, every = 2000, 365, 5, 10
	p := simyear.New(1, jobs, time.Now().AddDate(0, 0, -days))
	target := simyear.Server{URL: url, Client: http.DefaultClient}
	recall, precision, events := 1.0, 1.0, 0
	for day := 1; day <= days; day++ {
		today := p.NextDay()
		if err := target.Send(ctx, today); err != nil {
			return err
		}
		events += len(today)
		if day%every != first {
			continue
		}
		if err := expire(p.Now()); err != nil {
			return err
		}
		flows, err := target.Flows(ctx, p.Outputs())
		if err != nil {
			return err
		}
		s := p.Score(flows)
		r.log("day %d: %d of %d flows are missing, and %d of %d active ones are not true",
			day, len(s.Missing), s.Expected, len(s.Stale), s.Active)
		recall, precision = min(recall, s.Recall()), min(precision, s.Precision())
	}
	r.report("%d jobs, %d events", jobs, events)
	r.check(recall >= 0.99, "at least 99", "true flows that are present, on the worst day: %.2f%%", 100*recall)
	r.check(precision >= 0.98, "at least 98", "active flows that are true, on the worst day: %.2f%%", 100*precision)
	return nil
}
