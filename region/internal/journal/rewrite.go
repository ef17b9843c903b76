package journal

import (
	"bytes"
	"slices"
	"strings"

	"github.com/klauspost/compress/s2"

	"headwater/graph"
	"headwater/ingest"
)

func encodePage(p *page) []byte {
	//lint:ignore SA1019 the stored format uses S2
	return s2.Encode(nil, graph.Encode(nil, p, codePage))
}

// Replace stores reports in place of those with their IDs. Calls must not overlap until they have been committed.
func (j *Journal) Replace(s ingest.State, reports []*Report) error {
	byPage := map[int64][]*Report{}
	for _, r := range reports {
		byPage[r.Arrived] = append(byPage[r.Arrived], r)
	}
	for arrived, reports := range byPage {
		key := timeKey(arrived) + pageSuffix
		value := s.Get(key)
		if value == nil {
			continue // its week has just expired
		}
		p, err := decodePage(value)
		if err != nil {
			return err
		}
		for _, r := range reports {
			own := j.newPage(p.sender, [][]graph.Delta{{r.Delta}})
			p.blobs = append(p.blobs, own.blobs...) // later pages may refer to the old ones
			p.reports[r.Index] = own.reports[0]
		}
		s.Set(key, encodePage(&p))
	}
	return nil
}

// Rewrite passes the reports in a value of the state through a function, which sees their names, contents and facets
// separately. It returns nil if nothing changes, or if the key is not that of a page.
func Rewrite(key string, value []byte, rewrite func(graph.Delta) graph.Delta) ([]byte, error) {
	if !strings.HasPrefix(key, weekPrefix) || !strings.HasSuffix(key, pageSuffix) {
		return nil, nil
	}
	p, err := decodePage(value)
	if err != nil {
		return nil, err
	}
	before := graph.Encode(nil, &p, codePage)
	for i := range p.reports {
		r := &p.reports[i]
		job := graph.Name{Kind: graph.ProcessKind, Namespace: r.Namespace}
		r.Delta, r.Namespace = rewrite(r.Delta), rewrite(graph.Delta{Subject: job}).Subject.Namespace
	}

	// A blob keeps its hash, by which other pages refer to it.
	for i := range p.blobs {
		b := &p.blobs[i]
		if content, err := graph.DecodeContent(slices.Clone(b.bytes)); err == nil {
			d := rewrite(graph.Delta{Content: content})
			b.bytes = graph.AppendContent(nil, &d.Content)
		} else {
			b.bytes = rewrite(graph.Delta{Observed: []graph.Observation{{Facets: b.bytes}}}).Observed[0].Facets
		}
	}
	if bytes.Equal(before, graph.Encode(nil, &p, codePage)) {
		return nil, nil
	}
	return encodePage(&p), nil
}
