package reconcile

import (
	"context"
	"errors"
	"maps"
	"slices"

	"headwater/graph"
	"headwater/graph/plan"
	"headwater/graph/view"
	"headwater/region/internal/fault"
)

// readBytes is how much of the log is read at a time.
const readBytes = 2 << 20

// recover makes the nodes pending that may have been so before the start. Those of the entries that the store lacked
// have been marked when these were applied again. The others are found by treating what is stored about the subjects of
// the unsettled entries as if it had just been reported.
func (r *Reconciler) recover(ctx context.Context, b *batch) error {
	subjects, scripts, err := r.unsettledSubjects(ctx)
	if err != nil {
		return err
	}

	yield := r.pace()
	for chunk := range slices.Chunk(subjects, batchSize) {
		r.readAhead(ctx, chunk, true)
		var marks []mark
		err := r.read(ctx, func(v view.View) error {
			for _, subject := range chunk {
				changes, refreshes, err := asReported(ctx, v, subject)
				if err != nil && !fault.IsDamaged(err) {
					return err
				}
				for _, s := range r.stages {
					if s.recovered != nil {
						s.recovered(changes, refreshes, s.marker(&marks, b.cause, nil))
					} else if s.dirty != nil {
						s.dirty(changes, refreshes, s.marker(&marks, b.cause, nil))
					}
				}
				yield(ctx)
			}
			return ctx.Err()
		})
		if err != nil {
			return err
		}
		r.mu.Lock()
		r.addLocked(marks)
		r.mu.Unlock()
	}

	// Which tables SQL waits for is saved with the checkpoint. Deriving the SQL after it again finds out the rest.
	for chunk := range slices.Chunk(scripts, batchSize) {
		if err := b.conclude(ctx, slices.Clone(chunk), nil); err != nil {
			return err
		}
	}
	r.unsettled = nil
	return nil
}

// selectAllIfTrimmed treats all subjects as unsettled if the log no longer has the entries after the checkpoint.
func (r *Reconciler) selectAllIfTrimmed() {
	if first, _ := r.options.Log.Bounds(); first > r.resumed.Settled+1 && r.unsettled == nil {
		r.unsettled = r.options.Indexes.Select(nil)
	}
}

// unsettledSubjects returns the subjects of the entries that the store had at the start and that were not settled, or
// all subjects if the log no longer has these entries. scripts has a task graph.Rederive for the SQL after the
// checkpoint.
func (r *Reconciler) unsettledSubjects(ctx context.Context) (subjects []graph.ID, scripts []graph.Delta, _ error) {
	r.selectAllIfTrimmed()
	if r.unsettled != nil {
		r.options.Logger.Info("examining all stored jobs and tables once; until then, answers have the doubt PENDING")
		all, err := r.unsettled.Subjects(ctx)
		return all, nil, err
	}

	found, scheduled := map[graph.ID]bool{}, map[graph.Key]bool{}
	for next := r.resumed.Settled + 1; next <= r.options.Applied; {
		entries, err := r.options.Log.Read(ctx, next, int(min(batchSize, r.options.Applied-next+1)), readBytes)
		if err != nil {
			return nil, nil, err
		}
		for _, e := range entries {
			for i := range e.Deltas {
				d := &e.Deltas[i]
				if d.Task == graph.RederiveUsers {
					continue
				}
				found[d.Subject.ID()] = true
				derives := r.options.Derives && (d.Content.SQL != "" || d.Task == graph.Rederive)
				if derives && e.Offset > r.resumed.Applied && !scheduled[d.Key()] {
					scheduled[d.Key()] = true
					scripts = append(scripts, graph.Delta{Task: graph.Rederive, Subject: d.Subject, Origin: d.Origin})
				}
			}
		}
		next += uint64(len(entries))
	}
	return slices.SortedFunc(maps.Keys(found), graph.ID.Compare), scripts, nil
}

// asReported returns the changes and refreshes that all of a subject's stored reports would make if they were new, as
// far as stages look at them. If some are damaged, it returns the others with that error.
func asReported(ctx context.Context, v view.View, subject graph.ID) ([]plan.Change, []plan.Refresh, error) {
	var changes []plan.Change
	var refreshes []plan.Refresh
	contributions, failed := view.StoredContributions(ctx, v, subject)
	for _, c := range contributions {
		change := plan.Change{Key: c.Record.Key(), History: true}
		writes := map[graph.ID]bool{}
		err := c.EachContent(func(content *graph.Content) {
			change.Aliases = appendAliases(change.Aliases, subject, content)
			content.EachName(c.Record.Subject, func(name graph.Name, isWritten bool) {
				if name.Kind == graph.DataStoreKind && name.Column == "" {
					id := name.ID()
					writes[id] = writes[id] || isWritten
				}
			})
		})
		if err != nil {
			failed = errors.Join(failed, err)
			continue
		}
		for name, isWritten := range writes {
			change.Index = append(change.Index, plan.IndexEdit{Node: name, Writes: isWritten, Put: true})
			if !isWritten {
				continue
			}
			deletions, err := view.StoredDeletions(v, name)
			if err != nil {
				return nil, nil, err
			}
			if len(deletions) > 0 {
				change.Deletions = append(change.Deletions, plan.DeletionsEdit{Node: name, Deletions: deletions})
			}
		}

		last, _ := c.Record.LastEvents()
		changes = append(changes, change)
		refreshes = append(refreshes, plan.Refresh{Key: change.Key, Record: &c.Record, Time: last})
	}
	return changes, refreshes, failed
}

// appendAliases appends the aliases that a content of a subject reports.
func appendAliases(edits []plan.AliasEdit, subject graph.ID, c *graph.Content) []plan.AliasEdit {
	if c.JobAlias != nil {
		edits = append(edits, plan.AliasEdit{From: subject, To: c.JobAlias.Job.ID(), Put: true})
	}
	for _, datasets := range [...][]graph.Dataset{c.Reads, c.Writes} {
		for i := range datasets {
			for _, a := range datasets[i].Aliases {
				edits = append(edits, plan.AliasEdit{From: a.From.ID(), To: a.To.ID(), Put: true})
			}
		}
	}
	return edits
}
