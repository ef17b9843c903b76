package repository

import (
	"cmp"
	"context"
	"io/fs"
	"maps"
	"slices"
	"strings"

	"headwater/impact"
	"headwater/ingest/scan"
)

// scanned returns files as package scan takes them.
func scanned(files map[string]string) scan.Files {
	return scan.Files{Paths: slices.Sorted(maps.Keys(files)), Read: func(file string) ([]byte, error) {
		if text, ok := files[file]; ok {
			return []byte(text), nil
		}
		return nil, fs.ErrNotExist
	}}
}

func (o Options) ofScan() scan.Options {
	options := scan.Options{Name: "repository", Variables: o.Variables}
	if o.SQL.Dialect != "auto" {
		options.Dialect = o.SQL.Dialect
	}
	return options
}

// addScripts adds the files outside of dbt projects. other are those of the other revision.
// folder is the working tree, which has the packages of Dataform.
func (r *Revision) addScripts(ctx context.Context, folder string, files, other map[string]string, o Options) error {
	options := o.ofScan()
	options.Cache = &r.analyses
	scripts, err := scan.Scripts(ctx, scan.WithPackages(scanned(files), folder), options)
	for _, s := range scripts {
		if s.IsFragment {
			r.addCheck(s)
			continue
		}
		f := impact.File{Path: s.Path, SQL: s.SQL, Lines: s.Lines, Dialect: s.Dialect, Problem: s.Problem, Fault: s.Fault, Copies: s.Copies,
			Same: files[s.Path] == other[s.Path], Table: s.Table, Owners: s.Owners, MissingMacros: s.MissingMacros, Check: s.Check,
			ProblemLine: s.ProblemLine, IsProblemMinor: s.IsProblemMinor}
		if s.IsBrokenProgram {
			r.broken[s.Path] = f
		}
		if s.Database != "" {
			r.databases[s.Path] = s.Database
		}
		r.modelFiles[s.Path] = true
		if s.Kind != "" {
			f.Settings = []string{"materialized " + s.Kind}
		}
		if len(s.Columns) > 0 {
			r.Tables = append(r.Tables, impact.Table{Name: s.Table, Path: s.Path, Owners: s.Owners, Columns: s.Columns, Types: s.Types})
		}
		if s.Table == "" || s.SQL != "" || s.Problem != "" {
			r.Files = append(r.Files, f)
		}
	}
	return err
}

// addEmbeddedSQL adds the SQL in the changed programs that addScripts has not come upon.
func (r *Revision) addEmbeddedSQL(other map[string]string, o Options) {
	flat := func(text string) string { return strings.Join(strings.Fields(text), "") }
	followed := map[string]string{}
	for _, f := range r.Files {
		if r.texts[f.Path] != other[f.Path] && !f.Check && !f.IsProblemMinor {
			followed[f.Path] += flat(f.SQL)
		}
	}
	for _, s := range scan.EmbeddedSQL(r.texts, other, o.ofScan()) {
		start, _, _ := strings.Cut(flat(strings.TrimPrefix(s.SQL, "-- ")), "${")
		if !strings.Contains(followed[s.Path], start) && projectOf(s.Path, r.projects) == "-" {
			r.addCheck(s)
		}
	}

	// These checks do not cover templates, nor what is done with data frames.
	for _, file := range slices.Sorted(maps.Keys(r.texts)) {
		text := r.texts[file]
		if text == other[file] || r.modelFiles[file] || projectOf(file, r.projects) != "-" {
			continue
		}
		if scan.IsProgram(file) && !scan.HasOnlyEmbeddedSQL(file, text) && scan.HasSQL(text) {
			const problem = "the file contains SQL, but Headwater could not find where it is executed"
			r.Files = append(r.Files, impact.File{Path: file, Problem: problem})
		}
	}
}

// markOldProblems sets File.Same where a changed program has a problem that the other revision has too, or that is gone
// with the program. That says nothing about the change, whose SQL is checked without following the code.
func (r *Revision) markOldProblems(other *Revision, isOld bool) {
	for i := range r.Files {
		f := &r.Files[i]
		if f.Problem == "" || f.Same || f.Step > 0 || f.Copies || !scan.HasOnlyEmbeddedSQL(f.Path, r.texts[f.Path]) {
			continue
		}
		if f.Table != "" && !f.Check { // the code of a model decides about its columns
			continue
		}
		_, isBroken := r.broken[f.Path]
		hasSame := func(x impact.File) bool { return x.Path == f.Path && x.Problem == f.Problem }
		f.Same = !isBroken && (isOld || slices.ContainsFunc(other.Files, hasSame))
	}
}

// align makes two revisions comparable.
func align(before, after *Revision) {
	after.addMoves(before)
	after.markPythonModels(before)
	after.keepBrokenPrograms(before)
	before.markOldProblems(after, true)
	after.markOldProblems(before, false)
	before.markSteps(after)
	after.markSteps(before)
	after.keepRunSteps(before)

	// SQL is best compared within one dialect, and a change may have changed the guess. One that a project states is no guess.
	dialects := map[string]string{}
	for _, f := range after.Files {
		dialects[f.Path] = f.Dialect
	}
	for i := range before.Files {
		if f := &before.Files[i]; scan.IsSQL(f.Path) && (f.Same || !before.stated[f.Path]) {
			f.Dialect = cmp.Or(dialects[f.Path], f.Dialect)
		}
	}
	// Both get the same current database too, without which the tables of two projects would be one.
	for _, r := range []*Revision{before, after} {
		for i := range r.Files {
			f := &r.Files[i]
			if database := cmp.Or(after.databases[f.Path], before.databases[f.Path]); database != "" {
				f.SQL = "USE [" + strings.ReplaceAll(database, "]", "]]") + "].dbo; " + f.SQL
			}
		}
	}
	// The parser of a job that copies data leaves out a column that is gone. If the job has not changed, it still names it.
	copies := map[string]impact.File{}
	for _, f := range before.Files {
		if f.Copies {
			copies[f.Path] = f
		}
	}
	for i, now := range after.Files {
		if was, ok := copies[now.Path]; ok && now.Same && (now.Copies || now.SQL == "") && now.Problem != "" && now.Problem != was.Problem {
			after.Files[i] = was
		}
	}
}

// keepBrokenPrograms lets the programs that can no longer be read do what they did before, with their problem. It is not known what
// the change does to their tables, and these have not been removed.
func (r *Revision) keepBrokenPrograms(before *Revision) {
	for _, file := range slices.Sorted(maps.Keys(r.broken)) {
		isOther := func(f impact.File) bool { return f.Path != file }
		kept := slices.DeleteFunc(slices.Clone(before.Files), isOther)
		if _, was := before.broken[file]; was || len(kept) == 0 {
			continue
		}
		for i := range kept {
			kept[i].Problem, kept[i].ProblemLine = "", 0
		}
		kept[len(kept)-1].Problem, kept[len(kept)-1].ProblemLine = r.broken[file].Problem, r.broken[file].ProblemLine
		at := slices.IndexFunc(r.Files, func(f impact.File) bool { return f.Path == file })
		r.Files = slices.Insert(slices.DeleteFunc(r.Files, func(f impact.File) bool { return !isOther(f) }), at, kept...)
	}
}
