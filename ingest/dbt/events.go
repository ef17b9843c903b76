package dbt

import (
	"cmp"
	"encoding/json"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/google/uuid"

	"headwater/ingest/dashboard"
	"headwater/ingest/openlineage"
)

// An event is an OpenLineage event.
type event struct {
	EventType string    `json:"eventType,omitempty"`
	EventTime time.Time `json:"eventTime"`
	Producer  string    `json:"producer"`
	SchemaURL string    `json:"schemaURL"`
	Run       *run      `json:"run,omitempty"`
	Job       *job      `json:"job,omitempty"`
	Dataset   *dataset  `json:"dataset,omitempty"`
	Inputs    []dataset `json:"inputs,omitempty"`
	Outputs   []dataset `json:"outputs,omitempty"`
}

type (
	run struct {
		RunID  string `json:"runId"`
		Facets object `json:"facets,omitempty"`
	}
	job struct {
		Namespace string         `json:"namespace"`
		Name      string         `json:"name"`
		Facets    map[string]any `json:"facets,omitempty"`
	}
	dataset struct {
		Namespace string         `json:"namespace"`
		Name      string         `json:"name"`
		Facets    map[string]any `json:"facets,omitempty"`
	}
	object = map[string]any
)

// A converter makes the events of a project.
type converter struct {
	*Artifacts
	namespace, jobs string
	tests           map[string][]object // assertions by the ID of the node that they are about
	status          map[string]string   // of what ran, by ID
	ended           map[string]time.Time
	events          []event
}

// Events returns the events, and then the messages of the metrics, one a line. namespace is that of the datasets, and jobs that of the jobs.
func (a *Artifacts) Events(namespace, jobs string) ([]byte, error) {
	c := &converter{Artifacts: a, namespace: namespace, jobs: jobs, tests: map[string][]object{}, status: map[string]string{}, ended: map[string]time.Time{}}
	for _, r := range a.Results.Results {
		c.status[r.UniqueID], c.ended[r.UniqueID] = r.Status, a.Results.Metadata.GeneratedAt
		for _, t := range r.Timing {
			if t.Name == "execute" && !t.Completed.IsZero() {
				c.ended[r.UniqueID] = t.Completed
			}
		}
	}
	nodes := slices.Sorted(maps.Keys(a.Manifest.Nodes))
	for _, id := range nodes {
		if n := a.Manifest.Nodes[id]; n.ResourceType == "test" {
			c.addTest(id, &n)
		}
	}
	for _, id := range slices.Sorted(maps.Keys(a.Manifest.Sources)) {
		n := a.Manifest.Sources[id]
		c.addDataset(id, &n, a.Catalog.Sources[id])
	}
	for _, id := range nodes {
		n := a.Manifest.Nodes[id]
		if !isTable(&n) {
			continue
		}
		c.addDataset(id, &n, a.Catalog.Nodes[id])
		c.addJob(id, &n)
	}
	for _, id := range slices.Sorted(maps.Keys(a.Manifest.Exposures)) {
		x := a.Manifest.Exposures[id]
		c.addExposure(&x)
	}
	var b []byte
	for i := range c.events {
		line, err := json.Marshal(&c.events[i])
		if err != nil {
			return nil, err
		}
		b = append(append(b, line...), '\n')
	}
	for _, m := range a.Manifest.ListMetrics(namespace, a.Manifest.Metadata.AdapterType) {
		b = append(append(b, m.Message(dashboard.Metric)...), '\n')
	}
	return b, nil
}

// isTable reports whether a node becomes a table or view. An ephemeral model is part of the SQL of others.
func isTable(n *Node) bool {
	switch n.ResourceType {
	case "model", "seed", "snapshot":
		return n.Config.Materialized != "ephemeral"
	}
	return false
}

func (c *converter) add(e event) {
	e.Producer, e.SchemaURL = openlineage.ManifestProducer, "https://openlineage.io/spec/2-0-2/OpenLineage.json"
	c.events = append(c.events, e)
}

// join joins the parts of a name that are known.
func join(parts ...string) string {
	return strings.Join(slices.DeleteFunc(parts, func(p string) bool { return p == "" }), ".")
}

// Table returns the name of the table in the database, as far as it is known.
func (n *Node) Table() string {
	return join(n.Database, n.Schema, cmp.Or(n.Identifier, n.Alias, n.Name))
}

// table returns the dataset of a node, without facets.
func (c *converter) table(n *Node) dataset { return dataset{Namespace: c.namespace, Name: n.Table()} }

// addTest records a test with its result.
func (c *converter) addTest(id string, n *Node) {
	of := n.AttachedNode
	if of == "" && len(n.DependsOn.Nodes) > 0 {
		of = n.DependsOn.Nodes[0]
	}
	assertion := object{"assertion": cmp.Or(n.TestMetadata.Name, n.Name), "name": n.Name}
	if n.ColumnName != "" {
		assertion["column"] = n.ColumnName
	}
	if status, ran := c.status[id]; ran && status != "skipped" {
		if assertion["success"] = status == "pass" || status == "success"; status == "warn" {
			assertion["severity"] = "warn"
		}
	}
	c.tests[of] = append(c.tests[of], assertion)
}

// addDataset adds the event that describes a table: its columns, owners, tags and tests.
func (c *converter) addDataset(id string, n *Node, t Table) {
	d := c.table(n)
	kind := "TABLE"
	if n.Config.Materialized == "view" || strings.Contains(strings.ToUpper(t.Metadata.Type), "VIEW") {
		kind = "VIEW"
	}
	d.Facets = object{"datasetType": object{"datasetType": kind}}
	if n.Description != "" {
		d.Facets["documentation"] = object{"description": n.Description}
	}
	if fields := fieldsOf(n, t); len(fields) > 0 {
		d.Facets["schema"] = object{"fields": fields}
	}
	if owners := c.Manifest.Owners(n); len(owners) > 0 {
		d.Facets["ownership"] = ownership(owners)
	}
	if tags := tagsOf(n); len(tags) > 0 {
		d.Facets["tags"] = object{"tags": tags}
	}
	if tests := c.tests[id]; len(tests) > 0 {
		d.Facets["dataQualityAssertions"] = object{"assertions": tests}
	}
	c.add(event{EventTime: c.Manifest.Metadata.GeneratedAt, Dataset: &d})
}

// fieldsOf returns the columns of a table: those in the catalog, which are complete, or else the documented ones.
func fieldsOf(n *Node, t Table) (fields []object) {
	for _, c := range n.StoredColumns(t) {
		fields = append(fields, field(c.Name, c.Type, c.Comment))
	}
	if len(fields) > 0 {
		return fields
	}
	for _, name := range slices.Sorted(maps.Keys(n.Columns)) {
		c := n.Columns[name]
		fields = append(fields, field(cmp.Or(c.Name, name), c.DataType, c.Description))
	}
	return fields
}

func field(name, typ, description string) object {
	f := object{"name": name}
	if typ != "" {
		f["type"] = typ
	}
	if description != "" {
		f["description"] = description
	}
	return f
}

// Owners returns the owners of a node: those in its meta, or that of its group.
func (m *Manifest) Owners(n *Node) (owners []string) {
	list, ok := n.Meta["owner"].([]any)
	if !ok {
		list = []any{n.Meta["owner"]}
	}
	for _, o := range list {
		if name, ok := o.(string); ok && name != "" {
			owners = append(owners, name)
		}
	}
	if len(owners) > 0 || n.Group == "" {
		return owners
	}
	for _, g := range m.Groups {
		if g.Name == n.Group {
			return g.Owner.Names()
		}
	}
	return nil
}

// Names returns the name of the owner, or the e-mail address if there is none.
func (o Owner) Names() []string {
	email, _ := o.Email.(string)
	if name := cmp.Or(o.Name, email); name != "" {
		return []string{name}
	}
	return nil
}

// ownership returns the facet with the names of owners.
func ownership(names []string) object {
	owners := make([]object, len(names))
	for i, name := range names {
		owners[i] = object{"name": name}
	}
	return object{"owners": owners}
}

// tagsOf returns the tags of a node and of its columns.
func tagsOf(n *Node) (tags []object) {
	for _, t := range n.Tags {
		tags = append(tags, object{"key": t, "value": "", "source": "DBT"})
	}
	for _, name := range slices.Sorted(maps.Keys(n.Columns)) {
		for _, t := range n.Columns[name].Tags {
			tags = append(tags, object{"key": t, "value": "", "source": "DBT", "field": cmp.Or(n.Columns[name].Name, name)})
		}
	}
	return tags
}

// addJob adds the event of the job that makes a table. It is a run if the last invocation of dbt made the table.
func (c *converter) addJob(id string, n *Node) {
	kind := strings.ToUpper(n.ResourceType)
	j := job{Namespace: c.jobs, Name: join(n.Database, n.Schema, n.PackageName, n.Name)}
	if version, ok := strings.CutPrefix(id, "model."+n.PackageName+"."+n.Name+"."); ok { // as in model.shop.orders.v2
		j.Name += "." + version
	}
	if n.ResourceType != "model" {
		j.Name += "." + n.ResourceType
	}
	j.Facets = object{"jobType": object{"integration": "DBT", "jobType": kind, "processingType": "BATCH"}}
	if n.Description != "" {
		j.Facets["documentation"] = object{"description": n.Description}
	}
	if sql := cmp.Or(n.CompiledCode, n.CompiledSQL); sql != "" && n.Language != "python" {
		j.Facets["sql"] = object{"query": sql, "dialect": c.Manifest.Metadata.AdapterType}
	} else if n.Language == "python" { // otherwise it is only not compiled this time
		j.Facets["sql"] = object{"_deleted": true}
	}
	e := event{EventTime: c.Manifest.Metadata.GeneratedAt, Job: &j, Inputs: c.inputs(n.DependsOn), Outputs: []dataset{c.table(n)}}
	status, ran := c.status[id]
	if ran && status == "success" {
		e.EventType, e.EventTime, e.Run = "COMPLETE", c.ended[id], c.run(id)
	}
	c.add(e)
	if ran && status == "error" {
		failed := c.run(id)
		if message := c.messages[id]; message != "" {
			failed.Facets = object{"errorMessage": object{"message": message, "programmingLanguage": "SQL"}}
		}
		c.add(event{EventType: "FAIL", EventTime: c.ended[id], Run: failed, Job: &job{Namespace: j.Namespace, Name: j.Name}})
	}
}

// run returns the run of a node in the last invocation of dbt. It has the same ID each time.
func (c *converter) run(id string) *run {
	return &run{RunID: uuid.NewSHA1(uuid.NameSpaceURL, []byte(c.Results.Metadata.InvocationID+"/"+id)).String()}
}

// inputs returns the tables and metrics that a node depends on, also those behind ephemeral models.
func (c *converter) inputs(on DependsOn) (inputs []dataset) {
	seen := map[string]bool{}
	var add func(DependsOn)
	add = func(on DependsOn) {
		for _, id := range on.Nodes {
			if seen[id] {
				continue
			}
			seen[id] = true
			if s, ok := c.Manifest.Sources[id]; ok {
				inputs = append(inputs, c.table(&s))
			} else if metric, ok := c.Manifest.MetricStore(id); ok {
				inputs = append(inputs, dataset{Namespace: metric.Namespace, Name: metric.Name})
			} else if n := c.Manifest.Nodes[id]; isTable(&n) {
				inputs = append(inputs, c.table(&n))
			} else {
				add(n.DependsOn)
			}
		}
	}
	add(on)
	return inputs
}

// addExposure adds the event of a dashboard, notebook or application that uses models.
func (c *converter) addExposure(x *Exposure) {
	project := cmp.Or(x.PackageName, c.Manifest.Metadata.ProjectName)
	d := dataset{Namespace: "dbt://" + project, Name: cmp.Or(x.Label, x.Name)}
	d.Facets = object{"datasetType": object{"datasetType": strings.ToUpper(x.Type)}}
	if x.Description != "" {
		d.Facets["documentation"] = object{"description": x.Description}
	}
	if x.URL != "" {
		d.Facets["dataSource"] = object{"name": "dbt", "uri": x.URL}
	}
	if owners := x.Owner.Names(); len(owners) > 0 {
		d.Facets["ownership"] = ownership(owners)
	}
	if tags := tagsOf(&Node{Tags: x.Tags}); len(tags) > 0 {
		d.Facets["tags"] = object{"tags": tags}
	}
	j := job{Namespace: c.jobs, Name: join(project, x.Name, "exposure"), Facets: object{
		"jobType": object{"integration": "DBT", "jobType": "EXPOSURE", "processingType": "BATCH"},
	}}
	c.add(event{EventTime: c.Manifest.Metadata.GeneratedAt, Job: &j, Inputs: c.inputs(x.DependsOn), Outputs: []dataset{d}})
}
