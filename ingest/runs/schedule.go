package runs

// ReportedSchedule returns the cron expression in the latest facets of a job, or "". Unlike the plan of a History,
// these do not expire. facet returns one of them by its name, or nil.
func ReportedSchedule(facet func(name string) []byte) string {
	var e event
	for _, name := range [...]string{"airflow", "run.airflow", "airflowDagRun", "run.airflowDagRun"} {
		e.addRunFacet(name, facet(name))
	}
	if e.schedule == unscheduled {
		return ""
	}
	return e.schedule
}
