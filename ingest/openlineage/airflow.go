package openlineage

import (
	"regexp"
	"strings"
	"time"

	"headwater/graph"
	"headwater/internal/jobs/skipped"
)

// An airflowTask holds facet airflow.
type airflowTask struct {
	found, mapped bool
	id            string
	// upstream has the IDs of the tasks that it waits for.
	upstream []string
}

func airflowMember(r *reader, v *airflowTask) {
	v.found = true
	member := string(r.name)
	if member != "taskInstance" && member != "task" || r.kind() != '{' {
		r.skip()
		return
	}
	r.object()
	for r.nextMember() {
		switch name := string(r.name); {
		case member == "task" && name == "task_id" && r.kind() == '"':
			v.id = r.str()
		case member == "task" && name == "upstream_task_ids" && r.kind() == '"':
			v.upstream = airflowID.FindAllString(r.str(), -1)
		default:
			v.mapped = v.mapped || member == "taskInstance" && name == "map_index"
			r.skip()
		}
	}
}

// airflowID matches a quoted ID in a list, which the provider sends as Python prints it: ['a', 'b'].
var airflowID = regexp.MustCompile(`'[\pL\pN_.-]+'`)

// upstreamJobs returns the jobs that the task waits for. Each is named DAG.TASK, like its own.
func (t *airflowTask) upstreamJobs(job graph.Name) (jobs []graph.Name) {
	dag, ok := strings.CutSuffix(job.Name, "."+t.id)
	for i := 0; ok && i < len(t.upstream); i++ {
		upstream := job
		if upstream.Name = dag + "." + strings.Trim(t.upstream[i], "'"); upstream.Check() == nil {
			jobs = append(jobs, upstream)
		}
	}
	return jobs
}

// A skippedTask is one that has not run in a run of its DAG.
type skippedTask struct {
	id        string
	onPurpose bool
}

// airflowStateMember reads facet airflowState, with which the run of a DAG ends.
func airflowStateMember(r *reader, tasks *[]skippedTask) {
	if string(r.name) != "tasksState" || r.kind() != '{' {
		r.skip()
		return
	}
	r.object()
	for r.nextMember() {
		id := string(r.name)
		if r.kind() != '"' {
			r.skip()
		} else if state := r.str(); state == "skipped" || state == "upstream_failed" {
			*tasks = append(*tasks, skippedTask{id, state == "skipped"})
		}
	}
}

// observeSkipped adds to the delta of a DAG's run that some of its tasks still exist, although they send no events.
func observeSkipped(d *graph.Delta, tasks []skippedTask) {
	for _, t := range tasks {
		job := d.Subject
		job.Name += "." + t.id
		if job.Check() == nil {
			// Airflow also skips the open tasks of a run that has timed out.
			facet := skipped.Facet{Time: time.Unix(0, d.Time).UTC(), OnPurpose: t.onPurpose && d.State == graph.Completed}
			d.Observed = append(d.Observed, facet.Observation(job))
		}
	}
}
