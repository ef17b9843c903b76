package gateway

import (
	"context"
	"errors"
	"net/http"

	"headwater/analysis/health"
	"headwater/broker"
	"headwater/gateway/catalog"
	"headwater/graph"
	"headwater/graph/view"
	"headwater/ingest/usage"
	"headwater/internal/cluster/call"
	"headwater/internal/doubt"
	"headwater/member"
	"headwater/region/bus"
	"headwater/region/bus/embedded"
	"headwater/region/bus/kafka"
	"headwater/region/cdc"
	"headwater/region/rpc"
)

// A Link connects a gateway to one region.
type Link struct {
	// Reader reads the region's graph, Stream its changes.
	Reader view.Reader
	Stream bus.Stream
	// Status asks the region for its health and position.
	Status func(ctx context.Context) (rpc.Status, error)
	// Write forwards a change to the region. If it is nil, changes are refused.
	Write func(ctx context.Context, w rpc.Write) (receipt string, err error)
	// Usage asks the region what its query logs show. If it is nil, the region is a gap in such answers.
	Usage func(ctx context.Context, q usage.Question) (usage.Answer, error)
	// Runs asks the region about its history of runs. If it is nil, the region is a gap in such answers.
	Runs func(ctx context.Context, q health.Question) (health.Answer, error)
	// Doubts asks the region what it knows to lack, given its last answer. If it is nil, that is nothing.
	Doubts func(ctx context.Context, last *doubt.Knowledge) (*doubt.Knowledge, error)
	// Changes scans the region and reads its edits. If it is nil, the region is a gap of exports and of the change feed.
	Changes cdc.Source
	// Restrict tells the region whether there are policies. If it is nil, the region is not told.
	Restrict func(ctx context.Context, r Restriction) error
	// Calls reaches further methods of the region. If it is nil, it has none.
	Calls *call.Client
	Close func() error
}

// dial is the default of Options.Connect. It doesn't wait for a connection.
func (o *Options) dial(r catalog.Region) (Link, error) {
	c, err := rpc.NewClient(rpc.ClientOptions{
		Region: r.Name, Addresses: r.Addresses, TLS: o.TLS, Dial: member.Dialer(o.TLS).DialContext, Log: o.Log,
	})
	if err != nil {
		return Link{}, err
	}
	scheme := "http://"
	if o.TLS != nil {
		scheme = "https://"
	}
	streams := make([]bus.Stream, len(r.Addresses))
	changes := &cdc.Client{HTTP: &http.Client{Transport: o.HTTP.Transport}}
	for i, address := range r.Addresses {
		changes.URLs = append(changes.URLs, scheme+address)
		streams[i] = &embedded.Client{URL: scheme + address, HTTP: &http.Client{Transport: o.HTTP.Transport}}
	}
	link := Link{Reader: c, Stream: failoverStream(streams), Status: c.Status, Write: c.Write, Usage: c.Usage, Runs: c.Runs, Changes: changes, Close: c.Close}
	link.Doubts, link.Calls = c.Doubts, &call.Client{Region: r.Name, HTTP: changes.HTTP, URLs: changes.URLs}
	link.Restrict = func(ctx context.Context, r Restriction) error {
		return sendRestriction(ctx, changes.HTTP, changes.URLs, r)
	}
	if len(o.Kafka.Addresses) > 0 {
		topic := &kafka.Stream{Options: KafkaOptions(o.Kafka, o.Topic, r.Name), From: link.Stream}
		link.Stream = &bus.Fallback{Preferred: topic, Direct: link.Stream, Log: o.Log.With("region", r.Name)}
	}
	return link, nil
}

// DefaultTopic is the default prefix of the Kafka topics of change streams.
const DefaultTopic = "headwater.changes"

// KafkaOptions returns where Kafka has the change stream of a region: in a topic of its own, which is called
// topic.region.
func KafkaOptions(c broker.Cluster, topic, region string) kafka.Options {
	return kafka.Options{Cluster: c, Topic: topic + "." + region, Region: region}
}

// A failoverStream is one stream that several addresses serve. If one fails the next is tried.
type failoverStream []bus.Stream

func (s failoverStream) Follow(ctx context.Context, c bus.Cursor, f bus.Filter, emit func([]bus.Entry) error) error {
	return s.try(ctx, func(one bus.Stream) error { return one.Follow(ctx, c, f, emit) })
}

func (s failoverStream) Snapshot(
	ctx context.Context, f bus.Filter, emit func([]graph.Name) error,
) (cursor bus.Cursor, err error) {
	err = s.try(ctx, func(one bus.Stream) error {
		cursor, err = one.Snapshot(ctx, f, emit)
		return err
	})
	return cursor, err
}

// try calls f with one stream after the other until it succeeds or returns an error that the others would return as
// well.
func (s failoverStream) try(ctx context.Context, f func(bus.Stream) error) error {
	var errs []error
	for _, one := range s {
		err := f(one)
		if err == nil || ctx.Err() != nil || errors.Is(err, bus.ErrExpired) || errors.Is(err, bus.ErrDiverged) {
			return err
		}
		errs = append(errs, err)
	}
	return errors.Join(errs...)
}
