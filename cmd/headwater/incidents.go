package main

import (
	"cmp"
	"context"
	"flag"
	"fmt"
	"io"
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
