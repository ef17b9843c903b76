package querylog

import (
	"cmp"
	"encoding/json/jsontext"
	"encoding/json/v2"
	"regexp"
	"strings"
)

// A trinoEvent is what an event listener of Trino sends when a query is created or completed.
type trinoEvent struct {
	// Payload is the event itself in a message of the listener for Kafka.
	Payload  *trinoEvent `json:"eventPayload"`
	Metadata struct {
		QueryID    string `json:"queryId"`
		Query      string `json:"query"`
		Prepared   string `json:"preparedQuery"`
		QueryState string `json:"queryState"`
	} `json:"metadata"`
	Context struct {
		User    string `json:"user"`
		Source  string `json:"source"`
		Catalog string `json:"catalog"`
		Schema  string `json:"schema"`
	} `json:"context"`
	FailureInfo struct {
		ErrorCode struct {
			Name string `json:"name"`
		} `json:"errorCode"`
	} `json:"failureInfo"`
	CreateTime string `json:"createTime"`
	// SplitStage is only in the events of splits.
	SplitStage jsontext.Value `json:"stageId"`
}

// immediate matches the form in which clients send a statement with parameters.
var immediate = regexp.MustCompile(`(?is)^\s*EXECUTE\s+IMMEDIATE\s+'((?:[^']|'')*)'`)

// statement returns the one that has run.
func (e *trinoEvent) statement() string {
	if m := immediate.FindStringSubmatch(e.Metadata.Query); m != nil {
		return strings.ReplaceAll(m[1], "''", "'")
	}
	return cmp.Or(e.Metadata.Prepared, e.Metadata.Query)
}

// ownSource is the source that a scan gives its queries of the catalog.
const ownSource = "headwater"

func (r *reader) readTrino() error {
	return r.eachObject(func(at line, object jsontext.Value) error {
		e := &trinoEvent{}
		err := json.Unmarshal(object, e, lenient)
		e = cmp.Or(e.Payload, e)
		switch state := e.Metadata.QueryState; {
		case err == nil && e.SplitStage != nil:
			return nil
		case err != nil || e.Metadata.Query == "" || state == "":
			return r.fault(at, "the record is not an event of Trino's listener")
		case state != "FINISHED" && state != "FAILED", e.Context.Source == ownSource:
			return nil
		}

		// Each event has its catalog, its schema and its prepared statement, so nothing carries over in a session.
		q := &Query{
			Dialect: "trino", ID: e.Metadata.QueryID, Session: e.Metadata.QueryID, Statement: e.statement(),
			User: e.Context.User, Database: e.Context.Catalog, Schema: e.Context.Schema,
		}
		if q.Time, err = r.parseTime(e.CreateTime); err != nil {
			return r.fault(at, err.Error())
		}
		if e.Metadata.QueryState == "FAILED" {
			q.State, q.Error = Failed, e.FailureInfo.ErrorCode.Name
		}
		return r.query(at, q)
	})
}
