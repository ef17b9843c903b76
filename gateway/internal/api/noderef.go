package api

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"

	"headwater/gateway/search"
	"headwater/graph"
	"headwater/graph/view"
	"headwater/ingest/naming"
	"headwater/internal/identity/dated"
)

// A parsedRef is a valid NodeRef: an ID, or the names that it can refer to.
type parsedRef struct {
	arg string // the argument with the NodeRef, for error messages
	id  graph.ID
	// names differ in kind and region only. They are nil if the ID is given.
	names []graph.Name
}

// parseRef validates the NodeRef in an argument. A name without a region can be of any of regions.
func parseRef(arg string, ref NodeRef, regions []string) (r parsedRef, err error) {
	r.arg = arg
	if ref.ID != nil {
		if ref.Region != nil || ref.Namespace != nil || ref.Name != nil || ref.Column != nil || ref.Kind != nil {
			return r, badInput("%s: set either id alone, or namespace and name", arg)
		}
		r.id, _, err = parseNodeID(arg+".id", *ref.ID)
		return r, err
	}
	if ref.Namespace == nil || ref.Name == nil {
		return r, badInput("%s: set id, or namespace and name", arg)
	}
	if ref.Column != nil && *ref.Column == "" {
		return r, badInput("%s.column: must not be empty", arg)
	}
	kinds := []graph.Kind{graph.DataStoreKind, graph.ProcessKind}
	if ref.Column != nil {
		kinds = kinds[:1]
	}
	if ref.Kind != nil {
		switch k := *ref.Kind; {
		case k == NodeKindColumn && ref.Column == nil:
			return r, badInput("%s.kind: COLUMN requires column", arg)
		case k != NodeKindColumn && ref.Column != nil:
			return r, badInput("%s.kind: must be COLUMN if column is set, not %s", arg, k)
		case k == NodeKindProcess:
			kinds = kinds[1:]
		default:
			kinds = kinds[:1]
		}
	}
	if ref.Region != nil {
		regions = []string{*ref.Region}
	}
	n := graph.Name{Namespace: *ref.Namespace, Name: *ref.Name, Column: deref(ref.Column)}
	if err := n.Check(); err != nil {
		return r, badInput("%s: %v", arg, err)
	}
	if len(regions) == 0 {
		return r, &clientError{code: codeNotFound, message: arg + ": the catalog has no regions yet"}
	}
	for _, n.Kind = range kinds {
		for _, n.Region = range regions {
			r.names = append(r.names, n)
		}
	}
	return r, nil
}

func deref(s *string) string {
	if s == nil {
		return ""
	}
	return *s
}

// findNode returns the node that the NodeRef in an argument names, with the details in want. It also returns the
// regions that did not respond, because the name might belong to another node there.
func (s *session) findNode(ctx context.Context, v view.View, arg string, ref NodeRef,
	want view.Want) (*view.Node, []view.Gap, error) {
	if isShortName(ctx, ref) {
		n, gaps, err := s.findShortName(ctx, v, arg, ref, want)
		return n, gaps, s.withPending(ctx, v, s.withMentions(ctx, ref, err))
	}
	r, err := parseRef(arg, ref, slices.Sorted(maps.Keys(v.Marks())))
	if err != nil {
		return nil, nil, err
	}
	ctx, cancel := s.readContext(ctx)
	defer cancel()
	found, gaps, err := r.resolve(ctx, v, want)
	if err == nil && len(found)+len(gaps) == 0 && onlyReads(ctx) { // a change must not reach all dates by naming one
		found, gaps, err = r.resolveDatedJob(ctx, v, want)
	}
	switch {
	case err != nil:
		return nil, nil, fmt.Errorf("find %s: %w", r, err)
	case len(found) == 1:
		return &found[0], gaps, checkNotPlaceholder(ctx, v, arg, found[0].ID)
	case len(found) > 1:
		return nil, nil, r.ambiguous(found)
	case len(gaps) > 0:
		return nil, nil, gapError(arg+": "+r.notFoundMessage()+", but not all regions responded", gaps)
	}
	return nil, nil, s.withPending(ctx, v, s.withMentions(ctx, ref, r.notFound(ctx, v)))
}

// resolve returns the nodes with the ID, or with the best spelling of the name that any node has.
func (r parsedRef) resolve(ctx context.Context, v view.View, want view.Want) ([]view.Node, []view.Gap, error) {
	found, gaps, err := r.resolveStored(ctx, v, want)
	if err != nil || len(found) > 0 {
		return found, gaps, err
	}
	wanted := map[graph.ID]string{}
	r.addColumns(wanted)
	found, more, err := findImplied(ctx, v, wanted, want)
	return found, mergeGaps(gaps, more), err
}

// resolveDatedJob returns the jobs that have the name with a placeholder for its date.
func (r parsedRef) resolveDatedJob(ctx context.Context, v view.View, want view.Want) ([]view.Node, []view.Gap, error) {
	var ids []graph.ID
	for _, n := range r.names {
		if job := dated.OfJob(n.Name); job != n.Name && n.Kind == graph.ProcessKind {
			n.Name = job
			ids = append(ids, n.ID())
		}
	}
	if len(ids) == 0 {
		return nil, nil, nil
	}
	return resolveNodes(ctx, v, ids, want)
}

// resolveStored is resolve without the search for implied fields.
func (r parsedRef) resolveStored(ctx context.Context, v view.View, want view.Want) (found []view.Node, gaps []view.Gap, err error) {
	if r.names == nil {
		return resolveNodes(ctx, v, []graph.ID{r.id}, want)
	}
	spellings := naming.Candidates(r.names[0])
	for i, spelling := range spellings {
		if slices.Contains(spellings[:i], spelling) {
			continue
		}
		var ids []graph.ID
		for _, n := range r.names {
			ids = append(ids, naming.Candidates(n)[i].ID())
		}
		if found, gaps, err = resolveNodes(ctx, v, ids, want); err != nil || len(found) > 0 {
			break
		}
	}
	return found, gaps, err
}

// resolveNodes returns the existing nodes among those that ids or their aliases belong to, sorted by name.
func resolveNodes(ctx context.Context, v view.View, ids []graph.ID, want view.Want) ([]view.Node, []view.Gap, error) {
	resolved := make([]graph.ID, 0, len(ids))
	for _, id := range ids {
		node, err := v.Resolve(ctx, id)
		if err != nil {
			return nil, nil, err
		}
		resolved = append(resolved, node)
	}
	slices.SortFunc(resolved, graph.ID.Compare)
	var found []view.Node
	gaps, err := v.Nodes(ctx, slices.Compact(resolved), want, func(n view.Node) error {
		if !n.ID.IsHub() { // hubs are internal and not part of the schema
			found = append(found, n)
		}
		return nil
	})
	slices.SortFunc(found, func(a, b view.Node) int { return cmp.Or(a.Name.Compare(b.Name), a.ID.Compare(b.ID)) })
	return found, gaps, err
}

// String describes the node for error messages.
func (r parsedRef) String() string {
	if r.names == nil {
		return "id " + r.id.String()
	}
	return r.subject() + " in " + r.place()
}

// notFoundMessage returns a message that there is no such node.
func (r parsedRef) notFoundMessage() string {
	if r.names == nil {
		return "no node has the id " + r.id.String()
	}
	return r.subject() + " not found in " + r.place()
}

// subject returns the kind and the name, without namespace and region.
func (r parsedRef) subject() string {
	n, last := r.names[0], r.names[len(r.names)-1]
	switch {
	case n.Column != "":
		return fmt.Sprintf("column %q of data store %q", n.Column, n.Name)
	case n.Kind == graph.ProcessKind:
		return fmt.Sprintf("process %q", n.Name)
	case last.Kind == graph.DataStoreKind:
		return fmt.Sprintf("data store %q", n.Name)
	}
	return fmt.Sprintf("data store or process %q", n.Name)
}

// place returns the namespace and, if there is only one, the region.
func (r parsedRef) place() string {
	n := r.names[0]
	if slices.ContainsFunc(r.names, func(other graph.Name) bool { return other.Region != n.Region }) {
		return fmt.Sprintf("namespace %q", n.Namespace)
	}
	return fmt.Sprintf("namespace %q of region %q", n.Namespace, n.Region)
}

// ambiguous returns an error that lists the nodes that match.
func (r parsedRef) ambiguous(found []view.Node) error {
	var candidates []map[string]any
	var list []string
	for _, n := range found {
		candidates = append(candidates, candidateOf(&n))
		list = append(list, fmt.Sprintf("%s %s in region %q", kindOf(n.ID), n.ID, n.Name.Region))
	}
	return &clientError{
		code: codeAmbiguous,
		message: fmt.Sprintf("%s: %s matches %d nodes; set region or kind, or use an id: %s", r.arg, r, len(found),
			strings.Join(list, ", ")),
		extensions: map[string]any{"candidates": candidates},
	}
}

// candidateOf describes a node in the extensions of an error.
func candidateOf(n *view.Node) map[string]any {
	c := map[string]any{"id": n.ID.String(), "kind": kindOf(n.ID), "region": n.Name.Region, "namespace": n.Name.Namespace, "name": n.Name.Name}
	if n.ID.IsColumn() {
		c["column"] = n.Name.Column
	}
	return c
}

func kindOf(id graph.ID) NodeKind {
	switch {
	case id.IsColumn():
		return NodeKindColumn
	case id.Kind() == graph.ProcessKind:
		return NodeKindProcess
	}
	return NodeKindDatastore
}

// notFound returns the error for a node that does not exist. If a column is missing from an existing data store, the
// error suggests columns with similar names.
func (r parsedRef) notFound(ctx context.Context, v view.View) error {
	e := &clientError{code: codeNotFound, message: r.arg + ": " + r.notFoundMessage()}
	var tables []graph.ID
	for _, n := range r.names {
		if n.Column != "" {
			tables = append(tables, n.ID().Base(), naming.Typed(n).ID().Base())
		}
	}
	if r.id.IsColumn() {
		tables = []graph.ID{r.id.Base()}
	}
	if len(tables) == 0 {
		return e
	}
	found, _, err := resolveNodes(ctx, v, tables, view.WantColumns)
	if err != nil {
		return fmt.Errorf("find the data store of %s: %w", r, err)
	}
	if len(found) == 0 {
		return e
	}
	table := found[0].Name
	if r.names == nil {
		e.message = fmt.Sprintf("%s: data store %q in namespace %q has no column with the id %s", r.arg, table.Name,
			table.Namespace, r.id)
		return e
	}
	column := r.names[0].Column
	e.message = fmt.Sprintf("%s: data store %q in namespace %q has no column %q",
		r.arg, table.Name, table.Namespace, column)
	e.message += unknownSchemaNote(&found[0])
	if closest := closestColumns(column, found); len(closest) > 0 {
		e.message += "; did you mean " + strings.Join(closest, ", ") + "?"
		e.extensions = map[string]any{"closest": closest}
	}
	return e
}

// unknownSchemaNote returns what to add to the error for a missing column if a data store may have it after all, or an empty string.
func unknownSchemaNote(store *view.Node) string {
	if slices.ContainsFunc(store.Facts.Columns, func(f graph.Field) bool { return f.Ordinal > 0 }) {
		return ""
	}
	return fmt.Sprintf(" (doubt: the schema of %s is not known, so ask about the data store)", truncate(store.Name.Name))
}

// closestColumns returns up to five columns of some tables whose paths are most similar to path.
func closestColumns(path string, tables []view.Node) []string {
	const limit = 5
	type candidate struct {
		path     string
		distance int
	}
	var candidates []candidate
	want := strings.ToLower(path)
	for _, t := range tables {
		for _, c := range t.AllColumns() {
			have := strings.ToLower(c.Path)
			distance := search.Distance(want, have)
			if strings.Contains(have, want) || strings.Contains(want, have) {
				distance = min(distance, 1)
			}
			if distance <= 1+max(len(want), len(have))/3 {
				candidates = append(candidates, candidate{c.Path, distance})
			}
		}
	}
	slices.SortFunc(candidates, func(a, b candidate) int {
		return cmp.Or(cmp.Compare(a.distance, b.distance), cmp.Compare(a.path, b.path))
	})
	candidates = slices.Compact(candidates)
	var closest []string
	for _, c := range candidates[:min(limit, len(candidates))] {
		closest = append(closest, c.path)
	}
	return closest
}
