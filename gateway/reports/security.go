package reports

import (
	"context"

	"headwater/analysis/report"
	"headwater/analysis/tags"
	"headwater/gateway/catalog"
	"headwater/graph/view"
	"headwater/internal/doubt"
	"headwater/internal/problem"
)

var whichUnseen = Option{
	Name: "unseen", Default: "fold", Choices: []string{"fold", "list"},
	Description: "How to show the data stores in which a probe has not seen the values: as one row for each " +
		"namespace (fold), or each in a row of its own (list).",
}

var securityReport = Definition{
	Name: "security", Title: "Security",
	Description: "Where tagged data ends up, where it is less protected than it must be, and where it leaves its region.",
	Options:     []Option{whichUnseen},
	Compute: func(ctx context.Context, in *Input) (r *report.Report, _ error) {
		if in.Tags == nil {
			return nil, badInput("name: the security report is not available on a region; send the request to a gateway")
		}
		x, err := in.Tags.Await(ctx, nil)
		if err != nil {
			return nil, err
		}
		err = in.Read(ctx, func(v view.View) (_ []view.Gap, err error) {
			r, err = tags.SecurityWith(ctx, v, x, tags.SecurityOptions{FoldUnseen: in.Option(whichUnseen) == "fold"})
			return nil, err
		})
		if err != nil {
			return nil, err
		}
		r.Doubts, r.Scope = UnusedTags(in.State, x, ""), &doubt.Scope{ByColumn: true, Probes: true}
		for id := range x.All() {
			r.Scope.Readers = append(r.Scope.Readers, id)
		}
		return r, nil
	},
}

// UnusedTags returns a doubt for each defined tag that no node has, or for the one with a name unless that is empty. x may be nil.
func UnusedTags(state *catalog.State, x *tags.Index, name string) (doubts []doubt.Doubt) {
	used, defined := map[string]bool{}, false
	for id := range x.All() {
		for _, m := range x.Of(id) {
			used[m.Name] = true
		}
	}
	for d := range state.TagDefinitions() {
		if defined = true; !used[d.Name] && (name == "" || name == d.Name) {
			doubts = append(doubts, doubt.OfProblem(doubt.NoTags, nil, problem.TagUnused.New(d.Name)))
		}
	}
	if !defined && len(used) == 0 {
		doubts = append(doubts, doubt.OfProblem(doubt.NoTags, nil, problem.NoTags.New()))
	}
	return doubts
}
