package querylog

import (
	"encoding/json/jsontext"
	"encoding/json/v2"
	"maps"
	"slices"
	"strconv"
	"strings"
)

// A postgresRecord has what is needed of a record of PostgreSQL's jsonlog or csvlog.
type postgresRecord struct {
	Time      string `json:"timestamp"`
	User      string `json:"user"`
	Database  string `json:"dbname"`
	Session   string `json:"session_id"`
	Number    int    `json:"line_num"`
	Severity  string `json:"error_severity"`
	Code      string `json:"state_code"`
	Message   string `json:"message"`
	Statement string `json:"statement"`
}

// errorWithoutValues returns as much of an error as can't have a value from a row or a statement.
func (r *postgresRecord) errorWithoutValues() string {
	const syntaxError, accessRuleClass = "42601", "42"
	// The server's own messages quote their values, or have them after a colon. Those of other classes may be a function's.
	ownClasses := []string{"0A", "21", "22", "23", "25", "2B", "3F", "40", accessRuleClass, "53", "54", "55", "57"}
	switch class := r.Code[:min(2, len(r.Code))]; {
	case r.Code == "":
		return ""
	case !slices.Contains(ownClasses, class):
		return "SQLSTATE " + r.Code
	case class == accessRuleClass && r.Code != syntaxError, class == "23", class == "2B", class == "3F":
		return r.Message // it quotes only names; the rows that violate a constraint are in the detail
	}
	if end := strings.IndexAny(r.Message, `:"'0123456789`); end >= 0 {
		return strings.TrimSpace(r.Message[:end]) + " … (SQLSTATE " + r.Code + ")"
	}
	return r.Message
}

// The positions of the members in a csvlog, which has at least csvFields.
const (
	csvTime, csvUser, csvDatabase, csvSession, csvNumber = 0, 1, 2, 5, 6
	csvSeverity, csvCode, csvMessage, csvStatement       = 11, 12, 13, 19
	csvFields                                            = 23
)

// cutStatement returns the statement in a message, or false if it has none. With a duration it is logged when it has
// succeeded, otherwise when it begins. A "fetch from" continues a statement that has been logged.
func cutStatement(message string) (statement string, hasEnded, ok bool) {
	if rest, hasDuration := strings.CutPrefix(message, "duration: "); hasDuration {
		message, hasEnded = strings.CutPrefix(strings.TrimLeft(rest, "0123456789."), " ms  ")
		if !hasEnded {
			return "", false, false
		}
	}
	label, rest, _ := strings.Cut(message, ":")
	name, isPrepared := strings.CutPrefix(label, "execute ")
	statement, ok = strings.CutPrefix(rest, " ")
	isNew := label == "statement" || isPrepared && !strings.HasPrefix(name, "fetch from ")
	return statement, hasEnded, ok && isNew
}

// maxRunning is how many sessions with a running statement are remembered for the end of a log.
const maxRunning = 100_000

// A postgresReader reads a log of PostgreSQL.
type postgresReader struct {
	*reader
	// running has, for each session whose last statement has only begun, what ends that.
	running map[string]Query
	records int
	found   bool
}

func (r *reader) readPostgres() error {
	p := postgresReader{reader: r, running: map[string]Query{}}
	read := p.readCSVLog
	if strings.HasPrefix(r.lines.peek(), "{") {
		read = p.readJSONLog
	}
	if err := read(); err != nil || r.Endless {
		return err
	}
	end := line{number: r.lines.count, offset: r.lines.offset}
	for _, session := range slices.Sorted(maps.Keys(p.running)) {
		if err := r.query(end, new(p.running[session])); err != nil {
			return err
		}
	}
	if !p.found && p.records >= manyRecords {
		return r.fault(end, "the log has no statements: set log_min_duration_statement = 0, and lc_messages = 'C'")
	}
	return nil
}

// manyRecords is how many records without a statement are no accident.
const manyRecords = 1000

func (p *postgresReader) readJSONLog() error {
	return p.eachObject(func(at line, object jsontext.Value) error {
		var record postgresRecord
		if json.Unmarshal(object, &record, lenient) != nil || record.Time == "" || record.Severity == "" {
			return p.fault(at, "the record is not one of PostgreSQL's jsonlog")
		}
		return p.record(at, &record)
	})
}

func (p *postgresReader) readCSVLog() error {
	skipping := false
	return p.each(func(l line) error {
		if first, _, _ := strings.Cut(l.text, ","); skipping && !timeText.MatchString(first) {
			return p.skip(l.number) // the rest of a torn record
		}
		f, taken, err := p.lines.csvRecord(l, ',')
		if skipping = err != nil || len(f) < csvFields; skipping {
			p.lines.unread(taken...)
			if err != nil && err != errTorn {
				return p.fault(l, err.Error())
			}
			return p.fault(l, "the record is torn, or not one of PostgreSQL's csvlog or jsonlog (see log_destination)")
		}
		number, _ := strconv.Atoi(f[csvNumber]) // it only tells records apart
		return p.record(l, &postgresRecord{
			Time: f[csvTime], User: f[csvUser], Database: f[csvDatabase], Session: f[csvSession], Number: number,
			Severity: f[csvSeverity], Code: f[csvCode], Message: f[csvMessage], Statement: f[csvStatement],
		})
	})
}

func (p *postgresReader) record(at line, record *postgresRecord) error {
	p.records++
	q := &Query{User: record.User, Database: record.Database, Session: record.Session, ID: strconv.Itoa(record.Number)}
	_, running := p.running[q.Session]
	running = running || p.Endless
	switch statement, hasEnded, hasStatement := cutStatement(record.Message); {
	case record.Severity == "ERROR" || record.Severity == "FATAL" && record.Statement != "":
		q.State, q.Statement, q.Error = Failed, record.Statement, record.errorWithoutValues()
	case record.Severity != "LOG":
		return nil
	case hasStatement:
		q.Statement, p.found = statement, true
		if !hasEnded {
			q.State = Started
		}
	case !running || !strings.HasPrefix(record.Message, "disconnection: ") && !isDuration(record.Message):
		return nil
	}
	var err error
	if q.Time, err = p.parseTime(record.Time); err != nil {
		return p.fault(at, err.Error())
	}
	if q.State == Failed && q.Statement == "" && !running {
		return nil
	}
	if err := p.query(at, q); err != nil {
		return err
	}
	if delete(p.running, q.Session); q.State == Started && len(p.running) < maxRunning {
		session := strings.Clone(q.Session) // not the whole line
		p.running[session] = Query{Time: q.Time, Session: session}
	}
	return nil
}

// isDuration reports whether a message has only the duration of the statement before.
func isDuration(message string) bool {
	return strings.HasPrefix(message, "duration: ") && strings.HasSuffix(message, " ms") && strings.Count(message, " ") == 2
}
