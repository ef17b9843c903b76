package parser

import (
	"cmp"
	"encoding/json"
	"strings"

	"headwater/ingest/metadata"
	"headwater/ingest/task"
	"headwater/internal/problem"
)

func init() {
	register(taskType{name: "snowplow", parse: parseSnowplow, recognize: func(_, text string) bool {
		text = strings.TrimSpace(text)
		isJSON := strings.HasPrefix(text, "{") || strings.HasPrefix(text, "[")
		return isJSON && (strings.Contains(text, "com.snowplowanalytics.self-desc") || strings.Contains(text, `"iglu:`) && strings.Contains(text, `"entities"`))
	}})
}

// A snowplowItem is a self-describing schema, a data structure of Snowplow's API with one as its Data, an event specification, or
// an answer of the API with a list of these as its Data.
type snowplowItem struct {
	Self struct{ Vendor, Name, Version string }
	Data json.RawMessage
	Meta struct{ SchemaType string }

	ID, Name, Description string
	Event                 struct{ Source string }
	EventSchemas          []struct{ Vendor, Name string }
	Entities              struct{ Tracked, Enriched []struct{ Source string } }
}

// parseSnowplow reads the definitions of events. Their rows arrive in the table of all events, which has a column for each schema.
func parseSnowplow(r *reader, text string) {
	events := task.Ref{Namespace: r.server("snowplow"), Name: "atomic.events"}
	var read func(raw json.RawMessage, entity bool)
	read = func(raw json.RawMessage, entity bool) {
		var list []json.RawMessage
		if json.Unmarshal(raw, &list) == nil {
			for _, element := range list {
				read(element, false)
			}
			return
		}
		var item snowplowItem
		switch err := json.Unmarshal(raw, &item); {
		case err != nil:
			r.unread(0, problem.SnowplowInvalid.New(err))
		case item.Self.Name != "":
			r.addIgluSchema(&item, string(raw), entity, events)
		case item.Event.Source != "":
			r.addEventSpecification(&item, events)
		case item.Data != nil:
			read(item.Data, item.Meta.SchemaType == "entity")
		}
	}
	read(json.RawMessage(text), false)
}

func igluSchema(vendor, name string) task.Dataset {
	return task.Dataset{Ref: task.Ref{Namespace: "iglu://" + vendor, Name: name}, Kind: task.EventKind}
}

func (r *reader) addIgluSchema(item *snowplowItem, schema string, entity bool, events task.Ref) {
	properties, err := metadata.SchemaColumns(schema)
	if err != nil {
		r.unread(0, problem.About.New(item.Self.Name, err))
		return
	}
	event := igluSchema(item.Self.Vendor, item.Self.Name)
	event.Description = item.Description
	for _, p := range properties {
		event.Columns = append(event.Columns, task.Column{Name: p.Name, Type: p.Type, Description: p.Description})
	}
	// Loaders name the column after the kind of the schema, its vendor, its name and its major version.
	kind := "unstruct_event"
	if entity {
		kind = "contexts"
	}
	major, _, _ := strings.Cut(item.Self.Version, "-")
	column := strings.ToLower(strings.NewReplacer(".", "_", "-", "_").Replace(kind + "_" + item.Self.Vendor + "_" + item.Self.Name + "_" + major))
	step := task.Step{Inputs: []task.Dataset{event}}
	copyProperties(&step, &event, event.Ref, task.Dataset{Ref: events}, func(name string) string { return column + "." + name })
	r.add(step)
}

func (r *reader) addEventSpecification(item *snowplowItem, events task.Ref) {
	spec := task.Dataset{Ref: task.Ref{Namespace: events.Namespace, Name: cmp.Or(item.Name, item.ID)}, Kind: task.EventKind, Description: item.Description}
	var schemas []task.Dataset
	for _, s := range append(append(item.Entities.Tracked, item.Entities.Enriched...), item.Event) {
		if parts := strings.Split(strings.TrimPrefix(s.Source, "iglu:"), "/"); len(parts) > 1 {
			schemas = append(schemas, igluSchema(parts[0], parts[1]))
		}
	}
	for _, s := range item.EventSchemas {
		schemas = append(schemas, igluSchema(s.Vendor, s.Name))
	}
	step := task.Step{Inputs: schemas}
	for _, schema := range schemas {
		for _, name := range r.Columns(schema.Ref) {
			schema.Columns = append(schema.Columns, task.Column{Name: name})
		}
		copyProperties(&step, &schema, schema.Ref, spec, func(name string) string { return name })
	}
	r.add(step)
	r.add(task.Step{Inputs: []task.Dataset{spec}, Outputs: []task.Dataset{{Ref: events}}})
}
