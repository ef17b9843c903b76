package parser

import (
	"cmp"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"go.yaml.in/yaml/v3"

	"headwater/ingest/metadata"
	"headwater/ingest/task"
	"headwater/internal/budget"
	"headwater/internal/problem"
	"headwater/internal/usertext"
)

func init() {
	register(taskType{name: "tracking-plan", parse: parseTrackingPlan, recognize: func(_, text string) bool {
		text = afterComments(text)
		return trackingPlanKey.MatchString(text[:min(len(text), 4096)])
	}})
}

var trackingPlanKey = regexp.MustCompile(`(?m)^trackingPlan:|\A\s*\{\s*"trackingPlan"\s*:`)

// A trackingPlan defines events, and where they go. docs/integrations/tracking-plans.md explains its members.
type trackingPlan struct {
	Name   string `yaml:"name"`
	route  `yaml:",inline"`
	Events []struct {
		Name        string         `yaml:"name"`
		Description string         `yaml:"description"`
		Properties  []planProperty `yaml:"properties"`
		route       `yaml:",inline"`
	} `yaml:"events"`
	// Common are the properties that all events have.
	Common []planProperty `yaml:"properties"`
}

type planProperty struct {
	Name        string            `yaml:"name"`
	Type        string            `yaml:"type"`
	Description string            `yaml:"description"`
	Tags        map[string]string `yaml:"tags"`
}

// A route is where events go: to a topic, and from there to tables.
type route struct {
	Topic  metadata.Ref `yaml:"topic"`
	Tables []struct {
		metadata.Ref `yaml:",inline"`
		// Columns has the columns for the properties whose name they do not have.
		Columns map[string]string `yaml:"columns"`
	} `yaml:"tables"`
}

func parseTrackingPlan(r *reader, text string) {
	var file struct {
		Plan trackingPlan `yaml:"trackingPlan"`
	}
	if !r.strictYAML(text, &file) {
		return
	}
	plan := &file.Plan
	var step task.Step
	shared := plan.sharedProperties()
	for _, e := range plan.Events {
		event := task.Dataset{Ref: task.Ref{Namespace: "events://" + cmp.Or(plan.Name, r.task.Namespace), Name: e.Name},
			Kind: task.EventKind, Description: e.Description}
		for _, p := range slices.Concat(plan.Common, e.Properties) {
			event.Columns = append(event.Columns, task.Column{Name: p.Name, Type: p.Type, Description: p.Description, Tags: p.Tags})
		}
		from, tables := event.Ref, e.Tables
		if tables == nil {
			tables = plan.Tables
		}
		topic := cmp.Or(e.Topic, plan.Topic)
		if e.Name == "" || topic.Name == "" && tables == nil {
			r.problem(0, problem.EventIncomplete.New(e.Name))
			continue
		}
		step.Inputs = append(step.Inputs, event)
		// inTopic is the event as its tables get it. A property that it shares with an event for other tables has a further column.
		inTopic, mixed := event, shared[topic]
		own := func(name string) string {
			if mixed[name] {
				return e.Name + "." + name
			}
			return ""
		}
		if topic.Name != "" {
			inTopic.Columns = slices.Clone(event.Columns)
			for i := range inTopic.Columns {
				inTopic.Columns[i].Name = cmp.Or(own(event.Columns[i].Name), event.Columns[i].Name)
			}
			topic.Namespace = cmp.Or(topic.Namespace, r.server("kafka"))
			copyProperties(&step, &event, from, task.Dataset{Ref: topic, Kind: "TOPIC"}, func(name string) string { return name })
			if slices.ContainsFunc(event.Columns, func(c task.Column) bool { return mixed[c.Name] }) {
				copyProperties(&step, &event, from, task.Dataset{Ref: topic}, own)
			}
			from = topic
		}
		for _, t := range tables {
			known := r.Columns(t.Ref)
			copyProperties(&step, &inTopic, from, task.Dataset{Ref: t.Ref}, func(name string) string {
				if property := strings.TrimPrefix(name, e.Name+"."); mixed[property] {
					name = property
				}
				if column, ok := t.Columns[name]; ok || known != nil && !slices.Contains(known, name) {
					return column
				}
				return name
			})
		}
	}
	r.add(step)
}

// sharedProperties returns, by topic, the properties that several events have which do not all go to the same tables and columns.
func (plan *trackingPlan) sharedProperties() map[metadata.Ref]map[string]bool {
	type property struct {
		topic metadata.Ref
		name  string
	}
	shared, destinations := map[metadata.Ref]map[string]bool{}, map[property]string{}
	for _, e := range plan.Events {
		topic, tables := cmp.Or(e.Topic, plan.Topic), e.Tables
		if topic.Name == "" {
			continue
		}
		if tables == nil {
			tables = plan.Tables
		}
		if shared[topic] == nil {
			shared[topic] = map[string]bool{}
		}
		for _, p := range slices.Concat(plan.Common, e.Properties) {
			var columns []string
			for _, t := range tables {
				column, renamed := t.Columns[p.Name]
				if !renamed {
					column = p.Name
				}
				columns = append(columns, t.Namespace+" "+t.Name+"#"+column)
			}
			slices.Sort(columns)
			key, to := property{topic, p.Name}, strings.Join(columns, "\n")
			if before, ok := destinations[key]; ok && before != to {
				shared[topic][p.Name] = true
			}
			destinations[key] = to
		}
	}
	return shared
}

// copyProperties adds flows for the properties of an event from one data store to another. column returns the column for a
// property, or an empty string if it has none.
func copyProperties(step *task.Step, event *task.Dataset, from task.Ref, to task.Dataset, column func(property string) string) {
	i := slices.IndexFunc(step.Outputs, func(d task.Dataset) bool { return d.Ref == to.Ref })
	if i < 0 {
		i, step.Outputs = len(step.Outputs), append(step.Outputs, to)
	}
	out, copied := &step.Outputs[i], false
	for _, p := range event.Columns {
		name := column(p.Name)
		if name == "" {
			continue
		}
		j := slices.IndexFunc(out.Columns, func(c task.Column) bool { return c.Name == name })
		if j < 0 {
			j, out.Columns = len(out.Columns), append(out.Columns, task.Column{Name: name, Type: p.Type})
		}
		out.Columns[j].From, copied = append(out.Columns[j].From, task.Source{Ref: from, Column: p.Name}), true
	}
	if !copied {
		out.From = append(out.From, task.Source{Ref: from})
	}
}

var yamlFault = regexp.MustCompile(`(?s)^yaml: (?:unmarshal errors:\s*)?(?:line (\d+): )?([^\n]*?)(?: in type [^\n]*| into [^\n]*)?(?:\n.*)?$`)

// strictYAML decodes a text in YAML or JSON that has no unknown members. It reports what is wrong, and then returns false.
func (r *reader) strictYAML(text string, into any) bool {
	if err := budget.YAML(text); err != nil {
		r.unread(0, problem.TrackingPlanOverLimit.New(err))
		return false
	}
	in := yaml.NewDecoder(strings.NewReader(budget.QuoteYAML(text)))
	in.KnownFields(true)
	err := usertext.ExplainYAML(text, in.Decode(into))
	if err == nil {
		return true
	}
	line, reason := 0, err.Error()
	if m := yamlFault.FindStringSubmatch(reason); m != nil {
		line, _ = strconv.Atoi(m[1])
		reason = m[2]
	}
	r.unread(line, problem.TrackingPlanInvalid.New(reason))
	return false
}
