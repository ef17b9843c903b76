package mcp

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"reflect"
	"slices"
	"strings"
	"time"

	"headwater/internal/actiontext"
	"headwater/internal/apiclient"
)

type incidentsArguments struct {
	State    string `json:"state,omitempty" jsonschema:"open, acknowledged, muted or resolved"`
	Kind     string `json:"kind,omitempty" jsonschema:"failed-run, missing-run, late-partition, failed-test or row-drop"`
	Owner    string `json:"owner,omitempty"`
	Assignee string `json:"assignee,omitempty"`
	Match    string `json:"match,omitempty" jsonschema:"part of a name"`
	Since    string `json:"since,omitempty" jsonschema:"also those resolved since 2026-03-01, or 7d ago"`
	Paging
}

// defaultHistory is how far back resolved incidents are listed, unless the caller says.
const defaultHistory = "7d"

func incidents(ctx context.Context, c *call, in incidentsArguments) error {
	states, statesErr := parseChoices("state", in.State, "open acknowledged muted resolved")
	kinds, err := parseChoices("kind", in.Kind, "failed-run missing-run late-partition failed-test row-drop")
	if err := cmp.Or(statesErr, err); err != nil {
		return err
	}
	var since time.Time
	if in.Since != "" || slices.Contains(states, resolvedState) {
		if since, err = parseTime("since", cmp.Or(in.Since, defaultHistory), c.time); err != nil {
			return err
		}
	}
	filter := apiclient.IncidentFilter{States: states, Kinds: kinds, Owner: in.Owner, Assignee: in.Assignee, Name: in.Match}
	return listIncidents(ctx, c, since, filter)
}

// parseChoices returns the values of an enum for words that are separated by commas.
func parseChoices(argument, text, choices string) (values []string, _ error) {
	for word := range strings.FieldsFuncSeq(text, func(r rune) bool { return r == ',' || r == ' ' }) {
		word = strings.ReplaceAll(strings.ToLower(word), "_", "-")
		if !slices.Contains(strings.Fields(choices), word) {
			return nil, fmt.Errorf("%s: %.40q is not one of %s", argument, word, strings.ReplaceAll(choices, " ", ", "))
		}
		values = append(values, strings.ToUpper(strings.ReplaceAll(word, "-", "_")))
	}
	return values, nil
}

const resolvedState = "RESOLVED"

// maxIncidents is how many incidents are read, within the server's limit on the size of a query.
const maxIncidents = 1000

// addIncidents adds what is wrong now, and a sentence to the result.
func addIncidents(ctx context.Context, c *call) error {
	return listIncidents(ctx, c, time.Time{}, apiclient.IncidentFilter{})
}

// listIncidents is addIncidents for those that match a filter, with those that were resolved after a time unless that is
// zero.
func listIncidents(ctx context.Context, c *call, since time.Time, filter apiclient.IncidentFilter) error {
	data, err := apiclient.Incidents(ctx, c.api, min(c.reach(), maxIncidents), since, filter)
	isFiltered := !reflect.ValueOf(filter).IsZero()
	if apiclient.HasCode(err, "GRAPHQL_VALIDATION_FAILED") && !isFiltered && since.IsZero() { // an earlier release
		_, err = apiclient.IncidentsWithoutActions(ctx, c.api, min(c.reach(), maxIncidents))
		err = cmp.Or(err, json.Unmarshal(c.api.Data, data))
	}
	if err != nil {
		return err
	}
	all := &data.Incidents
	c.coverGaps(all.Complete, all.Gaps)
	c.doubt(all.Doubts)

	// Each incident gets its state, what it endangers, and what follows from it.
	section := "Incidents, most urgent first"
	if !since.IsZero() {
		section += ", then the resolved ones"
	}
	for i, in := range all.Nodes {
		region := in.Cause.Node.Region
		if region == unnamedRegion {
			region = ""
		}
		lines := []string{sentences(words(in.Cause.Kind), "since "+formatTime(in.Cause.Since),
			"owner: "+cmp.Or(enumerate(in.Cause.Node.Owners), "none known"), labelled("region", region))}
		for _, a := range in.Actions[max(0, len(in.Actions)-maxNamed):] {
			done := actiontext.Summary(a.Kind, a.Assignee, a.Until)
			lines = append(lines, done+" by "+a.Who+" at "+formatTime(a.At)+withColon(a.Note))
		}
		for _, d := range in.Deadlines {
			lines = append(lines, "puts deadline "+d.Name+" ("+d.Priority+") at risk: "+short(d.Node)+" "+d.Reason)
		}
		if i < maxWithDependents && in.State != resolvedState {
			dependents, err := c.dependentsOf(ctx, in.Cause.Node)
			if err != nil {
				return err
			}
			lines = append(lines, dependents)
		}
		lines = append(lines, consequenceLines(in.Consequences, in.ConsequenceCount)...)
		title := typed(in.Cause.Node) + ": " + findingText(in.Cause)
		if in.State == "MUTED" && in.Acknowledgement.Who != "" {
			title = "[acknowledged, muted] " + title
		} else if cmp.Or(in.State, "OPEN") != "OPEN" {
			title = "[" + words(in.State) + "] " + title
		}
		c.add(section, title, lines...)
	}
	if len(all.Nodes) > maxWithDependents {
		c.note("Only the first %d show their downstream impact. For the others, query their lineage.", maxWithDependents)
	}
	c.unlisted.add(section, min(all.TotalCount, maxIncidents)-len(all.Nodes))
	if all.TotalCount > maxIncidents {
		c.lacks("only the %s most urgent incidents can be listed", number(maxIncidents))
	}

	// The result must not say that all is well if only some incidents were asked for.
	sentence := plural(all.TotalCount, "open incident") + "."
	if isFiltered {
		sentence = plural(all.TotalCount, "matching incident") + "."
	} else if !since.IsZero() {
		sentence = plural(all.TotalCount, "incident") + " since " + formatTime(since) + "."
	}
	switch unknown := slices.ContainsFunc(all.Doubts, func(d apiclient.Doubt) bool { return d.Kind == "NO_RUNS" }); {
	case all.TotalCount > 0 || isFiltered || !since.IsZero():
	case unknown || !all.Complete:
		sentence = "No incident is known, but not all jobs could be checked."
	default:
		sentence = "Nothing is failing or late right now."
	}
	c.result = strings.TrimSpace(c.result + " " + sentence)
	return nil
}

func withColon(note string) string {
	if note == "" {
		return ""
	}
	return ": " + strings.Join(strings.Fields(note), " ")
}

// maxWithDependents is how many incidents are listed with what is downstream of them, which takes a query for each.
const maxWithDependents = 10

// dependentsOf returns a line about the data stores downstream of a node, the nearest first.
func (c *call) dependentsOf(ctx context.Context, n node) (string, error) {
	v := apiclient.GraphQuery{Of: apiclient.NodeRef{ID: n.ID}, Direction: "DOWNSTREAM", Granularity: "DATASTORE", Depth: allHops}
	g, err := c.readGraph(ctx, apiclient.Nodes, v, smallLineage, "")
	if apiclient.HasCode(err, apiclient.NotFound) {
		return "", nil
	} else if err != nil {
		return "", err
	}
	slices.SortStableFunc(g.Nodes, nearestFirst)
	var names []string
	for _, reached := range g.Nodes {
		if reached.Node.ID != n.ID {
			names = append(names, short(reached.Node))
		}
	}
	switch count := plural(len(names), "downstream asset"); {
	case len(names) == 0:
		return "no known downstream dependencies", nil
	case !g.Complete || len(g.Doubts) > 0:
		return "at least " + count + " may be affected: " + enumerate(names), nil
	default:
		return count + " may be affected: " + enumerate(names), nil
	}
}

// consequenceLines returns a line for each of the first of count consequences, and one for the rest.
func consequenceLines(consequences []finding, count int) (lines []string) {
	shown := consequences[:min(len(consequences), maxNamed)]
	for _, f := range shown {
		lines = append(lines, "so "+short(f.Node)+" "+f.Outcome()+": "+findingText(f))
	}
	if more := count - len(shown); more > 0 {
		lines = append(lines, "and "+plural(more, "further consequence"))
	}
	return lines
}

// words returns a value of an enum as words: failed run.
func words(value string) string { return strings.ReplaceAll(strings.ToLower(value), "_", " ") }
