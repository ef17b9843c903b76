package rpc

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"math"
	"slices"
	"strings"

	"headwater/analysis/health"
	"headwater/graph"
	"headwater/graph/codec"
	"headwater/ingest/runs"
	pb "headwater/region/rpc/internal/regionpb"
)

var errNoRuns = errors.New("the region keeps no history of runs; upgrade it")

// A runsQuestion is a question as it is sent.
type runsQuestion struct {
	health.Question
	// Packed asks for the sums of runs in binary form, which is much quicker than JSON. Older regions ignore it.
	Packed bool `json:",omitempty"`
}

// packedMark begins an answer in binary form. JSON never begins with it.
const packedMark = 0

func codeSpending(c *codec.Coder, found *[]health.Found) {
	empty := &runs.History{}
	codec.List(c, found, 1, func(c *codec.Coder, f *health.Found) {
		c.Int(&f.Index)
		for _, amount := range [...]*float64{&f.Spent.Cost, &f.Spent.Seconds} {
			bits := math.Float64bits(*amount)
			c.Uint(&bits)
			*amount = math.Float64frombits(bits)
		}
		c.Bool(&f.Spent.Wrote)
		f.History = empty
	})
}

// Runs asks the region about its history of runs.
func (c *Client) Runs(ctx context.Context, q health.Question) (a health.Answer, err error) {
	request := &pb.RunsRequest{Region: c.o.Region}
	if request.Question, err = json.Marshal(runsQuestion{q, q.Topic == health.Spending}); err != nil {
		return a, err
	}
	for _, id := range q.IDs {
		request.Ids = append(request.Ids, id[:]...)
	}
	err = c.call(ctx, "Runs", &route{}, func(ctx context.Context) error {
		m, err := c.region.Runs(ctx, request)
		switch {
		case err == nil && bytes.HasPrefix(m.Answer, []byte{packedMark}):
			a.Found, err = graph.Decode(m.Answer[1:], "sums of runs", codeSpending)
		case err == nil:
			return json.Unmarshal(m.Answer, &a)
		case strings.HasPrefix(fromWire(err).Error(), "404 "):
			return errNoRuns // the region is of a release without the method
		}
		return err
	})
	if slices.ContainsFunc(a.Found, func(f health.Found) bool { return f.Index < 0 || f.Index >= len(q.IDs) || f.History == nil }) {
		return health.Answer{}, errors.New("the region has answered about runs that were not asked for")
	}
	return a, err
}

func (s *service) Runs(ctx context.Context, m *pb.RunsRequest) (*pb.RunsResponse, error) {
	response := &pb.RunsResponse{}
	return response, s.run(ctx, func() error {
		if err := s.checkRegion(m.Region); err != nil {
			return err
		}
		var q runsQuestion
		if s.o.Runs == nil || json.Unmarshal(m.Question, &q) != nil || len(m.Ids)%len(graph.ID{}) != 0 {
			return badRequest("%v", errNoRuns)
		}
		for id := range slices.Chunk(m.Ids, len(graph.ID{})) {
			q.IDs = append(q.IDs, graph.ID(id))
		}
		a, err := s.o.Runs(ctx, q.Question)
		if err == nil && q.Packed {
			response.Answer = graph.Encode([]byte{packedMark}, &a.Found, codeSpending)
		} else if err == nil {
			response.Answer, err = json.Marshal(a)
		}
		return err
	})
}
