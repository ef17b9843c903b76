package main

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"time"

	"headwater/internal/apiclient"
	"headwater/server"
)

// isAtGateway reports whether the server lacks the routes for dead letters, which every region has.
func (d deadRequest) isAtGateway(ctx context.Context) bool {
	d.log = nil // the request has been warned of
	_, err := listDead(ctx, d.client, "", 1)
	return errors.Is(err, errNotFound)
}

// askRegionInstead is the remedy for what a gateway cannot do.
const askRegionInstead = "set --server to the region, whose address `headwater admin region list` shows"

// askGateway does the request with GraphQL. The IDs of a gateway begin with the region: eu/1042.0.
func (d deadRequest) askGateway(ctx context.Context) (err error) {
	region, key, hasRegion := strings.Cut(d.id, "/")
	switch {
	case d.verb == "list" && d.after != "":
		return errors.New("a gateway lists only the oldest dead letters; for --after, " + askRegionInstead)
	case d.verb == "list":
		err = d.listAtGateway(ctx)
	case d.verb == "show":
		return errors.New("a gateway does not show the content of dead letters; " + askRegionInstead +
			", and give the ID without the region")
	case !hasRegion:
		return fmt.Errorf("at a gateway, give the ID with its region as `headwater dead list` shows it: REGION/%s",
			escapeControls(d.id))
	case d.verb == "drop":
		_, err = apiclient.DropDeadLetter(ctx, d.api(), region, key)
	default:
		if _, err = apiclient.ReplayDeadLetter(ctx, d.api(), region, key); err == nil && d.asJSON {
			return printJSON(d.out, struct{}{})
		} else if err == nil {
			_, err = fmt.Fprintln(d.out, "replayed")
		}
	}
	if apiclient.LacksField(err) {
		return errors.New("this gateway runs an older release, which has no dead letters; " + askRegionInstead)
	}
	return err
}

// A gatewayLetter is a dead letter as a gateway lists it.
type gatewayLetter struct {
	ID      string    `json:"id"`
	At      time.Time `json:"at"`
	Subject string    `json:"subject"`
	Reason  string    `json:"reason"`
}

// listAtGateway prints the oldest dead letters of each region, and says what the list lacks.
func (d deadRequest) listAtGateway(ctx context.Context) error {
	first := min(d.limit, server.MaxDeadLetters)
	r, err := apiclient.DeadLetters(ctx, d.api(), first)
	if err != nil {
		return err
	}
	for _, gap := range r.DeadLetters.Gaps {
		d.warn(fmt.Sprintf("the answer may be incomplete: region %q is missing: %s", gap.Region, gap.Reason))
	}
	if r.DeadLetters.HasMore {
		d.warn(fmt.Sprintf("only the oldest %d of each region are listed; raise --limit up to %d, or %s",
			first, server.MaxDeadLetters, askRegionInstead))
	}
	objects, rows := []gatewayLetter{}, []server.DeadLetter{}
	for _, l := range r.DeadLetters.Letters {
		id := l.Region + "/" + l.Key
		objects = append(objects, gatewayLetter{id, l.At, l.Subject, l.Reason})
		rows = append(rows, server.DeadLetter{ID: id, At: l.At, Subject: l.Subject, Reason: l.Reason})
	}
	if d.asJSON {
		return printJSON(d.out, objects)
	}
	return d.printTable(rows, len(r.DeadLetters.Gaps) == 0)
}
