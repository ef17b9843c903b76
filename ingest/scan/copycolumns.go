package scan

import (
	"cmp"
	"slices"
	"strings"

	"headwater/ingest/internal/program"
	"headwater/ingest/task"
)

// isCopy reports whether a step of a job copies all columns of a data store.
func (s *scanner) isCopy(j *job, step *task.Step) bool {
	if step.SQL != "" || len(step.Outputs) != 1 {
		return false
	}
	// The step may have got its schemas since the program was read.
	isOnly := func(name string, list []task.Dataset) bool {
		return len(list) == 1 && (name == list[0].Name || strings.HasSuffix(list[0].Name, "."+name))
	}
	return slices.ContainsFunc(s.programs.TracesOf(cmp.Or(j.program, j.File)).Copies, func(c program.Copy) bool {
		return isOnly(c.From, step.Inputs) && isOnly(c.To, step.Outputs)
	})
}

// completeCopies gives copies the columns of their sources that only the analysis of SQL has found, such as those of a
// dbt model.
func (s *scanner) completeCopies(j *job) {
	for i := range j.steps {
		step := &j.steps[i]
		if !s.isCopy(j, step) || len(step.Outputs[0].Columns) > 0 {
			continue
		}
		from, out := step.Inputs[0].Ref, &step.Outputs[0]
		columns := s.catalog.derived[nameOf(from)]
		if len(columns) == 0 || slices.Contains(columns, "*") {
			continue
		}
		out.From = slices.DeleteFunc(out.From, func(x task.Source) bool { return x.Ref == from && x.Column == "" })
		for _, name := range columns {
			if !strings.Contains(name, ".") { // nested fields go with their column
				sources := []task.Source{{Ref: from, Column: name}}
				out.Columns = append(out.Columns, task.Column{Name: name, From: sources})
			}
		}
	}
}
