package application

import (
	"cmp"
	"encoding/json/jsontext"
	"encoding/json/v2"
	"fmt"
	"hash/fnv"
	"strings"

	"headwater/graph"
	"headwater/ingest/redact"
)

// The origins of contributions. What one API reads is a contribution of its service, so its origin ends with a hash of
// the operation.
const (
	originPage = "page"
	originAPI  = "api"
	originHAR  = "har"
)

// tagTitle is the tag with the title of a page or an API.
const tagTitle = "title"

// A page is the definition of a page.
type page struct {
	Page string `json:"page"` // the URL
	// Application is that of sources which do not name theirs.
	Application string `json:"application"`
	description
}

// An api is the definition of an API.
type api struct {
	API         string `json:"api"` // the operation
	Service     string `json:"service"`
	Application string `json:"application"`
	// URL lists the addresses at which clients call the API.
	URL      list   `json:"url"`
	SQL      string `json:"sql"`
	Dialect  string `json:"dialect"`
	Database string `json:"database"` // see parseDatabase
	Schema   string `json:"schema"`
	description
}

// A description is what pages and APIs have in common.
type description struct {
	Title       string           `json:"title"`
	Description string           `json:"description"`
	Owners      list             `json:"owners"`
	Tags        list             `json:"tags"` // name or name=value
	Fields      []field          `json:"fields"`
	Reads       []jsontext.Value `json:"reads"` // each a source
	// Writes are sources too. Their fields are those of the target, each with the own fields that fill it.
	Writes []jsontext.Value `json:"writes"`
	// Deleted is set for what no longer exists.
	Deleted bool `json:"deleted"`
}

// A field is a field of a page or an API. It may be written as its name alone.
type field struct {
	Name        string `json:"name"`
	Type        string `json:"type"`
	Description string `json:"description"`
}

// UnmarshalJSONFrom implements json.UnmarshalerFrom.
func (f *field) UnmarshalJSONFrom(in *jsontext.Decoder) error {
	if in.PeekKind() == '"' {
		return json.UnmarshalDecode(in, &f.Name)
	}
	type plain field
	return json.UnmarshalDecode(in, (*plain)(f))
}

// A source is something that a page or an API reads: an operation of a service, a URL, or a table.
type source struct {
	API         string `json:"api"`
	Service     string `json:"service"`
	Application string `json:"application"`

	URL    string `json:"url"`
	Method string `json:"method"`

	Table    string `json:"table"`
	Database string `json:"database"`

	Fields mapping `json:"fields"`
}

// A mapping lists the fields that are made from a source, each with the source's fields or columns that it shows. It is
// written as an object, or as a list of fields that have the same name in the source.
type mapping []mappedField

type mappedField struct {
	name string
	from list
}

// UnmarshalJSONFrom implements json.UnmarshalerFrom.
func (m *mapping) UnmarshalJSONFrom(in *jsontext.Decoder) error {
	*m = nil
	if in.PeekKind() == '{' {
		return eachMember(in, func(name string) error {
			f := mappedField{name: name}
			err := json.UnmarshalDecode(in, &f.from)
			if *m = append(*m, f); err != nil {
				*m = nil // the source is then known only as a whole
			}
			return err
		})
	}
	var same list
	err := json.UnmarshalDecode(in, &same)
	for _, name := range same {
		*m = append(*m, mappedField{name, list{name}})
	}
	return err
}

func (d *decoder) decodePage() {
	var p page
	if !d.object("$", d.Body, &p) {
		return
	}
	name, ok := Page(d.Region, p.Page)
	if !ok {
		d.reject("$.page", notURL(p.Page))
		return
	}
	if !d.valid("$.page", name) {
		return
	}
	if p.Deleted {
		d.report(name, originPage, dropped(name))
		return
	}
	c := graph.Content{Writes: []graph.Dataset{{Name: name, Facts: d.facts(KindPage, &p.description)}}}
	if _, path, _ := splitURL(p.Page); redact.Path(path, placeholder) == path {
		c.Writes[0].Facts.URL = p.Page
	}
	d.addSources(&c, &p.description, p.Application, name.Namespace)
	d.addTargets(&c, &p.description, p.Application, name.Namespace)
	d.report(name, originPage, c)
}

func (d *decoder) decodeAPI() {
	var a api
	if !d.object("$", d.Body, &a) {
		return
	}
	for _, required := range [...]struct{ name, value string }{{"api", a.API}, {"service", a.Service}} {
		if required.value == "" {
			d.reject("$."+required.name, "is missing")
			return
		}
	}
	service := Service{Region: d.Region, Application: a.Application, Name: a.Service}
	name := service.Endpoint(operation(a.API, Route))
	if !d.valid("$.service", service.Process()) || !d.valid("$.api", name) {
		return
	}
	// Stores of earlier releases have the API under its route as declared, with its patterns.
	declared := service.Endpoint(operation(a.API, withBraces))
	respelled := declared.ID() != name.ID() && declared.Check() == nil
	hash := fnv.New64a()
	_, _ = hash.Write([]byte(declared.Name))
	origin := fmt.Sprintf("%s/%x", originAPI, hash.Sum64())
	if a.Deleted {
		d.report(name, originAPI, dropped(name))
		if respelled {
			d.report(declared, originAPI, dropped(declared))
		}
		d.result.Deltas = append(d.result.Deltas, graph.Delta{Subject: service.Process(), Origin: origin, Time: d.Received.UnixNano(), State: graph.Deleting})
		return
	}

	self := graph.Dataset{Name: name, Facts: d.facts(KindAPI, &a.description)}
	if respelled {
		self.Aliases = []graph.Alias{{From: declared, To: name}}
	}
	method, _, ok := strings.Cut(name.Name, " /")
	if !ok {
		method = "GET"
	}
	for i, u := range a.URL {
		address, ok := Address(d.Region, method, u)
		if path := fmt.Sprintf("$.url[%d]", i); !ok {
			d.reject(path, notURL(u))
		} else if d.valid(path, address) {
			self.Aliases = append(self.Aliases, graph.Alias{From: address, To: name})
		}
	}
	// What the API is, and what its service does to answer it, are reported separately: the first is about the API itself,
	// and so takes precedence over what traces or the SQL tell about it.
	d.report(name, originAPI, graph.Content{Writes: []graph.Dataset{self}})

	c := graph.Content{Facts: graph.Facts{Kind: KindService}, Parent: service.Parent(), Writes: []graph.Dataset{{Name: name}}}
	switch {
	case a.SQL == "":
		d.addSources(&c, &a.description, a.Application, "")
		d.addTargets(&c, &a.description, a.Application, "")
	case a.Database == "":
		d.reject("$.database", "is missing: name the database that runs the SQL, such as postgres://db:5432")
	default:
		c.SQL, c.Dialect, c.Database = a.SQL, a.Dialect, parseDatabase(a.Database, a.Schema)
		c.Writes = append(c.Writes, writtenTables(service.Process(), name, &c)...)
		if len(a.Reads) > 0 {
			d.reject("$.reads", "is ignored, since the SQL shows what the API reads")
		}
		if len(a.Writes) > 0 {
			d.reject("$.writes", "is ignored, since the SQL shows what the API writes")
		}
	}
	d.report(service.Process(), origin, c)
	if parent := service.Parent(); !parent.IsZero() {
		d.report(parent, originAPI, graph.Content{Facts: graph.Facts{Kind: KindApplication}})
	}
}

// operation returns the name of an API's operation: an HTTP method and a route, or any other name as it is. GET is the
// default method.
func operation(s string, spell func(route string) string) string {
	method, route, ok := strings.Cut(s, " ")
	if !ok && strings.HasPrefix(s, "/") {
		method, route = "GET", s
	}
	if !strings.HasPrefix(route, "/") {
		return s
	}
	return HTTPOperation(method, spell(route))
}

// report adds a delta that replaces what an origin has reported about a subject.
func (d *decoder) report(subject graph.Name, origin string, c graph.Content) {
	d.result.Deltas = append(d.result.Deltas, graph.Delta{Subject: subject, Origin: origin, Time: d.Received.UnixNano(), Content: *graph.Fold(&c)})
}

// dropped returns a content that reports the deletion of a data store.
func dropped(n graph.Name) graph.Content {
	return graph.Content{Writes: []graph.Dataset{{Name: n, Lifecycle: graph.LifecycleDrop}}}
}

// facts returns the facts in a description.
func (d *decoder) facts(kind string, from *description) graph.Facts {
	f := graph.Facts{Kind: kind, Description: from.Description}
	for _, owner := range from.Owners {
		if owner != "" {
			f.Owners = append(f.Owners, owner)
		}
	}
	if from.Title != "" {
		f.Tags = append(f.Tags, graph.Tag{Name: tagTitle, Value: from.Title})
	}
	for _, t := range from.Tags {
		if name, value, _ := strings.Cut(t, "="); name != "" {
			f.Tags = append(f.Tags, graph.Tag{Name: name, Value: value})
		}
	}
	for i, c := range from.Fields {
		if c.Name == "" || len(c.Name) > graph.MaxName {
			d.reject(fmt.Sprintf("$.fields[%d].name", i), "is missing or too long")
			continue
		}
		f.Columns = append(f.Columns, graph.Field{Path: c.Name, Type: c.Type, Description: c.Description, Ordinal: len(f.Columns) + 1})
	}
	return f
}

// addSources adds what a description reads as inputs of the only output of c. application is that of sources which do not
// name theirs, and origin the scheme and host of URLs that begin with a slash.
func (d *decoder) addSources(c *graph.Content, from *description, application, origin string) {
	out := &c.Writes[0]
	out.Lineage = &graph.Lineage{Complete: true}
	listed := map[string]bool{}
	for _, f := range out.Facts.Columns {
		listed[f.Path] = true
	}
	for i, value := range from.Reads {
		path := fmt.Sprintf("$.reads[%d]", i)
		s := source{Application: application}
		if !d.object(path, value, &s) {
			continue
		}
		if strings.HasPrefix(s.URL, "/") {
			s.URL = origin + s.URL
		}
		in, ok := d.source(path, &s)
		if !ok {
			continue
		}
		c.Reads = append(c.Reads, in)
		if s.Fields == nil {
			out.Lineage.Inputs = append(out.Lineage.Inputs, graph.Source{Name: in.Name})
		}
		for _, f := range s.Fields {
			column, ok := d.column(path+".fields", in.Name, f)
			if !ok {
				continue
			}
			out.Lineage.Columns = append(out.Lineage.Columns, column)
			if !listed[f.name] {
				listed[f.name] = true
				out.Facts.Columns = append(out.Facts.Columns, graph.Field{Path: f.name, Ordinal: len(out.Facts.Columns) + 1})
			}
		}
	}
}

// source returns the data store that s names.
func (d *decoder) source(path string, s *source) (in graph.Dataset, ok bool) {
	in.Facts.Kind = KindEndpoint
	switch {
	case s.API != "" && s.Service != "":
		in.Name = Service{Region: d.Region, Application: s.Application, Name: s.Service}.Endpoint(operation(s.API, Route))
	case s.URL != "":
		if in.Name, ok = Address(d.Region, cmp.Or(s.Method, "GET"), s.URL); !ok {
			d.reject(path+".url", notURL(s.URL))
			return in, false
		}
	case s.Table != "" && s.Database != "":
		in = graph.Dataset{Name: graph.Name{Kind: graph.DataStoreKind, Region: d.Region, Namespace: parseDatabase(s.Database, "").Namespace, Name: s.Table}}
	default:
		d.reject(path, "must have api and service, or url, or table and database")
		return in, false
	}
	return in, d.valid(path, in.Name)
}

// column returns the lineage of a field that is made from fields or columns of in.
func (d *decoder) column(path string, in graph.Name, f mappedField) (c graph.ColumnLineage, ok bool) {
	c.Column = f.name
	kind := graph.Identity
	if len(f.from) > 1 {
		kind = graph.Transformation
	}
	for _, name := range append(f.from, f.name) {
		if name == "" {
			d.reject(path, "has an empty name")
			return c, false
		}
		if !d.valid(path, in.Of(name)) {
			return c, false
		}
	}
	for _, name := range f.from {
		c.Inputs = append(c.Inputs, graph.Source{Name: in.Of(name), Kinds: kind})
	}
	return c, true
}

func notURL(s string) string {
	return fmt.Sprintf("%q is not a URL such as https://www.shop.example/orders", s)
}
