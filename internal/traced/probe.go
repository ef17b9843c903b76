package traced

import (
	"strings"
	"time"

	"headwater/graph"
	"headwater/internal/identity/dated"
)

// ProbeSystem is the source system of the flows that a probe has seen.
const ProbeSystem = "probe"

// OtherFields is the column that guessed flows lead to if the application has marked some fields of a response.
const OtherFields = "(other fields)"

// RequestPrefix begins the path of each field of a request, which is a column of the endpoint.
const RequestPrefix = "(request)."

// A Verdict is what a probe has found out about a flow. The verdict on a path is the greatest of its flows.
type Verdict uint8

const (
	// Unprobed is the verdict on a flow that no probe has examined.
	Unprobed Verdict = iota
	// Seen means that the values of the source were found in the target.
	Seen
	// Undecided means that the test data could not tell.
	Undecided
	// NotSeen means that the values would have been recognized, and were not there. Other requests may differ.
	NotSeen
)

// IsUnseen reports whether a probe has examined the flow without finding the values.
func (v Verdict) IsUnseen() bool { return v >= Undecided }

// The guesses that a probe has examined are contributions of their own, so their origin is enough to recognize them.
const undecidedPart, notSeenPart = "/undecided", "/not-seen"

// Origin returns the origin of an operation's flows with the verdict.
func (v Verdict) Origin(kind, name string) string {
	switch v {
	case Seen:
		return Origin(ProbeSystem, kind, name)
	case Undecided:
		return Origin(System, kind, name) + undecidedPart
	case NotSeen:
		return Origin(System, kind, name) + notSeenPart
	}
	return Origin(System, kind, name)
}

// VerdictOf returns the verdict on the flows of a contribution.
func VerdictOf(origin string) Verdict {
	switch system := graph.System(origin); {
	case system == ProbeSystem:
		return Seen
	case system != System:
		return Unprobed
	case strings.Contains(origin, undecidedPart):
		return Undecided
	case strings.Contains(origin, notSeenPart):
		return NotSeen
	}
	return Unprobed
}

// IsGuess reports whether a flow passes through the code of a service, which traces do not show. The other flows of
// traces are those within one statement, such as INSERT … SELECT.
func IsGuess(origin string, kinds graph.Kinds, to graph.ID) bool {
	if graph.System(origin) != System {
		return false
	}
	return kinds == 0 || !to.IsColumn() || to == to.Column(OtherFields)
}

// A Probe is the message with the results of one run of headwater probe. It has names, but no values.
type Probe struct {
	Application string `json:"application,omitempty"`
	Service     string `json:"service"`
	// Version is that of the service. If it is empty, the receiver takes the one that is running.
	Version string `json:"version,omitempty"`
	// Endpoints has the results by the name of the endpoint.
	Endpoints map[string]Result `json:"endpoints"`
}

// A Result is what a probe has found out about one endpoint.
type Result struct {
	Seen   []Flow  `json:"seen,omitempty"`
	Tables []Table `json:"tables,omitempty"`
}

// A Flow is one that a probe has seen.
type Flow struct {
	From Place `json:"from"`
	To   Place `json:"to"`
	// Exact is set if the values arrive unchanged.
	Exact bool `json:"exact,omitempty"`
}

// A Place is a column of a table, or a field of the endpoint if Table is empty.
type Place struct {
	Table  string `json:"table,omitempty"`
	Column string `json:"column"`
}

func (p Place) String() string { return strings.TrimPrefix(p.Table+"#"+p.Column, "#") }

// A Table has the columns that a probe has examined. For each it has the number of telling samples in which no flow
// but those in Result.Seen was found, or 0 if that is undecided.
type Table struct {
	// Name is the full name, such as shop.public.orders. It means the tables of the endpoint whose names end
	// most like it.
	Name    string         `json:"name"`
	Loaded  map[string]int `json:"loaded,omitempty"`
	Written map[string]int `json:"written,omitempty"`
}

// A StoredResult is a Result as the facet of its operation keeps it.
type StoredResult struct {
	Version  string    `json:"version,omitempty"`
	Received time.Time `json:"received"`
	// Applies is set if the graph has its flows.
	Applies bool `json:"applies,omitempty"`
	Result
}

// CommonEnd returns the number of parts at the end of two dotted names that are equal in any case.
func CommonEnd(a, b string) (n int) {
	x, y := strings.Split(a, "."), strings.Split(b, ".")
	unquoted := func(part string) string { return strings.Trim(part, "\"`") }
	for n < min(len(x), len(y)) && strings.EqualFold(unquoted(x[len(x)-1-n]), unquoted(y[len(y)-1-n])) {
		n++
	}
	return n
}

// Undated returns the name of a table with placeholders for its dates. A result holds for all dates of a table.
func Undated(name string) string {
	pattern, _, _ := dated.Replace(name)
	return pattern
}

// Nearest returns the items whose names end most like a name. There are none unless the last parts are equal.
func Nearest[T any](name string, items []T, nameOf func(T) string) (nearest []T) {
	most := 1
	for _, item := range items {
		n := CommonEnd(name, nameOf(item))
		if n > most {
			most, nearest = n, nil
		}
		if n == most {
			nearest = append(nearest, item)
		}
	}
	return nearest
}
