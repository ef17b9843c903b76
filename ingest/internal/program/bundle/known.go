package bundle

import (
	"path"
	"regexp"
	"slices"
	"strings"

	"headwater/internal/problem"
)

// knownKeys has those of the CLI's schema that are followed, and then those that can't change what a program gets.
// The parameters of a pipeline and of its task reach only SQL, in which they stay variables without a value.
var knownKeys = map[string][]string{
	"job": strings.Fields(`
		parameters tasks job_clusters schedule trigger triggers continuous

		budget_policy_id deployment description edit_mode email_notifications environments format git_source health
		lifecycle max_concurrent_runs name notification_settings parent_path performance_target permissions queue run_as
		tags timeout_seconds usage_policy_id webhook_notifications`),
	"task": strings.Fields(`
		task_key notebook_task spark_python_task spark_submit_task python_wheel_task run_job_task for_each_task
		existing_cluster_id job_cluster_key new_cluster

		compute depends_on description disable_auto_optimization email_notifications environment_key health libraries
		max_retries min_retry_interval_millis notification_settings retry_on_timeout run_if timeout_seconds
		webhook_notifications`),
	"pipeline": strings.Fields(`
		catalog schema target configuration libraries clusters

		allow_duplicate_names budget_policy_id cascade_on_destroy channel continuous development edition environment
		event_log id lifecycle name notifications parameters permissions photon restart_window root_path run_as
		serverless serverless_compute_id storage tags trigger usage_policy_id`),
	"notebook_task":     {"notebook_path", "base_parameters", "source", "warehouse_id"},
	"spark_python_task": {"python_file", "parameters", "source"},
	"spark_submit_task": {"parameters"},
	"python_wheel_task": {"package_name", "entry_point", "parameters", "named_parameters"},
	"run_job_task":      {"job_id", "job_parameters"},
	"for_each_task":     {"inputs", "task", "concurrency"},
}

// unknownKeys returns the other keys of an object, and those whose parameters are all in a variable without a value.
func (d *deployment) unknownKeys(kind string, l layers) (found []string) {
	for _, key := range l.keys() {
		value := d.complex(l.get(key))
		switch {
		case value.text() == "false":
		case !slices.Contains(knownKeys[kind], key):
			found = append(found, key)
		case (strings.HasSuffix(key, "parameters") || key == "configuration") && substitution.MatchString(value.text()):
			found = append(found, key)
		case strings.HasSuffix(key, "_task"):
			found = append(found, d.unknownKeys(key, value)...)
		}
	}
	return found
}

// doubtRoot records what may change any value of the bundle. broken are the included files that can't be read.
func (d *deployment) doubtRoot(broken []string) {
	hasMutators := d.setting("python", "mutators").items() != nil ||
		d.setting("experimental", "python", "mutators").items() != nil
	for program, starts := range d.starts {
		if hasMutators {
			d.doubt(problem.BundleMutators.New(),
				program, valuesOf(starts)...)
		}
		for _, file := range broken {
			d.doubt(problem.BundleFileUnread.New(file), program, valuesOf(starts)...)
		}
	}
}

// quotedName matches a string that may be a path or an entry point.
var quotedName = regexp.MustCompile(`["']([\w./${}*-]+)["']`)

// doubtPythonResources records a guess for the programs that are named by jobs and pipelines which Python defines.
func (d *deployment) doubtPythonResources() {
	if d.setting("python", "resources").items() == nil &&
		d.setting("experimental", "python", "resources").items() == nil {
		return
	}
	for _, file := range d.Paths {
		if path.Ext(file) != ".py" || !strings.HasPrefix(file, strings.TrimSuffix(d.file, path.Base(d.file))) {
			continue
		}
		text, _ := d.Read(file)
		if !strings.Contains(text, "databricks.bundles") {
			continue
		}
		for _, m := range quotedName.FindAllStringSubmatch(text, -1) {
			programs := d.findPath(file, formatField.ReplaceAllString(d.substitute(m[1], 0), "$1*"))
			if strings.Contains(text, "entry_point") && !strings.ContainsAny(m[1], "/${*") {
				if module, _ := d.entryPoint("", m[1]); module != "" {
					programs = append(programs, module)
				}
			}
			for _, program := range programs {
				d.doubt(problem.BundlePythonResources.New(), program, "")
			}
		}
	}
}

// formatField matches a field of an f-string after the character before it.
var formatField = regexp.MustCompile(`([^$])\{[\w.]*\}`)

// doubt records that those names in a program may be wrong which have one of some values.
func (d *deployment) doubt(reason problem.Value, program string, values ...string) {
	reason = problem.InBundle.New(d.file, reason)
	i := slices.IndexFunc(d.guesses, func(g Guess) bool { return g.Reason == reason })
	if i < 0 {
		i, d.guesses = len(d.guesses), append(d.guesses, Guess{d.file, reason, map[string][]string{}})
	}
	d.guesses[i].Values[program] = values
}
