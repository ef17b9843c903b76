package plan

import (
	"cmp"
	"strings"

	"headwater/graph"
)

// A Version is what a contribution reports at one point in time.
type Version struct {
	Record  Record
	Content *graph.Content // nil: nothing is valid
	// Provisional is set if no run has completed yet.
	Provisional bool
	// From is since when Content has been valid.
	From int64
	// Reported is the name that the producer has used, if that is another name of the job in Record.Subject.
	// Evidence then says why the two are one. See graph.Key.AsPartOf.
	Reported graph.Name `json:",omitzero"`
	Evidence string     `json:",omitempty"`
}

// ReportedName returns the name that the producer has used for the subject.
func (v *Version) ReportedName() graph.Name { return cmp.Or(v.Reported, v.Record.Subject) }

// Authority returns that of the contribution.
func (v *Version) Authority() graph.Authority {
	var kind string
	if v.Content != nil {
		kind = v.Content.Facts.Kind
	} else if strings.HasSuffix(v.ReportedName().Name, graph.ViewSuffix) {
		kind = "VIEW"
	}
	return graph.AuthorityOf(v.Record.Origin, kind)
}
