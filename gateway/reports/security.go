package reports

import (
	"context"

	"headwater/analysis/report"
	"headwater/analysis/tags"
	"headwater/graph/view"
)

var securityReport = Definition{
	Name: "security", Title: "Security", Description: "Where tagged data ends up: in nodes of too low a level, and in other regions.",
	Compute: func(ctx context.Context, in *Input) (r *report.Report, _ error) {
		if in.Tags == nil {
			return nil, badInput("name: tags are propagated by gateways, so a region has no report security; ask a gateway")
		}
		x, err := in.Tags.Await(ctx, nil)
		if err != nil {
			return nil, err
		}
		err = in.Read(ctx, func(v view.View) (_ []view.Gap, err error) {
			r, err = tags.Security(ctx, v, x)
			return nil, err
		})
		return r, err
	},
}
