package need

import (
	"context"
	"slices"
	"strings"

	"headwater/analysis/script"
	"headwater/graph"
	"headwater/ingest/sql"
)

// Schemas is a sql.Catalog with the schemas that the graph has for the tables of a script.
type Schemas struct{ Code *script.Script }

// Node returns the data store that a name means in the script, which may have completed it by a current schema.
func (s Schemas) Node(name []string) (id graph.ID) {
	for _, t := range s.Code.Tables {
		if slices.Equal(t.Parts, name) { // "Loans" and loans may both be there
			return s.Code.Node(t)
		}
	}
	for _, t := range s.Code.Tables {
		extra := len(t.Parts) - len(name)
		if extra < 0 || !slices.EqualFunc(t.Parts[extra:], name, strings.EqualFold) {
			continue
		}
		id = s.Code.Node(t)
		if extra == 0 {
			break
		}
	}
	return id
}

// Columns implements sql.Catalog.
func (s Schemas) Columns(table []string) ([]string, bool) {
	columns := s.Code.Schema(s.Node(table))
	return columns, len(columns) > 0
}

// Analyze resolves the names of the script again, with other options. Its tables are other values than the script's.
func (s Schemas) Analyze(ctx context.Context, o sql.Options) *sql.Analysis {
	o.Connectors, o.Defaults, o.Context = true, s.Code.Defaults, ctx
	return sql.AnalyzeScript(s.Code.Script, s.Code.DialectReason, o)
}
