package journal

import (
	"bytes"
	"cmp"
	"context"
	"encoding/binary"
	"fmt"
	"strings"

	"github.com/klauspost/compress/s2"

	"headwater/graph"
	"headwater/graph/codec"
	"headwater/ingest"
)

// Read returns the reports that arrived in [from, until) and that want selects, in their order. want sees them without
// contents and facets. Equal contents share their memory.
func Read(ctx context.Context, s ingest.StateReader, from, until int64, want func(*Report) bool) ([]*Report, error) {
	var reports []*Report
	blobs := map[int64][]byte{}
	err := scan(ctx, s, from, until, func(arrived int64, p *page, retracted []byte) {
		for i := range p.reports {
			r := &p.reports[i]
			r.Arrived, r.Index, r.Sender, r.page = arrived, i, p.sender, p
			r.Sender.Source = cmp.Or(r.Sender.Source, graph.System(r.Origin))
			if i < len(retracted) && retracted[i] != 0 || !want(r) {
				continue
			}
			r.page = nil
			reports = append(reports, new(*r))
			for _, hash := range r.hashes {
				blobs[hash] = nil
			}
		}
	})
	if err != nil || len(reports) == 0 {
		return nil, err
	}

	// A blob is in the page of its report, or in an earlier one of that week.
	from, until = reports[0].Arrived/week*week, reports[len(reports)-1].Arrived+1
	if err := scan(ctx, s, from, until, func(_ int64, p *page, _ []byte) {
		for _, b := range p.blobs {
			if have, wanted := blobs[b.hash]; wanted && have == nil {
				blobs[b.hash] = bytes.Clone(b.bytes)
			}
		}
	}); err != nil {
		return nil, err
	}

	contents := map[int64]graph.Content{0: {}}
	for _, r := range reports {
		hash := r.hashes[0]
		if _, decoded := contents[hash]; !decoded {
			if contents[hash], err = graph.DecodeContent(blobs[hash]); err != nil {
				return nil, fmt.Errorf("read a report about %s: %w", r.Subject, err)
			}
		}
		r.Content = contents[hash]
		for i := range r.Observed {
			r.Observed[i].Facets = blobs[r.hashes[1+i]]
		}
	}
	return reports, nil
}

// Facets returns the hash of the facets of observation i, or 0 if it has none. Their text is nil if an earlier write
// had it too. Only the function that selects for Read may call it.
func (r *Report) Facets(i int) (hash int64, text []byte) {
	p := r.page
	if p.byHash == nil {
		p.byHash = make(map[int64][]byte, len(p.blobs))
		for _, b := range p.blobs {
			p.byHash[b.hash] = b.bytes
		}
	}
	return r.hashes[1+i], p.byHash[r.hashes[1+i]]
}

// scan calls f with the pages that arrived in [from, until).
func scan(ctx context.Context, s ingest.StateReader, from, until int64,
	f func(arrived int64, p *page, retracted []byte)) (err error) {
	var retracted []byte
	s.Scan(timeKey(from), timeKey(until), func(key string, value []byte) bool {
		key, isPage := strings.CutSuffix(key, pageSuffix)
		if !isPage {
			retracted = bytes.Clone(value)
			return true
		}
		var p page
		if p, err = decodePage(value); err == nil {
			f(int64(binary.BigEndian.Uint64([]byte(key[len(key)-8:]))), &p, retracted)
		}
		retracted, err = nil, cmp.Or(err, ctx.Err())
		return err == nil
	})
	return err
}

// decodePage copies strings, unlike graph.Decode: one report must not keep its whole page in memory.
func decodePage(value []byte) (p page, _ error) {
	b, err := s2.Decode(nil, value)
	if err == nil && len(b) > 0 && b[0] == graph.FormatVersion {
		c := codec.Decoder(b[1:])
		codePage(&c, &p)
		if c.Done() {
			return p, nil
		}
	}
	return p, fmt.Errorf("read the record of arrivals: %w", graph.ErrFormat)
}

// Remove hides reports from later reads. Calls must not overlap until their transactions have been committed.
func Remove(s ingest.State, reports []*Report) {
	masks := map[string][]byte{}
	for _, r := range reports {
		key := timeKey(r.Arrived) + maskSuffix
		mask, ok := masks[key]
		if !ok {
			mask = bytes.Clone(s.Get(key))
		}
		mask = append(mask, make([]byte, max(r.Index+1-len(mask), 0))...)
		mask[r.Index], masks[key] = 1, mask
	}
	for key, mask := range masks {
		s.Set(key, mask)
	}
}
