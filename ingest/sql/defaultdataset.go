package sql

import (
	"strings"

	"headwater/ingest/sql/syntax"
)

// setDefaultDataset applies BigQuery's SET @@dataset_id and SET @@dataset_project_id.
func (r *resolver) setDefaultDataset(x *syntax.Set) {
	if r.rules.name != "bigquery" {
		return
	}
	for _, a := range x.Assignments {
		for _, to := range a.Targets {
			name := lower(to.In(r.text))
			if name != "@@dataset_id" && name != "@@dataset_project_id" {
				continue
			}
			current, initial := &r.currentDatabase, ""
			if name == "@@dataset_project_id" {
				current, initial = &r.currentCatalog, r.defaults.Catalog
			}
			switch v, isLiteral := a.Value.(*syntax.Literal); {
			case !isLiteral: // followSession casts the doubt
			case strings.EqualFold(v.In(r.text), "NULL"):
				*current = initial
			default:
				*current = v.Value
			}
		}
	}
}
