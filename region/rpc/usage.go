package rpc

import (
	"context"
	"encoding/json"
	"errors"
	"strings"

	"headwater/ingest/usage"
	pb "headwater/region/rpc/internal/regionpb"
)

var errNoUsage = errors.New("the region keeps no usage; upgrade it")

// Usage asks the region what its query logs show.
func (c *Client) Usage(ctx context.Context, q usage.Question) (a usage.Answer, err error) {
	question, err := json.Marshal(q)
	if err != nil {
		return a, err
	}
	err = c.call(ctx, "Usage", &route{}, func(ctx context.Context) error {
		m, err := c.region.Usage(ctx, &pb.UsageRequest{Region: c.o.Region, Question: question})
		switch {
		case err == nil:
			return json.Unmarshal(m.Answer, &a)
		case strings.HasPrefix(fromWire(err).Error(), "404 "):
			return errNoUsage // the region is of a release without the method
		}
		return err
	})
	return a, err
}

func (s *service) Usage(ctx context.Context, m *pb.UsageRequest) (*pb.UsageResponse, error) {
	response := &pb.UsageResponse{}
	return response, s.run(ctx, func() error {
		if err := s.checkRegion(m.Region); err != nil {
			return err
		}
		var q usage.Question
		if s.o.Usage == nil || json.Unmarshal(m.Question, &q) != nil {
			return badRequest("%v", errNoUsage)
		}
		a, err := s.o.Usage(ctx, q)
		if err == nil {
			response.Answer, err = json.Marshal(a)
		}
		return err
	})
}
