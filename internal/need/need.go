// Package need answers one question for all analyses: what needs this table or column, and how?
//
// Lineage follows values, but a statement needs every column that it names, whether or not a value flows. A [Need] is
// such a fact about one statement of a [Unit]: a job, or one endpoint or task of a service. Needs are not stored. A
// [Finder] derives them from what is:
//
//   - the SQL of jobs, charts and API definitions, and the statements in traces (statement.go, traffic.go);
//   - the statements in query logs that are no jobs (logged.go);
//   - the flows and outputs of a unit whose SQL is unknown (flows.go, fills.go);
//   - the tests, foreign keys, generated columns, policies and models that are reported with a table (held.go).
//
// The impact of a change, the report on unused columns and the list of needs all use it, so they can't disagree.
package need

import (
	"strings"
	"time"

	"headwater/graph"
	"headwater/ingest/application"
	"headwater/ingest/sql"
	"headwater/ingest/sql/syntax"
	"headwater/internal/phrase"
	"headwater/internal/traced"
)

// A Unit runs on its own, and fails as a whole.
type Unit struct {
	// Task is a process, or a data store that reports its own lineage, such as a page.
	Task graph.ID
	// Operation tells the endpoints and tasks of a service apart. It is the origin of their contributions, and is
	// empty for a job.
	Operation string
}

// The origins of the definitions of APIs and pages.
const apiSystem, pageSystem = "api", "page"

// UnitOf returns the unit that a contribution describes. An operation may have several contributions.
func UnitOf(k graph.Key) Unit {
	system, rest, hasHash := strings.Cut(k.Origin, "/")
	hash, _, _ := strings.Cut(rest, "/")
	switch {
	case system == pageSystem:
		return Unit{k.Subject, pageSystem}
	case hasHash && (system == traced.System || system == apiSystem):
		return Unit{k.Subject, k.Origin[:len(system)+len("/")+len(hash)]}
	case hasHash && (system == traced.MarkedSystem || system == traced.ProbeSystem):
		return Unit{k.Subject, traced.System + "/" + hash}
	}
	return Unit{Task: k.Subject}
}

// IsOperation reports whether the unit is a part of an application, and not a job.
func (u Unit) IsOperation() bool { return u.Operation != "" }

// IsTraced reports whether the unit is known from traces.
func (u Unit) IsTraced() bool { return graph.System(u.Operation) == traced.System }

// Compare orders units by task and operation.
func (u Unit) Compare(o Unit) int {
	if c := u.Task.Compare(o.Task); c != 0 {
		return c
	}
	return strings.Compare(u.Operation, o.Operation)
}

// A Kind is the kind of thing that has a need.
type Kind string

// The kinds. Those from LoggedQuery on are no units, and those from Test on belong to a table.
const (
	Job             Kind = "JOB"
	Endpoint        Kind = "ENDPOINT"
	Task            Kind = "TASK" // of a service: it answers nobody
	LoggedQuery     Kind = "LOGGED_QUERY"
	Test            Kind = "TEST"
	Model           Kind = "MODEL" // of an application
	ForeignKey      Kind = "FOREIGN_KEY"
	GeneratedColumn Kind = "GENERATED_COLUMN"
	Policy          Kind = "POLICY"
	Trigger         Kind = "TRIGGER"
	OtherObject     Kind = "DATABASE_OBJECT"
)

// A Need is what one statement needs of one data store.
type Need struct {
	// Unit is zero for what belongs to a table.
	Unit
	Kind Kind
	// Name is that of a task of a service, of what belongs to a table, or of the user who runs a logged query. Jobs
	// and endpoints are nodes, and have none.
	Name string
	// Caller tells the users of logged queries apart, also where they have no Name. It must not be shown.
	Caller string
	Store  graph.ID
	// Use combines the uses of the columns, and those of the table unless a single column was asked about.
	Use sql.Use
	// Columns are in the order of the statement. "*" is any number of columns that are not known.
	Columns []Column
	// Statement is the SQL, and Line that of the first use in the unit's script. They are zero if the SQL is unknown
	// or withheld.
	Statement string
	Line      int
	// File is where a job, a model or an object of a database is defined; see also [Finder.AddJobs].
	File string
	// IsOwn is set for an object that is dropped together with the data store.
	IsOwn bool
	// OnlyDrop is as in metadata.Dependent.
	OnlyDrop bool
	// Doubt is why the need may not exist, or no longer.
	Doubt phrase.Phrase
	// Usage is nil if nothing is known about it.
	Usage *Usage

	// At is the first use in the script.
	At syntax.Span
}

// A Column is a top-level column with the ways in which it is needed.
type Column struct {
	Name string
	Use  sql.Use
}

// add records a use of a column.
func (n *Need) add(column string, use sql.Use) {
	n.Use |= use
	if column == "" {
		return
	}
	for i := range n.Columns {
		if strings.EqualFold(n.Columns[i].Name, column) {
			n.Columns[i].Use |= use
			return
		}
	}
	n.Columns = append(n.Columns, Column{column, use})
}

// A Usage says how often a statement runs.
type Usage struct {
	Last time.Time
	// Version is that of the service or the job which ran it last, if that is known.
	Version string

	// A traced statement has calls by day, and the time since which its operation is known. A job has the usual time
	// between its runs, or 0.
	days     []application.Day
	since    time.Time
	interval time.Duration
	// A logged query has its runs on all days that logs cover.
	loggedRuns, loggedDays int
}

// window is the number of days that rates are computed over. Traces keep no more.
const window = 30

const day = 24 * time.Hour

// DaysSince returns how many days of that window lie between a time and today, both included.
func DaysSince(since, today time.Time) int {
	return min(max(int(today.Truncate(day).Sub(since.Truncate(day))/day)+1, 1), window)
}

// PerDay returns the average number of calls or runs a day, or false if that is not known. For a traced or a logged
// statement, it also returns the number of days that the average is taken over.
func (u *Usage) PerDay(today time.Time) (calls float64, days int, known bool) {
	if u.loggedDays > 0 {
		return float64(u.loggedRuns) / float64(u.loggedDays), u.loggedDays, true
	}
	if u.since.IsZero() {
		return float64(day) / float64(max(u.interval, 1)), 0, u.interval > 0
	}
	days = DaysSince(u.since, today)
	first := today.UTC().AddDate(0, 0, 1-days).Format(time.DateOnly)
	for _, d := range u.days {
		if d.Date >= first {
			calls += d.Calls
		}
	}
	return calls / float64(days), days, true
}

// The doubts that needs have.
var (
	UnknownColumns = phrase.New("COLUMNS_UNKNOWN", "Headwater cannot tell which columns the job reads")
	IncompleteSQL  = phrase.New("SQL_INCOMPLETE", "the job's SQL was only partly analyzed")
	OfUnknownTable = phrase.New("OTHER_UNKNOWN_TABLE",
		"the name may refer to a column of another table, whose schema is not known")
	ByConstraint = phrase.New("BY_CONSTRAINT", "the statement names a constraint, which may include the column")

	notParsed = phrase.New("NAME_NOT_UNDERSTOOD", "the name appears in SQL that could not be parsed")
	cutSQL    = phrase.New("SQL_CUT", "the traces show only a part of the statement")
)
