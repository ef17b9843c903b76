package tags

import (
	"slices"
	"testing"

	"headwater/graph"
)

// A tag's way through one endpoint, which reads homes at two steps, and writes visits before the second.
func TestTagsThroughAnEndpoint(t *testing.T) {
	endpoint, homes := table("POST /parcels"), table("homes")
	written := func(name string, step uint16, columns ...graph.Field) graph.Dataset {
		d := graph.Dataset{Name: table(name), Lineage: &graph.Lineage{Complete: true}}
		d.Facts.Columns = columns
		for _, c := range columns {
			from := []graph.Source{{Name: endpoint, Step: step}}
			d.Lineage.Columns = append(d.Lineage.Columns, graph.ColumnLineage{Column: c.Path, Inputs: from})
		}
		return d
	}
	reads := []graph.Source{
		{Name: homes.Of("street"), Step: 2}, {Name: homes.Of("owner")}, {Name: homes.Of("built"), Step: 2},
	}
	service := graph.Delta{Subject: process("desk"), Origin: "trace/1", Time: 1}
	service.Content.Writes = []graph.Dataset{
		{Name: endpoint, Facts: graph.Facts{Kind: "ENDPOINT"}, Lineage: &graph.Lineage{Complete: true, Inputs: reads}},
		written("visits", 1, graph.Field{Path: "note", Type: "text", Ordinal: 1},
			graph.Field{Path: "at", Type: "date", Ordinal: 2}),
		written("parcels", 0, graph.Field{Path: "street", Type: "text", Ordinal: 1},
			graph.Field{Path: "sent", Type: "timestamp", Ordinal: 2},
			graph.Field{Path: "paid", Type: "boolean", Ordinal: 3}),
	}
	all := []string{"parcels#paid", "parcels#sent", "parcels#street", "visits#at", "visits#note"}

	for name, c := range map[string]struct{ tagged, want []string }{
		"late_text":  {[]string{"street"}, []string{"parcels#street"}},
		"early_text": {[]string{"owner"}, []string{"parcels#street", "visits#note"}},
		"late_date":  {[]string{"built"}, all[:3]},
		"both":       {[]string{"owner", "built"}, append(all[:3:3], "visits#note")},
	} {
		t.Run(name, func(t *testing.T) {
			var tags []graph.Tag
			for _, column := range c.tagged {
				tags = append(tags, graph.Tag{Name: "pii", Column: column})
			}
			schema := described("homes", tags, "street", "owner", "built")
			for i, typ := range []string{"text", "varchar(30)", "date"} {
				schema.Content.Writes[0].Facts.Columns[i].Type = typ
			}
			x := propagated(t, MaxMarks, schema, service)
			if got := x.Find(endpoint.ID(), "pii").Exposure(); got != Loads {
				t.Errorf("the exposure of the endpoint is %d, want Loads", got)
			}

			// Answers leave out the unlikely places, but policies do not.
			names := func(marked func(func(graph.ID, []Mark) bool)) (list []string) {
				for id := range marked {
					if n, _ := x.Name(id); n.Name == "parcels" || n.Name == "visits" {
						list = append(list, n.Name+"#"+n.Column)
					}
				}
				return slices.Sorted(slices.Values(list))
			}
			if got := names(x.All()); !slices.Equal(got, c.want) {
				t.Errorf("tagged: %v, want %v", got, c.want)
			}
			if got := names(x.Guarded()); !slices.Equal(got, all) {
				t.Errorf("a policy hides %v, want %v", got, all)
			}
		})
	}
}
