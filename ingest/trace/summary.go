package trace

import (
	"strings"

	"headwater/ingest/application"
	"headwater/ingest/naming"
)

// summaryDirections has what the operations in db.query.summary do with the tables that follow them.
var summaryDirections = map[string]direction{
	"SELECT": reading, "INSERT": writing, "UPDATE": writing, "DELETE": writing, "MERGE": writing, "REPLACE": writing,
	"UPSERT": writing,
}

// summaryAccesses returns what a span uses whose statement is withheld, by a summary such as "INSERT parcels SELECT
// orders". That has no columns. An application may also set any text, whose tables are then unknown.
func (a *attributes) summaryAccesses(c naming.Connection) (list []access) {
	summary := strings.TrimPrefix(clean(a.summary), "BATCH ")
	verb, _, _ := strings.Cut(summary, " ")
	if !hasTables(verb) || directionOf(summary) == movesNothing {
		return nil
	}
	d, isNamed := unclear, false
	for word := range strings.FieldsFuncSeq(summary, func(r rune) bool { return r == ' ' || r == ';' }) {
		upper := strings.ToUpper(word)
		if next, ok := summaryDirections[upper]; ok {
			d = next
			continue
		}
		if summaryOperations[upper] {
			continue
		}
		if d == unclear || !plainTable.MatchString(word) || len(list) >= maxKeys {
			return append(list, access{store: unknownTables(c.Namespace, c.Database)})
		}
		isNamed = true
		if table := c.Table(word); !isSystemTable(c.Namespace, table) {
			store := application.Store{Namespace: c.Namespace, Name: table, Kind: "TABLE"}
			list = d.appendAccesses(list, access{store: store, lacksColumns: true})
		}
	}
	if !isNamed && d != reading { // SELECT alone reads no table
		return []access{{store: unknownTables(c.Namespace, c.Database)}}
	}
	return list
}
