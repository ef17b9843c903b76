package report

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"headwater/graph"
	"headwater/internal/noderows"
)

// A Query selects a page of rows.
type Query struct {
	// Kinds, Namespace and Owner select rows, unless they are empty. The case of an owner is ignored.
	Kinds            []string
	Namespace, Owner string
	// Sort is the key of a column, "name", "kind", or "finding" for findings first. If it is empty, rows keep their
	// order, as do those that are equal. Unknown values come last in either direction.
	Sort       string
	Descending bool
	// The page has up to Limit rows after the first Offset.
	Offset, Limit int
	// Tag, unless empty, selects the rows that have it in the column with the key tag.
	Tag string
}

// A Page is a part of the rows that a query selects.
type Page struct {
	Rows []Row
	// Listed counts the selected rows of all pages. Omitted counts the rows of the selected kinds that the report has left out;
	// their namespaces and owners are not known.
	Listed, Omitted int
	// Findings counts the findings among the listed rows, and among the omitted ones unless a namespace, owner or tag is selected.
	Findings int
	// Complete is set if nothing was omitted or is missing.
	Complete bool
}

// Select returns a page of the report. It returns a *graph.BadInputError if the report has no such kind or column.
func (r *Report) Select(q Query) (Page, error) {
	isFinding, err := r.selectKinds(q.Kinds)
	if err != nil {
		return Page{}, err
	}
	rows := r.Rows
	if rows == nil {
		rows = List{}
	}
	compare, err := r.order(rows, q, isFinding)
	if err != nil {
		return Page{}, err
	}
	tagColumn := slices.IndexFunc(r.Columns, func(c Column) bool { return c.Key == "tag" })
	if q.Tag != "" && tagColumn < 0 {
		return Page{}, &graph.BadInputError{What: "tag: only the security report can be filtered by tag"}
	}
	var p Page
	var selected []int32
	keyed, _ := rows.(noderows.Rows)
	counted, isCounted := rows.(noderows.Counted)
	endsWithPage := isCounted && compare == nil && q.Namespace+q.Owner+q.Tag == ""
	var s Subject
	var finding, ok bool
	for i := range rows.Len() {
		if endsWithPage && len(selected) == q.Offset+q.Limit {
			p.Listed, p.Findings = totalsOf(counted, isFinding)
			break
		}
		previous := s.Kind
		if keyed != nil && q.Namespace == "" && q.Owner == "" {
			_, s.Kind = keyed.Key(i)
		} else {
			s = rows.Subject(i)
		}
		if i == 0 || s.Kind != previous { // rows of one kind mostly follow each other
			finding, ok = isFinding[s.Kind]
		}
		if !ok || q.Namespace != "" && s.Namespace != q.Namespace || q.Tag != "" && rows.Cell(i, tagColumn).Text != q.Tag ||
			q.Owner != "" && !slices.ContainsFunc(s.Owners, func(o string) bool { return strings.EqualFold(o, q.Owner) }) {
			continue
		}
		if p.Listed++; finding {
			p.Findings++
		}
		if compare != nil || len(selected) < q.Offset+q.Limit {
			selected = append(selected, int32(i))
		}
	}
	for kind, finding := range isFinding {
		if p.Omitted += r.Omitted[kind]; finding && q.Namespace+q.Owner+q.Tag == "" {
			p.Findings += r.Omitted[kind]
		}
	}
	p.Complete = p.Omitted == 0 && !r.Partial && len(r.Gaps) == 0 && !slices.ContainsFunc(r.Kinds, func(k Kind) bool {
		_, selected := isFinding[k.Name]
		return selected && k.Partial
	})
	if compare != nil {
		selected = Least(selected, q.Offset+q.Limit, compare)
	}
	for _, i := range selected[min(q.Offset, len(selected)):] {
		row := Row{rows.Subject(int(i)), rows.Explain(int(i)), make([]Cell, len(r.Columns))}
		for column := range row.Cells {
			row.Cells[column] = rows.Cell(int(i), column)
		}
		p.Rows = append(p.Rows, row)
	}
	return p, nil
}

// totalsOf counts the rows of the selected kinds, and the findings among them.
func totalsOf(rows noderows.Counted, isFinding map[string]bool) (listed, findings int) {
	for kind, finding := range isFinding {
		listed += rows.Count(kind)
		if finding {
			findings += rows.Count(kind)
		}
	}
	return listed, findings
}

// selectKinds returns whether each of the selected kinds is a finding.
func (r *Report) selectKinds(selected []string) (map[string]bool, error) {
	isFinding := map[string]bool{}
	var all []string
	for _, k := range r.Kinds {
		if all = append(all, k.Name); len(selected) == 0 || slices.Contains(selected, k.Name) {
			isFinding[k.Name] = k.Finding
		}
	}
	for _, name := range selected {
		if !slices.Contains(all, name) {
			return nil, &graph.BadInputError{What: fmt.Sprintf("kinds: the report has no kind %.40q; choose from %s", name, strings.Join(all, ", "))}
		}
	}
	return isFinding, nil
}

// order returns the order of rows that a query asks for, or nil if that is the report's own.
func (r *Report) order(rows Rows, q Query, isFinding map[string]bool) (func(a, b int32) int, error) {
	keys := []string{"name", "kind"}
	for _, c := range r.Columns {
		keys = append(keys, c.Key)
	}
	var cell func(row int) Cell
	switch column := slices.Index(keys[2:], q.Sort); {
	case q.Sort == "" && q.Descending:
		return func(a, b int32) int { return cmp.Compare(b, a) }, nil
	case q.Sort == "":
		return nil, nil
	case column >= 0:
		cell = func(row int) Cell { return rows.Cell(row, column) }
	case q.Sort == "name":
		cell = func(row int) Cell { return TextCell(rows.Subject(row).Name) }
	case q.Sort == "kind":
		cell = func(row int) Cell { return TextCell(rows.Subject(row).Kind) }
	case q.Sort == "finding":
		cell = func(row int) Cell {
			if isFinding[rows.Subject(row).Kind] {
				return NumberCell(0)
			}
			return NumberCell(1)
		}
	default:
		return nil, &graph.BadInputError{What: fmt.Sprintf("sort: the report has no column %.40q; choose from %s", q.Sort, strings.Join(keys, ", "))}
	}
	return func(a, b int32) int {
		x, y := cell(int(a)), cell(int(b))
		order := cmp.Or(cmp.Compare(x.Number, y.Number), strings.Compare(x.Text, y.Text))
		switch {
		case x.Known && !y.Known:
			return -1
		case !x.Known && y.Known:
			return 1
		case q.Descending:
			order = -order
		}
		return cmp.Or(order, cmp.Compare(a, b))
	}, nil
}

// Least returns the n least of some items in order, without changing them. For a small n it takes about one comparison for each.
func Least[T any](items []T, n int, compare func(a, b T) int) []T {
	if n <= 0 {
		return nil
	}
	var kept []T
	full := false // kept[n-1] is the greatest that can still be among the least
	for _, item := range items {
		if full && compare(item, kept[n-1]) >= 0 {
			continue
		}
		if kept = append(kept, item); len(kept) == 2*n {
			slices.SortFunc(kept, compare)
			kept, full = kept[:n], true
		}
	}
	slices.SortFunc(kept, compare)
	return kept[:min(n, len(kept))]
}
