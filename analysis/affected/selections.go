package affected

import (
	"cmp"
	"context"
	"regexp"
	"slices"
	"strings"

	"headwater/analysis/script"
	"headwater/graph"
	"headwater/graph/view"
	"headwater/internal/fieldpath"
	"headwater/internal/need"
	"headwater/internal/phrase"
)

// A container is the kind of value that has a field.
type container uint8

const (
	unknownContainer container = iota
	structContainer
	keyedContainer // a map or JSON, in which a missing key is no error
)

// maxContainerHops is through how many copies the type of a column is looked for.
const maxContainerHops = 20

var (
	structType = regexp.MustCompile(`(?i)^((array|list|nullable)\s*[<(]\s*)*(struct|row|tuple|nested|record)\b`)
	keyedType  = regexp.MustCompile(`(?i)^((array|list|nullable)\s*[<(]\s*)*(map|jsonb?|variant|super|hstore)\b`)
)

// findSelection returns a failure if a script selects an altered field from a struct. uses are its stored flows.
func (s *search) findSelection(
	ctx context.Context, code *script.Script, altered []alteration, uses []link,
) (found finding, _ error) {
	for _, a := range altered {
		if !fieldpath.IsNested(a.column) {
			continue
		}
		store := a.step.node.ID
		isUsed := slices.ContainsFunc(uses, func(l link) bool { return l.from == store.Column(a.column) })
		for x := range code.FieldSelections(lastPart(a.column)) {
			// A temporary table may have the field under any path.
			table, doubt := code.Node(x.Table), phrase.Phrase("")
			switch isSame := strings.EqualFold(x.Path, a.column); {
			case isSame && code.Covers(table, store):
			case isSame && x.Table == nil:
				doubt = need.OfUnknownTable
			case x.Table == nil || !x.Table.Temporary || !isUsed:
				continue
			}

			kind, err := s.containerOf(ctx, store, a.column)
			if err != nil {
				return found, err
			}
			if kind == unknownContainer && x.Subscript {
				doubt = phrase.New("MAYBE_MAP",
					"the column's type is not known, and a map would return NULL instead of failing")
			}
			if kind != keyedContainer && (!found.fails || found.step.doubt != "" && doubt == "") {
				found = fails(a, NamesColumn, namesColumn(a), doubt).quoting(code, x.Span)
			}
		}
	}
	return found, nil
}

// containerOf returns what contains a field. A schema or the writer's SQL may show it, or else those of the field from
// which it is copied.
func (s *search) containerOf(ctx context.Context, store graph.ID, path string) (kind container, err error) {
	field := store.Column(path)
	if kind, ok := s.containers[field]; ok {
		return kind, nil
	}
	for hops := 0; kind == unknownContainer && fieldpath.IsNested(path) && hops < maxContainerHops; hops++ {
		if kind, err = s.declaredContainer(ctx, store, path); kind != unknownContainer || err != nil {
			break
		}
		var flow view.Flow
		if flow, err = s.firstSource(ctx, store.Column(path)); flow.To.IsZero() || err != nil {
			break
		}
		if kind, err = s.writtenContainer(ctx, flow.Contribution.Subject, store, path); err != nil {
			break
		}
		store, path = flow.To.Base(), ""
		if err = s.eachNode(ctx, []graph.ID{flow.To}, func(n *view.Node) { path = n.Name.Column }); err != nil {
			break
		}
	}
	if s.containers == nil {
		s.containers = map[graph.ID]container{}
	}
	s.containers[field] = kind
	return kind, err
}

// declaredContainer is containerOf by the type of the innermost column around a field that has one.
func (s *search) declaredContainer(ctx context.Context, store graph.ID, path string) (container, error) {
	var outers []graph.ID
	for outer := range fieldpath.Outers(path) {
		outers = append(outers, store.Column(outer))
	}
	var inner graph.Field
	err := s.eachNode(ctx, outers, func(n *view.Node) {
		if n.Column != nil && n.Column.Type != "" && len(n.Name.Column) > len(inner.Path) {
			inner = graph.Field{Path: n.Name.Column, Type: n.Column.Type}
		}
	})
	isParent := len(inner.Path) == len(parentPath(path))
	switch {
	case isParent && structType.MatchString(inner.Type):
		return structContainer, err
	case keyedType.MatchString(inner.Type) && (isParent || !strings.Contains(strings.ToLower(inner.Type), "struct")):
		return keyedContainer, err
	}
	return unknownContainer, err
}

// writtenContainer is containerOf by the SQL of a task that writes the field.
func (s *search) writtenContainer(ctx context.Context, task, store graph.ID, path string) (container, error) {
	failed := s.scripts.Load(ctx, []graph.ID{task})
	code, err := s.scripts.Script(ctx, task)
	if code == nil || failed != nil {
		return unknownContainer, cmp.Or(failed, err)
	}
	for _, write := range code.Writes(store) {
		if hasKeys, known := code.WritesKeys(write, parentPath(path)); hasKeys {
			return keyedContainer, nil
		} else if known {
			return structContainer, nil
		}
	}
	return unknownContainer, nil
}

// firstSource returns one of the flows that give a field its values, or a zero one.
func (s *search) firstSource(ctx context.Context, field graph.ID) (first view.Flow, _ error) {
	q := view.FlowQuery{Layer: graph.ColumnLayer, Dir: graph.Upstream, Kinds: graph.DirectKinds, Fields: true}
	gaps, err := s.view.Flows(ctx, []graph.ID{field}, q, func(flows []view.Flow) error {
		for _, f := range flows {
			if f.To != field && (first.To.IsZero() || f.To.Compare(first.To) < 0) {
				first = f
			}
		}
		return nil
	})
	s.result.Gaps = append(s.result.Gaps, gaps...)
	return first, err
}

func (s *search) eachNode(ctx context.Context, ids []graph.ID, each func(*view.Node)) error {
	gaps, err := s.view.Nodes(ctx, graph.SortedSet(ids), 0, func(n view.Node) error {
		each(&n)
		return nil
	})
	s.result.Gaps = append(s.result.Gaps, gaps...)
	return err
}

func parentPath(path string) string { return path[:strings.LastIndexByte(path, '.')] }
