package atlasapi

import (
	"cmp"
	"errors"
	"fmt"
	"net/http"
	"slices"

	"headwater/graph"
	"headwater/graph/plan"
	"headwater/graph/view"
)

// maxBulk is how many entities one request may ask for.
const maxBulk = 100

// entityHeader answers with Atlas' AtlasEntityHeader.
func (r *request) entityHeader() (answer, error) {
	ref, err := r.reference()
	if err != nil {
		return nil, err
	}
	k, err := r.find(ref)
	if err != nil {
		return nil, err
	}
	nodes, err := r.nodesOf([]key{k})
	h := r.header(k, nodes)
	a := h.entity()
	a["displayText"], a["classificationNames"] = h.DisplayText, h.ClassificationNames
	return a, err
}

// classifications answers with Atlas' AtlasClassifications.
func (r *request) classifications() (answer, error) {
	a, err := r.entityHeader()
	return answer{"list": a["classifications"]}, err
}

// entity returns the members that an entity has in common with its header.
func (h *header) entity() answer {
	return answer{"typeName": h.TypeName, "guid": h.GUID, "status": h.Status, "attributes": h.Attributes, "classifications": h.Classifications}
}

// objectID returns Atlas' AtlasRelatedObjectId.
func (h *header) objectID() answer {
	return answer{
		"typeName": h.TypeName, "guid": h.GUID, "entityStatus": h.Status, "displayText": h.DisplayText, "relationshipStatus": "ACTIVE",
		"uniqueAttributes": answer{"qualifiedName": h.Attributes["qualifiedName"]},
	}
}

// An entityReader reads whole entities, and collects those that they own.
type entityReader struct {
	*request
	// brief leaves out the relationships of the referred entities, and unrelated those of all.
	brief, unrelated bool
	referred         answer
}

func (r *request) entityReader() *entityReader {
	return &entityReader{request: r, brief: r.boolean("minExtInfo"), unrelated: r.boolean("ignoreRelationships"), referred: answer{}}
}

// entity answers with Atlas' AtlasEntityWithExtInfo.
func (r *request) entity() (answer, error) {
	reader := r.entityReader()
	ref, err := r.reference()
	if err != nil {
		return nil, err
	}
	e, err := reader.read(ref)
	return answer{"entity": e, "referredEntities": reader.referred}, err
}

// entities answers with Atlas' AtlasEntitiesWithExtInfo.
func (r *request) entities() (answer, error) {
	reader, guids := r.entityReader(), r.all("guid")
	if err := r.done(); err != nil {
		return nil, err
	}
	if len(guids) == 0 || len(guids) > maxBulk || slices.Contains(guids, "") {
		return nil, badRequest("guid: there must be 1 to %d, and none empty", maxBulk)
	}
	var list []answer
	for _, guid := range guids {
		e, err := reader.read(reference{guid: guid})
		if err != nil {
			return nil, err
		}
		list = append(list, e)
	}
	return answer{"entities": list, "referredEntities": reader.referred}, nil
}

// entitiesByName answers like entities. As in Atlas, names that are not known are left out.
func (r *request) entitiesByName() (answer, error) {
	reader, typeName := r.entityReader(), r.http.PathValue("type")
	var names []string
	for i := range maxBulk + 1 { // clients count from 0 or from 1
		if name := r.text(fmt.Sprintf("attr_%d:qualifiedName", i)); name != "" {
			names = append(names, name)
		}
	}
	if err := cmp.Or(r.done(), checkType(typeName)); err != nil {
		return nil, err
	}
	if len(names) == 0 {
		return nil, badRequest("attr_0:qualifiedName is missing")
	}
	list := []answer{}
	for _, name := range names {
		e, err := reader.read(reference{typeName: typeName, qualifiedName: name})
		switch refused, _ := errors.AsType[*refusal](err); {
		case err == nil:
			list = append(list, e)
		case refused == nil || refused.status != http.StatusNotFound:
			return nil, err
		}
	}
	return answer{"entities": list, "referredEntities": reader.referred}, nil
}

// read returns Atlas' AtlasEntity.
func (r *entityReader) read(ref reference) (answer, error) {
	k, err := r.find(ref)
	if err != nil {
		return nil, err
	}
	related, err := r.related(k)
	if err != nil {
		return nil, err
	}
	keys := []key{k, {node: k.node.Base()}}
	for _, list := range related {
		keys = append(keys, list...)
	}
	nodes, err := r.nodesOf(keys)
	if err != nil {
		return nil, err
	}
	h := r.header(k, nodes)
	relationships := answer{}
	for name, list := range related {
		ids := []answer{}
		for _, other := range list {
			ids = append(ids, r.header(other, nodes).objectID())
		}
		if relationships[name] = ids; name == "inputs" || name == "outputs" || name == "columns" {
			h.Attributes[name] = ids
		}
	}
	table := r.header(key{node: k.node.Base()}, nodes).objectID()
	for _, column := range related["columns"] {
		c := r.header(column, nodes)
		addColumn(c, nodes[column.node], table)
		e := c.entity()
		if !r.brief && !r.unrelated {
			e["relationshipAttributes"] = answer{"table": table}
		}
		r.referred[c.GUID] = e
	}
	switch {
	case k.isStep():
	case k.node.IsColumn():
		addColumn(h, nodes[k.node], table)
		relationships["table"] = table
	case k.isProcess():
		err = r.addLastRun(h, k.node)
	case h.Attributes["description"] != nil:
		h.Attributes["comment"] = h.Attributes["description"]
	}
	e := h.entity()
	if e["updateTime"] = h.updated; !r.unrelated {
		e["relationshipAttributes"] = relationships
	}
	return e, err
}

// related returns the entities that one is related to, by attribute.
func (r *entityReader) related(k key) (map[string][]key, error) {
	names := map[graph.Direction]string{graph.Upstream: "outputFromProcesses", graph.Downstream: "inputToProcesses"}
	if k.isProcess() {
		names = map[graph.Direction]string{graph.Upstream: "inputs", graph.Downstream: "outputs"}
	} else if r.unrelated {
		names = nil
	}
	related := map[string][]key{}
	for dir, name := range names {
		var err error
		if related[name], err = r.adjacent(k, dir); err != nil {
			return nil, err
		}
	}
	if k.isProcess() || k.node.IsColumn() {
		return related, nil
	}
	nodes, err := r.nodes([]graph.ID{k.node}, view.WantColumns)
	if n := nodes[k.node]; n != nil {
		inferred, gaps, err := view.InferredFields(r.ctx, r.view, []view.Node{*n})
		if err != nil {
			return nil, err
		}
		r.addGaps(gaps)
		related["columns"] = nil
		for _, f := range n.Facts.Columns {
			if id := k.node.Column(f.Path); !inferred[id] {
				related["columns"] = append(related["columns"], key{node: id})
			}
		}
	}
	return related, err
}

// adjacent returns the processes that read or write a data set, or the data sets that a process reads or writes.
func (r *entityReader) adjacent(k key, dir graph.Direction) (list []key, err error) {
	if k.isStep() || k.node.IsColumn() {
		relations, err := r.relations(k, dir, 1)
		for _, x := range relations {
			if dir == graph.Downstream && x.from == k {
				list = append(list, x.to)
			} else if dir == graph.Upstream && x.to == k {
				list = append(list, x.from)
			}
		}
		return list, err
	}
	gaps, err := r.view.Flows(r.ctx, []graph.ID{k.node}, view.FlowQuery{Layer: graph.UseLayer, Dir: dir}, func(flows []view.Flow) error {
		for _, f := range flows {
			list = append(list, key{node: f.To})
		}
		return r.ctx.Err()
	})
	r.addGaps(gaps)
	slices.SortFunc(list, func(a, b key) int { return a.node.Compare(b.node) })
	if list = slices.Compact(list); len(list) > r.MaxNodes {
		r.lackRoom()
		list = list[:r.MaxNodes]
	}
	return list, err
}

// addColumn adds the attributes of a column, whose node may be nil.
func addColumn(h *header, n *view.Node, table answer) {
	if h.Attributes["table"] = table; n == nil || n.Column == nil {
		return
	}
	if h.Attributes["type"] = n.Column.Type; n.Column.Ordinal > 0 {
		h.Attributes["position"] = n.Column.Ordinal - 1
	}
	if n.Facts.Description != "" {
		h.Attributes["comment"] = n.Facts.Description
	}
}

// addLastRun adds the query of a process, and the ID and the end of its last run.
func (r *entityReader) addLastRun(h *header, process graph.ID) error {
	var last plan.Run
	query := ""
	gaps, err := r.view.Contributions(r.ctx, []graph.ID{process}, func(v plan.Version) error {
		if v.Content == nil {
			return nil
		}
		if run := v.Record.LastRun(); run != nil && run.End > last.End {
			last, query = *run, cmp.Or(v.Content.SQL, query)
		}
		query = cmp.Or(query, v.Content.SQL)
		return nil
	})
	r.addGaps(gaps)
	if query != "" {
		h.Attributes["queryText"] = query
	}
	if last.ID != "" {
		h.Attributes["queryId"], h.Attributes["endTime"] = last.ID, last.End/1e6
	}
	return err
}
