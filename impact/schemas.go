package impact

import (
	"slices"

	"headwater/ingest/sql"
)

// usedSchemas is a catalog that records its answers. An analysis is valid for any catalog that gives the same.
type usedSchemas struct {
	catalog sql.Catalog
	used    []usedSchema
}

type usedSchema struct {
	table, columns []string
	known          bool
}

// Columns implements sql.Catalog.
func (s *usedSchemas) Columns(table []string) ([]string, bool) {
	columns, known := s.catalog.Columns(table)
	s.used = append(s.used, usedSchema{slices.Clone(table), columns, known})
	return columns, known
}

func (s *usedSchemas) areIn(c sql.Catalog) bool {
	return !slices.ContainsFunc(s.used, func(u usedSchema) bool {
		columns, known := c.Columns(u.table)
		return known != u.known || !slices.Equal(columns, u.columns)
	})
}
