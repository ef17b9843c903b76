package program

import (
	"maps"
	"slices"

	"headwater/ingest/internal/program/eval"
)

// Traces are what reading a program has come across beside its lineage.
type Traces struct {
	// Files are the others that it has loaded or read. Views are the names of its temporary tables and views.
	Files, Views []string
	// Lacking are the settings without a value that it has put into names, addresses or SQL.
	Lacking []string
	// Followed has the SQL that it has run.
	Followed []Lines
	// Confined are those of its problems that do not concern all its tables.
	Confined []Confined
	// Reaches say what some of its other problems can change.
	Reaches []Reach
	// Described has the names and the SQL among the arguments of calls that rules describe, or that move no data.
	Described []string
	// Declared are the tables and views that it declares as a pipeline, by the names that it gives them.
	Declared []string
	// Unfinished are the files that it had loaded, read or listed when it exceeded a limit.
	Unfinished []string
	// Copies are the transfers that keep all columns of their source, under the same names.
	Copies []Copy
}

// A Copy has the names of two data stores, as the program has them.
type Copy struct{ From, To string }

// noteCopies adds those of some work to the traces.
func (t *Traces) noteCopies(w *Work) {
	for _, x := range w.Transfers {
		isWhole := x.IsCopy && x.Unchanged && x.Columns == nil
		if isWhole && x.To.Name != "" && !x.isGenerated {
			t.Copies = append(t.Copies, Copy{x.From[0].Table.Name, x.To.Name})
		}
	}
}

// Lines are some of a file.
type Lines struct {
	File        string
	First, Last int
}

func (repo *Repository) record(program string, reached []eval.Position, t Traces) {
	repo.mu.Lock()
	defer repo.mu.Unlock()
	for _, p := range reached {
		repo.reached[p] = true
	}
	union := func(a, b []string) []string { return slices.Compact(slices.Sorted(slices.Values(slices.Concat(a, b)))) }
	before := repo.traces[program]
	repo.traces[program] = Traces{
		union(before.Files, t.Files), union(before.Views, t.Views), union(before.Lacking, t.Lacking),
		slices.Concat(before.Followed, t.Followed), slices.Concat(before.Confined, t.Confined),
		slices.Concat(before.Reaches, t.Reaches), union(before.Described, t.Described),
		union(before.Declared, t.Declared),
		union(before.Unfinished, t.Unfinished), slices.Concat(before.Copies, t.Copies),
	}
}

// Settle must be called after all programs have been read once. From then on, a function that another program
// calls is only followed from there. It returns the files with such functions, which have to be read again.
func (repo *Repository) Settle() map[string]bool {
	repo.mu.Lock()
	defer repo.mu.Unlock()
	repo.evidence.settle()
	repo.called = maps.Clone(repo.reached)
	files := map[string]bool{}
	repo.ids.settle(files)
	for p := range repo.called {
		files[p.File] = true
	}
	return files
}

func (repo *Repository) isCalled(p eval.Position) bool {
	repo.mu.Lock()
	defer repo.mu.Unlock()
	return repo.called[p]
}

// TracesOf returns those of a program, from each time that it was read.
func (repo *Repository) TracesOf(program string) Traces {
	repo.mu.Lock()
	defer repo.mu.Unlock()
	return repo.traces[program]
}
