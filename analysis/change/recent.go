package change

import (
	"context"
	"errors"
	"slices"
	"time"

	"headwater/graph"
	"headwater/graph/plan"
	"headwater/graph/view"
)

// A Class says what a change has done to its node.
type Class struct {
	Kind view.ChangeKind
	// Cosmetic is set if the node means what it did before. It is nil if the change was not examined.
	Cosmetic *bool
}

// Classify returns the class of each of the latest changes of the view now. It examines only so many modifications for
// being cosmetic, since each needs views of its own, and none after a gap.
//
// A store lists the first report about a data store as an addition. If that is a declaration about a data store which
// jobs had mentioned before, its class is a modification.
func Classify(
	ctx context.Context, reader view.Reader, now view.View, changes []view.Change, modifications int,
) (classes []Class, gaps []view.Gap, err error) {
	declared, gaps, err := declaredAdditions(ctx, now, changes)
	if err != nil {
		return nil, nil, err
	}
	for _, c := range changes {
		class, isWanted := Class{Kind: c.Kind}, declared[c.Node]
		if c.Kind == view.ChangeModified {
			isWanted = modifications > 0 && len(gaps) == 0
			modifications--
		} else {
			class.Cosmetic = new(false)
		}
		if isWanted {
			u, more, err := examineUpdate(ctx, reader, c.Node, c.Time)
			if err != nil {
				return nil, nil, err
			}
			if u.existed {
				class.Kind = view.ChangeModified
			}
			if len(more) == 0 {
				class.Cosmetic = new(!u.matters && u.before != 0)
			}
			gaps = append(gaps, more...)
		}
		classes = append(classes, class)
	}
	return classes, gaps, nil
}

// declaredAdditions returns the added data stores about which something is declared.
func declaredAdditions(
	ctx context.Context, now view.View, changes []view.Change,
) (map[graph.ID]bool, []view.Gap, error) {
	var added []graph.ID
	for _, c := range changes {
		if c.Kind == view.ChangeAdded && c.Node.Kind() == graph.DataStoreKind {
			added = append(added, c.Node)
		}
	}
	declared := map[graph.ID]bool{}
	gaps, err := now.Nodes(ctx, graph.SortedSet(added), 0, func(n view.Node) error {
		declared[n.ID] = len(n.Declared) > 0
		return nil
	})
	return declared, gaps, err
}

// Meaningful dates each modified node by its last change of meaning, and returns all, the latest first. A node that has had none
// counts as added.
func Meaningful(ctx context.Context, reader view.Reader, changes []view.Change) (_ []view.Change, gaps []view.Gap, err error) {
	changes = slices.Clone(changes)
	for i := range changes {
		c := &changes[i]
		for step := 0; step < 2*maxUpdates && c.Kind == view.ChangeModified && len(gaps) == 0; step++ {
			var u update
			if u, gaps, err = examineUpdate(ctx, reader, c.Node, c.Time); err != nil {
				return nil, nil, err
			}
			if u.matters || len(gaps) > 0 {
				break
			}
			if u.before == 0 {
				c.Kind = view.ChangeAdded
			} else {
				c.Time = u.before
			}
		}
	}
	changes = slices.DeleteFunc(changes, func(c view.Change) bool { return c.Time <= timeless })
	slices.SortFunc(changes, view.Change.Compare)
	return changes, gaps, nil
}

// An update is what a source has done to a node at one time. before is the time of the last one before it, or 0.
type update struct {
	// existed is set if the node was known before.
	existed, matters bool
	before           int64
}

// A state is a node at one time. node is nil if it did not exist.
type state struct {
	node     *view.Node
	versions map[graph.Key]plan.Version
}

func examineUpdate(ctx context.Context, reader view.Reader, id graph.ID, at int64) (u update, gaps []view.Gap, err error) {
	was, gaps, err := stateAt(ctx, reader, id, at-1)
	if err != nil || was.node == nil {
		return u, gaps, err
	}
	u.existed = true
	now, more, err := stateAt(ctx, reader, id, at+int64(Instant))
	if gaps = append(gaps, more...); err != nil || now.node == nil {
		return update{existed: true, matters: true}, gaps, err
	}

	isDeclared := len(now.node.Declared) != len(was.node.Declared)
	for key, v := range now.versions {
		isDeclared = isDeclared || v.From == at && graph.IsDeclaration(key.Origin)
	}
	if len(was.versions) == 0 {
		return update{existed: true, matters: isDeclared}, gaps, nil
	}

	// Only a source that has reported before can change anything. A new one adds what was not known.
	var texts []plan.Version
	changed := false
	for key, v := range now.versions {
		if v.Content.SQL != "" {
			texts = append(texts, v)
		}
		old, known := was.versions[key]
		if !known || old.From == v.From {
			continue
		}
		_, isDerived := graph.SourceOrigin(key.Origin)
		changed = changed || !isDerived
		u.matters = u.matters || !isDerived && (v.Content.SQL == "" || old.Content.SQL == "") && !sameLineage(old.Content, v.Content)
	}
	for key, v := range was.versions {
		if _, isDerived := graph.SourceOrigin(key.Origin); !isDerived {
			u.before = max(u.before, v.From)
		}
	}
	hasOtherFacts := changed && (len(compareFacts(was.node, now.node)) > 0 || !slices.Equal(was.node.Facts.Owners, now.node.Facts.Owners))
	u.matters = u.matters || isDeclared || hasOtherFacts || was.node.Deleted != 0 ||
		slices.ContainsFunc(jobChanges(ctx, was.versions, texts, nil), func(c Change) bool { return !c.Echo })
	return u, gaps, ctx.Err()
}

// timeless is the time of what has always been so, such as that a table exists which a log has only read.
const timeless = 1

func stateAt(ctx context.Context, reader view.Reader, id graph.ID, at int64) (s state, gaps []view.Gap, err error) {
	v, err := reader.View(ctx, view.At{AsOf: time.Unix(0, at)})
	if err != nil {
		return s, nil, err
	}
	defer func() { err = errors.Join(err, v.Close()) }()
	if gaps, err = v.Nodes(ctx, []graph.ID{id}, 0, func(n view.Node) error {
		s.node = &n
		return nil
	}); err != nil {
		return s, nil, err
	}
	s.versions = map[graph.Key]plan.Version{}
	more, err := v.Contributions(ctx, []graph.ID{id}, func(version plan.Version) error {
		if version.Content != nil && version.From > timeless && version.Record.Origin != "rule" {
			s.versions[version.Record.Key()] = version
		}
		return nil
	})
	return s, append(gaps, more...), err
}

// sameLineage reports whether two contents have the same flows, and the same columns in their outputs.
func sameLineage(a, b *graph.Content) bool {
	lineage := func(c *graph.Content) *graph.Content {
		bare := &graph.Content{Processes: c.Processes}
		for _, d := range c.Reads {
			bare.Reads = append(bare.Reads, graph.Dataset{Name: d.Name})
		}
		for _, d := range c.Writes {
			output := graph.Dataset{Name: d.Name, Lineage: d.Lineage, Aliases: d.Aliases}
			for _, column := range d.Facts.Columns {
				output.Facts.Columns = append(output.Facts.Columns, graph.Field{Path: column.Path})
			}
			bare.Writes = append(bare.Writes, output)
		}
		return bare
	}
	return lineage(a).Equal(lineage(b))
}

// At least minTogether nodes that are added with no more than togetherPause between them are one change.
const minTogether, togetherPause = 10, int64(time.Minute)

// Together keeps the first of the nodes that were added together, as by a first scan. others counts the rest, for each change that is
// kept. changes are sorted, the latest first. Other kinds of changes stay, and split no group: regions write at the same time.
func Together(changes []view.Change) (kept []view.Change, others []int) {
	// Collect the positions of the additions, by group.
	var groups [][]int
	previous := -1
	for i, c := range changes {
		if c.Kind != view.ChangeAdded {
			continue
		}
		if previous < 0 || changes[previous].Time-c.Time > togetherPause {
			groups = append(groups, nil)
		}
		groups[len(groups)-1], previous = append(groups[len(groups)-1], i), i
	}

	counts, folded := make([]int, len(changes)), make([]bool, len(changes))
	for _, group := range groups {
		if len(group) >= minTogether {
			counts[group[0]] = len(group) - 1
			for _, i := range group[1:] {
				folded[i] = true
			}
		}
	}
	for i, c := range changes {
		if !folded[i] {
			kept, others = append(kept, c), append(others, counts[i])
		}
	}
	return kept, others
}
