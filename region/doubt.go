package region

import (
	"context"

	"headwater/graph/view"
)

// Doubted returns a reader of the node whose views have a gap while doubt returns a reason.
func (n *Node) Doubted(doubt func() string) view.Reader { return doubted{n, doubt} }

type doubted struct {
	*Node
	doubt func() string
}

func (d doubted) View(ctx context.Context, at view.At) (view.View, error) {
	reason := d.doubt() // first, since a view stays as it is when the node catches up
	v, err := d.Node.View(ctx, at)
	if err == nil && reason != "" {
		v = doubtedView{viewWithGaps{v, []view.Gap{{Region: d.options.Region, Reason: reason}}}}
	}
	return v, err
}

// A doubtedView has gaps whatever is read from it.
type doubtedView struct{ viewWithGaps }

// Gaps returns the gaps, for answers that read nothing from the view, such as a report that was computed earlier.
func (v doubtedView) Gaps() []view.Gap { return v.gaps }
