package derive

import (
	"strings"

	"headwater/ingest/sql"
)

// impliedDefaults returns the schema in which a script has run, if it changes a table that it names both with and
// without that. The analyzer takes the two names for two tables unless it knows the schema.
func (x *Names) impliedDefaults(a *sql.Analysis) sql.Defaults {
	if len(a.Changes) == 0 || len(a.Statements) < 2 {
		return sql.Defaults{}
	}
	bare, qualified := map[string]*sql.Table{}, []*sql.Table{}
	note := func(t *sql.Table) {
		switch {
		case t.Temporary || t.Kind != sql.BaseTable:
		case len(t.Parts) == 1:
			bare[strings.ToLower(t.Name)] = t
		default:
			qualified = append(qualified, t)
		}
	}
	for _, s := range a.Statements {
		for _, t := range s.Inputs {
			note(t)
		}
		for _, t := range s.Outputs {
			note(t)
		}
	}
	for i := range a.Changes {
		note(a.Changes[i].Table)
	}

	probe := *x // it records the tables that are not found
	for _, t := range qualified {
		if short := bare[strings.ToLower(t.Name)]; short != nil {
			one, isNamed := probe.DataStore(short)
			if other, _ := probe.DataStore(t); isNamed && one == other {
				return sql.Defaults{Catalog: t.Catalog, Database: t.Database}
			}
		}
	}
	return sql.Defaults{}
}
