package openlineage

import (
	"regexp"
	"strings"

	"headwater/graph"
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
