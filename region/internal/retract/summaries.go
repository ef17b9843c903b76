package retract

import (
	"context"
	"slices"

	"headwater/graph"
	"headwater/ingest/naming"
	"headwater/ingest/redact"
	"headwater/internal/cluster/undo"
	"headwater/region/internal/journal"
)

// selectSummaries adds the summaries that include selected messages to the lost reports. A summary that includes other
// messages too is replaced by a revised one.
func (x *retraction) selectSummaries(ctx context.Context) error {
	if x.inputs == nil {
		return nil
	}
	heads := x.inputs.Summaries(&x.query, &x.result)
	for _, r := range x.retracted {
		if x.inputs.Role(&r.Delta) == undo.Head {
			heads[r.Key()] = true
		}
	}
	if len(heads) == 0 {
		return nil
	}

	var page int64 // that of the last head, if it is wanted
	count := 0
	reports, err := x.readJournal(ctx, x.from, func(r *journal.Report) bool {
		switch role := x.inputs.Role(&r.Delta); {
		case role == undo.Head && heads[r.Key()]:
			page = r.Arrived
		case role != undo.Tail || r.Arrived != page:
			page = 0
			return false
		}
		count++
		return count <= maxRetracted
	})
	if count > maxRetracted {
		return tooManyReports(count)
	}
	for len(reports) > 0 && err == nil {
		n := 1
		for n < len(reports) && x.inputs.Role(&reports[n].Delta) == undo.Tail {
			n++
		}
		err, reports = x.reviseSummary(ctx, reports[:n]), reports[n:]
	}
	return err
}

func (x *retraction) reviseSummary(ctx context.Context, summary []*journal.Report) (err error) {
	var revised []graph.Delta
	remains := false
	if head := summary[0]; !x.known[head.ID()] {
		if revised, remains, err = x.inputs.Revise(ctx, &x.query, &head.Delta); err != nil {
			return err
		}
	}
	for _, r := range summary {
		i := slices.IndexFunc(revised, func(d graph.Delta) bool { return d.Key() == r.Key() })
		if x.known[r.ID()] || remains && i < 0 {
			continue
		}
		x.result.Count++
		x.lose(r)
		if remains {
			next := *r
			next.Delta = x.canonical(revised[i])
			x.revised = append(x.revised, &next)
		}
	}
	return nil
}

// canonical returns a revised report in the form in which it would have been logged.
func (rt *Retractor) canonical(d graph.Delta) graph.Delta {
	d = naming.Delta(redact.Delta(d))
	if rt.Names.FoldDates {
		d = rt.Names.FoldDelta(d)
	}
	return d
}
