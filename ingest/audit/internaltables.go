package audit

import (
	"slices"
	"strings"

	"headwater/graph"
	"headwater/ingest/naming"
)

// internalSchemas have the tables in which databases describe themselves, by the scheme of the namespace.
var internalSchemas = map[string][]string{
	"postgres":   {"pg_catalog", "pg_toast", "pg_temp"},
	"redshift":   {"pg_catalog", "pg_internal"},
	"mysql":      {"mysql", "sys", "performance_schema", "__internal_schema", "_statistics_"},
	"clickhouse": {"system"},
	"snowflake":  {"account_usage", "organization_usage"},
	"trino":      {"system"},
	"databricks": {"system"},
	"mssql":      {"sys"},
	"oracle":     {"sys"},
}

// isInternal reports whether a table belongs to the database itself.
func isInternal(n graph.Name) bool {
	if naming.IsStorage(n.Namespace) {
		return false
	}
	scheme, parts := naming.PlatformOf(n.Namespace).Scheme, naming.Parts(strings.ToLower(n.Name))
	last := len(parts) - 1
	switch {
	case parts[last] == "dual", hasSearchPath(n.Namespace) && strings.HasPrefix(parts[last], "pg_"):
		return true // these are found without a schema
	case scheme == "bigquery" && last > 0 && strings.HasPrefix(parts[last-1], "_"):
		return true // it has results of queries, and temporary tables of scripts
	}
	return slices.ContainsFunc(parts[:last], func(part string) bool {
		isOwn := slices.Contains(internalSchemas[scheme], part)
		return isOwn || part == "information_schema" || part == "__internal_schema"
	})
}
