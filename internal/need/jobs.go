package need

import (
	"context"
	"encoding/json"
	"time"

	"headwater/graph"
	"headwater/graph/plan"
	"headwater/graph/view"
	"headwater/ingest/task"
)

// AddJobs gives the needs of jobs their files, and the usage that runs and definitions show. It returns the jobs.
func (f *Finder) AddJobs(ctx context.Context, needs []Need) (jobs []graph.ID, err error) {
	for _, n := range needs {
		if n.Kind == Job && n.Task.Kind() == graph.ProcessKind {
			jobs = append(jobs, n.Task)
		}
	}
	jobs = graph.SortedSet(jobs)
	if len(jobs) == 0 || f.IsPast {
		return nil, nil
	}

	usages := make(map[graph.ID]*Usage, len(jobs))
	for _, id := range jobs {
		usages[id] = &Usage{}
	}
	gaps, err := f.view.Contributions(ctx, jobs, func(v plan.Version) error {
		u, run := usages[v.Record.Subject.ID()], v.Record.LastRun()
		if u == nil || run == nil || !time.Unix(0, run.Start).After(u.Last) {
			return nil
		}
		_, interval := v.Record.Recurrence(run.Shape)
		u.Last, u.interval = time.Unix(0, run.Start), time.Duration(interval)
		return nil
	})
	f.Gaps = append(f.Gaps, gaps...)
	if err != nil {
		return nil, err
	}

	files := map[graph.ID]string{}
	err = f.eachNode(ctx, jobs, view.WantObserved, func(n *view.Node) {
		var s task.Settings
		if u := usages[n.ID]; u != nil && json.Unmarshal(n.Observed[task.Member], &s) == nil {
			files[n.ID], u.Version = s.File, string(s.Version)
		}
	})
	for i := range needs {
		if n := &needs[i]; n.Kind == Job {
			n.File, n.Usage = files[n.Task], usages[n.Task]
		}
	}
	return jobs, err
}
