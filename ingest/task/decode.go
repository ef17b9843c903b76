package task

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"
	_ "time/tzdata" // whether a task is valid must not depend on the machine

	"headwater/graph"
	"headwater/ingest"
	"headwater/ingest/metadata"
	"headwater/ingest/redact"
	"headwater/internal/budget"
	"headwater/internal/mention"
)

// IncompleteTag marks a process whose task was not understood completely. Its value is the first problem.
const IncompleteTag = mention.IncompleteTag

// maxProblems is how many problems are kept with a task.
const maxProblems = 20

// NewDecoder returns the decoder of messages with a Task. parse reads the text of a task.
func NewDecoder(parse func(*Task) Parsed) ingest.Decoder {
	return func(m ingest.Message) ingest.Decoded {
		t, rejected := Unmarshal(m.Body)
		if t == nil {
			return ingest.Decoded{Rejected: rejected}
		}
		result := ingest.Decoded{Rejected: rejected}
		at, ahead := graph.ClampTime(cmp.Or(t.UpdatedAt, m.Received), m.Received)
		if ahead {
			result.Clamped++
		}
		d := graph.Delta{Subject: t.process(m.Region, Name{ID: t.ID}), Origin: Origin, Time: at.UnixNano(), State: graph.Deleting}
		if !t.Deleted {
			var problems []ingest.Problem
			d.State = graph.Declared
			parsed := parse(t)
			var lookups Lookups
			d.Content, problems, lookups = t.Content(m.Region, parsed)
			for _, s := range Scripts(parsed.Steps) {
				if s.SQL != d.Content.SQL {
					t.Scripts = append(t.Scripts, Script{redact.SQL(s.SQL), s.Dialect, s.Database})
				}
			}
			for _, p := range problems[:min(len(problems), maxProblems)] {
				result.Rejected = append(result.Rejected, ingest.Rejected{Path: "$.task", Reason: redact.Text(p.String())})
			}
			t.describe(&d, problems)
			if len(lookups) > 0 {
				d.Content.Facts.Tags = append(d.Content.Facts.Tags, graph.Tag{Name: mention.LookupsTag})
				facet := ingest.Marshal(mention.LookupsFacet, lookups)
				d.Observed = append(d.Observed, graph.Observation{Name: d.Subject, Facets: facet})
			}
		}
		var invalid error
		d.Content.EachName(d.Subject, func(n graph.Name, _ bool) { invalid = cmp.Or(invalid, n.Check()) })
		if invalid != nil {
			return ingest.Reject("$.task", "has a name that is not valid: "+invalid.Error())
		}
		result.Deltas = []graph.Delta{d}
		return result
	}
}

// Unmarshal returns the task of a message, or nil if it is invalid, and what is wrong with it.
func Unmarshal(body []byte) (*Task, []ingest.Rejected) {
	message, rejected, ok := ingest.Unmarshal[struct {
		Schema string `json:"$schema"`
		Task   Task   `json:"task"`
	}](body)
	if !ok {
		return nil, rejected
	}
	if member, reason := message.Task.check(); reason != "" {
		return nil, []ingest.Rejected{{Path: "$.task." + member, Reason: reason}}
	}
	return &message.Task, rejected
}

// check returns the first member that is invalid, and why.
func (t *Task) check() (member, reason string) {
	_, badDeadline := time.Parse("15:04", t.Deadline)
	_, badZone := time.LoadLocation(t.TimeZone)
	tooMany := budget.Nodes.Check(len(t.Inputs) + len(t.Outputs) + len(t.Upstream))
	incomplete := func(d Dataset) bool { return d.Namespace == "" || d.Name == "" }
	switch {
	case t.Namespace == "":
		return "namespace", "is missing"
	case t.ID == "":
		return "id", "is missing"
	case tooMany != nil:
		return "inputs", "with outputs and upstream " + tooMany.Error()
	case t.Deadline != "" && badDeadline != nil:
		return "deadline", "must be a time of day, like 06:00"
	case badZone != nil:
		return "timeZone", "must be the name of a time zone, like Asia/Shanghai"
	case t.Cost < 0:
		return "cost", "must not be negative"
	case !t.UpdatedAt.IsZero() && t.UpdatedAt.Unix() <= 0:
		return "updatedAt", "must be after 1970"
	case slices.ContainsFunc(t.Inputs, incomplete):
		return fmt.Sprintf("inputs[%d]", slices.IndexFunc(t.Inputs, incomplete)), "needs a namespace and a name"
	case slices.ContainsFunc(t.Outputs, incomplete):
		return fmt.Sprintf("outputs[%d]", slices.IndexFunc(t.Outputs, incomplete)), "needs a namespace and a name"
	}
	return "", ""
}

// process returns the name in the graph of a task that t refers to.
func (t *Task) process(region string, n Name) graph.Name {
	return graph.Name{Kind: graph.ProcessKind, Region: region, Namespace: cmp.Or(n.Namespace, t.Namespace), Name: n.ID}
}

// describe adds all of a task to its delta that is no flow of data.
func (t *Task) describe(d *graph.Delta, problems []ingest.Problem) {
	c := &d.Content
	c.Facts = graph.Facts{
		Kind: strings.ToUpper(t.Type), Description: t.Description, Owners: t.Owners,
		Tags: append(metadata.Tags(t.Tags, ""), c.Facts.Tags...),
	}
	if c.SQL == "" {
		c.Facts.Kind = cmp.Or(c.Facts.Kind, "TASK")
	}
	if t.Owner != "" {
		c.Facts.Owners = append(slices.Clip(t.Owners), t.Owner)
	}
	if t.Parent.ID != "" {
		c.Parent = t.process(d.Subject.Region, t.Parent)
	}
	for _, up := range t.Upstream {
		c.Processes = append(c.Processes, graph.ProcessFlow{From: t.process(d.Subject.Region, up), To: d.Subject, Kinds: graph.Control})
	}
	settings, reported := t.Settings, t.Reported()
	if len(settings.Problems) == 0 { // a sender that has parsed the task knows the lines of the original
		for _, p := range problems {
			why := p.Located().Edit(redact.Text)
			settings.Problems, reported = append(settings.Problems, why.String()), append(reported, why)
		}
	}
	if more := len(settings.Problems) - maxProblems; more > 0 {
		settings.Problems = append(settings.Problems[:maxProblems:maxProblems], fmt.Sprintf("and %d more", more))
	}
	if len(settings.Problems) > 0 {
		c.Facts.Tags = append(c.Facts.Tags, graph.Tag{Name: IncompleteTag, Value: settings.Problems[0]})
	}
	d.Observed = []graph.Observation{{Name: d.Subject, Facets: ingest.Marshal(Member, settings)}}
	if len(reported) > 0 {
		d.Observed = append(d.Observed, ingest.ObserveProblem(d.Subject, reported[0].Edit(redact.Text))...)
	}
	if t.Model != (metadata.Model{}) {
		d.Observed = append(d.Observed, graph.Observation{Name: d.Subject, Facets: ingest.Marshal(metadata.ModelFacet, t.Model)})
	}
	if len(settings.Problems) > 0 && t.Config != "" {
		tables := mention.Find(string(t.Config), mention.Program).Tables
		d.Observed = append(d.Observed, graph.Observation{Name: d.Subject, Facets: ingest.Marshal(mention.Facet, tables)})
	}
}
