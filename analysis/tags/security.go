package tags

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"

	"headwater/analysis/report"
	"headwater/graph"
	"headwater/graph/view"
)

// The kinds of rows of the security report, in its order.
const (
	levelTooLow  = "level-too-low"
	leavesRegion = "leaves-region"
	noLevel      = "no-level"
	notCompared  = "not-compared"
	withinLevel  = "within-level"
)

var securityKinds = []report.Kind{
	{Name: levelTooLow, Finding: true, Description: "The data store's security level is too low for the data that it contains."},
	{Name: leavesRegion, Finding: true, Description: "Tagged data that originates in another region arrives here."},
	{Name: noLevel, Description: "The data store contains classified data but has no security level of its own."},
	{Name: notCompared, Description: "The data store contains data whose tag has no security level."},
	{Name: withinLevel, Description: "The data store's security level is high enough for the tag."},
}

// A securityRow is about the columns of one data store that have one tag.
type securityRow struct {
	kind, tag string
	// nodes are the columns, or the data store itself. The first is the subject.
	nodes []graph.ID
	// path leads to the subject.
	path []graph.ID
	// mark is the one that arrives at the subject.
	mark *Mark
	// level is that of the subject, or empty.
	level string
}

// Security compares the level of each data store and column with the levels of its tags, and finds the flows by which tags
// leave their region. x may be nil.
func Security(ctx context.Context, v view.View, x *Index) (*report.Report, error) {
	return SecurityWith(ctx, v, x, SecurityOptions{})
}

// SecurityOptions change the rows of the security report.
type SecurityOptions struct {
	// FoldUnseen makes one row of those in a namespace where probes have not seen the values.
	FoldUnseen bool
}

// SecurityWith is Security with options.
func SecurityWith(ctx context.Context, v view.View, x *Index, o SecurityOptions) (*report.Report, error) {
	r := &report.Report{Kinds: slices.Clone(securityKinds), Columns: []report.Column{
		{Key: "tag", Title: "Tag", Type: report.Text}, {Key: "needs", Title: "Needs", Type: report.Text},
		{Key: "level", Title: "Has", Type: report.Text}, {Key: "certainty", Title: "Flow", Type: report.Text},
		{Key: "hops", Title: "Hops", Type: report.Number}, {Key: "type", Title: "Type", Type: report.Text},
	}}
	if x == nil {
		r.Partial, r.Notes = true, []string{"No tag is defined, so nothing was checked. Begin with: headwater tag starter. " +
			"To propagate a tag that your sources report, such as a dbt tag: headwater tag define TAG"}
		return r, nil
	}
	rows := append(x.levelRows(), x.crossingRows()...)
	var ids []graph.ID
	for _, row := range rows {
		ids = append(ids, row.path[0], row.path[max(0, len(row.path)-2)])
		ids = append(ids, row.nodes[:min(len(row.nodes), 1+maxOtherColumns)]...)
	}
	nodes := map[graph.ID]*securityNode{}
	r.Gaps = slices.Clone(x.Gaps)
	for batch := range slices.Chunk(graph.SortedSet(ids), batchSize) {
		gaps, err := v.Nodes(x.WithFields(ctx), batch, 0, func(n view.Node) error {
			nodes[n.ID] = &securityNode{n.Name, n.Facts.Kind, n.Facts.Owners, n.Deleted != 0}
			return nil
		})
		if r.Gaps = append(r.Gaps, gaps...); err != nil {
			return nil, err
		}
	}
	var list []describedRow
	stores := map[string]map[graph.ID]bool{}
	for _, row := range rows {
		if described, ok := row.describe(x, nodes); ok {
			list = append(list, describedRow{described, row.mark})
			for _, kind := range []string{row.kind, ""} {
				if stores[kind] == nil {
					stores[kind] = map[graph.ID]bool{}
				}
				stores[kind][row.nodes[0].Base()] = true
			}
		}
	}
	rank := func(row report.Row) int {
		return slices.IndexFunc(securityKinds, func(k report.Kind) bool { return k.Name == row.Kind })
	}
	slices.SortFunc(list, func(a, b describedRow) int {
		const tag, hops = 0, 4 // of the cells
		// What is farthest from its source is least expected.
		return cmp.Or(rank(a.Row)-rank(b.Row), CompareCertainty(a.mark, b.mark),
			cmp.Compare(b.Cells[hops].Number, a.Cells[hops].Number), strings.Compare(a.Name, b.Name),
			strings.Compare(a.Namespace, b.Namespace), strings.Compare(a.Cells[tag].Text, b.Cells[tag].Text), strings.Compare(a.Reason, b.Reason))
	})
	r.Rows = foldUnseen(list, o.FoldUnseen)
	r.Summary = []report.Figure{
		report.Count("Data stores with tagged data", len(stores[""])), report.Count("With too low a level", len(stores[levelTooLow])),
		report.Count("Reached from another region", len(stores[leavesRegion])), report.Count("Without a level", len(stores[noLevel])),
	}
	addSecurityNotes(r, x, len(stores[noLevel]), len(stores[notCompared]))
	return r, nil
}

func addSecurityNotes(r *report.Report, x *Index, withoutLevel, withoutNeed int) {
	if withoutLevel > 0 {
		r.Kinds[0].Partial = true // levelTooLow
		r.Notes = append(r.Notes, fmt.Sprintf("Skipped the level check for %s with no security level. To set a level, tag the data store %s.",
			report.Plural(withoutLevel, "data store"), "with one of "+strings.Join(x.Config.Levels, ", ")))
	}
	if withoutNeed > 0 {
		r.Notes = append(r.Notes, "Some tags have no level, so security levels were not checked for them. To set a level: headwater tag define TAG --level LEVEL")
	}
	if x.Cut {
		r.Notes = append(r.Notes, fmt.Sprintf("Tags were propagated to the first %d places only.", MaxMarks))
	}
	r.Partial = !x.Complete()
}

// ownLevel returns the rank in the scale of the highest level that a node has as a first tag, or else that of what contains it.
// It returns -1 if there is none.
func (x *Index) ownLevel(id graph.ID) int {
	rank := -1
	for _, m := range x.Of(id) {
		if !m.Propagated() {
			rank = max(rank, slices.Index(x.Config.Levels, m.Name))
		}
	}
	if rank < 0 && id.IsColumn() {
		for _, outer := range slices.Backward(x.outers[id]) {
			if len(x.Of(outer)) > 0 {
				return x.ownLevel(outer)
			}
		}
		return x.ownLevel(id.Base())
	}
	return rank
}

// levelRows returns a row for each data store, tag and result of the comparison.
func (x *Index) levelRows() []*securityRow {
	type key struct {
		store     graph.ID
		kind, tag string
	}
	found := map[key]*securityRow{}
	for id, marks := range x.marks {
		if id.Kind() != graph.DataStoreKind {
			continue
		}
		own := x.ownLevel(id)
		for _, m := range marks {
			d, _ := x.Config.Definition(m.Name)
			needs, kind, isLevel := slices.Index(x.Config.Levels, d.Level), withinLevel, d.Level == m.Name
			switch {
			case needs < 0:
				kind = notCompared
			case own < 0:
				kind = noLevel
			case own < needs:
				kind = levelTooLow
			case isLevel:
				continue // a level that is met says nothing about the data
			}
			k := key{id.Base(), kind, m.Name}
			if found[k] == nil {
				found[k] = &securityRow{kind: kind, tag: m.Name}
			}
			found[k].nodes = append(found[k].nodes, id)
		}
	}
	rows := slices.Collect(maps.Values(found))
	for _, row := range rows {
		slices.SortFunc(row.nodes, func(a, b graph.ID) int {
			m, n := x.Find(a, row.tag), x.Find(b, row.tag)
			return cmp.Or(CompareCertainty(m, n), cmp.Compare(m.Hops, n.Hops), cmp.Compare(a.ColumnHash(), b.ColumnHash()))
		})
		subject := row.nodes[0]
		row.path, row.mark = x.FullPath(subject, row.tag), x.Find(subject, row.tag)
		if own := x.ownLevel(subject); own >= 0 {
			row.level = x.Config.Levels[own]
		}
	}
	return rows
}

// crossingRows returns a row for each tag and pair of data stores in different regions. Of the levels, only those in the upper half
// of the scale count: most data is internal.
func (x *Index) crossingRows() (rows []*securityRow) {
	crossings := slices.DeleteFunc(slices.Clone(x.Crossings), func(c Crossing) bool {
		rank := slices.Index(x.Config.Levels, c.Tag)
		return rank >= 0 && rank < len(x.Config.Levels)/2
	})
	byRow := func(a, b Crossing) int {
		return cmp.Or(strings.Compare(a.Tag, b.Tag), a.To.Base().Compare(b.To.Base()), a.From.Base().Compare(b.From.Base()))
	}
	slices.SortFunc(crossings, func(a, b Crossing) int {
		return cmp.Or(byRow(a, b), CompareCertainty(&a.Mark, &b.Mark), a.To.Compare(b.To), a.From.Compare(b.From))
	})
	for i, c := range crossings {
		if i == 0 || byRow(c, crossings[i-1]) != 0 {
			rows = append(rows, &securityRow{kind: leavesRegion, tag: c.Tag, mark: &c.Mark, path: append(x.FullPath(c.From, c.Tag), c.To)})
			if own := x.ownLevel(c.To); own >= 0 {
				rows[len(rows)-1].level = x.Config.Levels[own]
			}
		}
		if row := rows[len(rows)-1]; !slices.Contains(row.nodes, c.To) {
			row.nodes = append(row.nodes, c.To)
		}
	}
	return rows
}

// A securityNode is what the report shows of a node.
type securityNode struct {
	name    graph.Name
	kind    string
	owners  []string
	deleted bool
}

func (n *securityNode) String() string { return strings.TrimSuffix(n.name.Name+"#"+n.name.Column, "#") }

// describe returns the row of the report. It returns false if the subject does not exist, or data only returns to its region.
func (row *securityRow) describe(x *Index, nodes map[graph.ID]*securityNode) (_ report.Row, ok bool) {
	hops := len(row.path) - 1
	before := row.path[max(0, hops-1)]
	n, source, parent := nodes[row.nodes[0]], nodes[row.path[0]], nodes[before]
	if n == nil || n.deleted || row.kind == leavesRegion && source != nil && source.name.Region == n.name.Region {
		return report.Row{}, false
	}
	d, _ := x.Config.Definition(row.tag)
	verb, certainty := row.mark.verb(), "certain"
	if row.mark.Possible || row.mark.Verdict.IsUnseen() {
		certainty = "possible"
	}
	reason := fmt.Sprintf("This node %s %s data from %s upstream", verb, row.tag, report.Plural(hops, "hop"))
	if hops == 0 {
		reason = fmt.Sprintf("The tag %s is %s", row.tag, x.Find(row.nodes[0], row.tag).Why())
	} else if source != nil {
		reason = fmt.Sprintf("This node %s %s data from %s, %s upstream", verb, row.tag, source, report.Plural(hops, "hop"))
	}
	switch {
	case row.kind == leavesRegion && parent != nil:
		reason += fmt.Sprintf("; the data crosses from %s in region %s to region %s", parent, parent.name.Region, n.name.Region)
	case row.kind == levelTooLow:
		reason += fmt.Sprintf("; the data requires security level %s, but the data store is marked %s", d.Level, row.level)
	}
	if hops > 0 {
		reason += row.mark.whyInService()
	}
	reason += "." + row.otherColumns(x, nodes)
	if x.isGuess(x.Find(row.path[0], row.tag)) {
		reason += " The tag was inferred from a name or description."
	}
	return report.Row{
		Subject:     report.Subject{Kind: row.kind, Node: row.nodes[0], Name: n.String(), Namespace: n.name.Namespace, Owners: n.owners},
		Explanation: report.Explanation{Reason: reason, Path: row.path, Mentions: []graph.ID{row.path[0], before}},
		Cells: []report.Cell{
			report.TextCell(row.tag), report.TextCell(d.Level), report.TextCell(row.level), report.TextCell(certainty),
			report.NumberCell(hops), report.TextCell(n.kind),
		},
	}, true
}

// isGuess reports whether a mark, which may be nil, comes from a rule for names of columns or for descriptions.
func (x *Index) isGuess(m *Mark) bool {
	return m != nil && !m.Declared && slices.ContainsFunc(x.Config.Rules, func(r Rule) bool {
		return r.Name == m.Rule && (r.Column != nil || r.Description != nil)
	})
}

// maxOtherColumns is how many further columns a row names. The rest are counted.
const maxOtherColumns = 20

// otherColumns returns the sentence about the further columns of a row, or "" if it has none.
func (row *securityRow) otherColumns(x *Index, nodes map[graph.ID]*securityNode) string {
	var same, lessSure columnList
	for i, id := range row.nodes[1:] {
		if !id.IsColumn() {
			continue
		}
		list := &same
		if m := x.Find(id, row.tag); m != nil && CompareCertainty(m, row.mark) > 0 {
			list = &lessSure
		}
		list.count++
		if n := nodes[id]; n != nil && i < maxOtherColumns {
			list.names = append(list.names, n.name.Column)
		}
	}
	switch {
	case same.count > 0 && lessSure.count > 0:
		return fmt.Sprintf(" This also applies to %s in the same data store%s; and possibly to %d more%s.",
			report.Plural(same.count, "other column"), same, lessSure.count, lessSure)
	case same.count > 0:
		return fmt.Sprintf(" This also applies to %s in the same data store%s.",
			report.Plural(same.count, "other column"), same)
	case lessSure.count > 0:
		return fmt.Sprintf(" This may also apply to %s in the same data store%s.",
			report.Plural(lessSure.count, "other column"), lessSure)
	}
	return ""
}

// A columnList counts columns, and has the names of some or all of them.
type columnList struct {
	names []string
	count int
}

// String returns the names after a colon, or "" if there are none.
func (l columnList) String() string {
	if len(l.names) == 0 {
		return ""
	}
	text := strings.Join(slices.Sorted(slices.Values(l.names)), ", ")
	if l.count > len(l.names) {
		text += fmt.Sprintf(" and %d more", l.count-len(l.names))
	}
	return ": " + text
}
