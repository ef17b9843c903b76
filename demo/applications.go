package demo

import (
	"bytes"
	"context"
	_ "embed"
	"errors"
	"fmt"
	"io"
	"net/http"
	"time"

	"headwater/demo/shop"
)

// probeResults is a sample of what headwater probe sends. A real probe needs a database.
//
//go:embed probe.json
var probeResults []byte

// metabase is the namespace of the dashboards, which the demo sends as a connected source.
const metabase = "metabase://reports.shop.example"

// sendApplications sends what the applications send and a query log, each to its region, and waits until it can be queried.
func (p *Platform) sendApplications(ctx context.Context, now time.Time) error {
	requests, err := shop.Requests()
	if err != nil {
		return err
	}
	queries, err := shop.QueryLog(now)
	if err != nil {
		return err
	}
	for _, r := range append(requests, queries) {
		if bytes.Contains(r.Body, []byte(metabase)) {
			err = p.sendAsSource(ctx, "metabase", r)
		} else {
			err = p.send(ctx, r)
		}
		if err != nil {
			return fmt.Errorf("send the sample applications to region %s: %w", r.Region, err)
		}
	}
	for name, r := range p.regions {
		// Otherwise the region would wait for more spans of the traces, for 10 seconds.
		err := r.server.Traces.Flush(ctx)
		if err == nil {
			err = r.server.Node.WaitApplied(ctx, r.server.Node.Receipt())
		}
		if err != nil {
			return fmt.Errorf("load the sample applications of %s: %w", name, err)
		}
	}
	results := shop.Request{Region: shop.Apps, Path: "/api/v1/lineage?wait=settled", ContentType: "application/json"}
	results.Body = probeResults
	if err := p.send(ctx, results); err != nil {
		return fmt.Errorf("send the sample results of a probe: %w", err)
	}
	return nil
}

// send sends a request to its region.
func (p *Platform) send(ctx context.Context, r shop.Request) (err error) {
	req, err := http.NewRequestWithContext(ctx, http.MethodPost, "http://"+p.regions[r.Region].config.Listen+r.Path, bytes.NewReader(r.Body))
	if err != nil {
		return err
	}
	req.Header.Set("Content-Type", r.ContentType)
	res, err := http.DefaultClient.Do(req)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, res.Body.Close()) }()
	answer, err := io.ReadAll(res.Body)
	if err == nil && res.StatusCode >= http.StatusMultipleChoices {
		err = fmt.Errorf("%s: %s %s", r.Path, res.Status, answer)
	}
	return err
}
