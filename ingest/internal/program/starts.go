package program

import (
	"maps"
	"slices"

	"headwater/ingest/internal/program/bundle"
	"headwater/ingest/internal/program/eval"
)

// Bundles returns what those of Databricks in the repository start, given some variables of the user.
func (repo *Repository) Bundles(variables map[string]string) *bundle.Found {
	key := ""
	for _, name := range slices.Sorted(maps.Keys(variables)) {
		if repo.Bundles(nil).Uses[name] {
			key += name + "=" + variables[name] + "\x00"
		}
	}
	return cached(&repo.bundles, key, func() *bundle.Found {
		return bundle.Read(bundle.Files{Paths: repo.paths, Read: repo.read, Module: repo.Module}, variables)
	})
}

// runAll evaluates the program once for each way in which a bundle starts it, or else as it is given. It returns what
// it has used of other files, and whether it has taken all branches.
func (r *reader) runAll(source *eval.Source) (reached []eval.Position, whole bool, err error) {
	given, called := r.program, map[eval.Position]bool{}
	whole = true
	run := func(start bundle.Start, isImported bool) {
		if err != nil {
			return
		}
		r.m = eval.New(startHost{r, start}, source)
		r.m.Arguments, r.m.Parameters, r.m.EmptySettings = start.Arguments, start.Variables, maps.Clone(start.Empty)
		r.m.Function, r.m.IsImported, r.m.Assigned = start.Function, isImported, r.noteSecret
		r.m.Wrappers, r.m.IsCancelled = wrappers{r}, r.IsCancelled
		r.m.CalledElsewhere = func(at eval.Position) bool { return r.isCalled(at) || isImported && called[at] }
		var isWhole bool
		isWhole, err = r.m.Run()
		reached, whole = append(reached, r.m.Reached()...), whole && isWhole
	}
	var starts []bundle.Start
	if given.apply == nil {
		starts = r.Bundles(given.Variables).Starts[given.Path]
	}
	for _, start := range starts {
		note(&r.Files, start.From)
		run(start, start.Function != "")
		for at, isReached := range r.m.Candidates() {
			called[at] = called[at] || isReached
		}
	}
	isScript := func(s bundle.Start) bool { return s.Function == "" }
	switch {
	case starts == nil || given.IsCalled:
		run(bundle.Start{Arguments: given.Arguments}, false)
	case !slices.ContainsFunc(starts, isScript) && slices.Contains(slices.Collect(maps.Values(called)), false):
		run(bundle.Start{}, true) // for the functions that no entry point leads to
	}
	return reached, whole, err
}
