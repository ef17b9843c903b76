package main

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	"headwater/analysis/rewrite"
	"headwater/internal/apiclient"
)

// A chainReader reads tasks with their SQL and their tables from a server, each once.
type chainReader struct {
	api *apiclient.Client
	// limit is the maximum number of tasks.
	limit int
	// incomplete has the gaps and cuts of all answers, in words.
	incomplete []string
	// doubts has the other reasons why readers may be missing.
	doubts []string

	tasks  map[string]*rewrite.Task
	tables map[string]*rewrite.Table
	// places has the namespace of each table.
	places map[*rewrite.Table]string
}

func newChainReader(c client, limit int) *chainReader {
	r := &chainReader{limit: limit, incomplete: []string{},
		tasks: map[string]*rewrite.Task{}, tables: map[string]*rewrite.Table{}, places: map[*rewrite.Table]string{}}
	// Fields without gaps report a missing region by an error, and may leave no data.
	r.api = &apiclient.Client{Send: c.postGraphQL, Missing: func(e *apiclient.Error) { r.lacks("%s", e.Message) }, Explain: func(e *apiclient.Error) error {
		switch e.Extensions.Code {
		case apiclient.Unavailable:
			r.lacks("%s", e.Message)
			return errNoAnswer
		case apiclient.NotFound:
			return fmt.Errorf("%w: %s", errNotFound, e.Message)
		}
		return e
	}}
	return r
}

// errNoAnswer is returned for a query that a missing region has left without data, which chainReader.incomplete then has.
var errNoAnswer = errors.New("no answer")

// fatal returns an error of a query, unless the reader goes on with an empty answer.
func fatal(err error) error {
	if errors.Is(err, errNoAnswer) {
		return nil
	}
	return err
}

func (r *chainReader) lacks(format string, args ...any) {
	if text := fmt.Sprintf(format, args...); !slices.Contains(r.incomplete, text) {
		r.incomplete = append(r.incomplete, text)
	}
}

// missing returns the error for a node that is not in an answer.
func (r *chainReader) missing(what string, of apiclient.NodeRef) error {
	if len(r.incomplete) > 0 {
		return fmt.Errorf("read the %s %v: %s", what, of.Name, strings.Join(r.incomplete, "; "))
	}
	return fmt.Errorf("%w: no %s is called %v %v", errNotFound, what, of.Namespace, of.Name)
}

// table returns a data store, or nil if it is deleted or its region does not respond.
func (r *chainReader) table(ctx context.Context, of apiclient.NodeRef) (*rewrite.Table, error) {
	if t := r.tables[of.ID]; t != nil {
		return t, nil
	}
	data, err := apiclient.TableWithColumns(ctx, r.api, of)
	if err := fatal(err); err != nil || data.Node.ID == "" || !data.Node.DeletedAt.IsZero() && of.ID == "" {
		return nil, err
	}
	n := data.Node
	t := &rewrite.Table{ID: n.ID, Name: n.Name, Kind: n.Kind, Columns: schemaOf(n)}
	for _, alias := range n.Aliases {
		_, name, _ := strings.Cut(alias, " ")
		t.Aliases = append(t.Aliases, name)
	}
	r.tables[t.ID], r.places[t] = t, n.Namespace
	return t, nil
}

// task returns a process, or nil if its region does not respond.
func (r *chainReader) task(ctx context.Context, of apiclient.NodeRef) (*rewrite.Task, error) {
	data, err := apiclient.TaskWithSQL(ctx, r.api, of)
	if err := fatal(err); err != nil || data.Node.ID == "" {
		return nil, err
	}
	n := data.Node
	t := &rewrite.Task{Name: fullName(n), Kind: n.Kind, SQL: n.SQL, Dialect: n.Dialect, Template: n.Facets.Task.Template}
	for i, store := range slices.Concat(n.Reads, n.Writes) {
		table, err := r.table(ctx, apiclient.NodeRef{ID: store.ID})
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
	data, err := apiclient.Readers(ctx, r.api, apiclient.NodeRef{ID: table.ID})
	if err := fatal(err); err != nil {
		return nil, err
	}
	for _, gap := range data.Lineage.Gaps {
		r.lacks("region %s did not answer: %s", gap.Region, gap.Reason)
	}
	if data.Lineage.Truncated.Reason != "" {
		r.lacks("the server truncated the list of readers of %s", table.Name)
	}
	for _, d := range data.Lineage.Doubts {
		if d.Kind != "DEPTH" && !d.IsIncomplete() && !slices.Contains(r.doubts, d.Message) { // it is asked one hop at a time
			r.doubts = append(r.doubts, d.Message)
		}
	}
	written := map[string]bool{}
	for _, c := range data.Node.Consumers {
		t := r.tasks[c.ID]
		if c.DeletedAt.IsZero() && t == nil && r.hasRoom() {
			if t, err = r.task(ctx, apiclient.NodeRef{ID: c.ID}); err != nil {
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
			store, err := r.table(ctx, apiclient.NodeRef{ID: n.Node.ID})
			if err != nil {
				return nil, err
			} else if store != nil {
				t = &rewrite.Task{Name: fullName(n.Node), Kind: n.Node.Kind, Implied: true, Reads: []*rewrite.Table{table}, Writes: []*rewrite.Table{store}}
				r.tasks[n.Node.ID], found = t, append(found, t)
			}
		}
	}
	return found, nil
}

// hasRoom reports whether the limit allows another task, and records the cut if not.
func (r *chainReader) hasRoom() bool {
	if len(r.tasks) >= r.limit {
		r.lacks("there are more tasks than --max allows")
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
