package main

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"slices"
	"strings"

	"headwater/analysis/rewrite"
)

const (
	storeFragment = `
fragment store on DataStore { id namespace name kind aliases deletedAt columns(first: 2000) { totalCount nodes { path ordinal } } }`
	rewriteStoreQuery = `query ($of: NodeRef!) { node(of: $of) { ...store } }` + storeFragment
	rewriteTaskQuery  = `query ($of: NodeRef!) {
  node(of: $of) { ... on Process { id region namespace name kind sql dialect reads { id } writes { id } } }
}`
	rewriteReadersQuery = `query ($of: NodeRef!) {
  node(of: $of) { ... on DataStore { consumers { id deletedAt } } }
  lineage(of: $of, direction: DOWNSTREAM, depth: 1, limit: 10000, filter: {showUnimportant: true}) {
    nodes { distance node { ...named } } ` + cutFields + `
  }
}` + namedFragment
)

// A chainReader reads tasks with their SQL and their tables from a server, each once.
type chainReader struct {
	client client
	// limit is the maximum number of tasks.
	limit int
	// incomplete has the gaps and cuts of all answers, in words.
	incomplete []string

	tasks  map[string]*rewrite.Task
	tables map[string]*rewrite.Table
	// places has the namespace of each table.
	places map[*rewrite.Table]string
}

func newChainReader(c client, limit int) *chainReader {
	return &chainReader{client: c, limit: limit, incomplete: []string{},
		tasks: map[string]*rewrite.Task{}, tables: map[string]*rewrite.Table{}, places: map[*rewrite.Table]string{}}
}

func (r *chainReader) lacks(format string, args ...any) {
	if text := fmt.Sprintf(format, args...); !slices.Contains(r.incomplete, text) {
		r.incomplete = append(r.incomplete, text)
	}
}

// ask is client.graphql for a query about one node, but records the errors by which fields without gaps report a missing region.
func (r *chainReader) ask(ctx context.Context, query string, of map[string]any, into any) error {
	body, err := json.Marshal(map[string]any{"query": query, "variables": map[string]any{"of": of}})
	if err != nil {
		return err
	}
	answer := struct {
		Data   any
		Errors []struct {
			Message    string
			Extensions struct{ Code string }
		}
	}{Data: into}
	if err := r.client.do(ctx, http.MethodPost, "/graphql", body, &answer); err != nil {
		return err
	}
	for _, e := range answer.Errors {
		switch e.Extensions.Code {
		case "UNAVAILABLE":
			r.lacks("%s", e.Message)
		case "NOT_FOUND":
			return fmt.Errorf("%w: %s", errNotFound, e.Message)
		default:
			return errors.New(e.Message)
		}
	}
	return nil
}

// missing returns the error for a node that is not in an answer.
func (r *chainReader) missing(what string, of map[string]any) error {
	if len(r.incomplete) > 0 {
		return fmt.Errorf("read the %s %v: %s", what, of["name"], strings.Join(r.incomplete, "; "))
	}
	return fmt.Errorf("%w: no %s is called %v %v", errNotFound, what, of["namespace"], of["name"])
}

// table returns a data store, or nil if it is deleted or its region does not respond.
func (r *chainReader) table(ctx context.Context, of map[string]any) (*rewrite.Table, error) {
	if id, _ := of["id"].(string); r.tables[id] != nil {
		return r.tables[id], nil
	}
	var data struct {
		Node struct {
			namedNode
			DeletedAt string
			Aliases   []string
			Columns   struct {
				TotalCount int
				Nodes      []struct {
					Path    string
					Ordinal int
				}
			}
		}
	}
	if err := r.ask(ctx, rewriteStoreQuery, of, &data); err != nil || data.Node.ID == "" || data.Node.DeletedAt != "" && of["id"] == nil {
		return nil, err
	}
	n := data.Node
	t := &rewrite.Table{ID: n.ID, Name: n.Name, Kind: n.Kind}
	for _, alias := range n.Aliases {
		_, name, _ := strings.Cut(alias, " ")
		t.Aliases = append(t.Aliases, name)
	}
	for _, c := range n.Columns.Nodes {
		// Columns without a position are only mentioned by flows, and a dotted path may be a field of the column before it.
		parent, _, nested := strings.Cut(c.Path, ".")
		if c.Ordinal > 0 && !(nested && slices.Contains(t.Columns, parent)) && n.Columns.TotalCount == len(n.Columns.Nodes) {
			t.Columns = append(t.Columns, c.Path)
		}
	}
	r.tables[t.ID], r.places[t] = t, n.Namespace
	return t, nil
}

// task returns a process, or nil if its region does not respond.
func (r *chainReader) task(ctx context.Context, of map[string]any) (*rewrite.Task, error) {
	var data struct {
		Node struct {
			namedNode
			SQL, Dialect  string
			Reads, Writes []struct{ ID string }
		}
	}
	if err := r.ask(ctx, rewriteTaskQuery, of, &data); err != nil || data.Node.ID == "" {
		return nil, err
	}
	n := data.Node
	t := &rewrite.Task{Name: n.String(), Kind: n.Kind, SQL: n.SQL, Dialect: n.Dialect}
	for i, store := range slices.Concat(n.Reads, n.Writes) {
		table, err := r.table(ctx, map[string]any{"id": store.ID})
		switch {
		case err != nil:
			return nil, err
		case table == nil:
			r.lacks("a table of %s could not be read", t.Name)
		case i < len(n.Reads):
			t.Reads = append(t.Reads, table)
		default:
			t.Writes = append(t.Writes, table)
		}
	}
	r.tasks[n.ID] = t
	return t, nil
}

// readers returns the tasks that read a table, except those that have been returned before.
func (r *chainReader) readers(ctx context.Context, table *rewrite.Table) (found []*rewrite.Task, err error) {
	var data struct {
		Node struct {
			Consumers []struct{ ID, DeletedAt string }
		}
		Lineage struct {
			cutAnswer
			Nodes []struct {
				Distance int
				Node     namedNode
			}
		}
	}
	if err := r.ask(ctx, rewriteReadersQuery, map[string]any{"id": table.ID}, &data); err != nil {
		return nil, err
	}
	for _, gap := range data.Lineage.Gaps {
		r.lacks("region %s did not answer: %s", gap.Region, gap.Reason)
	}
	if data.Lineage.Truncated != nil {
		r.lacks("the server cut the list of what reads %s", table.Name)
	}
	written := map[string]bool{}
	for _, c := range data.Node.Consumers {
		t := r.tasks[c.ID]
		if c.DeletedAt == "" && t == nil && r.hasRoom() {
			if t, err = r.task(ctx, map[string]any{"id": c.ID}); err != nil {
				return nil, err
			} else if t != nil {
				found = append(found, t)
			}
		}
		if t != nil {
			for _, out := range t.Writes {
				written[out.ID] = true
			}
		}
	}
	for _, n := range data.Lineage.Nodes {
		// A data store that none of these tasks writes gets an implied task, so that what depends on it is followed too.
		switch t := r.tasks[n.Node.ID]; {
		case n.Distance == 0 || written[n.Node.ID]:
		case t != nil:
			t.Reads = append(t.Reads, table)
		case r.hasRoom():
			store, err := r.table(ctx, map[string]any{"id": n.Node.ID})
			if err != nil {
				return nil, err
			} else if store != nil {
				t = &rewrite.Task{Name: n.Node.String(), Kind: n.Node.Kind, Implied: true, Reads: []*rewrite.Table{table}, Writes: []*rewrite.Table{store}}
				r.tasks[n.Node.ID], found = t, append(found, t)
			}
		}
	}
	return found, nil
}

// hasRoom reports whether the limit allows another task, and records the cut if not.
func (r *chainReader) hasRoom() bool {
	if len(r.tasks) >= r.limit {
		r.lacks("there are more tasks than --limit allows")
	}
	return len(r.tasks) < r.limit
}

// downstream returns all tasks that depend on what a task writes.
func (r *chainReader) downstream(ctx context.Context, root *rewrite.Task) ([]*rewrite.Task, error) {
	tasks, visited := []*rewrite.Task{root}, map[string]bool{}
	for i := 0; i < len(tasks); i++ {
		for _, table := range tasks[i].Writes {
			if visited[table.ID] {
				continue
			}
			visited[table.ID] = true
			readers, err := r.readers(ctx, table)
			if err != nil {
				return nil, err
			}
			tasks = append(tasks, readers...)
		}
	}
	return tasks[1:], nil
}
