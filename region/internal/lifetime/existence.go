package lifetime

import (
	"slices"

	"headwater/graph"
	"headwater/graph/plan"
	"headwater/graph/view"
)

// existenceOrigin is that of the reports which drop or revive a table because that happened under another of its names.
const existenceOrigin = Origin + "/existence"

// existence returns the report that is needed for a table to be deleted exactly if the reports under all its names imply that.
//
// A store records deletions by name, and shows those of the name that the others resolve to. The names that count here are those
// that naming rules have joined. Other aliases may outlive a table, as its folder does.
func existence(h view.NameHistory) ([]graph.Delta, error) {
	names := []graph.ID{h.Name.ID()}
	var reported []*plan.Contribution
	for _, c := range h.Contributions {
		switch id := c.Record.Subject.ID(); {
		case c.Record.Origin == graph.RuleOrigin && c.Record.DeletedAt() == 0 && slices.Contains(h.IDs, id):
			names = append(names, id)
		case c.Record.Origin != existenceOrigin:
			reported = append(reported, c)
		}
	}
	if len(reported) == len(h.Contributions) {
		return nil, nil
	}
	shown, err := plan.DeletionsOf(names[0], h.Contributions)
	if err != nil {
		return nil, err
	}
	joint, err := plan.JointDeletions(names, reported)
	if err != nil {
		return nil, err
	}

	d := graph.Delta{Subject: h.Name, Origin: existenceOrigin}
	table := graph.Dataset{Name: h.Name}
	switch is, want := shown.At(plan.Forever), joint.At(plan.Forever); {
	case (is == nil) == (want == nil):
		return nil, nil
	case want == nil:
		// It has been written under another name, or the rule that brought the drop is gone.
		d.Time = is.Dropped + 1
		if len(joint) > 0 {
			d.Time = max(d.Time, joint[len(joint)-1].Revived)
		}
	case want.RenamedTo.IsZero():
		d.Time, table.Lifecycle = want.Dropped, graph.LifecycleDrop
	default:
		d.Time, table = want.Dropped, graph.Dataset{Name: want.RenamedTo, Lifecycle: graph.LifecycleRename, RenamedFrom: h.Name}
	}
	d.Content.Writes = []graph.Dataset{table}
	return []graph.Delta{d}, nil
}
