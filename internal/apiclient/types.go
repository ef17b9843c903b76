package apiclient

import (
	"bytes"
	"encoding/json"
	"strings"
	"time"
)

// The types in this file take the place of generated ones; see genqlient.yaml. Fields that an operation does not select are zero.

// A Node is a data store, a column or a process.
type Node struct {
	// Type is DataStore, Column or Process.
	Type                                string `json:"__typename"`
	ID, Region, Namespace, Name, Kind   string
	Description, URL                    string
	Owners, Aliases                     []string
	Tags                                []Tag
	Notices                             []Notice
	DeletedAt                           time.Time
	Producers, Consumers, Reads, Writes []Node
	// Restricted is set for a placeholder.
	Restricted bool

	// Of a data store.
	Columns struct {
		TotalCount int
		Nodes      []Node
	}
	Tests []Test

	// Of a column.
	Path       string
	ColumnType string `json:"type"`
	Ordinal    int
	DataStore  struct {
		ID, Name, Kind string
		Producers      []Node
		Tests          []Test
	}

	// Of a process.
	SQL, Dialect string
	Facets       struct {
		Task TaskFacet
	}
	Unresolved  []string
	Provisional bool
	ReportedBy  []NodeSource
	Activity    string
	Variants    []Variant
	Successor   *Node `json:",omitempty"`
}

// A TaskFacet says where a job is defined.
type TaskFacet struct{ File, Template string }

// UnmarshalJSON implements json.Unmarshaler. A restricted reader may get a text in place of the facet.
func (f *TaskFacet) UnmarshalJSON(text []byte) error {
	if bytes.HasPrefix(text, []byte(`"`)) {
		return nil
	}
	type members TaskFacet
	return json.Unmarshal(text, (*members)(f))
}

// A NodeSource is what one source reports about a node.
type NodeSource struct {
	Origin, Authority, Evidence string
	Name                        ReportedName
	Facts, Overruled            []string
	Since, Until                time.Time
}

// A Test is one that is defined for a data store.
type Test struct {
	Name, Kind, Column, SQL string
	Columns                 []string
	Arguments               []struct{ Name, Value string }
}

// A Tag is one of a node.
type Tag struct {
	Name, Value, Why string
	Possible         bool
	// Exposure and Probe are values of the GraphQL enums, or empty.
	Exposure, Probe string
}

// Facets has those of a node.
type Facets struct{ Facets json.RawMessage }

// A Notice is a text of the catalog that is shown with a node.
type Notice struct{ Name, Text, Owner, Until string }

// A Finding is a problem or a change of a node.
type Finding struct {
	Node           Node
	Kind, Evidence string
	Since, Until   time.Time
}

// A ReportedName is a name that need not be that of a node.
type ReportedName struct{ Region, Namespace, Name string }

func (n ReportedName) String() string { return n.Namespace + " " + n.Name }

// A Gap is a region that is missing from an answer.
type Gap struct{ Region, Reason string }

// A Truncation says why an answer was cut. It is zero if the answer was not.
type Truncation struct{ Reason, After string }

// A Change is the result of a change of the catalog.
type Change struct {
	Version int
	Changed bool
}

// A Page is one of a list of the catalog.
type Page struct {
	Nodes    []json.RawMessage
	PageInfo struct {
		HasNextPage bool
		EndCursor   string
	}
}

// A NodeRef names a node. The zero value is sent as null.
type NodeRef struct {
	ID        string `json:"id,omitempty"`
	Region    string `json:"region,omitempty"`
	Namespace string `json:"namespace,omitempty"`
	Name      string `json:"name,omitempty"`
	Column    string `json:"column,omitempty"`
	Kind      string `json:"kind,omitempty"`
}

// MarshalJSON implements json.Marshaler.
func (r NodeRef) MarshalJSON() ([]byte, error) {
	if r == (NodeRef{}) {
		return []byte("null"), nil
	}
	type fields NodeRef
	return json.Marshal(fields(r))
}

// WithColumn returns the reference with the column of a name like TABLE#COLUMN, if it has one.
func (r NodeRef) WithColumn() NodeRef {
	r.Name, r.Column, _ = strings.Cut(r.Name, "#")
	return r
}

// An IncidentFilter selects incidents.
type IncidentFilter struct {
	States   []string `json:"states,omitempty"`
	Kinds    []string `json:"kinds,omitempty"`
	Owner    string   `json:"owner,omitempty"`
	Assignee string   `json:"assignee,omitempty"`
	Name     string   `json:"name,omitempty"`
}

// A LineageFilter selects the nodes of a lineage.
type LineageFilter struct {
	DataStoreKinds  []string `json:"dataStoreKinds,omitempty"`
	ShowUnimportant bool     `json:"showUnimportant,omitempty"`
	ActiveOnly      bool     `json:"activeOnly,omitempty"`
	Environments    []string `json:"environments,omitempty"`
	SkipUnseen      bool     `json:"skipUnseen,omitempty"`
}
