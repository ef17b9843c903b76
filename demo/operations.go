package demo

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"time"

	"headwater/demo/shop"
	"headwater/gateway/catalog"
	"headwater/graph"
	"headwater/ingest"
	"headwater/ingest/openlineage"
	"headwater/ingest/source"
	"headwater/server"
)

// onCall is the name of the demo's receiver of notifications.
const onCall = "on-call"

// openReceiver starts a stand-in for Slack on the loopback interface, which discards messages until ctx ends.
func (p *Platform) openReceiver(ctx context.Context) error {
	ln, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		return fmt.Errorf("start the receiver %s: %w", onCall, err)
	}
	accept := func(w http.ResponseWriter, _ *http.Request) { _, _ = io.WriteString(w, "ok") }
	webhook := &http.Server{ReadHeaderTimeout: time.Minute, Handler: http.HandlerFunc(accept)}
	context.AfterFunc(ctx, func() { _ = webhook.Close() })
	p.running.Go(func() {
		if err := webhook.Serve(ln); !errors.Is(err, http.ErrServerClosed) {
			p.fail(fmt.Errorf("receiver %s: %w", onCall, err))
		}
	})
	p.receivers = []server.NotifyReceiver{{Name: onCall, Kind: "slack", URL: "http://" + ln.Addr().String()}}
	return nil
}

// watchCashReport adds a rule that is older than last night, so that the failed job causes a notification.
func (p *Platform) watchCashReport(ctx context.Context, table catalog.Node, now time.Time) error {
	rule := catalog.NotificationRule{
		Name: shop.CashDeadline, Of: table, Upstream: true, Events: catalog.Events(), Receiver: onCall,
	}
	return p.commit(ctx, catalog.Command{
		At: now.AddDate(0, 0, -2).UnixNano(), Change: catalog.SetNotificationRule{NotificationRule: rule},
	})
}

// addDeadLetter sets an invalid event aside, as a region does with one from Kafka.
func (p *Platform) addDeadLetter(ctx context.Context, now time.Time) error {
	body := []byte(`{"eventType": "COMPLETE", "eventTime": "last night", "run": {"runId": "7"},
		"job": {"namespace": "shop-warehouse", "name": "returns_daily"}}`)
	decoded := openlineage.Decode(ingest.Message{Body: body, Region: shop.Lake, Received: now})
	if !decoded.Fatal() {
		return errors.New("the sample of an invalid event was accepted")
	}
	message := ingest.Undecoded{Source: "kafka lineage/0@1042", Reason: decoded.Rejected[0].Error(), Body: body}
	_, err := p.regions[shop.Lake].server.Node.AppendDelivery(ctx, ingest.Delivery{
		Events: make([][]graph.Delta, 1), Undecoded: map[int]ingest.Undecoded{0: message},
	})
	return err
}

// addTaggedReads logs yesterday's queries of a table with personal data.
func (p *Platform) addTaggedReads(ctx context.Context, now time.Time) error {
	var messages []map[string]any
	for i, q := range []struct{ user, statement string }{
		{"mei", "SELECT user_id, email FROM dim.dim_user WHERE country = 'DE'"},
		{"jonas", "SELECT country, COUNT(*) FROM dim.dim_user GROUP BY country"},
		{"mei", "SELECT email FROM dim.dim_user WHERE user_id = 1042"},
	} {
		messages = append(messages, map[string]any{"query": map[string]any{
			"namespace": "hive://metastore.shop.example:9083", "user": q.user, "statement": q.statement,
			"time": now.UTC().Truncate(24 * time.Hour).Add(-12*time.Hour - time.Duration(i)*time.Minute),
		}})
	}
	body, err := json.Marshal(messages)
	if err != nil {
		return err
	}
	return p.send(ctx, shop.Request{
		Region: shop.Lake, Path: "/api/v1/lineage/batch?wait=applied", ContentType: "application/json", Body: body,
	})
}

// sendAsSource sends a batch of messages as the scan of a connected source.
func (p *Platform) sendAsSource(ctx context.Context, name string, r shop.Request) error {
	var messages []json.RawMessage
	if err := json.Unmarshal(r.Body, &messages); err != nil {
		return err
	}
	var listing ingest.Listing
	for i, m := range messages {
		listing.Items = append(listing.Items, ingest.Item{Where: fmt.Sprint("item ", i+1), Body: m})
	}
	region := source.LoadOptions{Server: "http://" + p.regions[r.Region].config.Listen}
	_, err := source.SendListing(ctx, name, "dashboards", &listing, region)
	return err
}
