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
	// Fills say how its transfers fill their data stores, where the lineage does not show that.
	Fills []Fill
}

// A Fill is the way in which a transfer fills a data store. The names are as the program has them.
type Fill struct {
	Kind FillKind
	// From is empty unless the kind is Copied.
	From, To string
}

// A FillKind says what is known about the rows of a transfer.
type FillKind int

const (
	// Copied rows have all columns of their source, under the same names.
	Copied FillKind = iota
	// Originated rows are known to come from no data store.
	Originated
	// Computed rows come from known data stores, through code that has not been followed by column.
	Computed
)

// noteFills adds those of some work to the traces.
func (t *Traces) noteFills(w *Work) {
	for _, x := range w.Transfers {
		switch {
		case x.To.Name == "":
		case x.isGenerated:
			t.Fills = append(t.Fills, Fill{Kind: Originated, To: x.To.Name})
		case x.IsCopy && x.Unchanged && x.Columns == nil:
			t.Fills = append(t.Fills, Fill{Kind: Copied, From: x.From[0].Table.Name, To: x.To.Name})
		case x.From != nil && !x.Unchanged && !x.isDescribed:
			t.Fills = append(t.Fills, Fill{Kind: Computed, To: x.To.Name})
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
		union(before.Unfinished, t.Unfinished), slices.Concat(before.Fills, t.Fills),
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
