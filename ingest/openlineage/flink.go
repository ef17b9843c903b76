package openlineage

import (
	"bytes"
	"cmp"
	"fmt"
	"slices"
	"strings"

	"headwater/graph"
	"headwater/internal/budget"
	"headwater/internal/mention"
	"headwater/internal/problem"
)

// maxUnlocated is how many tables a doubt names.
const maxUnlocated = 5

// isFromFlink reports whether OpenLineage's listener for Flink has produced the event. It searches the text, since the
// producer may follow the datasets.
func (e *event) isFromFlink() bool {
	if e.flink == nil {
		e.flink = new(bytes.Contains(e.r.body, []byte(`/integration/flink"`)))
	}
	return *e.flink
}

// isUnlocated notes a dataset that Flink could not locate. It has no namespace if its connector does not support
// lineage, and no name if it is a pattern of topics.
func (e *event) isUnlocated(l *datasetList, namespace, name untypedString) bool {
	if (namespace.s == "") == (name.s == "") || e.part == partDataset || e.r.failed() || !e.isFromFlink() {
		return false
	}
	table := name.s
	for _, s := range e.dataset.symlinks {
		table = cmp.Or(table, s.name.Name)
	}
	table = strings.TrimPrefix(table, "default_catalog.default_database.")
	l.unlocated = append(l.unlocated, fmt.Sprintf("%.100s", cmp.Or(table, "a topic pattern")))
	return true
}

// tagUnlocated marks a job whose event has datasets that Flink could not locate.
func (e *event) tagUnlocated(c *graph.Content) {
	tables := slices.Concat(e.inputs.unlocated, e.outputs.unlocated)
	if len(tables) == 0 {
		return
	}
	slices.Sort(tables)
	if tables = slices.Compact(tables); len(tables) > maxUnlocated {
		tables = append(tables[:maxUnlocated], "others")
	}
	reason := problem.FlinkStoreOmitted.New(strings.Join(tables, ", ")).Key()
	c.Facts.Tags = append(c.Facts.Tags, graph.Tag{Name: mention.IncompleteTag, Value: reason})
}

// splitTopics turns the last dataset into one for each topic, if its name is a list like that of Flink's option topic.
// It reports whether it did.
func (l *datasetList) splitTopics() bool {
	last := len(l.list) - 1
	d := l.list[last]
	topics := strings.FieldsFunc(d.Name.Name, func(r rune) bool { return r == ';' || r == ' ' })
	nodes := len(topics) * (1 + len(d.Facts.Columns))
	if len(topics) < 2 || !hasScheme(d.Name, "kafka") || budget.Nodes.Check(last+nodes) != nil {
		return false
	}
	l.list = l.list[:last]
	for _, d.Name.Name = range topics {
		l.list = append(l.list, graph.Dataset{Name: d.Name, Facts: d.Facts, SQLName: d.SQLName})
	}
	return true
}
