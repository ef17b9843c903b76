package reports

import (
	"cmp"
	"context"
	"slices"
	"strings"

	"headwater/analysis/report"
	"headwater/graph/snapshot"
)

var (
	noOwner = report.Kind{
		Name: "no-owner", Finding: true, Description: "Neither the table nor a job that writes it has an owner.",
	}
	jobOwner = report.Kind{
		Name: "job-owner", Description: "The table has no owner of its own, but a job that writes it has one.",
	}
)

var ownersReport = Definition{
	Name: "owners", Title: "Owners", Description: "Tables, views, files and topics that have no owner.",
	Compute: func(ctx context.Context, in *Input) (*report.Report, error) {
		s, err := in.Snapshot(ctx)
		if err != nil {
			return nil, err
		}
		r := findUnowned(s)
		if len(in.gaps) > 0 {
			const why = "Nothing is reported while a region is unavailable, because that region may name the owners."
			return &report.Report{Columns: r.Columns, Kinds: r.Kinds, Notes: []string{why}}, nil
		}
		return r, nil
	},
}

// findUnowned lists the stored data without an owner: the findings first, and then what feeds the most data stores.
func findUnowned(s *snapshot.Snapshot) *report.Report {
	rows := unownedRows{snapshot: s}
	var stores, findings int
	for n := range s.DataStores() {
		if !report.IsStorage(s.Kind(n)) {
			continue
		}
		stores++
		if len(s.Owners(n)) > 0 {
			continue
		}
		// The owners of jobs are not named, because a job may be hidden from the reader.
		row := unowned{node: n, outputs: s.OutputCount(n), kind: &jobOwner}
		if !slices.ContainsFunc(s.Writers(n), func(job snapshot.Node) bool { return len(s.Owners(job)) > 0 }) {
			row.kind = &noOwner
			findings++
		}
		rows.list = append(rows.list, row)
	}
	ranks := s.NameRanks()
	slices.SortFunc(rows.list, func(a, b unowned) int {
		if a.kind != b.kind && a.kind.Finding {
			return -1
		}
		if a.kind != b.kind {
			return 1
		}
		return cmp.Or(cmp.Compare(b.outputs, a.outputs), cmp.Compare(ranks[a.node], ranks[b.node]))
	})
	const headline = "Without any owner"
	return &report.Report{
		Columns: []report.Column{
			{Key: "type", Title: "Type", Type: report.Text},
			{Key: "outputs", Title: "Directly downstream", Type: report.Number},
		},
		Kinds: []report.Kind{noOwner, jobOwner}, Rows: rows, Headline: headline,
		Summary: []report.Figure{
			report.Count(headline, findings),
			report.Count("Only the job has an owner", len(rows.list)-findings),
			report.Count("With an owner", stores-len(rows.list)),
		},
	}
}

// An unowned is a data store without an owner.
type unowned struct {
	node    snapshot.Node
	outputs int
	kind    *report.Kind
}

// unownedRows implements report.Rows.
type unownedRows struct {
	snapshot *snapshot.Snapshot
	list     []unowned
}

func (r unownedRows) Len() int { return len(r.list) }

func (r unownedRows) Subject(row int) report.Subject {
	return report.About(r.snapshot, r.list[row].node, r.list[row].kind.Name)
}

func (r unownedRows) Cell(row, column int) report.Cell {
	if column == 0 {
		return report.TextCell(strings.ToLower(r.snapshot.Kind(r.list[row].node)))
	}
	return report.NumberCell(r.list[row].outputs)
}

func (r unownedRows) Explain(row int) report.Explanation {
	return report.Explanation{Reason: r.list[row].kind.Description}
}
