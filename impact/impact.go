// Package impact compares two revisions of a repository of SQL: which columns of which tables change, what reads them, and what
// breaks. It performs no I/O.
//
// [Compare] analyzes the SQL of both revisions, table by table in the order of the data flow. Two versions of a column are equal
// if they are computed by the same expression from the same stored columns, however the SQL is written; see [sql.Definer]. A
// column that was renamed counts as the same one in all tables that read it, so that each change is reported where it is made.
// Then it follows the lineage of columns at the new revision from each change to what it affects.
//
// New DDL statements are also replayed on top of the old ones. That shows what a migration does to a table which no
// file creates, and tells a rename from a drop and an addition.
package impact

import (
	"cmp"
	"slices"
	"strings"

	"headwater/ingest/sql"
)

// A Revision is the SQL of a repository at one time.
type Revision struct {
	Files []File
	// Tables are tables that no SQL defines, such as seeds of dbt.
	Tables []Table
	// Uses are the known uses of tables outside of SQL, such as dashboards.
	Uses []Use
	// Names maps other names of tables, in lower case, to those that files and tables have.
	Names map[string]string
	// Databases has a dialect for each file whose path names one, whether or not the file is among Files.
	Databases map[string]string
	// Options are for the analysis of the SQL. Catalog supplies the columns of tables that the revision does not define.
	Options sql.Options
	// Existing, unless nil, returns a table as the database has it before the change, or nil if that is not known.
	// Compare calls that of the new revision for the tables that new statements alter and that no file declares.
	Existing func(table string) *Table
}

// A File is a file with SQL.
type File struct {
	Path string
	// SQL is the text of the file, or what its template expands to. Lines then has the line of the file for each line of SQL.
	SQL   string
	Lines []int
	// Table is the name of the table that the query in the file makes, as a model of dbt does. If it is empty, the statements name
	// their tables, and a mere query is named after the file.
	Table  string
	Owners []string
	// Dialect is that of the SQL. If it is empty, Revision.Options has it.
	Dialect string
	// Problem says what prevented the SQL from being known completely, if anything. ProblemLine is its line in the file, or 0.
	Problem     string
	ProblemLine int
	// IsProblemMinor is set if the problem cannot hide that new SQL breaks something.
	IsProblemMinor bool
	// IsFragment is set for a check that is a query around a part of a statement, whose tables are not known.
	IsFragment bool
	// Fault says why the tool that runs the file would refuse it, if it certainly would.
	Fault string
	// Same is set if the file has not changed. Its SQL can be another one nevertheless, if a macro or a variable has changed.
	Same bool
	// ChangesValues is set, with Same, for a model without SQL that has the same columns as before, but other values.
	ChangesValues bool
	// Copies is set if SQL was made from the configuration of a job that copies data.
	Copies bool
	// MissingMacros are functions in SQL that stand for macros which were not available.
	MissingMacros []string
	// Settings say where and how the result is stored, as far as the SQL does not.
	Settings []string
	// Contract has all columns that the table may have, or is empty.
	Contract []string
	// Check is set for a query that makes no table, such as a test. Table then describes it. It can break, but is not compared.
	Check bool
	// OfProgram is set for a check that a program runs. It may also write rows, and it counts if it is not understood.
	OfProgram bool
	// Inserts is set for the check of a model that also inserts rows, with the columns that it selects.
	Inserts bool
	// Step is the position, from 1, of a migration whose name does not say when it runs. It is 0 for other files.
	// One file may have several steps. Same is then set for each that both revisions have.
	Step int
	// OfMigration is set for SQL from a program that is a migration, and has not been read as a Step.
	OfMigration bool
}

// A Table is a table that no SQL defines.
type Table struct {
	Name, Path string
	Owners     []string
	Columns    []string
	// Types has those that are stated, by column.
	Types map[string]string
}

// A Use is something outside of SQL that reads tables, such as a dashboard.
type Use struct {
	Kind   string   `json:"kind"`
	Name   string   `json:"name"`
	URL    string   `json:"url,omitempty"`
	Owners []string `json:"owners,omitempty"`
	Tables []string `json:"tables,omitempty"`
	// Columns has those that it reads in lower case, by table. It may read any of a table that is missing here, or has a *.
	Columns map[string][]string `json:"-"`
}

// A Level says how serious a change is.
type Level string

// The levels, the most serious first.
const (
	// Breaking changes remove something that is still read, or that may be.
	Breaking Level = "breaking"
	// Changed means that values or rows differ, or that something is gone that nothing is known to read.
	Changed Level = "changed"
	// Harmless changes affect nothing that exists.
	Harmless Level = "harmless"
)

// A Kind is what changes.
type Kind string

// The kinds of changes.
const (
	TableAdded        Kind = "table added"
	TableRemoved      Kind = "table removed"
	TableRenamed      Kind = "table renamed"
	ColumnAdded       Kind = "column added"
	ColumnRemoved     Kind = "column removed"
	ColumnRenamed     Kind = "column renamed"
	TypeChanged       Kind = "type changed"
	ExpressionChanged Kind = "expression changed"
	RowsChanged       Kind = "rows changed"
	// ColumnRequired is a column that is added as NOT NULL without a default, becomes NOT NULL, or is NOT NULL and
	// loses its default. Change.Broken has the INSERT statements that leave it out.
	ColumnRequired Kind = "column required"
	// ColumnOmitted is a column that still requires a value, but that the model of an ORM no longer has.
	ColumnOmitted Kind = "column omitted"
	// ColumnReplaced is a column that is dropped and then added again. Statements still run, but its values are lost.
	ColumnReplaced Kind = "column replaced"
	// ColumnMissing is a name in SQL that has changed, for which none of its tables has a column.
	ColumnMissing Kind = "column missing"
	// SettingChanged is a change of how data is stored or removed, rather than computed.
	SettingChanged Kind = "setting changed"
	// InsertMisfit is an INSERT with another number of values than of columns, or with a column that does not exist.
	// For an UPDATE that sets such a column, Change.Now is UPDATE.
	InsertMisfit Kind = "insert does not fit"
	// Invalid is a file that can no longer be built, for the reason in Change.Now.
	Invalid Kind = "cannot be built"
)

// A Change is a change of a column, of the rows of a table, or of a whole table.
type Change struct {
	Kind  Kind  `json:"kind"`
	Level Level `json:"level"`
	// Table has the name at the new revision, unless it was removed.
	Table string `json:"table"`
	// Column is the column, with its old name if it was renamed or removed.
	Column string `json:"column,omitempty"`
	// To is the new name of what was renamed.
	To string `json:"to,omitempty"`
	// Inferred is set for a renaming: the SQL only shows that one name is gone and another one has the same meaning.
	Inferred bool `json:"inferred,omitempty"`
	// New is set for a required column that did not exist before. There is no ColumnAdded for it.
	New bool `json:"new,omitempty"`
	// MayLoseColumns is set if the old columns of the table are not known. No SQL that was understood needs a lost one.
	MayLoseColumns bool `json:"-"`
	// Was and Now are the old and new expression, type or rule about rows. One of them is empty for a rule that was added or
	// removed.
	Was string `json:"was,omitempty"`
	Now string `json:"now,omitempty"`
	// Through is how the change reached a table whose file has not changed: by SELECT * or by a macro.
	Through string `json:"through,omitempty"`
	// Path and Line are where the change is. For something that was removed, they are in the old revision if the file is gone.
	Path string `json:"path,omitempty"`
	Line int    `json:"line,omitempty"`
	// Broken are the places that read what is no longer there.
	Broken []Reader `json:"broken,omitempty"`
	// Affected are the tables downstream in the repository, the nearest first.
	Affected []Affected `json:"affected,omitempty"`
	// Uses are the names of the Report's uses that read the table or one that it affects.
	Uses []string `json:"uses,omitempty"`
	// Outside is what a server knows to be downstream, outside of the repository.
	Outside []Outside `json:"outside,omitempty"`

	// keepsName is set if something with the same columns has the former name of a renamed table.
	keepsName bool
}

// A Reader is a place in the SQL that reads a column or a table.
type Reader struct {
	Table string `json:"table"`
	// Column is the column that it is read for, or "" if it decides about rows.
	Column string `json:"column,omitempty"`
	Path   string `json:"path"`
	Line   int    `json:"line"`
}

// Affected is a table downstream of a change.
type Affected struct {
	Table string `json:"table"`
	// Columns are those whose values may change. Rows is set if the change may also affect which rows there are.
	Columns []string `json:"columns,omitempty"`
	Rows    bool     `json:"rows,omitempty"`
}

// Outside is something downstream that the repository does not contain.
type Outside struct {
	Kind      string   `json:"kind"` // such as TABLE, DASHBOARD or PAGE
	Namespace string   `json:"namespace"`
	Name      string   `json:"name"`
	Column    string   `json:"column,omitempty"`
	Region    string   `json:"region,omitempty"`
	Owners    []string `json:"owners,omitempty"`
	// Breaks is why it fails. It is empty if only its data may change, or if that is not known.
	Breaks string `json:"breaks,omitempty"`
}

// A Report is the difference between two revisions and what it affects.
type Report struct {
	// Check is nil until Judge is called.
	Check *Check `json:"check,omitempty"`
	// Changes are sorted by level, table and line.
	Changes []Change `json:"changes"`
	// Uses are the uses that some change affects.
	Uses []Use `json:"uses,omitempty"`
	// Owners has the owners of the tables that Changes mention.
	Owners map[string][]string `json:"owners,omitempty"`
	// Problems are parts of the SQL that were not understood. What they read may be missing in Changes.
	Problems []Problem `json:"problems,omitempty"`
	// Gaps say what else the report lacks, such as what the server could not answer.
	Gaps []string `json:"gaps,omitempty"`
	// KnownDoubts would be among Gaps, but have been accepted or are in a baseline.
	KnownDoubts []string `json:"knownDoubts,omitempty"`
	// Files and Tables are the numbers of files that were analyzed and of tables that they define, at the new revision.
	Files  int `json:"files"`
	Tables int `json:"tables"`

	// databases have been compared one by one, and revisions has the new revision of each.
	databases []*database
	revisions []*revision
	risks     []risk
	replaces  func(statement string) bool
}

// Defines returns the name that a table of the database has in the repository, if the repository defines it.
func (r *Report) Defines(stored string) (table string, ok bool) {
	if tables := r.tablesNamed(stored); len(tables) > 0 {
		return tables[0].name, true
	}
	return "", false
}

// NotUnderstood returns the number of files that have changed and were not understood, so that Changes may lack something.
func (r *Report) NotUnderstood() int { return r.filesWithProblems(true) }

// Keep removes the changes that are not in one of the given files and folders.
func (r *Report) Keep(paths []string) {
	outside := func(file string) bool {
		return !slices.ContainsFunc(paths, func(p string) bool { return p == "." || file == p || strings.HasPrefix(file, p+"/") })
	}
	r.Changes = slices.DeleteFunc(r.Changes, func(c Change) bool { return outside(c.Path) })
	r.Problems = slices.DeleteFunc(r.Problems, func(p Problem) bool { return p.Changed && outside(p.Path) })
	r.Uses = slices.DeleteFunc(r.Uses, func(u Use) bool {
		return !slices.ContainsFunc(r.Changes, func(c Change) bool { return slices.Contains(c.Uses, u.Name) })
	})
}

// AddOutside adds what is downstream outside of the repository. It breaks if the change removes what it reads.
func (c *Change) AddOutside(list []Outside) {
	c.AddDownstream(list)
	if c.Removes() && len(list) > 0 {
		c.Level = Breaking
	}
}

// Sort sorts the changes by level, table and line.
func (r *Report) Sort() {
	slices.SortStableFunc(r.Changes, func(a, b Change) int {
		return cmp.Or(cmp.Compare(a.Level.rank(), b.Level.rank()), cmp.Compare(a.Table, b.Table), cmp.Compare(a.Line, b.Line))
	})
}

func (l Level) rank() int { return slices.Index([]Level{Breaking, Changed, Harmless}, l) }

// A Problem is a part of the SQL that was not understood.
type Problem struct {
	Path string `json:"path"`
	Line int    `json:"line"`
	Text string `json:"text"`
	// Changed is set if the file has changed, so that a change may be missing in the report.
	Changed bool `json:"changed,omitempty"`
}
