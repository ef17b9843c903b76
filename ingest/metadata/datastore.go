// Package metadata decodes descriptions of data stores that come without a job: schemas, owners, tags and locations.
package metadata

import (
	"encoding/json"
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"

	"headwater/graph"
	"headwater/ingest"
	"headwater/ingest/naming"
	"headwater/internal/columntype"
)

// Member is the member of a message that has a DataStore, and Origin begins the origin of its delta.
const (
	Member = "dataStore"
	Origin = "metadata"
)

// A Ref names a data store.
type Ref struct {
	Namespace string `json:"namespace"`
	Name      string `json:"name"`
}

// At returns the data store at the URL or the path of a file or folder.
func At(location string) (r Ref) {
	r.Namespace, r.Name = naming.Location(location)
	return r
}

// In returns the name of the data store in a region.
func (r Ref) In(region string) graph.Name {
	return graph.Name{Kind: graph.DataStoreKind, Region: region, Namespace: r.Namespace, Name: r.Name}
}

// A DataStore describes a table, a topic, a pattern of keys or any other data store.
type DataStore struct {
	Ref
	// Reporter tells apart descriptions of one data store. A description replaces the last one of its reporter.
	Reporter    string            `json:"reporter,omitempty"`
	Kind        string            `json:"kind,omitempty"`
	Description string            `json:"description,omitempty"`
	URL         string            `json:"url,omitempty"`
	Owners      []string          `json:"owners,omitempty"`
	Tags        map[string]string `json:"tags,omitempty"`
	Columns     []Column          `json:"columns,omitempty"`
	// Partial is set if Columns are only those that are documented, and so no schema.
	Partial bool `json:"partial,omitzero"`
	// Tests, unless nil, replace those that were reported before.
	Tests []Test `json:"tests,omitzero"`
	// TestReads go with Tests. A test without one reads just its column.
	TestReads []TestRead `json:"testReads,omitempty"`
	// TestDetails go with Tests, too.
	TestDetails []TestDetail `json:"testDetails,omitempty"`
	// Dependents, unless nil, replace those that were reported before.
	Dependents []Dependent `json:"dependents,omitzero"`
	// UniqueKeys go with Dependents.
	UniqueKeys []UniqueKey `json:"uniqueKeys,omitempty"`
	// Schema has the columns instead; see SchemaColumns.
	Schema Text `json:"schema,omitempty"`
	// Location is the URL of the folder with its files, which becomes an alias.
	Location   string   `json:"location,omitempty"`
	Partitions []string `json:"partitions,omitempty"`
	// SameAs is the data store that it is another name of, as a table of Trino is of one in PostgreSQL.
	SameAs Ref `json:"sameAs,omitzero"`
	// Deleted takes the description back.
	Deleted bool `json:"deleted,omitzero"`
}

// A Column is a column of a data store. A nested field has a dotted path as its name, and follows its parent.
type Column struct {
	Name        string            `json:"name"`
	Type        string            `json:"type,omitempty"`
	Description string            `json:"description,omitempty"`
	Tags        map[string]string `json:"tags,omitempty"`
	// From has the columns of the same data store whose values it has: its former names, and those that it is
	// generated from.
	From []string `json:"from,omitempty"`
}

// ColumnSourcesFacet is the name of the facet of a data store that has its ColumnSources.
const ColumnSourcesFacet = "columnSources"

// ColumnSources has Column.From by the names of the columns.
type ColumnSources struct {
	Columns map[string][]string `json:"columns"`
}

// SuccessorsFacet is the name of the facet of a data store that has its Successors.
const SuccessorsFacet = "possiblyRenamedTo"

// Successors are the tables that a database has shown with the columns of one that it no longer shows.
type Successors struct {
	Tables []Ref `json:"tables"`
}

// A Test is an assertion about a data store or one of its columns, whether or not it has run.
type Test struct {
	Name string `json:"name"`
	// Kind is what it asserts, such as not_null.
	Kind   string `json:"kind,omitempty"`
	Column string `json:"column,omitempty"`
}

// A TestRead has the columns of a data store that a test needs. The test may belong to another data store.
type TestRead struct {
	Test    string   `json:"test"`
	Columns []string `json:"columns,omitempty"`
	// Partial is set if it may read further columns, and Ambiguous if some may be those of another data store.
	Partial   bool `json:"partial,omitzero"`
	Ambiguous bool `json:"ambiguous,omitzero"`
}

// A TestDetail has the arguments of a test, or its query. One with a query may belong to another data store.
type TestDetail struct {
	Test
	Arguments map[string]string `json:"arguments,omitempty"`
	SQL       string            `json:"sql,omitempty"`
}

// TestsFacet is the name of the facet of a data store whose member tests has its Tests, reads its TestReads, and
// details its TestDetails.
const TestsFacet = "definedTests"

// A Dependent is an object of a database or a model of an application that needs a data store or some of its columns.
type Dependent struct {
	// Kind is FOREIGN_KEY, GENERATED_COLUMN, POLICY, TRIGGER, MODEL, or any other word.
	Kind string `json:"kind"`
	Name string `json:"name"`
	// Columns has "*" if they are not known.
	Columns []string `json:"columns,omitempty"`
	// Own is set if it is a part of the data store, and so is dropped with it.
	Own bool `json:"own,omitzero"`
	// OnlyDrop is set if it is no use of its columns, but keeps the database from dropping them, as an index may.
	OnlyDrop bool `json:"onlyDrop,omitzero"`
	// Possible is set if its text has the names of Columns, but has not been analyzed.
	Possible   bool   `json:"possible,omitzero"`
	Definition string `json:"definition,omitempty"`
	// File is the path of its definition in a repository.
	File string `json:"file,omitempty"`
}

// DependentsFacet is the name of the facet of a data store that has its Dependents, as a DependentList.
const DependentsFacet = "dependents"

// FilesReporter begins the Reporter of a description that has only the dependents in the files of one repository. These
// add to all others, so they have a facet of their own. It counts for as long as the description exists.
const FilesReporter = "dependents-"

// LoggedDependentsFacet is such a facet for the dependents that the statements in query logs have defined.
const LoggedDependentsFacet = FilesReporter + "logged"

// OriginOfDependents returns the origin of the description that a facet with the dependents in files or logs belongs
// to, or false for any other facet.
func OriginOfDependents(facet string) (origin string, ok bool) {
	if facet == LoggedDependentsFacet {
		return graph.LoggedDependentsOrigin, true
	}
	return reporterOrigin(facet), strings.HasPrefix(facet, FilesReporter)
}

func reporterOrigin(reporter string) string { return Origin + "/by-" + reporter }

// A DependentList is the value of a DependentsFacet.
type DependentList struct {
	Objects    []Dependent `json:"objects,omitempty"`
	UniqueKeys []UniqueKey `json:"uniqueKeys,omitempty"`
}

// LoggedDependents is the value of a LoggedDependentsFacet.
type LoggedDependents struct {
	DependentList
	// Times has when each object was defined.
	Times []int64 `json:"times,omitempty"`
}

// A UniqueKey is a constraint that an upsert can name. It is dropped with any of its columns, and so needs none.
type UniqueKey struct {
	Name    string   `json:"name"`
	Columns []string `json:"columns"`
}

// CatalogReporter is the Reporter of scans of databases. Their descriptions list all dependents, so one without any
// removes them.
const CatalogReporter = "catalog"

// CatalogOrigin is the origin of these descriptions.
var CatalogOrigin = reporterOrigin(CatalogReporter)

// Message returns the message that reports the data store.
func (s *DataStore) Message() []byte {
	if s.Partial || !s.onlyAnnotates() {
		return ingest.Marshal(Member, s)
	}
	return ingest.Marshal(Member, struct {
		*DataStore
		Partial bool `json:"partial"`
	}{DataStore: s})
}

// onlyAnnotates reports whether each column seems to be listed for the sake of its tags or its description. A message
// with such columns is partial unless it says otherwise.
func (s *DataStore) onlyAnnotates() bool {
	isPlain := func(c Column) bool { return len(c.Tags) == 0 && (c.Description == "" || c.Type != "") }
	return len(s.Columns) > 0 && !slices.ContainsFunc(s.Columns, isPlain)
}

var reporterName = regexp.MustCompile(`^[\w.-]{0,64}$`)

// Decode is the ingest.Decoder of messages with a DataStore.
func Decode(m ingest.Message) ingest.Decoded {
	s, rejected := Unmarshal(m.Body)
	if s == nil {
		return ingest.Decoded{Rejected: rejected}
	}
	return ingest.Decoded{Deltas: []graph.Delta{s.delta(m)}, Rejected: rejected}
}

// Unmarshal returns the data store of a message, or nil if it is invalid, and what is wrong with it. Its Schema has become Columns.
func Unmarshal(body []byte) (*DataStore, []ingest.Rejected) {
	message, rejected, ok := ingest.Unmarshal[struct {
		Schema    string    `json:"$schema"`
		DataStore DataStore `json:"dataStore"`
	}](body)
	if !ok {
		return nil, rejected
	}
	s := &message.DataStore
	if !s.Partial && s.onlyAnnotates() {
		var stated struct{ DataStore struct{ Partial *bool } }
		_ = json.Unmarshal(body, &stated) // it has just been decoded
		s.Partial = stated.DataStore.Partial == nil
	}
	reject := func(member, reason string) (*DataStore, []ingest.Rejected) {
		return nil, []ingest.Rejected{{Path: "$.dataStore" + member, Reason: reason}}
	}
	if err := s.In("").Check(); err != nil {
		return reject("", err.Error())
	}
	if err := s.SameAs.In("").Check(); err != nil && s.SameAs != (Ref{}) {
		return reject(".sameAs", err.Error())
	}
	switch unnamed := slices.IndexFunc(s.Columns, func(c Column) bool { return c.Name == "" }); {
	case !reporterName.MatchString(s.Reporter):
		return reject(".reporter", "must be at most 64 letters, digits, dots, dashes and underscores")
	case unnamed >= 0:
		return reject(fmt.Sprintf(".columns[%d].name", unnamed), "is missing")
	case slices.ContainsFunc(s.Tests, func(t Test) bool { return t.Name == "" }):
		return reject(".tests", "has one without a name")
	case slices.ContainsFunc(s.Dependents, func(d Dependent) bool { return d.Name == "" || d.Kind == "" }):
		return reject(".dependents", "has one without a name or a kind")
	case s.Schema != "" && len(s.Columns) > 0:
		return reject(".schema", "can't be combined with columns")
	case s.Schema != "":
		var err error
		if s.Columns, err = SchemaColumns(string(s.Schema)); err != nil {
			return reject(".schema", err.Error())
		}
		s.Schema = ""
	}
	var nested []graph.Field
	for _, c := range s.Columns {
		if columntype.IsNested(c.Type) {
			nested = append(nested, graph.Field{Path: c.Name, Type: c.Type})
		}
	}
	if _, err := columntype.Fields(nested); err != nil {
		return reject(".columns", err.Error())
	}
	return s, rejected
}

func (s *DataStore) delta(m ingest.Message) graph.Delta {
	name := s.In(m.Region)
	d := graph.Delta{Subject: name, Origin: Origin, Time: m.Received.UnixNano()}
	if s.Reporter != "" {
		d.Origin = reporterOrigin(s.Reporter)
	}
	if s.Deleted {
		d.State = graph.Deleting
		return d
	}
	w := graph.Dataset{Name: name, Facts: graph.Facts{
		Kind: strings.ToUpper(s.Kind), Description: s.Description, URL: s.URL, Owners: s.Owners, Tags: Tags(s.Tags, ""),
	}}
	w.Facts.Columns = slices.Grow(w.Facts.Columns, len(s.Columns))
	for i, c := range s.Columns {
		field := graph.Field{Path: c.Name, Type: c.Type, Description: c.Description, Ordinal: i + 1}
		if s.Partial {
			field.Ordinal = graph.Documented
		}
		w.Facts.Columns = append(w.Facts.Columns, field)
		w.Facts.Tags = append(w.Facts.Tags, Tags(c.Tags, c.Name)...)
	}
	if s.Location != "" {
		w.Aliases = []graph.Alias{{From: At(s.Location).In(m.Region), To: name}}
	}
	if s.SameAs != (Ref{}) {
		w.Aliases = append(w.Aliases, graph.Alias{From: name, To: s.SameAs.In(m.Region)})
	}
	if len(s.Partitions) > 0 {
		d.Observed = []graph.Observation{{Name: name, Partitions: s.Partitions}}
	}
	if s.Tests != nil {
		facet := map[string]any{"tests": s.Tests}
		if len(s.TestReads) > 0 {
			facet["reads"] = s.TestReads
		}
		if len(s.TestDetails) > 0 {
			facet["details"] = s.TestDetails
		}
		d.Observed = append(d.Observed, graph.Observation{Name: name, Facets: ingest.Marshal(TestsFacet, facet)})
	}
	if s.Dependents != nil || s.UniqueKeys != nil || s.Reporter == CatalogReporter {
		facet, list := DependentsFacet, DependentList{Objects: s.Dependents, UniqueKeys: s.UniqueKeys}
		if strings.HasPrefix(s.Reporter, FilesReporter) {
			facet = s.Reporter
		}
		d.Observed = append(d.Observed, graph.Observation{Name: name, Facets: ingest.Marshal(facet, list)})
	}
	if sources := s.columnSources(); sources.Columns != nil {
		d.Observed = append(d.Observed, graph.Observation{Name: name, Facets: ingest.Marshal(ColumnSourcesFacet, sources)})
	}
	d.Content.Writes = []graph.Dataset{w}
	return d
}

func (s *DataStore) columnSources() (sources ColumnSources) {
	for _, c := range s.Columns {
		if len(c.From) == 0 {
			continue
		}
		if sources.Columns == nil {
			sources.Columns = map[string][]string{}
		}
		sources.Columns[c.Name] = c.From
	}
	return sources
}

// Tags returns the tags of a column, or of the node itself if column is empty.
func Tags(values map[string]string, column string) (tags []graph.Tag) {
	if len(values) == 0 {
		return nil // sorting allocates even then
	}
	for _, name := range slices.Sorted(maps.Keys(values)) {
		tags = append(tags, graph.Tag{Name: name, Value: values[name], Column: column})
	}
	return tags
}
