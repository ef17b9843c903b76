package querylog

import (
	"cmp"
	"encoding/json/jsontext"
	"encoding/json/v2"
	"slices"
	"strings"

	"headwater/internal/budget"
)

// An impalaEvent is a record of Impala's lineage log: a graph of columns.
type impalaEvent struct {
	QueryText string         `json:"queryText"`
	QueryID   string         `json:"queryId"`
	User      string         `json:"user"`
	Timestamp jsontext.Value `json:"timestamp"`
	Edges     []struct {
		Sources []int  `json:"sources"`
		Targets []int  `json:"targets"`
		Type    string `json:"edgeType"`
	} `json:"edges"`
	Vertices []impalaVertex `json:"vertices"`
}

type impalaVertex struct {
	ID       int    `json:"id"`
	Name     string `json:"vertexId"`
	Metadata struct {
		Table string `json:"tableName"`
	} `json:"metadata"`
}

// column returns the column of a vertex. Versions without metadata have the table in its name, but the name of a query's result is
// an expression.
func (v *impalaVertex) column(writes bool) Column {
	table := v.Metadata.Table
	if parts := strings.SplitN(v.Name, ".", 3); table == "" && writes && len(parts) == 3 {
		table = parts[0] + "." + parts[1]
	}
	if table == "" {
		return Column{}
	}
	return Column{Table: table, Column: strings.TrimPrefix(v.Name, table+".")}
}

func (r *reader) readImpala() error {
	return r.eachObject(func(at line, object jsontext.Value) error {
		var e impalaEvent
		if json.Unmarshal(object, &e, lenient) != nil || e.QueryText == "" || e.Timestamp == nil {
			return r.fault(at, "the record is not one of Impala's lineage log")
		}
		q := &Query{Dialect: "impala", User: e.User, ID: e.QueryID, Statement: e.QueryText, Database: cmp.Or(r.Database, "default")}
		var err error
		if q.Time, err = r.parseTime(string(e.Timestamp)); err != nil {
			return r.fault(at, err.Error())
		}
		var ok bool
		if q.Flows, ok = e.flows(); !ok {
			return r.fault(at, "an edge refers to a vertex that the record lacks")
		}
		return r.query(at, q)
	})
}

// flows returns the flows of the edges, or false if they are invalid. It stops once they are too many for a record.
func (e *impalaEvent) flows() (flows []Flow, ok bool) {
	vertices := map[int]*impalaVertex{}
	for i := range e.Vertices {
		vertices[e.Vertices[i].ID] = &e.Vertices[i]
	}
	start := strings.ToLower(strings.TrimLeft(e.QueryText, "( \t\r\n"))
	writes := !strings.HasPrefix(start, "select") && (!strings.HasPrefix(start, "with") || strings.Contains(start, "insert "))
	for i, edge := range e.Edges {
		if slices.ContainsFunc(slices.Concat(edge.Sources, edge.Targets), func(id int) bool { return vertices[id] == nil }) {
			return nil, false
		}
		var from []Column
		for _, id := range edge.Sources {
			if c := vertices[id].column(true); c.Table != "" {
				from = append(from, c)
			}
		}
		for _, id := range edge.Targets {
			if len(flows) > budget.LogFlows.Max() {
				return flows, true
			}
			flow := Flow{To: vertices[id].column(writes), From: from}
			if edge.Type == "PREDICATE" {
				flow.Kind = "WINDOW" // the keys of an analytic function follow its column
			}
			if edge.Type == "PREDICATE" && (len(edge.Targets) > 1 || i == len(e.Edges)-1 && e.hasOneTarget()) {
				flows = append(flows, Flow{To: Column{Table: flow.To.Table}, From: from, Kind: "FILTER"})
				break
			}
			flows = append(flows, flow)
		}
	}
	return flows, true
}

func (e *impalaEvent) hasOneTarget() bool {
	for _, edge := range e.Edges {
		if !slices.Equal(edge.Targets, e.Edges[0].Targets) {
			return false
		}
	}
	return true
}
