package runlineage

import (
	"cmp"
	"context"
	"slices"
	"time"

	"headwater/graph"
	"headwater/graph/view"
	"headwater/internal/jobs/runuse"
	"headwater/internal/problem"
)

// An access is a use with its run.
type access struct {
	run *Run
	Use
	// parts are the parsed partitions, or a single empty one.
	parts []runuse.Partition
}

func newAccess(r *Run, u Use) access {
	a := access{r, u, make([]runuse.Partition, max(len(u.Partitions), 1))}
	for i, name := range u.Partitions {
		a.parts[i] = runuse.Parse(name)
	}
	return a
}

// ofView returns a read of a view as one of its tables. A view can shift or sum days, so its partitions do not apply.
func (a access) ofView() access {
	a.Partitions = nil
	return newAccess(a.run, a.Use)
}

// replaces reports whether a write ends what a partition had before. One that names no partitions may have written any,
// so it replaces a named one only if it is known to overwrite the table.
func (a *access) replaces(p runuse.Partition) bool {
	switch {
	case a.run.State != graph.Completed || a.run.Streaming || a.Mode == runuse.Adds || a.Store.Facts.Kind == "TOPIC":
		return false
	case len(a.Partitions) == 0:
		return len(p) == 0 || a.Mode == runuse.Replaces
	}
	return slices.ContainsFunc(a.parts, func(own runuse.Partition) bool { return own.Contains(p) })
}

// A version is a write with the time at which each of its parts was replaced.
type version struct {
	access
	until []int64
	// assumed is set if a write has ended it that may as well have appended, or overwritten other partitions.
	assumed bool
}

func newVersion(write access, writes []access) version {
	v := version{access: write, until: slices.Repeat([]int64{forever}, len(write.parts))}
	written := write.run.end()
	if write.run.End == 0 && !write.run.Streaming {
		written = write.run.Start
	}
	for i, p := range write.parts {
		for j := range writes {
			if next := &writes[j]; next.run.End > written && next.run.End < v.until[i] && next.replaces(p) {
				v.until[i] = next.run.End
				v.assumed = len(next.Partitions) == 0 && (next.Mode == runuse.Unknown || len(p) > 0)
			}
		}
	}
	return v
}

// link returns the link to a read, or false if that can't have seen the version.
func (v *version) link(read access) (l Link, ok bool) {
	writer, reader := v.run, read.run
	if reader.is(writer) || reader.end() < writer.visible() {
		return l, false
	}
	l = Link{Writer: writer, Reader: reader, Through: v.Use, Evidence: ByTime, Distance: 1}
	l.Through.Partitions = nil
	for i, written := range v.parts {
		// A run of which only the end is known has read before it wrote, also if it has replaced the version itself.
		if reader.Start > v.until[i] || reader.Start == v.until[i] && reader.End != reader.Start {
			continue
		}
		overlaps := false
		for _, p := range read.parts {
			can, shown := written.Overlaps(p)
			overlaps = overlaps || can
			if shown {
				l.Evidence = ByPartition
			}
		}
		if overlaps && len(v.Partitions) > 0 {
			l.Through.Partitions = append(l.Through.Partitions, v.Partitions[i])
		}
		ok = ok || overlaps
	}
	switch {
	case read.Basis == runuse.Job || v.Basis == runuse.Job:
		l.Evidence = ByJob
	case !writer.delivers() || reader.Start < writer.visible():
		l.Evidence = ByOverlap
	}
	return l, ok
}

// recently is how far back producers are looked for at first. It spares most searches the rest of the retention.
const recently = int64(48 * time.Hour)

// findProducers finds the runs whose writes were in the inputs of a run when it read them.
func (s *search) findProducers(ctx context.Context, root *Run) error {
	windows := []*window{newWindow(root.Start-recently, root.End), newWindow(0, root.End)}
	var all []Link
	for _, input := range root.Inputs {
		stores, err := s.throughViews(ctx, input.Store, graph.Upstream)
		if err != nil {
			return err
		}
		read := newAccess(root, input)
		for _, store := range stores {
			links, err := s.producersOf(ctx, read, store, windows)
			if err != nil {
				return err
			}
			all, read = append(all, links...), read.ofView()
		}
	}
	slices.SortStableFunc(all, func(a, b Link) int {
		return cmp.Or(cmp.Compare(b.Writer.Start, a.Writer.Start), a.Through.Name.Compare(b.Through.Name))
	})
	all = slices.CompactFunc(all, func(a, b Link) bool {
		return a.Writer.is(b.Writer) && a.Through.Name == b.Through.Name
	})
	s.Answer.Producers, s.Cut = all[:min(len(all), s.Limit)], len(all) > s.Limit
	return nil
}

// producersOf returns the links from the writes of one data store to a read.
func (s *search) producersOf(ctx context.Context, read access, store *view.Node,
	windows []*window) (links []Link, err error) {
	var writes []access
	isOlder := func(p runuse.Partition) bool {
		return !slices.ContainsFunc(writes, func(w access) bool { return w.run.End < read.run.Start && w.replaces(p) })
	}
	for _, w := range windows {
		if writes, err = s.accesses(ctx, w, store, graph.Upstream); err != nil {
			return nil, err
		}
		if !slices.ContainsFunc(read.parts, isOlder) {
			break
		}
	}
	for _, write := range writes {
		if err := ctx.Err(); err != nil {
			return nil, err
		}
		v := newVersion(write, writes)
		if l, ok := v.link(read); ok && write.run.delivers() {
			links = append(links, l)
			s.doubtUses(write.run, write.Use)
		}
	}
	if len(links) > 0 || isView(store) {
		return links, nil
	}

	// A data store that no job writes is a source, and has no producer to miss.
	writers, gaps, err := view.Uses(ctx, s.View, []graph.ID{store.ID}, graph.Upstream)
	s.Gaps = append(s.Gaps, gaps...)
	if len(writers) > 0 {
		s.doubt(store, reportRuns, problem.WritingRunUnknown)
	}
	return nil, err
}

// findConsumers follows the outputs of a run breadth first. Each consumer is listed once, with a shortest link.
func (s *search) findConsumers(ctx context.Context, root *Run) error {
	w := newWindow(root.Start, 0)
	distances := map[*Run]int{}
	// excluded has the runs that are left out only because a write is assumed to have replaced a data store.
	excluded := map[*Run]*view.Node{}
	for queue := []*Run{root}; len(queue) > 0; queue = queue[1:] {
		writer := queue[0]
		for i := range writer.Outputs {
			output := &writer.Outputs[i]
			writes, err := s.accesses(ctx, w, output.Store, graph.Upstream)
			if err != nil {
				return err
			}
			reads, err := s.readsOf(ctx, w, output.Store)
			if err != nil {
				return err
			}
			v := newVersion(newAccess(writer, *output), writes)
			if last := slices.Max(v.until); last != forever {
				output.Replaced, v.Replaced = last, last
			}
			for _, read := range reads {
				if distances[read.run] > 0 || read.run.is(root) {
					continue
				}
				switch l, ok := v.link(read); {
				case ok && len(s.Answer.Consumers) == s.Limit:
					s.Cut = true
				case ok:
					l.Distance = distances[writer] + 1
					distances[read.run], s.Answer.Consumers = l.Distance, append(s.Answer.Consumers, l)
					s.doubtUses(read.run, append([]Use{read.Use}, read.run.Outputs...)...)
					if read.run.delivers() {
						queue = append(queue, read.run)
					}
				case v.assumed && read.run.Start >= v.Replaced:
					excluded[read.run] = output.Store
				}
			}
		}
	}
	for run, store := range excluded {
		if distances[run] == 0 {
			s.doubt(store, reportMode, problem.ReplacementAssumed)
		}
	}
	slices.SortStableFunc(s.Answer.Consumers, func(a, b Link) int {
		return cmp.Or(a.Distance-b.Distance, cmp.Compare(a.Reader.Start, b.Reader.Start))
	})
	return nil
}

// readsOf returns the reads of a data store and of its views.
func (s *search) readsOf(ctx context.Context, w *window, store *view.Node) (all []access, _ error) {
	stores, err := s.throughViews(ctx, store, graph.Downstream)
	if err != nil {
		return nil, err
	}
	for _, n := range stores {
		reads, err := s.accesses(ctx, w, n, graph.Downstream)
		if err != nil {
			return nil, err
		}
		for _, read := range reads {
			if n != store {
				read = read.ofView()
			}
			// A run that only defines views copies no rows.
			outputs := read.run.Outputs
			if len(outputs) == 0 || slices.ContainsFunc(outputs, func(u Use) bool { return !isView(u.Store) }) {
				all = append(all, read)
			}
		}
	}
	return all, ctx.Err()
}
