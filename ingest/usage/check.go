package usage

import (
	"context"
	"path"
	"slices"
	"strings"
	"time"

	"headwater/graph"
	"headwater/graph/view"
	"headwater/ingest"
)

// RecordAccess records that a job has read or written files in a folder.
func RecordAccess(s ingest.State, job string, folder graph.Name, write bool, at time.Time) {
	mode := "/r/"
	if write {
		mode = "/w/"
	}
	if key := ingest.DayKey(filePrefix, at) + strings.ReplaceAll(job, "/", "_") + mode + idKey(folder); s.Get(key) == nil {
		s.Set(key, graph.AppendName(nil, &folder))
	}
}

// A Check compares the lineage with the files that jobs have read and written.
type Check struct {
	// Jobs counts those that have read and written known tables. UnknownFolders counts the folders that belong to no table.
	Jobs, UnknownFolders int
	Disagreements        []Disagreement
}

// A Disagreement is a flow between tables that only the files show, if Missing is set, or only the lineage.
type Disagreement struct {
	Missing  bool
	From, To graph.Name
	// Jobs counts the jobs that show it: those that have read From, or those that have not. Job is one of the last day.
	Jobs int
	Job  string
}

// A checker makes a Check.
type checker struct {
	*Store
	// tables has the table of each folder, or a zero ID. nodes has all nodes that were read.
	tables map[graph.Name]graph.ID
	nodes  map[graph.ID]view.Node
	// sources caches the result of sourcesOf.
	sources map[graph.ID][]graph.ID
	// written has what is known about the jobs that have written a table.
	written map[graph.ID]*writers
	missing map[[2]graph.ID]*Disagreement
	// fileSystems has the namespaces of the folders.
	fileSystems map[string]bool
}

// writers are the jobs that have written a table, and the tables that any of them has read.
type writers struct {
	jobs int
	job  string
	read map[graph.ID]bool
}

// A job has the tables that it has read and written.
type job struct {
	name          string
	reads, writes []graph.ID
}

func (s *Store) check(ctx context.Context, days []time.Time, a *Answer) error {
	c := checker{s, map[graph.Name]graph.ID{}, map[graph.ID]view.Node{}, map[graph.ID][]graph.ID{}, map[graph.ID]*writers{},
		map[[2]graph.ID]*Disagreement{}, map[string]bool{}}
	for _, t := range days {
		var current job
		if err := s.scan(ctx, ingest.DayKey(filePrefix, t), func(key string, value []byte) error {
			name, mode, _ := strings.Cut(key, "/")
			if name != current.name {
				if err := c.compare(ctx, &current, &a.Check); err != nil {
					return err
				}
				current = job{name: name}
			}
			return c.add(ctx, &current, strings.HasPrefix(mode, "w"), value)
		}); err != nil {
			return err
		}
		if err := c.compare(ctx, &current, &a.Check); err != nil {
			return err
		}
	}
	for _, d := range c.missing {
		a.Check.Disagreements = append(a.Check.Disagreements, *d)
	}
	for table, w := range c.written {
		for _, source := range c.sources[table] {
			if from := c.nodes[source]; !w.read[source] && source != table && c.hasFiles(&from) {
				a.Check.Disagreements = append(a.Check.Disagreements, Disagreement{From: from.Name, To: c.nodes[table].Name, Jobs: w.jobs, Job: w.job})
			}
		}
	}
	for _, table := range c.tables {
		if table.IsZero() {
			a.Check.UnknownFolders++
		}
	}
	return nil
}

// hasFiles reports whether a table is stored in a file system whose audit log was read.
func (c *checker) hasFiles(n *view.Node) bool {
	logged := func(name graph.Name) bool { return c.fileSystems[name.Namespace] }
	return n.Deleted == 0 && (logged(n.Name) || slices.ContainsFunc(n.Aliases, logged))
}

// add adds the table of a stored folder to a job.
func (c *checker) add(ctx context.Context, j *job, write bool, stored []byte) error {
	folder, err := graph.DecodeName(stored)
	if err != nil {
		return err
	}
	c.fileSystems[folder.Namespace] = true
	table, known := c.tables[folder]
	for above := folder; !known && table.IsZero() && len(above.Name) > 1; above.Name = path.Dir(above.Name) {
		if _, err := c.Graph.Nodes(ctx, []graph.ID{above.ID()}, 0, func(n view.Node) error {
			table, c.nodes[n.ID] = n.ID, n
			return nil
		}); err != nil {
			return err
		}
	}
	list := &j.reads
	if write {
		list = &j.writes
	}
	if c.tables[folder] = table; !table.IsZero() && !slices.Contains(*list, table) {
		*list = append(*list, table)
	}
	return nil
}

// compare compares what a job has read with the sources of what it has written. A job with several outputs may read a table for
// only one of them.
func (c *checker) compare(ctx context.Context, j *job, result *Check) error {
	j.reads = slices.DeleteFunc(j.reads, func(table graph.ID) bool { return slices.Contains(j.writes, table) })
	if len(j.reads) == 0 || len(j.writes) == 0 {
		return nil
	}
	result.Jobs++
	var sources []graph.ID
	for _, table := range j.writes {
		own, err := c.sourcesOf(ctx, table)
		if err != nil {
			return err
		}
		if sources = append(sources, own...); c.written[table] == nil {
			c.written[table] = &writers{job: j.name, read: map[graph.ID]bool{}}
		}
		c.written[table].jobs++
		for _, read := range j.reads {
			c.written[table].read[read] = true
		}
	}
	for _, read := range j.reads {
		if slices.Contains(sources, read) {
			continue
		}
		for _, table := range j.writes {
			pair := [2]graph.ID{read, table}
			if c.missing[pair] == nil {
				c.missing[pair] = &Disagreement{Missing: true, From: c.nodes[read].Name, To: c.nodes[table].Name, Job: j.name}
			}
			c.missing[pair].Jobs++
		}
	}
	return nil
}

func (c *checker) sourcesOf(ctx context.Context, table graph.ID) (_ []graph.ID, err error) {
	if _, known := c.sources[table]; !known {
		c.sources[table] = nil
		err = Sources(ctx, c.Graph, table, func(n view.Node) {
			c.sources[table], c.nodes[n.ID] = append(c.sources[table], n.ID), n
		})
	}
	return c.sources[table], err
}

// maxSources limits the data stores that Sources visits.
const maxSources = 10_000

// Sources calls f for the data stores whose rows flow directly into one. It goes on behind those that store none: views, and
// tables that have been deleted.
func Sources(ctx context.Context, v view.View, of graph.ID, f func(view.Node)) error {
	visited := map[graph.ID]bool{of: true}
	for frontier := []graph.ID{of}; len(frontier) > 0 && len(visited) < maxSources; {
		var found, next []graph.ID
		query := view.FlowQuery{Layer: graph.TableLayer, Dir: graph.Upstream, FromDeleted: true}
		if _, err := v.Flows(ctx, frontier, query, func(flows []view.Flow) error {
			for _, flow := range flows {
				switch {
				case visited[flow.To]:
				case flow.To.IsHub():
					next = append(next, flow.To)
				default:
					found = append(found, flow.To)
				}
				visited[flow.To] = true
			}
			return nil
		}); err != nil {
			return err
		}
		if _, err := v.Nodes(ctx, found, 0, func(n view.Node) error {
			if f(n); n.Facts.Kind == "VIEW" || n.Deleted != 0 {
				next = append(next, n.ID)
			}
			return nil
		}); err != nil {
			return err
		}
		frontier = next
	}
	return nil
}
