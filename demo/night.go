package demo

import (
	"context"
	"time"

	"headwater/demo/shop"
	"headwater/gateway/catalog"
	"headwater/graph"
)

// addNight adds a report with a deadline, and a night that puts it at risk. A folder that has it from an earlier start keeps that
// one, since the night depends on the hour.
func (p *Platform) addNight(ctx context.Context, now time.Time) error {
	state, _ := p.Gateways[0].Gateway.Catalog.Now()
	if _, ok := state.Deadline(shop.CashDeadline); ok {
		return nil
	}
	events, zone, err := shop.Night(now)
	if err != nil {
		return err
	}
	if err := p.appendEvents(ctx, events, now); err != nil {
		return err
	}
	others, err := shop.OtherSources(now)
	if err == nil {
		err = p.send(ctx, others)
	}
	if err == nil {
		err = p.addTaggedReads(ctx, now)
	}
	if err == nil {
		err = p.addDeadLetter(ctx, now)
	}
	table := catalog.Node{Kind: graph.DataStoreKind, Region: shop.Reports, Namespace: shop.Namespace, Name: shop.CashTable}
	if err == nil {
		err = p.watchCashReport(ctx, table, now)
	}
	if err != nil {
		return err
	}
	return p.change(ctx, []catalog.Change{catalog.SetDeadline{Deadline: catalog.Deadline{
		Name: shop.CashDeadline, At: shop.CashDue, TimeZone: zone, Why: "Treasury needs this report to move money when the banks open.",
		Of: table,
	}}})
}
