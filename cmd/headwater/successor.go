package main

import (
	"cmp"
	"context"
	"fmt"
	"io"
	"strings"
	"time"

	"headwater/gateway/catalog"
	"headwater/graph"
	"headwater/internal/apiclient"
)

// A handover is a deadline or a notification rule that is set on a job which has ended.
type handover struct {
	Message string `json:"message"`
	// Command moves it to the job's successor, or removes it if there is none.
	Command string `json:"command"`
}

// maxHandovers is how many deadlines allHandovers examines.
const maxHandovers = 1000

// allHandovers returns those of the job with an ID, or of all jobs if that is empty.
func allHandovers(ctx context.Context, api *apiclient.Client, job string) ([]handover, error) {
	// The predictions are not needed, so their chains are cut at once.
	deadlines, err := apiclient.Deadlines(ctx, api, "", apiclient.NodeRef{}, time.Time{}, maxHandovers, 1, false)
	if err != nil && !isNotOffered(err) {
		return nil, err
	}
	rules, err := apiclient.NotificationRules(ctx, api, apiclient.NodeRef{})
	if err != nil && !isNotOffered(err) {
		return nil, err
	}
	list, err := handovers(ctx, api, job, deadlines.Answer.Deadlines, rules.Answer)
	if err == nil && deadlines.Answer.TotalCount > maxHandovers {
		err = fmt.Errorf("there are more than %d deadlines", maxHandovers)
	}
	return list, err
}

// isNotOffered reports whether an error means that the server has no such thing, or none for this reader.
func isNotOffered(err error) bool {
	return apiclient.HasCode(err, "FORBIDDEN") || apiclient.HasCode(err, "NOT_FOUND") || apiclient.LacksCatalog(err)
}

// handovers returns those among some deadlines and rules. Unless only is empty, it is the ID of their job.
func handovers(
	ctx context.Context, api *apiclient.Client, only string,
	deadlines []apiclient.Deadline, rules []apiclient.NotificationRule,
) (list []handover, _ error) {
	add := func(what, command, name, node string, flags []string) error {
		if id, _ := graph.ParseID(node); id.Kind() != graph.ProcessKind {
			return nil
		}
		r, err := apiclient.JobSuccessor(ctx, api, apiclient.NodeRef{ID: node})
		if err != nil && !isNotOffered(err) {
			return err
		}
		if job := r.Answer; !job.DeletedAt.IsZero() && (only == "" || job.ID == only) {
			list = append(list, newHandover(what, command, name, job, flags))
		}
		return nil
	}
	for _, d := range deadlines {
		if d.State != "UNKNOWN" && d.FormerJob == "" {
			continue
		}
		flags := []string{"--priority", d.Priority}
		if d.At != "" {
			flags = append(flags, "--by", d.At, "--time-zone", d.TimeZone)
		}
		if d.Why != "" {
			flags = append(flags, "--why", d.Why)
		}
		if err := add("deadline", "deadlines", d.Name, cmp.Or(d.FormerJob, d.Node.ID), flags); err != nil {
			return list, err
		}
	}
	for _, r := range rules {
		flags := []string{"--kind", "process", "--to", r.Receiver}
		if len(r.Events) < len(catalog.Events()) {
			flags = append(flags, "--events", eventList(r.Events, ","))
		}
		if r.Upstream {
			flags = append(flags, "--upstream")
		}
		if err := add("rule", "notify", r.Name, r.Of.ID, flags); err != nil {
			return list, err
		}
	}
	return list, nil
}

// newHandover returns that of an entry of the catalog, which a command sets with some flags.
func newHandover(what, command, name string, job apiclient.Node, flags []string) handover {
	advice, words := "no successor is known. To remove it:", []string{"remove", name}
	if next := job.Successor; next != nil {
		advice = "until that job's history expires, it applies to its successor " + fullName(*next) + ". To move it:"
		words = append([]string{"set", name, next.Namespace, next.Name, "--region", next.Region}, flags...)
	}
	for i := range words {
		words[i] = shellQuote(words[i])
	}
	return handover{
		Message: fmt.Sprintf("the %s %s is set on %s, which has ended; %s", what, name, fullName(job), advice),
		Command: "headwater " + command + " " + strings.Join(words, " "),
	}
}

// printHandovers prints some, and the error that has kept others from being found, if any.
func printHandovers(out io.Writer, list []handover, err error) {
	for _, h := range list {
		fmt.Fprintf(out, "\n%s\n    %s\n", escapeControls(h.Message), escapeControls(h.Command))
	}
	if err != nil {
		fmt.Fprintln(out, "could not check whether all deadlines and rules still refer to active jobs:",
			escapeControls(err.Error()))
	}
}
