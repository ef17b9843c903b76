package rpc

import (
	"context"
	"errors"
	"slices"
	"strings"

	"connectrpc.com/connect"

	"headwater/internal/doubt"
	"headwater/internal/problem"
	pb "headwater/region/rpc/internal/regionpb"
)

// doubtsChunk is the size of one response. The names in thousands of files take megabytes.
const doubtsChunk = 1 << 20

// Doubts asks the region what it knows to lack. The parts of last, which may be nil, are not sent again.
func (c *Client) Doubts(ctx context.Context, last *doubt.Knowledge) (k *doubt.Knowledge, err error) {
	err = c.call(ctx, "Doubts", &route{}, func(ctx context.Context) error {
		stream, err := c.region.Doubts(ctx, &pb.DoubtsRequest{Region: c.o.Region, Known: last.Versions()})
		if err != nil {
			return err
		}
		var encoded []byte
		for stream.Receive() {
			encoded = append(encoded, stream.Msg().Chunk...)
		}
		if err = stream.Err(); err == nil {
			k, err = last.Decode(encoded)
		} else if strings.Contains(fromWire(err).Error(), "404 ") {
			k, err = &doubt.Knowledge{Always: []doubt.Doubt{tooOld(c.o.Region)}}, nil
		}
		return errors.Join(err, stream.Close())
	})
	return k, err
}

func tooOld(region string) doubt.Doubt {
	d := doubt.OfProblem(doubt.Pending, nil, problem.RegionTooOld.New(region))
	d.Remedy = "Upgrade the region."
	return d
}

func (s *service) Doubts(ctx context.Context, m *pb.DoubtsRequest, stream *connect.ServerStream[pb.DoubtsResponse]) error {
	return s.run(ctx, func() error {
		if err := s.checkRegion(m.Region); err != nil {
			return err
		}
		k := &doubt.Knowledge{}
		if s.o.Doubts != nil {
			k = s.o.Doubts(ctx)
		}
		encoded, err := k.Encode(m.Known)
		for chunk := range slices.Chunk(encoded, doubtsChunk) {
			if err == nil {
				err = stream.Send(&pb.DoubtsResponse{Chunk: chunk})
			}
		}
		return err
	})
}
