package simyear

import (
	"fmt"
	"slices"
	"strings"
	"time"
)

// Now returns the end of the last day that has been simulated.
func (p *Platform) Now() time.Time { return p.start.AddDate(0, 0, p.day) }

// An event is one of OpenLineage, with its time.
type event struct {
	at   time.Time
	json string
}

// NextDay simulates a day, and returns its OpenLineage events in the order of their times.
func (p *Platform) NextDay() []string {
	var events []event
	today := p.Now()
	p.building = nil
	for _, j := range p.jobs {
		if p.isDue(j) {
			j = p.evolve(j)
		}
		start := today.Add(time.Duration(j.phase)*time.Minute + time.Duration(p.random.IntN(600))*time.Second)
		switch {
		case j.days == 0:
			for hour := range 24 {
				events = p.turn(events, j, start.Add(time.Duration(hour)*time.Hour), p.day)
			}
		case p.isDue(j):
			events = p.turn(events, j, start.Add(2*time.Hour), p.day)
		}

		// In the afternoon, people repeat earlier turns and try out changes.
		afternoon := today.Add(14*time.Hour + 40*time.Minute)
		if p.happens(backfillsPerYear, 1) {
			for i := range 5 {
				events = p.turn(events, j, afternoon.Add(time.Duration(i)*3*time.Minute), p.day-(5-i)*max(j.days, 1))
			}
		}
		if p.happens(buildsPerYear, 1) {
			b := p.build(j)
			events, p.building = p.turn(events, b, afternoon, p.day), append(p.building, b.flows()...)
		}
	}
	p.day++

	slices.SortStableFunc(events, func(a, b event) int { return a.at.Compare(b.at) })
	texts := make([]string, len(events))
	for i, e := range events {
		texts[i] = e.json
	}
	return texts
}

// isDue reports whether a job runs today. The simulation has its own weeks and months, so its start does not matter.
func (p *Platform) isDue(j *job) bool { return (p.day+j.phase)%max(j.days, 1) == 0 }

// turn appends the runs that a job has at a time, for a day.
func (p *Platform) turn(events []event, j *job, at time.Time, day int) []event {
	for i, f := range j.parameters {
		events = p.run(events, j, at.Add(time.Duration(i)*20*time.Second), day, []string{f.From}, []string{f.To})
	}
	if j.parameters != nil {
		return events
	}
	meets := func(c condition) bool {
		return c == onSundays && day%7 == 6 || c == onFirsts && day%30 == 0 || c == sometimes && p.random.IntN(4) == 0
	}
	inputs, outputs := slices.Clone(j.inputs), []string{j.output}
	if meets(j.reads) {
		inputs = append(inputs, j.extraInput)
	}
	if meets(j.writes) {
		outputs = append(outputs, j.extraOutput)
	}
	slices.Sort(inputs)
	return p.run(events, j, at, day, slices.Compact(inputs), outputs)
}

// run appends the event of a run, unless its reporter is down. One in a hundred fails.
func (p *Platform) run(events []event, j *job, at time.Time, day int, inputs, outputs []string) []event {
	if j.reporter == Reporters[1] && p.day >= outageStart && p.day < outageStart+outageDays {
		return events
	}
	state := "COMPLETE"
	if p.random.IntN(100) == 0 {
		state = "FAIL"
	}
	date := p.start.AddDate(0, 0, day).Format(time.DateOnly)

	var statements, queries []string
	for _, in := range inputs {
		queries = append(queries, fmt.Sprintf("select id, amount from %s where dt = '%s'", in, date))
	}
	for _, out := range outputs {
		const format = "insert overwrite table %s partition (dt = '%s') %s"
		statements = append(statements, fmt.Sprintf(format, out, date, strings.Join(queries, " union all ")))
		for _, in := range inputs {
			if state == "COMPLETE" {
				p.seen[Flow{in, out}]++
			}
		}
	}
	var facets string
	if j.hasSQL {
		facets = fmt.Sprintf(`"sql":{"query":%q}`, strings.Join(statements, "; "))
	}

	const format = `{"eventType":%q,"eventTime":%q,"run":{"runId":"00000000-0000-4000-8000-%012x","facets":` +
		`{"nominalTime":{"nominalStartTime":"%sT%02d:00:00Z"}}},"job":{"namespace":%q,"name":%q,"facets":{%s}},` +
		`"inputs":[%s],"outputs":[%s]}`
	text := fmt.Sprintf(format, state, at.Format(time.RFC3339), p.random.Uint64()>>16, date, at.Hour(),
		j.reporter, j.name, facets, datasets(inputs), datasets(outputs))
	return append(events, event{at, text})
}

func datasets(names []string) string {
	list := make([]string, len(names))
	for i, name := range names {
		list[i] = fmt.Sprintf(`{"namespace":%q,"name":%q}`, Namespace, name)
	}
	return strings.Join(list, ",")
}
