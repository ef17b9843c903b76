package scan

import (
	"cmp"
	"fmt"
	"hash/crc32"
	"regexp"
	"slices"
	"strings"

	"headwater/graph"
	"headwater/ingest"
	"headwater/ingest/metadata"
	"headwater/ingest/naming"
	"headwater/internal/budget"
	"headwater/internal/problem"
	"headwater/internal/usertext"
)

// contractKind is the kind of a file in the Open Data Contract Standard, version 3.
const contractKind = "contract"

var contractHead = regexp.MustCompile(`(?im)^kind:\s*["']?DataContract\b|"kind"\s*:\s*"DataContract"`)

func isContract(file, text string) bool {
	return hasExtension(file, ".yaml", ".yml", ".json") && contractHead.MatchString(text)
}

// A contract has what is needed of a data contract.
type contract struct {
	Status  string
	Servers []contractServer
	Schema  []contractElement
}

type contractServer struct {
	Type, Host, Port, Account, Project, Catalog, Database, Dataset, Schema string
}

// A contractElement is a table or a column.
type contractElement struct {
	Name, Description string
	PhysicalName      string `yaml:"physicalName"`
	PhysicalType      string `yaml:"physicalType"`
	LogicalType       string `yaml:"logicalType"`
	Properties        []contractElement
	Items             *contractElement
}

// readContracts describes the tables that contracts promise. They stay out of the catalog of the scan, since a contract need not
// name all columns.
func (s *scanner) readContracts() {
	for _, f := range s.files {
		if f.kind != contractKind {
			continue
		}
		if err := s.readContract(f); err != nil {
			s.listing.Problems = append(s.listing.Problems,
				ingest.Problem{Where: f.path, Unread: true}.Because(problem.Of(err)))
		}
	}
}

func (s *scanner) readContract(f *file) error {
	var c contract
	root, err := budget.ParseYAML(f.text)
	if err == nil {
		err = root.Decode(&c)
	}
	if err != nil {
		err = usertext.ExplainYAML(f.text, err)
		reason := misplacedValue.ReplaceAllString(strings.TrimPrefix(err.Error(), "yaml: unmarshal errors:"), "this value has the wrong type")
		return problem.ContractInvalid.New(strings.Join(strings.Fields(reason), " "))
	}
	if len(c.Schema) == 0 || strings.EqualFold(c.Status, "retired") {
		return nil
	}

	// A contract without a server is about the database of the folder.
	var places []metadata.Ref
	for _, server := range c.Servers {
		if at, ok := server.place(); ok {
			places = append(places, at)
		}
	}
	if given := mainNamespace(s.settings.of(f.path).Namespaces); len(c.Servers) == 0 && given != "" {
		at := databaseAt(given)
		places = []metadata.Ref{{Namespace: at.Namespace, Name: strings.TrimSuffix(at.Schema, ".")}}
	}
	if len(places) == 0 {
		return errNoServer
	}
	reporter := fmt.Sprintf("%s%s%08x", s.reporter(), graph.ContractMark, crc32.ChecksumIEEE([]byte(f.path)))
	for _, at := range places {
		for _, table := range c.Schema {
			d := metadata.DataStore{
				Ref:      metadata.Ref{Namespace: at.Namespace, Name: qualified(at.Name, cmp.Or(table.PhysicalName, table.Name))},
				Reporter: reporter, Description: table.Description, URL: s.link(f.path, 0), Columns: table.columns(""),
			}
			s.messages = append(s.messages, ingest.Item{Where: f.path, Body: d.Message()})
		}
	}
	return nil
}

var misplacedValue = regexp.MustCompile(`cannot unmarshal .*`)

var errNoServer = problem.ContractWithoutServer.New()

// place returns the namespace of a server, and what precedes the names of its tables.
func (c *contractServer) place() (metadata.Ref, bool) {
	host := cmp.Or(c.Host, c.Account)
	if c.Port != "" {
		host += ":" + c.Port
	}
	namespace, _ := naming.Namespace(strings.ToLower(c.Type) + "://" + host)
	if strings.EqualFold(c.Type, "bigquery") {
		namespace = "bigquery"
	} else if host == "" || naming.PlatformOf(namespace).Scheme == "" {
		return metadata.Ref{}, false
	}
	parts := []string{cmp.Or(c.Database, c.Project, c.Catalog), cmp.Or(c.Schema, c.Dataset)}
	if parts[0] != "" {
		parts[1] = cmp.Or(parts[1], defaultSchemaOf(namespace))
	}
	return metadata.Ref{Namespace: namespace, Name: strings.Join(slices.DeleteFunc(parts, func(p string) bool { return p == "" }), ".")}, true
}

// qualified returns the name of a table in a schema. A name with dots brings the last parts of that itself.
func qualified(schema, table string) string {
	if schema == "" {
		return table
	}
	parts := strings.Split(schema, ".")
	return strings.Join(append(parts[:max(0, len(parts)-strings.Count(table, "."))], table), ".")
}

// columns returns the properties of an element, and those nested in them.
func (e *contractElement) columns(prefix string) (columns []metadata.Column) {
	if e.Items != nil {
		return e.Items.columns(prefix)
	}
	for _, p := range e.Properties {
		if name := cmp.Or(p.PhysicalName, p.Name); name != "" {
			columns = append(columns, metadata.Column{Name: prefix + name, Type: cmp.Or(p.PhysicalType, p.LogicalType), Description: p.Description})
			columns = append(columns, p.columns(prefix+name+".")...)
		}
	}
	return columns
}
