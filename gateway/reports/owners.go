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
		return findUnowned(s), nil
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
		row := unowned{node: n, outputs: s.OutputCount(n)}
		for _, job := range s.Writers(n) {
			row.jobOwners = append(row.jobOwners, s.Owners(job)...)
		}
		row.jobOwners = slices.Compact(slices.Sorted(slices.Values(row.jobOwners)))
		if len(row.jobOwners) == 0 {
			findings++
		}
		rows.list = append(rows.list, row)
	}
	ranks := s.NameRanks()
	slices.SortFunc(rows.list, func(a, b unowned) int {
		return cmp.Or(cmp.Compare(min(len(a.jobOwners), 1), min(len(b.jobOwners), 1)),
			cmp.Compare(b.outputs, a.outputs), cmp.Compare(ranks[a.node], ranks[b.node]))
	})
	const headline = "Without any owner"
	return &report.Report{
		Columns: []report.Column{
			{Key: "type", Title: "Type", Type: report.Text},
			{Key: "job_owners", Title: "Job owners", Type: report.Text},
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
	node      snapshot.Node
	outputs   int
	jobOwners []string
}

func (u *unowned) kind() *report.Kind {
	if len(u.jobOwners) > 0 {
		return &jobOwner
	}
	return &noOwner
}

// unownedRows implements report.Rows.
type unownedRows struct {
	snapshot *snapshot.Snapshot
	list     []unowned
}

func (r unownedRows) Len() int { return len(r.list) }

func (r unownedRows) Subject(row int) report.Subject {
	u := &r.list[row]
	subject := report.About(r.snapshot, u.node, u.kind().Name)
	subject.Owners = u.jobOwners
	return subject
}

func (r unownedRows) Cell(row, column int) report.Cell {
	u := &r.list[row]
	switch column {
	case 0:
		return report.TextCell(strings.ToLower(r.snapshot.Kind(u.node)))
	case 1:
		return report.TextCell(strings.Join(u.jobOwners, ", "))
	}
	return report.NumberCell(u.outputs)
}

func (r unownedRows) Explain(row int) report.Explanation {
	return report.Explanation{Reason: r.list[row].kind().Description}
}
