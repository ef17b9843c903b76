package scan

import (
	"cmp"
	"context"
	"io/fs"
	"maps"
	"path"
	"slices"
	"strings"
	"sync"

	"headwater/graph"
	"headwater/ingest"
	"headwater/ingest/metadata"
	"headwater/ingest/task"
	"headwater/internal/doubt"
	"headwater/internal/problem"
)

// Count returns the counts of items that come from another source than a folder. It analyzes their SQL.
func Count(ctx context.Context, items []ingest.Item, o Options) (ingest.Counts, error) {
	s, err := newScanner(ctx, Files{Read: func(string) ([]byte, error) { return nil, fs.ErrNotExist }}, o)
	if err != nil {
		return ingest.Counts{}, err
	}
	s.keepSchemas = true
	for _, item := range items {
		if !s.describeLazily(item.Body) {
			s.readMessages(&file{text: string(item.Body)})
		}
	}
	s.readJobs(nil)
	s.analyze()
	s.countTasks(s.tasks())
	s.countLineage()
	return s.listing.Counts, ctx.Err()
}

// describeLazily adds the table of a message that metadata.DataStore.Message has written, or returns false. Its columns
// are only decoded if a job uses the table. In a large database catalog, most tables have no view or routine.
func (s *scanner) describeLazily(message []byte) bool {
	ref, ok := metadata.Peek(message)
	if !ok || ref.In("").Check() != nil {
		return false
	}
	decode := sync.OnceValue(func() *table {
		if d, _ := metadata.Unmarshal(message); d != nil {
			return &table{DataStore: *d}
		}
		return nil
	})
	s.catalog.described[nameOf(ref)] = &table{DataStore: metadata.DataStore{Ref: ref}, decode: decode}
	return true
}

// countTasks counts tasks by type.
func (s *scanner) countTasks(tasks map[*job]bool) {
	for j := range tasks {
		s.listing.Counts.Tasks[strings.ToLower(cmp.Or(j.Type, "task"))]++
	}
}

// countFiles counts the files that have been used, and the others by extension.
func (s *scanner) countFiles(projects []*project) {
	l := &s.listing
	used := map[string]bool{SettingsFile: true, "CODEOWNERS": true, "docs/CODEOWNERS": true}
	for _, f := range s.files {
		used[f.path] = true
	}
	maps.Copy(used, s.settingFiles)
	for _, j := range s.jobs {
		used[j.File] = true
	}
	for _, p := range s.all.Paths {
		if used[p] || s.ofTools[p] || slices.ContainsFunc(projects, func(in *project) bool { return in.has(p) }) {
			l.Counts.Used++
		} else {
			l.Counts.Skipped[cmp.Or(strings.ToLower(path.Ext(p)), "no extension")]++
		}
	}
	for _, f := range s.files {
		switch {
		case f.guessed.Name == "" || !slices.ContainsFunc(l.Items, func(i ingest.Item) bool { return i.Where == f.path }):
		case f.guessed.Clear:
			s.guess("files that look like %s were read in that encoding (to override, set encoding in %s)", f.guessed.Name, SettingsFile)
		default:
			l.Problems = append(l.Problems,
				ingest.Problem{Where: f.path}.Because(problem.GuessedEncoding.New(f.guessed.Name)))
		}
	}
}

// tables returns the data stores that files describe, and those that jobs use.
func (s *scanner) tables() map[graph.Name]bool {
	tables := map[graph.Name]bool{}
	for _, described := range []map[graph.Name]*table{s.catalog.described, s.catalog.declared} {
		for n := range described {
			tables[n] = true
		}
	}
	for _, j := range s.jobs {
		for _, step := range j.steps {
			eachRef(&step, func(r *task.Ref) { tables[nameOf(*r)] = true })
		}
		for _, script := range j.scripts {
			for _, n := range slices.Concat(script.reads, script.writes) {
				tables[n] = true
			}
		}
	}
	return tables
}

// countLineage counts the tables, and how much of those that are written has sources.
func (s *scanner) countLineage() {
	tables := s.tables()
	s.countReports(tables)
	sourced, traced := map[graph.Name]bool{}, map[graph.Name]map[string]bool{}
	write := func(n graph.Name, hasSource bool) map[string]bool {
		if tables[n], sourced[n] = true, sourced[n] || hasSource; traced[n] == nil {
			traced[n] = map[string]bool{}
		}
		return traced[n]
	}
	for _, j := range s.jobs {
		for _, step := range j.steps {
			for _, out := range step.Outputs {
				columns := write(nameOf(out.Ref), step.SQL == "" && len(step.Inputs) > 0)
				for _, c := range out.Columns {
					columns[strings.ToLower(c.Name)] = columns[strings.ToLower(c.Name)] || len(c.From) > 0
				}
			}
		}
		for _, script := range j.scripts {
			for _, n := range script.writes {
				write(n, len(script.Inputs) > 0)
			}
		}
		open := j.unresolvedColumns()
		for w := range j.derivedWrites {
			if isSourced(w) {
				columns := write(w.Name, true)
				for _, c := range w.Lineage.Columns {
					name := strings.ToLower(c.Column)
					outermost, _, _ := strings.Cut(name, ".")
					if _, ok := columns[outermost]; ok { // a constructed field counts for its column
						name = outermost
					}
					columns[name] = columns[name] || len(c.Inputs) > 0 || !slices.Contains(open, name)
				}
			}
		}
	}
	for _, t := range s.catalog.declared { // a location is another name of its table
		if t.Location != "" {
			delete(tables, nameOf(metadata.At(t.Location)))
		}
	}
	counts := &s.listing.Counts
	counts.Tables, counts.Written = len(tables), len(traced)
	s.countDoubts(tables, sourced)
	for n, columns := range traced {
		if sourced[n] {
			counts.Sourced++
		}
		known, _ := s.catalog.allColumns(n)
		if t := s.catalog.declared[n]; t != nil { // a partition is mostly named, not computed
			known = known[:max(0, len(known)-t.partitions)]
		}
		for _, c := range known {
			if c = strings.ToLower(c); !columns[c] {
				columns[c] = false // it counts, without lineage
			}
		}
		if t := s.catalog.described[n]; len(columns) == 0 && (t == nil || !t.isExposure) {
			counts.Opaque++
		}
		for _, has := range columns {
			if counts.Columns++; has {
				counts.Traced++
			}
		}
	}
}

// countDoubts counts what is not understood, as the report on quality does. written has whether each written table has a source.
func (s *scanner) countDoubts(tables, written map[graph.Name]bool) {
	leads := doubt.OfTwins(doubt.PossibleTwins(maps.Keys(written), maps.Keys(tables)), nil)
	for i := range s.listing.Unread {
		leads = append(leads, doubt.OfUnread(s.name, &s.listing.Unread[i]))
	}
	known := doubt.Knowledge{Parts: []*doubt.Part{{Leads: leads}}}
	t := known.Tally(func(yield func(doubt.Written) bool) {
		for n, sourced := range written {
			if !yield(doubt.Written{ID: n.ID(), Name: n.Name, Sourced: sourced}) {
				return
			}
		}
	})
	counts := &s.listing.Counts
	counts.Whole, counts.Split, counts.Missed = t.Whole, t.Split, t.Missed
}
