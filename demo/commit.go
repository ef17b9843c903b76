package demo

import (
	"context"
	"crypto/rand"
	"errors"

	"headwater/gateway/catalog"
)

// commitAttempts is how often a command is sent. Each attempt waits some seconds for a leader.
const commitAttempts = 20

// commit applies a command to the catalog.
func (p *Platform) commit(ctx context.Context, c catalog.Command) error {
	return commitTo(ctx, p.Gateways[0].Gateway.Catalog, c)
}

// A changer applies commands, as a catalog.Replica does.
type changer interface {
	Change(context.Context, catalog.Command) (catalog.Result, error)
}

// commitTo sends a command until it has a result. On a busy machine the gateways lose their leader now and then, so it
// repeats the command, which its ID makes safe.
func commitTo(ctx context.Context, replica changer, c catalog.Command) (err error) {
	c.ID, c.Who = rand.Text(), "demo"
	for range commitAttempts {
		_, err = replica.Change(ctx, c)
		mayPass := errors.Is(err, catalog.ErrNoQuorum) || errors.Is(err, catalog.ErrOutcomeUnknown)
		if !mayPass || ctx.Err() != nil {
			break
		}
	}
	return err
}
