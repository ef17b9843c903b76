package main

import (
	"cmp"
	"context"
	"flag"
	"fmt"
	"io"
	"regexp"
	"slices"
	"strings"
	"time"

	"headwater/internal/apiclient"
)

// incidentFlags has the flags that each verb of the command incidents takes, besides those of the connection.
var incidentFlags = map[string]string{
	"":    "state kind owner assignee match since max fail-on-doubt full",
	"ack": "note region", "assign": "note region to", "mute": "note region until",
	"unack": "note region", "unassign": "note region", "unmute": "note region",
}

func incidentsCommand(out io.Writer) func(*flag.FlagSet) func(context.Context, []string) error {
	return func(f *flag.FlagSet) func(context.Context, []string) error {
		connect := authorFlags(f)
		most := f.Int("max", 50, "maximum number of `items` per list in the output")
		asJSON, failOnDoubt := f.Bool("json", false, "print JSON"), failOnDoubtFlag(f)
		filters := map[string]*string{
			"state":    f.String("state", "", "only these `states`: open, acknowledged, muted or resolved"),
			"kind":     f.String("kind", "", "only these `kinds`, such as failed-run, missing-run or failed-test"),
			"owner":    f.String("owner", "", "only incidents that concern a job or table with this `owner`"),
			"assignee": f.String("assignee", "", "only incidents that are assigned to this person or `team`"),
			"match":    f.String("match", "", "only incidents of a job or table with this `text` in its name"),
		}
		since := timeFlag(f, "since", "also list the incidents that were resolved since this `time`")
		var action incidentAction
		f.StringVar(&action.note, "note", "", "with a verb: a `text` for the others who work on the incident")
		f.StringVar(&action.to, "to", "", "for assign: the person or `team`")
		f.StringVar(&action.region, "region", "",
			"with a verb: `region` of the node, if the name exists in several regions")
		until := futureTimeFlag(f, "until", "for mute: the `time` at which notifications resume")

		return func(ctx context.Context, args []string) error {
			if len(args) > 0 {
				action.verb, action.until = args[0], *until
			}
			if err := checkIncidentFlags(f, action.verb); err != nil {
				return err
			}
			if len(args) > 0 {
				return action.run(ctx, connect(), args[1:], out, *asJSON)
			}
			arguments := map[string]any{"since": timeArgument(*since)}
			for name, value := range filters {
				arguments[name] = *value
			}
			call := toolCall{"incidents", arguments, []string{"incidents"}}
			return connect().ask(ctx, call, answerForm{out, *most, *asJSON, *failOnDoubt})
		}
	}
}

// checkIncidentFlags returns an error for an unknown verb, or a flag that belongs to another one.
func checkIncidentFlags(f *flag.FlagSet, verb string) error {
	own, known := incidentFlags[verb]
	if !known {
		return wrongFlags(fmt.Sprintf("this command takes only the verbs ack, assign and mute, and their opposites; "+
			"to investigate one node, run `headwater why %s`", shellQuote(verb)))
	}
	accepted := strings.Fields(own + " server token token-file user json")
	if _, err := givenFlags(f, cmp.Or(verb, "the list of incidents"), accepted); err != nil {
		return wrongFlags(err.Error())
	}
	return nil
}

// An incidentAction is a verb of the command incidents, with its flags.
type incidentAction struct {
	verb, note, to, region string
	until                  time.Time
}

func (a incidentAction) run(ctx context.Context, c client, args []string, out io.Writer, asJSON bool) error {
	switch {
	case len(args) == 0 || len(args) > 2:
		return errUsage
	case a.verb == "assign" && strings.TrimSpace(a.to) == "":
		return wrongFlags("assign needs --to with a person or team")
	case a.verb == "mute" && a.until.IsZero():
		return wrongFlags("mute needs --until with a time, such as 4h")
	}
	id, err := a.findIncident(ctx, c, args)
	if err != nil {
		return err
	}

	api := c.asker(out, asJSON)
	switch a.verb {
	case "ack", "unack":
		r, err := apiclient.AcknowledgeIncident(ctx, api, id, a.verb == "ack", a.note)
		return api.show(err, changeReport(r.Answer))
	case "assign", "unassign":
		r, err := apiclient.AssignIncident(ctx, api, id, a.to, a.note)
		return api.show(err, changeReport(r.Answer))
	}
	r, err := apiclient.MuteIncident(ctx, api, id, a.until, a.note)
	return api.show(err, changeReport(r.Answer))
}

// incidentID matches the ID of an incident.
var incidentID = regexp.MustCompile(`^[\w-]{22}\.[0-9a-z]+\.[0-9a-f]{6}$`)

// longestMute is how long ago the incident of a mute that is still in effect may have ended.
const longestMute = 90 * 24 * time.Hour

// findIncident returns the ID in the arguments, or that of the only incident of the node that they name.
func (a incidentAction) findIncident(ctx context.Context, c client, args []string) (string, error) {
	if len(args) == 1 && incidentID.MatchString(args[0]) {
		return args[0], nil
	}
	args, err := c.expand(ctx, args, nodePlace{count: 2, region: a.region})
	if err != nil {
		return "", err
	}
	var since time.Time
	if a.verb == "unmute" {
		since = time.Now().Add(-longestMute)
	}
	r, err := apiclient.IncidentsOf(ctx, c.api(), nodeArgument(args[0], args[1], a.region), since)
	if err != nil {
		return "", err
	}

	// The returns of a problem share its mute, so only the latest of them is listed.
	var ids, choices, muted []string
	for _, in := range r.Incidents.Nodes {
		problem := fmt.Sprint(in.Cause.Node.Name, in.Cause.Kind, in.Mute.Until)
		if a.verb == "unmute" && (in.Mute.Until.IsZero() || slices.Contains(muted, problem)) {
			continue
		}
		ids, muted = append(ids, in.Id), append(muted, problem)
		choices = append(choices, "\n  "+in.Id+"  "+escapeControls(in.Cause.Node.Name+": "+in.Cause.Evidence))
	}
	name := escapeControls(args[1])
	switch {
	case len(ids) == 1:
		return ids[0], nil
	case len(ids) > 1:
		return "", fmt.Errorf("%s has %d incidents; give one of these IDs instead:%s", name, len(ids),
			strings.Join(choices, ""))
	case !r.Incidents.Complete:
		return "", fmt.Errorf("no incident of %s is known, but not everything could be checked; try again", name)
	case a.verb == "unmute":
		return "", fmt.Errorf("%w: %s has no muted incident", errNotFound, name)
	}
	return "", fmt.Errorf("%w: %s has no open incident", errNotFound, name)
}
