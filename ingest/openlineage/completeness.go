package openlineage

// This file reads what an event says about how complete its own lineage is.

import (
	"slices"
	"strconv"
	"strings"

	"headwater/graph"
	"headwater/internal/mention"
	"headwater/internal/problem"
)

func extractionErrorMember(r *reader, failed *bool) {
	switch {
	case string(r.name) == "failedTasks" && r.kind() == '0':
		count, _ := strconv.ParseFloat(string(r.value()), 64) // one that is too large is infinite
		*failed = *failed || count > 0
	case string(r.name) == "errors" && r.kind() == '[':
		for r.array(); r.nextElement(); r.skip() {
			*failed = true
		}
	default:
		r.skip()
	}
}

// tagExtractionErrors marks a job whose producer has missed some lineage. SQL makes up for that, and gets a doubt of
// its own if it can't be analyzed.
func (e *event) tagExtractionErrors(c *graph.Content) {
	if e.run.hasExtractionErrors && c.SQL == "" {
		reason := problem.ExtractionFailed.New().Key()
		c.Facts.Tags = append(c.Facts.Tags, graph.Tag{Name: mention.IncompleteTag, Value: reason})
	}
}

// isSnapshotPattern reads an emissionPattern, and reports whether its events stand alone.
func (r *reader) isSnapshotPattern() bool {
	var mode string
	if r.kind() != '{' {
		r.skip()
		return false
	}
	for r.object(); r.nextMember(); {
		if string(r.name) == "eventContentMode" {
			mode = r.untyped().s
		} else {
			r.skip()
		}
	}
	return strings.EqualFold(mode, "COMPLETE_SNAPSHOT")
}

// maxSnapshotFlows limits the flows that closeLineage spells out. Beyond it, the inputs of all windows are mixed.
const maxSnapshotFlows = 10_000

// closeLineage gives the outputs of a snapshot the inputs of this event and no others. The events of a run add up, so
// an output would otherwise also come from the inputs of all other windows. SQL tells the sources more exactly.
func closeLineage(c *graph.Content) {
	if c.SQL != "" || len(c.Reads) == 0 || len(c.Reads)*len(c.Writes) > maxSnapshotFlows {
		return
	}
	named := namedSources(c)
	for i := range c.Writes {
		var closed graph.Lineage
		reported := c.Writes[i].Lineage
		if reported != nil {
			closed = *reported
		}
		if closed.Complete {
			continue
		}
		closed.Complete, closed.Inputs = true, slices.Clip(closed.Inputs)
		for _, in := range c.Reads {
			if reported == nil || !named[in.Name] {
				closed.Inputs = append(closed.Inputs, graph.Source{Name: in.Name})
			}
		}
		c.Writes[i].Lineage = &closed
	}
}

// namedSources returns the data stores that the lineage of any output mentions.
func namedSources(c *graph.Content) map[graph.Name]bool {
	named := map[graph.Name]bool{}
	add := func(sources []graph.Source) {
		for _, s := range sources {
			named[s.Name.DataStore()] = true
		}
	}
	for _, w := range c.Writes {
		if w.Lineage != nil {
			add(w.Lineage.Inputs)
			for _, column := range w.Lineage.Columns {
				add(column.Inputs)
			}
		}
	}
	return named
}
