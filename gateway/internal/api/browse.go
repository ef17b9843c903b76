package api

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"slices"

	"headwater/graph"
	"headwater/graph/view"
	"headwater/internal/service/inventory"
)

// A branch is an entry of a folder: a node, or a folder with the number of the nodes below it.
type branch struct {
	name  string
	count int
	// id and region are zero for a folder.
	id     graph.ID
	region string
}

func (b branch) key() string { return fmt.Sprint(b.id.IsZero(), b.name, "\x00", b.region) }

// Browse implements the GraphQL field Query.browse.
func (q *query) Browse(ctx context.Context, kind NodeKind, folder []string, first *int, after *string) (*BrowseConnection, error) {
	if kind == NodeKindColumn {
		return nil, badInput("kind: must be DATASTORE or PROCESS; columns are listed by their data store")
	}
	p, err := newPage("a folder", first, after, 100)
	if err != nil {
		return nil, err
	}
	a, err := newRunAnalysis(ctx, nil)
	if err != nil {
		return nil, err
	}
	var all extent
	branches, err := a.branches(ctx, &all, kind, folder)
	if err != nil {
		return nil, fmt.Errorf("browse: %w", err)
	}

	list, shown := newConnection[*BrowseEntry](p, branches, branch.key)
	var ids []graph.ID
	for _, b := range shown {
		if !b.id.IsZero() {
			ids = append(ids, b.id)
		}
	}
	if err := a.load(ctx, ids, []string{"nodes", "node"}, []string{"edges", "node", "node"}); err != nil {
		return nil, fmt.Errorf("browse: %w", err)
	}
	for _, b := range shown {
		entry := &BrowseEntry{Name: b.name, Count: b.count}
		if !b.id.IsZero() {
			entry.Node = a.nodes.typed(b.id)
		}
		list.Nodes = append(list.Nodes, entry)
	}
	list.TotalCount = new(len(branches))
	list.coverage, err = a.coverageOf(ctx, all, basis{})
	return list, err
}

// branches returns the entries of a folder: the folders, and then the nodes, each by name.
func (a *runAnalysis) branches(ctx context.Context, all *extent, kind NodeKind, folder []string) ([]branch, error) {
	ctx, cancel := a.readContext(ctx)
	defer cancel()
	q := inventory.Query{Kind: graph.DataStoreKind, Folder: folder}
	if kind == NodeKindProcess {
		q.Kind = graph.ProcessKind
	}
	listed, files, err := a.listFolder(ctx, all, q)
	if err != nil {
		return nil, err
	}
	branches, counts := make([]branch, len(listed.Nodes)), listed.Folders
	for i, n := range listed.Nodes {
		_, last := inventory.PlaceOf(n.Name, files[n.ID])
		branches[i] = branch{name: last, count: 1, id: n.ID, region: n.Name.Region}
	}
	folders := make([]branch, 0, len(counts)+len(branches))
	for name, count := range counts {
		folders = append(folders, branch{name: name, count: count})
	}
	for _, list := range [][]branch{folders, branches} {
		slices.SortFunc(list, func(a, b branch) int { return cmp.Or(cmp.Compare(a.name, b.name), cmp.Compare(a.region, b.region)) })
	}
	return append(folders, branches...), nil
}

// listFolder lists a folder. If it is arranged by the files of processes, it also returns those.
func (a *runAnalysis) listFolder(
	ctx context.Context, all *extent, q inventory.Query,
) (*inventory.Listing, map[graph.ID]string, error) {
	if q.Kind == graph.ProcessKind && len(q.Folder) > 0 {
		namespace := inventory.Query{Kind: q.Kind, Folder: q.Folder[:1], Flat: true, Limit: maxFiledProcesses + 1}
		l, err := a.listNodes(ctx, all, namespace)
		if err != nil {
			return nil, nil, err
		}
		if len(l.Nodes) <= maxFiledProcesses {
			files, err := a.filesOf(ctx, listedIDs(l.Nodes))
			l.Nodes = slices.DeleteFunc(l.Nodes, func(n inventory.Node) bool { return !q.Lists(n.Name, files[n.ID], l.Folders) })
			return l, files, err
		}
	}
	l, err := a.listNodes(ctx, all, q)
	return l, nil, err
}

// maxFiledProcesses is up to how many processes a namespace is arranged by their files. These are read for each
// request.
const maxFiledProcesses = 20_000

// filesOf returns the files that define some tasks.
func (a *runAnalysis) filesOf(ctx context.Context, processes []graph.ID) (map[graph.ID]string, error) {
	files := map[graph.ID]string{}
	gaps, err := a.view.Nodes(ctx, processes, view.WantObserved, func(n view.Node) error {
		var task struct{ File string }
		if json.Unmarshal(n.Observed["task"], &task) == nil {
			files[n.ID] = task.File
		}
		return nil
	})
	a.gaps = append(a.gaps, gaps...)
	return files, err
}
