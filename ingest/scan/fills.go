package scan

// This file uses what programs and rules tell about their transfers beside the lineage.

import (
	"cmp"
	"slices"
	"strings"

	"headwater/ingest/internal/program"
	"headwater/ingest/task"
)

// fills reports whether a step of a job is a transfer of some kind.
func (s *scanner) fills(j *job, step *task.Step, kind program.FillKind) bool {
	if step.SQL != "" || len(step.Outputs) != 1 {
		return false
	}
	// The step may have got its schemas since the program was read.
	isOnly := func(name string, list []task.Dataset) bool {
		return len(list) == 1 && (name == list[0].Name || strings.HasSuffix(list[0].Name, "."+name))
	}
	return slices.ContainsFunc(s.programs.TracesOf(cmp.Or(j.program, j.File)).Fills, func(f program.Fill) bool {
		hasSource := kind != program.Copied || isOnly(f.From, step.Inputs)
		return f.Kind == kind && isOnly(f.To, step.Outputs) && hasSource
	})
}

// completeCopies gives copies the columns of their sources that only the analysis of SQL has found, such as those of a
// dbt model.
func (s *scanner) completeCopies(j *job) {
	for i := range j.steps {
		step := &j.steps[i]
		if !s.fills(j, step, program.Copied) || len(step.Outputs[0].Columns) > 0 {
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
