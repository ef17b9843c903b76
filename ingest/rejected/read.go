package rejected

import (
	"bytes"
	"cmp"
	"encoding/json/jsontext"
	"slices"
	"strings"
	"time"

	"headwater/graph"
	"headwater/ingest"
	"headwater/ingest/naming"
	"headwater/ingest/redact"
	"headwater/internal/mention"
)

// Only so much of a message is read, and so much is kept of it.
const maxBytes, maxDepth, maxTables, maxName = 4 << 20, 10, 200, 200

// subjectKinds has the members of a message that name its subject.
var subjectKinds = map[string]graph.Kind{
	"job": graph.ProcessKind, "task": graph.ProcessKind,
	"dataset": graph.DataStoreKind, "dataStore": graph.DataStoreKind,
}

// A reader collects the names in a message.
type reader struct {
	Message
	tables mention.Set
	// subject and written get their parts in any order.
	subject, written graph.Name
}

// Read returns what a message in any format names, as far as it is JSON. It returns false if that is no table.
func Read(m ingest.Message) (Message, bool) {
	r := reader{Arrived: m.Received, Time: m.Received.UnixNano()}
	d := jsontext.NewDecoder(bytes.NewBuffer(m.Body[:min(len(m.Body), maxBytes)]),
		jsontext.AllowDuplicateNames(true), jsontext.AllowInvalidUTF8(true))
	for len(r.tables.Tables) < maxTables {
		token, err := d.ReadToken()
		if err != nil || d.StackDepth() == 0 {
			break
		}
		kind, count := d.StackIndex(d.StackDepth())
		isValue := kind == '[' || count%2 == 0
		if isValue && token.Kind() == '"' && d.StackDepth() <= maxDepth {
			r.add(slices.Collect(d.StackPointer().Tokens()), token.String())
		}
	}

	r.Tables = r.tables.Tables[:min(len(r.tables.Tables), maxTables)]
	r.Namespace = shorten(redact.Address(r.subject.Namespace))
	r.Name = shorten(redact.Text(r.subject.Name))
	r.Subject, r.Written = idOf(r.subject, m.Region), idOf(r.written, m.Region)
	return r.Message, len(r.Tables) > 0
}

// add notes the string at a path.
func (r *reader) add(path []string, value string) {
	// A list may have been sent in place of its only item, or the other way round.
	isFirst := !slices.ContainsFunc(path, func(step string) bool { return isIndex(step) && step != "0" })
	path = slices.DeleteFunc(path, isIndex)
	if len(path) == 0 {
		return
	}
	last := len(path) - 1
	member, isOfTop, list := path[last], last == 1, path[max(last-1, 0)]
	isName := member == "name" || member == "inputs" || member == "outputs"
	if member != "name" && isName {
		list = member
	}
	switch {
	case last == 0 && member == "eventTime":
		if at, err := time.Parse(time.RFC3339, value); err == nil && at.Unix() > 0 && at.Before(r.Arrived) {
			r.Time = at.UnixNano()
		}
	case isOfTop && member == "runId":
		r.Run = mention.Hash(value)
	case slices.Contains([]string{"sql", "query", "statement", "config"}, member):
		found := mention.Find(value, mention.Program).Tables
		r.tables.Add(slices.DeleteFunc(found, func(t mention.Table) bool { return !t.Sure })...)
	case isOfTop && subjectKinds[path[0]] != 0 && list == path[0]:
		r.subject.Kind = subjectKinds[path[0]]
		setPart(&r.subject, member, value)
		if r.subject.Kind == graph.DataStoreKind && member == "name" {
			r.tables.Add(mention.Named(value, mention.Writes|mention.Defines))
		}
	case list == "outputs":
		if isName {
			r.tables.Add(mention.Named(value, mention.Writes))
		}
		if isFirst {
			r.written.Kind = graph.DataStoreKind
			setPart(&r.written, member, value)
		}
	case isName && slices.Contains([]string{"inputs", "inputFields", "dataset"}, list):
		r.tables.Add(mention.Named(value, mention.Reads))
	}
}

func isIndex(step string) bool { return step != "" && strings.Trim(step, "0123456789") == "" }

func setPart(n *graph.Name, member, value string) {
	switch member {
	case "namespace":
		n.Namespace = value
	case "name":
		n.Name = cmp.Or(n.Name, value)
	case "id": // of a task, whose name is only a title
		n.Name = value
	}
}

// idOf returns the ID of a name as a region stores it, or zero if the name is not valid.
func idOf(n graph.Name, region string) graph.ID {
	n.Region = region
	if n.Name == "" || n.Check() != nil {
		return graph.ID{}
	}
	return naming.Delta(redact.Delta(graph.Delta{Subject: n})).Subject.ID()
}

func shorten(text string) string { return strings.ToValidUTF8(text[:min(len(text), maxName)], "") }
