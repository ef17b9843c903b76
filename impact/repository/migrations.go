package repository

import (
	"context"
	"maps"
	"path"
	"slices"

	"headwater/impact"
	"headwater/ingest/scan"
)

// addMigrations adds the migrations of tools, and returns the files that are left to read as scripts and programs.
func (r *Revision) addMigrations(ctx context.Context, files, other map[string]string, o Options) map[string]string {
	list, used := scan.Migrations(ctx, files, other, o.ofScan())
	for _, m := range list {
		if m.IsForeign && len(o.Migrations) > 0 { // the caller has its SQL
			continue
		}
		// A step has run if it does the same as before. What was not understood must be the same text.
		identity := [3]string{path.Base(m.Path), m.SQL}
		if m.Problem != "" {
			identity[2] = m.Source
		}
		r.steps = append(r.steps, identity)
		r.Files = append(r.Files, impact.File{
			Path: m.Path, SQL: m.SQL, Lines: m.Lines, Dialect: m.Dialect, Step: len(r.steps),
			Problem: m.Problem, ProblemLine: m.ProblemLine,
		})
	}
	if len(used) == 0 {
		return files
	}
	rest := maps.Clone(files)
	maps.DeleteFunc(rest, func(file, _ string) bool { return used[file] })
	return rest
}

// markSteps sets File.Same for the steps that another revision has too.
func (r *Revision) markSteps(other *Revision) {
	left := map[[3]string]int{}
	for _, identity := range other.steps {
		left[identity]++
	}
	for i := range r.Files {
		if f := &r.Files[i]; f.Step > 0 {
			f.Same = left[r.steps[f.Step-1]] > 0
			left[r.steps[f.Step-1]]--
		}
	}
}

// appendMigrations adds SQL that runs after all migrations of the revision.
func (r *Revision) appendMigrations(files []impact.File) {
	for i, f := range files {
		f.Step = len(r.steps) + i + 1
		r.Files = slices.DeleteFunc(r.Files, func(other impact.File) bool { return other.Path == f.Path })
		r.Files = append(r.Files, f)
	}
}
