package tool

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"net/url"
	"slices"
	"strings"

	"headwater/ingest"
	"headwater/ingest/task/parser/config"
)

// schema2Versions are the versions of Grafana's API that have dashboards in schema 2.
var schema2Versions = []string{"v2", "v2beta1", "v2alpha1"}

// pullSchema2 returns a dashboard that is stored in schema 2, or nil if it is not, or the server does not return it.
func (g *grafana) pullSchema2(ctx context.Context, api API, uid string) (*config.Value, error) {
	if g.apiNamespace == "" {
		settings, err := api.get(ctx, "api/frontend/settings", nil)
		if err != nil && !errors.Is(err, ingest.ErrUnreadable) {
			return nil, err
		}
		g.apiNamespace = cmp.Or(settings.Text("namespace"), "default")
	}
	for _, version := range schema2Versions {
		path := "apis/dashboard.grafana.app/" + version + "/namespaces/" + url.PathEscape(g.apiNamespace) + "/dashboards/" + url.PathEscape(uid)
		v, err := api.get(ctx, path, nil)
		switch stored := v.Text("status.conversion.storedVersion"); {
		case err != nil && !errors.Is(err, ingest.ErrUnreadable):
			return nil, err
		case stored != "" && !strings.HasPrefix(stored, "v2"):
			return nil, nil
		case v.Get("spec.elements") != nil && v.Text("status.conversion.failed") != "true":
			return v, nil
		}
	}
	return nil, nil
}

type jsonObject = map[string]any

// modelOf returns the classic model of the dashboard in a file or an answer.
func modelOf(document *config.Value) *config.Value {
	spec := cmp.Or(document.Get("dashboard", "spec"), document)
	if spec.Get("elements") == nil {
		return spec
	}

	// Of schema 2, only what has lineage is converted. A chart gets the ID that it has in the classic model.
	c := converter{sectionOf: map[string]int{}}
	for _, v := range spec.Get("variables").Items() {
		c.variables = append(c.variables, classicVariable(v))
	}
	c.addLayout(spec.Get("layout"), noSection)
	var panels, annotations []jsonObject
	for _, element := range spec.Get("elements").Members() {
		panel := classicPanel(element.Get("spec"))
		if section, ok := c.sectionOf[element.Key]; ok {
			panel["section"] = section
		}
		panels = append(panels, panel)
	}
	for _, a := range spec.Get("annotations").Items() {
		target := classicTarget(a.Get("spec"))
		annotations = append(annotations, jsonObject{"name": a.Text("spec.name"), "datasource": target["datasource"],
			"target": target, "rawQuery": a.Text("spec.legacyOptions.rawQuery", "spec.legacyOptions.target.rawSql")})
	}
	text, _ := json.Marshal(jsonObject{ // it has only texts and numbers
		"title": spec.Text("title"), "description": spec.Text("description"), "tags": spec.Get("tags").Strings(), "panels": panels,
		"templating": jsonObject{"list": c.variables}, "annotations": jsonObject{"list": annotations}, "sections": c.sections,
	})
	model, _ := config.JSON(string(text)) // nil if it exceeds a limit
	return model
}

// noSection is the section of what is in no row or tab with variables.
const noSection = -1

// A converter collects the variables of a dashboard in schema 2. Rows and tabs may have their own, which the classic model lacks.
// They become its member sections, of which each has the position of its parent, and each panel that of its own.
type converter struct {
	variables, sections []jsonObject
	// sectionOf has the sections by the names of elements.
	sectionOf map[string]int
}

func (c *converter) addLayout(layout *config.Value, section int) {
	for _, item := range layout.Get("spec.items").Items() {
		c.sectionOf[item.Text("spec.element.name")] = section
	}
	for _, part := range slices.Concat(layout.Get("spec.rows").Items(), layout.Get("spec.tabs").Items()) {
		inner := section
		var variables []jsonObject
		for _, v := range part.Get("spec.variables").Items() {
			variables = append(variables, classicVariable(v))
		}
		if len(variables) > 0 {
			inner = len(c.sections)
			c.sections = append(c.sections, jsonObject{"parent": section, "variables": variables})
		}
		c.addLayout(part.Get("spec.layout"), inner)
	}
}

func classicPanel(spec *config.Value) jsonObject {
	panel := jsonObject{"id": spec.Text("id"), "title": spec.Text("title"), "description": spec.Text("description"),
		"type": spec.Text("vizConfig.group", "vizConfig.kind")}
	if library := spec.Get("libraryPanel"); library != nil {
		panel["libraryPanel"] = jsonObject{"uid": library.Text("uid"), "name": library.Text("name")}
		return panel
	}
	var targets []jsonObject
	for _, q := range spec.Get("data.spec.queries").Items() {
		targets = append(targets, classicTarget(q.Get("spec")))
	}
	panel["targets"] = targets
	return panel
}

// classicTarget converts the query of a panel, a variable or an annotation. v2alpha1 has the data source beside the query, and later
// versions within it. An export for sharing has only labels in its place, which must not be taken for the default data source.
func classicTarget(spec *config.Value) jsonObject {
	q := spec.Get("query")
	source := jsonObject{
		"type": cmp.Or(q.Text("group"), spec.Text("datasource.type"), strings.TrimPrefix(q.Text("kind"), "DataQuery")),
		"uid": cmp.Or(q.Text("datasource.name"), spec.Text("datasource.uid"),
			q.Text("labels.grafana.app/export-datasource-name", "labels.grafana.app/export-label")),
	}
	return jsonObject{"refId": spec.Text("refId"), "datasource": source, "panelId": q.Text("spec.panelId"),
		"rawSql": q.Text("spec.rawSql", "spec.rawSQL"), "query": q.Text("spec.query", "spec.queryText", "spec.__legacyStringValue")}
}

func classicVariable(v *config.Value) jsonObject {
	spec, kind := v.Get("spec"), strings.ToLower(strings.TrimSuffix(v.Text("kind"), "Variable"))
	variable := jsonObject{"name": spec.Text("name"), "label": spec.Text("label"), "type": kind,
		"query": spec.Text("pluginId", "query"), "current": jsonObject{"value": spec.Text("current.value")}}
	if kind == "query" {
		target := classicTarget(spec)
		variable["datasource"], variable["query"] = target["datasource"], cmp.Or(target["rawSql"].(string), target["query"].(string))
	}
	return variable
}
