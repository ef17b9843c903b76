package tool

import (
	"fmt"
	"strings"
	"testing"

	"headwater/ingest"
)

func TestVariableOfAnUnknownDataSourceIsReadIfItIsSQL(t *testing.T) {
	const dashboard = `{"uid": "d", "title": "D", "schemaVersion": 39, "panels": [],
		"templating": {"list": [{"name": "v", "type": "query", "datasource": "shop", "query": %q}]}}`
	for query, isSQL := range map[string]bool{
		"SELECT name FROM regions":                  true,
		"-- all of them\nSELECT name FROM regions":  true,
		"/* all\nof them */ SELECT * FROM regions":  true,
		"(SELECT name FROM regions) UNION SELECT 1": true,
		"label_values(regions, name)":               false,
		"select.regions.*":                          false,
	} {
		var l ingest.Listing
		Read(&l, Grafana, []File{{Path: "d.json", Text: fmt.Sprintf(dashboard, query)}}, Options{Name: "library"})
		if got := describe(t, &l); strings.Contains(got, "regions") != isSQL {
			t.Errorf("%q is listed as:\n%s", query, got)
		}
	}
}
