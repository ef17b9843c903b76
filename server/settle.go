package server

import (
	"context"
	"encoding/json"
	"fmt"
	"net/http"
	"strings"
	"time"

	"headwater/graph/view"
	"headwater/ingest"
)

// maxSettleWait is how long a request to GraphQL with the parameter wait=settled waits at most.
const maxSettleWait = 30 * time.Second

// A settlingSink is the sink of intake. Its events are settled once their tags have been propagated too.
type settlingSink struct {
	reportSink
	region *Region
}

// WaitSettled replaces that of the node.
func (s settlingSink) WaitSettled(ctx context.Context, receipt ingest.Receipt) error {
	return s.region.waitSettled(ctx, receipt)
}

// waitSettled waits until all that follows from the events up to a receipt can be read.
func (s *Region) waitSettled(ctx context.Context, receipt ingest.Receipt) error {
	// After a start, the naming rules may add aliases behind the receipt.
	if !s.readiness.caughtUp.Load() {
		select {
		case <-s.readiness.ruled:
			receipt = s.Node.Receipt()
		case <-ctx.Done():
			return fmt.Errorf("%s is not settled yet, since the region has just started: %w", receipt, ctx.Err())
		}
	}
	if err := s.Node.WaitSettled(ctx, receipt); err != nil {
		return err
	}
	_, err := s.tags.Await(ctx, nil)
	return err
}

// settle implements api.Options.Settle.
func (s *Region) settle(ctx context.Context) []view.Gap {
	if err := s.waitSettled(ctx, s.Node.Receipt()); err != nil {
		return []view.Gap{{Region: s.config.Region, Reason: err.Error()}}
	}
	return nil
}

// settle implements api.Options.Settle.
func (s *Gateway) settle(ctx context.Context) []view.Gap {
	gaps := s.Gateway.WaitSettled(ctx)
	if _, err := s.tags.Await(ctx, nil); err != nil && len(gaps) == 0 {
		for _, region := range s.Gateway.Followers() {
			gaps = append(gaps, view.Gap{Region: region.Name, Reason: err.Error()})
		}
	}
	return gaps
}

// withSettling makes requests to GraphQL with the parameter wait=settled wait until all is settled that has been
// acknowledged. If that fails, they are refused.
func withSettling(settle func(context.Context) []view.Gap, graphql http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		// Other values have never had an effect here, and are not refused.
		if r.URL.RawQuery == "" || r.URL.Query().Get("wait") != "settled" {
			graphql.ServeHTTP(w, r)
			return
		}
		ctx, cancel := context.WithTimeout(r.Context(), maxSettleWait)
		defer cancel()
		var reasons []string
		for _, gap := range settle(ctx) {
			reasons = append(reasons, "region "+gap.Region+": "+gap.Reason)
		}
		if len(reasons) == 0 {
			graphql.ServeHTTP(w, r)
			return
		}

		w.Header().Set("Content-Type", "application/json")
		w.Header().Set("Retry-After", "1")
		w.WriteHeader(http.StatusGatewayTimeout)
		problem := map[string]any{
			"message":    "the graph has not settled: " + strings.Join(reasons, "; "),
			"extensions": map[string]string{"code": "TIMEOUT"},
		}
		_ = json.NewEncoder(w).Encode(map[string]any{"errors": []any{problem}}) // the client may be gone
	})
}
